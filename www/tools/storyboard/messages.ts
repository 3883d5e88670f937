// Finds the message that a server should not have counted. A storyboard draws no messages, so its sentences must name that one.

import { sendingOf } from '../../base/engine/causes.ts';
import type { Session } from '../../base/engine/engine.ts';
import { TraceReader } from '../../base/engine/trace-reader.ts';
import type { TraceEvent } from '../../generated/engine.ts';
import { serverName } from '../../run/explain/format.ts';
import { rulesOffAt } from '../../run/explain/rule-history.ts';
import type { NarrationStep } from '../../run/explain/steps.ts';

const stepAt = ({ seq, atUs }: TraceEvent, text: string): NarrationStep => ({
  seq,
  atUs,
  untilUs: atUs,
  kind: 'votesGranted',
  text,
  aside: null,
  claims: [],
});

/** The last vote or acknowledgement before an event that counted in a later term, or twice: how it was sent, and how it was counted. */
export function miscounted(session: Session, untilSeq: number): NarrationStep[] {
  const trace = new TraceReader(session);
  /** The delivery at which each vote first counted, by voter, candidate and term. */
  const votes = new Map<string, number | null>();
  let steps: NarrationStep[] = [];
  for (const counted of session.events(0, untilSeq + 1)) {
    const { seq, event, cause } = counted;
    const note = event.type === 'Noted' ? event.note : null;
    const isVote = note?.type === 'VoteCounted' || (note?.type === 'Became' && note.role === 'leader');
    const sent = isVote || event.type === 'Committed' ? sendingOf(cause, trace) : null;
    if (sent?.event.packet.type !== 'Raft') continue;
    const { from, to, term, body } = sent.event.packet.message;
    if (body.type !== (isVote ? 'RequestVoteReply' : 'AppendEntriesReply')) continue;
    const [sender, receiver] = [serverName(from), serverName(to)];
    const noun = isVote ? 'vote' : 'acknowledgement';
    const ownTerm = session.roleAt(seq, to)?.term ?? term;
    const vote = `${from} ${to} ${term}`;
    if (isVote && !votes.has(vote)) votes.set(vote, cause);
    const isRecounted =
      isVote && votes.get(vote) !== cause && rulesOffAt(counted, trace).has('count-voters-once');
    if (term < ownTerm || isRecounted) {
      const how = term < ownTerm ? `from term ${term} in term ${ownTerm}` : 'a second time';
      steps = [
        stepAt(sent, `${sender} sends ${receiver} its ${noun} in term ${term}.`),
        stepAt(counted, `${receiver} counts ${sender}’s ${noun} ${how}.`),
      ];
    }
  }
  return steps;
}
