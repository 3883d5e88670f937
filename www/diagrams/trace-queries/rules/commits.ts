// The rules of committing: on what grounds a leader has committed an entry, and why it cannot yet.

import type { LogCell, TraceEvent } from '../../../generated/engine.ts';
import { serverName, serverNumber } from '../../../run/explain/format.ts';
import { isRead } from '../../../run/explain/operation.ts';
import { isMajority } from '../../../run/explain/quorum.ts';
import type { RuleFact } from '../../../run/explain/rule-fact.ts';
import type { RuleName } from '../../../run/explain/rules-off.ts';
import { namedEntry, type RuleEvidence } from './evidence.ts';

/** Without these, a leader counts copies in another way than the sentences say. */
const COUNTING_RULES: RuleName[] = ['commit-majority', 'both-majorities', 'removed-does-not-count'];
/** Of the entries that one event commits, or that wait for one entry, only this many at the end are looked at. */
const MOST_COMMITTED = 16;

/** The entries that an event is the first to commit. Empty unless it is a leader's commit. */
export function newlyCommitted({ session }: RuleEvidence, { event, seq }: TraceEvent): LogCell[] {
  if (event.type !== 'Committed') return [];
  const from = Math.max(1, event.through - MOST_COMMITTED + 1);
  return session
    .logAt(seq, event.server, from, event.through - from + 1)
    .filter(({ index, term }) => index <= event.through && !session.wasCommittedAt(seq, index, term));
}

/** The rule behind a leader's commit of these entries. A skipped retry comes first, then an entry of an earlier term. */
export function ruleOfCommit(
  run: RuleEvidence,
  commit: TraceEvent,
  cells: readonly LogCell[],
): RuleFact | null {
  const { event, seq, atUs, cause } = commit;
  const last = cells.at(-1);
  if (event.type !== 'Committed' || !last || cause === null) return null;
  const { server: id, through } = event;
  const server = serverName(id);
  // A commit can change the voters, or end the leadership. So the state that counts is the one in which the leader's step began.
  const leader = run.session.roleAt(cause + 1, id);
  if (leader?.role !== 'leader') return null;
  const skipped = skippedRetry(run, seq, server, cells);
  if (skipped) return skipped;
  if (run.isAnyOff(atUs, ...COUNTING_RULES) || run.cell(seq, id, through)?.term !== leader.term) return null;
  const { holders } = run.session.copiesAt(seq, through, leader.term);
  if (!isMajority(run.session.majoritiesAt(cause + 1, Uint32Array.from(holders, serverNumber), id)))
    return null;
  const old = cells.findLast(
    ({ term, kind }) => term < leader.term && (kind !== 'noop' || cells.length === 1),
  );
  if (old && !run.isAnyOff(atUs, 'own-term-commit'))
    return {
      kind: 'old-term',
      server,
      entry: namedEntry(old),
      leaderTerm: leader.term,
      committedWith: through,
    };
  const [sets, learners] = [run.voterSets(cause + 1, id), run.learners(cause + 1, id, through)];
  return { kind: 'committed', server, entry: namedEntry(last), sets, learners };
}

/** A request in the log. A client with several open operations has a session for each. */
interface LoggedRequest {
  readonly index: number;
  readonly term: number;
  readonly session: string;
  readonly op: number;
}

/** A request that must not be skipped has a `+` after its number, and does not match. */
const REQUEST = /^(C\d+)\.(\d+) /;

/** Finds a write among these entries whose session has already applied it, or a later request (thesis 6.3). */
function skippedRetry(
  run: RuleEvidence,
  seq: number,
  server: string,
  cells: readonly LogCell[],
): RuleFact | null {
  for (const cell of cells.toReversed()) {
    if (!cell.operation || isRead(cell.operation)) continue;
    const found = requestsSince(run, seq, cell);
    if (!found) continue;
    const { own, client, requests } = found;
    const [applied] = requests
      .filter(({ session, op, index }) => session === own.session && op >= own.op && index < own.index)
      .filter(({ index, term }) => run.session.wasCommittedAt(seq + 1, index, term))
      .sort((a, b) => a.index - b.index);
    if (!applied) continue;
    const isSameRequest = applied.op === own.op;
    return {
      kind: 'skipped-retry',
      server,
      client,
      entry: namedEntry(cell),
      appliedAt: applied.index,
      isSameRequest,
    };
  }
  return null;
}

