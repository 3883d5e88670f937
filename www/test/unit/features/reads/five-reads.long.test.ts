// The panel Compare reads: its answers in any state of the cluster, and the cells that the reader plays.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test, vi } from 'vitest';
import type { AppAction } from '../../../../app/state.ts';
import { CASE_NAMES } from '../../../../features/reads/cases.ts';
import { askFiveWays } from '../../../../features/reads/five-ways.ts';
import { shownRead } from '../../../../features/reads/sequences.ts';
import { columnOf } from '../../../../features/reads/shown-reads.ts';
import type { FiveReads } from '../../../../features/reads/state.ts';
import { tableSentence } from '../../../../features/reads/table-words.ts';
import { withAside } from '../../../../run/explain/caption.ts';
import { answerText, isProven, verdictOf } from '../../../../run/explain/five-reads.ts';
import { reasonText } from '../../../../run/explain/read-reasons.ts';
import { WAYS } from '../../../../run/explain/ways-to-read.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../../../../run/scenario/fresh-run.ts';
import { commandsOf, ENGINE, startEngine } from '../../../engine.ts';
import { scenarioTexts } from '../../../scenarios.ts';
import { unrenderedPage } from '../../../unrendered-page.ts';

beforeAll(startEngine);

type Page = ReturnType<typeof unrenderedPage>;

const SPLIT = `raft 1\nclients 2\n@100ms timeout S1\n@400ms C1 put x=1\n@600ms partition S1 S2 C1 | S3 S4 S5 C2
@1200ms C2 put x=2\n@1300ms C1 put x=3 via S1\n`;

/** The results of the panel, once they fulfil a condition. */
const shown = ({ state }: Page, is: (reads: FiveReads) => boolean = isComplete): Promise<FiveReads> =>
  vi.waitUntil(
    () => {
      const reads = state().fiveReads;
      return reads !== null && is(reads) && reads;
    },
    { timeout: 60_000, interval: 5 },
  );

async function opened(text: string, atUs: number): Promise<Page> {
  const page = unrenderedPage();
  const actions: AppAction[] = [
    { type: 'viewChosen', view: 'stage' },
    { type: 'scenarioApplied', text },
    { type: 'scrubbed', atUs },
    { type: 'stagePanelToggled', panel: 'reads' },
  ];
  for (const action of actions) page.dispatch(action);
  await shown(page);
  return page;
}

function asked(text: string, atUs: number, wish = {}) {
  const session = ENGINE.open(text);
  session.seek(atUs);
  return askFiveWays(session, wish);
}

const isComplete = ({ areCasesCurrent }: FiveReads): boolean => areCasesCurrent;

const verdicts = ({ rows }: Pick<FiveReads, 'rows'>): string =>
  rows.map(({ read }) => verdictOf(read)).join(' ');

/** The rows and the sentence, as the reader sees them. */
const words = ({
  rows,
  question,
  comparison,
}: Pick<FiveReads, 'rows' | 'question' | 'comparison'>): string[] => [
  ...rows.map((row) => {
    const mark = verdictOf(row.read) === 'stale' ? '✗ ' : isProven(row, rows) ? '✓ ' : '';
    return `${mark}${answerText(row, question)} | ${reasonText(row.reason, row.way, question)}`;
  }),
  comparison.text,
  comparison.aside ?? '',
];

