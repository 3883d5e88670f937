// The settings in force at a time, their sliders, and the warnings about them.

import { beforeAll, expect, test } from 'vitest';
import { exceptions, isOn, resetValue, settingValue } from '../../../base/engine/settings.ts';
import { SETTINGS, type SettingWord } from '../../../run/scenario/language.ts';
import { nearestStep, sliderSteps } from '../../../run/scenario/slider-steps.ts';
import { checkTiming } from '../../../run/scenario/timing-checks.ts';
import { ENGINE, settingsOf, startEngine } from '../../engine.ts';
import { aConfiguration } from '../../frames.ts';

beforeAll(startEngine);

const TEXT = [
  'raft 1',
  'servers 3',
  'set latency 5ms',
  'set latency S1->S2 80ms',
  'set heartbeat 20ms',
  'off one-vote',
  '@200us crash S1',
  '@1500us set heartbeat 50ms',
  '@100ms set latency 7ms',
  '@2000ms on one-vote',
  '@2000ms set client-timeout 2000ms',
].join('\n');

const setting = (name: string): SettingWord => {
  const found = SETTINGS.find((one) => one.name === name);
  if (!found) throw new Error(name);
  return found;
};

const exactly = (us: number) => ({ minUs: us, maxUs: us, rare: null });

test('a setting has the value that was given last', () => {
  const link = { from: 'S1', to: 'S2' };
  const start = settingsOf(TEXT);
  expect(settingValue(start, 'latency')).toEqual(exactly(5_000));
  expect(settingValue(start, 'latency', link)).toEqual(exactly(80_000));
  expect(settingValue(start, 'latency', { from: 'S2', to: 'S1' })).toEqual(exactly(5_000));
  expect(settingValue(start, 'loss')).toBe(0);
  expect(isOn(start, 'one-vote')).toBe(false);
  expect(isOn(start, 'pre-vote')).toBe(true); // the rule, not the setting
  expect(settingValue(start, 'pre-vote')).toBe('off');
  expect(exceptions(start, 'latency')).toEqual([{ scope: link, value: exactly(80_000) }]);
  const later = settingsOf(TEXT, 100_000);
  expect(settingValue(later, 'latency', link)).toEqual(exactly(7_000)); // a later value for all links replaces it
  expect(exceptions(later, 'latency')).toEqual([]);
  expect(settingValue(settingsOf(TEXT, 99_999), 'latency')).toEqual(exactly(5_000));
});

test('a disk that is sometimes slow keeps its usual value apart', () => {
  const now = settingsOf('raft 1\nset fsync S2 1ms..3ms sometimes 2000ms..5000ms 0.1%\nset contact leader');
  const usual = { minUs: 1_000, maxUs: 3_000 };
  expect(settingValue(now, 'fsync', 'S2')).toEqual({
    ...usual,
    rare: { minUs: 2e6, maxUs: 5e6, ppm: 1_000 },
  });
  expect(resetValue(now, 'fsync', 'S2')).toEqual(usual);
  expect(settingValue(now, 'contact')).toBe('leader');
});

test('the engine says whose setting a command for the leader has changed', () => {
  const text = 'raft 1\n@0ms timeout S3\n@1000ms set fsync leader 400ms';
  expect(exceptions(settingsOf(text), 'fsync')).toEqual([]);
  expect(exceptions(settingsOf(text, 1_000_000), 'fsync')).toEqual([
    { scope: 'S3', value: exactly(400_000) },
  ]);
});

test('a setting is reset to its value at the start, and then to its default', () => {
  expect(resetValue(settingsOf(TEXT), 'heartbeat')).toBe(50_000);
  expect(resetValue(settingsOf(TEXT, 2_000), 'heartbeat')).toBe(20_000);
  expect(resetValue(settingsOf(TEXT), 'loss')).toBeNull();
  const later = settingsOf(TEXT, 3_000_000);
  expect(resetValue(later, 'client-timeout')).toBeNull();
  expect(resetValue(later, 'rule', 'one-vote')).toBe('off');
});

test('a slider covers the whole range in steps that the engine takes', () => {
  for (const one of SETTINGS.filter(({ kind }) => kind !== 'choice')) {
    const all = sliderSteps(one);
    const [least, most] = one.limits;
    expect([all[0], all.at(-1)], one.name).toEqual([least, one.values[2] ? Infinity : most]);
    const session = ENGINE.open(`raft 1\nprotocol ${one.protocol === '2pc' ? 'two-phase-commit' : 'raft'}`);
    const scope = one.scope === 'server' ? 'S1' : null;
    expect(
      [...all].sort((a, b) => a - b),
      one.name,
    ).toEqual(all);
    expect(all.length, one.name).toBeLessThan(120);
    for (const [i, n] of all.entries()) {
      const value = one.kind === 'range' ? exactly(n) : n === Infinity ? (one.values[2] ?? '') : n;
      session.give([{ type: 'set', setting: { name: one.name, scope, value } }]);
      expect(settingValue(session.frame(1, 0).settings, one.name, scope)).toEqual(value);
      expect(nearestStep(all, n), one.name).toBe(i);
    }
  }
  expect(nearestStep(sliderSteps(setting('heartbeat')), 155_000)).toBe(
    nearestStep(sliderSteps(setting('heartbeat')), 150_000),
  );
});

const timingOf = (lines: string, servers = 5) =>
  checkTiming(
    settingsOf(`raft 1\n${lines}`),
    aConfiguration(Array.from({ length: servers }, (_, i) => `S${i + 1}`)),
  );

test('the paper’s settings give no warnings and a plausible failover time', () => {
  const { warnings, roundTrip, failover } = timingOf('');
  expect(warnings).toEqual([]);
  expect(roundTrip).toEqual([21_100, 33_200]);
  expect(failover[0]).toBeGreaterThan(100_000);
  expect(failover[1]).toBeLessThan(400_000);
});

test('unsuitable settings give a warning in the group with the setting to change', () => {
  const groups = (lines: string) => timingOf(lines).warnings.map(({ group }) => group);
  expect(groups('set heartbeat 200ms')).toEqual(['timing']);
  expect(timingOf('set latency 100ms..160ms').warnings.map(({ text }) => text)).toContainEqual(
    expect.stringContaining('Elections can time out'),
  );
  expect(groups('set fsync 60ms..90ms')).toEqual(['timing']);
  expect(groups('set election-timeout 150ms')).toEqual(['timing']);
  expect(groups('set loss 30%')).toEqual(['network']);
  expect(groups('set reads lease')).toEqual(['reads']);
  expect(groups('set reads lease\nset stickiness on')).toEqual([]);
  expect(groups('set reads lease\nset stickiness on\nset drift S2 2000ppm')).toEqual(['reads']);
  expect(groups('set reads lease\nset stickiness on\nset drift-bound 80%')).toEqual(['reads']);
  expect(groups('set client-timeout 200ms')).toEqual(['clients']);
  expect(timingOf('set heartbeat 200ms', 1).warnings).toEqual([]); // no other server can start an election
});
