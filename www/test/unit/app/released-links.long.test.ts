// @vitest-environment happy-dom
// The links that releases 0.11.0 to 0.15.0 made on the stage, in *Your own case* and in puzzles. `stored/record-visit.mjs` recorded them in those releases.

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { resultName, stagePuzzle } from '../../../features/puzzles/standing.ts';
import { solvedPuzzles } from '../../../features/puzzles/storage/solved.ts';
import { openLink } from '../../../run/scenario/links.ts';
import { variationsOf } from '../../../stage/state/history/history.ts';
import { element, opened } from '../../drawn-figure.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';

beforeAll(loadPage);

const visitOf = (commit: string) => JSON.parse(readFileSync(`www/test/stored/${commit}.json`, 'utf8')).visit;
const visit = visitOf('aa6ae68');
const visit12 = visitOf('2017820');
const visit13 = visitOf('77d217a');
const visit14 = visitOf('136a96e');
const visit15 = visitOf('613de0f');

const labelsOf = (root: Element, selector: string): (string | null)[] =>
  Array.from(root.querySelectorAll(selector), (element) => element.getAttribute('aria-label'));

async function expectWholeAndSameRun(link: string): Promise<void> {
  const opened = await openLink(ENGINE, link);
  expect(opened).toMatchObject({ isWhole: true, notes: { rest: expect.any(String) } });
  const session = ENGINE.open(opened?.text ?? '');
  onTestFinished(() => session.free());
  session.seek(session.scenario().endUs);
  expect(session.fingerprint().slice(0, 8)).toBe(opened?.notes.is);
}

test.each([
  ...Object.values<{ link: string; servers: string[] }>(visit.stage),
  ...Object.values<{ link: string; servers: string[] }>(visit12.stage),
  ...Object.values<{ link: string; servers: string[] }>(visit13.stage),
  ...Object.values<{ link: string; servers: string[] }>(visit14.stage),
  ...Object.values<{ link: string; servers: string[] }>(visit15.stage),
])('a link of split, write and heal shows the same run: %#', async ({ link, servers }) => {
  await expectWholeAndSameRun(link);
  const page = await drawnPage(link);
  expect(page.notice()).toBeNull();
  expect(labelsOf(page.root, 'svg.cluster .server')).toEqual(servers);
  const place = /\/(at|select|watched)=[^/]+/g;
  expect((await page.url()).match(place)).toEqual(link.match(place));
});

// Generated captions may be reworded, so only the pictures are compared.
test.each<{ link: string; panels: { picture: string }[] }>([
  ...visit.ownCases,
  ...visit.variations,
  ...visit12.ownCases,
  ...visit12.variations,
  ...visit13.ownCases,
  ...visit13.variations,
  ...visit14.variations,
  ...visit15.variations,
])('a link with moves shows the same pictures: %#', async ({ link, panels }) => {
  await expectWholeAndSameRun(link);
  const page = await drawnPage(link);
  do await page.settle();
  while (page.root.querySelector('[aria-busy]'));
  expect(page.notice()).toBeNull();
  const shown = Array.from(
    page.root.querySelectorAll('.story-panel'),
    (panel) => labelsOf(panel, '[role=img]')[0],
  );
  expect(shown).toEqual(panels.map(({ picture }) => picture));
});

/** Opens a link whose run is unchanged, and waits for the parts that load when they are first drawn. */
async function openedUnchanged(link: string): Promise<DrawnPage> {
  await expectWholeAndSameRun(link);
  const page = await drawnPage(link);
  await page.settle();
  expect(page.notice()).toBeNull();
  return page;
}

const { moveByMove, answers } = visit12;
const OWN_MOVES = ['writeReachingOne C1 x=1 S1 S2', 'crash S1', 'run 1500ms'];
const LATER_MOVES = ['crash S1', 'run 1500ms'];

