// The table of topics, and the topics' own files. crates/raft-session/tests/answers.rs plays their stories.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RULES } from '../../www/generated/rules.ts';
import { SiteSearch } from '../../www/site/search/site-search.ts';
import { readAnswers } from '../site/answers.mjs';
import { itemsOf, missingLines, readTable, readTopics, ruleGroups, TABLE } from '../site/catalog.mjs';
import { editionsOf } from '../site/learn-editions.mjs';
import { answerEntries, topicEntries } from '../site/search-index.mjs';
import { shelvesOf, topicHtml } from '../site/topic-page.mjs';

const TEXT = readFileSync(TABLE, 'utf8');
const topics = readTopics();

test('all content has a topic', () => {
  expect(missingLines(readTable())).toEqual([]);
  expect(itemsOf(ruleGroups()).sort()).toEqual(RULES.map(([name]) => name).sort());
  const files = readdirSync('topics').filter((name) => name.endsWith('.md') && name !== 'README.md');
  expect(topics.map(({ slug }) => `${slug}.md`).sort()).toEqual(files.sort());
});

test.each([
  'section the-log',
  'lesson 12-leases',
  'puzzle one-crash',
  'answer terms',
  'rule election-majority',
  'scenario leader-crash',
  'experiment fsync',
])('without the line "%s", the message says what to add', (line) => {
  const table = readTable(TEXT.replace(new RegExp(`^${line.replace(' ', ' +')}\n`, 'm'), ''));
  expect(missingLines(table)).toEqual([`Add the line "${line}" to topics/order, below its topic.`]);
});

test.each([
  ['answer terms\nanswer terms', ':3: line 2 already lists questions/terms.md. Delete one of the two lines.'],
  ['rule one-vote\nanswer one-vote', ':3: line 2 already lists questions/one-vote.md'],
  ['section the-log\nsection the-log', ':3: line 2 already lists the section the-log'],
  ['# log', ':2: line 1 already lists topics/log.md'],
  ['puzzle sudoku', ':2: puzzles/sudoku.md does not exist. Write it, or correct this line.'],
  ['section paxos', 'has no heading with the anchor "paxos"'],
  [
    'question terms',
    ':2: expected "# TOPIC", or below it "KIND NAME" with one of the kinds section, figure, lesson',
  ],
  ['lesson 12-leases unlisted', 'can end with "unlisted"'],
])('%j is refused', (lines, message) => {
  expect(() => readTable(`# log\n${lines}\n`)).toThrow(message);
});

test.each(topics)('$slug has two sentences with a citation, and one caption that is checked', (topic) => {
  expect(topic.lead.match(/[.?!](?= [A-Z]|$)/g)).toHaveLength(2);
  expect(topic.lead).toMatch(/§\d|thesis \d/);
  expect(topic.story.match(/^(@\S+ +)?say /gm)).toHaveLength(1);
  expect(topic.story).toMatch(/^expect /m);
});

const URLS = {
  section: (name) => [`start/#${name}`],
  figure: (name) => [`figures/#${name}`],
  lesson: (name) => [`?lesson=${name}`],
  puzzle: (name) => [`?puzzle=${name}`],
  answer: (name) => [`questions/${name}.html`],
  rule: (name) => [`questions/${name}.html`, `?break=${name}`],
  scenario: (name) => [`?scenario=${name}&amp;view=stage&amp;flow=0`],
  experiment: (name) => [`?experiments=${name}`],
};

test('a topic’s page links to all of its listed content, and folds nothing', () => {
  const [english] = editionsOf(new Map());
  const shelves = shelvesOf(readAnswers(), english);
  for (const topic of topics) {
    const html = topicHtml(topic, topics, shelves, undefined, english);
    const wanted = topic.rows.filter((row) => row.isListed).flatMap(({ kind, name }) => URLS[kind](name));
    expect(html.match(/(?<=<a href="\.\.\/)(?!\?editor)[^"]+/g).sort()).toEqual(wanted.sort());
    expect(html).not.toMatch(/<details|<script/);
  }
});

test('the title of a topic finds that topic first', () => {
  const search = new SiteSearch();
  for (const entry of answerEntries()) search.add('answers', entry);
  for (const entry of topicEntries()) search.add('topics', entry);
  for (const { slug, title } of topics)
    expect(search.find(title).groups[0].results[0].url, title).toBe(`learn/${slug}.html`);
});
