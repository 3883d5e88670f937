// Each label that the source passes to `t` or its relatives has a Chinese translation with the same values, and no translation is unused.

import { readdirSync, readFileSync } from 'node:fs';
import { parseAst } from 'vite';
import { expect, test } from 'vitest';
import { bar } from '../../../../scripts/site/bar.mjs';
import { parseScenario } from '../../../base/engine/engine.ts';
import { MESSAGES } from '../../../generated/engine.ts';
import { SETTINGS } from '../../../generated/language.ts';
import { RULES } from '../../../generated/rules.ts';
import { phraseOf } from '../../../run/explain/phrases.ts';
import '../../../features/homework/chinese.ts';
import { notStored } from '../../../base/browser/storage.ts';
import { partsOf } from '../../../base/translations/phrase.ts';
import { t, tParts, withLabels } from '../../../base/translations/t.ts';
import { BAR_LABELS } from '../../../base/translations/zh/bar.ts';
import { CAPTION_LABELS } from '../../../base/translations/zh/captions.ts';
import { LABELS as LESSON_SCREEN } from '../../../features/lessons/zh/screen.ts';
import { BUILT_IN_PUZZLES } from '../../../features/puzzles/catalog.ts';
import { pastLabel } from '../../../run/conditions/move-words.ts';
import { VERBS, type Verb, withoutObject } from '../../../run/explain/verbs.ts';
import { SCENARIO_GROUPS, SCENARIOS } from '../../../run/scenario/catalog-titles.ts';
import { FRESH_RUN } from '../../../run/scenario/fresh-run.ts';
import { COMMANDS } from '../../../run/scenario/language.ts';
import { publicTitle } from '../../../run/scenario/public-title.ts';
import { systemNotes } from '../../../run/scenario/system-notes.ts';
import { systemPresets } from '../../../run/scenario/system-presets.ts';
import { GESTURES, SHORTCUTS } from '../../../stage/panels/help.ts';
import { ITEMS } from '../../../stage/panels/more/find.ts';
import { searchLabel } from '../../../stage/panels/more/search.ts';
import { readFigureText } from '../../../stage/scene/figure-text.ts';
import { LABELS } from '../../../stage/state/chinese.ts';
import { NOTICES } from '../../../stage/state/problems.ts';
import { allInChinese } from '../../../stage/state/wording.ts';
import { startEngine } from '../../engine.ts';

await startEngine();

const ROUTE = ['t', 'tParts', 'phraseOf', 'translatable'];
const NOT_SOURCE =
  /^(test|generated|pkg|node_modules|base\/translations|features\/lessons\/zh)\/|^(features\/homework\/chinese-labels|site\/learn\/chinese)\.ts$|\.d\.ts$/;

// biome-ignore lint/suspicious/noExplicitAny: any node of a syntax tree
type Syntax = any;

/** The labels that the first argument of a call can be. */
function labelsIn(node: Syntax): string[] {
  if (node?.type === 'ConditionalExpression') return [node.consequent, node.alternate].flatMap(labelsIn);
  if (node?.callee?.name === 'verb') return node.arguments.slice(1).flatMap(labelsIn);
  return typeof node?.value === 'string' ? [node.value] : [];
}

const calls: { file: string; label: string; values: number }[] = [];
const assembled: string[] = [];
let source = '';

function visit(node: Syntax, file: string): void {
  if (node.type === 'CallExpression' && ROUTE.includes(node.callee.name)) {
    const [first, ...values] = node.arguments;
    const isCounted =
      node.callee.name !== 'translatable' && !values.some(({ type }: Syntax) => type === 'SpreadElement');
    for (const label of labelsIn(first)) calls.push({ file, label, values: isCounted ? values.length : 9 });
    if (first?.type === 'TemplateLiteral') assembled.push(file);
  }
  for (const child of Object.values(node)) if (child && typeof child === 'object') visit(child, file);
}

for (const file of readdirSync('www', { recursive: true, encoding: 'utf8' })) {
  if (!file.endsWith('.ts') || NOT_SOURCE.test(file)) continue;
  const text = readFileSync(`www/${file}`, 'utf8');
  source += text;
  if (ROUTE.some((name) => new RegExp(`\\b${name}\\(`).test(text)))
    visit(parseAst(text, { lang: 'ts' }), file);
}

const FILES = import.meta.glob<Record<string, Record<string, string>>>(
  ['../../../base/translations/zh/*.ts', '../../../features/homework/chinese-labels.ts'],
  {
    eager: true,
  },
);
const ROWS = Object.entries(FILES).flatMap(([file, tables]) =>
  Object.values(tables).flatMap((table) =>
    Object.entries(table).map(([label, chinese]) => ({ file, label, chinese })),
  ),
);
/** A lesson loads these on top of `LABELS`. lessons-in-chinese.test.ts checks the texts of the lessons themselves. */
const OF_LESSONS = /^(features\/lessons|run\/conditions)\//;
for (const [label, chinese] of Object.entries(LESSON_SCREEN))
  ROWS.push({ file: 'features/lessons/screen.ts', label, chinese });
