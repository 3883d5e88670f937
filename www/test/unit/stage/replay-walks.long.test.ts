// Random moves and edits on the visitor's new cluster, with time running and move by move, and edits of the built-in scenarios.
// SWEEP=20 plays 20 times as many walks.

import { beforeAll, expect, test, vi } from 'vitest';
import { REPLAYS } from '../../../app/effects.ts';
import { shortcut } from '../../../app/shortcuts.ts';
import type { AppAction } from '../../../app/state.ts';
import { parseScenario } from '../../../base/engine/engine.ts';
import { layoutOf } from '../../../diagrams/cluster/cluster.ts';
import { effectOf } from '../../../diagrams/cluster/gesture-effects.ts';
import type { Gesture } from '../../../diagrams/types.ts';
import { addServer } from '../../../run/scenario/add-server.ts';
import { FRESH_RUN_US } from '../../../run/scenario/fresh-run.ts';
import { systemPresets } from '../../../run/scenario/system-presets.ts';
import { MOVE_BY_MOVE } from '../../../stage/controller/move-guard.ts';
import type { RunEdit } from '../../../stage/moves/edits.ts';
import { nextMovesAt } from '../../../stage/moves/offers/next-moves.ts';
import { stageWording } from '../../../stage/moves/offers/stage-position.ts';
import { RULE_OPTIONS, type RuleOption, rulesOf, withRule } from '../../../stage/moves/rule-sets.ts';
import { canReplay, movesOf, type RunMove } from '../../../stage/moves/run-moves.ts';
import { statedMove } from '../../../stage/moves/stated-move.ts';
import { linkItems } from '../../../stage/panels/network-actions.ts';
import {
  actionOf,
  type Item,
  isPossible,
  mainActions,
  moveItems,
  operationItems,
  serverActions,
} from '../../../stage/panels/selection-actions.ts';
import { type EditedPage, editedRun, rolesHit } from '../../edited-run.ts';
import { startEngine } from '../../engine.ts';
import { aUi } from '../../frames.ts';
import { listOf } from '../../move-list.ts';
import { inTurn, type Pick, picker, sample } from '../../sample.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';
import { outcomeErrors } from '../../truth/outcome-oracle.ts';
import { unrenderedPage } from '../../unrendered-page.ts';

const SWEEP = Number(process.env.SWEEP ?? 1);
vi.setConfig({ testTimeout: 60_000 * SWEEP });

beforeAll(async () => {
  startEngine();
  await Promise.all([REPLAYS.load(), MOVE_BY_MOVE.load()]);
});

const seeds = (count: number): number[] => Array.from({ length: count * SWEEP }, (_, seed) => seed);
/** An `eager` visitor clicks within 100 simulated ms of an outcome. */
const PACES = ['eager', 'patient'] as const;
/** The shortest pause ends during the election that a crash has caused. */
const PAUSES_US = [200_000, 400_000, 600_000, 900_000, 1_500_000];

/** Two of three moves are from the bottom bar, and the others from cards and menus. */
function makeMove(page: EditedPage, pick: Pick, pace = pick(PACES)): void {
  const frame = page.frame();
  const server = pick(frame.servers);
  const { write, crash, restart, split } = mainActions(frame);
  const card = serverActions(server, frame);
  const others: Item[] = [
    ...[
      card.crash,
      card.restart,
      card.pause,
      card.resume,
      card.splitOff,
      card.timeout,
      card.transfer,
      card.remove,
    ],
    ...moveItems(server.id, frame),
    ...operationItems(frame, server.id),
    pick(linkItems(server.id, pick(frame.servers.filter((other) => other !== server)).id, frame)),
    { label: 'Add a server', does: addServer(frame, []) },
  ];
  const bar: Item[] = [write, crash, restart, split];
  page.use(pick(pick([bar, bar, others]).filter(isPossible)), 0);
  if (pace === 'eager') page.awaitElection();
  else page.wait(pick(PAUSES_US));
  page.wait(pick([1, 2_503, 23_011, 41_017, 99_001]));
}