test('in four built-in scenarios, one more way fails each time', () => {
  const at = (name: string, atUs: number, client: string, server: string) =>
    words(asked(readFileSync(`scenarios/${name}.raft`, 'utf8'), atUs, { client, server, key: 'x' }));
  const table = {
    'All is well': at('leader-local-read', 550_000, 'C1', 'S1'),
    'A follower lags': at('stale-read', 799_000, 'C2', 'S3'),
    'Leader cut off': at('leader-local-read', 1_599_000, 'C1', 'S1'),
    'Clocks drift': at('lease-beyond-drift', 705_900, 'C1', 'S1'),
  };
  expect(table).toMatchInlineSnapshot(`
    {
      "A follower lags": [
        "✗ x=1, after 28 ms | S3 has only the old value",
        "x=2, after 55 ms | S3 is not leader; S1 answers",
        "✓ x=2, after 55 ms | sent 80 ms later: S3 is not leader; S1 answers",
        "✓ x=2, after 456 ms | S3 is silent; S1 answers",
        "✓ x=2, after 85 ms | S3 is not leader; S1 answers",
        "S3 answers 1, but x is already 2.",
        "S3 answers from its own copy, which lacks the newest write. Four modes answer 2.",
      ],
      "All is well": [
        "x=1, after 21 ms | S1 reads its own copy",
        "x=1, after 21 ms | S1 asks nobody else",
        "x=1, after 21 ms | plus 80 ms to get the lease",
        "x=1, after 48 ms | a majority confirms S1",
        "x=1, after 49 ms | a majority stored the read",
        "All five modes answer 1.",
        "So far they differ only in latency: from 21 ms to 49 ms.",
      ],
      "Clocks drift": [
        "✗ x=1, after 2 ms | S1 has only the old value",
        "✗ x=1, after 2 ms | S1 does not know that S2 leads",
        "✗ x=1, after 2 ms | S1’s clock is behind",
        "waits, never stale | S1 reaches nobody",
        "waits, never stale | S1 reaches nobody",
        "S1 answers 1, but x is already 2.",
        "S1’s clock is behind, so it still trusts its lease after S2 has replaced it. Two modes wait for a majority.",
      ],
      "Leader cut off": [
        "✗ x=1, after 21 ms | S1 has only the old value",
        "✗ x=1, after 21 ms | S1 does not know that S4 leads",
        "waits | leases off: S1 reaches only S2",
        "waits, never stale | S1 reaches only S2",
        "waits, never stale | S1 reaches only S2",
        "S1 answers 1, but x is already 2.",
        "S1 is cut off and does not know that S4 has replaced it. Three modes wait for a majority.",
      ],
    }
  `);
});

test('a busy client gets a new one at its side, which asks the leader that was replaced', () => {
  const reads = asked(SPLIT, 1_500_000);
  expect(reads.question).toEqual({ client: 'C3', server: 'S1', key: 'x' });
  expect(verdicts(reads)).toBe('stale stale unanswered unanswered unanswered');
});

test('until the new leader has written, the old one is right by luck, and gets no tick', () => {
  expect(words(asked(SPLIT, 1_190_000))).toMatchInlineSnapshot(`
    [
      "x=1, after 21 ms | right by luck: x is unchanged",
      "x=1, after 21 ms | right by luck: x is unchanged",
      "waits | leases off: S1 reaches only S2",
      "waits, never stale | S1 reaches only S2",
      "waits, never stale | S1 reaches only S2",
      "Two modes answer 1, and three get no answer.",
      "S1 reaches only S2, so it has no majority. This run had leases off. A leaseholder would answer until its lease expired.",
    ]
  `);
});

test('reads that are refused are not said to wait', () => {
  const session = ENGINE.open(
    SPLIT.replace('@1300ms C1 put x=3 via S1', '@1300ms crash S1\n@1400ms set client-retry never'),
  );
  session.seek(1_500_000);
  const said = words(askFiveWays(session, { server: 'S2' }));
  expect(said.filter((row) => row.startsWith('refused'))).toHaveLength(3);
  expect(said.at(-1)).toContain('Three modes are refused, and one gets no answer.');
});

