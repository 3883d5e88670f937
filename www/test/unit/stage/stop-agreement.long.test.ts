// @vitest-environment happy-dom

// At every stop, the sentence, the picture, the current move and the analysis describe one moment. This reads only the drawn page.

import { beforeAll, expect, test } from 'vitest';
import { withAside } from '../../../run/explain/caption.ts';
import { disabledRules } from '../../../run/explain/disabled-rules.ts';
import { OPENING } from '../../../run/scenario/catalog.ts';
import { nextMovesAt } from '../../../stage/moves/offers/next-moves.ts';
import { suggested } from '../../../stage/moves/offers/offers.ts';
import { MoveWording } from '../../../stage/moves/offers/wording.ts';
import { movesOf } from '../../../stage/moves/run-moves.ts';
import { withTypedMoves } from '../../../stage/moves/typed/append.ts';
import { INITIAL_SCENE } from '../../../stage/scene/scene.ts';
import { type Sentence, sentenceOf } from '../../../stage/state/sentence.ts';
import type { ViewModel } from '../../../stage/state/view-model.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { liveRun } from '../../live-runs.ts';
import { picker, sample } from '../../sample.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';
import { checkCaption } from '../../truth/captions.ts';
import { drawnCluster } from '../../truth/drawn-cluster.ts';
import { claimsWithoutSign, entryAt, figure, namedClaims } from '../../truth/signs.ts';

beforeAll(loadPage);

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
const countOf = (word = ''): number => (NUMBERS.includes(word) ? NUMBERS.indexOf(word) : Number(word));
const all = (within: Element | undefined, selector: string) => [
  ...(within?.querySelectorAll(selector) ?? []),
];
const textOf = (element: Element): string => element.textContent.replace(/\s+/g, ' ').trim();

interface Parts {
  readonly root: Element;
  readonly sentence: string;
  /** The outcome of the current move. */
  readonly move: string;
  readonly analysis: string;
}

/** The aside of a wait's result tells what has happened meanwhile, such as "S2 wins term 5. S2 stops." */
const presentPart = (sentence: Sentence): string =>
  sentence.kind === 'result' && sentence.text.startsWith('After ') ? sentence.text : withAside(sentence);

function partsOf(root: Element, view: ViewModel): Parts {
  const current = root.querySelector('.of-move[aria-current]');
  return {
    root,
    sentence: presentPart(sentenceOf(view)),
    move: current?.getAttribute('aria-label') ?? '',
    // Without one of Raft's rules, a committed write can still be lost.
    analysis:
      disabledRules(view.scenario).length > 0 ? '' : all(root, '.analysis-line').map(textOf).join(' '),
  };
}

const votesOf = ({ root }: Parts, name: string): number => all(figure(root, name), '.vote.given').length;

/** For each entry in view that holds this write, the number of its copies. A load writes the same value again. */
function copiesOf({ root }: Parts, write: string): number[] {
  const entries = all(root, '.log-row .entry').filter((entry) =>
    all(entry, 'text').some((one) => textOf(one) === write),
  );
  const indexes = entries.map((entry) => /entry (\d+)/i.exec(entry.getAttribute('aria-label') ?? '')?.[1]);
  return indexes.map((index) => indexes.filter((other) => other === index).length);
}

/** Long logs show only their end. */
function hasCopies(parts: Parts, write: string, count: number): boolean {
  const copies = copiesOf(parts, write);
  const isScrolled = ['S1', 'S2', 'S3'].every((name) => !entryAt(parts.root, name, 1));
  return copies.includes(count) || (copies.length === 0 && isScrolled);
}

const mentions = (text: string, write: string, predicate: string): boolean =>
  new RegExp(`${write} (${predicate})`).test(text);

/** What one part says, and what must then be true of the others. */
const RULES: readonly [
  part: 'sentence' | 'move',
  says: RegExp,
  holds: (parts: Parts, ...found: string[]) => boolean,
][] = [
  [
    'sentence',
    /(S\d) wins term \d+ with (\w+) of/g,
    (parts, name, count) => votesOf(parts, name) === countOf(count),
  ],
  [
    'sentence',
    /(S\d) and (S\d) have (\w+) votes each/g,
    (parts, a, b, count) => [a, b].every((name) => votesOf(parts, name) === countOf(count)),
  ],
  [
    'sentence',
    /(S\d) (?:wins|is the leader in)/g,
    ({ root, sentence, move, analysis }, name) =>
      figure(root, name)?.classList.contains('leader') === true &&
      (/No majority follows it yet|cannot .*commit/.test(sentence) ||
        !/no (working )?leader( yet)?[.,]/i.test(`${move} ${analysis}`)),
  ],
  [
    'sentence',
    /cannot commit (\w=\d+)\. It is on only (\w+) of/g,
    (parts, write, count) =>
      hasCopies(parts, write, countOf(count)) && !mentions(parts.move, write, 'is committed'),
  ],
  [
    'sentence',
    /(\w=\d+) is committed/g,
    ({ move, analysis }, write) =>
      !mentions(move, write, 'is (only )?on|is lost') &&
      !mentions(analysis, write, 'can still go|will be lost|is lost'),
  ],
  [
    'sentence',
    /removes? (?:\S+ and )?(\w=\d+)/g,
    (parts, write) =>
      copiesOf(parts, write).length > 0 || !mentions(parts.analysis, write, 'can still go|is safe'),
  ],
  ['move', /(\w=\d+) is on (\d) of/g, (parts, write, count) => hasCopies(parts, write, countOf(count))],
  ['move', /(\w=\d+) is only on (S\d),/g, (parts, write) => hasCopies(parts, write, 1)],
  [
    'move',
    /(\w=\d+) is committed/g,
    ({ analysis }, write) => !mentions(analysis, write, 'can still go|will be lost'),
  ],
  [
    'move',
    /(S\d) (?:takes over|stays the leader)/g,
    ({ root }, name) => figure(root, name)?.classList.contains('leader') === true,
  ],
];

