// @vitest-environment happy-dom

// Random walks over the real controls of every mode. Now and then the walk makes a link, and a fresh page must draw the same from it.

import { beforeAll, expect, test } from 'vitest';
import { withNames } from '../../../diagrams/appearance.ts';
import { firstSeqAt } from '../../../diagrams/trace-queries/excerpt.ts';
import { LESSONS } from '../../../features/lessons/lesson.ts';
import { SCENARIOS } from '../../../run/scenario/catalog-titles.ts';
import { publicTitle } from '../../../run/scenario/public-title.ts';
import { screenOf } from '../../../stage/scene/screen.ts';
import { longest } from '../../../stage/state/narration.ts';
import { PAST_EVENTS } from '../../../stage/state/narration-builder.ts';
import { stagePanelOf } from '../../../stage/state/state.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { inTurn, type Pick, picker, sample } from '../../sample.ts';

beforeAll(loadPage);

const SEEDS = Number(process.env.SWEEP ?? 1);
const FIRST = Number(process.env.FIRST_SEED ?? 0);
const LINKS_PER_WALK = process.env.SWEEP ? 4 : 2;
const MOVES_PER_LINK = 6;
const WINDOWS = [
  { width: 1366, height: 768 },
  { width: 900, height: 700 },
  { width: 390, height: 800 },
];
const KEYS = [...'nnp.,[]0wWzgq12', 'ArrowRight', 'ArrowRight', 'ArrowLeft', 'End', 'Escape'];

const scenario = (pick: Pick) => `?scenario=${pick(SCENARIOS).name}&at=${pick([150, 420, 700, 1100])}ms`;

/** Where a walk begins, and the part of the page in which it makes most of its moves. */
const WALKS: Record<string, readonly [start: (pick: Pick) => string, mostly: string]> = {
  stage: [(pick) => `${scenario(pick)}&view=stage`, '.stage-main'],
  'Compare reads': [(pick) => `${scenario(pick)}&view=stage&panel=reads`, '.stage-aside'],
  workbench: [scenario, '.main'],
  controls: [
    (pick) => `${scenario(pick)}&view=controls&group=${pick(['network', 'members', 'clients', 'rules'])}`,
    '.main',
  ],
  Start: [(pick) => `${scenario(pick)}&view=controls&group=start`, '[role=tabpanel]'],
  branches: [scenario, '.tree'],
  lesson: [(pick) => `?lesson=${pick(LESSONS).name}`, '.stage-controls, .lesson-options'],
  'Ask the logs': [
    (pick) => `${scenario(pick)}&logs=${pick(['', 'figure-7', 'figure-8&ask=all', 'puzzle-3'])}`,
    '.ask-main',
  ],
};

/** These leave the page, or are not random by the seed. */
const SKIPPED = /^(Share|Save|Copy|Pictures|Choose a scenario|Scenarios|.*[Ss]eed)/;

const TYPED = 'typed into ';

const nameOf = (control: Element) =>
  (control.getAttribute('title') ?? control.getAttribute('aria-label') ?? control.textContent).trim();

/** Uses a random control or key, and returns what it was. */
async function move(
  page: DrawnPage,
  pick: Pick,
  mostly: string,
  others = ['.page', 'keys'],
): Promise<string> {
  const within = (scope: string) =>
    [...page.root.querySelectorAll(scope)].flatMap((part) => [
      ...part.querySelectorAll('button, [role=button], select, input'),
    ]);
  const usable = (control: Element) =>
    !control.closest('[inert], [disabled], [type=file]') && !SKIPPED.test(nameOf(control));
  const controls = within(pick([mostly, mostly, mostly, ...others])).filter(usable);
  if (controls.length === 0) {
    const key = pick(KEYS);
    await page.press(key);
    return `key ${key}`;
  }
  const control = pick(controls);
  const name = plain(nameOf(control)).slice(0, 30);
  let events = ['input', 'change'];
  if (control instanceof HTMLSelectElement)
    control.selectedIndex = pick([...control.options].map((_, at) => at));
  else if (control instanceof HTMLInputElement && control.type === 'range')
    control.value = pick([control.min, '2', '5']);
  else if (control instanceof HTMLInputElement && control.type === 'text')
    control.value = pick(['', '0', '3', '40', 'x', 'a; #b "ü"']);
  else if (!(control instanceof HTMLInputElement)) events = ['click'];
  else control.checked = !control.checked;
  for (const type of events) control.dispatchEvent(new MouseEvent(type, { bubbles: true, cancelable: true }));
  await page.settle();
  return control.matches('input:not([type]), [type=text], [type=number]') ? `${TYPED}${name}` : name;
}

