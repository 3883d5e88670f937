// Each text of the evening's lessons has its Chinese, with the same markup and placeholders, and no translation is unused.

import { beforeAll, expect, test } from 'vitest';
import { parseScenario } from '../../../../base/engine/engine.ts';
import { fetchLesson } from '../../../../features/lessons/lesson.ts';
import { LESSON_LINK } from '../../../../features/lessons/markup.ts';
import { PLACEHOLDERS } from '../../../../run/conditions/placeholders.ts';
import { LABELS } from '../../../../stage/state/chinese.ts';
import { startEngine } from '../../../engine.ts';
import { EVENING_LESSONS } from '../../../lessons.ts';

beforeAll(startEngine);

const TABLES = import.meta.glob<Record<string, string>>('../../../../features/lessons/zh/*.ts', {
  eager: true,
  import: 'LABELS',
});

async function textsOf(name: string): Promise<string[]> {
  const { lesson, scenario } = await fetchLesson(name);
  const texts = [lesson.title, ...[...lesson.reading, ...lesson.answers].map(([words]) => words)];
  for (const { title, screens, goal, question } of lesson.steps) {
    texts.push(title, ...screens.map(({ text }) => text));
    if (goal) texts.push(goal.text, ...goal.reasons.map(({ text }) => text));
    if (goal) texts.push(...[...goal.buttons, ...goal.controls].map(({ label }) => label));
    for (const { id, label, until, explanation } of question?.options ?? []) {
      texts.push(explanation.text);
      if (label !== id) texts.push(label);
      if (until) texts.push(until.text);
    }
  }
  for (const { command } of parseScenario(scenario).script)
    if (command.type === 'say') texts.push(command.text);
  return texts;
}

/** What a translation must keep: code, placeholders, the number of stressed terms, and the target of a link. */
const fixedParts = (text: string): unknown[] => [
  new Set(text.match(/`.+?`/g)),
  text.match(PLACEHOLDERS),
  text.split('**').length,
  LESSON_LINK.exec(text)?.[2],
];

test.each(EVENING_LESSONS)('%s has its Chinese', async (name) => {
  const table = TABLES[`../../../../features/lessons/zh/${name}.ts`] ?? {};
  const texts = await textsOf(name);
  expect(texts.filter((text) => !(text in table) && !LABELS.has(text))).toEqual([]);
  expect(Object.keys(table).filter((text) => !texts.includes(text))).toEqual([]);
  for (const [english, chinese] of Object.entries(table))
    expect(fixedParts(chinese), english).toEqual(fixedParts(english));
});

test('a lesson changes no label of the stage or of another lesson', () => {
  const known = new Map(LABELS);
  for (const table of Object.values(TABLES))
    for (const [label, chinese] of Object.entries(table)) {
      expect(chinese, label).toBe(known.get(label) ?? chinese);
      known.set(label, chinese);
    }
});
