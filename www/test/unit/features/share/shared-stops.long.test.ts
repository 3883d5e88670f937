// @vitest-environment happy-dom
// Shares the stops of seeded runs in every form. The recipient's first screen must have the sender's sentence and rule.

import { beforeAll, expect, test, vi } from 'vitest';
import { vocabularyOf } from '../../../../diagrams/appearance.ts';
import { stageRule, stageSentence } from '../../../../features/share/run-answer.ts';
import { ruleSentence } from '../../../../run/explain/rule-behind.ts';
import { element, opened } from '../../../drawn-figure.ts';
import { type DrawnPage, loadPage } from '../../../drawn-page.ts';
import { inTurn, picker, sample } from '../../../sample.ts';
import {
  ask,
  field,
  linkTo,
  propsOf,
  runWithSteps,
  STOP_NUMBERS,
  stopsOf,
  timedRun,
  toCopy,
  visit,
} from '../../../shared-runs.ts';

beforeAll(loadPage);

const plain = (text = ''): string => text.replace(/\s+/g, ' ').trim();
const textOf = ({ root }: Pick<DrawnPage, 'root'>, selector: string): string =>
  plain(root.querySelector(selector)?.textContent);

/** Several thousand events lie between a sentence and the next one. */
const busyRun = (seed: number): string =>
  timedRun(seed, seed % 2 ? 'servers 41' : 'servers 7', 3).replace(
    'timeout S1',
    `timeout S1${seed % 2 ? '' : '\n@50ms load C3 put every 4ms queue 100'}`,
  );

interface Told {
  readonly sentence: string;
  readonly rule: string;
}

const ruleOn = (page: DrawnPage): string =>
  textOf(page, '.finding-rule').replace(/^(Rule|规则) | ?(Why this rule\?|为什么.*)$/g, '');

/** The first screen of a story or of a stage. */
async function received(link: string): Promise<Told> {
  const page = await visit(link);
  const isStory = page.root.querySelector('.story-answer') !== null;
  const sentence = isStory ? textOf(page, '.finding-sentence') : plain(stageSentence(propsOf(page)));
  if (!isStory) expect(textOf(page, '.stage-text')).toContain(sentence.split('. ')[0]);
  return { sentence, rule: ruleOn(page) };
}

/** Without spaces, because an image breaks its lines itself. */
async function imageText(page: DrawnPage): Promise<string> {
  async function image() {
    await page.settle();
    return page.root.querySelector('.share-sheet:not([aria-busy]) img')?.getAttribute('src');
  }
  const url = await vi.waitUntil(image, { timeout: 60_000, interval: 1 });
  const texts = decodeURIComponent(url).match(/<text.*?<\/text>/gs) ?? [];
  return texts
    .join('')
    .replace(/<.*?>|\s/gs, '')
    .replaceAll('&gt;', '>');
}

function seenBy(sender: DrawnPage): Told {
  const props = propsOf(sender);
  const fact = stageRule(props)?.fact;
  const rule = fact ? ruleSentence(fact, vocabularyOf(props.viewModel.ui)) : '';
  return { sentence: plain(stageSentence(props)), rule };
}

