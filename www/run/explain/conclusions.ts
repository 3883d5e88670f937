// The conclusion of a card in one sentence. Its claims say which servers and entries stand out.

import type { EventLookup } from '../../base/engine/causes.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import { t } from '../../base/translations/t.ts';
import type {
  CommitReason,
  EntryInspection,
  Frame,
  Majority,
  MessageInspection,
  RaftCheck,
  Refusal,
  ServerFrame,
} from '../../generated/engine.ts';
import { narrated } from './caption.ts';
import { checkText, logChange, type Parties, roleName } from './checks.ts';
import { type Claim, mentions, type Statement } from './claims.ts';
import { committedClause } from './commit-reasons.ts';
import { whyLost } from './event-details.ts';
import { serverName, time } from './format.ts';
import { clauseOf, sentences } from './in-language.ts';
import { messageNoun, messageParts } from './message-names.ts';
import { describeMessage } from './messages.ts';
import { named, phraseOf, termOf } from './phrases.ts';
import { isDeposed } from './quorum.ts';
import { appendRefusal, briefRefusal } from './refusals.ts';
import { rulesOffAt } from './rule-history.ts';
import { offText, ruleText } from './rule-sentences.ts';
import type { RulesOff } from './rules-off.ts';
import { downReason } from './server-down.ts';
import { entriesOf, printed } from './wording.ts';

/** `follower in term 2` */
export function standing(server: ServerFrame, frame: Frame): string {
  const { up, role, term, twoPhase } = server;
  if (!up) return t(downReason(server));
  if (twoPhase) return t(twoPhase.coordinates ? 'coordinator and participant' : 'participant');
  const name = isDeposed(server, frame) ? t('stale leader') : roleName(role);
  return t(role === 'leader' ? '# of term #|role' : '# in term #|role', name, term);
}

const outlined = (checks: readonly RaftCheck[]): Claim[] =>
  checks
    .flatMap(({ entries }) => entries)
    .map(({ server, index }) => ({ type: 'entry', names: [server], index, is: 'present' }));

/** Why a leader committed an entry, and which copies were on disk then. */
export interface CommitFacts {
  readonly reason: CommitReason;
  readonly onDisk: readonly Majority[];
}

export function entryConclusion(
  { entry, copies, leader, committedUs, checks }: EntryInspection,
  commit: CommitFacts | null,
  owner: ServerFrame,
  hasForgotten: boolean,
): Statement {
  const { index } = entry;
  const claims: Claim[] = [
    { type: 'entry', names: copies.holders, index, is: 'present' },
    ...outlined(checks),
  ];
  const [name, server] = [entriesOf(index), named(owner.id)];
  const knows = index <= owner.commitIndex;
  if (committedUs === null && !knows && copies.informed.length === 0)
    return { ...narrated(phraseOf('# of # is not committed', name, server), moral(checks)), claims };
  const forgetting = phraseOf(
    owner.removed ? '# forgot its commit index when it stopped' : '# forgot its commit index in the crash',
    server,
  );
  const ignorance = hasForgotten ? forgetting : phraseOf('# does not know that', server);
  const committed = commit
    ? committedClause(commit.reason, leader ?? '', [name], commit.onDisk)
    : phraseOf('# is committed', name);
  return { ...narrated(committed, knows ? null : ignorance), claims };
}

/** A sentence of the card, which is translated already. */
const quoted = (sentence: string): Phrase => printed(clauseOf(sentence));

/** The rule behind the first check that has failed. */
function moral(checks: readonly RaftCheck[]): Phrase | null {
  const failed = checks.find(({ passed, rule }) => !passed && rule !== null);
  if (!failed?.rule) return null;
  if (failed.isOff) return quoted(offText(failed.rule));
  if (failed.question.type === 'upToDate')
    return phraseOf('length counts only when the last terms are equal');
  if (failed.question.type === 'copies')
    return phraseOf('a copy counts once the leader knows that it is on disk');
  return quoted(ruleText(failed.rule)[1]);
}

export const partiesOf = ({ packet }: MessageInspection): Parties =>
  packet.type === 'Forwarded'
    ? { from: serverName(packet.from), to: serverName(packet.to) }
    : messageParts(packet);