test('a read without an answer gets the cause of that, at every kind of server', () => {
  const NEVER = '@400ms set client-retry never';
  const cases = [
    ['leader', NEVER, 'S1'],
    ['follower', NEVER, 'S2'],
    ['learner', `@200ms servers 6;@200ms learner S6;${NEVER}`, 'S6'],
    ['candidate', `${NEVER};@499ms timeout S2`, 'S2'],
    ['crashed', `${NEVER};@490ms crash S2`, 'S2'],
    ['paused leader', `${NEVER};@490ms pause S1`, 'S1'],
    ['follower of a paused leader', `${NEVER};@490ms pause S1`, 'S2'],
    ['follower whose messages are held', `${NEVER};@490ms hold all S2->S1`, 'S2'],
    ['cut-off leader', `${NEVER};@490ms isolate S1`, 'S1'],
    ['cut-off follower', `${NEVER};@490ms isolate S2`, 'S2'],
    ['follower of a cut-off leader', `${NEVER};@490ms partition S1 S2 C1 | S3 S4 S5`, 'S2'],
    ['beyond a split', `${NEVER};@490ms partition S1 S2 S3 C1 | S4 S5`, 'S4'],
    ['leader that hands over', `${NEVER};@490ms hold all S1->S2;@495ms transfer S1->S2`, 'S1'],
    ['leader that is deposed', `${NEVER};@490ms timeout S2`, 'S1'],
    ['follower, with retries', '@490ms hold all S1->C1', 'S2'],
  ] as const;
  const said = cases.map(([name, lines, server]) => {
    const session = ENGINE.open(`raft 1;@0ms timeout S1;@100ms C1 put x=1;${lines}`);
    session.seek(500_000);
    const { rows, question } = askFiveWays(session, { server, client: 'C1' });
    const reasons = rows.map(({ read, reason, way }) =>
      verdictOf(read) === 'unanswered' ? reasonText(reason, way, question) : '✓',
    );
    return `${name}: ${reasons.join(' | ')}`;
  });
  expect(said).toMatchInlineSnapshot(`
    [
      "leader: ✓ | ✓ | ✓ | ✓ | ✓",
      "follower: ✓ | S2 is not leader | S2 is not leader | ✓ | S2 is not leader",
      "learner: ✓ | S6 is not leader | S6 is not leader | ✓ | S6 is not leader",
      "candidate: ✓ | S2 is not leader | S2 is not leader | S2 is not leader | S2 is not leader",
      "crashed: S2 is down | S2 is down | S2 is down | S2 is down | S2 is down",
      "paused leader: S1 is paused | S1 is paused | S1 is paused | S1 is paused | S1 is paused",
      "follower of a paused leader: ✓ | S2 is not leader | S2 is not leader | ✓ | S2 is not leader",
      "follower whose messages are held: ✓ | S2 is not leader | S2 is not leader | S2 waits for its leader | S2 is not leader",
      "cut-off leader: ✓ | ✓ | leases off: S1 reaches nobody | S1 reaches nobody | S1 reaches nobody",
      "cut-off follower: ✓ | S2 is not leader | S2 is not leader | S2 reaches nobody | S2 is not leader",
      "follower of a cut-off leader: ✓ | S2 is not leader | S2 is not leader | S2 reaches only S1 | S2 is not leader",
      "beyond a split: C1 cannot reach S4 | C1 cannot reach S4 | C1 cannot reach S4 | C1 cannot reach S4 | C1 cannot reach S4",
      "leader that hands over: ✓ | ✓ | ✓ | ✓ | S1 is handing over",
      "leader that is deposed: ✓ | S1 has stepped down | S1 has stepped down | S1 has stepped down | S1 has stepped down",
      "follower, with retries: ✓ | S2 is not leader; retries fail | S2 is not leader; retries fail | ✓ | S2 is not leader; retries fail",
    ]
  `);
});

test('an answer that no server shows yet is explained', () => {
  const said = words(asked('raft 1\nset latency 10ms\n@0ms timeout S1\n@400ms C1 put x=1 via S1', 428_000));
  expect(said[0]).toMatch(/^x=1, .* S1 applies the write first$/);
  expect(said.at(-1)).toBe('The write to x commits before the read arrives.');
});

