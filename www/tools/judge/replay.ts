// Looks up what a recording says about any of its moments. A moment is named by the step before it; −1 is the start.

import type { Name } from '../../diagrams/types.ts';
import type {
  LinkedEntry,
  RecordedFault,
  RecordedMessage,
  RecordedState,
  RecordedStep,
  Recording,
} from '../../generated/recording.ts';

/** All servers at one moment. */
export type Cluster = ReadonlyMap<Name, RecordedState>;

/** A server before its first step. */
export const NEW_SERVER: RecordedState = {
  role: 'follower',
  term: 0,
  vote: null,
  commit: 0,
  log: null,
  base: null,
  voters: null,
};

/** What an empty log ends with. */
const NO_ENTRY: LinkedEntry = { before: null, index: 0, term: 0, text: '' };

/** The last entry of a log. */
export const lastOf = (entries: readonly LinkedEntry[], log: number | null): LinkedEntry =>
  entries[log ?? -1] ?? NO_ENTRY;

/** A log without its entries after this index. */
export function logUpTo(entries: readonly LinkedEntry[], log: number | null, index: number): number | null {
  let at = log;
  while (lastOf(entries, at).index > index) at = lastOf(entries, at).before;
  return at;
}

/** The entries of a log from one index up to another. */
export function entriesOf(
  entries: readonly LinkedEntry[],
  log: number | null,
  from = 1,
  to = Infinity,
): LinkedEntry[] {
  const found: LinkedEntry[] = [];
  for (
    let entry = lastOf(entries, logUpTo(entries, log, to));
    entry.index >= Math.max(1, from);
    entry = lastOf(entries, entry.before)
  )
    found.push(entry);
  return found.reverse();
}

