// The messages of one read over time, on three lanes: the client below, the asked server in the middle, all other servers above.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { tookUs, verdictOf } from '../explain/five-reads.ts';
import { answerOf, type ReadQuestion } from '../explain/read-reasons.ts';
import type { ReadMessage, TriedRead } from '../generated/engine.ts';
import { round } from './geometry.ts';

/** The heights of the lanes, each in the middle of a third. The drawing is 100 units wide and high, and is stretched to its place. */
const [OTHERS, ASKED, CLIENT] = [17, 50, 83];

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
  const endOf = ({ from, to, arrivesUs, lost }: ReadMessage) =>
    `${x(arrivesUs)} ${lost ? (y(from) + y(to)) / 2 : y(to)}`;
  const shown = read.messages.filter(({ sentUs }) => sentUs - beganUs < lengthUs);
  const lines = (look: string, is: (message: ReadMessage) => boolean) =>
    svg`<path class=${look} d=${shown
      .filter(is)
      .map((message) => `M${x(message.sentUs)} ${y(message.from)}L${endOf(message)}`)
      .join('')} />`;
  const answer = answerOf(read, client);
  const losses = shown.filter(({ lost }) => lost).map((message) => `M${endOf(message)}h0`);
  const isAnswered = verdictOf(read) !== 'unanswered';
  return html`<svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
    <path class="lanes" d="M0 ${OTHERS}H100M0 ${ASKED}H100M0 ${CLIENT}H100" />
    ${read.beganUs === null || isAnswered ? nothing : svg`<path class="waits" d="M0 ${CLIENT}H${Math.min(100, x(read.endedUs))}" />`}
    ${lines('sent', (message) => !message.lost && message !== answer)}
    ${lines('lost', ({ lost }) => lost)}
    <path class="losses" d=${losses.join('')} />
    ${lines('answer', (message) => message === answer)}
    ${isAnswered ? svg`<path class="end" d="M${x(read.endedUs)} ${CLIENT}h0" />` : nothing}
  </svg>`;
}
