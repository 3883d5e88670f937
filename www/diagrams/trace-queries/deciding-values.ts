// Finds the value in a message that decides its fate. It compares the message with its receiver, and not with the outcome, so the value is
// the same if a rule is off.

import type { Message, Note } from '../../generated/engine.ts';
import { labelOf, type Styled } from '../appearance.ts';
import { entryText } from '../sequence/words.ts';
import { bodyOf, isEmpty, type Transmission } from '../transmission.ts';
import { confirmsRead } from './choice.ts';
import type { SequenceSource } from './excerpt.ts';

/** A server notes what it makes of a message within this many events. */
const REACTION = 6;
/** A voter's last entry is looked for this far before and after the candidate's. */
const NEAR_ENTRIES = 32;

/** The ways to add that value to a message's text, the longest first. None for an ordinary message. */
export function textsWithValue(
  source: SequenceSource,
  one: Transmission,
  text: string,
  ui: Styled,
): string[] {
  const { packet, end, isHeld } = one;
  if (packet.type !== 'Raft' || one.refusal || end?.event.type !== 'Delivered') return [];
  const { body } = packet.message;
  const texts = conflictTexts(source, one, packet.message, end.seq, text, ui);
  if (texts.length === 0 && isHeld) {
    const content = body.type === 'InstallSnapshot' ? `${text} ≤ ${body.snapshot.lastIndex}` : text;
    texts.push(labelOf(ui, '# (#)', content, readRoundText(one, ui) ?? labelOf(ui, 'late')));
  }
  if (texts.length === 0) return [];
  const isIgnored = notesOn(source, end.seq).some(({ type }) => type === 'Ignored');
  return isIgnored ? [...texts.map((said) => labelOf(ui, '#, ignored', said)), ...texts] : texts;
}

/** The number of the round, if a message confirms a read. */
export function readRoundText(one: Transmission, ui: Styled): string | undefined {
  const body = bodyOf(one);
  // A refusal of an old term confirms no round, and carries 0.
  return confirmsRead(one) && body && 'round' in body && body.round > 0
    ? labelOf(ui, 'round #', body.round)
    : undefined;
}

const notesOn = (source: SequenceSource, arrival: number): Note[] =>
  source
    .events(arrival + 1, REACTION)
    .flatMap(({ cause, event }) => (cause === arrival && event.type === 'Noted' ? event.note : []));

/** For a message that does not fit its receiver's term, votes or log. */
function conflictTexts(
  source: SequenceSource,
  one: Transmission,
  { to, term, body }: Message,
  arrival: number,
  text: string,
  ui: Styled,
): string[] {
  const receiver = source.roleAt(arrival, to);
  if (!receiver) return [];
  const withValue = (value: string) => labelOf(ui, '# (#)', text, value);
  // A pre-vote asks about the next term. Its surplus replies always come after that has begun.
  if (body.type !== 'PreVoteReply' && term + Number(body.type === 'PreVote') < receiver.term)
    return [withValue(labelOf(ui, 'term #', term)), withValue(labelOf(ui, 't#', term))];
  if (body.type === 'RequestVoteReply' && body.granted && receiver.votes.includes(one.from)) {
    const isCounted = notesOn(source, arrival).some(({ type }) => type === 'VoteCounted');
    return [labelOf(ui, isCounted ? '#, counted twice' : '# (duplicate)', text), `${text} ×2`];
  }
  if (body.type === 'AppendEntries' && body.prevLogIndex > 0) {
    const { prevLogIndex, prevLogTerm } = body;
    const [own] = source.logAt(arrival, to, prevLogIndex, 1);
    const differs = own?.index === prevLogIndex && own.term !== prevLogTerm;
    // A probe for a missing entry already names it.
    const isMissing =
      !own && !isEmpty(one) && notesOn(source, arrival).some(({ type }) => type === 'AppendRefused');
    if (!differs && !isMissing) return [];
    const value = labelOf(ui, 'after # of term #?', prevLogIndex, prevLogTerm);
    if (isEmpty(one)) return [value];
    const [first, second] = body.entries;
    const brief = first && !second ? (one.words ?? entryText(ui, first)) : text;
    return [`${brief} ${value}`, `${brief} ${labelOf(ui, 'after #?', prevLogIndex)}`];
  }
  if ('lastLogIndex' in body) {
    const { lastLogIndex, lastLogTerm } = body;
    const last = source.logAt(arrival, to, Math.max(1, lastLogIndex - NEAR_ENTRIES), 2 * NEAR_ENTRIES).at(-1);
    if (!last || (last.term - lastLogTerm || last.index - lastLogIndex) <= 0) return [];
    if (
      notesOn(source, arrival).some(
        (note) => note.type === 'VoteRefused' && note.because.type !== 'LogBehind',
      )
    )
      return [];
    if (lastLogIndex === 0) return [withValue(labelOf(ui, 'empty log'))];
    if (last.term > lastLogTerm) return [withValue(labelOf(ui, 'last term #', lastLogTerm))];
    return [withValue(labelOf(ui, 'last entry #', lastLogIndex))];
  }
  return [];
}