function switching(rule: RuleOption, page: EditedPage): RunEdit {
  const rules = rulesOf(page.session().scenario());
  return { type: 'rules', rules: withRule(rules, rule, !rules.includes(rule)) };
}

const snapshot = (page: EditedPage) => ({
  fingerprint: page.session().fingerprint(),
  atUs: page.session().atUs(),
  text: page.text(),
  unplayed: page.notes().unplayed,
  earlier: page.notes().earlier,
});

/** Undo returns to the earlier playhead. After a replay, it stays at the same move instead. */
async function undoAndCheck(
  page: EditedPage,
  before: ReturnType<typeof snapshot>,
  edit: RunEdit | null,
): Promise<void> {
  const context = `undoing ${page.effects.run.undoable?.label} in\n${page.text()}`;
  const passed = () => page.moves().filter(({ atUs }) => atUs <= page.session().atUs());
  const count = passed().length;
  const isAtStoppedEnd = page.notes().unplayed !== null && count === page.moves().length;
  await page.undo();
  if (edit?.type === 'rules' || edit?.type === 'leaveOut') {
    const kept = passed().filter(({ atUs }) => edit.type !== 'leaveOut' || atUs !== edit.atUs);
    // A replay that has stopped lacks the later moves. If the playhead was at one of those, it returns there.
    if (isAtStoppedEnd && kept.length > count) expect(page.session().atUs(), context).toBe(before.atUs);
    else expect(kept, context).toHaveLength(count);
    page.effects.run.seek(before.atUs);
  }
  expect(snapshot(page), context).toEqual(before);
}

/** Edits the run, and checks the roles that its moves hit, their outcomes, and its link. */
async function editAndCheck(page: EditedPage, edit: RunEdit): Promise<void> {
  const [before, moves] = [snapshot(page), page.moves()];
  await page.edit(edit);
  const context = `${JSON.stringify(edit)} in\n${before.text}\ngave\n${page.text()}`;
  expect([page.refusals, page.state().failure], context).toEqual([[], null]);
  const atUs = page.session().atUs();

  const again = edit.type === 'playAgain' ? before.unplayed : null;
  const sources = again
    ? again.moves.slice(again.reason === 'noServer' ? 1 : 0)
    : moves.filter((move) => edit.type !== 'leaveOut' || move.atUs !== edit.atUs);
  const [earlier, present] = [rolesHit(again?.text ?? before.text, atUs), rolesHit(page.text(), atUs)];
  // Setting a rule, or delivering a message that is no longer held, can vanish from the list. Neither hits a role.
  const isAimed = ({ commands }: RunMove) => commands.some(({ type }) => type !== 'set' && type !== 'handle');
  const replayed = page
    .moves()
    .slice(again ? moves.length : 0)
    .filter(isAimed);
  for (const [i, move] of replayed.entries()) {
    // A fault of the whole cluster is aimed at no role.
    if (
      move.commands.some((one) => one.type === 'fault' && one.servers.length === page.frame().servers.length)
    )
      continue;
    const [was, is] = [earlier.get(sources.filter(isAimed)[i]?.atUs ?? -1), present.get(move.atUs)];
    // A stale leader may have no counterpart, and a move on a server that is down by now hits nobody.
    if (was && is && was !== 'stale')
      expect(is === 'follower', `at ${move.atUs} µs: ${context}`).toBe(was === 'follower');
  }
  await checkOutcomesAndLink(page, context);
}

async function checkOutcomesAndLink(page: EditedPage, context: string): Promise<void> {
  expect(outcomeErrors(page.session(), page.moves(), page.session().atUs()), context).toEqual([]);

  await vi.waitUntil(() => page.effects.link(), { timeout: 60_000 }); // a key can open a panel that has to load
  const linked = unrenderedPage();
  await linked.open(await page.url());
  expect(movesOf(linked.session().scenario())).toEqual(movesOf(page.session().scenario()));
  expect(linked.session().scenario().fork, context).toEqual(page.session().scenario().fork);
  expect(rulesOf(linked.session().scenario())).toEqual(rulesOf(page.session().scenario()));
  expect(linked.session().fingerprint(), context).toBe(page.session().fingerprint());
  linked.session().free();
}

