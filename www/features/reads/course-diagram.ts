// The messages of one read over time, on three lanes: the client below, the asked server in the middle, all other servers above.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { type Box, type Point, round } from '../../diagrams/geometry.ts';
import type { Size } from '../../diagrams/types.ts';
import type { ReadMessage, TriedRead } from '../../generated/engine.ts';
import { type ReadRow, tookUs, verdictOf } from '../../run/explain/five-reads.ts';
import { answerOf, type ReadQuestion } from '../../run/explain/read-reasons.ts';

/** The heights of the lanes, in percent, each in the middle of a third. */
const LANES = [17, 50, 83];
/** Crosses or arrowheads that are closer than this would cover each other. */
const NEAR = 8;

/** The length of the axis that some reads share. It shows every answer, and that the reads without one wait much longer. */
export function axisUs(reads: readonly TriedRead[]): number {
  const answered = reads.filter((read) => verdictOf(read) !== 'unanswered').map(tookUs);
  const longest = Math.max(1, ...(answered.length > 0 ? answered : reads.map(tookUs)));
  return longest * (answered.length === 0 ? 1 : answered.length < reads.length ? 3 : 1.1);
}

/** Who is on the top lane. Empty if the server has answered alone. */
function othersName(read: TriedRead, { client, server }: ReadQuestion): string {
  const toOthers = read.messages.filter(({ to }) => to !== client && to !== server);
  // A leader whose earlier entries are unanswered sends nothing new for a read, although it waits for the others.
  if (toOthers.length === 0) return answerOf(read, client) ? '' : 'others';
  const isToFollower = ({ from, kind }: ReadMessage) =>
    from === server && (kind === 'Heartbeat' || kind === 'AppendEntries');
  if (toOthers.every(isToFollower)) return 'followers';
  return toOthers.some(({ from, kind }) => from === server && kind === 'ReadIndex') ? 'leader' : 'others';
}

/** The names of the lanes, from above. They are HTML, because the drawing would stretch them. */
export const laneNames = (read: TriedRead, question: ReadQuestion, clientLabel: string): TemplateResult =>
  html`<span class="lane-names" aria-hidden="true"><span>${t(othersName(read, question))}</span><span>${question.server}</span><span>${clientLabel}</span></span>`;

export const CROSS = 'm-4 -4l8 8m0 -8l-8 8';

/** For the panel, which stretches the drawing to its place. Crosses and arrowheads stand outside of it, so they keep their shape. */
export function readCourse({ way, read }: ReadRow, question: ReadQuestion, lengthUs: number): TemplateResult {
  const asksNobody = othersName(read, question) === '';
  const size = { width: 100, height: 100 };
  const { lines, crosses, arrivals } = courseOf(read, question, lengthUs, size, !asksNobody);
  const marker = (look: string) =>
    svg`<marker id="${way}-${look}" class="head-${look}" orient="auto" overflow="visible"><polygon points="2,0 -7,-4 -7,4" /></marker>`;
  const head = ({ x, y, start, look }: Arrival) =>
    svg`<line x1="${start.x}%" y1="${start.y}%" x2="${x}%" y2="${y}%" marker-end="url(#${way}-${look})" />`;
  return html`<svg class="read-course" aria-hidden="true">
    <svg viewBox="0 0 100 100" preserveAspectRatio="none">${lines}</svg>
    ${marker('sent')}${marker('answer')}${arrivals.map(head)}
    ${crosses.map(({ x, y }) => svg`<svg x="${x}%" y="${y}%"><path class="loss" d=${CROSS} /></svg>`)}
  </svg>`;
}

/** For a picture of a known size. */
export function courseInBox(
  read: TriedRead,
  question: ReadQuestion,
  lengthUs: number,
  box: Box,
): TemplateResult {
  const { lines, crosses } = courseOf(read, question, lengthUs, { ...box, width: round(box.width) });
  return svg`<svg class="read-course" x=${round(box.x)} y=${box.y} width=${round(box.width)} height=${box.height}>
    ${lines}<path class="loss" d=${crosses.map(({ x, y }) => `M${x} ${y}${CROSS}`).join('')} /></svg>`;
}

/** Where a message ends. */
interface Arrival extends Point {
  readonly start: Point;
  readonly look: 'sent' | 'answer';
}

function courseOf(
  read: TriedRead,
  { client, server }: ReadQuestion,
  lengthUs: number,
  { width, height }: Size,
  hasTopLane = true,
) {
  const beganUs = read.beganUs ?? 0;
  const lanes = LANES.map((percent) => round((percent * height) / 100));
  const x = (us: number) => round((width * (us - beganUs)) / lengthUs);
  const y = (name: string) => lanes[name === client ? 2 : name === server ? 1 : 0] ?? 0;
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
  const arrival = (message: ReadMessage): Arrival => ({
    ...endOf(message),
    start: { x: x(message.sentUs), y: y(message.from) },
    look: message === answer ? 'answer' : 'sent',
  });
  const isAnswered = verdictOf(read) !== 'unanswered';
  const drawnLanes = hasTopLane ? lanes : lanes.slice(1);
  // The dot at the end is a very short line. With a length of 0, WebKit would stretch it with the drawing.
  return {
    lines: svg`<path class="lanes" d=${drawnLanes.map((lane) => `M0 ${lane}H${width}`).join('')} />
      ${read.beganUs === null || isAnswered ? nothing : svg`<path class="waits" d="M0 ${y(client)}H${Math.min(width, x(read.endedUs))}" />`}
      ${lines('sent', (message) => !message.lost && message !== answer)}
      ${lines('lost', ({ lost }) => lost)}
      ${lines('answer', (message) => message === answer)}
      ${isAnswered ? svg`<path class="end" d="M${x(read.endedUs)} ${y(client)}h.01" />` : nothing}`,
    crosses: spacedOut(losses),
    arrivals: spacedOut(shown.filter(({ lost }) => !lost).map(arrival)),
  };
}

/** One mark for the messages that end near each other. */
function spacedOut<Place extends Point>(places: readonly Place[]): Place[] {
  const shown: Place[] = [];
  for (const place of places)
    if (!shown.some(({ x, y }) => y === place.y && Math.abs(x - place.x) < NEAR)) shown.push(place);
  return shown;
}
