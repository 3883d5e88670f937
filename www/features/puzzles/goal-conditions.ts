// The conditions of a goal. Most are those of lessons. A lesson's author knows its run, but a puzzle's reader can make any run, so
// two things differ here. Conditions on logs ask the engine for whole logs, including what snapshots have replaced. And a condition
// that the engine cannot decide is neither true nor false, so that its `not` solves nothing.

import { editScenario, isRefusal, type Session } from '../../base/engine/engine.ts';
import { Refusal } from '../../base/engine/refusal.ts';
import type { LogCell } from '../../generated/engine.ts';
import { EXPECTATIONS } from '../../generated/language.ts';
import { type ConditionContext, parseCondition, parseCount } from '../../run/conditions/conditions.ts';
import { hasContent } from '../../run/conditions/lines.ts';
import { serverNumber } from '../../run/explain/format.ts';
import type { PuzzleCluster } from './allowed.ts';
import { withoutRanges } from './played-steps.ts';

/** `start` is the puzzle's position. */
export interface GoalContext extends ConditionContext {
  readonly session: Pick<Session, 'holds' | 'analysis' | 'wholeLog' | 'writeFates'>;
}

/** `null` if it cannot be decided. Then neither a condition nor its `not` holds. */
type Test = (context: GoalContext) => boolean | null;

export interface GoalCondition {
  /** In canonical spelling. */
  readonly condition: string;
  readonly test: Test;
  readonly needsEvents?: boolean;
  readonly needsClock?: boolean;
}

/** `text` has `S1` for a server's name. Throws a refusal. */
export function parseGoalCondition(text: string, cluster: PuzzleCluster): GoalCondition {
  if (text === '') throw new Refusal('Expected a condition, such as “leaders 2”.');
  if (/^(?:did|succeeded)\b/.test(text)) throw new Refusal(`Only a lesson can use “${text}”.`);
  const condition = canonical(text, cluster);
  try {
    return { condition, ...(ownCondition(condition) ?? lessonCondition(condition)) };
  } catch (thrown) {
    throw new Refusal(`In “${text}”: ${(thrown as Error).message}.`);
  }
}

/** Splits a condition on servers, such as `some entry x=1 on S1 S2`. `ids` is `null` if it is about the running servers. */
export function splitAtServers(condition: string): { isSome: boolean; fact: string; ids: string[] | null } {
  const [fact = '', servers] = condition.replace(/^some /, '').split(' on ');
  return { isSome: condition.startsWith('some '), fact, ids: servers?.split(' ') ?? null };
}

