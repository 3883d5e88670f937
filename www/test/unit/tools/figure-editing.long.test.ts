// @vitest-environment happy-dom

// A figure's text as state: its edits, its link, and what a reader cannot do to it.

import { beforeAll, describe, expect, test } from 'vitest';
import { editScenario, openSession, parseScenario } from '../../../base/engine/engine.ts';
import { readFile } from '../../../features/share/scenario-file.ts';
import { figureSceneOf } from '../../../stage/scene/figure-link.ts';
import { readFigureText } from '../../../stage/scene/figure-text.ts';
import { withDefaults } from '../../../stage/scene/scene.ts';
import { joinUrl } from '../../../stage/scene/url.ts';
import { surveyRun } from '../../../stage/state/run-survey.ts';
import { pastedEntry } from '../../../tools/editor/arrival.ts';
import { exampleText } from '../../../tools/editor/examples.ts';
import { firstEntry, withCommandsOf } from '../../../tools/editor/first-text.ts';
import { withWordToggled } from '../../../tools/editor/options/choices.ts';
import { changedText, type DraftChanges, draftOf } from '../../../tools/editor/options/draft.ts';
import { figureSnippet, publishedText } from '../../../tools/editor/publish.ts';
import { sentencesOf, withSentence } from '../../../tools/editor/sentences.ts';
import { element, opened } from '../../drawn-figure.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { picker } from '../../sample.ts';

beforeAll(loadPage);

const FIGURE = `# A crash
raft 1
#| show: cluster logs
#| names: A, B, C
#| narration: own
#| clip: 100ms..600ms
#| loop: true
#| playing: true
servers 3
@0ms timeout S1 # so that A leads
@100ms say "A leads."
@400ms crash S3
@800ms say "Later."
@2s end
`;

const changed = (text: string, changes: DraftChanges) =>
  changedText(draftOf(text, surveyRun(text, 0)), changes);
const fieldsIn = (text: string) => Object.fromEntries(readFigureText(text).fields);
const said = (text: string) => sentencesOf(text).map(({ atUs, command }) => `${atUs / 1000} ${command.text}`);

async function pasted(text: string) {
  const page = await drawnPage('#raft+1');
  page.dispatch(await readFile(new File([text], 'figure.raft')));
  await page.settle();
  return page;
}

describe('a text with #| lines', () => {
  test('is a figure in an element, whose attributes win', async () => {
    const figure = await opened(element(`<raft-playground names="X">${FIGURE}</raft-playground>`));
    expect(figure.scene()).toMatchObject({ mode: { type: 'figure' }, loop: true, names: { S1: 'X' } });
    expect(figure.state().figureText).toBe(FIGURE.trim().replace('A, B, C', 'X'));
  });

  test('is a figure when it is dropped, also with the fences of its code block', async () => {
    const page = await pasted(`\`\`\`raft\n${FIGURE}\`\`\`\n`);
    expect(page.root.querySelector('.figure-sentence')?.textContent).toBe('A leads.');
    expect(page.state().figureText).toBe(FIGURE);
  });

  test('names the line of a wrong value, and still draws', async () => {
    const page = await pasted(FIGURE.replace('loop: true', 'lop: true'));
    expect(page.notice()).toBe('Line 7: There is no field “lop”. Did you mean “loop”?');
    expect(page.root.querySelector('.figure-pictures svg')).not.toBeNull();
  });
});

test('a figure appears even if its element names a lesson that does not exist', async () => {
  const figure = await opened(element('<raft-playground lesson="none" names="A">raft 1</raft-playground>'));
  expect(figure.root.querySelector('.figure [data-name=S1]')?.textContent).toBe('A');
});

