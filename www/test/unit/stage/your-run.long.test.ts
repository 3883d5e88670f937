// The title of a run that the reader has changed, and the text with which it is shared.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test, vi } from 'vitest';
import { parseScenario } from '../../../base/engine/engine.ts';
import { shareableRun } from '../../../features/share/run.ts';
import { fingerprintOf, openLink } from '../../../run/scenario/links.ts';
import { publicTitle } from '../../../run/scenario/public-title.ts';
import { titleOfMoves } from '../../../stage/moves/run-title.ts';
import { sharedText, sharedTitle, titleOf } from '../../../stage/state/your-run.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';
import { stage } from '../../stage.ts';

beforeAll(startEngine);

const textOf = (name: string) => readFileSync(`scenarios/${name}.raft`, 'utf8');

function opened(text = textOf('first-value'), atUs = 750_000) {
  const page = stage(text, atUs);
  const run = () => ({ scenario: page.session().scenario(), text: page.text(), frame: page.frame() });
  /** `null` if the run is shared as it is. */
  const shared = () => {
    const [title, text] = [sharedTitle(run(), page.state()), sharedText(run(), page.state())];
    return title === publicTitle(page.frame().title) && text === page.text() ? null : { title, text };
  };
  return { ...page, shared, shown: () => titleOf(run(), page.state()) };
}

/** What happens in a scenario, apart from its captions. */
function eventsOf(text: string, untilUs: number) {
  const session = ENGINE.open(text);
  session.seek(untilUs);
  const events = session.events(0, session.seq()).filter(({ event }) => event.type !== 'Said');
  return events.map(({ atUs, event }) => `${atUs} ${event.type}`);
}

test('the title follows the reader’s commands, and undo brings the original back', () => {
  const page = opened();
  expect(page.shared()).toBeNull();
  page.press('split');
  expect(page.shared()?.title).toBe('Split off S2 and S3');
  page.press('write');
  page.press('split');
  expect(page.shared()?.title).toBe('Split off S2 and S3, write on each side, heal the network');
  expect(page.shown(), 'the title on the page does not grow').toBe('Your run');
  for (let n = 0; n < 3; n += 1) page.dispatch({ type: 'undoRequested' });
  expect(page.shared()).toBeNull();
});

test('the title does not name the write of the original', () => {
  const page = opened();
  page.give('timeout S2');
  expect(page.shared()?.title).toBe('Let S2 time out');
});

test('a link from the first command has the title and the same run, without the captions of the original', async () => {
  const page = opened();
  page.press('crash');
  page.dispatch({ type: 'shareRequested' });
  const shown = await vi.waitUntil(() => page.state().sharing, { timeout: 50_000 });
  const shareable = shareableRun(
    { viewModel: page.view(), state: page.state(), dispatch: page.dispatch },
    shown,
  );
  const { url } = await shareable.snippet({ tab: 'link', start: 'story' }, true);
  expect(url?.fragment).toContain('/is=');
  const text = (await openLink(ENGINE, `#${url?.fragment}`))?.text ?? '';
  expect(parseScenario(text).title).toBe('Your run: crash S3');
  expect(page.text()).toContain(' say ');
  expect(text).not.toContain(' say ');
  expect(eventsOf(text, 3_000_000)).toEqual(eventsOf(page.text(), 3_000_000));

  const received = opened(text, 2_000_000);
  expect(received.shared()).toBeNull();
  received.give('crash S1');
  expect(received.shared()?.title).toBe('Crash S3, crash S1');
});

test('a stale read or a violation says more than the commands', async () => {
  const page = opened();
  page.press('split');
  page.press('write');
  page.dispatch({ type: 'stagePanelToggled', panel: 'reads' });
  await vi.dynamicImportSettled();
  expect(page.shared()?.title).toBe('A stale read');

  const broken = opened(textOf('broken/one-vote').replace(/^@\S+ +end$/m, '@9s crash S1'), 5_000_000);
  expect(broken.shared()?.title).toBe('Two leaders in one term');
});

test('an old link to a changed run gets a title, and keeps its fingerprint', async () => {
  const author = opened();
  author.press('crash');
  const { title, text = '' } = opened(author.text()).shared() ?? {};
  expect(title).toBe('Crash S3');
  expect(await fingerprintOf(ENGINE, text)).toBe((await fingerprintOf(ENGINE, author.text())) ?? 'none');
});

test('a title and captions that somebody has written stay', () => {
  const titled = opened('raft 1\ntitle My talk\n@0ms say "Hello"');
  titled.give('crash S1');
  expect(titled.shared()).toBeNull();

  const page = opened();
  page.give('crash S1');
  page.give('say "Look at S1"');
  expect(page.shared()?.text).toContain('say "Look at S1"');
  expect(page.shared()?.text).not.toContain('no leader');
});

test.each([
  ['@1s crash S1; @2s crash S2; @3s crash S3', 'crash S1, crash S2, crash S3'],
  ['@0ms timeout S1; @1s C1 put x=1; @2s crash leader; @3s C1 get x', 'crash the leader, read x'],
  ['@1s C1 put x=1; @2s C1 put x=2', 'write x=1, write x=2'],
  [
    '@1s partition S1 | S2 S3 S4 S5; @2s partition S2 S3 S4 S5 | S1 C1; @2s C1 put x=1',
    'split off S1, write x=1',
  ],
  ['servers 7; set heartbeat 20ms', 'seven servers, set heartbeat interval to 20 ms'],
  ['@1s crash S1; @1s heal; @2s heal; @3s heal', 'crash S1, heal the network, heal the network'],
  [
    '@1s transfer S1->S2; @2s transfer S2->S3; @3s transfer S3->S4',
    'transfer leadership to S3, transfer leadership to S4',
  ],
  [`move-by-move; move; elect S1; say "#1; ${'a'.repeat(80)}"`, `1, ${'a'.repeat(66)}…`],
  ['@1s set pre-vote on; @2s set latency 80ms', 'turn on PreVote, set network latency to 80 ms'],
  ['@1s set latency S1<->S2 80ms; @1s set latency S1<->S3 80ms', 'set network latency (4 links) to 80 ms'],
  ['', 'five servers'],
])('“%s” is told as “%s”', (lines, moves) => {
  const start = 'raft 1; seed 1;';
  expect(titleOfMoves(parseScenario(start + lines), parseScenario(start))).toBe(moves);
});

test('every built-in scenario can be changed and shared', () => {
  for (const { name, text } of [...scenarioTexts(), ...brokenScenarioTexts()]) {
    const page = opened(text, 0);
    expect(page.shared(), name).toBeNull();
    page.dispatch({ type: 'startChanged', changes: { seed: '987654' } });
    const { title = '', text: shared = '' } = page.shared() ?? {};
    expect(parseScenario(shared).title, name).toMatch(/^Your run: \w/);
    expect(publicTitle(parseScenario(shared).title), name).toBe(title);
  }
});
