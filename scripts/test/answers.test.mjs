// The form of the answers. crates/raft-session/tests/answers.rs plays their stories, and site.test.mjs follows their links.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RULES } from '../../www/generated/rules.ts';
import { linksOfAnswers } from '../lib/answer-links.mjs';
import { notesHtml } from '../lib/answer-prose.mjs';
import { parseAnswer, readAnswers } from '../lib/answers.mjs';
import { indexHtml } from '../lib/question-index.mjs';

const answers = readAnswers();
const MODEL = readFileSync('questions/up-to-date-vote.md', 'utf8');
const parsed = (markdown) => parseAnswer(markdown, 'mine', 'Elections');

test('the order has each file once', () => {
  const files = readdirSync('questions').filter((name) => name.endsWith('.md') && name !== 'README.md');
  expect(answers.map(({ slug }) => `${slug}.md`).sort()).toEqual(files.sort());
});

test.each(answers)('$slug is a question with a citation and a short story', (answer) => {
  const { slug, title, lead, story, related } = answer;
  expect(title).toMatch(/\?$/);
  expect(lead).toMatch(/§\d|thesis \d/);
  expect(new Set([slug, ...related]).size).toBe(3);
  const [shared, ...cases] = story
    .split(/^case /m)
    .map((part) => part.match(/^(@\S+ +)?say /gm)?.length ?? 0);
  expect(shared + Math.max(0, ...cases)).toBeLessThanOrEqual(6);
});

const REAL_SYSTEM =
  /\b(etcd|Consul|Vault|Nomad|hashicorp|TiKV|raft-rs|openraft|braft|SOFAJRaft|CockroachDB|Zeebe|CCF|Copycat|NATS|RedisRaft|Kafka|ZooKeeper|Cassandra)\b/i;

test('a paragraph, list item or table row that names a real system links to a source', () => {
  const claims = answers
    .map(({ slug }) => readFileSync(`questions/${slug}.md`, 'utf8'))
    .flatMap((text) => text.replace(/^(#|(<!-- )?keywords:).*/gm, '').split(/\n(?=[\n*|])/))
    .filter((block) => REAL_SYSTEM.test(block));
  expect(claims).not.toEqual([]);
  expect(claims.filter((claim) => !claim.includes('](https://'))).toEqual([]);
});

test('the index lists each rule once', () => {
  const listed = indexHtml(answers, RULES, new Map()).match(/[\w-]+(?=\.html"[^>]*>Why\?<)/g);
  expect(listed.sort()).toEqual(RULES.map(([name]) => name).sort());
});

test('a rule links to the line that applies it', () => {
  const [, , { links }] = linksOfAnswers(answers, RULES, 'https://code.example').get('one-vote');
  const [, file, line] = /HEAD\/(.*)#L(\d+)$/.exec(links[1].url);
  expect(readFileSync(file, 'utf8').split('\n')[line - 1]).toContain('Rule::OneVote');
});

test('the story begins at its line', () => {
  const { story, storyLine } = parsed(`\n${MODEL}`);
  const lines = story.trimEnd().split('\n');
  expect(`\n${MODEL}`.split('\n').splice(storyLine - 1, lines.length)).toEqual(lines);
});

const endingWith = (text) => parsed(MODEL.replace(/^```\n.*/ms, `\`\`\`\n\n${text}`));

test('a follow-up question has an anchor, keywords and links', () => {
  const answer = endingWith(
    "Note.\n\n## Isn't 1 < 2?\n<!-- keywords: less, 小于 -->\n\n[Yes](terms.md#why).\n",
  );
  expect(answer).toMatchObject({ notes: 'Note.', followUps: [{ keywords: ['less', '小于'] }] });
  expect(notesHtml(answer)).toMatch(/id="isnt-1-2".*1 &lt; 2.*href="terms.html#why"/s);
});

test.each([
  ['## Why\n\nSo.', 'mine.md, at "## Why": expected a question mark'],
  ['## Why?\n<!-- keywords: so -->', 'and an answer'],
  ['## Why?\nSo.\n'.repeat(2), 'twice'],
  ['## Why?\nSo.\n'.repeat(5), 'at most 4 follow-up questions, found 5'],
])('the follow-up %j is refused', (text, message) => {
  expect(() => endingWith(text)).toThrow(message);
});

test('a file from Windows is read', () => {
  expect(parsed(`\ufeff${MODEL.replaceAll('\n', ' \r\n')}`)).toEqual(parsed(MODEL));
});

test.each([
  ['lesson:', 'lessons:', 'mine.md:4: expected "name: value"'],
  [/lesson:.*\n/, '', 'mine.md:1: the field "lesson" is missing'],
  ['```raft', '```', 'and a raft block'],
  ['related: ', 'related: paxos, ', 'mine.md:3: there is no answer "paxos"'],
  [/scenario:.*/, 'scenario: paxos', 'mine.md:5: there is no scenario "paxos"'],
])('a mistake in %s is reported with its file', (right, wrong, message) => {
  expect(() => linksOfAnswers([...answers, parsed(MODEL.replace(right, wrong))], RULES, null)).toThrow(
    message,
  );
});
