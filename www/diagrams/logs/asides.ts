// What the layers `values` and `state` draw to the right of each log.

import { nothing, svg, type TemplateResult } from 'lit-html';
import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { labelOf, nameOf, type Styled } from '../appearance.ts';
import { clamp, round } from '../geometry.ts';
import { fittedBy, monospaceWidth } from '../text-size.ts';
import { cellAt, columnCentre, isInView, label } from './grid.ts';
import type { LogAside, LogsView } from './rows.ts';

const VALUE_SIZE = 12;
const VALUE_LINE = 14;
const VALUES_WIDTH = 46;

const valueWidth = (text: string): number => monospaceWidth(text, VALUE_SIZE);
const pairsOf = ({ state, up }: ServerFrame): string[] =>
  up ? state.map(({ key, value }) => `${key}=${value}`) : [];

/** The values of a server, in at most two lines. */
export const VALUES: LogAside = {
  heading: 'stores',
  width: () => VALUES_WIDTH,
  lowestRow: ({ servers }) => (servers.some(({ state }) => state.length > 1) ? 2 * VALUE_LINE : 0),
  draw(s, left, _width, { grid }) {
    const pairs = pairsOf(s);
    const lines = pairs.length > 2 ? [...pairs.slice(0, 1), '…'] : pairs;
    return lines.map((line, i) => {
      const at = { x: left + 8, y: grid.row / 2 + VALUE_LINE * (i + 0.5 - lines.length / 2) };
      return label(fittedBy(valueWidth, [line], VALUES_WIDTH - 8), at, VALUE_SIZE, 'value start');
    });
  },
};

/** The room for the arrow between the last column and the state machine. */
const ARROW_ROOM = 14;
export const STATE_ROW = 48;

/** Each state machine, and an arrow into it from the last entry that it has applied. */
export const STATE_MACHINES: LogAside = {
  heading: 'state machine',
  inset: ARROW_ROOM,
  spaceBetween: 22,
  // The width does not depend on the values, so that a write does not move the columns.
  width: (total) => ARROW_ROOM + clamp(0.23 * total, 84, 130),
  lowestRow: () => 2 * VALUE_LINE + 10,
  draw(s, left, width, view) {
    const { row } = view.grid;
    const box = { x: left + ARROW_ROOM, y: 5, width: width - ARROW_ROOM - 1, height: row - 7 };
    const lines = stateLines(pairsOf(s), box.width - 8);
    const middle = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    return svg`<rect class="machine" x=${round(box.x)} y=${box.y} width=${round(box.width)} height=${round(box.height)} rx="7" />
      ${lines.map((line, i) => label(line, { ...middle, y: middle.y + VALUE_LINE * (i + 0.5 - lines.length / 2) }, VALUE_SIZE, 'value strong'))}
      ${s.up && s.lastApplied > 0 ? appliedArrow(s, box.x, view) : nothing}`;
  },
  legend: ({ protocol }) =>
    protocol === 'raft'
      ? [{ mark: svg`<path class="applies" d="M-6 -5V2H6m-4 -3l4 3l-4 3" />`, texts: ['last applied'] }]
      : [],
};

/** At most two lines. The second one counts the pairs that do not fit. */
function stateLines(pairs: readonly string[], room: number): string[] {
  const lines: string[][] = [];
  for (const pair of pairs.slice(0, 12)) {
    const last = lines.at(-1);
    if (last && valueWidth([...last, pair].join(', ')) <= room) last.push(pair);
    else lines.push([pair]);
  }
  const [first = [], second = []] = lines;
  const left = pairs.length - first.length;
  const ways = second.map((_, i) => {
    const count = second.length - i;
    return second.slice(0, count).join(', ') + (left > count ? ` +${left - count}` : '');
  });
  const texts = [[first.join(', ')], left > 1 ? [...ways, `+${left}`] : ways];
  return texts.slice(0, lines.length).map((one) => fittedBy(valueWidth, one, room));
}

/** It starts beside the columns if its entry is not among them. */
function appliedArrow(s: ServerFrame, end: number, { grid }: LogsView): TemplateResult {
  const bottom = cellAt(1, grid).y + grid.cell.height;
  const y = round(bottom + 6);
  const start = isInView(s.lastApplied, grid)
    ? `M${round(columnCentre(s.lastApplied, grid))} ${round(bottom)}V${y}`
    : `M${round(s.lastApplied < grid.from ? grid.left - 8 : end - ARROW_ROOM)} ${y}`;
  return svg`<path class="applies" d="${start}H${round(end - 1)}m-5 -3.5l5 3.5l-5 3.5" />`;
}

/** The state machines for a screen reader. */
export function spokenStates({ servers }: Frame, ui: Styled): string[] {
  return servers
    .filter(({ up }) => up)
    .map((s) => {
      const pairs = pairsOf(s);
      const values = [...pairs.slice(0, 12), ...(pairs.length > 12 ? ['…'] : [])].join(', ');
      return labelOf(
        ui,
        '# has applied # of # entries: #',
        nameOf(ui, s.id),
        s.lastApplied,
        s.lastIndex,
        values || labelOf(ui, 'no value'),
      );
    });
}