describe('an edit', () => {
  test('changes only its own line', () => {
    expect(changed(FIGURE, { clip: { fromUs: 0, toUs: 500_000 } })).toBe(
      FIGURE.replace('100ms..600ms', '0ms..500ms'),
    );
    const sentences = withSentence(sentencesOf(FIGURE), 100_000, { text: 'It is `A`.' });
    expect(changed(FIGURE, { sentences })).toBe(FIGURE.replace('A leads."', 'It is `A`."'));
  });

  test('to a still keeps the clip, so that a loop gets it back', () => {
    const still = changed(FIGURE, { playback: 'still', momentUs: 250_000 });
    expect(fieldsIn(still)).toMatchObject({ at: '250ms', clip: '100ms..600ms', controls: 'none' });
    expect(fieldsIn(changed(still, { playback: 'loop', autoplays: true }))).toEqual(fieldsIn(FIGURE));
  });

  test('of a layer leaves those of other pictures where they are', () => {
    expect(withWordToggled(['cluster', 'logs', 'disks'], 'cluster', 'links')).toEqual([
      'cluster',
      'links',
      'logs',
      'disks',
    ]);
  });
});

test('a command given while exploring a figure keeps its clip, its later sentences and its end', () => {
  const explored = 'servers 3\n@0ms timeout S1\n@300ms say ""\n@300ms C1 put x=1';
  expect(withCommandsOf(FIGURE, explored)).toBe(FIGURE.replace('@400ms', '@300ms C1 put x=1\n@400ms'));
});

test('a command that repeats one of the figure at the same time is added too', () => {
  const text = 'servers 3\n@0ms timeout S1\n@300ms C1 get x\n';
  expect(withCommandsOf(text, `${text}@300ms C1 get x`).match(/C1 get x/g)).toHaveLength(2);
});

describe('the timed form of an explored run is that run', () => {
  const STORY = '#| show: logs\nservers A B C # mine\nleader A\nput x=1\n';

  async function exploredAtEnd(text: string) {
    const page = await pasted(text);
    page.dispatch({ type: 'scrubbed', atUs: parseScenario(text).endUs });
    await page.click('Explore this run');
    return page;
  }

  async function waitASecond(page: DrawnPage) {
    page.dispatch({ type: 'scrubbed', atUs: page.view().frame.atUs + 1_000_000 });
    await page.settle();
  }

  function expectSameRun(page: DrawnPage): string {
    const { text } = firstEntry({ viewModel: page.view(), state: page.state(), dispatch: page.dispatch });
    const [made, seen] = [text, page.text()].map((one) => {
      const session = openSession(one);
      session.seek(page.view().frame.atUs);
      const { servers, clients } = session.frame(1, 0);
      session.free();
      return { servers, clients };
    });
    expect(made).toEqual(seen);
    return text;
  }

  test('with an election between two commands', async () => {
    const page = await exploredAtEnd(exampleText('stale-candidate') ?? '');
    await page.click('Restart');
    await waitASecond(page);
    await page.click('Write');
    await waitASecond(page);
    const write = page.view().frame.clients[0]?.last;
    expect(write?.outcome).toBe('ok');
    expect(figureSceneOf(expectSameRun(page)).clip?.toUs).toBeGreaterThan(write?.returnedUs ?? Infinity);
  });

  test('with an election after the last command', async () => {
    const page = await exploredAtEnd(STORY);
    await page.click('Crash');
    await waitASecond(page);
    expect(expectSameRun(page)).toContain('#| show: logs');
  });

  test('without a later command of the figure that the run has passed', () => {
    const explored = 'servers 3\n@0ms timeout S1\n@300ms C1 put x=1';
    expect(withCommandsOf(FIGURE, explored, 500_000)).not.toContain('crash S3');
    expect(withCommandsOf(FIGURE, `${explored}\n@500ms C1 get x`)).not.toContain('crash S3');
  });

  test('with a setting that was changed at the start', () => {
    expect(withCommandsOf(FIGURE, FIGURE.replace('servers 3', 'servers 3\nset pre-vote on'))).toContain(
      'pre-vote on',
    );
  });
});

test('a clip that was not trimmed grows with the run', () => {
  const before = editScenario('raft 1\nservers 3\n@0ms timeout S1', {});
  const text = changed(before, { playback: 'loop' });
  const grown = withCommandsOf(text, editScenario(`${before}@3s crash S1\n`, {}));
  expect(figureSceneOf(grown).clip?.toUs).toBeGreaterThan(3_000_000);
});