const BAR_TEXTS = Array.from(
  bar('', '', 'main').matchAll(/>([A-Z][^<]+)<|(?:aria-label|placeholder)="(.*?)"/g),
  ([, text, attribute]) => text ?? attribute ?? '',
).map((text) => (text === 'Play' ? 'Play|page' : text));

const PUZZLE_TEXTS = BUILT_IN_PUZZLES.flatMap(({ title, text }) => {
  const { fields } = readFigureText(text);
  return [title, ...['task', 'clue', 'point'].map((name) => fields.get(name) ?? '')];
});

const RULE_TEXTS = RULES.map(([, , , sentence]) => sentence);
/** Labels that reach `t` from a table. */
const TABLED = [
  ...[...ITEMS.stage, ...SETTINGS].flatMap((one) => ('title' in one ? one.title : one.label)),
  ...ITEMS.stage
    .filter(({ names }) => !RULES.some(([name]) => name === names?.[0] && names.length === 1))
    .map(({ description }) => description.replace(/ With “all”.*/, '')),
  ...COMMANDS.map(({ label }) => label).filter(Boolean),
  publicTitle(parseScenario(FRESH_RUN).title),
  ...Object.values(MESSAGES).map(({ does }) => does),
  ...SCENARIO_GROUPS.map(({ title }) => title),
  ...SCENARIOS.map(({ title }) => title),
  ...systemPresets().map((system) => systemNotes(system).summary),
  ...systemPresets().flatMap(({ name }) => (/ [a-z]/.test(name) ? name : [])),
  ...Object.values(NOTICES),
  ...SHORTCUTS.map(([, effect]) => effect),
  ...GESTURES.flat(),
];

/** The positions of the values that a label shows. */
function positionsIn(label: string): number[] {
  const parts = partsOf(label, [1, 2, 3, 4, 5, 6, 7, 8, 9]);
  return [...new Set(parts.filter((part) => typeof part === 'number'))].sort();
}

test('each label has a translation', () => {
  // A scanner that has stopped finding calls would let every label pass.
  const written = source.match(new RegExp(`(?<![\\w.])(${ROUTE.join('|')})\\('`, 'g')) ?? [];
  expect(written.length).toBeGreaterThan(500);
  expect(calls.length).toBeGreaterThanOrEqual(written.length);
  const missing = calls.filter(
    ({ file, label }) =>
      !LABELS.has(label) && !(OF_LESSONS.test(file) && label in LESSON_SCREEN) && /[a-z]/i.test(label),
  );
  expect(missing.map(({ file, label }) => `${file}: ${label}`)).toEqual([]);
  expect(TABLED.filter((label) => !LABELS.has(label))).toEqual([]);
  expect(BAR_TEXTS.filter((text) => !(text in BAR_LABELS))).toEqual(['Raft Playground']);
});

test('each text of a built-in puzzle or a rule has a translation', () => {
  expect([...PUZZLE_TEXTS, ...RULE_TEXTS].filter((text) => !LABELS.has(text))).toEqual([]);
});

test('no label is assembled, and each gets its values', () => {
  expect(assembled).toEqual([]);
  expect(calls.filter(({ label, values }) => positionsIn(label).length > values)).toEqual([]);
});

test('a translation has the values of its label', () => {
  expect(ROWS.filter(({ label, chinese }) => `${positionsIn(label)}` !== `${positionsIn(chinese)}`)).toEqual(
    [],
  );
});

test('each translation is used', () => {
  const buttons = Object.values(VERBS).flat().map(withoutObject);
  const used = new Set([
    ...calls.map(({ label }) => label),
    ...BAR_TEXTS,
    ...PUZZLE_TEXTS,
    ...RULE_TEXTS,
    ...buttons,
    ...(['full', 'blocked'] as const).map((failure) => notStored(failure, 'your results')),
    ...(Object.keys(VERBS) as Verb[]).map(pastLabel),
    ...TABLED,
    ...ITEMS.stage.map(({ title }) => searchLabel(title)),
    ...Object.keys(CAPTION_LABELS), // captions-in-chinese.test.ts checks these
  ]);
  expect(ROWS.filter(({ label }) => !used.has(label) && !source.includes(`'${label}'`))).toEqual([]);
});

test('a label has one translation, so another meaning needs a context', () => {
  const ofFigures = allInChinese();
  const differs = ({ label, chinese }: (typeof ROWS)[number]) =>
    chinese !== (LABELS.get(label) ?? LESSON_SCREEN[label as keyof typeof LESSON_SCREEN]) ||
    chinese !== (ofFigures.get(label) ?? chinese);
  expect(ROWS.filter(differs)).toEqual([]);
});

test('`t` is English unless it is given labels, and leaves out the context', () => {
  const texts = () => [t('open|link'), t('Link # – #', 'S1', phraseOf('term #', 2))];
  expect(withLabels(LABELS, texts)).toEqual(['连通', '链路 S1 – 任期 2']);
  expect(texts()).toEqual(['open', 'Link S1 – term 2']);
});

test('`tParts` keeps markup, in the order of the translation', () => {
  const [a, b] = [{ tag: 'a' }, { tag: 'b' }];
  const labels = new Map([['# before #', '#2 在 #1 之后']]);
  expect(withLabels(labels, () => tParts('# before #', a, b))).toEqual(['', b, ' 在 ', a, ' 之后']);
});
