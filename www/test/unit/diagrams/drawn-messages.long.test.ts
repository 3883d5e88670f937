// @vitest-environment happy-dom

// All pictures agree on what a message is, and draw those that a step is about.

import { beforeAll, describe, expect, test } from 'vitest';
import { stepRows } from '../../../app/text-editor/step-rows.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import { appearanceOf } from '../../../diagrams/appearance/build.ts';
import { arrowAt, arrowCount } from '../../../diagrams/message-rows.ts';
import { styledWindow } from '../../../diagrams/space-time/styled.ts';
import { TraceExcerpt } from '../../../diagrams/trace-queries/excerpt.ts';
import { mermaid } from '../../../features/share/export/mermaid.ts';
import { KINDS } from '../../../generated/engine.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { aUi } from '../../frames.ts';
import { figure } from '../../painted-figure.ts';

beforeAll(startEngine);

const LED = 'servers A B C; leader A';
const [SEQUENCE, ROUNDS, STEP_ARROWS] = [{ show: 'sequence' }, { show: 'cluster arrows' }, {}];

/** The messages in a still of a figure's end. */
function drawn(text: string, fields: Record<string, string>): string[] {
  const { plan, draw } = figure(text, fields);
  return draw((plan.toUs ?? 0) / 1000, 680, true).spoken.match(/\w+ to \w+: [^.;]+/g) ?? [];
}

function lastRows(text: string): string {
  const session = ENGINE.open(text);
  const range = session.scenario().steps.at(-1)?.result ?? { fromUs: 0, toUs: 0 };
  return JSON.stringify(finish(stepRows(session, range, {})));
}

const COMMIT = `${LED}; start; put v=3 until committed; replicate`;
const USED_UP_DROP = `${LED}; drop AppendEntries A->C; put x=1; start; put x=2 to B`;

describe.each([SEQUENCE, ROUNDS, STEP_ARROWS])('%j', (fields) => {
  test.each([{}, { hide: 'heartbeats' }])('draws the commit that a step is about, with %j', (hidden) => {
    expect(drawn(COMMIT, { ...fields, ...hidden }).slice(-2)).toEqual([
      'A to B: commit 2',
      'A to C: commit 2',
    ]);
  });

  test('draws the acknowledgements of a write, and not its commit', () => {
    const messages = drawn(`${LED}; start; put x=1 until stored; continue`, fields).join();
    expect(messages).toContain('B to A: ok');
    expect(messages).not.toContain('commit');
  });

  test('draws a loss only for the message that `drop` takes', () => {
    expect(drawn(USED_UP_DROP, fields).filter((one) => one.includes('append'))).toEqual([
      'A to B: append x=2',
    ]);
    expect(drawn(`${LED}; drop AppendEntries A->C; put x=2 to B`, fields)).toContain(
      'A to C: append x=2 (lost)',
    );
  });
});

test('the editor and Mermaid say the same', () => {
  expect(lastRows(COMMIT)).toContain('commit 2');
  expect(lastRows(USED_UP_DROP)).toContain('this step leaves it out');
  const session = ENGINE.open(COMMIT);
  const trace = finish(new TraceExcerpt(session, 0, session.scenario().endUs).read());
  expect(mermaid(session.frame(1, 0), trace, new TraceReader(session), []).text).toContain(
    'S1->>S2: commit 2',
  );
});

test('the space-time diagram and Mermaid draw a dropped message, but none that a step leaves out', () => {
  function losses(text: string) {
    const { draw, session } = figure(text, { show: 'space-time' });
    const { endUs } = session.scenario();
    const crosses = draw(endUs / 1000, 680)
      .root.querySelector('.lost-mark')
      ?.getAttribute('d');
    const trace = finish(new TraceExcerpt(session, 0, endUs).read());
    return [
      crosses !== '',
      mermaid(session.frame(1, 0), trace, new TraceReader(session), []).text.includes('-x'),
    ];
  }
  expect(losses(`${LED}; put x=1 to B`)).toEqual([false, false]);
  expect(losses(`${LED}; drop AppendEntries A->C; put x=1 to B`)).toEqual([true, true]);
});

test('a commit moves with its label while heartbeats are hidden', () => {
  const { draw, session } = figure(COMMIT, { show: 'cluster', hide: 'heartbeats' });
  const { messages } = finish(new TraceExcerpt(session, 0, session.scenario().endUs).read());
  const sentUs = messages.findLast(({ purpose }) => purpose === 'commit')?.sent.atUs ?? 0;
  expect(draw(sentUs / 1000 + 5, 680).texts('.message .content')).toEqual(['commit 2', 'commit 2']);
});

