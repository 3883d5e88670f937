// @vitest-environment happy-dom
// The list of moves on the stage: its rows, its buttons, and what it says about a replay.

import { beforeAll, expect, test, vi } from 'vitest';
import { REPLAYS } from '../../../app/effects.ts';
import { FRESH_RUN } from '../../../run/scenario/fresh-run.ts';
import { MOVE_BY_MOVE } from '../../../stage/controller/move-guard.ts';
import { drawnPage, loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';

beforeAll(() => Promise.all([loadPage(), REPLAYS.load(), MOVE_BY_MOVE.load()]));

async function opened(script: string, atMs: number) {
  const page = await drawnPage(`#${ENGINE.linkOf(FRESH_RUN + script)}/view=stage/at=${atMs}ms`);
  async function settle() {
    do await page.settle();
    while (!page.root.querySelector('.flow-rows[aria-busy=false]') || page.state().replayProgress !== null);
  }
  await settle();
  const names = (selector: string) =>
    Array.from(page.root.querySelectorAll(selector), (one) => one.getAttribute('aria-label'));
  return {
    ...page,
    settle,
    drawn: page.settle,
    names,
    moves: () => names('.of-move').slice(1),
    text: (selector: string) => page.root.querySelector(selector)?.textContent.replace(/\s+/g, ' ').trim(),
    async click(label: string) {
      await page.click(label);
      await settle();
    },
    /** Gives the list room for all moves with their messages. */
    async makeTall() {
      const { layout, page: window, size } = page.state();
      page.dispatch({
        type: 'resized',
        layout,
        page: window,
        size: { ...size, flow: { ...size.flow, height: 3000 } },
      });
      await settle();
    },
    async leaveOut(number: number) {
      await page.click(`Menu of move ${number}`);
      await page.click('Leave out');
      await settle();
    },
    async goTo(number: number) {
      page.root
        .querySelectorAll('.of-move')
        [number]?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
      await settle();
    },
    async turnOn(rule: 'pre-vote' | 'check-quorum') {
      page.dispatch({ type: 'runEdited', edit: { type: 'rules', rules: [rule] } });
      await settle();
    },
  };
}

const RETURN = '@300ms isolate S1; @900ms heal';
const OPEN = '.move-button[aria-expanded=true]';

test('a line counts the moves above the list and leads to them', async () => {
  const writes = [1, 2, 3, 4].map((n) => `@${900 + n}ms C1 put x=${n}`).join('; ');
  const page = await opened(`@100ms crash S5; @300ms isolate S1; ${writes}; @905ms heal`, 1500);
  const { layout, page: window, size } = page.state();
  page.dispatch({
    type: 'resized',
    layout,
    page: window,
    size: { ...size, flow: { width: 390, height: 400 } },
  });
  await page.settle();
  expect(page.text('.earlier-moves')).toMatch(/^\d earlier moves$/);
  expect(page.text('.flow-rows')).toMatch(/S\d → C1: x=\d/);
  for (let i = 0; i < 7 && page.text('.earlier-moves'); i += 1)
    await page.click(page.text('.earlier-moves') ?? '');
  expect(page.text('.earlier-moves')).toBeUndefined();
});

test('older moves fold and can be opened, and no band repeats a heading', async () => {
  const page = await opened(RETURN, 1500);
  expect(page.names(OPEN)).toEqual(['Messages of move 2']);
  await page.click('Messages of move 1');
  expect(page.names(OPEN)).toContain('Messages of move 1');
  expect(page.names('.flow-band')).toEqual([]);
});

test('only the current move shows its messages, even if those of all would fit', async () => {
  const page = await opened('@300ms crash S1; @400ms C1 put x=2 via S3; @500ms C1 put x=3 via S3', 600);
  await page.makeTall();
  expect(page.names(OPEN)).toEqual(['Messages of move 3']);
  await page.goTo(2);
  expect(page.names(OPEN)).toEqual(['Messages of move 2']);
  await page.click('Messages of move 3');
  expect(page.names(OPEN)).toEqual(['Messages of move 2', 'Messages of move 3']);
});

test('a folded move shows only the most severe sentence of its outcome, and all once it is unfolded', async () => {
  const page = await opened(
    '@300ms partition S3 C1 | S1 S2 S4 S5; @310ms C1 put x=2 via S3; @900ms heal; @1500ms crash S1',
    1600,
  );
  await page.makeTall();
  const outcome = () =>
    page.root.querySelectorAll('.move-heading')[3]?.querySelectorAll('.move-outcome tspan');
  const shown = () => Array.from(outcome() ?? [], ({ textContent }) => textContent.trim()).join(' ');
  expect([page.moves()[2], shown()]).toEqual([
    '3. Heal the network. S3 steps down. S5 stays the leader. x=2 is overwritten.',
    'x=2 is overwritten.',
  ]);
  await page.click('Messages of move 3');
  expect(page.moves()[2]).toBe(`3. Heal the network. ${shown()}`);
});

test('repeated writes keep their own rounds, and only the moves in view are drawn', async () => {
  const writes = Array.from({ length: 40 }, (_, i) => `@${300 + 60 * i}ms C1 put y=${i + 1} via S3`);
  const page = await opened(writes.join(';'), 2800);
  expect(page.moves().length).toBeLessThan(15);
  await page.click('Messages of move 37');
  expect(page.names('.of-row').join()).toMatch(/append y=37.*committed/);
});

test('a heading goes to its moment, and acting there leaves the later moves to a variation', async () => {
  const page = await opened('@300ms crash S1; @400ms C1 put x=2 via S3; @500ms C1 put x=3 via S3', 600);
  await page.goTo(1);
  expect([page.scene().atUs, page.moves()[1]]).toEqual([300_000, 'Later: 2. Write x=2. x=2 is committed.']);
  await page.click('Restart');
  expect(page.moves().slice(2)).toEqual(['Variation, or: write x=2 at S3 · one more move']);
  await page.click('Play the rest');
  expect(page.moves().at(-1)).toBe('3. Write x=3. x=3 is committed.');
});

test('move by move, a heading goes to the end of its move, and a renumbered write is announced', async () => {
  const page = await opened('@200ms move-by-move', 200);
  page.dispatch({
    type: 'movesMade',
    moves: [
      ['crash', 'S5'],
      ['append', 'C1', 'x=2', 'S3'],
      ['sendEntry', 'x=2', 'S1', 'S3'],
    ],
  });
  await page.settle();
  await page.goTo(3);
  expect(page.text('.move-heading.is-current')).toMatch(/x=2 reaches S1 ?x=2 is only on S1 and S3/);
  await page.goTo(0);
  page.dispatch({ type: 'movesMade', moves: [['write', 'C1', 'x=2']] });
  await page.settle();
  await page.click('Play the rest');
  expect(page.text('.moves-notice')).toBe(
    'The moves were played again. To tell the writes apart, x=2 is now x=3.',
  );
  expect(page.text('.move-heading.is-current .move-title')).toBe('x=3 reaches S1');
});

test('after Leave out, a move without effect says so, also to a screen reader', async () => {
  const page = await opened(RETURN, 950);
  await page.leaveOut(1);
  expect(page.moves()).toEqual(['1. Heal the network. This has no effect.']);
  expect(page.text('.moves-spoken')).toBe(
    'Replayed with one move left out. 1. Heal the network. This has no effect.',
  );
});

test('other rules show the earlier outcome, or say that nothing differs', async () => {
  const page = await opened(RETURN, 1500);
  await page.turnOn('pre-vote');
  expect(page.moves()[1]).toBe('2. Heal the network. S3 stays the leader. Without PreVote: S3 steps down.');
  expect(page.text('.moves-notice')).toBe('Replayed with PreVote. 2 outcomes have changed.');
  const crash = await opened('@300ms crash S3', 1200);
  await crash.turnOn('pre-vote');
  expect(crash.text('.moves-notice')).toBe('Replayed with PreVote. No difference in this run.');
});

test('a replay that stops says before which move, and why', async () => {
  const page = await opened(
    '@300ms crash S1 S2 S3; @310ms restart S1; @320ms timeout S4; @600ms crash S4',
    610,
  );
  await page.leaveOut(2);
  expect(page.text('.moves-notice p')).toBe(
    'The replay stopped before “Crash S4”: that move needs a leader, and there is none.',
  );
});

test.each([true, false])('a long replay shows its progress and Cancel (list open: %s)', async (isOpen) => {
  const page = await opened(RETURN, 1500);
  page.dispatch({ type: 'flowToggled', isOpen });
  await page.drawn();
  const before = page.session().text();
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 200));
  page.dispatch({ type: 'runEdited', edit: { type: 'leaveOut', atUs: 300_000 } });
  clock.mockRestore();
  page.draw();
  const cancel = page.root.querySelector('progress')?.closest('div')?.querySelector('button');
  expect(cancel?.textContent).toBe('Cancel');
  cancel?.click();
  await page.drawn();
  expect([page.session().text(), page.root.querySelector('progress')]).toEqual([before, null]);
});
