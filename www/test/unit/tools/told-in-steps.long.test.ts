// @vitest-environment happy-dom

// Scenarios with steps instead of times: on the stage, as figures, in links and in the editors.

import { readdirSync, readFileSync } from 'node:fs';
import { Text } from '@codemirror/state';
import { beforeAll, describe, expect, test } from 'vitest';
import { highlightedParts } from '../../../app/text-editor/decorations.ts';
import { stepsByLine } from '../../../app/text-editor/step-results.ts';
import { editScenario, parseScenario } from '../../../base/engine/engine.ts';
import { outlineOf } from '../../../base/engine/outline.ts';
import { serverNames } from '../../../base/engine/scenario.ts';
import { withNames } from '../../../diagrams/appearance.ts';
import { panelsOf } from '../../../features/figures/layout/panels.ts';
import { resultSentence } from '../../../run/explain/steps/results.ts';
import { advance } from '../../../stage/state/pace.ts';
import { surveyRun } from '../../../stage/state/run-survey.ts';
import { sentenceOf } from '../../../stage/state/sentence.ts';
import { firstEntry } from '../../../tools/editor/first-text.ts';
import { changedText, draftOf } from '../../../tools/editor/options/draft.ts';
import { publishedText } from '../../../tools/editor/publish.ts';
import { rewritten, withScript } from '../../../tools/editor/sentences.ts';
import { element, opened } from '../../drawn-figure.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';

beforeAll(loadPage);

const EXAMPLES = readdirSync('examples/steps').filter((name) => name.endsWith('.raft'));
const example = (name: string) => readFileSync(`examples/steps/${name}`, 'utf8');
const STORY = 'servers A B C\nleader A\nput x=1 to B\ncrash A';
const WITH_SET_UP = STORY.replace('put', 'start\nput');

const stage = (text: string) => drawnPage(`#${ENGINE.linkOf(text)}/view=stage/play=0`);
const figure = (attributes: string, text = STORY) =>
  opened(element(`<raft-playground figure ${attributes}>${text}</raft-playground>`));
const endOf = (page: DrawnPage) => page.session().scenario().endUs;
const stepsOf = (page: DrawnPage) => page.session().text().split('seed 1\n')[1];

function saidAt(page: DrawnPage, atUs: number) {
  page.dispatch({ type: 'scrubbed', atUs });
  return sentenceOf(page.view());
}

describe('narration', () => {
  test.each(EXAMPLES)('%s shows each result when it is true, and long enough', async (name) => {
    const page = await figure('', example(name));
    const scenario = page.session().scenario();
    const named = (text: string) => withNames({ names: serverNames(scenario) }, text);
    const pace = page.view().narration?.pace ?? [];
    for (const { text, result } of scenario.steps) {
      if (!result?.sentence) continue;
      const { fromUs, toUs } = result;
      const { text: sentence, aside } = resultSentence(text, result);
      if (fromUs < toUs) expect(saidAt(page, toUs - 1).text, text).not.toBe(named(sentence));
      expect(saidAt(page, toUs)).toMatchObject({
        text: named(sentence),
        aside: aside && named(aside),
      });
      expect(Math.floor(advance(pace, toUs, 1.4)), text).toBe(toUs);
      expect(advance(pace, fromUs, 5), text).toBeGreaterThanOrEqual(toUs);
    }
    expect(page.plan()).toMatchObject({ fromUs: 0, toUs: scenario.endUs, errors: [] });
  });

  test('the arrow keys go from result to result, and to each caption', async () => {
    const page = await stage(`${STORY}\nsay "Gone."\nrestart A`);
    await page.click('Continue');
    const said: string[] = [];
    for (const key of [...Array(5).fill('ArrowRight'), ...Array(4).fill('ArrowLeft')]) {
      await page.press(key);
      said.push(sentenceOf(page.view()).text);
    }
    const before = [
      'A wins term 1 with the votes of B and C.',
      expect.stringContaining('2 of 3'),
      'A crashes.',
      'Gone.',
    ];
    expect(said).toEqual([...before, 'A restarts.', ...before.toReversed()]);
  });

  test.each(['auto', 'own'])('narration %s says where the run stops', async (narration) => {
    const page = await figure(`narration="${narration}" controls="none"`, `${STORY}\nelect C\nsay "Never."`);
    const details = page.root.querySelector('.figure-sentence .details')?.textContent;
    expect(details).toMatch(/^B has a longer log, and A is down\. The run stops at “elect C”.$/);
    expect(page.sentence()).toBe(`C cannot win. ${details}`);
  });

  test('automatic sentences come only within wait', async () => {
    const page = await stage(`${STORY}\nwait 1s\nrestart A`);
    const kinds = page.view().narration?.steps.map(({ kind }) => kind);
    expect(kinds?.join(' ')).toMatch(/^start (running result ){2}result waiting .*elected.* result result$/);
  });

  test('sentences and pictures use the same names', async () => {
    const renamed = await figure('names="S1=Oslo" controls="none"');
    expect(renamed.sentence()).toBe('Oslo crashes.');
    const timed = await figure('', 'servers A B C\n@0ms timeout A');
    expect([...timed.plan().appearance.names.values()]).toEqual(['A', 'B', 'C']);
    const long = await stage('servers Athens Byzantium\ncrash Athens');
    expect(saidAt(long, endOf(long)).text).toBe('S1 crashes.');
  });
});