test('without a leader, only one way answers before the election', () => {
  expect(
    words(asked('raft 1\n@0ms timeout S1\n@400ms C1 put x=1\n@600ms crash S1', 601_000)),
  ).toMatchInlineSnapshot(`
    [
      "x=1, after 25 ms | S2 reads its own copy",
      "x=1, after 473 ms | S5 answers after an election",
      "x=1, after 473 ms | S5 answers after an election",
      "x=1, after 327 ms | S2 answers after an election",
      "x=1, after 498 ms | S5 answers after an election",
      "All five modes answer 1.",
      "There is no leader, so four of them must wait for an election.",
    ]
  `);
});

test('with three of five servers down, a follower has only its own copy', () => {
  expect(words(asked('raft 1\n@0ms timeout S1\n@600ms crash S1 S2 S3', 601_000))).toMatchInlineSnapshot(`
    [
      "no x, after 24 ms | right by luck: x is unchanged",
      "waits | no leader: S4 reaches only S5",
      "waits | no leader: S4 reaches only S5",
      "waits, never stale | no leader: S4 reaches only S5",
      "waits, never stale | no leader: S4 reaches only S5",
      "One mode finds no x, and four get no answer.",
      "S4 reaches only S5, so it has no majority. Its answer is right only because x has not changed yet.",
    ]
  `);
});

test('a leader that is cut off has no lease any more', () => {
  const { rows, question } = asked(SPLIT.replace('clients 2', 'clients 2\nset stickiness on'), 1_190_000);
  const reasons = rows.map(({ reason, way }) => reasonText(reason, way, question));
  expect(reasons[WAYS.indexOf('lease')]).toBe('lease expired: S1 reaches only S2');
});

test('the sentence names the safe modes, or tells the chosen case', async () => {
  const reads = await shown(await opened(FRESH_RUN, FRESH_RUN_US));
  expect([null, ...CASE_NAMES].map((name) => withAside(tableSentence(reads, name)))).toMatchInlineSnapshot(`
    [
      "Right now, all five modes answer 1. After a fault and a new write, only “ReadIndex” and “Through the log” stay safe.",
      "If S5 is cut off while S3 commits x=2, one mode is stale. S5 has only the old value.",
      "If S3 is cut off while S5 takes over and commits x=2, two modes are stale. S3 does not know that S5 leads.",
      "If S3 is frozen while S5 takes over and commits x=2, three modes are stale. S3’s clock is behind.",
    ]
  `);
});

test.each([
  ['in a healthy cluster', 500_000],
  ['in a split', 1_500_000],
])('each cell of a case plays to its result %s, and one undo returns to the table', async (_, atUs) => {
  const page = await opened(SPLIT, atUs);
  const [before, text] = [await shown(page), page.text()];
  for (const readCase of CASE_NAMES)
    for (const { way, read } of columnOf(before, readCase)?.rows ?? []) {
      page.dispatch({ type: 'readPlayed', way, readCase });
      expect(page.scene().atUs).toBeLessThan(atUs + 10);
      page.dispatch({ type: 'scrubbed', atUs: read.endedUs });
      const played = page.session().lanes(read.endedUs, read.endedUs).ops.at(-1);
      expect(played, page.text()).toMatchObject({
        invokedUs: read.beganUs,
        outcome: read.outcome?.type.toLowerCase() ?? 'waiting',
        stale: read.missed !== null,
      });
      expect(await shown(page)).toMatchObject({ played: { way, readCase }, cases: before.cases });
    }
  expect(page.text()).toMatch(/freeze S\d.*resume S\d/s);
  page.dispatch({ type: 'undoRequested' });
  expect(await shown(page, (reads) => reads.played === null && isComplete(reads))).toEqual(before);
  expect([page.text(), page.scene().atUs, page.scene().playing]).toEqual([text, atUs, false]);
});

test('a cell that is chosen while time runs is played from the present moment', async () => {
  const page = await opened(FRESH_RUN, FRESH_RUN_US);
  page.dispatch({ type: 'commandGiven', commands: commandsOf('C1 put x=7 via S3'), plays: true });
  page.dispatch({ type: 'ticked', atUs: 320_000 });
  page.dispatch({ type: 'readWished', wish: {} });
  await shown(page, ({ atUs }) => atUs > FRESH_RUN_US + 1);
  page.dispatch({ type: 'readPlayed', way: 'stale', readCase: 'follower' });
  expect(page.text()).toMatch(/put x=7.*put x=8/s);
});

