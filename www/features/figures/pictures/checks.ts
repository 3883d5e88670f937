// Refuses the fields of a figure that make no sense for a picture.

import { isHidden, type Styled } from '../../../diagrams/appearance.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { serverName } from '../../../run/explain/format.ts';
import { FIELDS } from '../../../stage/scene/fields.ts';
import { FieldError } from '../state/field-error.ts';

/** `word` is the picture or layer, as in `show`. */
export function requireServers(word: string, { servers }: Scenario, ui: Styled): void {
  for (let number = 1; number <= servers; number++) if (!isHidden(ui, serverName(number))) return;
  throw new FieldError(FIELDS.figure.hide, `“${word}” needs a server that is not hidden.`);
}

export const needsRaftText = (word: string): string => `“${word}” needs Raft, but this is two-phase commit.`;

export function requireRaft(word: string, { protocol }: Scenario): void {
  if (protocol !== 'raft') throw new FieldError(FIELDS.common.pictures, needsRaftText(word));
}

export function refuseTogether(layers: readonly string[], one: string, other: string): void {
  if (layers.includes(one) && layers.includes(other))
    throw new FieldError(FIELDS.common.pictures, `Choose either “${one}” or “${other}”.`);
}
