// The list of built-in scenarios, and their files.

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  catalogNameOf,
  DEFAULT_SCENARIO,
  loadedText,
  OPENING,
  scenarioText,
} from '../../../run/scenario/catalog.ts';
import { SCENARIOS } from '../../../run/scenario/catalog-titles.ts';
import { brokenScenarioTexts, scenarioTexts } from '../../scenarios.ts';

test('every scenario is listed once, with its own title, and begins with a comment', () => {
  const files = readdirSync('scenarios', { recursive: true })
    .map(String)
    .filter((name) => name.endsWith('.raft') && !/^(systems|experiments|own)\b/.test(name));
  expect(SCENARIOS.map(({ name }) => `${name}.raft`).sort()).toEqual(files.sort());
  expect(new Set(SCENARIOS.map(({ title }) => title)).size).toBe(SCENARIOS.length);
  for (const { title, text } of [...scenarioTexts(), ...brokenScenarioTexts()]) {
    expect(text).toContain(`\ntitle ${title}\n`);
    expect(text).toMatch(/^# \S/);
  }
});

test('the default scenario is available at once, the others after they are loaded', async () => {
  expect(
    scenarioTexts()
      .slice(0, 2)
      .map(({ name }) => name),
  ).toEqual([OPENING, DEFAULT_SCENARIO]);
  const [opening, first, ...others] = scenarioTexts();
  const second = others.find(({ name }) => name === 'three-commands');
  expect(loadedText(OPENING)).toBe(opening?.text);
  expect(loadedText(DEFAULT_SCENARIO)).toBe(first?.text);
  expect(loadedText('three-commands')).toBeNull();
  expect(catalogNameOf(second?.text ?? '')).toBeNull();
  expect(await scenarioText('three-commands')).toBe(second?.text);
  expect(loadedText('three-commands')).toBe(second?.text);
  expect(catalogNameOf(second?.text ?? '')).toBe('three-commands');
});

test('an unknown name gives no scenario', async () => {
  for (const name of ['', 'no-such', '../README', '__proto__']) {
    await expect(scenarioText(name)).resolves.toBeNull();
  }
});
