// @vitest-environment happy-dom

// A story that its reader has opened on the stage.

import { beforeAll, expect, test } from 'vitest';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { ENGINE, given } from '../../engine.ts';

beforeAll(loadPage);

/** The stage at the story's first caption. */
async function onStage(text: string, query = ''): Promise<DrawnPage> {
  const page = await drawnPage(`?view=stage${query}#${ENGINE.linkOf(text)}`);
  await goTo(page, page.view().narration?.steps.find(({ kind }) => kind === 'caption')?.atUs);
  return page;
}

function goTo(page: DrawnPage, atUs = 0): Promise<void> {
  page.dispatch({ type: 'scrubbed', atUs });
  return page.settle();
}

const sentence = ({ root }: DrawnPage) => root.querySelector('.stage-text')?.textContent;

function toldAfter(page: DrawnPage, commands: string): string {
  page.dispatch(given(commands));
  const { steps = [], at = 0 } = page.view().narration ?? {};
  return steps
    .slice(at)
    .flatMap(({ text, aside }) => [text, aside ?? ''])
    .join(' ');
}

const CASES =
  'servers A B C; leader A; crash B; case "One"; timeout C; say "First"; case "Two"; timeout C; say "Second"';

test('Undo brings back a command that another case has dropped', async () => {
  const page = await onStage(CASES);
  await page.click('Restart B');
  const own = page.text();
  await page.click('Two');
  expect(page.text()).not.toContain('restart');
  await page.click('Undo');
  expect(page.text()).toBe(own);
});

test('while a step runs, the last sentence stays', async () => {
  const page = await onStage(CASES);
  await goTo(page, page.view().narration?.steps.findLast(({ kind }) => kind === 'running')?.atUs);
  expect(sentence(page)).toContain('B crashes.');
});

test('its clients keep their names, also in the link, until another scenario opens', async () => {
  const first = await onStage('servers A B C; leader A; C2 put x=1; say "Done"', '&client-names=C2=Bob');
  await first.click('Crash A');
  const page = await drawnPage(await first.url());
  expect(page.root.querySelectorAll('.client')[1]?.textContent).toContain('Bob');
  page.dispatch({ type: 'clusterStarted', servers: 3 });
  expect(await page.url()).not.toContain('Bob');
});

test('a leader that has crashed does not retry', async () => {
  const page = await onStage('servers 3; leader S2; put x=1 to S1; elect S1; say "Elected"');
  page.dispatch(given('C1 put x=2'));
  const refusal = page.view().narration?.steps.find(({ aside }) => aside?.includes('S1 retries'));
  await goTo(page, (refusal?.atUs ?? 0) - 1000);
  const told = toldAfter(page, 'crash S1');
  expect(told).toContain('S3 refuses S1’s message');
  expect(told).not.toContain('S1 retries');
});

test('during joint consensus, a count says which voters it is about', async () => {
  const page = await onStage('servers 5; voters 3; leader S3; voters S3 S4 S5 to S1 S2; say "Joint"');
  expect(toldAfter(page, 'crash S3')).toMatch(
    /wins term \d with two of three old and two of three new voters\./,
  );
});

test('the link to a turning point’s answer goes with its sentence', async () => {
  const page = await onStage('servers A B C; leader A; isolate A; put x=1 via A; leader B; say "Split"');
  page.store.apply({ type: 'hostChanged', host: { home: 'start/' } });
  await page.click('Heal');
  await goTo(
    page,
    page.view().narration?.steps.find(({ explainedIn }) => explainedIn === 'log-repair')?.atUs,
  );
  expect(sentence(page)).toMatch(/A removes x=1.*Why\?/s);
  await goTo(page, page.scene().atUs + 3_000_000);
  expect(sentence(page)).not.toContain('Why');
});

test.each(['Charlie', 'Maximiliane Wolf'])(
  'a client called %s has room for its name and its write',
  async (name) => {
    const page = await onStage(
      'servers 5; clients 5; leader S1; put x=1; say "Done"',
      `&client-names=C1=${name}`,
    );
    expect(page.root.querySelector('.client')?.textContent).toMatch(new RegExp(`${name}.*x=1`, 's'));
  },
);
