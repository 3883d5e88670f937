// What the stage tells after the user's commands, how soon, and which part of the run its timeline shows.

import { nothing } from 'lit-html';
import { beforeAll, expect, test } from 'vitest';
import { loadedText, OPENING } from '../../../run/scenario/catalog.ts';
import { choiceCommands, TIMEOUT_CHOICES } from '../../../run/scenario/timeout-choices.ts';
import { helpLink } from '../../../stage/panels/help-link.ts';
import { actionOf, type MainAction, mainActions } from '../../../stage/panels/selection-actions.ts';
import { windowChoice } from '../../../stage/state/timeline-window.ts';
import { startEngine } from '../../engine.ts';
import { stage } from '../../stage.ts';
import { told } from '../../stories.ts';

beforeAll(startEngine);

function afterOpening() {
  const page = stage(loadedText(OPENING) ?? '', 1_000_000);
  const click = (name: MainAction, seconds: number) => {
    page.dispatch(actionOf(mainActions(page.frame())[name]));
    return page.play(seconds);
  };
  return { ...page, click };
}

function splitAndWrite(waitSeconds: number) {
  const page = afterOpening();
  page.click('split', waitSeconds);
  for (let i = 0; i < 5; i++) page.click('write', 0.3);
  return page;
}

test.each([
  [0.5, /^S1, S4 and S5 refuse/],
  [13, /steps down/],
])(
  'with five writes %d s after a split, Heal has its effect within two seconds, and nothing is said twice',
  (wait, effect) => {
    const said = splitAndWrite(wait).click('split', 16);
    expect(said[0]?.frames).toBeLessThan(20);
    expect(said[1]?.text).toMatch(effect);
    const forms = said.map(({ text }) => text.replace(/\d+/g, '#'));
    expect(forms).toEqual([...new Set(forms)]);
    expect(forms.join()).not.toContain('cannot commit');
    expect(forms.at(-1)).toContain('the same log');
  },
);

test('writes that are stuck share a sentence, and so do their timeouts', () => {
  const { watch } = splitAndWrite(0.5);
  expect([...watch(), ...watch()].filter((text) => /^S3 cannot commit|stops waiting/.test(text))).toEqual([
    'S3 cannot commit x=5 and four more. They are on only two of five disks.',
    'C1 stops waiting for five answers. It cannot know what will be written.',
  ]);
});

test('Too short starts an election within two seconds, and several within twelve', () => {
  const { dispatch, view, play, frame } = afterOpening();
  const commands = TIMEOUT_CHOICES.flatMap((one) =>
    one.name === 'Too short' ? choiceCommands(one, view()) : [],
  );
  const term = () => Math.max(...frame().servers.map((one) => one.term));
  dispatch({ type: 'commandGiven', commands, plays: true });
  play(2);
  expect(term()).toBe(3);
  expect(play(10).map(({ text }) => text)).toEqual([
    'There is no stable leader. The timeout is shorter than the 50 ms between heartbeats.',
    'There is no stable leader. Servers often time out before an election can finish.',
  ]);
  expect(term()).toBeGreaterThan(6);
});

test('the timeline begins shortly before the user’s commands, and they fill most of it', () => {
  const { click, view, state, scene, dispatch } = afterOpening();
  const window = () => windowChoice(view(), state()).windowAt(scene().atUs, view().reachedUs);
  click('write', 0.1);
  for (const name of ['crash', 'restart'] as const) {
    click(name, 12);
    const { fromUs, toUs } = window();
    expect(fromUs).toBeGreaterThan(800_000);
    expect(fromUs).toBeLessThan(1_000_000);
    expect((scene().atUs - fromUs) / (toUs - fromUs)).toBeGreaterThan(0.65);
  }
  dispatch({ type: 'scrubbed', atUs: 300_000 });
  expect(window().fromUs).toBe(0);
});

test.each([
  ['@0ms timeout S1;@6ms timeout S2', 'S2 loses the election: too many votes went to others.'],
  ['@0ms timeout S1;@2ms timeout S2', 'S2 loses the election: S1 got enough votes first.'],
  [
    '@0ms timeout S1;@20ms cut S1->S3;@90ms timeout S3;@100ms heal',
    'S3 loses the election: its log is behind.',
  ],
  ['@0ms timeout S1;@1ms timeout S2;@2ms timeout S2', 'S1 loses the election: term 2 has already begun.'],
  ['@0ms pause S2 S3;@1ms timeout S1', 'S1 got too few votes in time, so it tries again in term 2.'],
])('a candidate that loses gets its reason: %s', (script, reason) => {
  expect(told(`raft 1;servers 3;set latency 10ms;${script};@400ms end`).join('\n')).toContain(reason);
});

test('two servers are “both”', () => {
  const said = stage('raft 1;servers 2;@0ms timeout S1', 200_000).press('write').join();
  expect(said).toMatch(/Both servers know.*Both servers have the same log/);
});

test('a lost write needs no help once a later one has succeeded', () => {
  const { click, press, frame, state, dispatch } = afterOpening();
  click('write', 0);
  press('crash');
  press('write');
  dispatch({ type: 'scrubbed', atUs: 2_000_000 });
  expect(frame().clients[0]?.current).not.toBeNull();
  expect(helpLink(frame(), { ...state(), home: './' }, dispatch, true)).toBe(nothing);
});
