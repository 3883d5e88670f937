// @vitest-environment happy-dom

// The ways between the editor, the stage and a figure.

import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { parseScenario } from '../../../base/engine/engine.ts';
import { outlineOf } from '../../../base/engine/outline.ts';
import { readFile } from '../../../features/share/scenario-file.ts';
import { figureSceneOf } from '../../../stage/scene/figure-link.ts';
import type { Arrival } from '../../../tools/editor/arrival.ts';
import { draftNames } from '../../../tools/editor/draft-names.ts';
import {
  type EditorEntry,
  OpenDraft,
  type RunSource,
  savedDrafts,
  storeDraft,
} from '../../../tools/editor/drafts.ts';
import { EXAMPLES, exampleText } from '../../../tools/editor/examples.ts';
import { firstEntry } from '../../../tools/editor/first-text.ts';
import { depart, departureBehind, departureOf } from '../../../tools/editor/play-from-here.ts';
import { momentAfter, readingOf } from '../../../tools/editor/reading.ts';
import { otherForm, RunForms } from '../../../tools/editor/run-forms.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';
import { sample } from '../../sample.ts';

beforeAll(loadPage);
beforeEach(() => {
  for (const storage of [localStorage, sessionStorage]) storage.clear();
});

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

const playFrom = (text: string, line: number) =>
  drawnPage(`#${depart(ENGINE, departureAt(text, line), { text, line })}`);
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
  test('plays the remaining steps, and leads back to the same text and line', async () => {
    const page = await playFrom(STORY, 3);
    expect(page.scene()).toMatchObject({ view: 'stage', playing: true });
    expect(page.frame().servers[0]).toMatchObject({ role: 'leader', up: true });
    await waitASecond(page);
    expect(page.frame().servers[0]?.up).toBe(false);
    expect(entryOf(page)).toEqual({ text: STORY, line: 3 });
  });

  test('runs the timers after the last step, with the author’s names', async () => {
    const page = await playFrom(linesOf(STORY, 7), 7);
    expect(page.scene()).toMatchObject({ view: 'stage', mode: { type: 'play' }, playing: true });
    expect(page.frame().servers.map(({ role, up }) => up && role)).toEqual([false, 'follower', 'follower']);
    await waitASecond(page);
    expect(page.root.querySelector('.stage-text')?.textContent).toMatch(/^B /);
    expect(page.frame().servers[1]?.role).toBe('leader');
  });

  test('finds the text from the link alone, also after another departure', async () => {
    const page = await playFrom(STORY, 7);
    await page.click('Restart A');
    const reloaded = await drawnPage(await page.url());
    await playFrom(linesOf(STORY, 3), 3);
    expect(departureBehind(reloaded.view().scenario)?.text).toBe(STORY);
    expect(departureBehind(parseScenario('servers A B C\n@1s crash A'))).toBeNull();
  });

  test.each([
    ['A, B, 丙', ['A', 'B', '丙']],
    ['node 1, node 2, node 3', []],
    ['S2=B', []],
  ])('gives the stage the names of a field if it can: %s', (field, names) => {
    const { run } = departureAt(`#| names: ${field}\nservers 3\nleader S1`, 3);
    expect(parseScenario(run)).toMatchObject({ servers: 3, names });
  });

  test('only tries a step that fails, and starts a header that has no step', () => {
    expect(departureAt(STORY, 9).text).toBe(`${linesOf(STORY, 7)}try elect C\n`);
    expect(departureAt(linesOf(STORY, 2), 1).text).toBe(`${linesOf(STORY, 2)}start\n`);
  });

  test('continues a text with times, and keeps its later lines', async () => {
    const text = 'servers 3\n@0ms timeout S1 # first\n@300ms crash S3\n@800ms crash S2\n@2s end\n';
    const page = await playFrom(text, 3);
    await waitASecond(page);
    await page.click('Crash S1');
    expect(entryOf(page).text).toMatch(
      /^servers 3\n@0ms timeout S1 # first\n@300ms crash S3\n@800ms crash S2\n@\w+ crash S1\n@2s end\n$/,
    );
  });

  test.each(EXAMPLES.map(([name]) => name))('leads back to %s from each of its lines', async (name) => {
    const text = exampleText(name) ?? '';
    const lines = text.split('\n').map((_, i) => i + 1);
    for (const line of sample(lines, 4)) {
      const page = await playFrom(text, line);
      expect([page.notice(), entryOf(page)]).toEqual([null, { text, line }]);
      expect(page.scene().atUs).toBe(departureAt(text, line).atUs);
    }
  });
});

