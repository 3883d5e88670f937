// Folds repeats while rows are added. Each row is judged once, so a new row costs the same however long the run is.
//
// Rows form episodes, such as a write from its request to its answer, or all elections of a term. An episode is a repeat if each of its
// rows has ended like an earlier row since the last band. Consecutive repeats fold, and the latest episode always stays in view.

import {
  entriesOf,
  type FlowFold,
  type FlowLine,
  type FlowRow,
  isElection,
  isUnderWay,
  type Repeated,
  type RoundResult,
} from '../../flow/types.ts';
import { keyReadBy } from '../../sequence/words.ts';
import { opOf, termOf, unwrapped } from '../../transmission.ts';

interface Episode {
  /** What it adds to the counts of a fold. */
  readonly of: readonly Repeated[];
  readonly rows: FlowRow[];
}

/** An episode is judged when it has ended, or when this many follow it. A paused server would otherwise stop all folding. */
const MOST_WAITING = 6;
/** Two candidates that never meet can be a term apart for ever, so joining the episodes of a term must end somewhere. */
const LONGEST_TERM = 24;
/** A run's first fold has at least this many rows, so that a short run has none. */
const FIRST_FOLD = 4;
/** This many folded rows between two bands come from a load, and not from clicks. */
const LOAD = 60;

export class Folder {
  readonly lines: FlowLine[] = [];
  readonly #folded = new Set<FlowRow>();
  readonly #outcomes = new Set<string>();
  /** The terms that have an election in view. */
  readonly #shownTerms = new Set<number>();
  /** The last lines are this fold, these repeats that are too few for a fold, and the episodes that wait to be judged. */
  #fold: FlowFold | null = null;
  #repeats: Episode[] = [];
  #waiting: Episode[] = [];
  /** How many rows were folded before the last band. */
  #foldedBefore = 0;
  #latestOp = -1;
  #hasRowsToDivide = false;

  isFolded(row: FlowRow): boolean {
    return this.#folded.has(row);
  }

