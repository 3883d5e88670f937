// The texts of messages, in a sequence diagram and on the cluster's arrows, with the figure's names and in its language.

import type {
  Entry,
  Majority,
  Message,
  MessagePurpose,
  Refusal,
  Reply,
  TwoPhaseBody,
  TwoPhaseRefusal,
} from '../../generated/engine.ts';
import { undescribed } from '../../run/explain/explanation.ts';
import { serverName } from '../../run/explain/format.ts';
import { plainCommand } from '../../run/explain/operation.ts';
import { shortened } from '../../run/explain/operation-result.ts';
import { changeText } from '../../run/explain/two-phase-names.ts';
import { labelOf, nameOf, type Styled } from '../appearance.ts';
import { configurationTexts } from '../members.ts';
import { type Transmission, unwrapped } from '../transmission.ts';
import type { Name } from '../types.ts';

/** A longer key or value would take several lines on a phone. */
export const MAX_VALUE_LENGTH = 20;

export function messageText(ui: Styled, message: Transmission): string {
  const packet = unwrapped(message.packet);
  const { words } = message;
  if (words && packet.type === 'Raft') return labelOf(ui, 'append #', `“${words}”`);
  if (words) return packet.type === 'TwoPhase' ? labelOf(ui, 'prepare #', `“${words}”`) : words;
  switch (packet.type) {
    case 'Raft':
      if (message.refusal) return noBecause(ui, refusalText(ui, message.refusal, message.from));
      return raftText(ui, packet.message, message.purpose);
    case 'TwoPhase':
      return twoPhaseText(ui, packet.message.body);
    case 'Request':
      return commandText(ui, packet.command);
    case 'Query':
      return labelOf(ui, 'get #', shortened(packet.key, MAX_VALUE_LENGTH));
    case 'Response':
      if (message.isHandingOver) return labelOf(ui, 'handing over');
      return replyText(ui, packet.reply, keyReadBy(message.request));
    default:
      return undescribed(packet);
  }
}

const noBecause = (ui: Styled, reason: string): string => labelOf(ui, '#: #', labelOf(ui, 'no'), reason);

/** In the words of the server that refuses. */
export function refusalText(ui: Styled, refusal: Refusal, server: Name): string {
  switch (refusal.type) {
    case 'StaleTerm':
      return labelOf(ui, 'your term is old');
    case 'AlreadyVoted': {
      const candidate = serverName(refusal.candidate);
      return candidate === server
        ? labelOf(ui, 'voted for myself')
        : labelOf(ui, 'voted for #', nameOf(ui, candidate));
    }
    case 'LogBehind':
      return labelOf(ui, 'your log is behind');
    case 'NoVote':
      return labelOf(ui, 'not a voter');
    case 'HearsLeader':
      return labelOf(ui, refusal.leader === null ? 'just restarted' : 'we have a leader');
    case 'LogTooShort':
      return labelOf(ui, 'entry # is missing', refusal.prevLogIndex);
    case 'TermMismatch':
      return labelOf(ui, 'entry # differs', refusal.prevLogIndex);
  }
}

/** The trace has commands as the log stores them: `C1.7 put x=1`. */
function decoded(command: string): { verb: string; argument: string } {
  const [verb = '', argument = ''] = plainCommand(command).split(' ');
  return { verb, argument: shortened(argument, MAX_VALUE_LENGTH) };
}

function commandText(ui: Styled, command: string): string {
  const { verb, argument } = decoded(command);
  if (verb === 'put' || verb === 'get' || verb === 'del') return labelOf(ui, `${verb} #`, argument);
  return shortened(command, MAX_VALUE_LENGTH);
}

export function keyReadBy(request: Transmission | null): string | null {
  const packet = request && unwrapped(request.packet);
  if (packet?.type === 'Query') return shortened(packet.key, MAX_VALUE_LENGTH);
  if (packet?.type !== 'Request') return null;
  const { verb, argument } = decoded(packet.command);
  return verb === 'get' ? argument : null;
}

