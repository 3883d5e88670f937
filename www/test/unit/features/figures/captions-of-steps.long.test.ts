// @vitest-environment happy-dom

// A `say` without a text, and captions that an edit has made false, as each kind of reader gets them.

import { render } from 'lit-html';
import { beforeAll, describe, expect, test } from 'vitest';
import { scenariosOf } from '../../../../base/engine/cases.ts';
import { parseScenario } from '../../../../base/engine/engine.ts';
import { outlineOf, partOf, playedStatements } from '../../../../base/engine/outline.ts';
import { finish } from '../../../../base/engine/sliced.ts';
import { figurePicture } from '../../../../features/figures/export/figure.ts';
import { withFigure } from '../../../../features/figures/export/figure-files.ts';
import { panelsOf } from '../../../../features/figures/layout/panels.ts';
import { withReadersSteps } from '../../../../features/figures/state/variation.ts';
import { warningsOf } from '../../../../features/figures/state/warnings.ts';
import { stepCaptionAt } from '../../../../run/explain/steps/results.ts';
import { annotationsAt, annotationsOf } from '../../../../run/scenario/annotations.ts';
import { STORY_GROUPS } from '../../../../run/scenario/answer-stories.ts';
import { figureSceneOf } from '../../../../stage/scene/figure-link.ts';
import { withResultsAsCaptions } from '../../../../tools/editor/false-captions.ts';
import { figureSnippet, publishedText } from '../../../../tools/editor/publish.ts';
import { readingOf } from '../../../../tools/editor/reading.ts';
import { resultsOf, withIdleRules } from '../../../../tools/editor/results.ts';
import { element, opened } from '../../../drawn-figure.ts';
import { drawnPage, loadPage } from '../../../drawn-page.ts';
import { ENGINE } from '../../../engine.ts';
import { picker, sample } from '../../../sample.ts';

beforeAll(loadPage);

const BARE = 'servers A B C\nleader A\nstart\ncrash B\ncrash C\nsay\n';
const FALSE =
  'servers A B C D E\nleader A\nput x=1 to B C\nsay "The client waits."\nexpect leader A\nexpect C1 open\n';
const MARK = '⚠ This does not hold here: “The client waits”. In fact, C1’s write succeeds.';

/** Pictures break lines anywhere. */
const squeezed = (text: string | null) => (text ?? '').replace(/\s/g, '');

const firstSayUs = (text: string) =>
  parseScenario(text).script.find(({ command }) => command.type === 'say')?.atUs ?? 0;

describe.each([
  ['a bare say', BARE, 'B crashes. C crashes.', '乙 宕机。C 宕机。'],
  ['a false caption', FALSE, MARK, '⚠ 这句话在此不成立：“The client waits”。实际上，安 的写入成功。'],
])('%s', (_, text, english, chinese) => {
  test.each([
    '',
    '#| narration: own',
    '#| storyboard: true',
    '#| show: sequence',
    '#| cases: Up: wait 1s\n#| cases: Down: crash A',
    '#| narration: own\ncase "a"\nwait 1s\ncase "b"\ncrash A',
    '#| clip: 0ms..1s\ncase "a"\nwait 1s\ncase "b"\ncrash A',
    '#| lang: zh\n#| names: B=乙, C1=安',
  ])('in an embed and a picture with %j', async (lines) => {
    const published = publishedText(text + lines);
    const expected = squeezed(lines.includes('zh') ? chinese : english);
    const page = await opened(element(`<raft-playground figure>${published}</raft-playground>`));
    const atUs = page.plan().stops[0]?.atUs ?? 0;
    page.dispatch({ type: 'scrubbed', atUs });
    await page.settle();
    expect(squeezed(page.root.textContent)).toContain(expected);
    const picture = document.createElement('div');
    await withFigure(published, figureSceneOf(published), (figure) =>
      render(figurePicture(figure, figure.momentAt(atUs), 680).template, picture),
    );
    expect(squeezed([...picture.querySelectorAll('text')].map((one) => one.textContent).join(''))).toContain(
      expected,
    );
  });

  test('on the stage, in the alt text, and after a reader’s steps', async () => {
    const page = await drawnPage(`#${ENGINE.linkOf(text)}/view=stage`);
    page.dispatch({ type: 'scrubbed', atUs: firstSayUs(text) });
    await page.settle();
    expect(page.root.querySelector('.stage-text')?.textContent).toContain(english);
    expect((await figureSnippet(text, true, false)).alt).toContain(english);
    const captionIn = (one: string) => stepCaptionAt(parseScenario(one), firstSayUs(one));
    expect(captionIn(text)?.phrases).toBeDefined();
    expect(captionIn(withReadersSteps(text, ['crash A']))).toEqual(captionIn(text));
  });
});

