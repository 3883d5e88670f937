// The outcome of a move: typed facts about the time from the move until the next one. They say what followed, and claim no cause.

import { clusterState } from '../../../base/engine/cluster-state.ts';
import { timedSettings } from '../../../base/engine/scenario.ts';
import { settingValue } from '../../../base/engine/settings.ts';
import type { ListLabel } from '../../../base/translations/list-label.ts';
import type { Journal, Reign } from '../../../diagrams/trace-queries/journal/journal.ts';
import type {
  FollowedOperation,
  OperationStatus,
} from '../../../diagrams/trace-queries/journal/operations.ts';
import type { TimeSpan } from '../../../diagrams/trace-queries/journal/series.ts';
import type { Name } from '../../../diagrams/types.ts';
import type { Command, Phrase, Property, WordedOperation } from '../../../generated/engine.ts';
import { serverName } from '../../../run/explain/format.ts';
import { hasMajority, leaderOf } from '../../../run/explain/quorum.ts';
import type { RunMove } from '../run-moves.ts';
import type { MoveKind } from '../typed/kinds.ts';
import { phrase } from './phrases.ts';

export interface MoveOutcome {
  /** How much time it covers. */
  readonly lengthUs: number;
  /** The working leader just before the move. */
  readonly leaderBefore: Name | null;
  /** In the order in which they are told. */
  readonly facts: readonly OutcomeFact[];
}

export type OutcomeFact =
  | { readonly kind: 'no-effect' }
  /** A step of a typed move has not done what it says. */
  | { readonly kind: 'fails'; readonly why: readonly Phrase[] }
  /** A typed move ends before a majority has heard from the winner of an election. With `has-won`, an earlier move had the election. */
  | { readonly kind: 'wins' | 'has-won'; readonly server: Name }
  /** A move that sends a write to chosen followers has also told them that it is committed. */
  | { readonly kind: 'learns-commit'; readonly servers: readonly Name[] }
  | { readonly kind: 'refuses' | 'crashes' | 'steps-down' | 'stale-leader'; readonly server: Name }
  // Each outcome has exactly one of the next two. With `leads-again`, a leader has regained its majority without an election.
  // With `hasWonEarlier`, an earlier move had the election, and this typed move has only let a majority hear of it.
  | { readonly kind: LeaderKind; readonly server: Name; readonly hasWonEarlier?: true }
  /** `election`: the run has had no working leader either, but a server has won. */
  | {
      readonly kind: 'no-leader';
      readonly since: 'start' | 'election' | 'earlier' | 'now';
      readonly prospect: Prospect;
    }
  | { readonly kind: 'leaders-change'; readonly count: number }
  /** The outages that have ended. `isTotal` if there were several, or if it began before the move. */
  | { readonly kind: 'outage'; readonly us: number; readonly isTotal: boolean }
  | { readonly kind: 'campaigns' | 'pre-votes' | 'rejoins' | 'catches-up'; readonly servers: readonly Name[] }
  | { readonly kind: 'members'; readonly voters: readonly Name[]; readonly learners: readonly Name[] }
  | OperationFact
  /** Stands for operations that are too many to name. */
  | { readonly kind: 'count'; readonly of: CountedStatus; readonly count: number }
  | { readonly kind: 'violation'; readonly property: Property };

/** A cluster without a leader is `electing` for as long as a few split votes can take. */
type Prospect = 'no-majority' | 'electing' | 'overdue';
const TIMEOUTS_TO_ELECT = 5;

type LeaderKind = 'stays' | 'first-leader' | 'takes-over' | 're-elected' | 'leads-again';

export interface OperationFact {
  readonly kind: 'operation';
  readonly op: number;
  readonly operation: WordedOperation;
  readonly status: OperationStatus;
  readonly clusterSize: number;
}

const COUNTED = ['committed', 'overwritten', 'erased', 'lost', 'read', 'stale', 'refused'] as const;
export type CountedStatus = (typeof COUNTED)[number];

/** More operations than this are counted instead of named. */
const MOST_NAMED = 4;

/** The commands that can take effect later, or without an event. Any other one leaves an event at once, unless it has no effect. */
// biome-ignore format: a list of names
const DEFERRED: ReadonlySet<Command['type']> = new Set([
  'procedure', 'cancel', 'load', 'stopLoad', 'retry', 'planAll', 'handle', 'operation',
]);

/** The set-up, which has an outcome like a move. */
export const START: RunMove = { atUs: 0, commands: [] };

