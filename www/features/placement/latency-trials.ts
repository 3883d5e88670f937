// Plays one operation at a time in an idle cluster, and measures how long its client waits.

import { openSession, type SessionView } from '../../base/engine/engine.ts';
import { settingValue } from '../../base/engine/settings.ts';
import { type Sliced, seekInSlices } from '../../base/engine/sliced.ts';
import type { Command } from '../../generated/engine.ts';
import { verdictOf } from '../../run/explain/five-reads.ts';
import { WAYS, type Way } from '../../run/explain/ways-to-read.ts';
import { ask } from '../../run/scenario/commands.ts';
import { playCases } from '../reads/cases.ts';
import { inCopy } from '../reads/five-ways.ts';
import { goToColumn } from '../reads/rehearsal.ts';
import type { CaseName } from '../reads/state.ts';
import { type IdleCluster, type Place, startOf } from './idle-cluster.ts';

/** A run that can be played, and the time from which it is worth watching. */
export interface Playable {
  readonly text: string;
  readonly fromUs: number;
}

/** `us` is infinite if what it measures did not happen. */
export interface Trial extends Playable {
  readonly us: number;
}

export type OperationKind = Way | 'write';
export const OPERATIONS: readonly OperationKind[] = [...WAYS, 'write'];

const SEEDS = 3;

export const sortedByTime = <T extends Trial>(trials: readonly T[]): T[] =>
  trials.toSorted((a, b) => (a.us === b.us ? 0 : a.us - b.us));

/** The lower one of two, so that it is a run that has happened. */
export const medianOf = <T extends Trial>(trials: readonly T[]): T | undefined =>
  sortedByTime(trials)[(trials.length - 1) >> 1];

export function* inSession<Result>(
  text: string,
  use: (session: SessionView) => Sliced<Result>,
): Sliced<Result> {
  const session = openSession(text);
  try {
    return yield* use(session);
  } finally {
    session.free();
  }
}

/** Gives commands that end with an operation to a copy of the session, and measures that operation. */
export function* trialOf(
  session: SessionView,
  commands: readonly Command[],
  { roundUs, heartbeatUs }: IdleCluster,
): Sliced<Trial> {
  const [copy, fromUs] = [session.copy(), session.atUs()];
  try {
    if (copy.atUs() < fromUs) copy.seek(fromUs); // a copy begins at its last event
    copy.branchWith(commands);
    // Most operations end within the first round.
    for (let toUs = fromUs + roundUs; ; toUs += roundUs) {
      copy.seek(toUs);
      yield 0;
      const op = copy.lanes(fromUs, toUs).ops.findLast(({ invokedUs }) => invokedUs >= fromUs);
      // A first lease read waits for a round of heartbeats before it begins.
      if ((!op || op.outcome === 'waiting') && toUs < fromUs + 4 * roundUs + 2 * heartbeatUs) continue;
      const us = op?.outcome === 'ok' && op.returnedUs !== null ? op.returnedUs - op.invokedUs : Infinity;
      return { text: copy.text(), fromUs, us };
    }
  } finally {
    copy.free();
  }
}

function nearestServer(
  client: string,
  { servers }: Place,
  { voters, learners, settings }: IdleCluster,
): string {
  const distance = (to: string) => settingValue(settings, 'latency', { from: client, to }).maxUs;
  return (
    servers[0] ?? [...voters, ...learners].reduce((best, id) => (distance(id) < distance(best) ? id : best))
  );
}

/** By the operation, and then by the name of the client's region. */
export type Latencies = Map<OperationKind, Map<string, Trial>>;

/** The medians of a few seeds. */
export function* latencyTrials(
  cluster: IdleCluster,
  leader: string,
  operations: readonly OperationKind[],
): Sliced<Latencies> {
  const places = cluster.places.filter(({ client }) => client);
  const trials = new Map(operations.map((kind) => [kind, places.map((): Trial[] => [])]));
  // Leases need stickiness, which the other modes must not get for free.
  const hasLeases = settingValue(cluster.settings, 'stickiness') === 'on';
  const groups = Map.groupBy(operations, (kind) => kind === 'lease' && !hasLeases);
  for (let seed = 1; seed <= SEEDS; seed++)
    for (const [addsLeases, kinds] of groups) {
      const { lines, readyUs } = startOf(cluster, leader, [
        `seed ${seed}`,
        ...(addsLeases ? ['set stickiness on'] : []),
      ]);
      // Each seed begins at another point between two heartbeats.
      const fromUs = readyUs + Math.round((cluster.heartbeatUs * seed) / (SEEDS + 1));
      yield* inSession(`${lines.join('\n')}\n`, function* (session) {
        yield* seekInSlices(session, fromUs);
        for (const kind of kinds)
          for (const [i, place] of places.entries())
            trials
              .get(kind)
              ?.[i]?.push(yield* trialOf(session, requestOf(kind, place, leader, cluster), cluster));
      });
    }
  const medians = (row: readonly Trial[][]) =>
    new Map(places.map(({ name }, i) => [name, medianOf(row[i] ?? []) as Trial]));
  return new Map(Array.from(trials, ([kind, row]) => [kind, medians(row)]));
}

/** The client knows the leader. It asks its nearest server only if any server may answer. */
function requestOf(kind: OperationKind, place: Place, leader: string, cluster: IdleCluster): Command[] {
  const client = place.client ?? 'C1';
  if (kind === 'write') return [ask(client, { type: 'Put', key: 'x', value: '2' }, leader)];
  if (kind === 'log') return [ask(client, { type: 'Get', key: 'x' }, leader)];
  return [
    ask(
      client,
      { type: 'Read', key: 'x', mode: kind },
      kind === 'stale' ? nearestServer(client, place, cluster) : leader,
    ),
  ];
}

export interface StaleCase extends Playable {
  readonly name: CaseName;
}

/** For each read mode, the first case of *Compare reads* in which it is stale. `null` if a case cannot be played in this cluster. */
export function* staleCases(cluster: IdleCluster, leader: string): Sliced<Map<Way, StaleCase> | null> {
  const { lines, readyUs } = startOf(cluster, leader, []);
  return yield* inSession(`${lines.join('\n')}\n`, function* (session) {
    yield* seekInSlices(session, readyUs);
    const found = new Map<Way, StaleCase>();
    let areAllPlayed = true;
    yield* playCases(session, 'x', (name, result) => {
      if (typeof result === 'string') {
        areAllPlayed = false;
        return;
      }
      for (const { way, read, commands } of result.rows) {
        if (found.has(way) || verdictOf(read) !== 'stale') continue;
        const text = inCopy(session, (copy) => {
          goToColumn(copy, result);
          copy.branchWith(commands);
          return copy.text();
        });
        found.set(way, { name, text, fromUs: readyUs });
      }
    });
    return areAllPlayed ? found : null;
  });
}