function randomEdit(page: EditedPage, pick: Pick): RunEdit {
  if (page.notes().unplayed && pick([true, true, false])) return { type: 'playAgain' };
  const leaveOut: RunEdit = { type: 'leaveOut', atUs: pick(page.moves()).atUs };
  return pick([
    leaveOut,
    leaveOut,
    leaveOut,
    ...RULE_OPTIONS.map((rule) => switching(rule, page)),
    { type: 'startOver' },
  ]);
}

test.each(seeds(2))(
  'walk %i: replays keep roles, outcomes and links, and Undo retraces every step',
  async (seed) => {
    const [page, pick] = [editedRun(), picker(seed)];
    page.wait(); // leaves room to act before the first move
    const trail: [before: ReturnType<typeof snapshot>, edit: RunEdit | null][] = [];
    for (let step = 0; step < 16; step++) {
      const what = page.moves().length < 3 ? 'move' : pick(['move', 'move', 'past', 'edit', 'edit', 'edit']);
      if (what === 'past') page.effects.run.seek(Math.max(FRESH_RUN_US, pick(page.moves()).atUs - 10_000));
      // *Write* first lets earlier requests arrive, and its Undo returns only to that moment.
      while (page.frame().messages.some(({ kind }) => kind === 'Request')) page.wait(5000);
      const before = snapshot(page);
      const edit = what === 'edit' ? randomEdit(page, pick) : null;
      if (edit) await editAndCheck(page, edit);
      else makeMove(page, pick);
      if (page.text() !== before.text || page.notes().unplayed !== before.unplayed)
        trail.push([before, edit]);
    }
    for (const [before, edit] of trail.reverse()) await undoAndCheck(page, before, edit);
    expect(page.effects.run.undoable).toBeNull();
  },
);

/** What a visitor can do on the stage besides the edits. `null` if it has no effect, such as a drag that ends where it began. */
const INPUTS = {
  bar(page, pick) {
    const session = page.session();
    const { offers } = nextMovesAt(
      session.forkedText(),
      stageWording(session.scenario(), page.state()),
      session,
    );
    return {
      type: 'movesMade',
      moves: [pick(pick([offers, offers.filter(({ move }) => move[0] === 'run')])).move],
    };
  },
  card(page, pick) {
    const frame = page.frame();
    const [server, other] = [pick(frame.servers), pick(frame.servers)];
    const items: Item[] = [
      ...Object.values(serverActions(server, frame)),
      ...moveItems(server.id, frame),
      ...operationItems(frame, server.id),
      ...(other === server ? [] : linkItems(server.id, other.id, frame)),
      { label: 'Add a server', does: addServer(frame, []) },
    ];
    return actionOf(pick(items.filter(isPossible)));
  },
  drag(page, pick) {
    const [frame, ui] = [page.frame(), aUi(800, 500)];
    const layout = layoutOf(frame, ui);
    const [from, to] = [pick([...frame.servers, ...frame.clients]).id, pick(frame.servers).id];
    const gesture = pick<Gesture>([
      { type: 'timer', server: to, left: 0 },
      { type: 'line', from, to: null, at: { x: 1, y: 1 } },
      { type: 'line', from, to: pick([null, to === from ? null : to]), at: pick(layout.servers) },
    ]);
    return effectOf(gesture, { whole: frame, frame, layout, ui, dispatch: page.dispatch })?.action ?? null;
  },
  key(page, pick) {
    page.dispatch(
      pick<AppAction>([
        { type: 'selectionCleared' },
        { type: 'serverSelected', id: pick(page.frame().servers).id },
      ]),
    );
    // The other letters undo, open another screen, or are the switch.
    return shortcut(pick([...'acdhikmnprtuw.', 'End']), page.state(), page.frame());
  },
} satisfies Record<string, (page: EditedPage, pick: Pick) => AppAction | null>;

