// Says what a line of a trace changes, and what Raft demands of such a step. Another program's reasons are unknown, so no sentence claims one.

import type { Name } from '../../diagrams/types.ts';
import type {
  FateKind,
  LinkedEntry,
  RecordedFinding,
  RecordedMessage,
  RecordedState,
} from '../../generated/recording.ts';
import { entries, list } from '../../run/explain/format.ts';
import { withSpaces } from '../../run/explain/violations.ts';
import type { Replay } from './replay.ts';

/** One thing that a step does. */
export interface ServerAction {
  /** What the server does, without its name. */
  readonly what: string;
  readonly why?: string;
  /** Whether Raft forbids it. */
  readonly isWrong?: boolean;
  /** The steps that led to it. */
  readonly causes?: readonly number[];
}

interface Change {
  readonly replay: Replay;
  readonly at: number;
  readonly server: Name;
  readonly before: RecordedState;
  readonly after: RecordedState;
}

/** A server's reaction to a message is at most so many steps after it. */
const REACTION = 3;

export function actionsOf(replay: Replay, at: number): ServerAction[] {
  const { server, state, restarts, service } = replay.step(at);
  const earlier = replay.stateOf(server, at - 1);
  const before: RecordedState = restarts ? { ...earlier, role: 'follower', commit: 0 } : earlier;
  const change = { replay, at, server, before, after: replay.stateOf(server, at) };
  const changes = state === null ? [] : [role, vote, log, commit, voters].flatMap((tell) => tell(change));
  const message = replay.messageOf(at);
  const actions = [
    ...(restarts
      ? [{ what: 'restarts', why: 'Its term, its vote and its log must survive (Figure 2).' }]
      : []),
    ...(message?.received === at ? [receipt(message)] : []),
    ...changes,
    ...(service ? [{ what: service }] : []),
    ...(message?.sent === at ? [sending(message)] : []),
  ];
  return actions.length > 0
    ? actions
    : [{ what: `${replay.run.simulation ? 'reports' : 'prints'} its state` }];
}

/** `S1 enters term 4 and votes for S0.` */
export const sentenceOf = (replay: Replay, at: number): string =>
  `${replay.step(at).server} ${list(actionsOf(replay, at).map(({ what }) => what))}.`;

/** The earlier steps that led to this one, the latest first. */
export function causesOf(replay: Replay, at: number): number[] {
  const causes = new Set(actionsOf(replay, at).flatMap(({ causes = [] }) => causes));
  const { server } = replay.step(at);
  const last = replay.run.steps
    .slice(Math.max(0, at - REACTION), at)
    .findLast((step) => step.server === server);
  const message = replay.run.messages[last?.message ?? -1];
  // In a simulated run, a later step may as well come from a timer.
  const isLater = replay.run.simulation && last && replay.timeOf(at) - last.atUs > REACTION;
  if (
    !isLater &&
    message?.to === server &&
    message.received !== null &&
    replay.messageOf(at)?.received !== at
  )
    causes.add(message.received);
  return [...causes].filter((cause) => cause < at).sort((a, b) => b - a);
}

/** What a step rule demands. A property has no such sentence. */
export const demandOf = ({ run }: Replay, check: string): string | undefined =>
  run.demands.find(([name]) => name === check)?.[1];

/** `Election Safety is violated`, `The rule vote-stands is broken` */
export const brokenCheck = (replay: Replay, check: string): string =>
  demandOf(replay, check) ? `The rule ${check} is broken` : `${withSpaces(check)} is violated`;

/** The votes in the election of a finding that Raft forbids. They are usually the bug. */
export function wrongVotes(replay: Replay, { election, step }: RecordedFinding): number[] {
  const votes = election?.candidates.flatMap((name) => replay.votesFor(name, election.term, step)) ?? [];
  return votes
    .filter((at) => at < step && actionsOf(replay, at).some(({ isWrong }) => isWrong))
    .sort((a, b) => a - b);
}

/** The steps that show a finding, in order. */
export const evidenceOf = (replay: Replay, finding: RecordedFinding): number[] =>
  [...new Set([finding.contradicts ?? finding.step, ...wrongVotes(replay, finding), finding.step])].sort(
    (a, b) => a - b,
  );

/** `ends with entry 3 of term 2` */
export const logEnd = ({ index, term }: LinkedEntry): string =>
  index === 0 ? 'is empty' : `ends with entry ${index} of term ${term}`;