describe('figures', () => {
  test('begin at start, and a still shows the end', async () => {
    const startUs = parseScenario(WITH_SET_UP).steps[0]?.result?.toUs;
    const page = await figure('', WITH_SET_UP);
    expect([page.plan().fromUs, page.scene().atUs]).toEqual([startUs, startUs]);
    expect((await stage(WITH_SET_UP)).scene().atUs).toBe(startUs);
    expect((await figure('controls="none"', WITH_SET_UP)).scene().atUs).toBe(endOf(page));
  });

  test('a storyboard has a still for each step', async () => {
    expect((await figure('storyboard')).stills()).toHaveLength(3);
    const page = await figure('storyboard', example('figure-8-overwritten.raft'));
    expect([page.stills().length, page.plan().errors]).toEqual([16, []]);
  });

  test('each case plays its own further steps to their end, and then those of a button', async () => {
    const page = await figure('cases="B: set latency 50ms; elect B\nC: elect C" buttons="Return: restart A"');
    const results = () => {
      page.dispatch({ type: 'scrubbed', atUs: endOf(page) });
      return panelsOf(page.plan(), page.view()).panels.map(({ caption }) => caption?.text);
    };
    expect(results()).toEqual([
      expect.stringContaining('B wins term 2'),
      expect.stringContaining('C cannot win'),
    ]);
    await page.click('Return');
    expect(results()).toEqual(['A restarts.', 'A restarts.']);
  });

  test('a button adds steps, even after one that fails, and Reset removes them', async () => {
    const page = await figure('buttons="Try C: elect C\nTry B: elect B"');
    const endUs = endOf(page);
    await page.click('Try C');
    expect(page.scene()).toMatchObject({ atUs: endUs, playing: true });
    await page.click('Try B');
    expect(saidAt(page, page.plan().toUs ?? 0).text).toContain('B wins');
    await page.click('Reset');
    expect(page.plan().toUs).toBe(endUs);
  });

  test('rerun resolves the steps again, and stays at the end', async () => {
    const page = await figure(
      'rerun slider="latency 10ms..100ms" at="end"',
      `say "Hello."\nleader S1\nput x=1`,
    );
    const endUs = endOf(page);
    await page.slide('100');
    expect(page.scene().atUs).toBeGreaterThan(2 * endUs);
    expect(page.sentence()).toContain('5 of 5 servers and is committed');
  });
});

