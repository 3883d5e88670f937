// Compares the outcomes of a move under two sets of rules. Who wins an election, in which term and how soon is luck, and so no difference.

import { operationLabel } from '../../../run/explain/operation.ts';
import { type MoveOutcome, mainFacts, type OutcomeFact } from './outcome.ts';

export interface OutcomeDifference {
  /** The facts of the earlier outcome that show the difference. Empty if the outcomes are alike. */
  readonly facts: readonly OutcomeFact[];
  /** Whether these hold now as well, and the difference is that nothing else happened. */
  readonly isAll: boolean;
}

export function differenceOf(earlier: MoveOutcome, present: MoveOutcome): OutcomeDifference {
  let gone = missingFrom(present, earlier);
  // An election after the leader has stepped down goes without saying.
  if (gone.some((fact) => fact.kind === 'steps-down' && fact.server === earlier.leaderBefore))
    gone = gone.filter((fact) => essenceOf(fact) !== 'election');
  if (gone.length > 0) return { facts: gone, isAll: false };
  if (missingFrom(earlier, present).length > 0)
    return { facts: earlier.facts.filter((fact) => essenceOf(fact) !== null), isAll: true };
  // Whether a server has timed out yet is luck. What it then does is not.
  const [before, now] = [campaignIn(earlier), campaignIn(present)];
  return { facts: before && now && before.kind !== now.kind ? [before] : [], isAll: false };
}

const campaignIn = (outcome: MoveOutcome): OutcomeFact | undefined =>
  mainFacts(outcome).find(({ kind }) => kind === 'campaigns' || kind === 'pre-votes');

function missingFrom(other: MoveOutcome, { facts, leaderBefore }: MoveOutcome): OutcomeFact[] {
  const known = new Set([null, ...other.facts.map(essenceOf)]);
  // An election that was over before the move in one run can last beyond it in the other.
  const hasOverrun = (leaderBefore === null) !== (other.leaderBefore === null);
  if (hasOverrun && (known.has('stays') || known.has('election'))) known.add('stays').add('election');
  return facts.filter((fact) => !known.has(essenceOf(fact)));
}

/** Equal for facts that differ only by luck; `null` if the whole fact is a matter of timing. */
function essenceOf(fact: OutcomeFact): string | null {
  switch (fact.kind) {
    case 'first-leader':
    case 'takes-over':
    case 're-elected':
      return 'election';
    case 'no-leader':
      return fact.prospect === 'electing' ? 'election' : fact.kind;
    case 'operation':
      return `${operationLabel(fact.operation)} ${fact.status.is}`;
    case 'count':
      return ['committed', 'read', 'stale', 'lost'].includes(fact.of) ? fact.of : null;
    case 'members':
      return `members ${fact.voters.length} ${fact.learners.length}`;
    case 'violation':
      return fact.property;
    case 'leaders-change':
      // One extra election is bad luck.
      return fact.count > 2 ? fact.kind : null;
    case 'has-won':
    case 'learns-commit':
    case 'outage':
    case 'rejoins':
    case 'catches-up':
    case 'campaigns':
    case 'pre-votes':
      return null;
    case 'fails':
    case 'wins':
    case 'no-effect':
    case 'refuses':
    case 'crashes':
    case 'steps-down':
    case 'stale-leader':
    case 'stays':
    case 'leads-again':
      return fact.kind;
  }
}
