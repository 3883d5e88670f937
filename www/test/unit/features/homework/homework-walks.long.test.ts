// @vitest-environment happy-dom

// A student does random things in two tabs. What they hand in is what the page last showed, and only another answer replaces an answer.

import { afterEach, beforeAll, expect, test } from 'vitest';
import { t } from '../../../../base/translations/t.ts';
import { forStudents, writeFragment } from '../../../../features/homework/links.ts';
import { pastedPuzzle } from '../../../../features/homework/own-puzzle.ts';
import { countedMoves } from '../../../../features/homework/puzzles.ts';
import { namedRules } from '../../../../features/puzzles/claims.ts';
import { loadPage } from '../../../drawn-page.ts';
import { ENGINE } from '../../../engine.ts';
import { TWO_LEADERS } from '../../../homework.ts';
import { type Pick, picker, sample } from '../../../sample.ts';
import { StudentTab } from '../../../student-tab.ts';

beforeAll(loadPage);
afterEach(() => localStorage.clear());

const STEPS = process.env.SWEEP ? 60 : 30;
const SEEDS = Array.from({ length: 12 }, (_, i) => i + 1);

const RULES = [/^A server does not vote for a candidate/, /^A server votes once per term, and keeps/];

/** The answer on the card: `2 moves`, a rule's sentence, or `none`. A card never shows two. */
function shownAnswer(tab: StudentTab): string {
  const answers = [
    /Solved in (\d+) move/.exec(tab.text())?.[1]?.concat(' moves'),
    /Answer: your solution in (\d+) move/.exec(tab.text())?.[1]?.concat(' moves'),
    ...tab.texts('.task-note').map((note) => /^Answer: it cannot be done\. (.*)/.exec(note)?.[1]),
  ].filter((one) => one !== undefined);
  expect(answers.length, tab.text()).toBeLessThan(2);
  return answers[0] ?? 'none';
}

const placeOf = (tab: StudentTab): number => Number(/Puzzle (\d) of/.exec(tab.text('.page'))?.[1]) - 1;
const isSolved = (tab: StudentTab): boolean => tab.text().includes('Solved in');

interface Step {
  readonly name: string;
  /** Whether it gives a new answer. A change of the moves does so if it leads to a solution. */
  readonly answers: 'yes' | 'no' | 'if solved';
  take(): Promise<void>;
}

/** What the student can do on a puzzle's card. The likelier steps occur more than once. */
function stepsOnStage(tab: StudentTab, pick: Pick): Step[] {
  const steps: Step[] = [];
  const rule = pick(RULES);
  const elect: Step = { name: 'elect', answers: 'if solved', take: () => tab.electAny(pick) };
  const claim: Step = { name: `claim ${rule}`, answers: 'yes', take: () => tab.claim(rule) };
  if (tab.find(/^Run for leader/)) steps.push(elect, elect, elect);
  if (!isSolved(tab)) steps.push(claim, claim);
  for (const name of ['Undo', 'Undo', 'Redo', 'Start over', 'Start over'])
    if (tab.find(name)) steps.push({ name, answers: 'if solved', take: () => tab.click(name) });
  const next = /^(Next puzzle|Skip)$/;
  if (tab.find(next)) steps.push({ name: 'next', answers: 'no', take: () => tab.click(next) });
  const earlier = pick([undefined, ...tab.earlier.filter((address) => address.startsWith('?assignment'))]);
  steps.push({
    name: earlier ? 'back' : 'reload',
    answers: 'no',
    take: async () => tab.go(earlier ?? (await tab.address())),
  });
  return steps;
}

test.each(sample(SEEDS, 12))(
  'what is handed in is what the page last showed: seed %i',
  async (seed) => {
    const pick = picker(seed);
    const first = await pastedPuzzle(ENGINE, TWO_LEADERS);
    const key = {
      title: 'Week 3',
      puzzles: [first, { ...first, title: 'Again', goal: 'leaders 2 and crashed 0' }],
    };
    const link = `?homework#${await writeFragment({ kind: 'assignment', content: forStudents(key) })}`;
    const tabs = [await StudentTab.open(link), await StudentTab.open(link)];
    const list = await StudentTab.open(link);
    await list.typeName('Ada');
    for (const tab of tabs) await tab.click('Start with the first one');
    const expected = ['none', 'none'];
    const log: string[] = [];

    async function handedIn(): Promise<string[]> {
      await list.look();
      const { answers } = await list.handIn();
      return answers.map((answer, place) => {
        const { moves, isSolved } = countedMoves(key.puzzles[place] ?? first, answer);
        if (isSolved) return `${moves.length} moves`;
        return namedRules([answer.rule ?? '']).map(({ words }) => t(words))[0] ?? 'none';
      });
    }

    for (let n = 0; n < STEPS; n++) {
      const tab = pick(tabs);
      await tab.look();
      expect(shownAnswer(tab), log.join('\n')).toBe(expected[placeOf(tab)]);
      const step = pick(stepsOnStage(tab, pick));
      log.push(`tab ${tabs.indexOf(tab) + 1}, puzzle ${placeOf(tab) + 1}: ${step.name}`);
      await step.take();
      if (step.answers === 'yes' || (step.answers === 'if solved' && isSolved(tab))) {
        expect(shownAnswer(tab), log.join('\n')).not.toBe('none');
        expected[placeOf(tab)] = shownAnswer(tab);
      }
      expect(shownAnswer(tab), log.join('\n')).toBe(expected[placeOf(tab)]);
      expect(await handedIn(), log.join('\n')).toEqual(expected);
      expect(tab.stage?.drawn.refusals).toEqual([]);
    }
    for (const tab of [...tabs, list]) tab.close();
  },
  600_000,
);