/** Ends what a link is not meant to keep: a notice, and input that is not complete. */
async function finishInput({ dispatch, state, settle }: DrawnPage) {
  dispatch({ type: 'paused' });
  dispatch({ type: 'problemDismissed' });
  dispatch({ type: 'partitionCancelled' });
  const { site, asking, scene } = state();
  if (site) dispatch({ type: 'selectionCleared' });
  if (scene.mode.type === 'logs' && (asking?.field || asking?.notice))
    dispatch({ type: 'askCommanded', command: { type: 'cleared' } });
  await settle();
}

const plain = (text: string) =>
  text
    .replace(/<!--.*?-->/g, '')
    .replace(/\s+/g, ' ')
    .trim();

/** An attribute that was removed and set again comes last. */
const withSortedAttributes = (tag: string) =>
  tag.replace(/( [\w-]+="[^"]*")+/, (all) => (all.match(/ [\w-]+="[^"]*"/g) ?? []).sort().join(''));

/** These depend on what the viewer has tried before. */
const HINTS = /(Click a message|Crash the leader), (or|start).*?\.|Choose (one|an answer).*?\./;

/** Every diagram, shape by shape, and every text about the run. */
function drawn({ root }: DrawnPage) {
  const all = (selector: string) => [...root.querySelectorAll(selector)];
  const words = (selector: string) =>
    all(selector).map((part) => {
      const copy = part.cloneNode(true) as Element;
      for (const offer of copy.querySelectorAll('.link')) offer.remove();
      return plain(copy.textContent.replace(HINTS, ''));
    });
  return {
    title: words('.title, .ask-title'),
    sentence: words(
      '.stage-text, .figure-sentence, .lesson-words, .lesson-options, .ask-text, .said, .notes > :not(.said)',
    ).filter(Boolean),
    mainButton: words('.lesson .primary, .ask .primary'),
    tabs: words('[aria-selected=true]'),
    panels: words(
      '.stage-menu, .analysis-reasons, .inspect-card, .read-table, .panel:has(.inspect-title), .beside',
    ),
    // The timeline keeps its window, and shows how far the user has been. A link has neither.
    diagrams: all('[data-picture] > svg:not(.run-timeline), .beside svg, .figure-pictures svg').flatMap(
      ({ outerHTML }) =>
        plain(outerHTML)
          .split(/(?=<[a-z])/)
          .map(withSortedAttributes),
    ),
  };
}

/** Lets two pages know the same part of the future. */
async function lookEquallyFar(...pages: DrawnPage[]) {
  const knownUs = Math.max(...pages.map((page) => page.frame().endUs));
  for (const { session, settle } of pages) {
    session().lookAhead(knownUs, Infinity);
    await settle();
  }
}

/** Whether an election can have begun before the events that the recipient's narrator reads. The stage reference states this limit. */
function isBeyondNarrator(page: DrawnPage): boolean {
  const frame = page.frame();
  const firstSeq = firstSeqAt(page.session(), frame.atUs - longest(frame, 'election-timeout'));
  return frame.seq - firstSeq > PAST_EVENTS;
}