const editWithFork = (page: EditedPage, pick: Pick): RunEdit =>
  pick<RunEdit>([
    randomEdit(page, pick),
    randomEdit(page, pick),
    randomEdit(page, pick),
    { type: 'size', servers: pick([2, 3, 7]) },
    { type: 'system', id: pick(systemPresets()).id },
  ]);

/** When election timers have fired by themselves after the fork, other than during *Let it run*. */
function unannouncedTimeouts(page: EditedPage): number[] {
  const session = page.session();
  const { fork, script } = session.scenario();
  const ordered = script.filter(({ command }) => command.type === 'timeout').map(({ atUs }) => atUs);
  const runs = page.moves().filter(({ typed }) => typed?.words[0] === 'run');
  return session
    .events(0, session.eventCount())
    .flatMap(({ event, atUs }) => (event.type === 'TimerFired' && event.timer === 'election' ? atUs : []))
    .filter((us) => us > (fork?.atUs ?? 0) && !ordered.includes(us))
    .filter((us) => !runs.some(({ atUs, typed }) => atUs <= us && us <= (typed?.endUs ?? 0)));
}

/** Does one thing, and returns whether the visitor then expects time to wait. */
async function act(page: EditedPage, pick: Pick, isOn: boolean): Promise<boolean> {
  const what = pick([
    'switch',
    'card',
    'drag',
    'key',
    ...(isOn ? (['bar', 'bar', 'bar', 'card', 'drag', 'key', 'edit', 'edit', 'edit'] as const) : []),
  ] as const);
  if (what === 'switch') page.dispatch(shortcut('j', page.state(), page.frame()) as AppAction);
  else if (what !== 'edit') page.dispatch(INPUTS[what](page, pick) ?? { type: 'paused' });
  else if (page.moves().length > 0) await page.edit(editWithFork(page, pick));
  await page.idle();
  const { problem } = page.state();
  if (problem?.type === 'moveUnfinished') {
    page.dispatch({ type: 'problemDismissed' });
    page.dispatch({ type: 'movesMade', moves: problem.moves, unfinished: 'finish' });
    await page.idle();
  }
  if (problem?.type !== 'timeWillRun') return what === 'switch' ? !isOn : isOn;
  const agrees = pick([true, false, false]);
  page.dispatch(agrees ? { type: 'timeReleased' } : { type: 'problemDismissed' });
  return !agrees;
}

test.each(sample(seeds(3), 3))(
  'walk %i: move by move, no card, drag, key or edit releases the timers unannounced',
  async (seed) => {
    const [page, pick] = [editedRun(), picker(2000 + seed)];
    const trail: ReturnType<typeof snapshot>[] = [];
    let isOn = false;
    for (let step = 0; step < 24; step++) {
      const past = pick([true, false, false, false, false, false]) && pick(page.moves());
      if (past)
        page.dispatch({ type: 'scrubbed', atUs: Math.max(FRESH_RUN_US, past.atUs + pick([-1, 3000])) });
      const [before, shown, { undoable }] = [snapshot(page), page.session(), page.effects.run];
      isOn = await act(page, pick, isOn);
      // Gives the timers their chance.
      const atUs = page.session().atUs() + (isOn ? 1e9 : pick(PAUSES_US));
      if (isOn) page.dispatch({ type: 'ticked', atUs, restUs: null });
      page.dispatch({ type: 'scrubbed', atUs });
      await page.idle();
      page.dispatch({ type: 'paused' });

      const context = `step ${step} turned\n${before.text}\ninto\n${page.text()}`;
      expect([page.notice(), page.state().failure], context).toEqual([null, null]);
      expect(page.session().scenario().fork !== null, context).toBe(isOn);
      if (isOn) expect(unannouncedTimeouts(page), context).toEqual([]);
      for (const { typed } of page.moves())
        if (typed) expect(statedMove(typed), context).toEqual(typed.words);
      if (step % 4 === 3) await checkOutcomesAndLink(page, context);
      // Switching off before the first move undoes the switching on.
      if (undoable?.kind === 'switchOn' && page.text() === trail.at(-1)?.text) trail.pop();
      else if (page.text() !== before.text || page.session() !== shown) trail.push(before);
    }
    for (const { text, atUs, fingerprint } of trail.reverse()) {
      const context = `undoing ${page.effects.run.undoable?.label} in\n${page.text()}`;
      await page.undo();
      page.effects.run.seek(atUs);
      expect([page.text(), page.session().fingerprint()], context).toEqual([text, fingerprint]);
    }
  },
);

