// The scenarios in which a rule is off: their captions tell how the violation happens, and playback pauses at it.

import { beforeAll, expect, test } from 'vitest';
import { RULES } from '../../../generated/rules.ts';
import { startEngine } from '../../engine.ts';
import { brokenScenarioTexts } from '../../scenarios.ts';
import { unrenderedPage } from '../../unrendered-page.ts';

beforeAll(startEngine);

/** The captions of a scenario in canonical form, in order. */
function captionsOf(text: string): { atUs: number; said: string }[] {
  const lines = text.matchAll(/^@(\d+)([mu])s +say (".*")(?: about .*)?$/gm);
  return [...lines].map(([, at, unit, said = '']) => ({
    atUs: Number(at) * (unit === 'm' ? 1000 : 1),
    said: JSON.parse(said),
  }));
}

test('each rule has a scenario in the list', () => {
  expect(
    brokenScenarioTexts()
      .map(({ name }) => name)
      .sort(),
  ).toEqual(RULES.map(([rule]) => `broken/${rule}`).sort());
});

test.each(brokenScenarioTexts())(
  '$name: the last of two to four captions appears where playback pauses',
  ({ text }) => {
    const captions = captionsOf(text);
    expect(captions.length).toBeGreaterThanOrEqual(2);
    expect(captions.length).toBeLessThanOrEqual(4);
    const { dispatch, state, frame } = unrenderedPage();
    dispatch({ type: 'scenarioApplied', text });
    dispatch({ type: 'playToggled' });
    while (state().scene.playing) dispatch({ type: 'ticked', atUs: state().scene.atUs + 160_000 });
    const last = captions.at(-1);
    expect(frame().said).toBe(last?.said);
    const [, expected] = text.match(/^expect violation (\w+)/m) ?? [];
    if (expected === undefined) expect(frame().ended).toBe(true);
    else {
      expect(frame().violations.map(({ property }) => property)).toContain(expected);
      expect(state().scene.atUs).toBe(last?.atUs);
    }
  },
);
