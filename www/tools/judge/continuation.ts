// Continue from here: the scenario in which the built-in Raft takes over the logs, terms and votes of a recorded cluster.

import type { Name } from '../../diagrams/types.ts';
import type { LinkedEntry, RecordedFinding } from '../../generated/recording.ts';
import { list } from '../../run/explain/format.ts';
import { capital } from './parts.ts';
import { type Cluster, entriesOf, NEW_SERVER, type Replay } from './replay.ts';

export interface Continuation {
  readonly text: string;
  /** Where the built-in Raft takes over, in words. */
  readonly start: string;
  readonly cluster: Cluster;
  /** The recorded servers that are S1, S2 … in the scenario. */
  readonly order: readonly Name[];
  /** The recorded indices of the entries that are 1, 2 … in the scenario. */
  readonly indices: readonly number[];
}

interface Start {
  readonly start: string;
  readonly cluster: Cluster;
  /** The servers that begin an election at once. */
  readonly candidates: readonly Name[];
}

/** The longest log that a `begin` line can have. */
const LONGEST_LOG = 64;
/** Of longer logs, so many entries are kept. */
const SHORTENED_LOG = 12;

export const findingAt = ({ run }: Replay, at: number): RecordedFinding | undefined =>
  run.findings.find(({ step }) => step === at);

/** The scenario that continues after a step, or why there is none. At a step that breaks a rule, it begins before that step. */
export function continuationOf(replay: Replay, at: number): Continuation | string {
  const finding = findingAt(replay, at);
  const { start, cluster, candidates } = finding?.election
    ? beforeElection(replay, at, finding.election)
    : after(replay, finding ? at - 1 : at);
  const stateOf = (name: Name) => cluster.get(name) ?? NEW_SERVER;
  const voters = stateOf(candidates[0] ?? replay.names[0] ?? '').voters ?? replay.names;
  const order = replay.names.toSorted((a, b) => Number(voters.includes(b)) - Number(voters.includes(a)));
  const logs = order.map((name) => entriesOf(replay.run.entries, stateOf(name).log));
  if (!arePossible(logs))
    return `A correct Raft cannot have written these logs, so it cannot take them over. Choose an earlier ${replay.unit}.`;
  const indices = keptIndices(logs, finding?.index ?? 0);
  const latest = Math.max(...logs.map((log) => log.at(-1)?.term ?? 0));
  const id = (name: Name) => `S${order.indexOf(name) + 1}`;
  const begins = order.flatMap((name, i) => {
    const { term, vote } = stateOf(name);
    const terms = indices.flatMap((index) => logs[i]?.[index - 1]?.term ?? []);
    // No server of a scenario begins before the latest term in any log.
    const own =
      term < Math.max(1, latest) ? '' : ` term ${term}${vote === null ? '' : ` voted-for ${id(vote)}`}`;
    const disk = own + (terms.length === 0 ? '' : ` log ${terms.join(' ')}`);
    return disk === '' ? [] : `begin ${id(name)}${disk}`;
  });
  const lines = [
    'raft 1',
    `title ${at < 0 ? 'The start' : capital(replay.place(at))} of a trace`,
    `servers ${order.length}`,
    ...(voters.length > 0 && voters.length < order.length ? [`voters ${voters.length}`] : []),
    ...begins,
    ...candidates.map((name) => `@0ms timeout ${id(name)}`),
  ];
  const logless = replay.showsLogs(at) ? '' : ' The trace does not show the logs, so they begin empty.';
  return { text: `${lines.join('\n')}\n`, start: start + logless, cluster, order, indices };
}

/** Each server as it was before it learned of an election. No message of that term had reached any of them, so these states fit together. */
function beforeElection(
  replay: Replay,
  at: number,
  { term, candidates }: NonNullable<RecordedFinding['election']>,
): Start {
  const before = (name: Name) => {
    const entered =
      replay.changesOf(name).find((step) => replay.stateOf(name, step).term >= term) ?? Infinity;
    const state = replay.stateOf(name, Math.min(entered - 1, at));
    const skipsTerms = candidates.includes(name) && state.term < term - 1;
    return {
      ...state,
      ...(skipsTerms && { term: term - 1, vote: null }),
      ...(!replay.showsLogs(at) && { log: null }),
    };
  };
  return {
    start: `It repeats the election of term ${term} from the same state, with ${list(candidates)} as candidate${candidates.length > 1 ? 's' : ''}.`,
    cluster: new Map(replay.names.map((name) => [name, before(name)])),
    candidates,
  };
}

/** Servers of a scenario begin as followers. So the one that leads or wants to lead asks for votes again. */
function after(replay: Replay, at: number): Start {
  const cluster = replay.clusterAt(at);
  const active = [...cluster].filter(([, { role }]) => role !== 'follower');
  active.sort(([, a], [, b]) => b.term - a.term || Number(b.role === 'leader') - Number(a.role === 'leader'));
  return {
    start:
      at < 0
        ? 'It starts with empty logs.'
        : `It restarts all servers with their logs, terms and votes after ${replay.place(at)}.`,
    cluster,
    candidates: active.slice(0, 1).map(([name]) => name),
  };
}

/** Whether terms never fall in a log, and the entries of each term come from one leader. */
function arePossible(logs: readonly (readonly LinkedEntry[])[]): boolean {
  const known = new Map<string, LinkedEntry>();
  return logs.every((log) =>
    log.every((entry, i) => {
      const before = log[i - 1]?.term ?? 0;
      const key = `${entry.term} ${before === entry.term ? entry.index : 'first'}`;
      if (!known.has(key)) known.set(key, entry);
      return before <= entry.term && known.get(key) === entry;
    }),
  );
}

/**
 * All indices, if a scenario can hold them. Otherwise the last index of each log, the one that the finding is about, and the newest ones.
 * Which log is more up to date, and which one is the beginning of another, depends only on the last indices.
 */
function keptIndices(logs: readonly (readonly LinkedEntry[])[], about: number): number[] {
  const ends = logs.map(({ length }) => length);
  const longest = Math.max(...ends);
  const kept = new Set([...ends, about].filter((index) => index > 0 && index <= longest));
  const wanted = longest <= LONGEST_LOG ? longest : SHORTENED_LOG;
  for (let index = longest; kept.size < wanted; index--) kept.add(index);
  return [...kept].sort((a, b) => a - b);
}

/** How the scenario differs from the trace in names and numbers. */
export function differences({ order, indices }: Continuation, printed?: Replay['printed']): string {
  const shown = order.map((name) => printed?.get(name) ?? name);
  const renamed = shown.flatMap((name, i) => (name === `S${i + 1}` ? [] : `${name} is S${i + 1}`));
  const longest = indices.at(-1) ?? 0;
  return [
    renamed.length === 0 ? '' : `In the scenario, ${list(renamed)}.`,
    longest === indices.length
      ? ''
      : `The scenario keeps ${indices.length} of the ${longest} log indices, among them the end of each log.`,
  ]
    .join(' ')
    .trim();
}
