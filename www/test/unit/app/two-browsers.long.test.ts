// @vitest-environment happy-dom

// A learner works at random in two browsers, and carries the file of progress between them. The model is what they have seen on the page.

import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { eveningProgress } from '../../../app/evening/progress.ts';
import { mergeProgressFile, progressFile } from '../../../app/evening/progress-file.ts';
import { lessonPhase } from '../../../features/lessons/phase.ts';
import type { LessonCommand } from '../../../features/lessons/progress.ts';
import { solutionOf } from '../../../features/puzzles/solution.ts';
import { startEngine } from '../../engine.ts';
import { FakeStorage } from '../../fake-storage.ts';
import { type PuzzleTab, puzzleTab } from '../../puzzle-tab.ts';
import { type Pick, picker, sample } from '../../sample.ts';
import { unrenderedPage } from '../../unrendered-page.ts';

const LESSON = '07-partitions';
const [QUESTIONS, TASK, LAST_STEP] = [[1, 2, 5], 7, 8];
const PUZZLES = ['lost-write', 'acknowledged-write'];

beforeAll(() => {
  startEngine();
  vi.useFakeTimers({ toFake: ['Date'], now: 1_800_000_000_000 });
});
afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** What the learner has done in one browser, or has brought there. */
interface Browser {
  readonly storage: FakeStorage;
  /** The lesson and the puzzles that they have finished. */
  readonly finished: Set<string>;
  /** Each as `ROUND/STEP`. */
  readonly answered: Set<string>;
  /** The lines of moves in each puzzle, the current one first. */
  readonly attempts: Map<string, string[]>;
}

const newBrowser = (): Browser => ({
  storage: new FakeStorage(),
  finished: new Set(),
  answered: new Set(),
  attempts: new Map(),
});

const use = (storage: FakeStorage) => void vi.stubGlobal('localStorage', storage);

async function withoutStoring<T>(look: () => Promise<T>): Promise<T> {
  const before = { ...localStorage };
  const result = await look();
  expect({ ...localStorage }, 'what is stored after a look').toEqual(before);
  return result;
}

async function lessonTab(fields = '') {
  const page = unrenderedPage();
  page.store.apply({ type: 'hostChanged', host: { prefersStill: true } });
  await page.open(`?lesson=${LESSON}${fields}`);
  const progress = () => page.state().lessonProgress ?? expect.unreachable();
  async function settle(): Promise<void> {
    for (let before = null; before !== page.state() || progress().isSearching;) {
      before = page.state();
      await vi.dynamicImportSettled();
    }
  }
  await settle();
  return {
    progress,
    phase: () => lessonPhase(page.state()),
    async act(command: LessonCommand) {
      page.dispatch({ type: 'lessonCommanded', command });
      await settle();
    },
    /** `rank` orders places by their round, step, and number of commands. */
    shown() {
      const { round, step, answers, completed, isChanged } = progress();
      const [text, reached] = [page.text(), 100 * round + step];
      const rank = 100 * reached + (isChanged ? text.split('\n').length : 0);
      return { round, step, answers, completed, text, reached, rank };
    },
  };
}

type LessonTab = Awaited<ReturnType<typeof lessonTab>>;

const reopenedLesson = async () => (await withoutStoring(lessonTab)).shown();

async function readStep(tab: LessonTab, step: number): Promise<void> {
  await tab.act({ type: 'goTo', step });
  while (tab.phase() === 'text' || tab.phase() === 'done') await tab.act({ type: 'next' });
}

async function visitLesson(browser: Browser, pick: Pick): Promise<void> {
  const tab = await withoutStoring(lessonTab);
  const opened = tab.shown();
  const deed = pick(['look', 'advance', 'answer', 'answer', 'move', 'move', 'undo', 'finish'] as const);
  if (deed === 'look') {
    await withoutStoring(() => tab.act({ type: 'goTo', step: Math.max(0, opened.step - 1) }));
    await withoutStoring(() => lessonTab(`&step=${pick([2, TASK + 1, LAST_STEP + 1])}`));
  } else if (deed === 'advance') {
    await tab.act({ type: 'goTo', step: Math.min(opened.step + pick([1, 2]), LAST_STEP) });
    expect((await reopenedLesson()).reached).toBe(tab.shown().reached);
  } else if (deed === 'answer') {
    const step = pick(QUESTIONS);
    await readStep(tab, step);
    const { id } = pick(tab.progress().lesson?.steps[step]?.question?.options ?? []);
    await tab.act({ type: 'choose', option: id });
    await tab.act({ type: pick(['next', 'help'] as const) });
    if (tab.phase() === 'verdict') browser.answered.add(`${opened.round}/${step}`);
  } else if (deed === 'finish') {
    await readStep(tab, LAST_STEP);
    browser.finished.add(LESSON);
  } else {
    if (tab.phase() !== 'task') await readStep(tab, TASK);
    await tab.act({ type: 'press', offered: pick(tab.progress().controls) });
    if (deed === 'undo') await tab.act({ type: 'again' });
    expect((await reopenedLesson()).text).toBe(tab.shown().text);
  }
}

