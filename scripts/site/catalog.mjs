// @ts-check
// Reads the table of topics, `topics/order`, and the titles of what it lists. topics/README.md describes it.
// The page gets these lists through topic-lists.mjs.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { anchorOf, normalized, parseTopicFile } from '../../www/run/scenario/answer-file.mjs';
import { Stop } from '../tasks/shell.mjs';
import { figureText } from './article-text.mjs';

/** @import { TopicFile } from '../../www/run/scenario/answer-file.mjs' */
/** @import { Chapter, EveningItem, TopicGroup } from '../../www/run/scenario/topics.ts' */

export const TABLE = 'topics/order';
const ARTICLE = 'www/site/start/article.md';

/** The files that a line of each kind stands for. A section has none: it is a heading of the article. */
const FILES = {
  section: [],
  figure: ['figures/NAME.raft'],
  lesson: ['lessons/NAME/lesson.md'],
  puzzle: ['puzzles/NAME.md'],
  rule: ['scenarios/broken/NAME.raft', 'questions/NAME.md'],
  answer: ['questions/NAME.md'],
  scenario: ['scenarios/NAME.raft'],
  experiment: ['scenarios/experiments/NAME.raft'],
};
/** @type {Record<string, string[]>} The words that can end a line, and the kinds that take them. */
const MARKS = { unlisted: ['section', 'puzzle', 'scenario'], evening: ['lesson', 'puzzle', 'rule'] };
/** The same for all puzzles, because an estimate for each would hint at its solution. */
const PUZZLE_MINUTES = 3;

/** @typedef {keyof typeof FILES} Kind */
/** @typedef {{ kind: Kind, name: string, isListed: boolean, isInEvening: boolean }} Row */
/** @typedef {{ slug: string, rows: Row[] }[]} Table */

/** @param {string} file */
const read = (file) => normalized(readFileSync(file, 'utf8'));

/** @type {(row: Pick<Row, 'kind' | 'name'>) => string[]} */
export const filesOf = ({ kind, name }) => FILES[kind].map((file) => file.replace('NAME', name));

