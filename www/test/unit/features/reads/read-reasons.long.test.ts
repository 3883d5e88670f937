// Compare reads gives a reason for each answer. Each reason is held against a replay, after random uses of the stage's controls.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test, vi } from 'vitest';
import { settingValue } from '../../../../base/engine/settings.ts';
import { finish } from '../../../../base/engine/sliced.ts';
import { playCases } from '../../../../features/reads/cases.ts';
import { askFiveWays } from '../../../../features/reads/five-ways.ts';
import type { CaseObstacle, ReadCase } from '../../../../features/reads/state.ts';
import type { Frame, ServerFrame } from '../../../../generated/engine.ts';
import { hasStale, type ReadRow, verdictOf } from '../../../../run/explain/five-reads.ts';
import { leaderOf } from '../../../../run/explain/quorum.ts';
import {
  type ReadQuestion,
  type Reason,
  type Silence,
  valueOn,
} from '../../../../run/explain/read-reasons.ts';
import type { StaleCause } from '../../../../run/explain/stale-answer.ts';
import { choiceCommands, TIMEOUT_CHOICES } from '../../../../run/scenario/timeout-choices.ts';
import { actionOf, mainActions } from '../../../../stage/panels/selection-actions.ts';
import { presetContext, startEngine } from '../../../engine.ts';
import { randomOf } from '../../../truth/interventions.ts';
import { unrenderedPage } from '../../../unrendered-page.ts';

beforeAll(startEngine);

const SEEDS = process.env.SWEEP ? 100 : 12;
vi.setConfig({ testTimeout: SEEDS * 5_000 });
const CLICKS = 6;
const PAUSES_US = [1_000, 60_000, 250_000, 700_000, 2_500_000];
/** The opening, a cluster with leases, and one with a slow clock. */
const STARTS = [
  [readFileSync('scenarios/first-value.raft', 'utf8'), 1_200_000],
  ['raft 1\nset stickiness on\n@500ms C1 put x=1', 1_000_000],
  ['raft 1\nset stickiness on\nset check-quorum on\n@500ms C1 put x=1', 1_000_000],
  [readFileSync('scenarios/lease-beyond-drift.raft', 'utf8'), 705_900],
] as const;

/** A read in a replay of its row. */
interface Replayed {
  readonly row: ReadRow;
  readonly question: ReadQuestion;
  /** The frames when the client asked, and when the server answered. Without an answer, when the client stopped waiting. */
  readonly asked: Frame;
  readonly answered: Frame;
}

const serverIn = ({ servers }: Frame, id: string | null): ServerFrame =>
  servers.find((one) => one.id === id) as ServerFrame;

const areApart = ({ groups }: Frame, a: string, b: string): boolean =>
  groups?.filter((group) => group.includes(a) || group.includes(b)).length === 2;

const runningNear = (frame: Frame, name: string): string[] =>
  frame.servers.filter(({ id, up }) => up && !areApart(frame, name, id)).map(({ id }) => id);

const isMinority = (frame: Frame, name: string): boolean =>
  2 * runningNear(frame, name).length <= frame.servers.length;

function isSilent(silence: Silence, { row, question: { client, server }, asked }: Replayed): boolean {
  const replies = row.read.messages.filter(({ from, to }) => from === server && to === client);
  const hasRefused = replies.some(({ success }) => success === false);
  if (silence === 'not-leader') return hasRefused && serverIn(asked, server).role !== 'leader';
  if (silence === 'stepped-down') return hasRefused && serverIn(asked, server).role === 'leader';
  if (
    silence === 'asks-leader' &&
    !row.read.messages.some(({ from, kind }) => from === server && kind === 'ReadIndex')
  )
    return false;
  if (silence === 'apart') return areApart(asked, client, server);
  if (silence === 'down') return !serverIn(asked, server).up;
  return replies.every(({ lost, arrivesUs }) => lost || arrivesUs > row.read.endedUs);
}

