// @vitest-environment happy-dom

// Random walks through the history of a run. They lose no move, and each variation is the run that its text gives.

import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { REPLAYS } from '../../../../app/effects.ts';
import { parseScenario } from '../../../../base/engine/engine.ts';
import { MOVE_BY_MOVE } from '../../../../stage/controller/move-guard.ts';
import { movesOf } from '../../../../stage/moves/run-moves.ts';
import { isPossible, type MainAction, mainActions } from '../../../../stage/panels/selection-actions.ts';
import { variationsOf } from '../../../../stage/state/history/history.ts';
import { loadPage } from '../../../drawn-page.ts';
import { ENGINE } from '../../../engine.ts';
import { HistoryTab } from '../../../history-tab.ts';
import { type Pick, picker, sample } from '../../../sample.ts';

beforeAll(() => Promise.all([loadPage(), REPLAYS.load(), MOVE_BY_MOVE.load()]));
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true }));
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  sessionStorage.clear();
});

const numbers = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

async function move(tab: HistoryTab, pick: Pick): Promise<void> {
  const actions = mainActions(tab.shown.frame());
  const names: MainAction[] = ['write', 'crash', 'restart', 'split'];
  await tab.press(pick(names.filter((name) => isPossible(actions[name]))));
}

/** The actions that delete moves, or replace them with adapted ones. Only *Undo* leads back from them. */
const DELETING = ['Leave out', 'Rules', 'Start over', 'delete'];

const STEPS: Record<string, (tab: HistoryTab, pick: Pick) => Promise<unknown> | undefined> = {
  move,
  'another move': move,
  async 'move in the past'(tab, pick) {
    await tab.act({ type: 'scrubbed', atUs: Math.round(tab.atUs * pick([0.3, 0.6, 0.9])) });
    await move(tab, pick);
  },
  async 'Instead…'(tab, pick) {
    if (tab.moves.length > 0) await tab.instead(pick(numbers(tab.moves.length)));
    await move(tab, pick);
  },
  'Play the rest': (tab) => tab.edit({ type: 'playAgain' }),
  'Leave out': (tab, pick) => tab.leaveOut(pick(numbers(tab.moves.length || 1))),
  Rules: (tab, pick) => tab.edit({ type: 'rules', rules: pick([[], ['pre-vote'], ['check-quorum']]) }),
  'the switch': (tab) => tab.toggle(),
  'Start over': (tab, pick) => (pick([true, false]) ? tab.edit({ type: 'startOver' }) : undefined),
  'click on a move': (tab, pick) => tab.goTo(pick(numbers(tab.moves.length || 1))),
  choose: (tab, pick) => tab.act({ type: 'branchChosen', id: pick(tab.alternatives())?.id ?? -1 }),
  delete: (tab, pick) => {
    const row = pick(tab.alternatives());
    return row && tab.act({ type: 'branchRemoved', id: row.id });
  },
  Undo: (tab) => tab.undo(),
  'Undo twice': (tab) => tab.undo().then(tab.undo),
  Redo: (tab) => tab.redo(),
  reload: (tab) => tab.reload(),
};

/** Each move of a text, with all that it depends on but the times: the settings and the moves before it. */
function movesIn(text: string): string[] {
  const scenario = parseScenario(text);
  let path = JSON.stringify(scenario.settings);
  return movesOf(scenario).moves.map(({ commands, typed }) => {
    path += JSON.stringify(typed ? typed.words : commands);
    return path;
  });
}

/** The moves of all variations that clicks on the list reach. It uses only the rows, and puts the tab back where it was. */
function listedMoves(tab: HistoryTab): Set<string> {
  const { run } = tab.shown.effects;
  const before = run.recorder.history;
  const found = new Set<string>();
  const visited = new Set<number>();
  function visit(history: typeof before): void {
    visited.add(history.present.current.id);
    for (const path of movesIn(history.present.current.text)) found.add(path);
    run.showHistory(history);
    for (const { id } of tab.alternatives()) {
      if (visited.has(id)) continue;
      run.showHistory(history);
      tab.shown.dispatch({ type: 'branchChosen', id });
      visit(run.recorder.history);
    }
  }
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0); // so that no work is sliced
  visit(before);
  run.showHistory(before);
  clock.mockRestore();
  return found;
}

const redoableMoves = ({ history }: HistoryTab): string[] =>
  history.redo.flatMap(({ version }) => variationsOf(version)).flatMap(({ text }) => movesIn(text));

function expectRunOfText({ shown, atUs }: HistoryTab): void {
  const fresh = ENGINE.open(shown.text());
  fresh.seek(atUs);
  expect(shown.state().history.present.current.text).toBe(shown.text());
  expect(shown.session().fingerprint()).toBe(fresh.fingerprint());
  fresh.free();
}

const view = (tab: HistoryTab) => ({ list: tab.list(), atUs: tab.atUs, text: tab.shown.text() });

test.each(sample(numbers(120), 120))('walk %i loses no move, and Redo takes back each Undo', async (seed) => {
  const pick = picker(seed);
  const tab = await HistoryTab.open();
  const path: string[] = [];
  for (let n = 0; n < 24; n++) {
    const name = n < 3 ? 'move' : pick(Object.keys(STEPS));
    path.push(name);
    const where = `after ${path.join(', ')}`;
    const [before, moves] = [view(tab), listedMoves(tab)];
    const undone = name.startsWith('Undo') || name === 'Redo' ? [] : tab.history.redo;
    // Only a move can be lost with the stack of *Redo*. The other changes make none.
    if (undone.length > 0 && undone.every(({ change }) => change.kind === 'command'))
      for (const one of redoableMoves(tab)) moves.add(one);
    const steps = tab.history.undo;
    await STEPS[name]?.(tab, pick);

    expect(tab.shown.state().phase, where).toBe('ready');
    expectRunOfText(tab);
    if (name === 'reload') {
      // The comparison with the earlier rules is not stored.
      const withoutRules = (rows: string[]) =>
        rows.map((row) => row.replace(/ With(out)? (PreVote|CheckQuorum).*/, ''));
      expect({ ...view(tab), list: withoutRules(tab.list()) }, where).toEqual({
        ...before,
        list: withoutRules(before.list),
      });
      expect(tab.history.undo.length, where).toBe(steps.length);
    }
    const isDeleting = DELETING.includes(name) && tab.history.undo !== steps;
    if (isDeleting) await tab.undo();
    if (name !== 'Redo') {
      const reachable = new Set([...listedMoves(tab), ...redoableMoves(tab)]);
      expect(
        [...moves].filter((one) => !reachable.has(one)),
        where,
      ).toEqual([]);
    }
    if (isDeleting) await tab.redo();

    if (tab.history.undo.length === 0) continue;
    const after = view(tab);
    await tab.undo();
    expectRunOfText(tab);
    await tab.redo();
    expect(view(tab), where).toEqual(after);
  }
  for (const { id } of tab.history.present.others) {
    await tab.act({ type: 'branchChosen', id });
    await tab.goTo(tab.moves.length);
    expectRunOfText(tab);
  }
});