async function expectSame(sender: DrawnPage, url: string, path: readonly string[]) {
  const reader = await drawnPage(url, sender.state().page);
  const how = `${path.join(' › ')}\n${url}\n`;
  if (screenOf(sender.state()).layout === 'lesson') {
    // A link to a lesson must not reveal the later steps that its sender has watched.
    reader.store.apply({ type: 'sceneChanged', changes: { watchedUs: sender.view().reachedUs } });
    await lookEquallyFar(sender, reader);
  } else if (sender.frame().endUs > sender.frame().atUs) {
    // A link says until when the future is known, but not how many of the events at that very time.
    await lookEquallyFar(sender);
  }
  // "That was the last move" answers a key press, so a link does not keep it.
  if (sender.root.querySelector('.last-stop')) await reader.press('ArrowRight');
  expect(reader.refusals, how).toEqual([]);
  expect(reader.scene().playing, how).toBe(false);
  const { sentence: sentSentence, ...sent } = drawn(sender);
  const { sentence: receivedSentence, ...received } = drawn(reader);
  // Only its maker reads “Your run”. A recipient reads what happens in it.
  const publicName = withNames(reader.view().ui, publicTitle(reader.frame().title));
  const title = sent.title.map((text) => (text === 'Your run' ? publicName : text));
  expect(received, how).toEqual({ ...sent, title });
  expect(received.title, how).not.toContain('Your run');
  if (!isBeyondNarrator(sender)) expect(receivedSentence, how).toEqual(sentSentence);
  reader.session().free();
}

const cases = Object.entries(WALKS).flatMap(([name, walk], at) =>
  Array.from({ length: SEEDS }, (_, n) => [name, 100 * (FIRST + n) + at, walk] as const),
);

test.each(sample(cases, 2))(
  'a link draws what its sender saw: %s, seed %i',
  async (name, seed, [start, mostly]) => {
    const pick = picker(seed);
    const [first, window] = [start(pick), pick(WINDOWS)];
    const sender = await drawnPage(first, window);
    const path = [first];
    if (name === 'branches') for (const key of 'p1cnnp2cnb') await sender.press(key);
    for (let link = 0; link < LINKS_PER_WALK; link += 1) {
      for (let n = 0; n < MOVES_PER_LINK; n += 1) {
        path.push(await move(sender, pick, mostly));
        expect(sender.state().errors, path.join(' › ')).toEqual([]);
        expect(sender.notice() ?? '', path.join(' › ')).not.toMatch(/\bline \d+\b/i);
        const hasTyped = path.some((step) => step.startsWith(TYPED));
        if (!hasTyped)
          expect(sender.state().problem?.type, `${path.join(' › ')}: ${sender.notice()}`).not.toBe(
            'valueRefused',
          );
        const atUs = sender.scene().atUs + pick([700, 12_000, 90_000, 400_000]);
        while (sender.scene().playing && sender.scene().atUs < atUs)
          sender.dispatch({ type: 'ticked', atUs });
        await sender.settle();
      }
      await finishInput(sender);
      // Share leaves out More… if none of its groups is open.
      if (link % 2 === 0 && stagePanelOf(sender.state()) === 'more' && sender.scene().group === null)
        sender.dispatch({ type: 'stagePanelToggled', panel: 'more' });
      // Share's link and the address bar take turns. With Move by move on, Share would send a story by default.
      const url = link % 2 === 0 ? await sender.share('The stage') : await sender.url();
      await finishInput(sender); // closing the dialog resumes a run that an earlier dialog had paused
      await expectSame(sender, url, path);
    }
  },
  240_000,
);

test.each(Array.from({ length: SEEDS }, (_, n) => FIRST + n))(
  'the URL follows the reader of a figure, who never changes its text: seed %i',
  async (seed) => {
    const pick = picker(seed);
    const path = [
      `?scenario=${pick(['leader-crash', 'split-vote', 'figure-8'])}&figure&play=0&slider=latency+1ms..9ms`,
    ];
    const author = await drawnPage(path[0] ?? '', pick(WINDOWS));
    author.store.apply({ type: 'hostChanged', host: { prefersStill: true } });
    const text = () => author.state().figureText ?? '';
    for (let round = 0; round < LINKS_PER_WALK; round += 1) {
      const before = text();
      for (let n = 0; n < 3; n += 1) path.push(await move(author, pick, '.figure', []));
      expect(text(), path.join(' › ')).toBe(before);
      const url = await author.url();
      const reader = await drawnPage(url, author.state().page);
      for (const page of [author, reader]) {
        page.dispatch({ type: 'scrubbed', atUs: 400_000 });
        await page.settle();
      }
      // This diagram also has shapes beyond its window, which it clips.
      if (reader.root.querySelector('.figure .space-time')) await lookEquallyFar(author, reader);
      expect(drawn(reader), `${path.join(' › ')}\n${text()}`).toEqual(drawn(author));
      reader.session().free();
    }
  },
  240_000,
);

