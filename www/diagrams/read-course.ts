// The messages of one read over time, on three lanes: the client below, the asked server in the middle, all other servers above.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { tookUs, verdictOf } from '../explain/five-reads.ts';
import { answerOf, type ReadQuestion } from '../explain/read-reasons.ts';
import type { ReadMessage, TriedRead } from '../generated/engine.ts';
import { type Point, round } from './geometry.ts';

/** The heights of the lanes, each in the middle of a third. The drawing is 100 units wide and high, and is stretched to its place. */
const [OTHERS, ASKED, CLIENT] = [17, 50, 83];
/** Crosses that are closer than this would cover each other. */
const NEAR = 8;

/** The length of the axis that some reads share. It shows every answer, and that the reads without one wait much longer. */
export function axisUs(reads: readonly TriedRead[]): number {
  const answered = reads.filter((read) => verdictOf(read) !== 'unanswered').map(tookUs);
  const longest = Math.max(1, ...(answered.length > 0 ? answered : reads.map(tookUs)));
  return longest * (answered.length === 0 ? 1 : answered.length < reads.length ? 3 : 1.1);
}

/** The names of the lanes, from above. They are HTML, because the drawing would stretch them. */
export const laneNames = ({ client, server }: ReadQuestion): TemplateResult =>
  html`<span class="lane-names" aria-hidden="true"><span>others</span><span>${server}</span><span>${client}</span></span>`;

export function readCourse(
  read: TriedRead,
  { client, server }: ReadQuestion,
  lengthUs: number,
): TemplateResult {
  const beganUs = read.beganUs ?? 0;
  const x = (us: number) => round((100 * (us - beganUs)) / lengthUs);
  const y = (name: string) => (name === client ? CLIENT : name === server ? ASKED : OTHERS);
  const endOf = ({ from, to, arrivesUs, lost }: ReadMessage): Point => ({
    x: x(arrivesUs),
    y: lost ? (y(from) + y(to)) / 2 : y(to),
  });
  const line = (message: ReadMessage) => {
    const end = endOf(message);
    return `M${x(message.sentUs)} ${y(message.from)}L${end.x} ${end.y}`;
  };
  const shown = read.messages.filter(({ sentUs }) => sentUs - beganUs < lengthUs);
  const lines = (look: string, is: (message: ReadMessage) => boolean) =>
    svg`<path class=${look} d=${shown.filter(is).map(line).join('')} />`;
  const answer = answerOf(read, client);
  const losses = shown.filter(({ lost }) => lost).map(endOf);
  const isAnswered = verdictOf(read) !== 'unanswered';
  return html`<svg aria-hidden="true">
    <svg viewBox="0 0 100 100" preserveAspectRatio="none">
      <path class="lanes" d="M0 ${OTHERS}H100M0 ${ASKED}H100M0 ${CLIENT}H100" />
      ${read.beganUs === null || isAnswered ? nothing : svg`<path class="waits" d="M0 ${CLIENT}H${Math.min(100, x(read.endedUs))}" />`}
      ${lines('sent', (message) => !message.lost && message !== answer)}
      ${lines('lost', ({ lost }) => lost)}
      ${lines('answer', (message) => message === answer)}
      ${isAnswered ? svg`<path class="end" d="M${x(read.endedUs)} ${CLIENT}h0" />` : nothing}
    </svg>
    ${crosses(losses)}
  </svg>`;
}

/** One cross for the lost messages that end near each other. It stands outside of the stretched drawing, so it keeps its shape. */
function crosses(places: readonly Point[]): TemplateResult[] {
  const shown: Point[] = [];
  for (const place of places)
    if (!shown.some(({ x, y }) => y === place.y && Math.abs(x - place.x) < NEAR)) shown.push(place);
  return shown.map(
    ({ x, y }) => svg`<svg x="${x}%" y="${y}%"><path class="loss" d="M-4 -4L4 4M4 -4L-4 4" /></svg>`,
  );
}