test('a bare say keeps the note above it', () => {
  const text = 'crash S1; note S1 "down"; say';
  expect(annotationsAt(annotationsOf(parseScenario(text)), firstSayUs(text))).toHaveLength(1);
});

test('a published text keeps the failed expectations of each case, and expected violations', () => {
  const text = `${FALSE}case "a"\ncrash A\nexpect leader A\ncase "b"\nexpect leader A\noff up-to-date-vote\nelect E\nexpect violation LeaderCompleteness\n`;
  expect(publishedText(text).match(/^(expect|case) .*/gm)).toEqual([
    'expect C1 open',
    'case "a"',
    'expect leader A',
    'case "b"',
    'expect violation LeaderCompleteness',
  ]);
});

test('the editor marks a false caption, and repairs only that', () => {
  const rest = 'crash A\nexpect leader A\nsay "True." # mine\n';
  const result = finish(resultsOf(readingOf(FALSE + rest))).get(4);
  expect(result?.look).toBe('warning');
  expect(result?.offer?.choices[0]?.edited()).toBe(
    `servers A B C D E\nleader A\nput x=1 to B C\nsay\nexpect leader A\n${rest}`,
  );
});

test('the editor warns of a rule that is off in vain, and a reader’s figure does not look for one', () => {
  const text = 'leader S1\noff one-vote';
  expect(finish(withIdleRules(readingOf(text), new Map()))?.get(2)?.text).toMatch(/no step follows/);
  expect(finish(warningsOf(text))).toEqual([]);
});

test.each(['off one-vote\n@1s crash S1', 'off one-vote\n#| buttons: Crash: crash S1\nleader S1'])(
  'the editor says that it has not checked the rule in %j',
  (text) => {
    expect(finish(withIdleRules(readingOf(text), new Map()))?.get(1)).toEqual({
      text: expect.stringMatching(/^effect not checked/),
      look: 'plain',
    });
  },
);

/** Replaces one action by another. */
function changed(text: string, seed: number): string {
  const pick = picker(seed);
  const scenario = pick(scenariosOf(text));
  const actions = playedStatements(outlineOf(text), scenario).filter(({ step }) =>
    ['action', 'wait'].includes(scenario.steps[step ?? -1]?.kind ?? ''),
  );
  const { from, to } = pick(actions.filter(({ keyword }) => keyword !== 'servers'));
  const step = pick(['crash S1', 'timeout S1', 'replicate', 'put y=7', 'wait 1s']);
  return `${text.slice(0, from)}try ${step}${text.slice(to)}`;
}

/** The oracle reads the text and the warnings, which come from a replay of the timed form. */
function falseCaptions(text: string): string[] {
  const failed = finish(warningsOf(text)).filter(({ brief }) => brief?.startsWith('does not hold'));
  const found = new Map<number, string>();
  for (const scenario of scenariosOf(text)) {
    let caption: { from: number; to: number } | undefined;
    for (const { keyword, words, line } of playedStatements(outlineOf(text), scenario)) {
      if (keyword === 'say') caption = words[1];
      else if (!['expect', 'note', 'start', 'case'].includes(keyword)) caption = undefined;
      else if (caption && failed.some((one) => one.line === line))
        found.set(caption.from, JSON.parse(partOf(text, caption)).replace(/\.$/, ''));
    }
  }
  return [...new Set(found.values())].sort();
}

/** The captions that a figure quotes as false, at any stop. */
function markedCaptions(text: string, storyboard: boolean): Promise<string[]> {
  return withFigure(text, { ...figureSceneOf(text), storyboard }, ({ plan, momentAt }) => {
    const marked = new Set<string>();
    for (const { atUs } of storyboard ? [{ atUs: 0 }] : plan.stops) {
      const { panels, sentence } = panelsOf(plan, momentAt(atUs));
      for (const caption of [sentence, ...panels.map((panel) => panel.caption)]) {
        const quotation = /^⚠ This does not hold here: “(.*)”/.exec(caption?.text ?? '')?.[1];
        if (quotation) marked.add(quotation);
      }
    }
    return [...marked].sort();
  });
}

test('after a change of one step of an answer, exactly the false captions are marked', async () => {
  const answers = STORY_GROUPS.flatMap(({ stories }) => stories).filter(({ text }) =>
    outlineOf(text).statements.some(({ kind }) => kind === 'step'),
  );
  let count = 0;
  for (const [seed, { text: original }] of sample([...answers.entries()], 12)) {
    const text = changed(original, seed);
    const expected = falseCaptions(text);
    count += expected.length;
    // A link has the whole text. An embed and a live picture have the published one.
    for (const shared of [text, publishedText(text)])
      for (const storyboard of [false, true])
        expect(await markedCaptions(shared, storyboard), shared).toEqual(expected);
    expect(falseCaptions(withResultsAsCaptions(text)), text).toEqual([]);
  }
  expect(count).toBeGreaterThan(0);
}, 300_000);