/** What the program calls a message, or else its kind. */
export const titleOf = ({ label, kind }: RecordedMessage): string => label || kind || 'a message';

const FATES: Readonly<Record<FateKind, string>> = {
  underway: 'It is still in flight when the run ends.',
  held: 'The scenario holds it back.',
  lost: 'The network loses it.',
  cut: 'A partition or a cut link stops it.',
  receiverDown: 'Its receiver is down when it arrives.',
  unread:
    'It crosses the network, but the library does not get it. Its connection has ended, an earlier message is missing, or its receiver is paused.',
};

/** Why a message of a simulated run does not arrive. */
export const fateOf = ({ fate }: RecordedMessage): string | null => (fate ? FATES[fate.kind] : null);

const nameOf = (message: RecordedMessage, { kind, success } = message): string =>
  kind === 'Heartbeat'
    ? 'a heartbeat'
    : `${titleOf(message)}${success === null ? '' : success ? ' (yes)' : ' (no)'}`;

const sending = (message: RecordedMessage): ServerAction => ({
  what: `sends ${nameOf(message)} to ${message.to}`,
  ...(message.received === null &&
    !message.isGuessed && { why: fateOf(message) ?? 'No line shows that it arrives.' }),
});

const receipt = (message: RecordedMessage): ServerAction => ({
  what: `receives ${message.original === undefined ? '' : 'a copy of '}${nameOf(message)} from ${message.from}`,
  causes: [message.sent],
  ...(message.isGuessed && { why: 'Several messages match this line. The most recent one is assumed.' }),
});

function role({ replay, at, server, before, after }: Change): ServerAction[] {
  const { role, term } = after;
  if (term < before.term)
    return [
      {
        what: `goes back from term ${before.term} to term ${term}`,
        why: 'A term must never decrease (§5.1).',
        isWrong: true,
      },
    ];
  if (role === before.role && term === before.term) return [];
  switch (role) {
    case 'leader': {
      const causes = replay.votesFor(server, term, at);
      const given =
        causes.length === 0
          ? ''
          : ` The trace shows votes of ${list(causes.map((one) => replay.step(one).server))}.`;
      return [
        {
          what: `becomes leader of term ${term}`,
          why: `A candidate needs the votes of ${majorityText(after, replay)} (§5.2).${given}`,
          causes,
        },
      ];
    }
    case 'candidate':
      return [
        {
          what: `becomes a candidate in term ${term}`,
          why: 'A server starts an election when it does not hear from a leader (§5.2).',
        },
      ];
    case 'preCandidate':
      return [
        {
          what: 'asks whether it could win an election',
          why: 'A pre-vote does not change the term (thesis 9.6).',
        },
      ];
    case 'follower':
      return [
        {
          what: before.role === 'follower' ? `enters term ${term}` : `becomes a follower in term ${term}`,
          ...(term > before.term && { why: 'A server adopts any later term that it sees (§5.1).' }),
        },
      ];
  }
}

const majorityText = ({ voters, majority }: RecordedState, { names, run }: Replay): string =>
  `${majority ?? run.majority} of ${(voters ?? names).length} servers`;

function vote({ replay, at, server, before, after }: Change): ServerAction[] {
  const { vote: candidate, term } = after;
  const earlier = before.term === term ? before.vote : null;
  if (candidate === earlier) return [];
  const what =
    candidate === null
      ? `forgets its vote for ${earlier}`
      : `votes for ${candidate === server ? 'itself' : candidate}`;
  const winner = replay.names.find((name) => (replay.first(name, term, 'leader') ?? at) < at);
  const isDecided = winner !== undefined && (replay.first(server, term, `for ${winner}`) ?? at) >= at;
  if (isDecided) return [{ what, why: `${winner} has won term ${term} already, so this changes nothing.` }];
  if (candidate === null) return [{ what, why: 'A vote counts for the whole term (§5.2).' }];
  const others = replay.names
    .flatMap((name) => (name === candidate ? [] : (replay.first(server, term, `for ${name}`) ?? [])))
    .filter((other) => other < at);
  if (others.length > 0)
    return [
      {
        what,
        why: `Raft forbids this vote: ${server} has already voted in term ${term} (§5.2).`,
        isWrong: true,
        causes: others,
      },
    ];
  const stood = replay.first(candidate, term) ?? at;
  if (candidate === server || stood >= at) return [{ what }];
  const [own, theirs] = [replay.lastEntry(after), replay.lastEntry(replay.stateOf(candidate, stood))];
  if (own.index === 0) return [{ what, causes: [stood] }];
  const isWrong = (own.term - theirs.term || own.index - theirs.index) > 0;
  const why = isWrong
    ? `Raft forbids this vote, because the voter’s log is more up to date (§5.4.1). The log of ${server} ${logEnd(own)}. That of ${candidate} ${logEnd(theirs)}.`
    : 'The candidate’s log is at least as up to date as the voter’s, as a vote requires (§5.4.1).';
  return [{ what, why, isWrong, causes: [stood] }];
}