/** What has followed a move up to and including `toUs`. The journal must have been read that far. */
export function outcomeOf(journal: Journal, move: RunMove, toUs: number): MoveOutcome {
  const span = { fromUs: move.atUs, toUs };
  const leaderBefore = journal.reigns.at(move.atUs - 1)?.value.leader ?? null;
  const former = formerLeaders(journal, span, leaderBefore);
  const facts = [
    ...(move.typed ? stepFacts(journal, move, span) : commandFacts(journal, move, span)),
    ...former.filter(({ kind }) => kind === 'steps-down'),
    ...leadership(journal, move, span),
    ...former.filter(({ kind }) => kind === 'stale-leader'),
    ...followers(journal, span),
    ...operations(journal, move, span),
  ];
  if (facts.some((fact) => fact.kind === 'operation' && fact.status.is === 'committed'))
    facts.push(...commitNews(journal, move, span));
  const members = journal.members.within(span).at(-1)?.value;
  if (members) {
    const { voters, learners } = members;
    facts.push({ kind: 'members', voters: voters.map(serverName), learners: learners.map(serverName) });
  }
  // A read that promises nothing can break linearizability, and has its own fact.
  const marks = journal.source.violationMarks(move.atUs, toUs);
  const property = marks.find((mark) => mark.property !== 'Linearizability')?.property;
  if (property) facts.push({ kind: 'violation', property });
  return { lengthUs: toUs - move.atUs, leaderBefore, facts };
}

/** A follower's return is mentioned only if the outcome then has at most this many sentences. */
const SHORT = 3;

/** The facts that are worth the room in the list. */
export function mainFacts({ facts }: MoveOutcome): readonly OutcomeFact[] {
  if (facts.some(({ kind }) => kind === 'operation'))
    return facts.filter((fact) => !('servers' in fact) || fact.kind === 'learns-commit');
  // A campaign stays, because its rising term explains why a leader steps down after the next heal.
  return facts.filter(({ kind }) => facts.length <= SHORT || (kind !== 'rejoins' && kind !== 'catches-up'));
}

/** A repair often outlasts its fault after *Leave out*. The engine explains these two only to authors, by the names of commands. */
const WHY_UNNEEDED: Partial<Record<Command['type'], ListLabel>> = {
  heal: 'nothing is cut off',
  mend: 'that link has not failed',
};

function stepFacts(journal: Journal, { typed, commands }: RunMove, span: TimeSpan): OutcomeFact[] {
  const { servers, reigns } = journal;
  const result = typed?.steps.at(-1)?.result;
  if (result?.failed) {
    const [command] = commands;
    const why = command && typed?.steps.length === 1 && WHY_UNNEEDED[command.type];
    return [{ kind: 'fails', why: why ? [phrase('this has no effect'), phrase(why)] : result.phrases[0] }];
  }
  const facts: OutcomeFact[] = [];
  for (const [server, { roles }] of servers)
    if (roles.within(span).at(-1)?.value === 'leader' && reigns.at(span.toUs)?.value.leader !== server)
      facts.push({ kind: 'wins', server });
  if (facts.length > 0) return facts;
  const winner = unfollowedWinner(journal, span.toUs);
  return winner ? [{ kind: 'has-won', server: winner }] : [];
}

/** The winner of the latest election, if it can commit as soon as its messages arrive. */
function unfollowedWinner({ servers, reigns, source }: Journal, atUs: number): Name | null {
  const hasLeader = [...servers.values()].some(({ roles }) => roles.at(atUs)?.value === 'leader');
  if (!hasLeader || reigns.at(atUs)?.value.leader) return null;
  // Only a frame knows whom a server reaches despite cut links and pauses.
  const copy = source.copy();
  try {
    copy.seek(atUs);
    const frame = clusterState(copy);
    const leader = leaderOf(frame);
    if (!leader || leader.paused || frame.servers.some(({ term }) => term > leader.term)) return null;
    return hasMajority(frame, leader.id) ? leader.id : null;
  } finally {
    copy.free();
  }
}

/** The headings of these moves name the followers that get entries, but do not say that they get the commit index too. */
const TO_CHOSEN_FOLLOWERS: ReadonlySet<string> = new Set<MoveKind>([
  'writeReaching',
  'writeReachingOne',
  'sendEntry',
  'sendLog',
  'replicateTo',
]);

