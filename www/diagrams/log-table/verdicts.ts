// Draws what follows a log in the table: whether its server can win and with whose votes, or a box for the reader's guess.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { servers } from '../../explain/logs/table.ts';
import type { Candidacy, LogsQuestion } from '../../generated/outlook.ts';
import { round } from '../geometry.ts';
import { classes } from '../selectable.ts';
import { textWidth } from '../text-size.ts';
import { LONGEST_VERDICT, type TableLayout } from './layout.ts';
import { box, label } from './shapes.ts';

/** A smaller dot has no room for the number of its server. */
const NUMBERED_DOT = 19;

const wordsOf = ({ wins }: Candidacy, isLearner: boolean): string =>
  isLearner ? 'no voter' : wins ? 'can win' : LONGEST_VERDICT;

export const spokenVerdict = (candidacy: Candidacy, isLearner: boolean): string =>
  `${wordsOf(candidacy, isLearner)}${isLearner ? '' : `, votes: ${servers(candidacy.votes)}`}`;

/** The words, and a dot for each server that is filled if it would vote for this one. `top` is that of the row. */
export function verdict(
  candidacy: Candidacy,
  { logs, learners }: LogsQuestion,
  top: number,
  { verdicts, cell, row, left, right, width, type, dot }: TableLayout,
): TemplateResult {
  const isBelow = verdicts === 'below';
  const area = isBelow
    ? { x: left + 2, y: top + cell.height, width: width - left - 2, height: row - cell.height }
    : { x: right, y: top, width: width - right, height: row };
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
  const isLearner = learners.includes(candidacy.server);
  const dots = logs.map((_, at) => {
    const centre = { x: first.x + (at + 0.5) * dot, y: first.y };
    const votes = candidacy.votes.includes(at + 1);
    const look = classes('vote', votes && (candidacy.wins ? 'winning' : 'given'));
    return isLearner || learners.includes(at + 1)
      ? nothing
      : svg`<g class=${look}><circle cx=${round(centre.x)} cy=${round(centre.y)} r=${dot / 2 - 1.5} />${votes && dot >= NUMBERED_DOT ? label(String(at + 1), centre, dot / 2, '') : nothing}</g>`;
  });
  return svg`${box(area, 0, 'hit')}${label(wordsOf(candidacy, isLearner), words, type, candidacy.wins ? 'start strong' : 'start soft')}${dots}`;
}

export function choiceBox(
  server: number,
  isChosen: boolean,
  top: number,
  { right, width, cell, type }: TableLayout,
  choose: () => void,
): TemplateResult {
  const place = { x: right, y: top, width: width - right, height: cell.height };
  const centre = { x: right + place.width / 2, y: top + cell.height / 2 };
  const pressed = (event: KeyboardEvent) => {
    if (event.key !== ' ' && event.key !== 'Enter') return;
    event.preventDefault();
    choose();
  };
  return svg`<g role="gridcell"><g class=${classes('guess', isChosen && 'chosen')} role="checkbox" tabindex="0" aria-checked=${isChosen} aria-label="S${server} can win"
    @click=${choose} @keydown=${pressed}>${box(place, 0.5, 'hit')}${box(place, Math.max(2, cell.height / 12), 'frame')}${label(`${isChosen ? '✓ ' : ''}S${server} can win`, centre, type, '')}</g></g>`;
}
