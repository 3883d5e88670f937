// What the pictures `flow` and `moves` share.

import { isHidden, type Styled } from '../../../diagrams/appearance.ts';
import type { FlowLine } from '../../../diagrams/flow/types.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { FIELDS } from '../../../stage/scene/fields.ts';
import { FieldError } from '../state/field-error.ts';
import type { PaintRequest } from '../state/painters.ts';
import { requireRaft, requireServers } from './checks.ts';

export function requireFlow(name: 'flow' | 'moves', scenario: Scenario, request: PaintRequest): void {
  requireRaft(name, scenario);
  requireServers(name, scenario, request);
  if (scenario.program !== null)
    throw new FieldError(
      FIELDS.common.pictures,
      `“${name}” needs the built-in Raft. Use “sequence” for a program.`,
    );
}

/** Whether `hide` leaves a line in the picture. */
export function isWanted(line: FlowLine, ui: Styled): boolean {
  if (line.type === 'band')
    return line.events.some((event) => !('server' in event && isHidden(ui, `S${event.server}`)));
  if (line.type === 'fold') return line.rows.some((row) => isWanted(row, ui));
  if (line.type === 'aside') {
    const { content } = line;
    if (content.kind === 'arrives') return !isHidden(ui, content.from) && !isHidden(ui, content.to);
    if (content.kind === 'gives-up') return !isHidden(ui, content.client);
    return !('server' in content && isHidden(ui, content.server));
  }
  if (line.kind === 'heartbeat' && line.results.length === 0 && isHidden(ui, 'heartbeats')) return false;
  return !isHidden(ui, line.first.from) && line.marks.some(({ to }) => !isHidden(ui, to));
}
