// What the search can answer with: the lessons, the scenarios and the rules.

import { LESSONS, parseLesson } from '../../lessons/lesson.ts';
import { RULE_CHAPTERS } from '../../scenario/rules.ts';
import { type DescribedScenario, GROUPS } from './scenarios.ts';

export interface Answer {
  /** A rule opens the scenario that breaks without it. */
  readonly kind: 'lesson' | 'scenario' | 'rule';
  /** The name of the lesson or scenario. */
  readonly name: string;
  readonly title: string;
  /** What a result says beside the title. */
  readonly label: string;
  /** The headings within it or above it. */
  readonly headings: readonly string[];
  /** A result shows the paragraph that fits the query best. */
  readonly paragraphs: readonly string[];
}

const LESSON_TEXTS: Readonly<Record<string, string>> = import.meta.glob('../../../lessons/*/lesson.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const lessons = LESSONS.map(({ name, title }, i): Answer => {
  const { steps } = parseLesson(LESSON_TEXTS[`../../../lessons/${name}/lesson.md`] ?? '');
  const screens = steps.flatMap((step) => [
    ...step.screens,
    ...(step.question?.options ?? []).map(({ explanation }) => explanation),
  ]);
  return {
    kind: 'lesson',
    name,
    title,
    label: `Lesson ${i + 1}`,
    headings: steps.map((step) => step.title),
    paragraphs: [...new Set(screens.map(({ text }) => text.replace(/[*`]/g, '')))],
  };
});

/** The label of each rule, by the name of its scenario. */
const RULES: ReadonlyMap<string, string> = new Map(
  RULE_CHAPTERS.flatMap(({ rules }) => rules.map(({ name, label }) => [`broken/${name}`, label] as const)),
);

function scenarioOrRule({ name, title, about }: DescribedScenario, question: string): Answer {
  const rule = RULES.get(name);
  return rule === undefined
    ? { kind: 'scenario', name, title, label: 'Scenario', headings: [question], paragraphs: [about] }
    : {
        kind: 'rule',
        name,
        title,
        label: `Without the rule “${rule}”`,
        headings: [question],
        paragraphs: [about],
      };
}

export const ANSWERS: readonly Answer[] = [
  ...lessons,
  ...GROUPS.flatMap(({ question, scenarios }) => scenarios.map((one) => scenarioOrRule(one, question))),
];