test.each([
  ['Your own case', moveByMove.link, OWN_MOVES],
  ['its story', moveByMove.story, OWN_MOVES],
  ['a timed run', answers.forked, LATER_MOVES],
  ['its story with a question', answers.story, LATER_MOVES],
  ['a story with a brief answer', visit13.briefCase.stories[0].link, OWN_MOVES],
  ['a timed run with a brief answer', visit13.answers.story, LATER_MOVES],
  ['Your own case of 0.14.0', visit14.moveByMove.link, OWN_MOVES],
  ['its story that begins with a moment', visit14.moveByMove.story, OWN_MOVES],
  ['a timed run of 0.14.0', visit14.timedRuns.forked, LATER_MOVES],
  ['Your own case of 0.15.0', visit15.moveByMove.link, OWN_MOVES],
  ['a timed run of 0.15.0', visit15.timedRuns.forked, LATER_MOVES],
])('a link that was played move by move keeps its moves: %s', async (_, link, moves) => {
  const page = await openedUnchanged(link);
  const { fork } = page.session().scenario();
  expect(fork?.moves.map(({ words }) => words.join(' '))).toEqual(moves);
});

test('a link to Your own case shows the same servers, with Move by move on', async () => {
  const page = await openedUnchanged(moveByMove.link);
  expect(labelsOf(page.root, 'svg.cluster .server')).toEqual(moveByMove.servers);
  expect(page.root.querySelector('.move-switch')?.getAttribute('aria-checked')).toBe('true');
});

const linesIn = (root: Element, selector: string): (string | null)[] =>
  Array.from(root.querySelectorAll(selector), (line) => line.getAttribute('data-line'));

// A link stores no words of the analysis, so only the choice of lines is compared.
test.each([
  ['a story', answers.story, '.story-answer .finding'],
  ['the stage', answers.stage, '.shared-answer .finding'],
])('a shared question keeps the lines of its answer: %s', async (_, link, selector) => {
  const page = await openedUnchanged(link);
  expect(page.root.textContent).toContain(answers.question);
  expect(linesIn(page.root, selector)).toEqual(['cluster', 'leader']);
});

test('a shared answer keeps its time', async () => {
  const page = await openedUnchanged(answers.stage);
  expect(page.root.querySelector('.shared-question small')?.textContent).toMatch(/at 250\sms/);
});

test.each([answers, visit14.timedRuns])('a link keeps the line whose reasons are open: %#', async (links) => {
  const page = await openedUnchanged(links.withReasons);
  expect(linesIn(page.root, '.analysis-line[aria-expanded=true]')).toEqual(['leader']);
});

test.each([
  ['its element', () => opened(element(answers.embed.replace(/<\/?div>|<script.*/g, '')))],
  ['its link', () => openedUnchanged(/href="[^#]*(.*?)"/.exec(answers.embed)?.[1] ?? '')],
])('the embed of a run keeps its answer, and replays the run: %s', async (_, open) => {
  const embed = await open();
  expect(embed.refusals).toEqual([]);
  expect(embed.scene()).toMatchObject({
    asked: answers.question,
    answers: ['cluster', 'leader'],
    answeredUs: 250_000,
    atUs: 250_000,
  });
  await embed.click('Play');
  expect(embed.scene().atUs).toBe(199_000);
});

const { briefCase } = visit13;

// The words of a brief answer come from the run, and may be corrected.
test.each<{ link: string; lines: string[]; deciding: string; picture: string }>(briefCase.stories)(
  'a shared case keeps its brief answer, its sentence and its deciding panel $deciding',
  async ({ link, lines, deciding, picture }) => {
    const page = await openedUnchanged(link);
    while (page.root.querySelector('[aria-busy]')) await page.settle();
    expect(page.scene()).toMatchObject({ asked: briefCase.question, isBrief: true });
    expect(linesIn(page.root, '.story-answer .finding')).toEqual(lines);
    expect(page.root.querySelector('.finding-comment q')?.textContent).toBe(briefCase.comment);
    expect(page.root.querySelector('.story-deciding .story-number')?.textContent).toBe(deciding);
    expect(labelsOf(page.root, '.story-deciding [role=img]')[0]).toBe(picture);
  },
);