/** What becomes of a message in this run. With `nowUs`, the sentence says when, because the picture shows another moment. */
export function messageConclusion(
  message: MessageInspection,
  nowUs: number | null,
  lookup: EventLookup,
): Statement {
  const { packet, checks } = message;
  const parties = partiesOf(message);
  const claims = [mentions(parties.from, parties.to), ...outlined(checks)];
  const atUs = message.atUs ?? message.dueUs;
  const off = rulesOffAt({ atUs }, lookup);
  if (checks.length === 0) {
    const { what } = describeMessage(packet, off, lookup, lookup.purpose(message.seq));
    const why = whyUnhandled(message);
    return { ...narrated(quoted(what), why && quoted(why)), claims };
  }
  let clause = phraseOf('# #|predicate', named(parties.to), decision(message, parties, off));
  if (nowUs !== null)
    clause = nowUs < atUs ? phraseOf('on arrival, #', clause) : phraseOf('at #, #|time', time(atUs), clause);
  return { ...narrated(clause, moral(checks.filter(({ stops, isOff }) => stops || isOff))), claims };
}

/** Why the receiver never gets to check a message; `null` if it does. */
export function whyUnhandled({ delivery, lostBecause, packet }: MessageInspection): string | null {
  const { to } = messageNoun(packet);
  switch (delivery) {
    case 'handled':
      return null;
    case 'held':
      return t('It is held, so it does not reach #.', to);
    case 'waiting':
      return t('It has to wait until # can handle it.', to);
    case 'discarded':
      return t('# discards it.', to);
    case 'lost':
      return sentences(t('It never reaches #.', to), whyLost(lostBecause ?? 'loss', to));
  }
}

/** What the receiver does, without the subject. */
function decision(message: MessageInspection, parties: Parties, off: RulesOff): Phrase {
  const { packet, checks, reply, effects } = message;
  const from = named(parties.from);
  const stop = checks.find(({ stops }) => stops);
  const answer = reply?.type === 'Raft' ? reply.message : null;
  if (stop && answer) {
    for (const { event } of effects)
      if (
        event.type === 'Noted' &&
        (event.note.type === 'VoteRefused' || event.note.type === 'AppendRefused')
      )
        return refusing(event.note.because, off, parties.from, answer.term);
    return phraseOf('refuses');
  }
  if (stop?.question.type === 'term' && stop.question.adopts)
    return phraseOf('becomes a follower in term #', termOf(stop.question.theirs));
  if (stop) return phraseOf('ignores the message: #', quoted(checkText(stop, parties)[1]));
  if (answer?.body.type === 'RequestVoteReply') return phraseOf('votes for #', from);
  if (answer?.body.type === 'PreVoteReply') return phraseOf('says that it would vote for #', from);

  const commit = effects.map(({ event }) => event).findLast((event) => event.type === 'Committed');
  const commits = commit && phraseOf('commits through #', entriesOf(commit.through));
  const isPreVote = packet.type === 'Raft' && packet.message.body.type === 'PreVoteReply';
  for (const { question, passed } of checks) {
    if (question.type === 'noConflict') return logChange(question);
    if (question.type === 'snapshotNeeded')
      return phraseOf(question.installs ? 'installs the snapshot' : 'keeps its log');
    if (question.type === 'votes') {
      if (!passed) return phraseOf('counts # but needs more votes', from);
      return phraseOf(isPreVote ? 'starts an election' : 'wins the election');
    }
    if (question.type === 'progress' && !commits) {
      if (!passed) return phraseOf('learns nothing new about #’s log', from);
      return question.success
        ? phraseOf('learns that #’s log matches through #', from, entriesOf(question.matchAfter))
        : phraseOf('tries again from #', entriesOf(question.nextAfter));
    }
  }
  if (commits) return commits;
  return answer
    ? phraseOf('accepts # as its leader, and their logs match', from)
    : phraseOf('accepts the message');
}

function refusing(because: Refusal, off: RulesOff, sender: string, term: number): Phrase {
  if (because.type === 'StaleTerm') return phraseOf('refuses the request: #', appendRefusal(because));
  if (because.type === 'LogTooShort' || because.type === 'TermMismatch')
    return phraseOf('refuses: #', appendRefusal(because));
  const brief = briefRefusal(because, off, sender, term);
  return brief ? phraseOf('refuses: #', brief.ofOne) : phraseOf('refuses, because only voters vote (§6)');
}