test('the editor offers the latest of many operations, with its own number', () => {
  const text =
    'raft 1\nservers 3\nclients 2\n@0ms timeout S1\n@100ms load C2 put every 1ms\n@7s C1 put last=1\n@7s end';
  const { operations } = surveyRun(text, 0, 7_000_000);
  expect(operations.find(({ label }) => label.includes('last=1'))?.follow).toEqual({ client: 'C1', nth: 1 });
  expect(operations.findLast(({ follow }) => follow.client === 'C2')?.follow.nth).toBeGreaterThan(100);
});

test('a published figure has no expectations, and only the sentences that it shows', async () => {
  const text = FIGURE.replace('@2s end', '@2s end\nexpect leader S1');
  expect(publishedText(text)).toBe(FIGURE.replace('@800ms say "Later."\n', ''));
  expect(said(publishedText(text.replace('narration: own', 'narration: none')))).toEqual([]);
  expect((await figureSnippet(text, true, false)).alt).toBe('A run of Raft. A leads.');
});

const LINES = [
  [
    'show: cluster links',
    'show: logs disks cluster',
    'show: timeline outages',
    'show: sequence',
    'show: space-time',
  ],
  [
    'names: 甲, a\\, b, `c`',
    'names: S2=<b>, C1={{ x }}',
    'hide: timers S3',
    'lang: zh',
    'labels: leader=primary',
  ],
  ['clip: 50ms..900ms', 'at: 412ms', 'loop: true', 'playing: true', 'speed: 0.1', 'controls: none'],
  [
    'theme: dark',
    'caption: "Two\\nlines & #more"',
    'alt: 50% / “quoted”',
    'narration: own',
    'narration: none',
  ],
  [
    'buttons: Cut: cut S1<->S2',
    'buttons: Crash it: crash leader',
    'slider: servers 3..5',
    'slider: latency 1ms..50ms',
  ],
];

function randomFigure(seed: number): string {
  const pick = picker(seed);
  const lines = [...LINES, ...LINES.slice(1)]
    .filter(() => pick([true, true, false]))
    .map((some) => `#| ${pick(some)}`);
  const sentence = JSON.stringify(pick(['``` "a" ```', '领导者 S1', '</pre> $x$']));
  return [
    pick(['raft 1', '#| figure: true\nraft 1']),
    ...lines,
    '#| narration: auto',
    'servers 3',
    `seed ${seed}`,
  ]
    .concat('@300ms C1 put x=1', `@350ms say ${sentence}`, '@1s end')
    .join('\n');
}

const SEEDS = Array.from({ length: 6 * Number(process.env.SWEEP ?? 1) }, (_, seed) => seed);

test.each(SEEDS)(
  'a random figure is the same after a link and the editor, whatever its reader does: seed %i',
  async (seed) => {
    const text = randomFigure(seed);
    const { url } = await figureSnippet(text, false, false);
    const page = await drawnPage(joinUrl('', url ?? { query: '', fragment: '' }));
    const address = await page.url();
    const pick = picker(seed);
    for (let moves = 0; moves < 6; moves++) {
      const controls = [...page.root.querySelectorAll<HTMLInputElement>('.figure button, .figure input')];
      const control = pick(controls);
      if (control?.type === 'range') control.value = pick([control.min, control.max]);
      for (const type of control?.type === 'range' ? ['input', 'change'] : ['click'])
        control?.dispatchEvent(new MouseEvent(type, { bubbles: true }));
      await page.settle();
    }
    // `rest` is the length of the options, which includes the changes.
    const authorsPart = (link: string) => link.replace(/\/rest=\d+|\/changes=.*/g, '');
    expect(authorsPart(await page.url())).toBe(authorsPart(address));
    const inEditor = changed(page.state().figureText ?? '', {});
    expect(withDefaults(figureSceneOf(inEditor))).toEqual(withDefaults(figureSceneOf(text)));
    expect(parseScenario(inEditor)).toEqual(parseScenario(text));
    page.session().free();
  },
);

test.each([
  '# Why\nservers A B C\nleader A # first\n\n# crash B\ncrash A\n',
  'raft 1\n#| show: logs\n# 北京\n@10ms timeout S1 // first\n@1s end',
])('the editor’s link keeps the comments of %j', async (text) => {
  const { url } = await figureSnippet(text, false, false);
  const opened = await pastedEntry(`#${url?.fragment}`);
  expect(opened.text.replace('#| story: true\n', '')).toBe(text);
});
