// The form of the answers. crates/raft-session/tests/answers.rs plays their stories, and site.long.test.mjs follows their links.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RULES } from '../../www/generated/rules.ts';
import { RULES_WITHOUT_CHALLENGE } from '../../www/tools/break/solution.ts';
import { linksOfAnswers } from '../site/answer-links.mjs';
import { notesHtml } from '../site/answer-prose.mjs';
import { parseAnswer, readAnswers } from '../site/answers.mjs';
import { indexHtml } from '../site/question-index.mjs';

const answers = readAnswers();
const MODEL = readFileSync('questions/up-to-date-vote.md', 'utf8');
const parsed = (markdown) => parseAnswer(markdown, 'mine', { slug: 'elections', title: 'Elections' });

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

const PINNED_CODE = /^https:\/\/github\.com\/[^/]+\/[^/]+\/blob\/(v?\d+\.\d+\.\d+|[\da-f]{40})\//;
const VERSIONED_MANUAL = /^https:\/\/(?!github\.com\/)[^#?]+\/v?\d+\.\d+(\.(\d+|x))?\//;
const BUG_REPORT = /^https:\/\/github\.com\/[^/]+\/[^/]+\/(issues|pull)\/\d+$/;
/** Recovery guides and errata, where the reader needs the latest text. */
const UNVERSIONED = [
  'https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage',
  'https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum',
  'https://github.com/ongardie/dissertation#updates-and-errata',
];
const PAPER_NAMES =
  /`(votedFor|currentTerm|commitIndex|matchIndex|nextIndex|lastApplied|prevLogIndex[^`]*)`/g;

const isPinned = (url) => PINNED_CODE.test(url) || VERSIONED_MANUAL.test(url);

/** How a paragraph, list item or table row breaks the rules under "Real systems" in questions/README.md, or null. */
function sourceMistake(block) {
  const urls = block.match(/https?:\/\/[^\s)]+/g) ?? [];
  for (const url of urls) {
    if (!isPinned(url) && !BUG_REPORT.test(url) && !UNVERSIONED.includes(url)) return 'a link has no version';
  }
  if (!REAL_SYSTEM.test(block)) return null;
  if (urls.length === 0) return 'a system is named without a source';
  const namesIdentifier = block.replace(PAPER_NAMES, '').includes('`');
  if (namesIdentifier && !urls.some(isPinned)) return 'an identifier has no source at a version';
  return null;
}

test('what the answers say about real systems links to a source at a version', () => {
  for (const { slug } of answers) {
    const text = readFileSync(`questions/${slug}.md`, 'utf8').replace(/^(#|(<!-- )?keywords:).*/gm, '');
    for (const block of text.split(/\n(?=[\n*|])/))
      expect.soft(sourceMistake(block), `${slug}.md: ${block}`).toBeNull();
  }
});

test.each([
  ['[Code](https://github.com/etcd-io/raft/blob/main/raft.go)', 'no version'],
  ['[Code](https://github.com/etcd-io/website/blob/main/docs/v3.6/faq.md)', 'no version'],
  ['[Notes](https://github.com/etcd-io/raft#implementation-notes)', 'no version'],
  ['[Manual](https://docs.rs/raft/latest/raft/)', 'no version'],
  ['Consul forwards writes.', 'without a source'],
  ['etcd has [`Applied`](https://github.com/etcd-io/raft/issues/1).', 'an identifier'],
])('the source of %j is not enough', (block, mistake) => {
  expect(sourceMistake(block)).toContain(mistake);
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

test('an answer links only to a challenge that exists', () => {
  const links = linksOfAnswers(answers, RULES, null);
  const offersChallenge = (rule) => links.get(rule)[2].links.some(({ url }) => url?.endsWith('&challenge'));
  expect(offersChallenge('up-to-date-vote')).toBe(true);
  expect(RULES_WITHOUT_CHALLENGE.filter(offersChallenge)).toEqual([]);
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