describe('the playground', () => {
  test('a link has the steps and the exact moment, also within the set-up', async () => {
    const page = await stage(WITH_SET_UP);
    for (const atUs of [0, endOf(page) - 2, endOf(page) - 1]) {
      const { text } = saidAt(page, atUs);
      const link = await page.share();
      expect(link).toMatch(/#raft\+1\/.*leader\+A\/start\/put\+x=1\+to\+B/);
      const other = await drawnPage(new URL(link).hash);
      expect([other.scene().atUs, sentenceOf(other.view()).text]).toEqual([atUs, text]);
    }
  });

  test('another header keeps the steps', async () => {
    const page = await stage(STORY);
    const steps = stepsOf(page);
    for (const changes of [{ title: 'Mine' }, { clients: 2 }])
      page.dispatch({ type: 'startChanged', changes });
    expect([page.session().scenario().clients, stepsOf(page)]).toEqual([2, steps]);
  });

  test('a client that a step uses stays, and the page says why', async () => {
    const page = await stage('clients 3\nleader S1\nC2 put x=1');
    page.dispatch({ type: 'startChanged', changes: { clients: 2 } });
    expect([page.session().scenario().clients, page.notice()]).toEqual([2, null]);
    const { history } = page.state();
    page.dispatch({ type: 'startChanged', changes: { clients: 1 } });
    expect(page.notice()).toBe('C2 cannot be removed, because a step uses it.');
    expect(page.state().history).toBe(history);
  });

  test('after the story the user takes over, and Undo brings the steps back', async () => {
    const page = await stage('servers A B C\nleader A');
    saidAt(page, endOf(page));
    await page.settle();
    await page.click('Crash');
    expect(saidAt(page, 2_000_000).text).toMatch(/\b[BC]\b/);
    expect(page.view().frame.servers.filter(({ up, role }) => up && role === 'leader')).toHaveLength(1);
    await page.click('Undo');
    expect(stepsOf(page)).toBe('leader A\n');
  });
});

describe('editing', () => {
  test('Share makes a figure of the steps without times', async () => {
    const page = await stage(WITH_SET_UP);
    const text = firstEntry({ viewModel: page.view(), state: page.state(), dispatch: page.dispatch }).text;
    const draft = draftOf(text, surveyRun(text, 0));
    const changed = publishedText(changedText(draft, { playback: 'still' }));
    expect(changed).toContain('start\nput x=1 to B\ncrash A');
    expect(changed).not.toMatch(/@|clip:|at:|set /);
    expect(publishedText(STORY)).toMatch(/^raft 1\n/);
  });

  test('an edit keeps the comments of a text without a header', () => {
    const changed = withScript('# Mine\nleader S1 # first\nput x=1\n', { title: 'T' });
    expect(changed).toMatch(/# Mine\n(raft 1\n)?title T\nleader S1 # first\nput x=1/);
  });

  test.each(EXAMPLES)('%s can be rewritten as its timed form', (name) => {
    const text = example(name);
    const timed = editScenario(text, { script: parseScenario(text).script, expects: [] });
    expect(editScenario(rewritten(text, timed), {})).toBe(timed);
  });

  test('steps and names are highlighted', () => {
    const line = 'servers A 乙\ntry put A=A to A 乙 # A';
    const parts = highlightedParts(Text.of(line.split('\n')), line.indexOf('try')).map(
      ([from, to, kind]) => `${line.slice(from, to)}:${kind}`,
    );
    expect(parts).toEqual(['try:word', 'put:word', 'to:word', 'A:name', '乙:name', '# A:comment']);
  });
});

test('a header line among the steps does not move their results in the editor', () => {
  const lines = ['servers A B C', 'elect A', 'seed 4', 'crash A', 'title Late'];
  const steps = stepsByLine(outlineOf(lines.join('\n')), parseScenario(lines.join('\n')));
  expect(Array.from(steps, ([line, [step]]) => `${line}: ${step?.text}`)).toEqual([
    '2: elect S1',
    '4: crash S1',
  ]);
});