/** Returns what the sender saw. */
async function expectSameForRecipient(sender: DrawnPage): Promise<Told> {
  const seen = seenBy(sender);
  const { rule } = seen;
  const where = `${sender.text()}\nat ${sender.scene().atUs} µs`;
  await sender.press('s');
  await sender.settle(); // the form loads when it is first drawn
  // The request for a first move says nothing about the run, so there the dialog offers another sentence.
  const isPrompt = sender.scene().atUs === sender.view().scenario.fork?.atUs;
  function offered(): Told {
    const sentence = plain(field(sender, '#share-answer').value);
    if (!isPrompt) expect(sentence, where).toBe(seen.sentence);
    return { sentence, rule: isPrompt ? expect.any(String) : rule };
  }
  for (const question of ['', 'Why?']) {
    await ask(sender, question);
    await sender.click('Link', '.share');
    expect(await received(await toCopy(sender)), `link, “${question}”, ${where}`).toEqual(offered());
    await sender.click('Embed', '.share');
    const embed = await opened(element((await toCopy(sender)).replace(/<\/?div>|<script.*/g, '')));
    expect(plain(embed.sentence() ?? ''), `embed, “${question}”, ${where}`).toBe(offered().sentence);
    const answer = embed.root.querySelector('.findings-picture')?.getAttribute('aria-label') ?? '';
    if (!isPrompt) expect(plain(answer.replace(question, '')), `embed, “${question}”, ${where}`).toBe(rule);
    await sender.click('Image', '.share');
    const drawn = await imageText(sender);
    for (const text of [offered().sentence, isPrompt ? '' : rule])
      expect(drawn, `image, “${question}”, ${where}`).toContain(text.replace(/\s/g, ''));
  }
  await sender.click('Link', '.share');
  await sender.press('Escape');
  expect(await received(await sender.share('The stage')), `stage, ${where}`).toEqual(seen);
  return seen;
}

async function shareEachStop(textOrLink: string, every: number): Promise<Told[]> {
  const told: Told[] = [];
  for await (const sender of stopsOf(textOrLink, sample(STOP_NUMBERS, every)))
    told.push(await expectSameForRecipient(sender));
  return told;
}

const SEEDS = [...Array(12).keys()].map((seed) => seed + 1);

test.each(inTurn(SEEDS, 0))(
  'timed run %i',
  async (seed) => {
    expect(await shareEachStop(timedRun(seed), 6)).not.toEqual([]);
  },
  600_000,
);

test.each(inTurn(SEEDS, 1))(
  'run %i with steps',
  async (seed) => {
    expect(
      await shareEachStop(runWithSteps(seed, 'raft 1\nservers 3\nleader S1\nstart\nmove-by-move'), 5),
    ).not.toEqual([]);
  },
  600_000,
);

test.runIf(process.env.SWEEP).each(SEEDS.slice(0, 4))(
  'run %i with times, and then steps',
  async (seed) => {
    expect(
      await shareEachStop(runWithSteps(seed, `${timedRun(seed, 'servers 3', 2)}\n@1500ms move-by-move`), 6),
    ).not.toEqual([]);
  },
  600_000,
);

test.runIf(process.env.SWEEP).each(SEEDS.slice(0, 4))(
  'busy run %i',
  async (seed) => {
    expect(await shareEachStop(busyRun(seed), 15)).not.toEqual([]);
  },
  600_000,
);

test.runIf(process.env.SWEEP).each(SEEDS)('timed run %i, paused between its stops', async (seed) => {
  const sender = await visit(await linkTo(timedRun(seed)));
  const pick = picker(seed);
  for (const ms of sample([150, 500, 900, 1300], 4)) {
    sender.dispatch({ type: 'scrubbed', atUs: 1000 * (ms + pick([1, 17, 33, 90])) });
    await sender.settle();
    await expectSameForRecipient(sender);
  }
});

test.each(inTurn(['leader-crash', 'split-vote', 'stale-read', 'figure-8', 'first-value'], 0))(
  'the built-in scenario %s',
  async (name) => {
    expect(await shareEachStop(`#raft+1/scenario=${name}/view=stage/play=0`, 12)).not.toEqual([]);
  },
  600_000,
);

test('a link from the Chinese stage', async () => {
  const run = 'raft 1\n@0ms timeout S1\n@100ms C1 put x=1\n@300ms crash leader';
  const sender = await visit(`${await linkTo(run)}/lang=zh/at=300ms`);
  for (let stops = 0; stops < 2; stops++) await sender.press('ArrowRight');
  const seen = seenBy(sender);
  expect(seen.rule).toContain('多数派');
  await sender.press('s');
  await sender.settle();
  for (const question of ['', '为什么？']) {
    await ask(sender, question);
    expect(await received(await toCopy(sender))).toEqual(seen);
  }
});
