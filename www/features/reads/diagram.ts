// The rows of Compare reads as one still picture, for figures.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { withLabels } from '../../base/translations/t.ts';
import {
  editableName,
  labelOf,
  nameOf,
  type Styled,
  translated,
  withNames,
} from '../../diagrams/appearance.ts';
import { type Box, round } from '../../diagrams/geometry.ts';
import { fitted, textWidth, wrapped } from '../../diagrams/text-size.ts';
import { answerText, isProven, type ReadRow, verdictOf } from '../../run/explain/five-reads.ts';
import { type ReadQuestion, reasonText } from '../../run/explain/read-reasons.ts';
import { WAYS_TO_READ } from '../../run/explain/ways-to-read.ts';
import { axisUs, CROSS, courseInBox } from './course-diagram.ts';

export interface ComparedReads {
  readonly question: ReadQuestion;
  readonly rows: readonly ReadRow[];
  /** A figure has the reasons only in English. */
  readonly hasReasons: boolean;
  /** For a stage of a fixed height: lower rows, and a key. */
  readonly isCompact?: boolean;
}

const [LARGE, SMALL, LINE] = [15, 12.5, 17];
/** From this width on, the messages stand between the mode and its answer. Below it, they stand under both. */
const WIDE = 600;
/** The widths of the columns for the mode and for the answer. */
const [MODE, ANSWER] = [145, 215];
const COURSE_HEIGHT = 54;

const text = (look: string, x: number, y: number, size: number, content: string) =>
  svg`<text class=${look} x=${round(x)} y=${round(y)} font-size=${size}>${content}</text>`;

export function compareDiagram(
  reads: ComparedReads,
  ui: Styled,
  width: number,
): { height: number; svg: TemplateResult } {
  const { client, server } = reads.question;
  const title = labelOf(ui, '# asks # for #', nameOf(ui, client), nameOf(ui, server), reads.question.key);
  const heading = wrapped(title, width, LARGE + 2); // bold letters are wider
  const rows = reads.rows.map((row) => ({ row, ...textsOf(row, reads, ui) }));
  const isWide = width >= WIDE;
  const right = width - 2; // in some fonts, a final y reaches beyond the end of its text
  const padding = reads.isCompact ? 3 : 11;
  const answerWidth = reads.isCompact ? Math.max(ANSWER, 0.36 * width) : ANSWER;
  const lanes = [labelOf(ui, 'others'), nameOf(ui, server), nameOf(ui, client)].map((name) =>
    fitted([name], 130, SMALL),
  );
  const left = (isWide ? MODE : 0) + Math.max(...lanes.map((name) => textWidth(name, SMALL))) + 8;
  const lengthUs = axisUs(reads.rows.map(({ read }) => read));
  const key = reads.isCompact ? keyOf(ui) : null;
  const isKeyBeside = key !== null && textWidth(title, LARGE, true) + key.width + 24 <= width;
  const keyAt = isKeyBeside ? { x: width - key.width, y: 13 } : { x: 0, y: heading.length * 20 + 12 };
  let height = heading.length * 20 + (key && !isKeyBeside ? 28 : 12);
  const drawn = rows.map(({ row, name, how, verdict, answer, reason }) => {
    const top = height;
    const details = wrapped(isWide ? reason : reason || how, isWide ? answerWidth : width, SMALL);
    const baseline = top + padding + (isWide && details.length < 2 ? 24 : 14);
    const textBottom = baseline + details.length * LINE + 8;
    const box: Box = {
      x: left,
      y: isWide ? top + padding : textBottom,
      width: width - left - (isWide ? answerWidth : 0),
      height: COURSE_HEIGHT,
    };
    height = Math.max(textBottom, box.y + COURSE_HEIGHT + padding);
    // On a phone, a long answer would reach the name of its mode.
    const size = isWide
      ? LARGE
      : Math.min(LARGE, Math.floor(width / textWidth(`${name} ${answer}`, 1, true)));
    return svg`<g class="compared ${verdict}"><path class="rule" d="M0 ${top}H${width}" />
      ${text('strong', 0, isWide ? top + padding + 24 : baseline, size, name)}${isWide ? text('detail', 0, top + padding + 42, SMALL, fitted([how], MODE, SMALL)) : nothing}
      ${text('strong result at-end', right, baseline, size, answer)}
      ${details.map((line, i) => text(isWide ? 'detail at-end' : 'detail', isWide ? right : 0, baseline + (i + 1) * LINE + 1, SMALL, line))}
      ${lanes.map((lane, i) => svg`<g data-name=${editableName(ui, [undefined, server, client][i])}>${text('detail at-end', left - 6, box.y + ((i + 0.5) * COURSE_HEIGHT) / 3 + 4, SMALL, lane)}</g>`)}
      ${courseInBox(row.read, reads.question, lengthUs, box)}</g>`;
  });
  const spoken = rows.map(
    ({ name, answer, reason, verdict }) =>
      `${name}: ${[answer, verdict === 'stale' && labelOf(ui, 'stale'), reason].filter(Boolean).join(', ')}.`,
  );
  return {
    height,
    svg: svg`<svg class="picture compare" width=${width} height=${height} viewBox="0 0 ${width} ${height}" role="img" aria-label="${title}. ${spoken.join(' ')}">
      ${heading.map((line, i) => text('strong', 0, 18 + i * 20, LARGE, line))}${key ? svg`<g transform="translate(${round(keyAt.x)} ${keyAt.y})">${key.drawing}</g>` : nothing}${drawn}</svg>`,
  };
}

const KEY = [
  ['message', svg`<path d="M1 4L17 -4" />`],
  ['reply', svg`<path class="answer" d="M1 -4L14 2" /><path class="end" d="M14 2h.01" />`],
  ['lost', svg`<path class="loss" d="M13 0${CROSS}" />`],
  ['waits', svg`<path class="waits" d="M1 0H19" />`],
] as const;

/** Explains the lines, for a reader who has not chosen this picture. */
function keyOf(ui: Styled): { width: number; drawing: TemplateResult[] } {
  const drawing: TemplateResult[] = [];
  let x = 0;
  for (const [word, sample] of KEY) {
    const name = labelOf(ui, word);
    drawing.push(
      svg`<g class="compared read-course" transform="translate(${round(x)} 0)">${sample}${text('detail', 24, 4, SMALL, name)}</g>`,
    );
    x += 24 + textWidth(name, SMALL) + 12;
  }
  return { width: x, drawing };
}

const MARKS = { proven: '✓ ', stale: '✗ ', fresh: '', unanswered: '' };

function textsOf(row: ReadRow, { question, rows, hasReasons }: ComparedReads, ui: Styled) {
  const { name, how } = WAYS_TO_READ[row.way];
  const verdict = isProven(row, rows) ? 'proven' : verdictOf(row.read);
  return {
    verdict,
    name: translated(ui, name),
    how: translated(ui, how),
    answer: MARKS[verdict] + answerText(row, question, (label) => translated(ui, label)),
    reason: hasReasons
      ? withNames(
          ui,
          withLabels(ui.translations, () => reasonText(row.reason, row.way, question)),
        )
      : '',
  };
}
