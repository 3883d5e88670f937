// @vitest-environment happy-dom
// A run that is played move by move: its story, the way back to the stage, and its damaged links.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { editScenario, openSession, parseScenario } from '../../../../base/engine/engine.ts';
import { WORDING } from '../../../../features/figures/pictures/load.ts';
import { shownVariationText } from '../../../../features/what-if/playable-moves.ts';
import { storyOfRun } from '../../../../features/what-if/run-to-story.ts';
import { runOfStory } from '../../../../features/what-if/story-to-run.ts';
import { TEXTS } from '../../../../run/scenario/catalog-files.ts';
import { FRESH_RUN } from '../../../../run/scenario/fresh-run.ts';
import { LinkMaker, openLink } from '../../../../run/scenario/links.ts';
import { OWN_CASE_URL } from '../../../../run/scenario/own-case-url.mjs';
import { nextMovesAt } from '../../../../stage/moves/offers/next-moves.ts';
import { MoveWording } from '../../../../stage/moves/offers/wording.ts';
import { movesOf } from '../../../../stage/moves/run-moves.ts';
import { withTypedMoves } from '../../../../stage/moves/typed/append.ts';
import { lineOf, type Move, readMove } from '../../../../stage/moves/typed/kinds.ts';
import { withDefaults } from '../../../../stage/scene/scene.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../../drawn-page.ts';
import { ENGINE } from '../../../engine.ts';
import { picker, sample } from '../../../sample.ts';

beforeAll(loadPage);

const NEW_CLUSTER = 'raft 1\nleader S1\nstart\nmove-by-move';
const TIMED = `${FRESH_RUN}@200ms crash S3\n@900ms move-by-move`;
const ENGLISH = { lang: null, names: null };

const played = (start: string, moves: string): string =>
  withTypedMoves(
    start,
    moves.split('; ').map((one) => readMove(one.split(' ')) as Move),
  );
const typedMoves = (text: string) =>
  parseScenario(text).fork?.moves.map(({ words }) => words.join(' ')) ?? [];
const untitled = (text: string): string => editScenario(text, { title: '' });
const linkOf = async (text: string): Promise<string> =>
  `#${await new LinkMaker(ENGINE).make({ text }, { view: 'stage' }, false)}`;
const captions = ({ root }: DrawnPage) =>
  Array.from(
    root.querySelectorAll('.story-body .story-caption, .finding-sentence'),
    (one) => one.textContent,
  );

async function visit(link: string): Promise<DrawnPage> {
  const page = await drawnPage(link.slice(link.indexOf('#')));
  await page.settle(); // the moves load when they are first drawn
  return page;
}

async function continued(story: DrawnPage): Promise<DrawnPage> {
  const assign = vi.spyOn(location, 'assign').mockImplementation(() => {});
  onTestFinished(() => assign.mockRestore());
  await story.click('Continue on the stage');
  return visit(String(await vi.waitUntil(() => assign.mock.lastCall?.[0], { timeout: 30_000, interval: 1 })));
}

test.each([
  [NEW_CLUSTER, [/^S1 leads a cluster of 5 servers. They run Raft as in the paper/]],
  [TIMED, [/^S3 leads a cluster of 5/, /^Crash the leader, S3. S\d takes over/]],
])('Share sends a story, which continues on the stage as the same run: %#', async (start, past) => {
  const text = played(start, 'joinLearner S6; write C2 x=2; crash S6; run 1500ms');
  const story = await visit(await (await visit(await linkOf(text))).share());
  expect(story.refusals).toEqual([]);
  // The answer comes first, and the last panel does not repeat it.
  expect(captions(story)).toEqual(
    [/^After 1.5s, S\d still leads/, ...past, /S6/, /x=2/, /^S6 crashes\.$/].map((one) =>
      expect.stringMatching(one),
    ),
  );
  const stage = await continued(story);
  expect(untitled(stage.session().text())).toBe(untitled(text));
  expect(stage.state().scene).toMatchObject({
    view: 'stage',
    playing: false,
    atUs: parseScenario(text).endUs,
  });
});

test('Your own case has its moves, its analysis and its story in Chinese', async () => {
  const page = await visit(`${OWN_CASE_URL.replace('/view', '/move+crash+S1/crash+S1/view')}/lang=zh`);
  for (const part of ['.move-slots', '.analysis-text', '.move-title'])
    expect(page.root.querySelector(part)?.textContent, part).toMatch(/\p{sc=Han}/u);
  expect(captions(await visit(await page.share()))[1]).toContain('集群有 5 个节点');
});

