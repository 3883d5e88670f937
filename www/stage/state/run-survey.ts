// What the editor and *Share* offer from a run: how far a clip can reach, the moments worth marking, and the clients' operations.

import { clusterState } from '../../base/engine/cluster-state.ts';
import { openSession, type Session } from '../../base/engine/engine.ts';
import { finish, type Sliced, simulate } from '../../base/engine/sliced.ts';
import type { MarkKind, OpFrame } from '../../generated/engine.ts';
import { time } from '../../run/explain/format.ts';
import { isRead } from '../../run/explain/operation.ts';
import type { Scene } from '../scene/scene.ts';
import { longest } from './narration.ts';

export interface Landmark {
  readonly atUs: number;
  readonly label: string;
}

export interface RunSurvey {
  readonly endUs: number;
  /** Otherwise a clip can go beyond `endUs`. */
  readonly hasEnd: boolean;
  /** The end of the scenario, or shortly after the last landmark. */
  readonly settledUs: number;
  /** The most important ones come first. */
  readonly landmarks: readonly Landmark[];
  readonly operations: readonly {
    readonly invokedUs: number;
    readonly follow: NonNullable<Scene['follow']>;
    readonly label: string;
  }[];
  readonly hasClients: boolean;
  readonly hasValues: boolean;
  readonly isRaft: boolean;
}

/** In the order of importance. */
const LABELS: Partial<Record<MarkKind, string>> = {
  violation: 'violation',
  crashed: 'crash',
  poweredOff: 'power off',
  cut: 'cut',
  healed: 'heal',
  restarted: 'restart',
  paused: 'pause',
  elected: 'elected',
  decided: 'decided',
  configuration: 'members',
  truncated: 'truncated',
  timeout: 'timeout',
};

/** The consequences of a command, such as a split vote and a second election, take about this many election timeouts. */
const AFTERMATH_TIMEOUTS = 3;
/** A longer run is surveyed only in part. These events take a few tenths of a second. */
const MOST_EVENTS = 400_000;
/** A load has thousands of operations. */
const MAX_OPERATIONS = 100;

/** `seenUs` is how far the author has watched. The operations that start at `chosenUs` are always listed. */
export const surveyRun = (text: string, seenUs: number, chosenUs?: number): RunSurvey =>
  finish(surveyInSlices(text, seenUs, chosenUs));

export function* surveyInSlices(text: string, seenUs: number, chosenUs?: number): Sliced<RunSurvey> {
  const session = openSession(text);
  try {
    return yield* surveyOf(session, seenUs, chosenUs);
  } finally {
    session.free();
  }
}

function* surveyOf(session: Session, seenUs: number, chosenUs?: number): Sliced<RunSurvey> {
  const frame = session.frame(0, 3, true);
  const { scenarioEndUs } = frame;
  const commandedUs = session.scenario().script.at(-1)?.latestUs ?? 0;
  const wantedUs =
    scenarioEndUs ?? Math.max(seenUs, commandedUs + AFTERMATH_TIMEOUTS * longest(frame, 'election-timeout'));
  yield* simulate(session, wantedUs, () => session.eventCount() > MOST_EVENTS);
  const knownUs = Math.min(wantedUs, session.lookAhead(wantedUs, 0));
  session.seek(knownUs);
  const { marks, ops } = session.lanes(0, knownUs);
  // The lanes of a busy run have only a sample of its operations.
  const latest = clusterState(session).clients.flatMap(({ last }) => last ?? []);
  const chosen = chosenUs === undefined ? [] : session.lanes(chosenUs, chosenUs + 1).ops;

  const landmarks: Landmark[] = [];
  for (const [kind, label] of Object.entries(LABELS))
    for (const mark of marks) if (mark.kind === kind) landmarks.push({ atUs: mark.atUs, label });
  for (const { invokedUs, operation } of ops)
    landmarks.push({ atUs: invokedUs, label: isRead(operation) ? 'read' : 'write' });
  const lastUs = Math.max(
    commandedUs,
    ...landmarks.map(({ atUs }) => atUs),
    ...ops.map(({ returnedUs }) => returnedUs ?? 0),
  );
  const rounded = (us: number) => Math.ceil(us / 10_000) * 10_000;
  // After two more heartbeats, every follower knows the result.
  const settledUs = scenarioEndUs === null ? rounded(lastUs + 2 * longest(frame, 'heartbeat')) : knownUs;
  return {
    endUs: scenarioEndUs === null ? Math.max(settledUs, rounded(knownUs)) : knownUs,
    hasEnd: scenarioEndUs !== null,
    settledUs,
    landmarks,
    operations: listed([...ops, ...latest], chosen),
    hasClients: frame.clients.length > 0,
    hasValues: ops.length > 0 || frame.servers.some(({ log }) => log.length > 0),
    isRaft: frame.protocol === 'raft',
  };
}

/** The latest operations and the chosen ones, in the order of their start. */
function listed(operations: readonly OpFrame[], chosen: readonly OpFrame[]): RunSurvey['operations'] {
  const byStart = (a: OpFrame, b: OpFrame) => a.op - b.op;
  const kept = [...operations.toSorted(byStart).slice(-MAX_OPERATIONS), ...chosen].sort(byStart);
  return kept
    .filter(({ op }, at) => op !== kept[at - 1]?.op)
    .map(({ client, nth, text, invokedUs }) => ({
      invokedUs,
      follow: { client, nth },
      label: `${client}: ${text}, at ${time(invokedUs)}`,
    }));
}