describe('Edit this run', () => {
  const retold = (entry: Arrival) => new RunForms(() => {}).settled(entry);
  const kindsOf = (text: string) => outlineOf(text).statements.map(({ kind }) => kind);

  test('adds the new steps to the author’s text, marks them, and leaves the draft alone', async () => {
    const draft = { key: 'raft-playground.draft.1', text: STORY, savedAt: 1, writer: '' };
    storeDraft(draft);
    const page = await playFrom(linesOf(STORY, 7), 7);
    await waitASecond(page);
    await page.click('Restart A');
    const entry = await retold(entryOf(page));
    expect(entry.text.slice(0, linesOf(STORY, 7).length)).toBe(linesOf(STORY, 7));
    expect(entry.newLines?.map((line) => entry.text.split('\n')[line - 1]).join()).toMatch(
      /leader B.*restart A/,
    );
    expect(entry.newLines?.[0]).toBe(8);
    new OpenDraft(entry).save(entry.text);
    expect(savedDrafts()).toEqual([expect.objectContaining({ text: entry.text }), draft]);
    expect((await retold(entryOf(page))).key).toBe(savedDrafts()[0]?.key);
  });

  test('gives a copy all fields, the way to its original, and another name', async () => {
    const text = 'title My story\nservers A B C\nleader A\nput x=1 to B\ncrash A\n#| show: logs\n';
    const page = await playFrom(text, 3);
    await page.click('Crash A');
    const copy = await retold(entryOf(page));
    expect(copy).toMatchObject({
      text: '#| show: logs\ntitle My story\nservers A B C\nleader A\ncrash A\n',
      newLines: [5],
      original: { text, line: 3 },
    });
    expect(draftNames([text, copy.text, linesOf(copy.text, 4), 'leader S1'])).toEqual([
      { summary: 'My story', difference: 'line 4: put x=1 to B' },
      { summary: 'My story', difference: 'line 5: crash A' },
      { summary: 'My story', difference: 'ends at line 4' },
      { summary: 'leader S1', difference: '' },
    ]);
  });

  test('keeps the names of a field', async () => {
    const text = '#| names: A, B, C\nservers 3\nleader S1\n';
    const page = await playFrom(text, 3);
    await page.click('Crash A');
    expect((await retold(entryOf(page))).text).toBe(`${text}crash S1\n`);
  });

  test('offers the exact times, and the way back to the edited steps', async () => {
    const page = await playFrom(STORY, 4);
    await page.click('Crash A');
    const steps = await retold(entryOf(page));
    const other = (entry: EditorEntry) => otherForm(entry, entry.source as RunSource);
    const times = other({ ...steps, text: `${steps.text}heal\n` });
    expect(parseScenario(times.text).script).toEqual(page.view().scenario.script);
    expect(other(times)).toMatchObject({ text: `${steps.text}heal\n`, source: { form: 'steps' } });
  });

  test('gives a load its times and a reason', async () => {
    const page = await drawnPage('#raft+1/100ms+load+C1+put+every+50ms/1s+end/view=stage');
    const { text, source } = await retold(entryOf(page));
    expect(source).toMatchObject({ form: 'times', reason: expect.stringContaining('load') });
    expect(kindsOf(text)).toContain('command');
  });

  test('keeps the times when it is cancelled, and still offers steps', async () => {
    const page = await playFrom(STORY, 7);
    await page.click('Restart A');
    const timed = entryOf(page);
    const forms = new RunForms(() => {});
    const waiting = forms.settled(timed);
    forms.cancel();
    const entry = await waiting;
    expect([entry.text, entry.notice, entry.source?.form]).toEqual([timed.text, undefined, 'times']);
    expect(kindsOf((await retold(otherForm(entry, entry.source as RunSource))).text)).toContain('step');
  });

  test('takes all of a run that is only watched, but of a lesson only what was seen', async () => {
    const watched = await drawnPage('?scenario=leader-crash&view=stage');
    expect(entryOf(watched).source?.played.untilUs).toBe(watched.view().scenario.endUs);
    const lesson = await drawnPage('?lesson=02-elections&step=3');
    expect(entryOf(lesson).source?.played.untilUs).toBe(lesson.scene().atUs);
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

describe('a text with cases', () => {
  const text = `${linesOf(STORY, 6)}case "Raft"\ntry elect C\ncase "Unchecked" # mine too\noff up-to-date-vote\nelect C\n`;
  const playSecond = () =>
    drawnPage(`#${depart(ENGINE, departureOf(readingOf(text, 1), 9, 0), { text, line: 9 })}`);
  const chosen = ({ root }: DrawnPage) => root.querySelector('.case-switch [aria-pressed=true]')?.textContent;

  test('plays the cursor’s case on the stage, whose link keeps all cases', async () => {
    const page = await playSecond();
    await waitASecond(page);
    const linked = await drawnPage(await page.url());
    expect([chosen(linked), linked.frame().servers[2]?.role]).toEqual(['Unchecked', 'leader']);
    await linked.click('Raft');
    expect(linked.frame().servers.map(({ role, up }) => up && role)).toEqual([false, 'follower', 'follower']);
    await waitASecond(linked);
    expect([chosen(linked), linked.frame().servers[2]?.role]).toEqual(['Raft', 'candidate']);
    expect(entryOf(linked)).toEqual({ text, line: 9 });
  });

  test('continues one case after a command, and still offers the others', async () => {
    const page = await playSecond();
    await waitASecond(page);
    await page.click('Restart A');
    expect(chosen(page)).toBeUndefined();
    const copy = await new RunForms(() => {}).settled(entryOf(page));
    expect(copy.text).toMatch(/crash A\noff up-to-date-vote\nelect C\n.*restart A/s);
    expect(copy.original?.text).toBe(text);
    await page.click('Raft');
    expect(page.view().scenario).toEqual(parseScenario(text));
  });
});