const openPuzzle = (name: string, more = ''): Promise<PuzzleTab> =>
  withoutStoring(() => puzzleTab(`?puzzle=${name}${more}`));
const withMoves = (tab: PuzzleTab): string[] => tab.attempts().filter((line) => line !== '');

async function visitPuzzle(browser: Browser, pick: Pick): Promise<void> {
  const name = pick(PUZZLES);
  const tab = await openPuzzle(name, pick(['', '&evening']));
  const deed = pick(['look', 'move', 'move', 'move', 'move', 'undo', 'restart', 'solve'] as const);
  if (deed === 'look') {
    await withoutStoring(() => tab.act({ type: 'scrubbed', atUs: 0 }));
    return;
  }
  const { puzzle } = tab.standing();
  if (deed === 'restart' || deed === 'solve')
    await tab.act({ type: 'runEdited', edit: { type: 'startOver' } });
  else if (tab.offered().length > 0) await tab.move(pick(tab.offered()));
  if (deed === 'undo' && !tab.standing().next.isSolved) await tab.act({ type: 'undoRequested' });
  if (deed === 'solve' && puzzle.impossible)
    await tab.act({ type: 'puzzleCommanded', command: { type: 'claim', rule: puzzle.impossible } });
  else if (deed === 'solve') for (const move of solutionOf(puzzle) ?? []) await tab.move(move);
  const isSolved = tab.state().puzzle?.isSolved;
  if (isSolved) browser.finished.add(name);
  browser.attempts.set(name, isSolved ? [] : withMoves(tab));
}

/** Checks that the pages show all that the learner has done, and returns where the lesson and the puzzles open. */
async function expectWhole({ storage, finished, answered, attempts }: Browser) {
  use(storage);
  const done = eveningProgress().done.map(({ name }) => name);
  expect(new Set(done)).toEqual(finished);
  const lesson = await reopenedLesson();
  const answers = Object.keys(lesson.answers).map((step) => `${lesson.round}/${step}`);
  expect(answers.sort()).toEqual([...answered].filter((one) => one.startsWith(`${lesson.round}/`)).sort());
  const moveCounts: number[] = [];
  for (const name of PUZZLES) {
    const [shown, made] = [withMoves(await openPuzzle(name)), attempts.get(name) ?? []];
    const missing = made.filter((line) => !shown.some((one) => one.startsWith(line)));
    const invented = shown.filter((line) => !made.includes(line));
    expect({ missing, invented }, name).toEqual({ missing: [], invented: [] });
    moveCounts.push(JSON.parse(progressFile()).puzzlePlaces[name]?.text.match(/^move /gm)?.length ?? 0);
  }
  return { lesson, moveCounts, file: progressFile() };
}

/** A copy of `into` that has opened the file of `from`. */
async function merged(into: Browser, from: Browser, file: string): Promise<Browser> {
  const storage = Object.assign(new FakeStorage(), into.storage);
  use(storage);
  expect(await mergeProgressFile(new Blob([file]))).toBe('merged');
  const both = (name: string) => [into, from].flatMap(({ attempts }) => attempts.get(name) ?? []);
  return {
    storage,
    finished: into.finished.union(from.finished),
    answered: into.answered.union(from.answered),
    attempts: new Map(PUZZLES.map((name) => [name, both(name)])),
  };
}

/** Merges in both orders, and returns `a` with the file of `b`. */
async function expectMerge(a: Browser, b: Browser): Promise<Browser> {
  const [inA, inB] = [await expectWhole(a), await expectWhole(b)];
  const [ab, ba] = [await merged(a, b, inB.file), await merged(b, a, inA.file)];
  const after = await expectWhole(ab);
  use(ba.storage);
  expect(progressFile(), 'the other order').toBe(after.file);
  for (const file of [inA.file, inB.file, after.file]) await mergeProgressFile(new Blob([file]));
  expect(progressFile(), 'the same files again').toBe(after.file);

  expect(after.lesson.rank).toBe(Math.max(inA.lesson.rank, inB.lesson.rank));
  const furthest = [inA.lesson, inB.lesson].filter(({ rank }) => rank === after.lesson.rank);
  if (after.lesson.step >= TASK) expect(furthest.map(({ text }) => text)).toContain(after.lesson.text);
  expect(after.moveCounts).toEqual(inA.moveCounts.map((count, i) => Math.max(count, inB.moveCounts[i] ?? 0)));
  return ab;
}

const SEEDS = Array.from({ length: 28 }, (_, i) => i + 1);

test.each(sample(SEEDS, 28))('seed %i loses nothing, and both browsers end alike', async (seed) => {
  const pick = picker(seed);
  let [a, b] = [newBrowser(), newBrowser()];
  for (let exchange = 0; exchange < 2; exchange++) {
    for (let visit = 0; visit < 12; visit++) {
      // The clocks of two machines can be equal, or disagree.
      vi.setSystemTime(Date.now() + pick([0, 1_000, 1_000, -5_000]));
      const browser = pick([a, b]);
      use(browser.storage);
      await pick([visitLesson, visitPuzzle])(browser, pick);
    }
    [a, b] = [b, await expectMerge(a, b)];
  }
});