function log({ replay, at, before, after }: Change): ServerAction[] {
  if (!replay.showsLogs(at)) return [];
  const [kept, old, last] = [
    replay.commonLength(before, after),
    replay.lastEntry(before),
    replay.lastEntry(after),
  ];
  const base = after.base?.[0] ?? 0;
  const actions: ServerAction[] = [];
  if (kept < old.index) {
    const leads = before.role === 'leader' && after.role === 'leader' && before.term === after.term;
    const forbids = leads
      ? 'A leader must only append to its log (§5.3).'
      : kept < before.commit
        ? 'A committed entry must stay in the log (§5.3).'
        : null;
    actions.push({
      what: `removes ${entries(kept + 1, old.index)}`,
      why: forbids ?? 'A follower may remove only entries that conflict with those of the leader (§5.3).',
      isWrong: forbids !== null,
    });
  }
  if (base > (before.base?.[0] ?? 0))
    actions.push({
      what: `${base > kept ? 'installs' : 'takes'} a snapshot through entry ${base}`,
      why: 'A snapshot replaces committed entries (§7).',
    });
  if (last.index > Math.max(kept, base)) {
    const elected = replay.names.flatMap((name) => replay.first(name, after.term, 'leader') ?? []);
    actions.push({ what: `appends ${entries(Math.max(kept, base) + 1, last.index)}`, causes: elected });
  }
  return actions;
}

function commit({ replay, at, before, after }: Change): ServerAction[] {
  if (after.commit === before.commit) return [];
  if (after.commit < before.commit)
    return [
      {
        what: `lowers its commit index from ${before.commit} to ${after.commit}`,
        why: 'A commit index must not decrease while the server runs (Figure 2).',
        isWrong: true,
      },
    ];
  const what = `commits ${entries(before.commit + 1, after.commit)}`;
  if (after.role !== 'leader')
    return [{ what, why: 'A follower learns from the leader what is committed (§5.3).' }];
  const entry = replay.entryAt(after, after.commit);
  const rule = `A leader may commit an entry of its own term once ${majorityText(after, replay)} have it (§5.4.2).`;
  const fact =
    entry &&
    ` Entry ${entry.index} has term ${entry.term}, and the trace shows it on ${list(replay.holders(entry, at))}.`;
  return [{ what, why: rule + (fact ?? '') }];
}

const voters = ({ before, after }: Change): ServerAction[] =>
  after.voters === null || after.voters.join() === before.voters?.join()
    ? []
    : [{ what: `counts ${list(after.voters) || 'nobody'} as voters` }];

/** Why a server may not know that one of its entries is committed. `null` if it knows. */
export function whyNotCommitted(replay: Replay, at: number, server: Name, entry: LinkedEntry): string | null {
  const own = replay.stateOf(server, at);
  if (own.commit >= entry.index) return null;
  if (!replay.run.judged.includes('MonotonicCommit')) return 'No line of the trace shows a commit.';
  const voters = own.voters ?? replay.names;
  const holders = replay.holders(entry, at);
  const knowing = replay.names.filter((name) => replay.stateOf(name, at).commit >= entry.index);
  const same = knowing.find((name) => holders.includes(name));
  if (same) return `${same} has committed it, but ${server} has not learned that yet (§5.3).`;
  if (knowing.length > 0) return `${knowing[0]} has committed index ${entry.index} without this entry.`;
  if (holders.filter((name) => voters.includes(name)).length < (own.majority ?? replay.run.majority))
    return `It is only on ${list(holders)}. A commit needs ${majorityText(own, replay)} (§5.3).`;
  const leads = [...replay.clusterAt(at).values()].some(
    ({ role, term }) => role === 'leader' && term === entry.term,
  );
  return leads
    ? 'A majority has it. The leader may commit it once it has their replies (§5.3).'
    : `A majority has it, but its term ${entry.term} has no leader now. A later leader may commit it only with an entry of its own term (§5.4.2).`;
}