test.each([
  ['repeats', 'put x=1;', 10],
  ['loses its middle', 'crash C; restart C; put x=1;', 16],
  ['is read only in part', 'put x=1;', 120],
])('a long sequence that %s keeps the commit of a step', (_, steps, times) => {
  const text = `${LED}; ${steps.repeat(times)} put v=3 until committed; replicate; ${steps.repeat(Math.min(times, 60))}`;
  expect(drawn(text, SEQUENCE).filter((one) => one.includes(`commit ${times + 2}`))).toEqual([
    `A to B: commit ${times + 2}`,
    `A to C: commit ${times + 2}`,
  ]);
});

test('among too many rounds, the requests and the commit of a step stay', () => {
  const words = (text: string) => [...new Set(drawn(text, ROUNDS).map((one) => one.split(': ')[1]))];
  const split = 'servers A B C D E; leader A; put x=1; partition A B | C D E; leader C; say "Split."';
  expect(words(`${split}; put x=2 via C; get x leader-local via A; say "Stale."`)).toEqual([
    'put x=2',
    'append x=2',
    'ok',
    'done',
    'get x',
    'x=1',
  ]);
  expect(words(`${LED}; start; put x=1; put x=2; say "Two."`)).toEqual([
    'put x=1',
    'append x=1',
    'done',
    'put x=2',
    'append x=2',
  ]);
  expect(words(`${COMMIT}; put x=1; put x=2; say "Three."`)).toContain('commit 2');
});

test('no cross of a broken link lies on the arrows of a read that succeeds', () => {
  const text = 'servers A B C D E; leader A; start; cut B->E; cut E->B; get x leader-local via A';
  const { plan, draw } = figure(text, { show: 'cluster arrows links' });
  const { root } = draw((plan.toUs ?? 0) / 1000);
  const xs = (selector: string, attribute: string) =>
    Array.from(root.querySelectorAll(selector), (one) =>
      Number(one.getAttribute(attribute)?.match(/[\d.]+/)),
    );
  // The client stands right below A, so the arrows are vertical.
  const [crosses, arrows] = [xs('.broken .sign', 'transform'), xs('.round .shaft', 'd')];
  expect([crosses.length, arrows.length]).toEqual([1, 2]);
  for (const x of crosses) for (const arrow of arrows) expect(Math.abs(x - arrow)).toBeGreaterThan(8);
});

test.each(['', 'say "Written.";'])('after an empty `say`, each step has its own arrows: %s', (said) => {
  const text = `${LED}; put x=1; ${said} crash A; say ""; restart A`;
  expect(drawn(text, ROUNDS)).toEqual([]);
  expect(drawn(`${text}; elect B`, ROUNDS)).toContain('C to B: yes');
});

test('a step shows no heartbeat that only happens to fall into it', () => {
  const fromLeader = (steps: string) =>
    drawn(`${LED}; start; ${steps}`, { show: 'sequence disks heartbeats' }).filter((one) =>
      one.startsWith('A to B'),
    );
  expect(fromLeader('put d=4 until stored; continue')).toEqual(['A to B: append d=4', 'A to B: commit 2']);
  expect(fromLeader('wait 60ms')).toEqual(['A to B: heartbeat']);
  expect(fromLeader('replicate')).toEqual(['A to B: heartbeat']);
});

describe('with a slow disk, acknowledgements leave when the fsync ends', () => {
  const SLOW = `servers A B C; set latency 10ms; set fsync 80ms; set election-timeout 1s..2s
    @0ms timeout A; @500ms put x=1; @700ms end`;

  test.each([SEQUENCE, ROUNDS])('in a clip that begins after their requests: %j', (fields) => {
    const messages = drawn(SLOW, { ...fields, hide: 'heartbeats', clip: '560ms..650ms' });
    expect(messages.filter((one) => one.includes('to A'))).toEqual(['B to A: ok', 'C to A: ok']);
  });

  test('in the cluster', () => {
    const { draw } = figure(SLOW, { show: 'cluster', hide: 'heartbeats clients' });
    expect([545, 595, 625].map((ms) => draw(ms).texts('.message').length)).toEqual([0, 0, 2]);
  });

  test('in the space-time diagram', () => {
    const session = ENGINE.open(SLOW);
    session.seek(650_000);
    const data = {
      frame: session.frame(1, 0),
      chain: new Set<number>(),
      lanes: session.lanes(490_000, 650_000),
      arrows: session.arrows(490_000, 650_000),
    };
    const { arrows } = styledWindow(data, aUi(0, 0, { appearance: appearanceOf({ hide: ['heartbeats'] }) }));
    const all = Array.from({ length: arrowCount(arrows) }, (_, i) => arrowAt(arrows, i));
    const replies = all.filter(({ kind }) => KINDS[kind] === 'AppendEntriesReply');
    expect(replies.map(({ sentUs }) => Math.floor(sentUs / 1000))).toEqual([620, 620]);
  });
});