function commitNews(journal: Journal, { typed }: RunMove, span: TimeSpan): OutcomeFact[] {
  if (!TO_CHOSEN_FOLLOWERS.has(typed?.words[0] ?? '')) return [];
  const learned = new Map<Name, number>();
  for (const [name, { commits }] of journal.servers)
    learned.set(name, commits.within(span).at(-1)?.value ?? 0);
  const newest = Math.max(...learned.values());
  const servers: Name[] = [];
  for (const [name, { roles }] of journal.servers)
    if (learned.get(name) === newest && roles.at(span.toUs)?.value !== 'leader') servers.push(name);
  return servers.length > 0 ? [{ kind: 'learns-commit', servers }] : [];
}

function commandFacts(journal: Journal, { atUs, commands }: RunMove, span: TimeSpan): OutcomeFact[] {
  if (commands.length === 0) return [];
  const instant = { fromUs: atUs, toUs: atUs };
  const facts: OutcomeFact[] = [];
  const [refusal] = journal.refusals.within(instant);
  if (refusal) facts.push({ kind: 'refuses', server: refusal.value });
  if (journal.effects.count(instant) === 0 && !commands.some(({ type }) => DEFERRED.has(type))) {
    const hasRandomTime = journal.source
      .scenario()
      .script.some((line) => line.atUs === atUs && line.latestUs > atUs);
    if (!hasRandomTime) facts.push({ kind: 'no-effect' });
  }
  // A failover or a full disk stops a server later, so no heading names it.
  for (const [server, { roles }] of journal.servers) {
    const last = roles.at(span.toUs);
    if (last?.value === 'down' && last.atUs > atUs) facts.push({ kind: 'crashes', server });
  }
  return facts;
}

/** What has become of the servers that considered themselves the leader before the move. */
function formerLeaders(
  journal: Journal,
  { fromUs, toUs }: TimeSpan,
  leaderBefore: Name | null,
): OutcomeFact[] {
  const leader = journal.reigns.at(toUs)?.value.leader;
  const facts: OutcomeFact[] = [];
  for (const [server, { roles, paused }] of journal.servers) {
    if (roles.at(fromUs - 1)?.value !== 'leader') continue;
    const next = roles.firstAfter(fromUs - 1);
    if (next && next.atUs <= toUs) {
      if (next.value !== 'down') facts.push({ kind: 'steps-down', server });
    } else if (server !== leader && !paused.at(toUs)?.value) {
      const isNews = server === leaderBefore || paused.at(fromUs - 1)?.value;
      if (isNews) facts.push({ kind: 'stale-leader', server });
    }
  }
  return facts;
}

function leadership(journal: Journal, move: RunMove, span: TimeSpan): OutcomeFact[] {
  const { reigns } = journal;
  const before = reigns.at(span.fromUs - 1);
  let lastLed = before;
  while (lastLed?.value.leader === null) lastLed = reigns.at(lastLed.atUs - 1);

  const changes = reigns.within(span);
  const outage = { us: 0, isTotal: false };
  let [current, term, elections] = [before, lastLed?.value.term, 0];
  for (const change of changes) {
    if (current?.value.isOutage && !isHandMade(journal, current.atUs, change.value)) {
      outage.isTotal = outage.us > 0 || current === before;
      outage.us += change.atUs - current.atUs;
    }
    if (change.value.leader !== null && change.value.term !== term) {
      term = change.value.term;
      elections += 1;
    }
    current = change;
  }

  const server = current?.value.leader;
  const facts: OutcomeFact[] = [];
  // The first leader of a run is no change, even if the starting position has lost it again.
  if (elections > (server || !before ? 1 : 0)) facts.push({ kind: 'leaders-change', count: elections });
  if (!current) {
    const hasWinner = [...journal.servers.values()].some(
      ({ roles }) => roles.at(span.toUs)?.value === 'leader',
    );
    return [
      { kind: 'no-leader', since: hasWinner ? 'election' : 'start', prospect: prospectOf(journal, span) },
    ];
  }
  if (!server) {
    // Holding or releasing the timers begins another reign, but no leader is lost by that.
    const loss = changes.findLast((_, i) => (changes[i - 1] ?? before)?.value.leader);
    const prospect = prospectOf(journal, { ...span, fromUs: loss?.atUs ?? span.fromUs });
    return [...facts, { kind: 'no-leader', since: loss ? 'now' : 'earlier', prospect }];
  }

  let kind: LeaderKind = 'takes-over';
  if (changes.length === 0) kind = 'stays';
  else if (!lastLed) kind = 'first-leader';
  else if (server === lastLed.value.leader) kind = elections > 0 ? 're-elected' : 'leads-again';
  const ledSinceUs = journal.servers.get(server)?.roles.at(span.toUs)?.atUs ?? Infinity;
  const hasWonEarlier = move.typed && elections === 1 && outage.us === 0 && ledSinceUs < span.fromUs;
  facts.push(hasWonEarlier ? { kind, server, hasWonEarlier } : { kind, server });
  if (outage.us > 0) facts.push({ kind: 'outage', ...outage });
  return facts;
}