/** The engine must parse each expectation, because one that it cannot parse does not hold. Its `not` would then hold at once. */
function canonical(text: string, { ids }: PuzzleCluster): string {
  const expectation = text.replace(/^some /, '');
  if (/^(?:term |committed |entry \D|C\d waiting$)/.test(expectation)) return text; // lessons have their own forms of these
  const [name = ''] = expectation.split(' ');
  if (!/^C\d$/.test(name) && !EXPECTATIONS.some((word) => word === name)) return text;
  if (/[;；#]/.test(text)) throw new Refusal(`In “${text}”: conditions are joined by “and” or “then”.`);
  try {
    const scenario = editScenario(`raft 1\nservers ${ids.length}\nclients 9\nexpect ${expectation}`, {});
    const [, spelt = expectation] = /^expect (.+)$/m.exec(scenario) ?? [];
    return text.replace(expectation, () => withoutRanges(spelt));
  } catch (thrown) {
    throw isRefusal(thrown) ? new Refusal(`In “${text}”: ${thrown.message}`) : thrown;
  }
}

type Tested = Omit<GoalCondition, 'condition'>;

function ownCondition(condition: string): Tested | null {
  if (condition === 'stuck') return { test: isStuck };
  if (condition === 'commits') return { test: commits };
  if (condition === 'lost-write') return { test: hasLostWrite };
  const [name, ...values] = condition.split(' ');
  if (name === 'copies') return { test: copies(values) };
  if (name === 'failed-elections') return { test: failedElections(values[0]), needsEvents: true };

  const { fact } = splitAtServers(condition);
  const [, content] = /^entry (?!\d+ )(.+)$/.exec(fact) ?? [];
  if (content) return { test: ofLogs(condition, (log) => log.some((entry) => hasContent(entry, content))) };
  if (fact.startsWith('log ')) return { test: ofLogs(condition, (log) => fact === `log ${termsOf(log)}`) };
  return null;
}

function lessonCondition(condition: string): Tested {
  const { holds, needsEvents, needsClock } = parseCondition(condition.replace(/^(C\d) open$/, '$1 waiting'));
  function test(context: GoalContext): boolean | null {
    if (holds(context)) return true;
    return isDecided(condition, context) ? false : null;
  }
  return { test, needsEvents, needsClock };
}

/** Whether a condition that does not hold is known to be false. */
function isDecided(condition: string, { session, frame }: GoalContext): boolean {
  const { fact, ids } = splitAtServers(condition);
  if (/^(?:not-)?linearizable$/.test(fact)) return frame.linearizable.verdict !== 'unknown';
  if (/^can(?:not)?-arise$/.test(fact)) return session.holds('can-arise') || session.holds('cannot-arise');
  const servers = frame.servers.filter(({ id, up }) => ids?.includes(id) ?? up);
  const [, index] = /^entry (\d+) /.exec(fact) ?? [];
  if (index) {
    const fates = ['safe', 'can-be-lost', 'will-be-lost'];
    return servers.every(({ id }) => fates.some((fate) => session.holds(`entry ${index} ${fate} on ${id}`)));
  }
  if (fact.startsWith('can-win ')) {
    let sets = [''];
    for (const { id } of frame.servers) sets = sets.flatMap((set) => [set, `${set} ${id}`]);
    return sets.some((set) => session.holds(`can-win${set || ' nobody'}`));
  }
  // A server that is down has only its term, vote and log.
  if (/^(?:state|no-state|committed) /.test(fact)) return servers.length > 0 && servers.every(({ up }) => up);
  return true;
}

const termsOf = (log: readonly LogCell[]): string => log.map(({ term }) => term).join(' ') || 'empty';

function ofLogs(condition: string, fits: (log: readonly LogCell[]) => boolean): Test {
  const { isSome, ids } = splitAtServers(condition);
  return ({ session, frame }) => {
    const servers = frame.servers.filter(({ id, up }) => ids?.includes(id) ?? up);
    const fitting = servers.filter(({ id }) => fits(session.wholeLog(serverNumber(id))));
    return fitting.length > 0 && (isSome || fitting.length === servers.length);
  };
}

/** The writes that each server has, such as `x=1`, whether it is running or down. */
export function heldWrites({ session, frame }: Pick<GoalContext, 'session' | 'frame'>): Set<string>[] {
  return frame.servers.map(({ id }) => {
    const writes = new Set<string>();
    for (const { operation } of session.wholeLog(serverNumber(id)))
      if (operation?.type === 'Put') writes.add(`${operation.key}=${operation.value}`);
    return writes;
  });
}

function copies([write = '', count, ...rest]: readonly string[]): Test {
  if (!/.=./.test(write) || count === undefined || rest.length > 0)
    throw new Error('expected a write and a number, as in "copies x=1 3+"');
  const fits = parseCount(count);
  return (context) => fits(heldWrites(context).filter((writes) => writes.has(write)).length);
}

/** Unlike in a lesson, the writes of the position count too. */
function hasLostWrite(context: GoalContext): boolean {
  const held = heldWrites(context);
  for (const { operation, isAcknowledged } of context.session.writeFates()) {
    if (!isAcknowledged || operation.type !== 'Put') continue;
    if (!held.some((writes) => writes.has(`${operation.key}=${operation.value}`))) return true;
  }
  return false;
}

/**
 * Counts the terms since the position, or since the last leader's. A lesson counts a term when the next one begins. Here no timer
 * begins that one, so the latest term counts as soon as its votes have arrived.
 */
function failedElections(count: string | undefined): Test {
  const fits = parseCount(count);
  return ({ frame: { servers, messages }, start, since }) => {
    if (servers.some(({ up, role }) => up && role === 'leader')) return false;
    const before = Math.max(since.leaderTerm, ...start.servers.map(({ term }) => term));
    const latest = Math.max(before, ...servers.map(({ term }) => term));
    // A candidate sends its requests, and counts its own vote, once that vote is on disk.
    const isVoting =
      servers.some(({ up, role, votes }) => up && role === 'candidate' && votes.length === 0) ||
      messages.some(({ kind }) => kind === 'RequestVote' || kind === 'RequestVoteReply');
    return fits(isVoting && latest > before ? latest - before - 1 : latest - before);
  };
}

function isStuck({ session }: GoalContext): boolean | null {
  const { state, unsure } = session.analysis()?.cluster ?? {};
  if (state === 'Stuck') return unsure ? null : true;
  return state === 'Commits' || state === 'CommitsForNow' || state === 'NoLeaderYet' ? false : null;
}

/** The question is about the present leader, so it always has an answer: without a leader, the cluster does not commit. */
function commits({ session }: GoalContext): boolean {
  const state = session.analysis()?.cluster.state;
  return state === 'Commits' || state === 'CommitsForNow';
}
