// @vitest-environment happy-dom

// The stage shows what it says: the subjects of each step are in the spotlight, and each claim has its sign in the picture.

import { readFileSync } from 'node:fs';
import { render, type TemplateResult } from 'lit-html';
import { afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import type { AppAction } from '../../../app/state.ts';
import { LOADERS } from '../../../features/figures/pictures/load.ts';
import { LESSONS } from '../../../features/lessons/lesson.ts';
import { isRewoundAfter, type QuestionOption } from '../../../features/lessons/question.ts';
import type { Screen } from '../../../features/lessons/screen.ts';
import { lessonPictures } from '../../../features/lessons/view/pictures.ts';
import { type LessonView, lessonView } from '../../../features/lessons/view/view.ts';
import type { Frame } from '../../../generated/engine.ts';
import { parseCondition } from '../../../run/conditions/conditions.ts';
import { Since } from '../../../run/conditions/since.ts';
import { type Claim, hasRole } from '../../../run/explain/claims.ts';
import { FIRST_PICTURE_US } from '../../../run/explain/opening.ts';
import { wordCount } from '../../../run/explain/word-count.ts';
import { scenarioText } from '../../../run/scenario/catalog.ts';
import { choiceCommands, TIMEOUT_CHOICES } from '../../../run/scenario/timeout-choices.ts';
import { actionOf, isPossible, mainActions } from '../../../stage/panels/selection-actions.ts';
import { stage as stagePage } from '../../../stage/panels/stage/stage.ts';
import { advance } from '../../../stage/state/pace.ts';
import { sentenceOf } from '../../../stage/state/sentence.ts';
import { type ViewModel, ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { goToStep, type LessonPage, openLesson, resetBrowser, startLessons } from '../../lessons.ts';
import { sample } from '../../sample.ts';
import { scenarioTexts } from '../../scenarios.ts';
import { stage } from '../../stage.ts';
import { randomOf } from '../../truth/interventions.ts';
import { claimsWithoutSign, entryAt, figure, mismatches, namedClaims } from '../../truth/signs.ts';

beforeAll(startLessons);
beforeAll(() => Promise.all(Object.values(LOADERS).map((picture) => picture.load())));
// happy-dom caches queries in weak references, which are only freed between tasks.
afterEach(() => new Promise((done) => setImmediate(done)));

const OPENING = (await scenarioText('two-may-crash')) ?? '';
const FIVE_SERVERS = (await scenarioText('five-servers')) ?? '';

const resized = (page: [number, number], cluster: [number, number], logs: [number, number]): AppAction => {
  const size = ([width, height]: [number, number]) => ({ width, height });
  const layout = page[0] < 720 ? 'narrow' : 'wide';
  return { type: 'resized', layout, page: size(page), size: { cluster: size(cluster), logs: size(logs) } };
};
const LAPTOP = resized([1280, 668], [806, 460], [416, 460]);
const PHONE = resized([390, 792], [374, 370], [374, 140]);

const withoutGlides = (view: ViewModel): ViewModel => ({ ...view, ui: { ...view.ui, glides: false } });

const container = document.createElement('div');
function drawn(template: TemplateResult): Element {
  render(template, container);
  return container;
}

/** A stage that holds each step against its picture. */
function checkedStage(text: string, atUs: number, size: AppAction, onStep = (_picture: Element) => {}) {
  let checked = '';
  const page = stage(text, atUs, () => {
    const viewModel = withoutGlides(page.view());
    // Between two events only positions change.
    const moment = `${viewModel.frame.branch} ${viewModel.frame.seq} ${sentenceOf(viewModel).text}`;
    if (moment === checked) return;
    checked = moment;
    const picture = drawn(stagePage(viewModel, page.state(), () => {}));
    const where = `${page.sentence()} at ${viewModel.frame.atUs} µs of ${page.text().replaceAll(/\s*\n/g, '; ')}`;
    expect(mismatches(picture, sentenceOf(viewModel)), where).toEqual([]);
    onStep(picture);
  });
  page.dispatch(size);
  return page;
}

test('the story of a request that is sent twice is true in every frame, and soon comes to its point', async () => {
  const page = checkedStage((await scenarioText('once')) ?? '', 0, LAPTOP);
  page.dispatch({ type: 'playToggled' });
  const said = page.play(60).map(({ text }) => text);
  expect(said).toHaveLength(8);
  expect(said[6]).toContain('in the log twice');
});

describe.each([
  ['the opening', OPENING, FIRST_PICTURE_US, 'Now it is your turn.'],
  ['five-servers', FIVE_SERVERS, 0, 'Now crash the leader.'],
])('%s', (_, scenario, startUs, invitation) => {
  test('is true in every frame, and draws each thing from the step that names it, and not before', () => {
    const THINGS = {
      committed: '.log-legend',
      client: '.client',
      timer: '.timer',
      term: '.in-term',
      'asks for votes': '.server.candidate',
    };
    let heard = '';
    const page = checkedStage(scenario, startUs, LAPTOP, (picture) => {
      heard += page.sentence();
      const seen = Object.entries(THINGS).filter(([, selector]) => picture.querySelector(selector));
      for (const [word] of seen) expect(heard).toContain(word);
      const labels = [...picture.querySelectorAll('svg text')].map((one) => one.textContent);
      // The opening shows the logs from the start, so it names the no-op when it explains them.
      if (labels.join().includes('no-op') && heard.includes('log')) expect(heard).toContain('no-op');
      for (const word of ['client', 'timer', 'term'])
        expect(
          seen.some(([one]) => one === word),
          `${word} after ${heard}`,
        ).toBe(heard.includes(word));
    });
    page.dispatch({ type: 'playToggled' });
    const said = page.play(60);
    expect(said.at(-1)?.text).toContain(invitation);
  });

  test('takes about a minute, and leaves time to read each step', () => {
    const { steps = [], pace = [] } = stage(scenario, 0).view().narration ?? {};
    let seconds = 0;
    for (const { atUs, text, aside } of steps) {
      expect(advance(pace, 0, seconds - 0.01)).toBeLessThanOrEqual(atUs);
      seconds += (wordCount(`${text} ${aside ?? ''}`) * 60) / 200;
    }
    expect(advance(pace, 0, 65)).toBeGreaterThanOrEqual(steps.at(-1)?.atUs ?? Number.NaN);
  });

  test('gives way to the first command, and Undo brings it back', () => {
    const page = checkedStage(scenario, 0, LAPTOP);
    const first = page.sentence();
    expect(page.press('crash', 1)).toEqual(['S1 crashed. Four of five are left: still a majority.']);
    expect(figure(container, 'C1')).toBeDefined();
    page.dispatch({ type: 'undoRequested' });
    expect(page.sentence()).toBe(first);
  });
});

const SEEDS = Array.from(
  { length: process.env.SWEEP ? 4 * Number(process.env.SWEEP) : 1 },
  (_, seed) => seed,
);

test.each(SEEDS)(
  'random story %i with the controls shows what it says in every frame',
  { timeout: 0 },
  (seed) => {
    const random = randomOf(seed);
    const page = checkedStage(
      FIVE_SERVERS,
      random(3) === 0 ? random(1_200_000) : 1_200_000,
      seed % 2 === 0 ? LAPTOP : PHONE,
    );
    for (let clicks = 0; clicks < (process.env.SWEEP ? 7 : 3); clicks += 1) {
      // Some readers wait for the end, and some click again at once.
      const seconds = random(2) === 0 ? 25 : 1 + random(8);
      const possible = (['write', 'write', 'crash', 'restart', 'split', 'split', 'timeouts'] as const).filter(
        (name) => isPossible(mainActions(page.frame())[name]),
      );
      const name = possible[random(possible.length)] ?? 'write';
      const choice = TIMEOUT_CHOICES[random(TIMEOUT_CHOICES.length)];
      if (name === 'timeouts' && choice) {
        page.dispatch({ type: 'commandGiven', commands: choiceCommands(choice, page.view()), plays: true });
      } else page.dispatch(actionOf(mainActions(page.frame())[name]));
      const complete = page.play(seconds).slice(0, -1);
      expect(
        complete.filter(({ frames }) => frames < 10),
        `nothing flickers in ${page.text()}`,
      ).toEqual([]);
    }
  },
);

test.each(sample(scenarioTexts(), 32))(
  'in $name, each sentence is still true just before it goes',
  ({ text }) => {
    const page = stage(text, 0);
    page.dispatch(LAPTOP);
    while (page.view().narration?.isReading);
    for (const { atUs, untilUs, expiresUs = untilUs } of page.view().narration?.steps ?? []) {
      page.dispatch({ type: 'scrubbed', atUs: Math.max(atUs, Math.min(untilUs, expiresUs) - 1) });
      const viewModel = withoutGlides(page.view());
      const said = sentenceOf(viewModel);
      const picture = drawn(stagePage(viewModel, page.state(), () => {}));
      const claims = namedClaims(said, viewModel.ui.names);
      expect(claimsWithoutSign(picture, claims), `${said.text} at ${page.scene().atUs}`).toEqual([]);
    }
  },
);

test('the check finds a sentence that its picture does not show', () => {
  const page = checkedStage(FIVE_SERVERS, 639_000, LAPTOP);
  page.watch();
  const wrong = (text: string, ...claims: Claim[]) => mismatches(container, { text, claims });
  expect(wrong('x=11 is committed.')).toHaveLength(1);
  expect(wrong('S3 leads term 2.')).toHaveLength(1);
  expect(wrong('C1 is not marked.')).toHaveLength(1);
  expect(wrong('', { type: 'entry', names: ['S1'], index: 2, is: 'committed' })).toHaveLength(1);
  expect(wrong('', ...hasRole(['S1'], 'leader'))).toHaveLength(1);
});

/** What a clause of a lesson's condition claims. Clauses about times and past events claim nothing. */
function claimsOf(clause: string, { servers }: Frame): Claim[] {
  const [, some, word = '', values = '', on] = /^(some )?(\S+) ?(.*?)(?: ?\bon (.*))?$/.exec(clause) ?? [];
  const names = on?.split(' ') ?? servers.filter(({ up }) => up).map(({ id }) => id);
  const those = (holds: (server: Frame['servers'][number]) => boolean) =>
    servers.filter(holds).map(({ id }) => id);
  const index = Number.parseInt(values, 10);
  const entryOf = (name: string) =>
    servers.find(({ id }) => id === name)?.log.find(({ text }) => text === values);
  if (/^C\d$/.test(word))
    return [{ type: 'client', names: [word], is: values.startsWith('read') ? 'ok' : (values as 'ok') }];
  switch (word) {
    case 'leader':
      return hasRole([values], 'leader');
    case 'leaders':
    case 'new-leader':
      return hasRole(
        those(({ up, role }) => up && role === 'leader'),
        'leader',
      );
    case 'role':
      return hasRole(some ? those(({ role }) => role === values) : names, values as 'follower');
    case 'voted-for':
      return values === 'nobody' ? [] : [{ type: 'votedFor', names, candidate: values }];
    case 'down':
      return [{ type: 'process', names, is: 'down' }];
    case 'entry':
      return names.map((name) => ({
        type: 'entry',
        names: [name],
        index: entryOf(name)?.index ?? (index || 0),
        is: 'present',
      }));
    case 'committed':
      return [{ type: 'entry', names, index, is: 'committed' }];
    case 'entries':
    case 'synced':
      return [{ type: 'entry', names, index, is: 'present' }];
    case 'log':
      return [{ type: 'entry', names, index: values.split(' ').length, is: 'present' }];
    case 'lease':
      return [{ type: 'lease', names }];
    case 'next':
      return [{ type: 'nextIndex', names }];
    case 'split':
      return [{ type: 'apart', names }];
    case 'whole':
      return [{ type: 'apart', names: [] }];
    default:
      return [];
  }
}

/** What holds in a step of a lesson: where it ends, and where the trial of each option ends if that option is right. */
function clausesOf(step: string, option?: QuestionOption): { atEnd: string[]; ifRight: string[] } {
  const clauses = (condition = '') =>
    condition === '' ? [] : condition.replaceAll('IT', option?.id ?? '').split(' and ');
  const ofOutcomes = [...step.matchAll(/^option .*?: (.*)$/gm)].map(([, condition]) => condition);
  const endsElsewhere = !option && /^try /m.test(step);
  return {
    atEnd: endsElsewhere ? [] : clauses(/^until .*?: (.*)$/m.exec(step)?.[1]),
    ifRight: clauses(/^ask .*?: (.*)$/m.exec(step)?.[1] ?? ofOutcomes[option?.paragraph ?? -1]),
  };
}

/** The clauses that a text states outright. Suppositions, questions, announcements and what a server knows state nothing. */
function clausesInWords(text: string, { servers }: Frame): string[] {
  const clauses: string[] = [];
  for (const sentence of text.replace(/[*`]/g, '').split(/(?<=[.?]) /)) {
    if (/\b(if|once|when|until|suppose|next|then|would|that)\b|\?/i.test(sentence)) continue;
    for (const [, id] of sentence.matchAll(/(S\d) (?:leads|is (?:still |now )?the leader)/g))
      clauses.push(`role leader on ${id}`);
    for (const [, id] of sentence.matchAll(/(S\d) (?:is down|has crashed)/g)) clauses.push(`down on ${id}`);
    for (const [, id, pair] of sentence.matchAll(/(S\d) (?:still )?has (\w=\w)/g))
      clauses.push(`entry ${pair} on ${id}`);
    for (const [, pair] of sentence.matchAll(/(\w=\w) is committed/g)) {
      const index = servers.flatMap(({ log }) => log).find(({ text }) => text === pair)?.index;
      clauses.push(index ? `some committed ${index}+` : `some entry ${pair}`);
    }
  }
  return clauses;
}

/** What a paragraph says or claims that is false at the moment on the screen. */
function falseClauses(page: LessonPage, { text, claim }: Pick<Screen, 'text' | 'claim'>): string[] {
  const [session, frame] = [page.session(), page.frame()];
  return [...(claim?.text.split(' and ') ?? []), ...clausesInWords(text, frame)].filter(
    (clause) => !parseCondition(clause).holds({ session, frame, start: frame, since: new Since(frame) }),
  );
}

/** Whether a screen has the picture in which this claim has its sign. */
function canShow({ pictures, hidden }: Screen, claim: Claim): boolean {
  if (claim.type === 'nextIndex') return pictures.includes('indexes');
  if (claim.type === 'entry') return pictures.includes('logs') || pictures.includes('terms');
  if (claim.type === 'lease') return pictures.includes('leases');
  return pictures.includes('cluster') && !(claim.type === 'client' && hidden.includes('clients'));
}

/** What the screen of a lesson says, and its run or its picture lacks. */
function problemsOf(page: LessonPage, steps: readonly string[]): string[] {
  const state = page.state();
  const viewModel = withoutGlides(new ViewModelBuilder(page.session()).build(state, null));
  const view = lessonView({ viewModel, state, dispatch: () => {} });
  if (view === null) return ['the lesson has closed'];
  const { lesson, step, screen, phase, progress, explained } = view;
  if (phase === 'done') return [];
  const text = explained ? screen.text : `${step.title.replace(/[^?]$/, '$&.')} ${screen.text}`;
  const problems = falseClauses(page, { ...screen, text }).map((clause) => `"${clause}" is false`);
  if (
    screen === step.screens[0] &&
    isRewoundAfter(lesson.steps[progress.step - 1]?.question) &&
    !screen.claim
  )
    problems.push('the run was rewound, so this paragraph needs a claim');
  return [...problems, ...missingInPicture(view, page.frame(), steps)].map(
    (problem) => `${screen.text.slice(0, 50)}: ${problem}`,
  );
}

function missingInPicture(view: LessonView, frame: Frame, steps: readonly string[]): string[] {
  const { screen, step, phase, progress, explained } = view;
  const shows = (...names: Screen['pictures']) => names.some((name) => screen.pictures.includes(name));
  // These have texts and tests of their own.
  if (shows('reads', 'space-time', 'compare', 'sequence')) return [];
  const picture = drawn(lessonPictures(view));
  if (screen.pictures[0] === 'timeline') return missingInTimeline(view, frame, steps, picture);
  if (shows('costs')) return numbersNotShown(screen.text, picture);
  const marked = frame.servers.flatMap(({ id, log }) =>
    log.filter((cell) => screen.mark?.(id, cell)).map(({ index }) => [id, index] as const),
  );
  const { atEnd, ifRight } = clausesOf(steps[explained ? progress.step : progress.step - 1] ?? '', explained);
  const isRight = explained && progress.verdict?.right.includes(explained.id);
  const showsReplayStart = phase === 'task' && step.goal?.buttons[0]?.replayFromUs !== null;
  // The paragraph that reports a result must draw it. Later ones may turn to another picture, and the disks replace the logs.
  const mustShowAll = (explained || progress.screen === 0) && !shows('disks');
  const claims = [
    ...(showsReplayStart ? [] : atEnd),
    ...(isRight ? ifRight : []),
    ...(screen.claim?.text.split(' and ') ?? []),
  ]
    .flatMap((clause) => claimsOf(clause, frame))
    .filter((claim) => mustShowAll || canShow(screen, claim));
  return [
    ...(screen.mark && marked.length === 0 ? ['nothing is marked'] : []),
    ...marked
      .filter(([id, index]) => !entryAt(picture, id, index)?.closest('.marked'))
      .map((one) => `${one} is not marked`),
    ...claimsWithoutSign(picture, [...claims, { type: 'nextIndex', names: screen.nextIndexOf }]),
  ];
}

/** A timeline that stands alone must reach the moment of the text, and show what the step says about roles and results. */
function missingInTimeline(
  view: LessonView,
  frame: Frame,
  steps: readonly string[],
  picture: Element,
): string[] {
  const said = picture.querySelector('svg.time-lanes')?.getAttribute('aria-label') ?? '';
  const [, fromMs, toMs] = /^Timeline from (\d+) ms to (\d+) ms/.exec(said) ?? [];
  const atMs = Math.floor(frame.atUs / 1000);
  const problems = Number(fromMs) < atMs && atMs <= Number(toMs) ? [] : [`${atMs} ms is not on the axis`];
  const lane = (name: string) => said.split('. ').find((one) => one.startsWith(`${name}: `)) ?? '';
  const clauses = [
    ...clausesOf(steps[view.progress.step - 1] ?? '').atEnd,
    ...(view.screen.claim?.text.split(' and ') ?? []),
  ];
  for (const claim of clauses.flatMap((clause) => claimsOf(clause, frame))) {
    const sign =
      claim.type === 'role' ? claim.is : claim.type === 'client' ? TIMELINE_RESULTS[claim.is] : undefined;
    for (const name of claim.names)
      if (sign === undefined || !lane(name).includes(sign))
        problems.push(`${name} lacks ${sign ?? claim.type} in: ${said}`);
  }
  return problems;
}

const TIMELINE_RESULTS: Readonly<Record<string, string>> = { unknown: 'no answer', ok: 'x=' };

/** The stressed counts and the times of a text that the picture of costs lacks. */
function numbersNotShown(text: string, picture: Element): string[] {
  const shown = [...picture.querySelectorAll('td, dd')].map(({ textContent }) => textContent.trim());
  const named = text.match(/(?<=\*\*)\d+(?=\*\*)|(?<=(took|takes|waited) )\d+ ms/g) ?? [];
  return named.filter((number) => !shown.includes(number)).map((number) => `${text}: ${number} is not shown`);
}

const HALF = { width: 620, height: 440 };
const LESSON_PAGE: AppAction = {
  type: 'resized',
  layout: 'wide',
  page: { width: 1280, height: 668 },
  size: { cluster: HALF, logs: HALF, 'space-time': HALF },
};

describe('lessons', () => {
  beforeEach(resetBrowser);
  // A scenario that starts from given logs loads the module that checks them.
  beforeAll(() => {
    vi.stubGlobal('fetch', async () => new Response(readFileSync('www/pkg/raft_outlook_wasm_bg.wasm')));
  });

  test('the check finds a paragraph that describes a trial after it was rewound', async () => {
    const page = await openLesson('01-consensus');
    goToStep(page, 4);
    const text = 'S1 leads. S4 is down, and `x=1` is **committed**. If S2 is down, S3 has `x=1`.';
    expect(falseClauses(page, { text, claim: null })).toEqual(['down on S4', 'some committed 2+']);
  });

  async function pictureAt(name: string, step: number): Promise<Element> {
    const page = await openLesson(name);
    page.dispatch({ type: 'viewChosen', view: 'stage' });
    page.dispatch(LESSON_PAGE);
    goToStep(page, step);
    const state = page.state();
    const viewModel = withoutGlides(new ViewModelBuilder(page.session()).build(state, null));
    const view = lessonView({ viewModel, state, dispatch: () => {} });
    if (view === null) throw new Error('The lesson has closed.');
    return drawn(lessonPictures(view));
  }

  test('a write that a power failure has erased is shown as lost', async () => {
    expect(figure(await pictureAt('10-durability', 10), 'C1')?.textContent).toContain('lost');
  });

  test('Raft answers the clients that two-phase commit leaves waiting', async () => {
    const clusters = (await pictureAt('18-two-phase-commit', 7)).querySelectorAll('.lesson-cluster');
    const clients = [...clusters].map((one) =>
      [...one.querySelectorAll('.client')].map((client) => client.textContent).join(),
    );
    expect(clients).toEqual([
      expect.stringMatching(/waits.*unknown/s),
      expect.stringMatching(/written.*x=2/s),
    ]);
  });

  test.each(sample(LESSONS, 16))(
    '$name shows its marks, its conditions and its answers',
    { timeout: 0 },
    async ({ name }) => {
      const page = await openLesson(name);
      page.dispatch({ type: 'viewChosen', view: 'stage' });
      page.dispatch(LESSON_PAGE);
      const steps = readFileSync(`lessons/${name}/lesson.md`, 'utf8').split(/^## /m).slice(1);
      const problems: string[] = [];
      while (page.phase() !== 'end') {
        const [phase, { lesson, step, screen }] = [page.phase(), page.progress()];
        problems.push(...problemsOf(page, steps));
        // The next press would leave the lesson for Ask the logs.
        const isLast = lesson?.steps[step]?.screens[screen] === lesson?.steps.at(-1)?.screens.at(-1);
        if (isLast && phase === 'text' && lesson?.endsInLogs) break;
        page.act({ type: phase === 'task' || phase === 'question' ? 'help' : 'next' });
        page.expectStep(page.progress().isSearching ? step + 1 : page.progress().step);
        if (phase === 'question')
          for (const { id } of lesson?.steps[step]?.question?.options ?? []) {
            page.act({ type: 'choose', option: id });
            problems.push(...problemsOf(page, steps));
          }
      }
      expect(problems).toEqual([]);
    },
  );
});