test('the code block of a shared case keeps the same', async () => {
  const text = briefCase.block.replace(/^```.*/gm, '').trim();
  const figure = await opened(element(`<raft-playground figure><pre>${text}</pre></raft-playground>`));
  expect(figure.refusals).toEqual([]);
  expect(figure.scene()).toMatchObject({
    asked: briefCase.question,
    answers: ['writes'],
    isBrief: true,
    deciding: 2,
    comment: briefCase.comment,
  });
});

test.each([
  ['its link', () => openedUnchanged(visit13.answers.stage)],
  ['its embed', () => opened(element(visit13.answers.embed.replace(/<\/?div>|<script.*/g, '')))],
])('a run from the stage keeps its brief answer and the time of that: %s', async (_, open) => {
  const page = await open();
  expect(page.refusals).toEqual([]);
  expect(page.scene()).toMatchObject({ answers: ['leader'], isBrief: true, answeredUs: 250_000 });
  expect(page.root.textContent).toContain(visit13.answers.question);
});

/** The variations in the order in which they were made, each with its name and its last lines. */
const variationsIn = (page: DrawnPage, lines: number) =>
  variationsOf(page.state().history.present)
    .toSorted((a, b) => a.id - b.id)
    .map(({ name, text }) => [name, ...text.trim().replace(/ +/g, ' ').split('\n').slice(-lines)]);

const OTHER_VARIATIONS = [
  [null, '@300ms C1 put x=2', '@600ms crash S1', '@900ms C1 put x=3'],
  ['S3/丙 (50%)', '@70ms C1 put x=1', '@300ms C1 put x=2', '@599999us crash S3'],
];

test.each([visit13, visit14, visit15])(
  'a link keeps its variations, in order and named: %#',
  async ({ history }) => {
    const page = await openedUnchanged(history.link);
    expect(labelsOf(page.root, 'svg.cluster .server')).toEqual(history.servers);
    expect(variationsIn(page, 3)).toEqual([
      ...OTHER_VARIATIONS,
      ['Early_2.0', '@0ms timeout S2', '@70ms C1 put x=1', '@299999us crash S4'],
    ]);
  },
);

test.each([visit13, visit14, visit15])(
  'a link keeps a variation with typed moves: %#',
  async ({ variedOwnCase }) => {
    const page = await openedUnchanged(variedOwnCase);
    expect(variationsIn(page, 4)).toEqual([
      [null, 'move crash S1', 'try crash S1', 'move run 1500ms', 'wait 1500ms'],
      [null, `move ${OWN_MOVES[0]}`, 'try put x=1 via S1 to S2', 'move run 1500ms', 'wait 1500ms'],
    ]);
  },
);

test.each([visit13, visit14, visit15])(
  'a link to Present waits, and has its variations: %#',
  async ({ history }) => {
    const page = await openedUnchanged(history.presented);
    expect(page.root.querySelector('.present-move')).not.toBeNull();
    expect(page.scene()).toMatchObject({ isPresenting: true, playing: false, atUs: 299_000 });
    expect(variationsIn(page, 3).slice(0, -1)).toEqual(OTHER_VARIATIONS);
  },
);

const embedded = (html: string) => opened(element(html.replace(/<\/?div>|<script.*/g, '')));
const inBlock = (block: string) =>
  opened(
    element(`<raft-playground figure><pre>${block.replace(/^```.*/gm, '').trim()}</pre></raft-playground>`),
  );

interface SharedMoment {
  readonly form: 'story' | 'stage' | 'embed' | 'block';
  readonly isAsked: boolean;
  readonly text: string;
  readonly picture?: string;
}

const OPENERS = { story: openedUnchanged, stage: openedUnchanged, embed: embedded, block: inBlock };

const TIMED_MOMENT = { run: 'timed', atUs: 700_000, steps: /C1 put x=1 via S1.*@200ms +crash S1/s };
const STEPS_MOMENT = {
  run: 'steps',
  atUs: 134_003,
  steps: /put x=1 via S1 to S2.*try crash S1.*wait 1500ms/s,
};

// The page's own sentence and rule come from the run, and may be corrected.
describe.each([
  { release: '0.14.0', moments: visit14.moments, ...TIMED_MOMENT },
  { release: '0.14.0', moments: visit14.moments, ...STEPS_MOMENT },
  { release: '0.15.0', moments: visit15.moments, ...TIMED_MOMENT },
  { release: '0.15.0', moments: visit15.moments, ...STEPS_MOMENT },
])('a moment of release $release ($run)', ({ release, moments, run, atUs, steps }) => {
  test.each<SharedMoment>(moments[run].shared)(
    'opens as $form, with a question: $isAsked',
    async ({ form, isAsked, text, picture }) => {
      const page = await OPENERS[form](text);
      while (page.root.querySelector('.story-body[aria-busy]')) await page.settle();
      expect([page.refusals, page.notice()]).toEqual([[], null]);
      expect(page.text()).toMatch(steps);
      if (form === 'story') expect(labelsOf(page.root, '.story-deciding [role=img]')[0]).toBe(picture);
      else expect(page.scene()).toMatchObject({ atUs, playing: false, isPlayable: form !== 'stage' });
      if (form === 'stage') expect(labelsOf(page.root, 'svg.cluster .server')).toEqual(moments[run].servers);

      // In an embed, the answer is a picture.
      const said = [page.root.textContent, ...labelsOf(page.root, '.findings-picture')].join();
      for (const words of [moments.question, moments.comment])
        expect(said.includes(words), words).toBe(isAsked);
      expect(page.scene().answers).toEqual(isAsked ? ['cluster'] : null);
      // Since 0.15.0, the stage points at a moment only if that has a rule.
      const isPointed = form === 'story' || run === 'timed' || release === '0.14.0';
      if (isAsked)
        expect(page.scene()).toMatchObject({ isPointed, answeredUs: form === 'story' ? null : atUs });
    },
  );
});

test.each<{ tab: string; link: string }>(visit14.drawer)(
  'a link opens the drawer at $tab',
  async ({ tab, link }) => {
    const page = await openedUnchanged(link);
    expect(page.root.querySelector('.drawer [role=tab][aria-selected=true]')?.textContent).toContain(tab);
    expect(page.scene().atUs).toBe(700_000);
  },
);

test('a link of a Chinese page has its run, and a Chinese question its story', async () => {
  const { link, story, question } = visit14.language;
  expect((await openedUnchanged(link)).scene().atUs).toBe(700_000);
  const page = await openedUnchanged(story);
  expect(page.scene()).toMatchObject({ lang: 'zh', asked: question, deciding: 2 });
  expect(page.root.querySelector('.story-page[lang=zh] h1')?.textContent).toBe(question);
});

describe.each([
  ['0.14.0', visit14.puzzles, 'elect C by D E; replicate via C'],
  ['0.15.0', visit15.puzzles, null], // the link to an author's own puzzle now leaves out the solution
])('a puzzle of release %s', (_, puzzles, ownSolution) => {
  const cardOf = ({ root }: DrawnPage): string => root.querySelector('.task-card')?.textContent ?? '';

  describe.each([
    { name: 'builtIn', task: 'Get it out of every log', verdict: /Solved in 2 moves.*you had help/s },
    { name: 'own', task: 'Only A and B have x=1.', verdict: /Solved in 2 moves(?!.*you had help)/s },
    { name: 'impossible', task: 'C1 was told that x=1', verdict: /it cannot be done.*does not vote/s },
  ])('$name', ({ name, task, verdict }) => {
    const links = puzzles[name];

    test.each(['link', 'homework'])('opens unsolved: %s', async (kind) => {
      onTestFinished(() => localStorage.clear());
      const page = await openedUnchanged(links[kind]);
      expect(cardOf(page)).toContain(task);
      expect(cardOf(page)).not.toMatch(/Undo|Start over/);
      await page.click('Hint');
      expect(cardOf(page).includes('Show a solution')).toBe(
        kind === 'link' && (name !== 'own' || ownSolution !== null),
      );
    });

    test.each(['answered', 'handedIn'])('has its answer and its ID: %s', async (kind) => {
      const page = await openedUnchanged(links[kind]);
      const card = cardOf(page);
      expect(card).toMatch(verdict);
      await page.press('s');
      await page.settle();
      expect(page.root.querySelector('.share .task-code')?.textContent).toContain(links.id);
      expect(card.includes('Right, it cannot be done')).toBe(name === 'impossible' && kind === 'answered');
    });
  });

  test('is whole in a post', async () => {
    const page = await embedded(puzzles.embed);
    const { task, goal, allow, clue, solve, point } = (await openedUnchanged(puzzles.own.link)).scene();
    expect([page.refusals, solve]).toEqual([[], ownSolution]);
    expect(page.scene()).toMatchObject({ task, goal, allow, clue, solve, point });
    expect(cardOf(page)).toContain(task);
  });

  test('stays solved, under its name or its ID', async () => {
    for (const [key, text] of Object.entries<string>(puzzles.localStorage)) localStorage.setItem(key, text);
    onTestFinished(() => localStorage.clear());
    const results = [];
    for (const link of [
      puzzles.builtIn.link,
      puzzles.builtIn.homework,
      puzzles.own.link,
      puzzles.impossible.link,
    ]) {
      const { found } = stagePuzzle((await openedUnchanged(link)).state());
      results.push(found && solvedPuzzles().get(resultName(found)));
    }
    expect(results).toEqual(['helped', 'helped', 'unaided', 'unaided']);
  });
});

async function expectMadeWith(link: string, release: string): Promise<void> {
  const page = await drawnPage(link);
  await expect
    .poll(page.notice, { timeout: 30_000 })
    .toContain(`This link was made with release ${release}.`);
}

test('a link whose refusal of an old term has changed names release 0.11.0', async () => {
  await expectMadeWith(visit.linkWithOldTerm, '0.11.0');
});

const OTHER_RUN = '#raft+1/by=0.11.0/is=00000000';

test.each([
  ['a selection in the flow', visit.stage.message.link.replace(/.*is=\w+/, OTHER_RUN)],
  ['a case', visit.ownCases[0].link.replace(/.*is=\w+/, OTHER_RUN)],
  ['a shared case', visit.ownCases[1].link.replace(/.*is=\w+/, OTHER_RUN)],
  ['a built-in scenario', `${OTHER_RUN}/scenario=first-value/play=0`],
  ['a figure', `${OTHER_RUN}/servers+3/leader+S1/figure=1`],
  ['Ask the logs', `?logs${OTHER_RUN}/servers+3/leader+S1`],
])('a link to %s names its release if the run differs', async (_, link) => {
  await expectMadeWith(link, '0.11.0');
});

test.each([
  ['typed moves', '0.12.0', moveByMove.link],
  ['a story with a question', '0.12.0', answers.story],
  ['a shared answer', '0.12.0', answers.stage],
  ['variations', '0.13.0', visit13.history.link],
  ['a talk', '0.13.0', visit13.history.presented],
  ['a brief answer', '0.13.0', briefCase.stories[0].link],
])('a link to %s names release %s if the run differs', async (_, release, recorded) => {
  const link = recorded.replace(/is=\w+/, 'is=00000000');
  await expectMadeWith(link, release);
});
