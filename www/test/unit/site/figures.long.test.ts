// @vitest-environment happy-dom

// The files of `figures/`. figures/README.md describes the comments that say what must hold after a control has been used.

import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { articleText } from '../../../../scripts/site/article-text.mjs';
import { figureWords, translatedFigure } from '../../../../scripts/site/figure-translation.mjs';
import { checkGenerated } from '../../../../scripts/tasks/generated.mjs';
import { engine } from '../../../base/engine/engine.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { syntaxErrors } from '../../../embed/ahead/mistakes.ts';
import { warningsOf } from '../../../features/figures/state/warnings.ts';
import { codeBlock } from '../../../features/share/snippets.ts';
import { escapeContent } from '../../../run/scenario/escape-html.ts';
import { FIGURE_LABELS } from '../../../site/figures/chinese.ts';
import { readFigureText } from '../../../stage/scene/figure-text.ts';
import { exampleText, FIGURES } from '../../../tools/editor/examples.ts';
import { publishedText } from '../../../tools/editor/publish.ts';
import { element, opened } from '../../drawn-figure.ts';
import { loadPage } from '../../drawn-page.ts';

beforeAll(loadPage);

const CHECK = /^# (At first|After .+?)(?:, in "(.+)")?: expect (.+)$/gm;

const open = (text: string) =>
  opened(element(`<raft-playground figure><pre>${escapeContent(text)}</pre></raft-playground>`));
const inChinese = (text: string) => translatedFigure(text, 'zh', figureWords('zh'));
const checksOf = (name: string) => [...readFileSync(`figures/${name}.raft`, 'utf8').matchAll(CHECK)];

/** The text of the run that the figure shows after this use of its control. */
async function runAfter(text: string, use: string, inCase?: string): Promise<string> {
  const page = await open(text);
  page.store.apply({ type: 'hostChanged', host: { prefersStill: true } });
  const positions = page.state().figure?.slider?.texts ?? [];
  const [, button] = /^After "(.+)"$/.exec(use) ?? [];
  const [, server] = /^After a click on (\w+)$/.exec(use) ?? [];
  if (button) await page.click(button);
  else if (server) page.dispatch({ type: 'figureServerClicked', server, isOut: false });
  else if (use === "After the slider's start") await page.slide(positions[0] ?? '');
  else if (use === "After the slider's end") await page.slide(positions.at(-1) ?? '');
  else expect(use).toBe('At first');
  await page.settle();
  expect(page.state().figure?.isChanged).toBe(use !== 'At first');
  if (!inCase) return page.text();
  return (
    page
      .cases()
      .find(({ label }) => label === inCase)
      ?.session.text() ?? ''
  );
}

describe.each(FIGURES)('$name', ({ name, text }) => {
  test('has no mistakes, and its expectations hold', () => {
    expect([...syntaxErrors(text), ...finish(warningsOf(text))]).toEqual([]);
  });

  test('has one kind of control, and a caption of one line', async () => {
    const { fields } = readFigureText(text);
    const page = await open(text);
    const controls = ['buttons', 'slider', 'server-click'].filter((field) => fields.has(field));
    if (page.plan().hasStopButtons) controls.push('stops');
    expect(controls).toHaveLength(1);
    expect(page.plan().form.kind).not.toBe('stills');
    expect(fields.get('caption')?.length).toBeLessThanOrEqual(82);
    // With stops, the `expect` lines stand among the steps.
    if (controls[0] === 'stops') expect(text.match(/^expect/gm)?.length).toBeGreaterThan(1);
    else expect(checksOf(name).length).toBeGreaterThan(0);
  });

  for (const [line, use = '', inCase, expectation] of checksOf(name))
    test(line.slice(2), async () => {
      const run = await runAfter(text, use, inCase);
      expect(finish(warningsOf(`${run}\nexpect ${expectation}`))).toEqual([]);
    });

  test('has the same run in Chinese', async () => {
    const { open: run } = await engine();
    const [english, chinese] = [text, inChinese(text)].map((one) => {
      using session = run(one.replace(/^(@\S+ +)?(say|note) .*\n/gm, '').replace(/^title .*/m, ''));
      session.seek(session.scenario().endUs);
      return session.fingerprint();
    });
    expect(chinese).toBe(english);
    expect(finish(warningsOf(inChinese(text)))).toEqual([]);
  });
});

test('an expectation that does not hold after a control is noticed', async () => {
  const run = await runAfter(exampleText('pre-vote') ?? '', 'After "PreVote on"');
  expect(finish(warningsOf(`${run}\nexpect term 5`))).toHaveLength(1);
});

test('both articles have the same figures, and every Chinese text is used', () => {
  const [english = [], chinese] = ['article.md', 'article.zh.md'].map(
    (file) => articleText(`www/site/start/${file}`).match(/(?<=```raft\n).*?(?=```)/gs) ?? [],
  );
  expect(chinese).toEqual(english);
  const used = new Set<string>();
  for (const text of [...english, ...FIGURES.map((one) => one.text)])
    translatedFigure(text, 'zh', (words) => {
      used.add(words);
      return words;
    });
  const page = ['figures-page', 'live-figures']
    .map((name) => readFileSync(`scripts/site/${name}.mjs`, 'utf8'))
    .join();
  expect(Object.keys(FIGURE_LABELS).filter((key) => !used.has(key) && !page.includes(`'${key}'`))).toEqual(
    [],
  );
});

test('no figure hides an example, and the names of retired examples still open', () => {
  const examples = ['figures', 'steps'].flatMap((folder) => readdirSync(`examples/${folder}`));
  expect(FIGURES.filter(({ name }) => examples.includes(`${name}.raft`))).toEqual([]);
  const retired =
    'cluster-size election-steps figure-8 four-systems lease-clock lost-write pre-vote quorums random-timeouts repair roles state-machines';
  for (const name of retired.split(' ')) expect(exampleText(name), name).toMatch(/^raft 1\ntitle /);
});

test('the example article has the blocks that Embed copies', () => {
  const file = 'examples/embed/content/_index.md';
  const article = readFileSync(file, 'utf8');
  const current = article.replace(/```raft\n.*?```/gs, (block) => {
    const figure = FIGURES.find(({ title }) => block.includes(`\ntitle ${title}\n`));
    return codeBlock(publishedText(figure?.text ?? ''));
  });
  checkGenerated(file, current);
});
