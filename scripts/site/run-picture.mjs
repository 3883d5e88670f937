// Draws a run: a line for each server, and its messages. Time runs from left to right.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import sharp from 'sharp';

/** The size of a picture, in SVG units. */
export const WIDTH = 240;
export const HEIGHT = 100;
const MARGIN = 8;
/** The size of a picture for chats, in pixels. They all show this shape without cutting it. */
const PIXELS = { width: 800, height: 420 };
/** A picture shows at most this many messages. More would cover each other. */
const MOST_ARROWS = 110;
/** The colours of the terms, for a light and a dark page, from the page's style sheets. */
const STYLES = readFileSync('www/diagrams/style/terms.css', 'utf8');
const TERMS = [...STYLES.matchAll(/\.term-\d \{\s*--term: light-dark\((#\w+), (#\w+)\)/g)];
if (TERMS.length === 0) throw new Error('terms.css has no colours of terms.');
const LIGHT = TERMS.map(([, light]) => light);
const DARK = TERMS.map(([, , dark]) => dark);
const NO_TERM = '#8d8b84';
const PAPER = '#f7f6f2';

/** The compiled engine. */
export async function openEngine() {
  const engine = await import(`${pathToFileURL(resolve('www/pkg/raft_wasm.js'))}?start`);
  engine.initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
  return engine;
}

/**
 * Runs a scenario and returns what its picture shows. Times are between 0 and 1.
 *
 * @param {string} text the scenario
 * @param {boolean} isLesson A lesson goes on for some seconds after its last event, to leave time for its task. The picture ends earlier.
 */
export function runToDraw(engine, text, isLesson = false) {
  const session = engine.Session.open(text);
  const last = Math.min(session.frame(1, 0).scenarioEndUs ?? 3e6, 60e6);
  session.playTo(last, 10_000);
  const { servers } = session.frame(1, 0);
  const lanes = new Map(servers.map(({ id }, lane) => [id, lane]));
  const { spans } = session.lanes(0, last + 1);
  const lastChange = Math.max(...spans.map(({ fromUs }) => fromUs));
  const end = isLesson ? Math.min(last, Math.max(0.7e6, 1.3 * lastChange)) : last;
  const lines = spans
    .filter(({ up }) => up)
    .map(({ server, fromUs, toUs, role, term }) => {
      const lane = lanes.get(server) ?? 0;
      return {
        from: [fromUs / end, lane],
        to: [Math.min(toUs / end, 1), lane],
        term,
        width: role === 'leader' ? 5 : 2,
      };
    });
  const rows = rowsOf(session.arrows(0, end + 1)).filter(
    ({ from, to, ended }) => from < servers.length && to < servers.length && ended <= end,
  );
  session.free();
  const step = Math.max(1, Math.ceil(rows.length / MOST_ARROWS));
  const arrows = rows
    .filter((_, n) => n % step === 0)
    .map(({ from, to, term, sent, ended }) => ({ from: [sent / end, from], to: [ended / end, to], term }));
  return { lanes: servers.length, lines, arrows };
}

/** The picture as SVG, for light and dark pages. */
export const svgOf = (run, title) =>
  `${draw(run, HEIGHT, `<title>${title}</title><style>${styles(LIGHT)}@media(prefers-color-scheme:dark){${styles(DARK)}}</style>`)}\n`;

/** The picture as PNG, for chats. */
export function pngOf(run) {
  const height = (PIXELS.height / PIXELS.width) * WIDTH;
  const svg = draw(run, height, `<style>${styles(LIGHT)}</style>`);
  const density = (72 * PIXELS.width) / WIDTH; // 72 gives one pixel for each SVG unit
  return sharp(Buffer.from(svg), { density }).flatten({ background: PAPER }).png().toBuffer();
}

const styles = (colours) =>
  [`.none{stroke:${NO_TERM}}`, ...colours.map((one, n) => `.t${n}{stroke:${one}}`)].join('');

/** The picture at this height. `head` is what it contains before the lines. */
function draw({ lanes, lines, arrows }, height, head) {
  const point = ([time, lane]) =>
    [MARGIN + time * (WIDTH - 2 * MARGIN), MARGIN + 4 + (lane * (height - 2 * MARGIN - 8)) / (lanes - 1 || 1)]
      .map((value) => value.toFixed(1))
      .join(' ');
  const colour = (term) => (term > 0 ? `t${(term - 1) % LIGHT.length}` : 'none');
  const path = ({ from, to, term }, more = '') =>
    `<path class="${colour(term)}"${more} d="M${point(from)}L${point(to)}"/>`;
  const servers = lines.map((line) => path(line, ` stroke-width="${line.width}"`));
  const messages = arrows.map((arrow) => path(arrow));
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${height}" fill="none">${head}<g stroke-width="0.7" opacity="0.55">${messages.join('')}</g>${servers.join('')}</svg>`;
}

/** Names the numbers that `Session.arrows` returns, ten for each message. */
function rowsOf(numbers) {
  const rows = [];
  for (let n = 0; n < numbers.length; n += 10) {
    const [, , from, to, , term, sent, ended] = numbers.subarray(n, n + 8);
    rows.push({ from, to, term, sent, ended });
  }
  return rows;
}