test('in Chinese, the timed moves are translated too', async () => {
  await WORDING.load();
  const story = storyOfRun(openSession(played(TIMED, 'restart S3')), { lang: 'zh', names: null });
  expect(story).toMatchObject({ text: expect.stringMatching(/title 如果.*say "集群有 5 个节点，S3 是/s) });
  expect(JSON.stringify(story)).not.toMatch(/takes over|the leader/);
});

test.each([
  ['needs at least one move', () => NEW_CLUSTER],
  ['too long', () => played(NEW_CLUSTER, Array(13).fill('pause S2; resume S2').join('; '))],
  ['cannot be retold', () => played('raft 1\n@0 steer\n@1ms steer off\n@1s move-by-move', 'crash S1')],
])('Share sends the stage, and says why: %s', async (reason, text) => {
  const page = await visit(`${await linkOf(text())}/asked=Why`);
  expect(await page.share()).toContain('/view=stage');
  await page.click('Share');
  expect(page.root.querySelector('.share-main p')?.textContent).toContain(reason);
});

test('random moves in the built-in scenarios make stories that keep them', () => {
  const pick = picker(1);
  const wording = new MoveWording(withDefaults({}), new Map());
  const results: string[] = [];
  for (const source of sample(Object.values(TEXTS), 8)) {
    const session = openSession(source);
    onTestFinished(() => session.free());
    session.seek(Math.min(session.scenario().endUs, pick([83_000, 412_000, 1_207_000])));
    if (session.forkRefusal() || session.scenario().servers > 9) continue;
    let text = session.forkedText();
    for (let n = 0; n < 3; n++) text = withTypedMoves(text, [pick(nextMovesAt(text, wording).offers).move]);
    const story = storyOfRun(openSession(text), ENGLISH);
    results.push('text' in story ? 'story' : story.obstacle);
    if (!('text' in story)) continue;
    const back = runOfStory(story.text, 1);
    expect(typedMoves(back)).toEqual(typedMoves(text));
    expect(movesOf(parseScenario(back)).moves).toHaveLength(movesOf(parseScenario(text)).moves.length);
  }
  expect(results.filter((one) => one === 'story').length).toBeGreaterThan(0.7 * results.length);
});

const { ownCases } = JSON.parse(readFileSync('www/test/stored/aa6ae68.json', 'utf8')).visit;

test.each<{ link: string }>(ownCases)('a released case continues on the stage: %#', async ({ link }) => {
  const stage = await continued(await visit(link));
  expect(stage.refusals).toEqual([]);
  expect(typedMoves(stage.session().text()).join()).toMatch(/^\w+ S1.S2,write C1 x=1,run \d+ms,crash S3$/);
  expect(stage.root.querySelector('.stage-flow')?.textContent.replace(/\s+/g, ' ')).toMatch(
    /Split off B and the leader, A.*Write x=1/,
  );
  expect(stage.root.querySelector('.stage-cluster')?.textContent).toContain('Ann');
});

test('each released kind of move is recognised by its steps', async () => {
  for (const { key, release, link, line } of JSON.parse(
    readFileSync('www/test/released-moves.json', 'utf8'),
  )) {
    if (!['0.10.0', '0.11.0'].includes(release)) continue;
    const opened = await openLink(ENGINE, link);
    const story = shownVariationText(opened?.text ?? '', opened?.notes.variations ?? null) ?? '';
    const move = readMove(typedMoves(runOfStory(story, 1)).at(-1)?.split(' ') ?? []);
    expect(move && lineOf(move), key).toBe(line);
    if (['add', 'join', 'regroup'].includes(key)) expect(move?.[0]).toBe(key);
  }
});

// A sweep opens the page once for each character of the moves.
test('a link that is cut anywhere in its moves keeps the whole ones, and says so', {
  timeout: 600_000,
}, async () => {
  const moves = ['write C1 x=12', 'crashAll S4.S5', 'joinLearner S6', 'run 1500ms'];
  const text = played(TIMED, moves.join('; '));
  const link = await linkOf(text);
  const ends = ['put+x=12', 'crash+S4+S5', 'learner+S6', 'wait+1500ms'].map(
    (end) => link.indexOf(end) + end.length,
  );
  const first = link.indexOf('/move+');
  const lengths = Array.from({ length: link.indexOf('/view') - first }, (_, i) => first + i);
  for (const length of [link.indexOf('+S5/'), ...sample(lengths, 16)]) {
    const page = await visit(link.slice(0, length));
    const kept = ends.filter((end) => end <= length).length;
    expect(typedMoves(page.session().text()), link.slice(first, length)).toEqual(moves.slice(0, kept));
    expect(page.notice()).toBe(`This link was cut off at move ${kept + 2}. Everything before that is shown.`);
    expect(page.state().scene.view).toBe('stage');
  }
});

test('a compressed link that is cut keeps its first moves', async () => {
  const moves = Array.from({ length: 50 }, (_, i) => `write C1 x=${i}`);
  const link = await linkOf(played(NEW_CLUSTER, moves.join('; ')));
  expect(link).toContain('deflate=');
  const page = await visit(link.slice(0, -150));
  expect(page.notice()).toMatch(/cut off at move \d\d/);
  expect(typedMoves(page.session().text()).slice(0, 9)).toEqual(moves.slice(0, 9));
});

test.each([
  ['/move+crash+S3/try+crush+S3/move+heal/heal', 'This link is damaged at move 2.', 1],
  ['/mve+crash+S3/try+crash+S3', 'This link is damaged at move 2.', 1],
  ['/move+heal/try+heal'.repeat(300), 'This run is too long from move 249 on.', 248],
])('a damaged or overlong link keeps the moves before: %#', async (rest, notice, count) => {
  const page = await visit(
    `${ENGINE.linkOf(played(NEW_CLUSTER, 'crash S2')).replace(/^#?/, '#')}${rest}/view=stage`,
  );
  expect(page.notice()).toContain(notice);
  expect(typedMoves(page.session().text())).toHaveLength(count);
});
