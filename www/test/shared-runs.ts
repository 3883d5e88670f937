// Seeded runs, and a sender who shares their stops.

import { expect, vi } from 'vitest';
import { LinkMaker } from '../run/scenario/links.ts';
import { withTypedMoves } from '../stage/moves/typed/append.ts';
import { type Move, readMove } from '../stage/moves/typed/kinds.ts';
import { type DrawnPage, drawnPage } from './drawn-page.ts';
import { ENGINE } from './engine.ts';
import { picker } from './sample.ts';

export const field = ({ root }: DrawnPage, selector: string) =>
  root.querySelector(selector) as HTMLTextAreaElement;
export const toCopy = (page: DrawnPage): Promise<string> =>
  vi.waitUntil(() => field(page, '.share-text').value, { timeout: 60_000, interval: 1 });

export async function visit(link: string): Promise<DrawnPage> {
  const page = await drawnPage(link.slice(link.indexOf('#')));
  await page.settle(); // the answer loads when it is first drawn
  expect(page.refusals).toEqual([]);
  return page;
}

export const linkTo = async (text: string): Promise<string> =>
  `#${await new LinkMaker(ENGINE).make({ text }, { view: 'stage' }, false)}`;

const OPTIONS = [
  'pre-vote on',
  'check-quorum on',
  'forwarding on',
  'snapshot-every 2',
  'election-timeout 150ms..160ms',
];

export function timedRun(seed: number, header = 'servers 5', moves = 5): string {
  const pick = picker(seed);
  const lines = ['raft 1', ...header.split('; '), 'clients 3', `seed ${seed}`];
  for (const option of OPTIONS) if (pick([true, false, false])) lines.push(`set ${option}`);
  lines.push('@0ms timeout S1');
  let ms = 100;
  for (let i = 1; i <= moves; i++) {
    const server = pick(['S1', 'S2', 'S3']);
    const write = `${pick(['C1', 'C2'])} put x=${i} via ${pick([server, 'leader'])}`;
    const read = `C2 get x ${pick(['stale', 'read-index'])} via ${server}`;
    const faults = ['crash leader', 'isolate leader', `isolate ${server}`, `transfer ${server}`];
    lines.push(`@${ms}ms ${pick([write, write, write, read, ...faults, 'heal', 'restart S1 S2 S3'])}`);
    ms += pick([3, 40, 400, 700]);
  }
  return lines.join('\n');
}

export function runWithSteps(seed: number, start: string): string {
  const pick = picker(seed);
  let text = start;
  for (let i = 1; i <= 5; i++) {
    const server = pick(['S1', 'S2', 'S3']);
    // biome-ignore format: a list of moves
    const words = pick([
      `crash ${server}`, `isolate ${server}`, 'heal', `restart ${server}`, 'run 1500ms', 'run 1500ms', `elect ${server}`,
      'timeoutAll S2.S3', `write C1 x=${i}`, `append C1 x=${i} ${server}`, `writeUnanswered C1 x=${i} ${server}`,
      `stale C1 x ${server}`, `read-index C1 x ${server}`, `transfer S1 ${pick(['S2', 'S3'])}`,
    ]);
    text = withTypedMoves(text, [readMove(words.split(' ')) as Move]);
  }
  return text;
}

export const propsOf = (page: DrawnPage) => ({
  viewModel: page.view(),
  state: page.state(),
  dispatch: page.dispatch,
});

export async function ask(page: DrawnPage, question: string): Promise<void> {
  Object.assign(field(page, '.share-answer input'), { value: question }).dispatchEvent(new Event('input'));
  await page.settle();
}

/** The numbers of a run's stops, from 0. No seeded run has more. */
export const STOP_NUMBERS = [...Array(60).keys()];

/** The sender at each of these stops. They go from stop to stop, so their narrator has read the run from its start. */
export async function* stopsOf(textOrLink: string, numbers: readonly number[]): AsyncGenerator<DrawnPage> {
  const sender = await visit(textOrLink.startsWith('#') ? textOrLink : await linkTo(textOrLink));
  sender.dispatch({ type: 'scrubbed', atUs: 0 });
  for (let number = 0; number <= Math.max(...numbers); number++) {
    const beforeUs = sender.scene().atUs;
    await sender.press('ArrowRight');
    if (sender.scene().atUs === beforeUs) return;
    if (numbers.includes(number)) yield sender;
  }
}
