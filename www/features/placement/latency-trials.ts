// Plays one operation at a time in an idle cluster, and measures how long its client waits.

import { openSession, type SessionView } from '../../base/engine/engine.ts';
import { settingValue } from '../../base/engine/settings.ts';
import { type Sliced, seekInSlices } from '../../base/engine/sliced.ts';
import { verdictOf } from '../../run/explain/five-reads.ts';
import { WAYS, type Way } from '../../run/explain/ways-to-read.ts';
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

const SEEDS = 5;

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

/** How long the operation takes that begins at this time. */
export function* operationUs(
  session: SessionView,
  fromUs: number,
  { roundUs, heartbeatUs }: IdleCluster,
): Sliced<number> {
  const toUs = fromUs + 3 * roundUs + heartbeatUs;
  yield* seekInSlices(session, toUs);
  const op = session.lanes(fromUs, toUs).ops.findLast(({ invokedUs }) => invokedUs >= fromUs);
  return op?.outcome === 'ok' && op.returnedUs !== null ? op.returnedUs - op.invokedUs : Infinity;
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

/** The median of a few seeds. The client knows the leader. It asks its nearest server only if any server may answer. */
export function* latencyTrial(
  cluster: IdleCluster,
  leader: string,
  kind: OperationKind,
  place: Place,
): Sliced<Trial> {
  const client = place.client ?? 'C1';
  const via = kind === 'stale' ? nearestServer(client, place, cluster) : leader;
  const operation = { write: 'put x=2', log: 'get x' }[kind as string] ?? `get x ${kind}`;
  const trials: Trial[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { lines, readyUs } = startOf(cluster, leader, [
      `seed ${seed}`,
      ...(kind === 'lease' ? ['set stickiness on'] : []),
    ]);
    // Each seed begins at another point between two heartbeats.
    const fromUs = readyUs + Math.round((cluster.heartbeatUs * seed) / (SEEDS + 1));
    const text = [...lines, `@${fromUs}us ${client} ${operation} via ${via}`, ''].join('\n');
    trials.push({
      text,
      fromUs,
      us: yield* inSession(text, (session) => operationUs(session, fromUs, cluster)),
    });
    yield 0;
  }
  return medianOf(trials) as Trial;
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
