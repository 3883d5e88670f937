// Programs that the step limit does not stop, because they work inside built-in functions, are refused at a deadline.

import { readFileSync } from 'node:fs';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { Machines } from '../../../base/engine/quickjs.ts';
import * as page from '../../../pkg/raft_wasm.js';
import * as worker from '../../../pkg/raft_worker_wasm.js';

const ENDLESS = 'Array.prototype.reverse.call({ length: 2 ** 53 - 1 })';
const LATE = 'ElectionTimeout did not end within 3 s.';
const COMPLETE = readFileSync('crates/raft-own/src/course/solution.js', 'utf8');

const inElection = (code: string) => `function ElectionTimeout(me) { ${code} }\n`;
const scenario = (program: string) =>
  `raft 1\nprotocol own\nservers 3\n@100ms timeout S1\n@20s end\nprogram\n${program}`;

let refusals: string[] = [];
/** The clock advances whenever somebody looks at it. So no test waits, and none depends on the machine. */
let msPerLook = 0;

beforeAll(() => {
  const quickjs = new WebAssembly.Module(readFileSync('www/pkg/quickjs/quickjs.wasm'));
  const onRefusal = (sentence: string) => refusals.push(sentence);
  page.initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
  page.runProgramsWith(new Machines(quickjs, { isOnPage: true, onRefusal }));
  worker.initSync({ module: readFileSync('www/pkg/raft_worker_wasm_bg.wasm') });
  worker.runProgramsWith(new Machines(quickjs, { isOnPage: false }));
});

let now = 0;
beforeEach(async () => {
  await eventLoop();
  [refusals, msPerLook] = [[], 10];
  now += 60_000; // earlier refusals are forgotten
  vi.stubGlobal('performance', { now: () => (now += msPerLook) });
});
afterEach(() => void vi.unstubAllGlobals());

/** Waits for a message, as the deadline does. */
function eventLoop(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  port2.postMessage(null);
  return new Promise((resolve) => {
    port1.onmessage = () => {
      port1.close();
      setImmediate(resolve);
    };
  });
}

function played(program: string, untilUs = 1e6): page.Session {
  const session = page.Session.open(scenario(program));
  session.playTo(untilUs, Number.POSITIVE_INFINITY);
  return session;
}

test.each([
  ['a huge list', ENDLESS],
  ['a search in a huge list', 'Array.prototype.indexOf.call({ length: 2 ** 53 - 1 }, 1)'],
  ['a loop that catches errors', `for (;;) try { ${ENDLESS} } catch {}`],
  ['slow built-in functions', 'const all = Array(999).fill({ term: 0 }); for (;;) JSON.stringify(all)'],
  ['a join', 'Array.prototype.join.call({ length: 2 ** 53 - 1 }, "")'],
  ['a sort', 'const all = Array(1e5).fill(0.5); for (;;) all.sort()'],
  ['a search in a text', '"a".repeat(1e6).indexOf("a".repeat(5e5) + "b")'],
  ['a regular expression', '/(a*)*b/.test("a".repeat(99))'],
  ['large numbers', 'for (;;) (7n ** 300000n).toString()'],
  ['filling memory', 'const all = new Uint8Array(1e7); for (;;) all.fill(1)'],
])('%s: the run stops, and no event tells of it', async (_, code) => {
  const session = page.Session.open(scenario(inElection(code)));
  await eventLoop();
  msPerLook = 50;
  session.playTo(1e6, Number.POSITIVE_INFINITY);
  expect(refusals).toEqual([LATE]);
  expect(session.isOver()).toBe(true);
  expect(session.events(0, 999).filter(({ atUs }) => atUs > 0)).toEqual([]);
});

test('a program that does not end while it loads is refused', () => {
  const session = played(`${ENDLESS}\n${inElection('')}`);
  expect(refusals).toEqual(['The program did not end within 3 s.']);
  expect(session.frame(1, 0).limit).toBe(refusals[0]);
});

test('calls that end are too slow together, unless the page answers between them', async () => {
  const session = page.Session.open(scenario(COMPLETE));
  for (let second = 1; second <= 10; second++) {
    await eventLoop();
    session.playTo(second * 1e6, Number.POSITIVE_INFINITY);
  }
  expect(refusals).toEqual([]);
  played(COMPLETE, 10e6);
  expect(refusals).toEqual(['The program is too slow: it kept the page busy for 4 s.']);
});

test('a refused program fails at once, and afterwards another one has its usual run', async () => {
  const fingerprint = played(COMPLETE).fingerprint();
  await eventLoop();
  const waiting = page.Session.open(scenario(inElection(ENDLESS)));
  await eventLoop();
  played(inElection(ENDLESS));
  await eventLoop();
  const before = now;
  played(inElection(ENDLESS));
  waiting.playTo(1e6, Number.POSITIVE_INFINITY);
  expect(refusals).toEqual([LATE, LATE, LATE]);
  expect(now - before).toBeLessThan(1000);
  await eventLoop();
  expect(played(COMPLETE).fingerprint()).toBe(fingerprint);
  expect(refusals).toHaveLength(3);
});

test('a refused run has no branches', () => {
  const session = played(inElection(`if (me.id === 2) ${ENDLESS}`), 110_000);
  session.command('timeout S2');
  session.playTo(1e6, Number.POSITIVE_INFINITY);
  session.seek(105_000);
  expect(() => session.command('crash S3')).toThrow(LATE);
  expect(session.frame(1, 0).limit).toBe(LATE);
});

test('the time of the parser counts neither for a call nor for the page', () => {
  msPerLook = 0;
  played(inElection(''));
  msPerLook = 100;
  const before = now;
  page.Session.open(scenario(`${inElection('')}${'void 0;'.repeat(500)}`));
  expect(now - before).toBeGreaterThan(4000);
  expect(refusals).toEqual([]);
});

test('in a worker each call has its own time, and a late one is an error', async () => {
  msPerLook = 50;
  const before = now;
  expect(worker.Judging.begin(COMPLETE, 1).passes).toBe(true);
  expect(now - before).toBeGreaterThan(4000);
  expect(() => worker.Judging.begin(inElection(ENDLESS), 1)).toThrow(LATE);
  await eventLoop();
  expect(() => worker.callsIn(scenario(inElection(ENDLESS)), 1e6)).toThrow(LATE);
});

test('a program that is late only in a random run never passes', () => {
  const line = '  me.votes = [me.id];\n';
  const program = COMPLETE.replace(line, `${line}if (me.peers.length > 3) ${ENDLESS}\n`);
  msPerLook = 50;
  const judging = worker.Judging.begin(program, 3);
  expect(judging.passes).toBe(true);
  expect(() => judging.advance(1e9)).toThrow(LATE);
  expect(() => judging.passes).toThrow(LATE);
  expect(() => judging.report()).toThrow(LATE);
});