const FRESH = 'fresh fresh fresh fresh fresh';
const NONE = 'unanswered unanswered unanswered unanswered unanswered';
const BUSY = Array.from({ length: 9 }, (_, i) => `@0ms load C${i + 1} put after 0ms\n`).join('');

test.each([
  ['before the first election', 'raft 1', 0, FRESH],
  ['without clients', 'raft 1\nclients 0', 1_000_000, FRESH],
  ['with nine busy clients', `raft 1\nclients 9\n${BUSY}`, 1_000_000, FRESH],
  [
    'with another default way',
    'raft 1\nset reads stale\n@0ms timeout S1\n@1s crash S2 S3 S4',
    1_100_000,
    'fresh fresh unanswered unanswered unanswered',
  ],
  ['after the end', 'raft 1\n@500ms C1 put x=1\n@1s end', 2_000_000, FRESH],
  ['with all servers down', 'raft 1\n@1s crash S1..S5', 2_000_000, NONE],
  ['with 101 servers', 'raft 1\nservers 101\n@0ms timeout S1\n@200ms C1 put x=1 via S1', 500_000, FRESH],
])('the five ways are compared %s', (_, text, atUs, expected) => {
  expect(verdicts(asked(text, atUs))).toBe(expected);
});

test('two-phase commit gets a sentence instead of rows', () => {
  const { rows, comparison } = asked('raft 1\nprotocol two-phase-commit', 0);
  expect([rows, comparison.text]).toEqual([[], expect.stringContaining('only one read mode')]);
});

test.each(scenarioTexts())('$name: a played row gives the answer that it showed', ({ name, text }) => {
  const session = ENGINE.open(text);
  session.playTo(3_000_000, Infinity);
  session.seek(Math.round((session.atUs() * (1 + (name.length % 4))) / 4));
  const before = [session.text(), session.fingerprint()];
  const { rows, question } = askFiveWays(session, {});
  expect([session.text(), session.fingerprint()]).toEqual(before);
  const [original, beforeUs] = [session.text(), session.atUs()];
  for (const { commands, read } of rows) {
    session.branchWith(commands);
    const replay = ENGINE.open(session.text());
    replay.seek(read.endedUs);
    const played = replay
      .lanes(read.endedUs, read.endedUs)
      .ops.findLast(({ client, invokedUs }) => client === question.client && invokedUs === read.beganUs);
    const { outcome } = read;
    if (read.beganUs !== null)
      expect(played, JSON.stringify(commands)).toMatchObject({
        outcome: outcome?.type.toLowerCase() ?? 'waiting',
        returnedUs: outcome && read.endedUs,
        value: outcome?.type === 'Ok' ? outcome.value : null,
        stale: read.missed !== null,
      });
    replay.free();
    session.changeTo(original);
    session.seek(beforeUs);
  }
  session.free();
});

test('the rows stay while one is played, the next one replaces it, and one undo removes it', async () => {
  const page = await opened(SPLIT, 1_500_000);
  const [{ rows }, text] = [await shown(page), page.text()];
  for (const way of WAYS) {
    page.dispatch({ type: 'readPlayed', way, readCase: null });
    page.dispatch({ type: 'scrubbed', atUs: 1_700_000 });
    await Promise.resolve();
    expect(await shown(page)).toMatchObject({ played: { way }, rows });
    expect(page.text().match(/ get x/g)).toHaveLength(1);
  }
  page.dispatch({ type: 'undoRequested' });
  expect((await shown(page, ({ played }) => played === null)).rows).toEqual(rows);
  expect(page.text()).toBe(text);
});

