// @vitest-environment happy-dom
// The default embed of a run opens at the sender's moment, and plays all that they did.

import { beforeAll, expect, test } from 'vitest';
import { shareableRun } from '../../../features/share/run.ts';
import { snippetText } from '../../../features/share/snippets.ts';
import { readersCommands } from '../../../run/scenario/readers-start.ts';
import { element, opened } from '../../drawn-figure.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { picker, sample } from '../../sample.ts';

beforeAll(loadPage);

const STAGE = '#raft+1/0ms+timeout+S1/view=stage/at=100ms';

async function wait(page: DrawnPage, ms: number): Promise<void> {
  page.dispatch({ type: 'scrubbed', atUs: page.scene().atUs + 1000 * ms });
  await page.settle();
}

async function embedOf(sender: DrawnPage, chosen = {}) {
  const props = { viewModel: sender.view(), state: sender.state(), dispatch: sender.dispatch };
  const link = sender.effects.link()?.();
  if (!link) throw new Error('The page has no link.');
  const snippet = await shareableRun(props, link).snippet({ tab: 'embed', ...chosen }, false);
  const markup = snippetText('tag', snippet, 'https://raft.example/') ?? '';
  const embed = await opened(element(markup.replace(/<script.*/, '')));
  expect(embed.refusals).toEqual([]);
  return embed;
}

/** The buttons before these are the reader's. */
const playerOf = ({ controls }: { controls(): string[] }) => controls().slice(controls().indexOf('Reset'));

const momentOf = (page: DrawnPage) => [page.scene().atUs, page.frame().servers, page.view().ui.overwritten];

const SEEDS = Array.from({ length: 24 }, (_, seed) => seed);

test.each(sample(SEEDS, 11))('the embed of the clicks with seed %i plays each of them', async (seed) => {
  const pick = picker(seed);
  const hasFlow = seed % 2 === 0;
  const sender = await drawnPage(`${STAGE}/flow=${Number(hasFlow)}`);
  for (let clicks = pick([2, 3, 5]); clicks > 0; clicks--) {
    const labels = Array.from(sender.root.querySelectorAll('[data-control]'), (one) =>
      (one.getAttribute('aria-label') ?? one.textContent).trim(),
    );
    await sender.click(pick(labels.filter((label) => /^(Write|Crash|Restart|Split|Heal)/.test(label))));
    const ms = pick([0, 5, 80, 700]);
    if (ms > 0) await wait(sender, ms);
  }
  await wait(sender, pick([0, 0, -50]));
  const commands = [...readersCommands(sender.view().scenario, sender.state().written.opened)];

  const embed = await embedOf(sender, { hasMoves: hasFlow });
  expect(momentOf(embed)).toEqual(momentOf(sender));
  expect(playerOf(embed)).toEqual(['Reset', 'Play', 'Time']);
  expect(embed.root.querySelector('svg.flow') !== null).toBe(hasFlow);
  const height = () => embed.root.querySelector('.figure-pictures svg')?.getAttribute('height');
  const openingHeight = height();
  await embed.click('Play');
  expect(embed.scene().atUs).toBeLessThan(commands[0]?.atUs ?? 0);
  expect(height()).toBe(openingHeight);
  await embed.playTo(60_000);
  expect(embed.scene().atUs).toBeGreaterThan(commands.at(-1)?.atUs ?? Infinity);
  expect(playerOf(embed)).toEqual(['Reset', 'Play again', 'Time']);
});

test.each([
  ['times', STAGE],
  ['moves', '#raft+1/leader+S1/move-by-move/move+write+C1+x=1/put+x=1+to+S2+S3/view=stage'],
])('the embed of a run with %s has Undo and Redo once the reader has moved', async (_, link) => {
  const embed = await embedOf(await drawnPage(link));
  embed.store.apply({ type: 'hostChanged', host: { prefersStill: true } });
  const shown = () => [embed.text(), ...momentOf(embed)];
  const authors = shown();
  expect(embed.controls()).not.toContain('Undo');
  await embed.click('Crash S1');
  const crashed = shown();
  expect(embed.controls().slice(-2)).toEqual(['Undo', 'Redo']);
  await embed.click('Undo');
  expect(shown()).toEqual(authors);
  await embed.click('Redo');
  expect(shown()).toEqual(crashed);
});

