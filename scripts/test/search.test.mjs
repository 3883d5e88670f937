// How the website's search reads and ranks a query. site.long.test.mjs searches the built website.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { statusOf } from '../../www/site/search/results.ts';
import { SiteSearch } from '../../www/site/search/site-search.ts';
import { readAnswers } from '../site/answers.mjs';
import { answerEntries } from '../site/search-index.mjs';

const answers = new SiteSearch();
for (const entry of answerEntries()) answers.add('answers', entry);

const slugsFor = (query) => answers.find(query).groups[0]?.results.map(({ entry }) => entry.name) ?? [];

// asked.tsv has model-labelled rewordings of public questions. Its first column credits their sources.
test('for 85 % of the questions that people have asked, the answer is among the first three', () => {
  const [, ...lines] = readFileSync('scripts/test/asked.tsv', 'utf8').trim().split('\n');
  const rows = lines.map((line) => line.split('\t')).filter(([, , slug]) => slug !== 'none');
  const missed = rows.filter(([, query, slug]) => !slugsFor(query).slice(0, 3).includes(slug));
  expect(missed.length / rows.length, missed.join('\n')).toBeLessThanOrEqual(0.15);
});

test.each([
  ['split brain', 'partition'],
  ['脑裂', 'partition'],
  ['Figure 8', 'own-term-commit'],
  ['votedFor', 'durable-vote'],
  ['snapshot', 'snapshots'],
  ["why three nodes, isn't two enough", 'cluster-size'],
  ['what happens when the vote is 50:50', 'split-vote'],
])('%s finds %s first', (query, slug) => expect(slugsFor(query)[0]).toBe(slug));

/** The texts that a query finds among these. */
function found(query, texts) {
  const search = new SiteSearch();
  for (const text of texts) search.add('manual', { url: text, title: '', passages: [{ text }] });
  return search.find(query).groups.flatMap(({ results }) => results.map(({ url }) => url));
}

test.each([
  ['key', 'Keyboard'],
  ['play', 'playground'],
  ['retries', 'retry'],
  ['prevote', 'pre-vote'],
  ['pre-vote', 'PreVote'],
  ['matchIndex', 'match_index'],
  ['tie breaker', 'tiebreaker'],
  ['tiebreaker', 'tie-breaker'],
  ['fail-over', 'failover'],
])('a search for %s finds %s, even if another section has the word as typed', (query, text) => {
  expect(found(query, [query, text, 'other']).sort()).toEqual([query, text].sort());
});

test.each(['脑裂', '脑', 'raft如何避免脑裂问题？'])('%s matches a Chinese term as a substring', (query) => {
  expect(found(query, ['集群脑裂', '选票分裂'])).toEqual(['集群脑裂']);
});

test('a follow-up question is listed under its own heading, with its text and its anchor', () => {
  for (const { slug, followUps } of readAnswers()) {
    for (const { title, anchor, text } of followUps) {
      const [{ url, entry, excerpt }] = answers.find(title).groups[0].results;
      expect([url, entry.title]).toEqual([`questions/${slug}.html#${anchor}`, title]);
      expect(excerpt().join('')).toContain(/[\w ]{8,}/.exec(text)[0]);
    }
  }
});

test.each([
  ['5 nodes, leader and one follower are partitioned from the other three, what happens', 'partition'],
  ['5 nodes', 'cluster-size'],
])('a number of servers decides only if nothing else does: %s', (query, slug) => {
  expect(slugsFor(query)[0]).toBe(slug);
});

test.each([
  ['What if…?', 'named'],
  ['own case', 'named'],
  ['what if the leader crashes', 'described'],
  ['seven nodes, leader in the minority', 'described'],
  ['5 个节点挂了 2 个', 'described'],
  ['split vote', null],
])('for “%s”, Your own case is %s', (query, ownCase) => {
  expect(answers.find(query).ownCase).toBe(ownCase);
});

test('results that leave most of a query out are weak, and name what no text has', () => {
  for (const query of ['snap', 'split brain', 'when should I take a snapshot'])
    expect(answers.find(query).isWeak, query).toBe(false);
  expect(answers.find('split brain among zebras and giraffes')).toMatchObject({
    isWeak: true,
    ownCase: 'described',
  });
  expect(answers.find('raft 量子纠缠问题怎么解决')).toMatchObject({ groups: [], unknown: ['量子纠缠'] });
});

test.each([
  ['restarting one follower causes an election', 'pre-vote'],
  ['leader freezes after confirming leadership, then answers the read', 'overlapping-read'],
  ['tie breaker', 'cluster-size'],
  ['should I not use floats with Raft', 'apply-fails'],
  ['can UDP be used', 'reordered-replies'],
  ['其它节点无法再拉起来时，可以使 1 个节点直接成为 leader 吗', 'disaster-recovery'],
  ['does the leader need to fsync before committing', 'synced-own-copy'],
])('the wording of an asker finds the answer: %s', (query, slug) => {
  expect(slugsFor(query)[0]).toBe(slug);
});

test('a compound matches whether it is split or joined, but short words are not joined', () => {
  expect(answers.find('bottle neck').unknown).toEqual([]);
  expect(slugsFor('live lock').slice(0, 3)).toContain('split-vote');
  expect(found('bottle neck', ['bottleneck', 'battle'])).toEqual(['bottleneck']);
  expect(found('pagecache', ['page cache', 'other'])).toEqual(['page cache']);
  expect(found('be long', ['belong', 'long'])).toEqual(['long']);
});

test.each([
  ['split brain', 'Results for “split brain”.'],
  ['zebras and giraffes vote', 'Results for “zebras and giraffes vote”. No page mentions “zebras”.'],
])('the heading for %s does not judge the results', (query, heading) => {
  expect(statusOf(query, answers.find(query), { state: 'complete' })).toBe(heading);
});