function isCause(cause: StaleCause | null, server: ServerFrame, frame: Frame): boolean {
  if (cause === null) return false; // no rule is off, and no disk fails
  if (cause.kind === 'behind')
    return (
      cause.leader === null ||
      (leaderOf(frame)?.id === cause.leader && areApart(frame, server.id, cause.leader))
    );
  const successor = serverIn(frame, cause.successor) as ServerFrame | undefined;
  const isReplaced = successor
    ? successor.role === 'leader' && successor.term > server.term
    : frame.servers.some(({ term, lastApplied }) => term > server.term && lastApplied > server.lastApplied);
  const isExplained =
    cause.kind === 'lease'
      ? cause.isClockBehind && server.clockAheadUs < 0
      : cause.isCutOff === (successor !== undefined && areApart(frame, server.id, successor.id));
  return server.role === 'leader' && isReplaced && isExplained;
}

function holds(reason: Reason, replayed: Replayed): boolean {
  const { row, question, asked, answered } = replayed;
  const { way, read } = row;
  const server = serverIn(answered, reason.server);
  const isOwnValue = read.outcome?.type === 'Ok' && read.outcome.value === valueOn(server, question.key);
  const askedNobody = read.messages.every(({ from, to }) => [from, to].includes(question.client));
  switch (reason.kind) {
    case 'stale':
      return isOwnValue && isCause(reason.cause, server, answered);
    case 'alone':
      return isOwnValue && askedNobody && (way === 'stale' || server.role === 'leader');
    case 'overtaken':
      return isOwnValue && askedNobody && server.lastApplied > serverIn(asked, server.id).lastApplied;
    case 'lucky':
      return isOwnValue && askedNobody && isMinority(asked, server.id);
    case 'majority':
      return (
        !askedNobody && !isMinority(answered, server.id) && (reason.isRelayed || server.role === 'leader')
      );
    case 'election':
      return !leaderOf(asked) && leaderOf(answered) !== undefined;
    case 'detour':
      return isOwnValue && server.id !== question.server && isSilent(reason.silence, replayed);
    case 'no-server':
      return runningNear(answered, question.client).length === 0;
    case 'no-majority':
      return (
        isMinority(answered, server.id) &&
        String(runningNear(answered, server.id).filter((id) => id !== server.id)) ===
          String(reason.reached) &&
        (reason.lack === 'no leader') === !leaderOf(asked) &&
        (way !== 'lease' || server.leaseLeft === undefined)
      );
    case 'unheard':
      return isSilent(reason.silence, replayed);
    default:
      return false; // the controls switch no rule off, and one client is always free
  }
}

const UNANSWERED: readonly Reason['kind'][] = ['no-server', 'no-majority', 'unheard'];

/** Uses the controls at random, and gives the page after each use. */
function* randomMoments(seed: number) {
  const random = randomOf(seed);
  const pick = <T>(all: readonly T[]): T => all[random(all.length)] as T;
  const [text, atUs] = STARTS[seed % STARTS.length] ?? STARTS[0];
  const page = unrenderedPage();
  page.dispatch({ type: 'scenarioApplied', text });
  page.dispatch({ type: 'scrubbed', atUs });
  for (let click = 0; click < CLICKS; click += 1) {
    const { servers } = page.frame();
    yield { page, wish: click % 2 === 0 ? {} : { server: pick(servers).id, client: pick(['C1', 'C2']) } };
    const actions = Object.values(mainActions(page.frame())).map(actionOf);
    const action = pick(actions.filter(({ type }) => type !== 'stagePanelToggled'));
    if (random(8) > 0) page.dispatch(action);
    else
      page.dispatch({
        type: 'commandGiven',
        commands: choiceCommands(pick(TIMEOUT_CHOICES), presetContext(page.session())),
      });
    page.dispatch({ type: 'scrubbed', atUs: page.session().atUs() + pick(PAUSES_US) });
  }
}

