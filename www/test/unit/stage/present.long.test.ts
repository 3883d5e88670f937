// @vitest-environment happy-dom

// A lecturer's way through a prepared run: its stops, their arrows, and *Present*.

import { beforeAll, expect, test } from 'vitest';
import { variationsOf } from '../../../stage/state/history/history.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { FIVE_MOVES } from '../../prepared-run.ts';

beforeAll(loadPage);

const texts = (page: DrawnPage, selector: string): string[] =>
  Array.from(page.root.querySelectorAll(selector), (one) => one.textContent.replace(/\s+/g, ' ').trim());
const sentence = (page: DrawnPage): string => texts(page, '.stage-text').join();
const arrows = (page: DrawnPage): string[] => texts(page, '.arrow-button');

async function pressUntil(page: DrawnPage, key: string, said: RegExp): Promise<void> {
  for (let presses = 0; !said.test(sentence(page)); presses++) {
    expect(presses, sentence(page)).toBeLessThan(60);
    await page.press(key);
  }
}

/** The time and the sentence before each press, until a press no longer moves the playhead. */
async function walk(page: DrawnPage, key: string): Promise<[number, string][]> {
  const seen: [number, string][] = [];
  while (seen.at(-1)?.[0] !== page.scene().atUs) {
    seen.push([page.scene().atUs, sentence(page)]);
    await page.press(key);
    expect(page.scene().playing).toBe(false);
  }
  return seen;
}

/** Split, Let it run, Heal, Let it run. */
async function typedRun(): Promise<DrawnPage> {
  const page = await drawnPage('#raft+1/0ms+timeout+S3/70ms+C1+put+x=1+via+S3/view=stage/at=200ms');
  page.store.apply({ type: 'hostChanged', host: { prefersStill: true } });
  for (const key of ['j', 'i']) await page.press(key);
  await page.click('Let it run');
  await page.press('h');
  await page.click('Let it run');
  return page;
}

test('five moves have three stops each and one more for a refusal, and Page Up retraces them', async () => {
  const page = await drawnPage(FIVE_MOVES);
  const forward = await walk(page, 'PageDown');
  expect(forward).toHaveLength(1 + 5 * 3 + 1 + 1);
  for (const [i, [, said]] of forward.entries()) expect(said).not.toBe(forward[i - 1]?.[1]);
  expect(sentence(page)).toContain('That was the last move.');
  await page.press('PageUp');
  expect((await walk(page, 'PageUp')).slice(0, 17)).toEqual(forward.slice(0, 17).reverse());
});

test.runIf(process.env.SWEEP)('a run that is opened long after its moves has the same stops', async () => {
  const forward = await walk(await drawnPage(FIVE_MOVES), 'PageDown');
  const back = await walk(await drawnPage(FIVE_MOVES.replace(/at=.*/, 'at=9s')), 'ArrowLeft');
  expect(back.slice(1, 17).reverse()).toEqual(forward.slice(1, 17));
});

test('Page Up reaches the moves of a run that is too long to be read at once', async () => {
  const page = await drawnPage(FIVE_MOVES.replace(/at=.*/, 'at=60s'));
  await pressUntil(page, 'PageUp', /^S3 crashed/);
  expect(page.scene().atUs).toBe(224_174);
});

test('→ pauses a run that plays', async () => {
  const page = await drawnPage(`${FIVE_MOVES}/play=1`);
  expect(page.scene().playing).toBe(true);
  await page.press('ArrowRight');
  expect(page.scene()).toMatchObject({ atUs: 224_174, playing: false });
});

test('↓ and ↑ go by whole moves', async () => {
  const page = await drawnPage(FIVE_MOVES);
  const times = (await walk(page, 'ArrowDown')).map(([atUs]) => atUs);
  expect(times.slice(0, -1)).toEqual([224_000, 224_174, 842_988, 1_390_074, 1_876_105, 2_500_000]);
  expect((await walk(page, 'ArrowUp')).map(([atUs]) => atUs)).toEqual(times.toReversed());
});

test('a fault has no messages, and the request that overwrites a log opens its card', async () => {
  const page = await drawnPage(FIVE_MOVES);
  await pressUntil(page, 'PageDown', /^The network is healed/);
  expect(page.frame().messages).not.toEqual([]);
  expect(page.root.querySelectorAll('.cluster :is(.message, .round)')).toHaveLength(0);
  await pressUntil(page, 'PageDown', /^S2 removes x=2/);
  expect(arrows(page)).toEqual(['S1 to S2: append 2 entries']);
  await page.click('S1 to S2');
  expect(texts(page, '.inspect-card').join()).toContain('S2 removes entry 4');
  // The arrow's words open it too.
  const { selection } = page.scene();
  await page.press('Escape');
  page.root.querySelector('.arrow-words')?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  expect(page.scene().selection).toEqual(selection);
});