/** Whether the election that ends an outage began while the timers were held. The outage is then only the rest of a hand-made election. */
function isHandMade({ reigns, servers }: Journal, fromUs: number, { leader, term }: Reign): boolean {
  const wasHeld = reigns.at(fromUs - 1)?.value.leader === null;
  return wasHeld && servers.get(leader ?? '')?.candidacies.at(fromUs)?.value === term;
}

function prospectOf({ majorities, source }: Journal, { fromUs, toUs }: TimeSpan): Prospect {
  if (majorities.at(toUs)?.value === false) return 'no-majority';
  const settings = timedSettings(source.scenario()).flatMap(({ atUs, setting }) =>
    atUs <= toUs ? setting : [],
  );
  const { maxUs } = settingValue(settings, 'election-timeout');
  return toUs - fromUs < TIMEOUTS_TO_ELECT * maxUs ? 'electing' : 'overdue';
}

/** The servers that have lost touch with the leader, and those that are back. */
function followers({ servers, reigns }: Journal, span: TimeSpan): OutcomeFact[] {
  const reign = reigns.at(span.toUs);
  const groups = new Map<'campaigns' | 'pre-votes' | 'rejoins' | 'catches-up', Name[]>();
  for (const [name, { campaigns, candidacies, returns }] of servers) {
    const campaign = campaigns.at(span.toUs);
    let kind: Parameters<typeof groups.get>[0] | undefined = returns.within(span).at(-1)?.value;
    if (campaign?.value && campaign.atUs >= span.fromUs) {
      // The candidates of an ordinary election are no news.
      const defiesLeader = Boolean(reign?.value.leader) && campaign.atUs >= (reign?.atUs ?? 0);
      const hasFailed = candidacies.count({ ...span, fromUs: campaign.atUs }) > 1;
      if (defiesLeader || hasFailed) kind = campaign.value === 'votes' ? 'campaigns' : 'pre-votes';
    }
    if (kind) groups.set(kind, [...(groups.get(kind) ?? []), name]);
  }
  return Array.from(groups, ([kind, names]) => ({ kind, servers: names }));
}

function operations(journal: Journal, move: RunMove, span: TimeSpan): OutcomeFact[] {
  const { begun, changes } = journal.operations;
  const clusterSize = journal.sizes.at(span.toUs)?.value ?? 0;
  function named({ op, statuses }: FollowedOperation): OperationFact[] {
    const [operation, status] = [journal.source.operation(op), statuses.at(span.toUs)?.value];
    return operation && status ? [{ kind: 'operation', op, operation, status, clusterSize }] : [];
  }

  const isLoad = begun.count(span) > MOST_NAMED;
  if (!isLoad) {
    const changed = new Set<FollowedOperation>();
    for (const series of changes.values()) for (const { value } of series.within(span)) changed.add(value);
    // A new leader raises the question of the writes that were undecided before it.
    if (journal.reigns.count(span) > 0 && journal.reigns.at(span.toUs)?.value.leader)
      for (const { value } of begun.lastBefore(span.fromUs, MOST_NAMED))
        if (value.statuses.at(span.toUs)?.value.is === 'stored') changed.add(value);
    if (changed.size <= 2 * MOST_NAMED) return [...changed].sort((a, b) => a.op - b.op).flatMap(named);
  }
  // Under load, the move's own operations keep their names.
  const own = begun.within({ ...span, toUs: span.fromUs }).slice(0, MOST_NAMED);
  const isOwn = move.commands.some(({ type }) => type === 'operation');
  const facts: OutcomeFact[] = isOwn ? own.flatMap(({ value }) => named(value)) : [];
  for (const of of COUNTED) {
    const count = changes.get(of)?.count(span) ?? 0;
    if (count > 0) facts.push({ kind: 'count', of, count });
  }
  return facts;
}