test('an overwritten write stays struck out, and only the first Play starts over', async () => {
  const sender = await drawnPage(STAGE);
  for (const [label, ms] of Object.entries({ Split: 5, Write: 600, Heal: 150 })) {
    await sender.click(label);
    await wait(sender, ms);
  }
  const embed = await embedOf(sender);
  expect(embed.root.querySelector('.removed[role=img]')?.getAttribute('aria-label')).toContain('x=1');
  await embed.click('Play');
  await embed.seek(300);
  await embed.click('Play');
  expect(embed.scene().atUs).toBe(300_000);
  expect((await embedOf(sender, { plays: true })).scene()).toMatchObject({ atUs: 99_000, playing: true });
  expect((await embedOf(sender, { start: 'start' })).scene().atUs).toBe(0);
  expect((await embedOf(sender, { explores: true })).scene().sinceUs).toBe(99_000);
});

test.each([
  '0ms+timeout+S1/200ms+end/at=900ms/pastend=1',
  'servers+A+B+C/leader+A/start/put+x=1/crash+A/at=2000ms/pastend=1',
  'servers+A+B+C/leader+A/start/put+x=1/crash+A/play=0',
  'protocol+two-phase-commit/10ms+C1+put+x=1/at=30ms',
])('the embed of %s opens at the same moment', async (link) => {
  const sender = await drawnPage(`#raft+1/${link}/view=stage`);
  expect(sender.refusals).toEqual([]);
  const embed = await embedOf(sender);
  expect(momentOf(embed)).toEqual(momentOf(sender));
  expect(embed.controls().slice(-2)).toEqual(['Play', 'Time']);
  expect(embed.controls().includes('Reset')).toBe(!link.includes('two-phase-commit'));
});

test('a snippet of 0.11.0 keeps its fixed height, and plays on from its moment', async () => {
  const text = 'raft 1\n@0ms timeout S1\n@100ms crash S1';
  const embed = await opened(element(`<raft-playground view="stage" at="110ms">${text}</raft-playground>`));
  expect(embed.root.querySelector('.figure.fitted')).not.toBeNull();
  expect(embed.controls()).toEqual(['Play']);
  await embed.click('Play');
  expect(embed.scene().atUs).toBe(110_000);
});

test('the embed has the moves in Chinese, and the moves or the analysis on request', async () => {
  const partsOf = async (sender: DrawnPage, chosen = {}) =>
    (await embedOf(sender, chosen)).scene().pictures?.slice(2).join(' ');
  const phone = await drawnPage(STAGE, { width: 390, height: 844 });
  expect(await partsOf(phone)).toBe('');
  expect(await partsOf(phone, { hasMoves: true })).toBe('moves');
  expect(await partsOf(phone, { hasMoves: false, hasAnalysis: true })).toBe('analysis');
  expect(await partsOf(await drawnPage(`${STAGE}/flow=0`), { isChinese: true })).toBe('moves');
});

test('an embed with a question says each line once, and lists every move, the current one with its outcome', async () => {
  const sender = await drawnPage(STAGE);
  for (const [label, ms] of Object.entries({ Split: 5, Write: 600, Heal: 150 })) {
    await sender.click(label);
    await wait(sender, ms);
  }
  const { root } = await embedOf(sender, {
    question: 'Is it lost?',
    answers: ['writes'],
    hasMoves: true,
    hasAnalysis: true,
  });
  const answers = Array.from(root.querySelectorAll('.findings-picture'), (one) =>
    one.getAttribute('aria-label'),
  );
  expect(answers).toEqual([expect.stringMatching(/^Is it lost\?.*is lost.*It was never acknowledged/)]);
  const moves = Array.from(
    root.querySelectorAll('.move-heading'),
    (one) => one.querySelector('.move-outcome') !== null,
  );
  expect(moves).toEqual([false, false, true]);
});

test.each([
  ['', ['Moves', 'Logs', 'Analysis']],
  ['brief', []],
])('on a phone, a replay with “%s” has the tabs %s', async (field, tabs) => {
  const link = `#raft+1/0ms+timeout+S1/100ms+crash+S1/show=cluster+logs+moves+analysis/clip=0ms..900ms/replay=1`;
  const { root } = await drawnPage(field ? `${link}/${field}=1` : link, { width: 390, height: 844 });
  expect(root.querySelector('.move-heading')).not.toBeNull();
  expect(Array.from(root.querySelectorAll('.figure-tabs button'), (one) => one.textContent)).toEqual(tabs);
});