export function replyText(ui: Styled, reply: Reply, key: string | null): string {
  switch (reply.type) {
    case 'Done': {
      const value = reply.value && shortened(reply.value, MAX_VALUE_LENGTH);
      if (key === null) return value ?? labelOf(ui, 'done');
      return value === null ? labelOf(ui, 'no #', key) : labelOf(ui, '#=#', key, value);
    }
    case 'Accepted':
      return labelOf(ui, 'accepted');
    case 'Aborted':
      return labelOf(ui, 'failed');
    case 'NotLeader':
      return reply.leader === null
        ? labelOf(ui, 'not the leader')
        : labelOf(ui, 'try #', nameOf(ui, serverName(reply.leader)));
    case 'NotCoordinator':
      return labelOf(ui, 'try #', nameOf(ui, serverName(reply.coordinator)));
  }
}

export function raftText(ui: Styled, { body }: Message, purpose: MessagePurpose): string {
  switch (body.type) {
    case 'RequestVote':
      return labelOf(ui, 'vote?');
    case 'PreVote':
      return labelOf(ui, 'pre-vote?');
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return labelOf(ui, body.granted ? 'yes' : 'no');
    case 'AppendEntries': {
      if (purpose === 'commit') return labelOf(ui, 'commit #', body.leaderCommit);
      if (purpose === 'probe') return labelOf(ui, 'have entry #?', body.prevLogIndex);
      const entries = entriesText(ui, body.entries);
      return entries === null ? labelOf(ui, 'heartbeat') : labelOf(ui, 'append #', entries);
    }
    case 'AppendEntriesReply':
      return labelOf(ui, body.success ? 'ok' : 'no');
    case 'InstallSnapshot':
      return labelOf(ui, 'snapshot');
    case 'InstallSnapshotReply':
      return labelOf(ui, body.index > 0 ? 'ok' : 'no');
    case 'TimeoutNow':
      return labelOf(ui, 'TimeoutNow');
    case 'ReadIndex':
      return labelOf(ui, 'ReadIndex?');
    case 'ReadIndexReply':
      return body.index === null ? labelOf(ui, 'not the leader') : labelOf(ui, 'index #', body.index);
  }
}

/** A single entry is named, and several are counted. `null` if there are none. */
export function entriesText(ui: Styled, entries: readonly Entry[]): string | null {
  if (entries.length > 1) return labelOf(ui, '# entries', entries.length);
  return entries[0] ? entryText(ui, entries[0]) : null;
}

export function entryText(ui: Styled, { payload }: Entry): string {
  if (payload.type === 'noop') return labelOf(ui, 'no-op');
  if (payload.type === 'configuration') return configurationTexts(ui, payload.text)[0] ?? '';
  const { verb, argument } = decoded(payload.text);
  return verb === 'put' ? argument : commandText(ui, payload.text);
}

export function twoPhaseText(ui: Styled, body: TwoPhaseBody): string {
  switch (body.type) {
    case 'Prepare':
      return labelOf(ui, 'prepare #', shortened(changeText(body.change), MAX_VALUE_LENGTH));
    case 'Vote':
      return body.refused === null ? labelOf(ui, 'yes') : noBecause(ui, noVoteText(ui, body.refused));
    case 'Decided':
      return labelOf(ui, body.decision);
    case 'Acknowledged':
      return labelOf(ui, 'ok');
    case 'Inquiry':
      return labelOf(ui, 'decision?');
    case 'Uncertain':
      return labelOf(ui, 'in doubt');
  }
}

/** Why a participant of two-phase commit votes no. */
export const noVoteText = (ui: Styled, { type }: TwoPhaseRefusal): string =>
  labelOf(ui, type === 'Locked' ? 'the key is locked' : 'already decided');

/** `2 of 3`, or `2 of 3 new, 2 of 3 old` during joint consensus. */
export function countText(ui: Styled, sets: readonly Majority[]): string {
  const [current = '', old] = sets.map(({ counted, voters }) =>
    labelOf(ui, '# of #', counted.length, voters.length),
  );
  return old === undefined ? current : `${labelOf(ui, '# new', current)}, ${labelOf(ui, '# old', old)}`;
}