test('a link restores the panel with its question and its answers, wherever its author had been', async () => {
  const author = await opened(SPLIT, 3_000_000);
  author.dispatch({ type: 'scrubbed', atUs: 1_290_000 });
  author.dispatch({ type: 'readWished', wish: { client: 'C1', server: 'S4', key: 'a.b' } });
  const reads = await shown(author, (one) => one.question.key === 'a.b' && isComplete(one));
  const link = await author.url();
  expect(link).toContain('/view=stage/at=1290ms/');
  expect(link).toContain('/panel=reads/ask=C1.S4.a.b');
  const reader = unrenderedPage();
  await reader.open(link);
  expect(reader.scene().playing).toBe(false);
  expect(await shown(reader, (one) => one.atUs > 0 && isComplete(one))).toEqual(reads);
  await reader.open('raft+1/view=stage/panel=reads/ask=C77.S0.x;crash');
  expect((await shown(reader, ({ atUs }) => atUs === 0)).question).toEqual({
    client: 'C1',
    server: 'S1',
    key: 'x',
  });
});

test('a link has the chosen case, and the cell that is played', async () => {
  const author = await opened(FRESH_RUN, FRESH_RUN_US);
  author.dispatch({ type: 'readCaseChosen', readCase: 'follower' });
  const reader = unrenderedPage();
  await reader.open(await author.url());
  expect(reader.scene().mode).toMatchObject({ panel: 'reads', readCase: 'follower' });

  const column = columnOf(await shown(author), 'follower');
  author.dispatch({ type: 'readPlayed', way: 'stale', readCase: 'follower' });
  author.dispatch({ type: 'scrubbed', atUs: column?.rows[0]?.read.endedUs ?? 0 });
  await reader.open(await author.url());
  const received = await shown(reader, (reads) => reads.played !== null && isComplete(reads));
  expect(received).toEqual(await shown(author));
});

test.each([
  ['in the middle of a run', 900_000],
  ['at the end of a scenario', 1_000_000],
])('while a row is played, each row shows its messages %s', async (_, atUs) => {
  const page = await opened('raft 1\n@0ms timeout S1\n@400ms C1 put x=1\n@1s end', atUs);
  page.dispatch({ type: 'readPlayed', way: 'read-index', readCase: null });
  await shown(page, ({ played }) => played !== null);
  for (const readCase of [null, ...CASE_NAMES])
    for (const way of WAYS) {
      page.dispatch({ type: 'readCaseChosen', readCase });
      page.dispatch({ type: 'sceneChanged', changes: { messagesOf: way } });
      expect(shownRead(page.session(), page.state()), `${readCase} ${way}`).not.toBeNull();
    }
});

test('during a write, different answers are explained, and so is the late start of the lease read', () => {
  const text = 'raft 1\n@100ms timeout S1\n@400ms C1 put x=1 via S1\n@600ms C1 put x=2 via S1';
  const said = words(asked(text, 610_000));
  expect(said.slice(0, 5).map((row) => row.slice(0, 3))).toEqual(expect.arrayContaining(['x=1', 'x=2']));
  expect(said[2]).toContain('plus 80 ms to get the lease');
  expect(said.slice(5)).toEqual([
    'All five modes give a correct answer.',
    'x is being written, and a read during a write may return the old or the new value.',
  ]);
});

test('a stale answer is compared with the leader’s value, also before that write is acknowledged', () => {
  const session = ENGINE.open(`${SPLIT}@1500ms C2 put x=4`);
  const hasApplied = () => session.frame(1, 0).servers.some(({ state }) => state[0]?.value === '4');
  for (let atUs = 1_500_000; !hasApplied(); atUs += 1000) session.seek(atUs);
  const { rows, comparison } = askFiveWays(session, { server: 'S1' });
  expect(rows[0]?.read.missed).toMatchObject({ value: '2' });
  expect(comparison.text).toBe('S1 answers 1, but x is already 4.');
});

test('a row plays although the user has paused the run', async () => {
  const page = await opened(SPLIT, 1_500_000);
  while (page.state().pausedBy !== 'user') page.dispatch({ type: 'playToggled' });
  page.dispatch({ type: 'readPlayed', way: 'log', readCase: null });
  expect(page.scene().playing).toBe(true);
});