/** How often each rule has applied. */
const uses = RULES.map(() => 0);

/** An author's words, and the result of a move, carry no claims as data. A move's caption is its heading. */
function captionsOf(view: ViewModel): string[] {
  const { narration, scenario, frame } = view;
  const { kind } = narration?.steps[narration.at] ?? {};
  const sentence = sentenceOf(view);
  if (kind === 'caption') return [sentence.isBad && sentence.aside ? sentence.aside : withAside(sentence)];
  if (kind !== 'result') return [];
  const move = movesOf(scenario).moves.findLast(({ atUs }) => atUs <= frame.atUs);
  return [presentPart(sentence), move?.typed?.caption ?? ''];
}

function falseClaims(page: DrawnPage, captions: readonly string[]): string[] {
  const cluster = drawnCluster(page.root);
  const checked = captions.flatMap((caption) => checkCaption(caption, cluster));
  return checked.flatMap(({ said, holds }) => (holds ? [] : said));
}

function disagreements(page: DrawnPage): string[] {
  const view = page.view();
  const parts = partsOf(page.root, view);
  const found = claimsWithoutSign(page.root, namedClaims(sentenceOf(view), view.ui.names));
  for (const [i, [part, says, holds]] of RULES.entries())
    for (const [said, ...values] of parts[part].matchAll(says)) {
      uses[i] = (uses[i] ?? 0) + 1;
      if (!holds(parts, ...values)) found.push(said);
    }
  found.push(...falseClaims(page, captionsOf(view)));
  const { sentence, move, analysis } = parts;
  return found.map((one) => `${one} at ${page.scene().atUs} µs: ${sentence} | ${move} | ${analysis}`);
}

/** Goes through a run with Page Down, and checks that Page Up retraces it. */
async function visitStops(text: string): Promise<void> {
  const page = await drawnPage('#raft+1/view=stage/at=1ms/analysis=all');
  page.dispatch({ type: 'scenarioApplied', text });
  page.dispatch({ type: 'paused' });
  await page.settle();
  const times: number[] = [];
  const found: string[] = [];
  while (times.at(-1) !== page.scene().atUs) {
    times.push(page.scene().atUs);
    // The list reads the run in slices of real time.
    while (page.root.querySelector('.flow-rows[aria-busy=true]')) page.draw();
    found.push(...disagreements(page));
    await page.press('PageDown');
  }
  expect(found, found.join('\n')).toEqual([]);
  for (const atUs of times.toReversed()) {
    expect(page.scene()).toMatchObject({ atUs, playing: false });
    const back = page.view().narration?.route?.toStop(-1);
    if (back) page.dispatch(back);
  }
}

// The opening has no stops.
const BUILT_IN = [
  ...sample(
    scenarioTexts().filter(({ name }) => name !== OPENING && name !== 'split-vote'),
    2,
  ),
  // No other run has a tie.
  ...scenarioTexts().filter(({ name }) => name === 'split-vote'),
  ...sample(brokenScenarioTexts(), 18),
];

test.each(BUILT_IN)('the parts agree at each stop of $name', ({ text }) => visitStops(text));

test.each(
  sample(
    Array.from({ length: 50 }, (_, i) => i + 1),
    7,
  ),
)('the parts agree at each stop of the random run %i', (seed) => {
  const session = liveRun(seed);
  const text = session.text();
  session.free();
  return visitStops(text);
});

test.each(
  sample(
    Array.from({ length: 40 }, (_, i) => i + 1),
    14,
  ),
)('the parts agree after each of five random moves from the moment %i', (seed) => {
  const live = liveRun(seed);
  const pick = picker(seed);
  const wording = new MoveWording(INITIAL_SCENE, new Map());
  let text = live.forkedText();
  for (let n = 0; n < 5; n++) {
    const { move } = pick(suggested(nextMovesAt(text, wording, live).offers));
    text = withTypedMoves(text, [move], live);
  }
  live.free();
  return visitStops(text);
});

test('each rule has applied', () => {
  expect(RULES.filter((_, i) => uses[i] === 0).map(([, says]) => says)).toEqual([]);
});
