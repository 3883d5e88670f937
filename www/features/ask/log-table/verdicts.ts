// Draws what follows a log in the table: whether its server can win and with whose votes, or a box for the reader's guess.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { round } from '../../../diagrams/geometry.ts';
import { cellShapes, label, translate } from '../../../diagrams/logs/grid.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { textWidth } from '../../../diagrams/text-size.ts';
import type { Candidacy } from '../../../generated/outlook.ts';
import { type AskedLogs, isDown, servers } from '../explain/table.ts';
import { LONGEST_VERDICT, type TableLayout } from './layout.ts';
import { initialsOf } from './names.ts';

/** A smaller dot has no room for the number of its server. */
const NUMBERED_DOT = 19;

/** Why a server takes no part in the election, or `null`. */
const absenceOf = (asked: AskedLogs, server: number): string | null =>
  isDown(asked, server) ? 'down' : asked.learners.includes(server) ? 'non-voter' : null;

const wordsOf = ({ wins }: Candidacy): string => (wins ? 'can win' : LONGEST_VERDICT);

export const spokenVerdict = (candidacy: Candidacy, asked: AskedLogs): string =>
  absenceOf(asked, candidacy.server) ?? `${wordsOf(candidacy)}, votes: ${servers(candidacy.votes)}`;

/** The words, and a dot for each server that is filled if it would vote for this one. */
export function verdict(
  candidacy: Candidacy,
  asked: AskedLogs,
  { verdicts, row, pitch, left, right, width, fontSize: type, dot }: TableLayout,
): TemplateResult {
  const { logs, learners } = asked;
  const isBelow = verdicts === 'below';
  const area = isBelow
    ? { x: left + 2, y: row, width: width - left - 2, height: pitch - row }
    : { x: right, y: 0, width: width - right, height: row };
  const middle = area.y + area.height / (isBelow ? 3 : 2); // nearer to its own log than to the next
  const words = { x: area.x, y: verdicts === 'stacked' ? middle - 0.5 * type : middle };
  const first = {
    x:
      verdicts === 'stacked'
        ? area.x
        : isBelow
          ? area.x + textWidth(LONGEST_VERDICT, type) + type
          : width - 2 - logs.length * dot,
    y: verdicts === 'stacked' ? middle + 0.65 * type : middle,
  };
  const absence = absenceOf(asked, candidacy.server);
  const hit = svg`<rect class="hit" transform=${translate(area)} width=${round(area.width)} height=${area.height} />`;
  const wordsLook = candidacy.wins ? 'start strong' : 'start soft';
  if (verdicts === 'brief') return svg`${hit}${label(candidacy.wins ? 'yes' : 'no', words, type, wordsLook)}`;
  const initials = dot >= NUMBERED_DOT ? initialsOf(asked) : undefined;
  const dots = logs.map((_, at) => {
    const centre = { x: first.x + (at + 0.5) * dot, y: first.y };
    const votes = candidacy.votes.includes(at + 1);
    const look = classes('vote', votes && (candidacy.wins ? 'winning' : 'given'));
    return absence || learners.includes(at + 1)
      ? nothing
      : svg`<g class=${look}><circle cx=${round(centre.x)} cy=${round(centre.y)} r=${dot / 2 - 1.5} />${votes && initials ? label(initials[at] ?? '', centre, dot / 2, '') : nothing}</g>`;
  });
  return svg`${hit}${label(absence ?? wordsOf(candidacy), words, type, wordsLook)}${dots}`;
}

export function choiceBox(
  name: string,
  isChosen: boolean,
  layout: TableLayout,
  choose: () => void,
): TemplateResult {
  const cell = { width: round(layout.width - layout.right - 4), height: layout.row - 4 };
  const centre = { x: cell.width / 2, y: cell.height / 2 };
  const pressed = (event: KeyboardEvent) => {
    if (event.key !== ' ' && event.key !== 'Enter') return;
    event.preventDefault();
    choose();
  };
  return svg`<g role="gridcell"><g class=${classes('guess', isChosen && 'chosen')} role="checkbox" tabindex="0" aria-checked=${isChosen} aria-label="${name} can win"
    @click=${choose} @keydown=${pressed} transform=${translate({ x: layout.right, y: 2 })}>${cellShapes({}, { ...layout, cell })}${label(`${isChosen ? '✓ ' : ''}${name} can win`, centre, layout.fontSize, '')}</g></g>`;
}
