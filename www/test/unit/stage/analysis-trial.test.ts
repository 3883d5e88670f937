// The words of the analysis at positions where reasoning from the state alone goes wrong. The engine's oracle checks the facts.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { openSession, parseScenario } from '../../../base/engine/engine.ts';
import type { Analysis } from '../../../generated/analysis.ts';
import type { LineId } from '../../../run/explain/analysis/line.ts';
import { analysisLines, mainLine } from '../../../run/explain/analysis/lines.ts';
import { stepWording } from '../../../stage/state/wording.ts';
import { startEngine } from '../../engine.ts';

beforeAll(startEngine);

const LED = 'servers 3;@0ms timeout S1';
const END = 60_000;

function analysisOf(script: string, atMs: number): Analysis {
  const session = openSession(`raft 1;${script}`);
  session.seek(atMs === END ? session.scenario().endUs : atMs * 1000);
  const analysis = session.analysis() as Analysis;
  session.free();
  return analysis;
}

/** The line with its tone, note and reasons. The same line in Chinese must have no English left. */
function said(id: LineId, script: string, atMs = END): string {
  const analysis = analysisOf(script, atMs);
  const labels = new Map(stepWording(parseScenario('raft 1'), { lang: 'zh', labels: null }).resultLabels);
  for (const { text, note, reasons } of analysisLines(analysis, { labels }))
    expect([text, note, ...reasons].join('')).not.toMatch(/[#*]|[a-z] [a-z]/);
  const line = analysisLines(analysis, {}).find((one) => one.id === id);
  return [`${line?.tone}: ${line?.text}`, line?.note, ...(line?.reasons ?? [])].filter(Boolean).join('\n');
}

test('a leader’s disk that is stalled or full', () => {
  const blocking = `set storage blocking;set election-timeout 1000ms..1900ms;${LED};@1s stall S1 60s`;
  expect(said('cluster', `${blocking};@1100ms C1 put x=1 via S1`, 1200)).toMatchInlineSnapshot(`
    "warning: S1 leads, but in a test it was replaced before it committed a write. S1 has a stalled disk.
    This assumes that the stall lasts.
    While S1 waits for its disk, it sends no heartbeats and handles no replies.
    The test sent writes to each leader in a copy of this run, in which the current faults last."
  `);
  expect(
    said('cluster', `set storage write-first;${LED};@500ms stall S1 60s;@600ms C1 put x=1`, 1000),
  ).toMatchInlineSnapshot(`
    "bad: S1 leads, but a test committed no write in 3 s. S1 has a stalled disk.
    This assumes that the stall lasts.
    S1 sends entries only after storing them, but its heartbeats continue.
    The test sent writes to each leader in a copy of this run, in which the current faults last."
  `);
  expect(said('cluster', `${LED};@500ms set disk S1 full`, 1000)).toMatchInlineSnapshot(`
    "warning: S1 leads, but in a test it was replaced before it committed a write. S1 has a full disk.
    S1 stops as soon as it has to write.
    The test sent writes to each leader in a copy of this run, in which the current faults last."
  `);
});

test('no preset keeps a green line for a stalled leader that cannot commit', () => {
  const names = readFileSync('scenarios/systems/order', 'utf8').match(/^\S+/gm) ?? [];
  const failing = names.filter((name) => {
    const settings = readFileSync(`scenarios/systems/${name}.raft`, 'utf8').match(/^set [^#\n]+/gm) ?? [];
    const { tone, text } = mainLine(
      analysisLines(analysisOf(`${settings.join(';')};${LED};@1s stall S1 60s`, 1001), {}),
    );
    const waitsForDisk = settings.some((line) => /storage (blocking|write-first)/.test(line));
    expect(tone === 'good', `${name}: ${text}`).toBe(!waitsForDisk);
    expect(text.endsWith('S1 has a stalled disk.'), `${name}: ${text}`).toBe(waitsForDisk);
    return waitsForDisk;
  });
  expect(failing).toContain('etcd');
});

test('a network that is too slow or loses too much', () => {
  expect(said('cluster', `${LED};@1s set bandwidth 200B/s`, 1001)).toMatchInlineSnapshot(`
    "bad: S1 leads, but a test committed no write in 3 s. The bandwidth is too low even for the heartbeats.
    Followers can time out between two heartbeats.
    The test sent writes to each leader in a copy of this run, in which the current faults last."
  `);
  expect(said('cluster', `${LED};@1s set latency 400ms`, 1001)).toMatchInlineSnapshot(`
    "bad: S1 leads, but a test committed no write in 3 s. A round trip can outlast the election timeout.
    S2 and S3 can time out before the next heartbeat arrives.
    The test sent writes to each leader in a copy of this run, in which the current faults last."
  `);
  expect(said('cluster', 'servers 5;@0ms timeout S1;@1s set loss 95%', 1001)).toMatchInlineSnapshot(`
    "bad: S1 leads, but a test committed no write in 3 s. Up to 95 % of messages are lost.
    The test sent writes to each leader in a copy of this run, in which the current faults last."
  `);
  expect(
    said('cluster', `set check-quorum on;${LED};@1s set quorum-timeout 10ms`, 1001),
  ).toMatchInlineSnapshot(`
    "bad: S1 leads, but a test committed no write in 3 s. The CheckQuorum timeout can expire between two replies.
    The test sent writes to each leader in a copy of this run, in which the current faults last."
  `);
});

test('a leader that is about to be deposed', () => {
  const drift = `set heartbeat 120ms;${LED};@1s set drift S1 -50%;@1s set drift S2 S3 50%`;
  expect(said('cluster', drift, 1001)).toMatchInlineSnapshot(`
    "warning: S1 leads for now, but followers can time out between its heartbeats.
    Followers can time out between two heartbeats.
    A leader needs 2 of 3 voters, including itself."
  `);
  expect(said('cluster', 'servers 5;@0ms timeout S1;@1s transfer S1->S2', 1001)).toMatchInlineSnapshot(`
    "warning: S1 leads for now, but it refuses writes while it hands over to S2.
    S1 refuses writes while it hands over to S2.
    A leader needs 3 of 5 voters, including itself."
  `);
});

test('a joint configuration whose old voters have crashed after acknowledging it', () => {
  const joint =
    'servers 5;voters 3;set latency S1<->S4..S5 100ms;@0ms timeout S1;@1s voters S1 S4 S5;@1100ms crash S2 S3';
  expect(said('cluster', joint, 1350)).toMatchInlineSnapshot(`
    "good: S1 can still commit writes, as a test shows.
    S2 and S3 are down.
    The cluster looks stuck, but messages in flight or a membership change can end that. The test sent writes to each leader in a copy of this run, in which the current faults last."
  `);
});

test('timeouts that are equal or fixed', () => {
  const equal = 'servers 5;set election-timeout 200ms';
  expect(said('cluster', equal, 100)).toMatchInlineSnapshot(`
    "bad: No working leader, and a test committed no write in 2 s. The timeouts are too similar.
    The test sent writes to each leader in a copy of this run, in which the current faults last."
  `);
  expect(said('leader', equal, 100)).toMatchInlineSnapshot(`
    "warning: Any server has the votes to win.
    The timeouts are too similar.
    The test sent writes to each leader in a copy of this run, in which the current faults last.
    A winner needs votes from 3 of 5 voters, including itself."
  `);
  expect(said('leader', `set election-timeout 200ms;set latency 10ms;${LED}`, 2000)).toMatchInlineSnapshot(`
    "warning: If S1 crashes, S2 or S3 has the votes to win, but a test committed no write in 2 s.
    The timeouts are too similar.
    The test sent writes to each leader in a copy of this run, in which the current faults last.
    A winner needs votes from 2 of 3 voters, including itself."
  `);
  expect(
    said('leader', `set election-timeout S2 150ms;set election-timeout S3 600ms;${LED}`, 2000),
  ).toMatchInlineSnapshot(`
    "neutral: If S1 crashes, S2 or S3 has the votes to take over.
    With these timeouts, clocks, disks and links, the same server may win every time.
    A winner needs votes from 2 of 3 voters, including itself."
  `);
});

test('the elections of a removed server count as failed', () => {
  expect(said('cluster', 'servers 3;leader S1;crash S3;try remove S2;wait 1500ms')).toContain(
    '6 elections have failed.',
  );
});

test('a trial that is cut short takes the green away', () => {
  expect(
    said('cluster', 'servers 101;set election-timeout 5s..10s;@0ms timeout S1', 200),
  ).toMatchInlineSnapshot(`
    "neutral: S1 can commit writes, with 50 servers to spare.
    A leader needs 51 of 101 voters, including itself. This cluster is too large or too busy for a complete test of this line."
  `);
});

test('no line names the winner of a trial', () => {
  const lines = analysisLines(analysisOf(`set storage blocking;${LED};@1s stall S1 60s`, 1001), {});
  for (const text of lines.flatMap((line) => [line.text, ...line.reasons]))
    expect(text.includes('S2'), text).toBe(text.includes('S3'));
});

test('reads: a commit that the survivors do not know, an outage, a removed server and a spare one', () => {
  expect(said('reads', 'servers 3;leader S1;put x=1 via S1 until committed;crash S1')).toMatchInlineSnapshot(`
    "neutral: x=1 is committed, but no running server has applied it. All would return no value for x.
    ReadIndex reads are never stale, but they wait for a leader that a majority confirms.
    x=1 has not been acknowledged, so the older value is not stale.
    This line is about local reads, which ask no other server."
  `);
  expect(said('reads', 'servers 4;leader S1;isolate S1 S2;put x=1;wait 1500ms')).toMatchInlineSnapshot(`
    "neutral: All would return no value for x now, but reads can differ if x=1 commits.
    ReadIndex reads are never stale, but they wait for a leader that a majority confirms.
    x=1 has not been acknowledged, so the older value is not stale.
    This line is about local reads, which ask no other server."
  `);
  const removed = `set pre-vote on;${LED};@300ms C1 put x=1;@1s remove S3;@2s C1 put x=2`;
  expect(said('reads', removed, 3000)).toMatchInlineSnapshot(`
    "warning: S3 would return x=1, which is stale. S1 and S2 would return x=2.
    ReadIndex reads are not affected.
    x=2 has been acknowledged, so any older value is stale.
    This line is about local reads, which ask no other server."
  `);
  expect(said('reads', 'servers 4;voters 3;leader S1;put x=1')).toMatchInlineSnapshot(`
    "neutral: Every running member would return x=1.
    This line is about local reads, which ask no other server.
    It leaves out spare servers, which have no data."
  `);
});

test('ReadIndex is not called safe while an acknowledged write is not committed', () => {
  const early = `${LED};@300ms C1 put x=1;@500ms set fsync S2 S3 1s;@600ms C1 put x=2 acknowledged-by leader`;
  expect(said('reads', early, 700)).toMatch(/which is stale/);
  expect(said('reads', early, 700)).not.toContain('ReadIndex');
});

test('writes: one that has become safe in an outage, and two that are undecided', () => {
  expect(said('writes', 'servers 4;leader S1;isolate S1 S2;put x=1;wait 1500ms')).toMatchInlineSnapshot(`
    "good: x=1 is safe, although C1 has no confirmation.
    x=1 is not committed, but no server can win an election without it.
    Every server that can still win an election has it.
    This assumes that servers may crash and messages may be lost, but that disks keep their data and the membership stays the same."
  `);
  const figure8 = `servers 5;clients 2;set no-op off;leader S1;put x=1 to S2;crash S1;elect S5 by S3 S4
    C2 put y=1 via S5 to nobody;crash S5;restart S1;elect S1 by S2 S3;replicate to S3`;
  expect(said('writes', figure8)).toMatchInlineSnapshot(`
    "warning: y=1 can still go either way. x=1 can go either way too.
    y=1: The leader, S1, lacks it, and its next entry can overwrite it. It can survive if S5 wins an election first. Servers that are down count too, because they may restart.
    This includes what can happen after the faults end. “Cluster” and “Next leader” assume that the faults last. A write’s fate also covers restarts and a healed network."
  `);
});
