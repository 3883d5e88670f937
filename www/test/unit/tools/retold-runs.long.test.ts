// @vitest-environment happy-dom

// What *Edit this run* keeps of a run, and what it says about the rest.

import { render } from 'lit-html';
import { beforeAll, expect, test } from 'vitest';
import { finish } from '../../../base/engine/sliced.ts';
import { warningsOf } from '../../../features/figures/state/warnings.ts';
import { runLike } from '../../../run/scenario/system-presets.ts';
import { choiceCommands, TIMEOUT_CHOICES } from '../../../run/scenario/timeout-choices.ts';
import type { Arrival } from '../../../tools/editor/arrival.ts';
import type { RunSource } from '../../../tools/editor/drafts.ts';
import { firstEntry } from '../../../tools/editor/first-text.ts';
import { formsBar, otherForm, RunForms } from '../../../tools/editor/run-forms.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';

beforeAll(loadPage);

const settled = (entry: Arrival) => new RunForms(() => {}).settled(entry);
const edit = (page: DrawnPage) =>
  settled(firstEntry({ viewModel: page.view(), state: page.state(), dispatch: page.dispatch }));
const stageOf = (text: string) =>
  drawnPage(`#raft+1/${text.replaceAll(' ', '+').replaceAll(';', '/')}/view=stage`);

function barOf(entry: Arrival): string {
  const root = document.createElement('div');
  render(
    formsBar(entry, () => {}),
    root,
  );
  return root.textContent;
}

/** Presses a button of *Timeouts*, and lets some time pass. */
async function choose(page: DrawnPage, name: string): Promise<void> {
  const choice = TIMEOUT_CHOICES.find((one) => one.name === name);
  page.dispatch({
    type: 'commandGiven',
    commands: choice ? choiceCommands(choice, page.view()) : runLike(name, page.view()),
  });
  page.dispatch({ type: 'scrubbed', atUs: page.view().frame.atUs + 400_000 });
  await page.settle();
}

test('a run with captions keeps its times until its author asks for steps', async () => {
  const timed = await edit(await drawnPage('?scenario=dropped-append&view=stage'));
  expect(timed.text).toMatch(/^@\w+ +say "/m);
  expect(barOf(timed)).toMatch(/keeps its exact times, because its captions.*Use steps/s);

  const steps = await settled(otherForm(timed, timed.source as RunSource));
  expect(steps.text).toMatch(/^# say "/m);
  expect(steps.text).not.toMatch(/^(say|@)/m);
  expect(barOf(steps)).toContain('captions or notes are now comments');
});

test('the opening becomes steps', async () => {
  const { text, source } = await edit(await drawnPage('?scenario=two-may-crash&view=stage'));
  expect(source?.form).toBe('steps');
  expect(text).not.toContain('say');
});

test('a fault at which the steps differ is named', async () => {
  const page = await stageOf('set latency 10ms;0ms timeout S1;200ms put x=1 via S1;215ms crash S1;300ms end');
  const entry = await edit(page);
  for (const place of [barOf(entry), entry.notice])
    expect(place).toContain('The steps differ from the original run at “crash S1”.');
});

test.each(['Too similar, Too short', 'Too long, Too long, Default', 'Too short, etcd, etcd'])(
  'no line that the page has written gets a warning after %s',
  async (names) => {
    const page = await drawnPage('?scenario=leader-crash&view=stage');
    for (const name of names.split(', ')) await choose(page, name);
    const { text } = await edit(page);
    expect(text).toContain('set election-timeout');
    expect(finish(warningsOf(text))).toEqual([]);
  },
);

test('an author’s line without effect stays, with its warning', async () => {
  const page = await stageOf('0ms restart S2;1s end');
  await choose(page, 'Too long');
  expect(finish(warningsOf((await edit(page)).text))).toMatchObject([
    { message: expect.stringContaining('restart S2') },
  ]);
});