  add(row: FlowRow): void {
    if (row.type === 'band') this.divide();
    else this.#assign(row);
    this.lines.push(row);
    this.#hasRowsToDivide = true;
    while (this.#waiting.length > MOST_WAITING || this.#hasOldestEnded()) this.#judgeOldest();
  }

  /** What follows is not compared with what came before. */
  divide(): void {
    if (!this.#hasRowsToDivide) return; // a move and its band are one division
    this.#hasRowsToDivide = false;
    while (this.#waiting.length > 1) this.#judgeOldest();
    this.#waiting = [];
    this.#repeats = [];
    this.#fold = null;
    this.#outcomes.clear();
    this.#shownTerms.clear();
    // A load goes on after a fault. What becomes of its requests is news, but that they are sent is not.
    if (this.#folded.size - this.#foldedBefore >= LOAD) this.#outcomes.add('put').add('get');
    this.#foldedBefore = this.#folded.size;
  }

  #assign(row: FlowRow): void {
    const waiting = this.#waiting;
    const term = electionTerm(row);
    const rival = waiting.findIndex(
      ({ rows }) => term !== null && rows.some((one) => electionTerm(one) === term),
    );
    const joined = rival < 0 ? [] : waiting.slice(rival);
    const rows = joined.flatMap((episode) => episode.rows);
    if (joined.length > 1 && rows.length < LONGEST_TERM)
      waiting.splice(rival, Infinity, { of: joined.flatMap(({ of }) => of), rows });
    const latest = waiting.at(-1);
    const of = rival >= 0 ? null : this.#begins(row, latest);
    if (of === null && latest) latest.rows.push(row);
    else waiting.push({ of: [of ?? 'rounds'], rows: [row] });
  }

  #hasOldestEnded(): boolean {
    const [oldest, ...later] = this.#waiting;
    if (!oldest || later.length === 0) return false;
    const rounds = oldest.rows.filter((row) => row.type === 'round');
    if (rounds.some((round) => isUnderWay(round))) return false;
    // A term without a winner can get another candidate.
    const isOpen = oldest.of.includes('elections') && rounds.every(({ results }) => results.length === 0);
    return !isOpen || later.some(({ of }) => of.includes('elections'));
  }

  /** What kind of episode a row begins, if any. */
  #begins(row: FlowRow, latest: Episode | undefined): Repeated | null {
    if (row.type !== 'round') return null;
    const rounds = latest?.rows.filter((one) => one.type === 'round') ?? [];
    if (isElection(row))
      return row.kind === 'vote' && rounds.at(-1)?.kind === 'pre-vote' ? null : 'elections';
    const op = opOf(row.first) ?? -1;
    if (row.kind === 'request' && op > this.#latestOp) {
      this.#latestOp = op;
      return keyReadBy(row.first) === null ? 'writes' : 'reads';
    }
    // An operation or an election may need a second attempt.
    const allowed = latest?.of[0] === 'rounds' ? 1 : 2;
    const same = rounds.filter(({ kind }) => kind === row.kind);
    return row.kind !== 'answer' && same.length >= allowed ? 'rounds' : null;
  }

  #judgeOldest(): void {
    const episode = this.#waiting.shift();
    if (!episode) return;
    if (this.#folded.size === 0 || isCoherent(episode)) this.#judge(episode);
    else
      for (const [i, row] of episode.rows.entries())
        this.#judge({ of: i === 0 ? episode.of : [], rows: [row] });
  }

  #judge(episode: Episode): void {
    const outcomes = episode.rows.map(outcomeOf);
    const terms = episode.rows.flatMap((row) => electionTerm(row) ?? []);
    const isRepeat = outcomes.every((one) => this.#outcomes.has(one));
    if (isRepeat && !terms.some((term) => this.#shownTerms.has(term))) {
      this.#repeats.push(episode);
      this.#foldRepeats();
      return;
    }
    for (const outcome of outcomes) this.#outcomes.add(outcome);
    if (!isRepeat) for (const term of terms) this.#shownTerms.add(term);
    this.#fold = null;
    this.#repeats = [];
  }

  #foldRepeats(): void {
    const rows = this.#repeats.flatMap((episode) => episode.rows);
    const [first] = rows;
    const isEnough = this.#repeats.length > 1 && this.#folded.size + rows.length >= FIRST_FOLD;
    if (!first || !(this.#fold || isEnough)) return;
    const at = this.lines.lastIndexOf(first);
    this.lines.splice(at, rows.length);
    if (!this.#fold) {
      const { id, seq, atUs, lifelines } = first;
      const counts = { elections: 0, 'pre-votes': 0, writes: 0, reads: 0, rounds: 0 };
      this.#fold = { type: 'fold', id, seq, atUs, lifelines, rows: [], counts };
      this.lines.splice(at, 0, this.#fold);
    }
    for (const row of rows) {
      this.#fold.rows.push(row);
      this.#folded.add(row);
    }
    for (const of of this.#repeats.flatMap(countedAs)) this.#fold.counts[of] += 1;
    this.#repeats = [];
  }
}

/** An election that gets no further than its pre-vote disturbs nobody, so a fold counts it apart. */
function countedAs({ of, rows }: Episode): readonly Repeated[] {
  const hasVote = rows.some((row) => electionTerm(row) !== null);
  return of.map((one) => (one === 'elections' && !hasVote ? 'pre-votes' : one));
}

/** Whether an episode is a term, or one whole operation. Under load, operations interleave, and each row is judged by itself. */
function isCoherent({ of, rows }: Episode): boolean {
  const ops = rows.flatMap((row) => (row.type === 'round' ? (opOf(row.first) ?? []) : []));
  return of.includes('elections') || (ops.length > 1 && ops.every((op) => op === ops[0]));
}

/** Pre-votes raise no term, so they belong to none. */
const electionTerm = (row: FlowRow): number | null =>
  row.type === 'round' && row.kind === 'vote' ? termOf(row.first) : null;

/** Equal for rows that have ended alike, whatever their values, their terms, and the fates of single messages. */
function outcomeOf(row: FlowRow): string {
  if (row.type !== 'round') return row.type === 'aside' ? row.content.kind : row.type;
  const { kind, first, marks, results } = row;
  // No change of the members is a repeat.
  if (row.unsent && entriesOf(row).some(({ payload }) => payload.type === 'configuration'))
    return `${row.id}`;
  if (results.length > 0) return [...new Set(results.map(resultKey))].sort().join();
  if (first.sent.event.type === 'Duplicated') return 'duplicate';
  if (marks.every(({ request }) => request.isLost)) return `${kind} lost`;
  const packet = unwrapped(first.packet);
  if (packet.type === 'Response') return packet.reply.type;
  if (kind === 'request') return keyReadBy(first) === null ? 'put' : 'get';
  return `${kind} ${row.tally === null} ${marks.some(({ isRefused }) => isRefused)}`;
}

const resultKey = (result: RoundResult): string =>
  result.kind === 'leads' ? `${result.server} leads` : result.kind;
