// The settings of real systems. A cluster with the settings of any of them works, also on a faulty network.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Session } from '../../../base/engine/engine.ts';
import { settingValue } from '../../../base/engine/settings.ts';
import { systemNotes } from '../../../run/scenario/system-notes.ts';
import { runLike, systemLike, systemPresets } from '../../../run/scenario/system-presets.ts';
import { ENGINE, presetContext, settingsOf, startEngine } from '../../engine.ts';

startEngine();

const FOLDER = 'scenarios/systems';
const FILES = readdirSync(FOLDER)
  .filter((name) => name !== 'order')
  .map((name) => [name, readFileSync(`${FOLDER}/${name}`, 'utf8')] as const);

const runTo = (session: Session, us: number) => {
  while (session.playTo(us, 100) < us) {}
  return session.frame(1, 0);
};

/** Three servers with the settings of a system. */
const open = (text: string, more: string): Session =>
  ENGINE.open(`${text.replace('\nset', '\nservers 3\nset')}${more}\n`);

/** The running server that leads in the highest term. */
const leaderOf = ({ servers }: ReturnType<typeof runTo>) =>
  servers.filter(({ up, role }) => up && role === 'leader').sort((a, b) => b.term - a.term)[0];

test('every file is a scenario with a title and notes, and has a source beside each setting', () => {
  expect(
    systemPresets()
      .map(({ name }) => name)
      .sort(),
  ).toEqual(FILES.map(([, text]) => ENGINE.open(text).frame(1, 0).title).sort());
  for (const { id, name, settings } of systemPresets()) {
    const { summary, notes, sources } = systemNotes({ id });
    expect(summary, name).toMatch(/^(Not compared|Compared) .*fitted/);
    expect(summary.endsWith('No fitted values.'), name).toBe(
      !sources.some((source) => source.startsWith('fitted')),
    );
    for (const paragraph of notes) expect(paragraph, name).toMatch(/^[A-Z].{20,}\.$/);
    expect(notes, name).toContainEqual(expect.stringMatching(/^Not modelled: .*\bhere\b/));
    expect(
      settings.map((setting) => setting.name),
      name,
    ).toEqual(expect.arrayContaining(['repair', 'forwarding']));
  }
  const settings = FILES.flatMap(([name, text]) =>
    text.split('\n').flatMap((line) => (line.startsWith('set ') ? [`${name}: ${line}`] : [])),
  );
  expect(settings.filter((line) => !/ {2}# .*\w/.test(line))).toEqual([]);
  expect(systemPresets().flatMap((system) => system.settings)).toHaveLength(settings.length);
  for (const system of systemPresets())
    expect(systemNotes(system).sources).toHaveLength(system.settings.length);
});

test.each(systemPresets())('$name: the settings apply to a running cluster', ({ settings }) => {
  const session = ENGINE.open('raft 1\nset heartbeat 1ms\n@1s heal\n');
  session.give(settings.map((setting) => ({ type: 'set', setting })));
  for (const { name, value } of settings)
    expect(settingValue(session.frame(1, 0).settings, name)).toEqual(value);
});

test.each(FILES)('%s: writes commit, also after a leader crash and with lost messages', (_, text) => {
  const timeoutUs = settingValue(settingsOf(text), 'election-timeout').maxUs;
  for (const loss of ['0%', '5%']) {
    const session = open(
      text,
      `set client-timeout 3600s\nset loss ${loss}\n@0ms load C1 put after 100ms within 3600s`,
    );
    const end = 4 * timeoutUs + 2_000_000;
    const first = leaderOf(runTo(session, end));
    expect(first?.commitIndex, `loss ${loss}`).toBeGreaterThan(5);
    session.command(`crash ${first?.id}`);
    const frame = runTo(session, 2 * end);
    const second = leaderOf(frame);
    expect(second?.term, `loss ${loss}`).toBeGreaterThan(first?.term ?? 0);
    expect(second?.commitIndex, `loss ${loss}`).toBeGreaterThan((first?.commitIndex ?? 0) + 5);
    expect(frame.violations.map(({ property }) => property)).toEqual([]);
    session.free();
  }
});

test('NATS JetStream loses acknowledged writes in a power failure, as its notes say', () => {
  const text = FILES.find(([name]) => name === 'nats.raft')?.[1] ?? '';
  const session = open(text, `@1s timeout S1\n@2s C1 put x=1\n@3s power-off S1 S2 S3\n@4s power-on S1 S2 S3`);
  expect(runTo(session, 3_000_000).clients[0]?.last).toMatchObject({ text: 'put x=1', outcome: 'ok' });
  expect(runTo(session, 4_000_000).servers.map(({ log }) => log.length)).toEqual([0, 0, 0]);
});

test('a chosen system keeps the leader, gets a client that writes, and replaces the settings of the previous one', () => {
  const session = ENGINE.open('raft 1\nservers 3\n@1s C1 get x\n@2s end\n');
  const choose = (name: string) => session.give(runLike(name, presetContext(session)));
  const now = () => systemLike(session.frame(1, 0).settings);
  expect(now()).toBeNull();
  choose('etcd');
  expect(now()).toBe('etcd');
  const first = leaderOf(runTo(session, 2_000_000));
  expect(first?.commitIndex).toBeGreaterThan(2);
  choose('TiKV');
  expect(now()).toBe('TiKV');
  const text = session.text();
  expect(text.match(/load C1/g)).toHaveLength(1);
  expect(text.match(/timeout S\d/g)).toHaveLength(1);
  expect(text).toContain('set snapshot-every never');
  const later = leaderOf(runTo(session, 40_000_000));
  expect(later).toMatchObject({ id: first?.id, term: first?.term });
  expect(later?.commitIndex).toBeGreaterThan((first?.commitIndex ?? 0) + 50);
});

test('the page recognises each system by its settings, and no system in a cluster with the defaults', () => {
  for (const { name } of systemPresets()) {
    const session = ENGINE.open('raft 1\n@1s heal\n');
    expect(systemLike(session.frame(1, 0).settings)).toBeNull();
    session.give(runLike(name, presetContext(session)));
    expect(systemLike(session.frame(1, 0).settings)).toBe(name);
    session.free();
  }
});

test.each(systemPresets())(
  '$name: no setting of Consul remains when it is chosen next',
  ({ name, settings }) => {
    const session = ENGINE.open('raft 1\n@1s heal\n');
    for (const chosen of ['Consul server', name]) session.give(runLike(chosen, presetContext(session)));
    for (const setting of session.frame(1, 0).settings)
      expect(setting.value, setting.name).toEqual(settingValue(settings, setting.name));
    session.free();
  },
);

test('TiKV: commits go on while the leader’s disk hangs, and the notes say that the real system stops', () => {
  const text = readFileSync(`${FOLDER}/tikv.raft`, 'utf8');
  const session = open(text, '@0s timeout S1\n@1s stall S1 60s\n@2s C1 put x=1 via S1');
  const committed = (us: number) => leaderOf(runTo(session, us))?.commitIndex;
  expect([committed(1_900_000), committed(3_000_000)]).toEqual([1, 2]);
  expect(systemNotes({ id: 'tikv' }).notes).toContainEqual(
    expect.stringMatching(/disk hangs; this preset does not reproduce/),
  );
});