test('a link keeps the reasons that are open in the analysis', async () => {
  const sender = await drawnPage('#raft+1/0ms+timeout+S1/100ms+crash+S1/view=stage/at=110ms/analysis=all');
  await sender.click('Next leader');
  expect(drawn(sender).panels.join()).toContain('A winner needs');
  await expectSame(sender, await sender.share(), []);
  await expectSame(sender, await sender.url(), []);
});

test('Share keeps Present in a run that was opened as the workbench', async () => {
  const sender = await drawnPage('?scenario=thin-link&at=150ms&view=workbench&present=1');
  const reader = await drawnPage(await sender.share());
  expect(reader.scene().isPresenting).toBe(true);
});

test('removing a server drops the moves that need it, for the sender too', async () => {
  const sender = await drawnPage('?scenario=figure-8-moves');
  sender.dispatch({ type: 'startChanged', changes: { servers: 4 } });
  await sender.settle();
  expect(sender.notice()).toContain('This run stops at move 2');
  await finishInput(sender);
  await expectSame(sender, await sender.url(), []);
});

test('a scenario that is chosen while moves are being dropped stays', async () => {
  const page = await drawnPage('?scenario=figure-8-moves');
  page.dispatch({ type: 'startChanged', changes: { servers: 4 } });
  page.dispatch({ type: 'clusterStarted', servers: 3 });
  await import('../../../stage/controller/damaged-moves.ts');
  await page.settle();
  expect(page.view().scenario.servers).toBe(3);
  expect(page.notice()).toBeNull();
});

test('of two quick changes that drop moves, the later one stays', async () => {
  const page = await drawnPage('?scenario=figure-8-moves');
  page.dispatch({ type: 'startChanged', changes: { servers: 4 } });
  page.dispatch({ type: 'startChanged', changes: { servers: 3 } });
  await import('../../../stage/controller/damaged-moves.ts');
  await page.settle();
  expect(page.view().scenario.servers).toBe(3);
});

test('a link to a lesson does not reveal the later steps that its sender has watched', async () => {
  const sender = await drawnPage('?lesson=07-partitions&step=2');
  const { atUs } = sender.frame();
  sender.dispatch({ type: 'scrubbed', atUs: atUs + 200_000 });
  await sender.settle();
  sender.dispatch({ type: 'scrubbed', atUs });
  await sender.settle();
  expect(sender.view().reachedUs).toBeGreaterThan(atUs);
  const reader = await drawnPage(await sender.url());
  expect([reader.frame().atUs, reader.view().reachedUs]).toEqual([atUs, atUs]);
});

test('a link to a changed lesson names the change', async () => {
  const sender = await drawnPage('?lesson=07-partitions&step=2');
  sender.dispatch({ type: 'commandsWritten', lines: 'crash S2' });
  await finishInput(sender);
  expect(drawn(sender).sentence.join()).toContain('You crashed S2.');
  await expectSame(sender, await sender.url(), []);
});

// A random walk seldom gets as far as a lesson's tasks.
test.each(inTurn(LESSONS, 2))(
  'a link draws each screen of the lesson $name',
  async ({ name }) => {
    const sender = await drawnPage(`?lesson=${name}`);
    sender.store.apply({ type: 'hostChanged', host: { prefersStill: true } });
    const pick = picker(1);
    for (let screens = 0; !sender.root.querySelector('.lesson-end, .ask'); screens += 1) {
      expect(screens).toBeLessThan(150);
      const options = [
        ...sender.root.querySelectorAll<HTMLElement>('.lesson-question .lesson-options input'),
      ];
      if (options.length > 0) pick(options).dispatchEvent(new Event('change'));
      // In a task with controls, the large button only points at the next move.
      const hinted = sender.root.querySelector<HTMLElement>('.task-controls .chosen');
      (hinted ?? sender.root.querySelector<HTMLElement>('.primary'))?.click();
      await sender.settle();
      await expectSame(sender, await sender.url(), []);
    }
  },
  240_000,
);