/** @returns {Map<string, string>} the headings of the article, by their anchors */
const headings = () =>
  new Map(
    read(ARTICLE)
      .match(/(?<=^## ).+/gm)
      ?.map((text) => [anchorOf(text), text]),
  );

/**
 * Throws if a line is malformed, names something that does not exist, or repeats another line.
 *
 * @returns {Table}
 */
export function readTable(text = read(TABLE)) {
  /** @type {Table} */
  const table = [];
  const sections = headings();
  /** @type {Map<string, number>} the line that lists each file or section */
  const lineOf = new Map();
  for (const [i, line] of text.split('\n').entries()) {
    if (line === '') continue;
    /** @param {string} message */
    const mistake = (message) => new Stop(`${TABLE}:${i + 1}: ${message}`);
    const slug = /^# +([\w-]+)$/.exec(line)?.[1];
    const row = slug === undefined ? parseRow(line) : null;
    if (slug !== undefined) table.push({ slug, rows: [] });
    else if (row === null || table.length === 0)
      throw mistake(
        `expected "# TOPIC", or below it "KIND NAME" with one of the kinds ${Object.keys(FILES).join(', ')}. Only a ${MARKS.unlisted?.join(' or ')} can end with "unlisted", and only a ${MARKS.evening?.join(' or ')} with "evening".`,
      );
    else table.at(-1)?.rows.push(row);

    const files = row ? filesOf(row) : [`topics/${slug}.md`];
    for (const file of files)
      if (!existsSync(file)) throw mistake(`${file} does not exist. Write it, or correct this line.`);
    if (row?.kind === 'section' && !sections.has(row.name))
      throw mistake(`${ARTICLE} has no heading with the anchor "${row.name}".`);
    for (const item of row?.kind === 'section' ? [`the section ${row.name}`] : files) {
      if (lineOf.has(item))
        throw mistake(`line ${lineOf.get(item)} already lists ${item}. Delete one of the two lines.`);
      lineOf.set(item, i + 1);
    }
  }
  return table;
}

/** @type {(line: string) => Row | null} */
function parseRow(line) {
  const [, kind = '', name = '', mark] = /^(\w+)\s+([\w-]+)(?:\s+(unlisted|evening))?$/.exec(line) ?? [];
  if (!Object.hasOwn(FILES, kind) || (mark && !MARKS[mark]?.includes(kind))) return null;
  return {
    kind: /** @type {Kind} */ (kind),
    name,
    isListed: mark !== 'unlisted',
    isInEvening: mark === 'evening',
  };
}

/**
 * What to do about each piece of content that the table lacks.
 *
 * @type {(table: Table) => string[]}
 */
export function missingLines(table) {
  const rows = table.flatMap((topic) => topic.rows);
  const listed = new Set(rows.flatMap(filesOf));
  // A twin follows its puzzle, and a README is not content.
  for (const file of [...listed].filter((one) => one.startsWith('puzzles/')))
    listed.add(`puzzles/${/^twin: (.+)$/m.exec(read(file))?.[1]}.md`);
  listed.add('puzzles/README.md').add('questions/README.md');

  const lines = [];
  for (const anchor of headings().keys())
    if (!rows.some(({ kind, name }) => kind === 'section' && name === anchor))
      lines.push(`section ${anchor}`);
  for (const kind of /** @type {Kind[]} */ (Object.keys(FILES))) {
    const folder = FILES[kind][0]?.split('NAME')[0];
    for (const entry of folder ? readdirSync(folder) : []) {
      const name = entry.replace(/\..*/, '');
      const [file = '', ...others] = filesOf({ kind, name });
      if (!existsSync(file) || listed.has(file)) continue;
      lines.push(`${kind} ${name}`);
      for (const other of others) listed.add(other); // a rule's answer needs no line of its own
    }
  }
  return lines.map((line) => `Add the line "${line}" to ${TABLE}, below its topic.`);
}

/** @returns {(TopicFile & { rows: Row[] })[]} */
export function readTopics() {
  return readTable().map(({ slug, rows }) => {
    try {
      return { ...parseTopicFile(read(`topics/${slug}.md`), slug), rows };
    } catch (cause) {
      throw new Stop(/** @type {Error} */ (cause).message);
    }
  });
}

/**
 * The topics that have content of these kinds.
 *
 * @type {<T>(kinds: Kind[], itemOf: (row: Row) => T) => TopicGroup<T>[]}
 */
function groupsOf(kinds, itemOf) {
  const groups = [];
  for (const { slug, title, rows } of readTopics()) {
    const items = rows.filter(({ kind }) => kinds.includes(kind)).map(itemOf);
    if (items.length > 0) groups.push({ slug, title, items });
  }
  return groups;
}

/** @type {(row: Row, pattern: RegExp, example: string) => string} */
function fieldOf(row, pattern, example) {
  const [file = ''] = filesOf(row);
  const value = pattern.exec(read(file))?.[1];
  if (value === undefined) throw new Stop(`${file}: expected a line such as "${example}".`);
  return value;
}

/** @param {Row} row */
const markdownTitle = (row) => fieldOf(row, /^# (.+)$/m, '# Title');
/** @param {Row} row */
const scenarioTitle = (row) => fieldOf(row, /^title (.+)$/m, 'title The leader crashes');

/** @param {Row} row */
const lessonMinutes = (row) => Number(fieldOf(row, /^(\d+) min$/m, '5 min'));

export function sectionGroups() {
  const titles = headings();
  return groupsOf(['section'], ({ name, isListed }) => ({ name, title: titles.get(name) ?? '', isListed }));
}

export const figureGroups = () =>
  groupsOf(['figure'], (row) => ({
    name: row.name,
    title: scenarioTitle(row),
    text: figureText(`figures/${row.name}.raft`),
  }));

/** What the search knows about each figure. */
export const figureSummaries = () =>
  itemsOf(
    groupsOf(['figure'], (row) => ({
      name: row.name,
      title: scenarioTitle(row),
      caption: fieldOf(row, /^#\| caption: (.+)$/m, '#| caption: What the figure shows.'),
      keywords: fieldOf(row, /^# keywords: (.+)$/m, '# keywords: split vote, tie').split(', '),
    })),
  );

export const lessonGroups = () =>
  groupsOf(['lesson'], (row) => ({
    name: row.name,
    title: markdownTitle(row),
    minutes: lessonMinutes(row),
    steps: read(`lessons/${row.name}/lesson.md`).match(/^## /gm)?.length ?? 0,
  }));

export const puzzleGroups = () =>
  groupsOf(['puzzle'], (row) => ({ name: row.name, title: markdownTitle(row), isListed: row.isListed }));

/**
 * The chapters of *Raft in one evening*: the topics that have lines with `evening`.
 *
 * @returns {Chapter[]}
 */
export function eveningChapters() {
  const chapters = [];
  for (const { slug, title, chapter, rows, question, point } of readTopics()) {
    const marked = rows.filter(({ isInEvening }) => isInEvening);
    const rules = marked.filter(({ kind }) => kind === 'rule').map(({ name }) => name);
    const items = marked
      .filter(({ kind }) => kind !== 'rule')
      .map((row) => ({
        kind: /** @type {EveningItem['kind']} */ (row.kind),
        name: row.name,
        minutes: row.kind === 'lesson' ? lessonMinutes(row) : PUZZLE_MINUTES,
      }));
    if (items.length === 0) continue;
    if (items.findLastIndex(({ kind }) => kind === 'lesson') !== 0)
      throw new Stop(
        `${TABLE}: below "# ${slug}", expected one lesson with "evening", before the puzzles that have it.`,
      );
    if (!question || !point)
      throw new Stop(`topics/${slug}.md: a chapter of the evening needs the fields "question" and "point".`);
    chapters.push({ slug, title: chapter || title, items, rules });
  }
  return chapters;
}

export const answerGroups = () => groupsOf(['answer', 'rule'], ({ name }) => name);

export const ruleGroups = () => groupsOf(['rule'], ({ name }) => name);

/** A rule's scenario is unlisted, because lists show the rule. */
export const scenarioGroups = () =>
  groupsOf(['scenario', 'rule'], (row) => ({
    name: row.kind === 'rule' ? `broken/${row.name}` : row.name,
    title: scenarioTitle(row),
    isListed: row.kind === 'scenario' && row.isListed,
  }));

export const experimentGroups = () =>
  groupsOf(['experiment'], (row) => ({ name: row.name, title: scenarioTitle(row) }));

/** @type {<T>(groups: TopicGroup<T>[]) => T[]} */
export const itemsOf = (groups) => groups.flatMap(({ items }) => items);
