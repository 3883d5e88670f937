// What a run's moves are, and what *Leave out*, *Rules*, *Play these again* and *Start over* do to them.

import { afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { REPLAYS } from '../../../app/effects.ts';
import { parseScenario, type Session } from '../../../base/engine/engine.ts';
import { Refusal } from '../../../base/engine/refusal.ts';
import { RULE_SETS } from '../../../features/what-if/own-case.ts';
import { leaderOf } from '../../../run/explain/quorum.ts';
import { addServer } from '../../../run/scenario/add-server.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../../../run/scenario/fresh-run.ts';
import { type RuleSet, rulesOf } from '../../../stage/moves/rule-sets.ts';
import { movesOf } from '../../../stage/moves/run-moves.ts';
import { type EditedPage, editedRun } from '../../edited-run.ts';
import { commandsOf, ENGINE, startEngine } from '../../engine.ts';

beforeAll(async () => {
  startEngine();
  await REPLAYS.load();
});
afterEach(() => vi.restoreAllMocks());

const PRE_VOTE = { type: 'rules', rules: ['pre-vote'] } as const;
const STEPS = 'raft 1;servers 3;leader S1;put x=1;say "S1 leads.";expect leader S1';

const leader = (page: EditedPage) => leaderOf(page.frame())?.id;
const down = (page: EditedPage) => page.frame().servers.flatMap(({ id, up }) => (up ? [] : id));
const answers = (page: EditedPage) =>
  page
    .session()
    .lanes(0, page.scene().atUs)
    .ops.map(({ text, outcome }) => `${text} ${outcome}`);

test.each([
  [FRESH_RUN, 2, []],
  [`${FRESH_RUN}@100ms put x=2`, 2, [100]],
  ['raft 1;@100ms timeout S1;@120ms put x=1;@1s crash S1;@1s crash S2;@2s say "Hi";@3s end', 1, [120, 1000]],
  ['raft 1;@100ms timeout S1;@100ms timeout S2', 0, [100]],
  ['raft 1;@1s timeout S1', 0, [1000]],
])('the start and the moves of %j', (text, startLength, timesMs) => {
  const { start, moves } = movesOf(parseScenario(text));
  expect([start.length, moves.map(({ atUs }) => atUs / 1000)]).toEqual([startLength, timesMs]);
});

describe('Rules', () => {
  test.each([...RULE_SETS.keys()].slice(1))(
    'the new cluster starts with the same leader and x=1 under %s',
    async (key) => {
      const page = editedRun();
      const rules = key.split('.') as RuleSet;
      await page.edit({ type: 'rules', rules });
      expect(rulesOf(page.session().scenario())).toEqual(rules);
      expect([leader(page), page.scene().atUs, page.lines()]).toEqual(['S3', FRESH_RUN_US, []]);
      for (const { state } of page.frame().servers) expect(state).toEqual([{ key: 'x', value: '1' }]);
    },
  );

  test('with PreVote, a follower that returns does not depose the leader', async () => {
    const page = editedRun();
    page.onCard('S1', 'splitOff');
    page.press('split');
    const [text, fingerprint] = [page.text(), page.session().fingerprint()];
    expect(leaderOf(page.frame())?.term).toBeGreaterThan(1);
    await page.edit(PRE_VOTE);
    expect(leaderOf(page.frame())).toMatchObject({ id: 'S3', term: 1 });
    expect(page.notes().earlier).toMatchObject({
      rules: [],
      rows: [{ atUs: null }, ...page.moves().map(({ atUs }) => ({ atUs }))],
    });
    await page.edit({ type: 'rules', rules: [] });
    expect([page.text(), page.session().fingerprint()]).toEqual([text, fingerprint]);
  });

  test('moves that closely followed an election wait for it', async () => {
    const waitsUs: number[] = [];
    for (const startUs of [0, 50_000, 100_000, 150_000]) {
      const page = editedRun();
      page.wait(startUs);
      page.press('split', 0);
      page.awaitElection();
      page.press('write', 100_000);
      page.press('crash');
      const [before, times] = [answers(page), page.moves().map(({ atUs }) => atUs)];
      await page.edit(PRE_VOTE);
      const [split, write, crash] = page.moves().map(({ atUs }, i) => atUs - (times[i] ?? 0));
      waitsUs.push(write ?? 0);
      expect([split, crash, answers(page)]).toEqual([0, write, before]);
      expect(before).toContain('put x=3 ok');
    }
    expect(Math.max(...waitsUs)).toBeGreaterThan(0);
  });

  test('a replay stops before a move on the leader if there is none, and can go on later', async () => {
    const page = editedRun();
    page.give('crash S1 S2 S4');
    page.press('crash');
    await page.edit({ type: 'rules', rules: ['check-quorum'] });
    expect([page.lines(), page.notes().unplayed?.reason, page.scene().playing]).toEqual([
      ['crash S1 S2 S4'],
      'noLeader',
      false,
    ]);
    page.press('restart', 2_000_000);
    const next = leader(page);
    await page.edit({ type: 'playAgain' });
    expect([down(page), page.notes().unplayed]).toEqual([[next], null]);
  });

  test('a replay stops before a message number, and the rest can be played without it', async () => {
    const page = editedRun(`${FRESH_RUN}@300ms drop m41\n@1s crash S3`);
    await page.edit(PRE_VOTE);
    expect([page.lines(), page.notes().unplayed?.reason]).toEqual([[], 'messageNumber']);
    await page.edit({ type: 'playAgain' });
    expect(page.lines()).toEqual(['crash S3']);
  });

  test('a rule that a move has set can be switched off', async () => {
    const page = editedRun();
    page.give('set pre-vote on\nset loss 1%');
    await page.edit({ type: 'rules', rules: [] });
    expect(page.lines()).toEqual(['set loss 1%']);
  });

  test('steps are resolved again, without their captions and expectations', async () => {
    const page = editedRun(STEPS);
    await page.edit(PRE_VOTE);
    expect(
      page
        .session()
        .scenario()
        .steps.map(({ kind }) => kind),
    ).toEqual(['action', 'action']);
    expect([rulesOf(page.session().scenario()), leader(page)]).toEqual([['pre-vote'], 'S1']);
  });

  test('after a move, the steps are a fixed start, and the rules begin where they end', async () => {
    const page = editedRun(STEPS);
    page.press('crash');
    for (const rules of [['pre-vote'], []] as const) {
      await page.edit({ type: 'rules', rules });
      expect([rulesOf(page.session().scenario()), page.lines(), page.refusals]).toEqual([
        rules,
        ['crash S1'],
        [],
      ]);
      expect(leader(page)).toBeDefined();
    }
  });

  test('after a replay, Compare reads still asks the leader', () => {
    const page = editedRun();
    page.press('crash');
    page.dispatch({ type: 'stagePanelToggled', panel: 'reads' });
    page.dispatch({ type: 'readWished', wish: { server: leader(page) ?? '' } });
    vi.spyOn(performance, 'now').mockReturnValue(0);
    page.dispatch({ type: 'runEdited', edit: { type: 'rules', rules: ['pre-vote', 'leases'] } });
    expect(page.scene()).toMatchObject({
      mode: { panel: 'reads', read: { server: leader(page) } },
    });
  });

  test('another size keeps the rules', async () => {
    const page = editedRun();
    await page.edit(PRE_VOTE);
    page.dispatch({ type: 'clusterStarted', servers: 3 });
    expect(rulesOf(page.session().scenario())).toEqual(['pre-vote']);
  });
});

describe('Leave out', () => {
  test.each(['playing', 'paused'])('without the split, the writes of both sides commit (%s)', async (how) => {
    const page = editedRun();
    page.press('split');
    if (how === 'paused') page.dispatch({ type: 'playToggled' });
    page.press('write');
    page.press('split');
    await page.leaveOut(1);
    expect(answers(page)).toEqual(['put x=1 ok', 'put x=2 ok', 'put x=3 ok']);
    expect(page.lines()[1]).toBe('heal');
  });

  test('a write that has placed its client does not bring the split back', async () => {
    const page = editedRun();
    page.onCard('S3', 'splitOff');
    page.press('write');
    expect(page.lines()[1]).toContain('partition');
    await page.leaveOut(1);
    expect(page.text()).not.toContain('partition');
    expect(answers(page)).toEqual(['put x=1 ok', 'put x=2 ok', 'put x=3 ok']);
  });

  test('without the heal, a write comes from the leader’s side', async () => {
    const page = editedRun();
    for (const name of ['split', 'split', 'write'] as const) page.press(name);
    await page.leaveOut(2);
    expect(page.lines()[1]).toBe(`C2 put x=2 via ${leader(page)}`);
  });

  test('a second split does not bring back the first', async () => {
    const page = editedRun();
    page.onCard('S1', 'splitOff');
    page.onCard('S2', 'splitOff');
    await page.leaveOut(1);
    expect(page.lines()).toEqual(['partition S1 S3 S4 S5 C1 | S2']);
  });

  test.each([
    ['crash #', 'restart #'],
    ['pause #', 'resume #'],
    ['cut #->C1', 'mend #->C1'],
    ['set fsync # 20ms', 'set fsync # 1ms'],
  ])('“%s” stays on the leader, and “%s” follows it', async (fault, repair) => {
    const page = editedRun();
    page.give('transfer S3->S1');
    page.give(fault.replace('#', 'S1'));
    page.give('timeout S5');
    page.give(repair.replace('#', 'S1'));
    await page.leaveOut(1);
    expect([page.lines()[0], page.lines()[2]]).toEqual([fault.replace('#', 'S3'), repair.replace('#', 'S3')]);
  });

  test('the next write gets the settings of the first', async () => {
    const page = editedRun('raft 1;@0ms timeout S1');
    page.press('write');
    page.press('write');
    await page.leaveOut(1);
    expect(page.lines()).toEqual([expect.stringContaining('set client-retry never')]);
  });

  test('a later server takes the id of one that is not added, and a move on the missing one stops the replay', async () => {
    const page = editedRun();
    for (let n = 0; n < 2; n++) page.use({ label: '', does: addServer(page.frame(), []) });
    page.give('crash S7');
    page.give('crash S6');
    await page.leaveOut(1);
    expect([page.lines(), page.notes().unplayed?.reason]).toEqual([
      ['servers 6; join S6', 'crash S6'],
      'noServer',
    ]);
  });
});

describe('acting in the past', () => {
  test('the moves after the replaced one can be played again, on the leader of that time', async () => {
    const page = editedRun();
    page.wait();
    page.press('write');
    page.press('crash');
    page.press('restart');
    const moves = page.moves().slice(1);
    page.effects.run.seek(500_000);
    page.give('transfer S3->S1');
    expect(page.notes().unplayed).toMatchObject({ reason: 'replaced', moves });
    await page.edit({ type: 'playAgain' });
    expect([page.lines(), page.notes().unplayed]).toEqual([
      ['transfer S3->S1', 'crash S1', 'restart S1'],
      null,
    ]);
  });

  test('a write that is played again does not repeat the value of the new one', async () => {
    const page = editedRun();
    page.wait();
    page.give('crash S1');
    page.press('write');
    page.effects.run.seek(500_000);
    page.press('write');
    await page.edit({ type: 'playAgain' });
    expect(answers(page)).toEqual(['put x=1 ok', 'put x=2 ok', 'put x=3 ok']);
  });

  test('a delayed message still arrives, also after a replay', async () => {
    const page = editedRun();
    page.press('write', 1000);
    const id = page.frame().messages.find(({ kind }) => kind === 'Request')?.id;
    page.dispatch({ type: 'commandsWritten', lines: `hold m${id}\n+300ms deliver m${id}` });
    page.wait();
    page.effects.run.seek(300_000);
    page.give('crash S1');
    expect([answers(page)[1], page.notes().unplayed]).toEqual(['put x=2 ok', null]);
    await page.leaveOut(3);
    expect(page.lines().slice(1)).toEqual([`hold m${id}`, `deliver m${id}`]);
    await page.leaveOut(2);
    expect([page.lines().length, page.notes().unplayed]).toEqual([1, null]);
  });
});

test('Start over keeps the rules', async () => {
  const page = editedRun();
  page.press('crash');
  await page.edit(PRE_VOTE);
  await page.edit({ type: 'startOver' });
  expect([page.lines(), leader(page), page.scene().atUs, page.effects.run.undoable?.label]).toEqual([
    [],
    'S3',
    FRESH_RUN_US,
    'starting over',
  ]);
  expect(rulesOf(page.session().scenario())).toEqual(['pre-vote']);
});

describe('a long replay', () => {
  /** Starts a replay on a machine so slow that each slice does one step. */
  function longReplay() {
    const open = new Set<Session>();
    function countingOpen(text: string): Session {
      const session = ENGINE.open(text);
      open.add(session);
      vi.spyOn(session, 'free').mockImplementation(() => void open.delete(session));
      return session;
    }
    const page = editedRun(FRESH_RUN, { ...ENGINE, open: countingOpen });
    page.press('crash');
    page.press('restart');
    const shown = () => [page.text(), page.session().fingerprint(), page.effects.run.undoable, open.size];
    const before = shown();
    let nowMs = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 200));
    page.dispatch({ type: 'runEdited', edit: PRE_VOTE });
    expect([page.state().replayProgress, open.size]).toEqual([expect.any(Number), 2]);
    return { page, open, shown, before };
  }

  test('shows its progress, which only grows', async () => {
    const { page } = longReplay();
    const steps: number[] = [];
    page.store.subscribe(() => steps.push(page.state().replayProgress ?? 1));
    await page.idle();
    expect(steps).toEqual(steps.toSorted((a, b) => a - b));
    expect([rulesOf(page.session().scenario()), page.lines().length]).toEqual([['pre-vote'], 2]);
  });

  test('can be cancelled', () => {
    const { page, shown, before } = longReplay();
    page.dispatch({ type: 'replayCancelled' });
    expect([shown(), page.state().replayProgress]).toEqual([before, null]);
  });

  test('gives way to a command', async () => {
    const { page, open } = longReplay();
    page.dispatch({ type: 'commandGiven', commands: commandsOf('crash S2') });
    await page.idle();
    expect([page.lines().length, rulesOf(page.session().scenario()), open.size]).toEqual([3, [], 1]);
  });

  test('leaves the run as it was if it fails', async () => {
    const { page, open, shown, before } = longReplay();
    vi.spyOn([...open][1] as Session, 'schedule').mockImplementation(() => {
      throw new Refusal('The scenario is full.');
    });
    await page.idle();
    expect(shown()).toEqual(before);
    expect(page.notice()).toBe(
      'The moves could not be replayed, so the run is unchanged. The scenario is full.',
    );
  });
});
