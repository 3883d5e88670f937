// @vitest-environment happy-dom

// *Why, and what helps* on the stage.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { explain } from '../../../stage/controller/diagnosis-task.ts';
import { helpers } from '../../../stage/controller/helpers.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { given } from '../../engine.ts';

const module = new WebAssembly.Module(readFileSync('www/pkg/raft_worker_wasm_bg.wasm'));
const LINK = 'Why, and what helps';

beforeAll(async () => {
  await loadPage();
  helpers.diagnose = async (text, atUs) => explain({ module, text, atUs });
});

/** Takes over from the opening. A move is a button, or a command after `>`. Each gets a second to play out. */
async function played(atMs: number, ...moves: string[]): Promise<DrawnPage> {
  const page = await drawnPage(`?scenario=two-may-crash&view=stage&at=${atMs}ms`);
  page.store.apply({ type: 'hostChanged', host: { home: 'start/' } });
  for (const move of moves) {
    if (move.startsWith('>')) page.dispatch(given(move.slice(1)));
    else await page.click(move);
    page.dispatch({ type: 'scrubbed', atUs: page.scene().atUs + 1_000_000 });
    await page.settle();
  }
  return page;
}

const textsOf = ({ root }: DrawnPage, selector: string) =>
  Array.from(root.querySelectorAll(selector), ({ textContent }) => textContent.trim());

test.each([
  [
    202,
    ['Skip', 'Split', 'Write'],
    'S3 reaches only two of five servers, so it cannot commit x=2.',
    'You split the network. Waiting clients were cut off from S1, the leader.',
    ['Heal the network', 'Replay without it'],
  ],
  [
    202,
    ['Skip', '>crash S3', '>crash S1', '>crash S2'],
    'Only two of five servers are up: not a majority.',
    'You crashed S1, S2 and S3. S1, S2 and S3 are down, and 3 of 5 voters are needed.',
    ['Restart S1, S2 and S3'],
  ],
  [
    300, // the opening has crashed S3 and S5
    ['>crash S1'],
    'Only two of five servers are up: not a majority.',
    'You crashed S1. S1, S3 and S5 are down, and 3 of 5 voters are needed.',
    ['Restart S1, S3 and S5'],
  ],
  [
    202,
    ['Skip', '>set election-timeout 20ms..30ms'],
    'There is no stable leader.',
    'You changed the timeouts. Servers often time out before an election can finish.',
    ['Replay without it'],
  ],
])('at %i ms, %j has one problem, its cause and a way out', async (atMs, moves, problem, cause, ways) => {
  const page = await played(atMs, ...moves);
  await page.click(LINK);
  expect(textsOf(page, '[role=dialog] p, dialog p')).toEqual([problem, cause, 'Full report']);
  expect(textsOf(page, '.remedies button').slice(0, ways.length)).toEqual(ways);
  page.root.querySelector<HTMLElement>('.remedies button')?.click();
  page.dispatch({ type: 'scrubbed', atUs: page.scene().atUs + 3_000_000 });
  await page.settle();
  expect(textsOf(page, '.stage-text').join()).toMatch(
    /^S\d is the leader.* Click a message|^Now it is your turn.* Crash the leader/,
  );
});

test.each([['Split'], ['>isolate S1'], ['Crash']])(
  'after %s, which the cluster copes with, there is no link',
  async (move) => {
    expect(textsOf(await played(202, 'Skip', move), '.link')).not.toContain(LINK);
  },
);

test('Checks has the full report, which waits for a click', async () => {
  const page = await played(202, 'Skip', '>crash S3', '>crash S1 S2');
  page.dispatch({ type: 'drawerChosen', drawer: 'checks' });
  await page.settle();
  expect(page.state().diagnosis).toBeNull();
  await page.click('Look for problems');
  expect(textsOf(page, '.troubles li')).toHaveLength(2);
});
