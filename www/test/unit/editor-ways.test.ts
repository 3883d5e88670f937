// @vitest-environment happy-dom

// The ways between the editor, the stage and a figure.

import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { parseScenario } from '../../engine/engine.ts';
import { EXAMPLES, exampleText } from '../../pages/editor/examples.ts';
import { firstEntry } from '../../pages/editor/first-text.ts';
import { depart, departureOf, textBehind } from '../../pages/editor/play-from-here.ts';
import { momentAfter, readingOf } from '../../pages/editor/reading.ts';
import { readFile } from '../../panels/scenario-file.ts';
import { figureSceneOf } from '../../scene/figure-link.ts';
import { type DrawnPage, drawnPage, loadPage } from '../drawn-page.ts';
import { ENGINE } from '../engine.ts';

beforeAll(loadPage);
beforeEach(() => sessionStorage.clear());

const STORY = `#| show: logs
servers A B C   # mine
leader A
put x=1 to B
say "Now A fails."
crash A
# What happens next?
elect C
replicate
`;

const linesOf = (text: string, count: number) => `${text.split('\n', count).join('\n')}\n`;

function departureAt(text: string, line: number) {
  const reading = readingOf(text);
  return departureOf(reading, line, momentAfter(reading, line) ?? 0);
}

const playFrom = (text: string, line: number) => drawnPage(`#${depart(ENGINE, departureAt(text, line))}`);
const entryOf = (page: DrawnPage) =>
  firstEntry({ viewModel: page.view(), state: page.state(), dispatch: page.dispatch });

async function waitASecond(page: DrawnPage) {
  page.dispatch({ type: 'scrubbed', atUs: page.view().frame.atUs + 1_000_000 });
  await page.settle();
}

async function pasted(text: string) {
  const page = await drawnPage('#raft+1');
  page.dispatch(await readFile(new File([text], 'figure.raft')));
  await page.settle();
  return page;
}

describe('Play from here', () => {
  test('runs the timers from the cursor’s line on, with the author’s names', async () => {
    const page = await playFrom(STORY, 7);
    expect(page.scene()).toMatchObject({ view: 'stage', mode: { type: 'play' }, playing: true });
    expect(page.frame().servers.map(({ role, up }) => up && role)).toEqual([false, 'follower', 'follower']);
    await waitASecond(page);
    expect(page.root.querySelector('.stage-text')?.textContent).toMatch(/^B /);
    expect(page.frame().servers[1]?.role).toBe('leader');
  });

  test('keeps the text up to that line, also after a reload and another departure', async () => {
    const page = await playFrom(STORY, 7);
    await page.click('Restart A');
    const reloaded = await drawnPage(await page.url());
    await playFrom(STORY, 3);
    expect(textBehind(reloaded.view().scenario)).toBe(linesOf(STORY, 7));
    expect(textBehind(parseScenario('servers A B C\n@1s crash A'))).toBeNull();
  });

  test('only tries a step that fails, and starts a header that has no step', () => {
    expect(departureAt(STORY, 9).text).toBe(`${linesOf(STORY, 7)}try elect C\n`);
    expect(departureAt(STORY, 1).text).toBe(`${linesOf(STORY, 2)}start\n`);
  });

  test('continues a text with times, without its later lines', async () => {
    const text = 'servers 3\n@0ms timeout S1 # first\n@300ms crash S3\n@800ms crash S2\n@2s end\n';
    const page = await playFrom(text, 3);
    await waitASecond(page);
    await page.click('Restart S3');
    expect(entryOf(page).text).toMatch(
      /^servers 3\n@0ms timeout S1 # first\n@300ms crash S3\n@\w+ restart S3\n$/,
    );
  });

  test.each(EXAMPLES.map(([name]) => name))('gives a run without an end from each line of %s', (name) => {
    const text = exampleText(name) ?? '';
    for (const line of text.split('\n').keys()) {
      const { run, atUs } = departureAt(text, line + 1);
      const { script, steps } = parseScenario(run);
      expect([steps, script.filter((one) => one.command.type === 'end' || one.atUs > atUs)]).toEqual([
        [],
        [],
      ]);
    }
  });
});

test('the stage’s step markers have the author’s names', async () => {
  const page = await drawnPage('#raft+1/servers+A+B+C/leader+A/crash+A/view=stage');
  const labels = [...page.root.querySelectorAll('.stage-progress button')].map((dot) =>
    dot.getAttribute('aria-label'),
  );
  expect(labels.join()).toContain('A wins');
  expect(labels.join()).not.toContain('S1');
});

describe('Edit this figure keeps its reader’s', () => {
  test('commands, and marks them', async () => {
    const page = await pasted(`#| at: 640ms
#| buttons: Ann writes: C1 put PAIR
#| buttons: Repair network: heal
@0ms timeout S1 # mine
@300ms partition S1 S2 C1 | S3 S4 S5
@900ms end
`);
    await page.click('Ann writes');
    await page.click('Repair network');
    const { text, newLines = [] } = entryOf(page);
    expect(parseScenario(text).script).toEqual(page.view().scenario.script);
    expect(text).toContain('# mine');
    expect(newLines.map((line) => text.split('\n')[line - 1]).join()).toMatch(/put.*heal/);
    expect(figureSceneOf(text).clip?.toUs).toBe(page.state().figure?.plan.toUs);
  });

  test('steps', async () => {
    const text = '#| buttons: Stop it: crash A\nservers A B C # mine\nleader A\n';
    const page = await pasted(text);
    await page.click('Stop it');
    expect(entryOf(page)).toMatchObject({ text: `${text}try crash A\n`, newLines: [4] });
  });
});