test('each reason is true of the run in which its row is played', () => {
  const seen = new Set<string>();
  for (let seed = 0; seed < SEEDS; seed += 1)
    for (const { page, wish } of randomMoments(seed)) {
      const { rows, question, comparison } = askFiveWays(page.session(), wish);
      if (/only in latency|Each takes/.test(comparison.aside ?? ''))
        expect(new Set(rows.map(({ read }) => read.outcome?.type === 'Ok' && read.outcome.value)).size).toBe(
          1,
        );
      for (const row of rows) {
        const { commands, read, reason } = row;
        const replay = page.session().copy();
        const asked = replay.frame(1, 0, true);
        replay.branchWith(commands);
        const answer = read.messages.find(({ kind, success }) => kind === 'Response' && success);
        replay.seek(answer?.sentUs ?? read.endedUs);
        const about = `seed ${seed}, ${row.way}: ${JSON.stringify(reason)}\n${replay.text()}`;
        expect(holds(reason, { row, question, asked, answered: replay.frame(1, 0, true) }), about).toBe(true);
        expect(UNANSWERED.includes(reason.kind), about).toBe(verdictOf(read) === 'unanswered');
        if (verdictOf(read) !== 'unanswered')
          expect((read.beganUs ?? 0) - (rows[0]?.read.beganUs ?? 0), about).toBe(reason.delayUs ?? 0);
        seen.add(reason.kind === 'stale' ? `stale ${reason.cause?.kind}` : reason.kind);
        replay.free();
      }
    }
  expect([...seen]).toEqual(
    expect.arrayContaining([
      ...[
        'stale behind',
        'stale replaced',
        'stale lease',
        'alone',
        'lucky',
        'majority',
        'election',
        'detour',
      ],
      ...['no-majority', 'unheard'],
    ]),
  );
});

test('with the usual timeouts, each case has a stale read at any moment', () => {
  let made = 0;
  for (let seed = 0; seed < SEEDS; seed += 2)
    for (const { page } of randomMoments(seed)) {
      const { minUs, maxUs } = settingValue(page.frame().settings, 'election-timeout');
      if (minUs !== 150_000 || maxUs !== 300_000) continue;
      const check = (name: string, played: ReadCase | CaseObstacle) =>
        expect(typeof played === 'string' ? played : hasStale(played.rows), `${name}\n${page.text()}`).toBe(
          true,
        );
      finish(playCases(page.session(), 'x', check));
      made += 1;
    }
  expect(made).toBeGreaterThan(SEEDS / 2);
});

test('a forwarded read is attributed to the leader that answered it', () => {
  const page = unrenderedPage();
  const text = `raft 1;clients 2;set forwarding on;set read-forwarding on;@0ms timeout S1;@200ms C1 put x=1
    @1s partition S1 S2 C1 | S3 S4 S5 C2;@2s C2 put x=2 via S3;@4s end`;
  page.dispatch({ type: 'scenarioApplied', text });
  const reasonAt = (atUs: number, way: ReadRow['way']) => {
    page.dispatch({ type: 'scrubbed', atUs });
    return askFiveWays(page.session(), { server: 'S2', client: 'C1' }).rows.find((row) => row.way === way)
      ?.reason;
  };
  for (const way of ['log', 'leader-local', 'lease'] as const)
    expect(reasonAt(500_000, way)).toMatchObject({ kind: 'forwarded', server: 'S1', via: 'S2' });
  expect(reasonAt(3_000_000, 'leader-local')).toMatchObject({
    kind: 'stale',
    server: 'S1',
    cause: { kind: 'replaced' },
  });
});

test.each([
  ['S1', 'S1 S2 | S3 S4 S5 C1', 'S2'],
  ['S5', 'S1 S2 S3 C1 | S4 S5', 'S4'],
])('a new client reaches only the side of %s, which it joins', (server, sides, other) => {
  const page = unrenderedPage();
  page.dispatch({ type: 'scenarioApplied', text: `raft 1;@0ms timeout ${server};@200ms partition ${sides}` });
  page.dispatch({ type: 'scrubbed', atUs: 600_000 });
  const { rows } = askFiveWays(page.session(), { client: 'C2', server });
  expect(rows.find(({ way }) => way === 'read-index')?.reason).toMatchObject({
    kind: 'no-majority',
    reached: [other],
  });
});
