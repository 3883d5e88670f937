// The layer `members`: each server's own configuration over time, as in Figure 10 of the paper.

import { svg } from 'lit-html';
import type { Configuration, TimelineLanes } from '../../generated/engine.ts';
import { serverNumber } from '../../run/explain/format.ts';
import { labelOf, type Styled } from '../appearance.ts';
import type { Window } from '../geometry.ts';
import { configurationKey, configurationTexts, type MemberHistory, statusIn } from '../members.ts';
import { fittingText } from './band.ts';
import type { Row, Sheet } from './sheet.ts';

export interface MemberSpan extends Window {
  readonly server: string;
  /** `null` until a server from outside the cluster gets its first configuration. */
  readonly configuration: Configuration | null;
  readonly look: string;
}

/** The style sheet has this many shades. Colours would be taken for terms. */
const SHADES = 3;

export function memberSpans({ initial, changes }: MemberHistory, { lanes }: TimelineLanes): MemberSpan[] {
  const settled = [initial, ...changes.map(({ after }) => after)].filter(
    ({ outgoing }) => outgoing.length === 0,
  );
  const voterSets = [...new Set(settled.map(({ voters }) => String(voters)))];
  const lookOf = ({ voters, outgoing }: Configuration) =>
    outgoing.length > 0 ? 'is-joint' : `shade-${voterSets.indexOf(String(voters)) % SHADES}`;
  const spans: MemberSpan[] = [];
  for (const server of new Set(lanes.spans.map((span) => span.server))) {
    const roles = lanes.spans.filter((span) => span.server === server);
    const [startUs, endUs] = [roles[0]?.fromUs ?? 0, roles.at(-1)?.toUs ?? 0];
    const own = [{ atUs: 0, after: initial }, ...changes.filter((change) => change.server === server)];
    for (const [i, { atUs, after }] of own.entries()) {
      const [fromUs, toUs] = [Math.max(atUs, startUs), Math.min(own[i + 1]?.atUs ?? endUs, endUs)];
      const isOutside = after === initial && statusIn(initial, serverNumber(server)) !== 'voter';
      if (fromUs < toUs)
        spans.push({ server, fromUs, toUs, configuration: isOutside ? null : after, look: lookOf(after) });
    }
  }
  return spans;
}

export function memberTexts(ui: Styled, { server, configuration }: MemberSpan): string[] {
  if (configuration === null) return [labelOf(ui, 'not a member')];
  const { voters, outgoing } = configuration;
  const status = statusIn(configuration, serverNumber(server));
  const texts = configurationTexts(ui, configuration);
  if (status === 'learner') return [...texts, labelOf(ui, status)];
  return [
    ...(status === 'voter' ? [] : [labelOf(ui, '#, #', labelOf(ui, status), texts[0] ?? '')]),
    ...texts,
    ...configurationTexts(ui, { ...configuration, learners: [] }),
    labelOf(ui, outgoing.length > 0 ? 'joint' : voters.length > 1 ? '# voters' : '1 voter', voters.length),
  ];
}

/** Separates two bands of the same shade. */
const GAP = 1.5;

/** Whether some band has room to list the members of a configuration. */
export const isSpelledOut = (sheet: Sheet, spans: readonly MemberSpan[], wanted: Configuration): boolean =>
  spans.some(
    ({ configuration, fromUs, toUs }) =>
      configuration !== null &&
      configurationKey(configuration) === configurationKey(wanted) &&
      fittingText(
        configurationTexts(sheet.ui, wanted),
        sheet.x(toUs) - sheet.x(fromUs) - GAP,
        sheet.fontSize,
      ),
  );

/** The spans of one lane. If several servers share it, it has a band only while they agree. */
export function drawMembers(sheet: Sheet, row: Row, spans: readonly MemberSpan[]): void {
  for (const span of agreed(spans).filter((one) => sheet.shows(one))) {
    const box = sheet.box(span, row);
    if (span.configuration === null)
      sheet.shapes.push(svg`<path class="ticks" d="M${box.x} ${box.y + box.height / 2}h${box.width}" />`);
    else
      sheet.band(
        { ...box, width: box.width - GAP },
        { look: `members ${span.look}`, term: 0, texts: memberTexts(sheet.ui, span) },
      );
  }
}

function agreed(spans: readonly MemberSpan[]): MemberSpan[] {
  const times = [...new Set(spans.flatMap(({ fromUs, toUs }) => [fromUs, toUs]))].sort((a, b) => a - b);
  return times.flatMap((fromUs, i) => {
    const current = spans.filter((span) => span.fromUs <= fromUs && fromUs < span.toUs);
    const keys = new Set(current.flatMap(({ configuration: one }) => (one ? configurationKey(one) : [])));
    const span = current.find(({ configuration }) => configuration) ?? current[0];
    return span && keys.size <= 1 ? { ...span, fromUs, toUs: times[i + 1] ?? fromUs } : [];
  });
}
