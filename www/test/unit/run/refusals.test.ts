// What counts as a refusal, in the page and in the command line's script.

import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { editScenario, isParseError, isRefusal, parseScenario } from '../../../base/engine/engine.ts';
import { Refusal } from '../../../base/engine/refusal.ts';
import * as headless from '../../../embed/headless/engine.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { unrenderedPage } from '../../unrendered-page.ts';

beforeAll(startEngine);
afterEach(() => vi.restoreAllMocks());

function thrownBy(call: () => unknown): unknown {
  try {
    call();
  } catch (thrown) {
    return thrown;
  }
  throw new Error('Nothing was thrown.');
}

test('the engine’s errors for a text and for a change are refusals', () => {
  expect(isRefusal(thrownBy(() => parseScenario('raft 1\nserv')))).toBe(true);
  const refused = thrownBy(() => editScenario('raft 1', { steps: ['nonsense'] }));
  expect(refused).toBeInstanceOf(Error);
  expect(isRefusal(refused)).toBe(true);
});

test('the use of a freed session is no refusal', () => {
  const session = ENGINE.open('raft 1');
  session.free();
  expect(isRefusal(thrownBy(() => session.text()))).toBe(false);
});

test.each([Error, ReferenceError, SyntaxError, TypeError])('a bug that throws %o is reported', (Kind) => {
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {});
  const page = unrenderedPage();
  page.dispatch({ type: 'presetChosen', name: 'first-value' });
  vi.spyOn(page.session(), 'stepForward').mockImplementation(() => {
    throw new Kind('a bug');
  });
  page.dispatch({ type: 'steppedForward' });
  expect([page.state().phase, page.refusals, logged.mock.calls.length]).toEqual(['broken', [], 1]);
  expect(headless.isRefusal(new Kind('a bug'))).toBe(false);
});

test('the line that Safari gives to each error makes no parse error', () => {
  expect(isRefusal(Object.assign(new Error('a bug'), { line: 1 }))).toBe(false);
  expect(isParseError(Object.assign(new Refusal('Not now.'), { line: 1 }))).toBe(false);
});

test('what the command line throws is a refusal with the same message', () => {
  headless.connect(() => {
    throw new Error('The scenario is full.');
  });
  const refused = thrownBy(() => headless.parseScenario('raft 1'));
  expect([headless.isRefusal(refused), String(refused)]).toEqual([true, 'Error: The scenario is full.']);
});