test('each typed move is one stop, with the arrows and marks of a figure', async () => {
  const page = await typedRun();
  expect(page.root.querySelector('.cluster .change-plate')).not.toBeNull();
  for (const key of ['PageUp', 'PageUp']) await page.press(key);
  expect(sentence(page)).toMatch(/^After .* leads term 2/);
  expect(arrows(page).join()).toContain('yes');
  expect(page.root.querySelector('.logs .change-plate')).not.toBeNull();
  await pressUntil(page, 'PageUp', /^Time waits/);
  const said = (await walk(page, 'PageDown')).map(([, one]) => one);
  expect(new Set(said).size).toBe(5);
  expect(said).toHaveLength(5);
  expect(sentence(page)).toContain('That was the last move.');
});

test('Present shows the later moves and the analysis only on request', async () => {
  const page = await drawnPage(`${FIVE_MOVES}/analysis=all/flow=1`);
  for (const key of ['P', 'PageDown', 'PageDown']) await page.press(key);
  expect(texts(page, 'h1')).toEqual(['1 Crash the leader, S3']);
  expect(page.root.querySelectorAll('.analysis, .flow-rows')).toHaveLength(0);
  await page.press('y');
  expect(texts(page, '.analysis-line')).toHaveLength(4);
  await page.click('Moves');
  expect(texts(page, '.move-title')).toContain('Heal the network');
});

test('in Present, a move waits for the next press, which also closes a card', async () => {
  const page = await drawnPage(`${FIVE_MOVES}/present=1`);
  for (const key of ['1', 'c']) await page.press(key);
  expect([sentence(page), page.scene().playing]).toEqual([expect.stringMatching(/^S1 crashed/), false]);
  for (const key of ['2', 'PageUp']) await page.press(key);
  expect(page.scene()).toMatchObject({ selection: null, playing: false });
});

test('after a change of rules, Present says what the same move did before', async () => {
  const page = await drawnPage(
    '#raft+1/0ms+timeout+S3/200ms+partition+S5+.b+S1+S2+S3+S4/900ms+heal/at=199ms/present=1',
  );
  await pressUntil(page, 'PageDown', /last move/);
  await pressUntil(page, 'PageUp', /^The network is healed/);
  await page.click('PreVote');
  expect([sentence(page), page.scene().playing]).toEqual([
    expect.stringMatching(/^The network is healed/),
    false,
  ]);
  expect(texts(page, '.earlier')).toEqual([]);
  await page.press('PageDown');
  expect(texts(page, '.earlier').join()).toMatch(/^Compare: Without PreVote: S3 steps down/);
  expect(texts(page, 'h1')).toEqual(['2 Heal the network With PreVote']);
});

test('Present is in the link, and waits there', async () => {
  const page = await drawnPage('?scenario=split-vote&present=1');
  expect(page.scene()).toMatchObject({ view: 'stage', playing: false });
  expect(await page.share()).toContain('present=1');
  await page.click('Stop presenting');
  expect(await page.url()).not.toContain('present');
});

test('Present announces each move of a timed run, and Page Up retraces every press', async () => {
  const page = await drawnPage(`${FIVE_MOVES}/present=1`);
  const forward = await walk(page, 'PageDown');
  const announcedUs = forward.filter(([, said]) => said === 'What will happen?').map(([atUs]) => atUs + 1);
  expect(announcedUs).toEqual([224_174, 842_988, 1_390_074, 1_876_105, 2_500_000]);
  const back = await walk(page, 'PageUp');
  expect(back.slice(1, forward.length)).toEqual(forward.slice(0, -1).reverse());
});

test('a question becomes a variation, and one key returns to the prepared moves', async () => {
  const page = await drawnPage(`${FIVE_MOVES}/present=1`);
  const head = () => texts(page, '.present-move :is(h1, button)');
  for (const key of ['ArrowDown', 'ArrowDown']) await page.press(key);
  await page.click('Instead…');
  expect(texts(page, '.present-move p')).toEqual([
    'Make a move instead of “Split off S3 and the leader, S2”.',
  ]);
  for (const key of ['4', 'c', 'PageDown']) await page.press(key);
  expect(head()).toEqual(['2 Crash a follower, S4', 'Back to the prepared moves Backspace']);
  for (const key of ['h', 'Backspace']) await page.press(key);
  expect(head()).toEqual(['1 Crash the leader, S3']);
  await page.press('PageDown');
  expect(head()).toEqual(['Next: Split off S3 and the leader, S2']);
  await page.press('PageDown');
  expect(head()).toEqual(['2 Split off S3 and the leader, S2', 'Or: crash S4 Backspace']);
  await page.press('Backspace');
  expect(head()).toEqual(['2 Crash a follower, S4', 'Back to the prepared moves Backspace']);
  await page.press('PageUp');
  await pressUntil(page, 'PageDown', /^S3 restarted/);
  await pressUntil(page, 'PageDown', /That was the last move/);
});