/** How many items at the beginning of a sorted list meet a condition. */
export function countWhile<T>(sorted: readonly T[], meets: (item: T) => boolean): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (meets(sorted[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}

const LONGEST_NAME = 16;

export class Replay {
  readonly run: Recording;
  readonly names: readonly Name[];
  /** The trace's own names, where `names` are S1, S2 and so on instead. Missing if they are too long for a diagram. */
  readonly printed: ReadonlyMap<Name, string> | undefined;
  readonly endUs: number;
  /** What the page calls a step. A simulated run has no file with lines. */
  readonly unit: 'line' | 'step';
  readonly faults: readonly RecordedFault[];
  /** The steps that change a server. */
  readonly changes: number[] = [];
  readonly #changesOf: ReadonlyMap<Name, number[]>;
  /** By term and server: the first step in which it has each role, and in which it gives each vote. */
  readonly #firsts = new Map<string, number>();

  constructor(run: Recording) {
    this.run = run;
    this.names = run.servers.map(({ id }) => id);
    const differ = run.servers.some(({ id, printed }) => id !== printed);
    if (differ && run.servers.every(({ printed }) => printed.length <= LONGEST_NAME))
      this.printed = new Map(run.servers.map(({ id, printed }) => [id, printed]));
    this.endUs = run.simulation?.endUs ?? run.steps.at(-1)?.atUs ?? 0;
    this.unit = run.simulation ? 'step' : 'line';
    this.faults = run.simulation?.faults ?? [];
    this.#changesOf = new Map(this.names.map((name) => [name, []]));
    run.steps.forEach(({ server, state }, at) => {
      if (state === null) return;
      this.changes.push(at);
      this.#changesOf.get(server)?.push(at);
      for (const what of ['', state.role, `for ${state.vote}`]) {
        const key = `${state.term} ${server} ${what}`;
        if (!this.#firsts.has(key)) this.#firsts.set(key, at);
      }
    });
  }

  /** A step that exists. */
  step(at: number): RecordedStep {
    return this.run.steps[at] as RecordedStep;
  }

  /** `line 79`, or `step 79` in a simulated run. */
  place(at: number): string {
    return `${this.unit} ${this.step(at).line}`;
  }

  messageOf(at: number): RecordedMessage | undefined {
    return this.run.messages[this.run.steps[at]?.message ?? -1];
  }

  /** The last step up to a time. */
  stepAt(atUs: number): number {
    return countWhile(this.run.steps, (step) => step.atUs <= atUs) - 1;
  }

  /** The time of a step, or of the nearest end of the run. */
  timeOf(at: number): number {
    return at < 0 ? 0 : (this.run.steps[at]?.atUs ?? this.endUs);
  }

  /** How many steps are done at a time. The fraction is the way to the next one. */
  progressAt(atUs: number): number {
    const at = this.stepAt(atUs);
    return at + 1 + (atUs - this.timeOf(at)) / Math.max(1, this.timeOf(at + 1) - this.timeOf(at));
  }

  /** The inverse of {@link progressAt}. */
  timeAfter(progress: number): number {
    const at = Math.floor(progress) - 1;
    return this.timeOf(at) + (progress % 1) * (this.timeOf(at + 1) - this.timeOf(at));
  }

  /** The steps that change this server. */
  changesOf(server: Name): readonly number[] {
    return this.#changesOf.get(server) ?? [];
  }

  /** The last step up to this one that changed the server. */
  lastChange(server: Name, at: number): number | undefined {
    const changes = this.changesOf(server);
    return changes[countWhile(changes, (change) => change <= at) - 1];
  }

  /** The first step of a server in a term: any, the first as leader, or the first with a vote for somebody. */
  first(server: Name, term: number, what: '' | 'leader' | `for ${Name}` = ''): number | undefined {
    return this.#firsts.get(`${term} ${server} ${what}`);
  }

  /** The steps up to this one in which servers voted for a candidate. */
  votesFor(candidate: Name, term: number, at: number): number[] {
    const all = this.names.flatMap((voter) => this.first(voter, term, `for ${candidate}`) ?? []);
    return all.filter((vote) => vote <= at);
  }

  showsLogs(at: number): boolean {
    return this.run.logsUntil === null || at < this.run.logsUntil;
  }

  /** A server after a step. Where the trace does not show logs, it has none. */
  stateOf(server: Name, at: number): RecordedState {
    const state = this.run.steps[this.lastChange(server, at) ?? -1]?.state ?? NEW_SERVER;
    return this.showsLogs(at) ? state : { ...state, log: null, base: null };
  }

  clusterAt(at: number): Cluster {
    return new Map(this.names.map((name) => [name, this.stateOf(name, at)]));
  }

  /** Whether the step makes its server the leader. */
  elects(at: number): boolean {
    const { server, state } = this.step(at);
    return state?.role === 'leader' && this.first(server, state.term, 'leader') === at;
  }

  lastEntry({ log }: RecordedState): LinkedEntry {
    return lastOf(this.run.entries, log);
  }

  entryAt({ log }: RecordedState, index: number): LinkedEntry | undefined {
    return entriesOf(this.run.entries, log, index, index)[0];
  }

  /** How many entries two logs have in common. */
  commonLength(one: RecordedState, other: RecordedState): number {
    let [a, b] = [this.lastEntry(one), this.lastEntry(other)];
    while (a !== b) {
      if (a.index > b.index) a = lastOf(this.run.entries, a.before);
      else b = lastOf(this.run.entries, b.before);
    }
    return a.index;
  }

  /** The first index at which two logs have different entries after a step. If there is none: the first one that a log lacks. */
  firstDifference(at: number): number | undefined {
    const logs = [...new Map([...this.clusterAt(at).values()].map((state) => [state.log, state])).values()];
    let [conflict, lack] = [Infinity, Infinity];
    for (const [i, one] of logs.entries())
      for (const other of logs.slice(0, i)) {
        const next = this.commonLength(one, other) + 1;
        if (next <= Math.min(this.lastEntry(one).index, this.lastEntry(other).index))
          conflict = Math.min(conflict, next);
        lack = Math.min(lack, next);
      }
    return [conflict, lack].find(Number.isFinite);
  }

  /** The last step before the test failed, or the last one of all. Without `-v`, Go prints the lines of a test after its failure. */
  lastBeforeFailure(): number {
    const { steps, failedTest } = this.run;
    const last = failedTest ? steps.findLastIndex(({ line }) => line <= failedTest.line) : -1;
    return last < 0 ? steps.length - 1 : last;
  }

  /** The servers that have an entry after a step. */
  holders(entry: LinkedEntry, at: number): Name[] {
    return this.names.filter((name) => this.entryAt(this.stateOf(name, at), entry.index) === entry);
  }
}