/** The request of an entry, and all requests that have been written to a log since its client first sent it. */
function requestsSince(
  run: RuleEvidence,
  seq: number,
  cell: LogCell,
): { own: LoggedRequest; client: string; requests: LoggedRequest[] } | null {
  const requests: LoggedRequest[] = [];
  let own: LoggedRequest | undefined;
  for (const { event } of run.before(seq)) {
    if (own && event.type === 'Invoked' && event.op === own.op)
      return { own, client: `C${event.client}`, requests };
    const append = event.type === 'Written' && event.write.append;
    if (!append) continue;
    for (const [i, { term, payload }] of append.entries.entries()) {
      const [, session, op] = (payload.type === 'command' && REQUEST.exec(payload.text)) || [];
      const isOwn = append.first + i === cell.index && term === cell.term;
      if (session === undefined && isOwn) return null;
      if (session === undefined) continue;
      const request = { index: append.first + i, term, session, op: Number(op) };
      requests.push(request);
      if (isOwn) own = request;
    }
  }
  return null;
}

/** Why the leader that has an entry has not committed it. `null` if no leader has it, or it only waits for replies. */
export function ruleOfOpenEntry(
  run: RuleEvidence,
  { seq, atUs }: Pick<TraceEvent, 'seq' | 'atUs'>,
  { index, term }: Pick<LogCell, 'index' | 'term'>,
): RuleFact | null {
  const { session } = run;
  if (session.wasCommittedAt(seq, index, term) || run.isAnyOff(atUs, ...COUNTING_RULES)) return null;
  const { holders } = session.copiesAt(seq, index, term);
  const [leader] = holders
    .flatMap((name) => session.roleAt(seq, serverNumber(name)) ?? [])
    .filter(({ isUp, role }) => isUp && role === 'leader')
    .sort((a, b) => b.term - a.term);
  if (!leader) return null;
  const id = serverNumber(leader.name);
  const cell = run.cell(seq, id, index);
  if (!cell) return null;
  const server = leader.name;
  const old = run.isAnyOff(atUs, 'own-term-commit') ? undefined : waitingOldEntry(run, seq, leader, cell);
  if (old)
    return { kind: 'old-term', server, entry: namedEntry(old), leaderTerm: leader.term, committedWith: null };
  if (isOnMajority(run, seq, id, cell)) return null;
  // Learners matter here only if their copies look as if they counted.
  const learners = run.learners(seq, id, index).filter((name) => holders.includes(name));
  const sets = run.voterSets(seq, id);
  return { kind: 'too-few-copies', server, entry: namedEntry(cell), sets, learners, holders };
}

/**
 * The entry of an earlier term that a majority has in vain: `cell` itself, or a write that waits for it. In Figure 8 (c) the leader's
 * own entry has too few copies, but what needs explaining is the write before it.
 */
function waitingOldEntry(
  run: RuleEvidence,
  seq: number,
  leader: { readonly name: string; readonly term: number },
  cell: LogCell,
): LogCell | undefined {
  const id = serverNumber(leader.name);
  if (cell.term < leader.term) return isOnMajority(run, seq, id, cell) ? cell : undefined;
  if (isOnMajority(run, seq, id, cell)) return undefined;
  const from = Math.max(1, cell.index - MOST_COMMITTED);
  return run.session
    .logAt(seq, id, from, cell.index - from)
    .filter(({ term, kind }) => term < leader.term && kind !== 'noop')
    .filter(({ index, term }) => !run.session.wasCommittedAt(seq, index, term))
    .findLast((old) => isOnMajority(run, seq, id, old));
}

function isOnMajority(
  { session }: RuleEvidence,
  seq: number,
  leader: number,
  { index, term }: LogCell,
): boolean {
  const { holders } = session.copiesAt(seq, index, term);
  return isMajority(session.majoritiesAt(seq, Uint32Array.from(holders, serverNumber), leader));
}