test.each(sample(PACES, 2))(
  'nine in ten replays of five %s moves reach their end under other rules',
  async (pace) => {
    const runs = seeds(20);
    const complete = { 'pre-vote': 0, 'check-quorum': 0, leases: 0 };
    for (const seed of runs) {
      const [page, pick] = [editedRun(), picker(1000 + seed)];
      for (let n = 0; n < 5; n++) makeMove(page, pick, pace);
      for (const rule of RULE_OPTIONS) {
        await page.edit(switching(rule, page));
        expect(rulesOf(page.session().scenario())).toEqual([rule]);
        if (page.moves().length === 5) complete[rule] += 1;
        await page.undo();
      }
      page.session().free();
    }
    if (process.env.SWEEP) console.log(`Complete replays of ${runs.length} ${pace} runs:`, complete);
    const total = Object.values(complete).reduce((sum, count) => sum + count);
    expect(total / (runs.length * RULE_OPTIONS.length)).toBeGreaterThanOrEqual(0.9);
  },
);

// Steps that were written by hand keep their servers, and not their roles. fork-replays.test.ts replays those.
const TIMED = [...scenarioTexts(), ...brokenScenarioTexts()].filter(
  ({ text }) => !/^move-by-move$/m.test(text),
);
const BUILT_IN = sample(TIMED, 21).map((entry, n) => ({
  ...entry,
  n,
}));

test.each(BUILT_IN)('$name replays under other rules and without a move', async ({ text, n }) => {
  const page = editedRun(text);
  const [before, moves] = [snapshot(page), page.moves()];
  const leftOut = new Set([moves[0], moves[n % moves.length]].flatMap((move) => move?.atUs ?? []));
  const edits = [
    ...inTurn(RULE_OPTIONS, n).map((rule) => switching(rule, page)),
    ...[...leftOut].map((atUs): RunEdit => ({ type: 'leaveOut', atUs })),
  ];
  for (const edit of edits) {
    if (canReplay(parseScenario(text))) {
      await editAndCheck(page, edit);
      expect(page.text()).not.toMatch(/^expect |^@\S+ +(say|note) /m);
      if (edit.type === 'rules') expect(rulesOf(page.session().scenario())).toEqual(edit.rules);
      else expect(page.moves().map(({ atUs }) => atUs)).not.toContain('atUs' in edit && edit.atUs);
      await undoAndCheck(page, before, edit);
    } else await page.edit(edit);
    expect(snapshot(page)).toEqual(before);
  }
});

test.each(sample(BUILT_IN, 3))(
  '$name keeps its list at a fork, and can be edited move by move',
  async ({ text, n }) => {
    if (!canReplay(parseScenario(text))) return;
    const [page, pick] = [editedRun(text), picker(n)];
    const seenUs = Math.floor(Math.min(page.session().scenario().endUs, 4_000_000) * pick([0.3, 0.6, 0.9]));
    page.effects.run.seek(seenUs);
    page.dispatch({ type: 'moveByMoveToggled' });
    expect(listOf(page.text())).toEqual(listOf(text, { seenUs }).slice(0, page.moves().length + 1));

    page.dispatch(INPUTS.bar(page, pick));
    const forked = page.text();
    const edit = editWithFork(page, pick);
    await page.edit(edit);
    expect(page.refusals, JSON.stringify(edit)).toEqual([]);
    expect(page.session().scenario().fork).not.toBeNull();
    expect(unannouncedTimeouts(page)).toEqual([]);
    if (page.text() !== forked) await page.undo();
    expect(page.text()).toBe(forked);
  },
);