test('a built-in scenario has its captions again after a student’s move', async () => {
  const link = '?scenario=figure-7&present=1';
  const prepared = await walk(await drawnPage(link), 'PageDown');
  const page = await drawnPage(link);
  const left = prepared.length - 3;
  for (let i = 0; i < left; i++) await page.press('PageDown');
  for (const key of ['3', 'c']) await page.press(key);
  await pressUntil(page, 'PageDown', /Next: back to the prepared moves/);
  await page.press('PageDown');
  expect(await walk(page, 'PageDown')).toEqual(prepared.slice(left));
  expect(page.state().preset).toBe('figure-7');
});

test('the clicker reaches both endings of Figure 8, and no title tells an outcome early', async () => {
  const page = await drawnPage('?scenario=figure-8-moves&present=1');
  const part = () => /^Next|^Start|\(.\)/.exec(texts(page, 'h1').join())?.[0];
  const parts = ['Start', 'Next', '(a)', 'Next', '(b)', 'Next', '(c)', 'Next', '(d)', '(c)', 'Next', '(e)'];
  for (const expected of parts) {
    expect(part()).toBe(expected);
    if (expected === 'Next') expect(texts(page, '.present-head').join()).not.toMatch(/\([a-e]\)/);
    await page.press('PageDown');
  }
  expect(sentence(page)).toContain('That was the last move.');
  for (const expected of parts.toReversed()) {
    expect(part()).toBe(expected);
    await page.press('PageUp');
  }
});

test('the clicker goes on to the scenario that continues this one', async () => {
  const page = await drawnPage('?scenario=figure-8&present=1');
  await pressUntil(page, 'PageDown', /Next: another ending/);
  await page.press('PageDown');
  expect([page.state().preset, page.scene().isPresenting, page.scene().playing]).toEqual([
    'figure-8-e',
    true,
    false,
  ]);
});

test('a run without moves has no last move', async () => {
  const page = await drawnPage('#raft+1/0ms+timeout+S1/view=stage/at=200ms');
  await walk(page, 'PageDown');
  expect(sentence(page)).toContain('This run has no moves.');
});

test('an author’s steps are announced in words that a class can read', async () => {
  const page = await drawnPage('?scenario=figure-8-moves&present=1');
  const titles: string[] = [];
  for (let presses = 0; presses < 12; presses++) {
    titles.push(...texts(page, 'h1').filter((title) => title.startsWith('Next')));
    await page.press('PageDown');
  }
  expect(titles).toEqual([
    'Next: S1 runs for leader; write x=2, which reaches only S2',
    'Next: Crash the leader, S1; S5 runs for leader and asks only S3 and S4; write x=3, which reaches no follower',
    'Next: Crash the leader, S5; restart S1; S1 runs for leader and asks only S2 and S3; 2 more',
    'Next: Crash the leader, S1; restart S5; S5 runs for leader; 2 more',
    'Next: Restart S5; the leader replicates its log only to S2 and S3',
  ]);
});

test('a detour stays one in the link of a talk, and is prepared in the next talk', async () => {
  const page = await drawnPage('?scenario=figure-8-moves&present=1');
  for (const key of ['PageDown', 'PageDown', '4', 'c']) await page.press(key);
  const back = (shown: DrawnPage) => texts(shown, '.present-move button');
  const opened = await drawnPage(await page.url());
  expect(back(opened)).toEqual(['Back to the prepared moves Backspace']);
  await opened.press('Backspace');
  await pressUntil(opened, 'PageDown', /That was the last move/);
  expect(texts(opened, 'h1').join()).toContain('(e)');

  await page.click('Stop presenting');
  await page.click('Present');
  expect(back(page)).not.toContain('Back to the prepared moves Backspace');
});

const rolesInTalk = (page: DrawnPage) => variationsOf(page.state().history.present).map((one) => one.inTalk);

test('opening the script ends the talk, and with it the detour', async () => {
  const page = await drawnPage('?scenario=figure-8-moves&present=1');
  for (const key of ['PageDown', 'PageDown', '4', 'c']) await page.press(key);
  expect(rolesInTalk(page)).toContain('detour');
  await page.press('e');
  expect(page.scene().isPresenting).toBe(false);
  expect(rolesInTalk(page)).toEqual([undefined, undefined, undefined]);
});

test('the end of a talk keeps a detour that the current one continues', async () => {
  const page = await drawnPage(`${FIVE_MOVES}/present=1`);
  for (const key of ['ArrowDown', '4', 'c']) await page.press(key);
  const { history } = page.state();
  const { current, others } = history.present;
  const continued = { ...current, id: current.id + 1, text: `${current.text}@9s restart S4\n` };
  const present = { ...history.present, current: continued, others: [...others, current] };
  page.store.apply({ type: 'historyChanged', history: { ...history, present } });
  await page.click('Stop presenting');
  expect(page.state().history.present.others.map(({ id }) => id)).toContain(current.id);
});

test('a link with an invalid field “talk” says so', async () => {
  const page = await drawnPage(`${FIVE_MOVES}/present=1/talk=first`);
  expect(page.root.textContent).toContain(
    '“talk” is invalid and was ignored. Expected numbers of variations',
  );
});
