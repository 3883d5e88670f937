// The words on an arrow of the space-time diagram. They are those of the cluster, and a refusal has its reason.

import type { SessionView } from '../../../base/engine/engine.ts';
import { filledIn } from '../../../base/translations/phrase.ts';
import { translatable } from '../../../base/translations/t.ts';
import { labelOf, nameOf, type Styled, translated } from '../../../diagrams/appearance.ts';
import {
  entriesText,
  noVoteText,
  raftText,
  refusalText,
  replyText,
  twoPhaseText,
} from '../../../diagrams/sequence/words.ts';
import type { Message, MessageFacts } from '../../../generated/engine.ts';
import { clientName, serverName } from '../../../run/explain/format.ts';

const REFUSES = translatable('# refuses #');
const CONFIRMS_LEADER = translatable('still leader?');

/** The fullest text comes first. A client's bar names its request, and heartbeats and commits stay in the background, so these have none. */
export function wordsOfMessage(session: SessionView, seq: number, ui: Styled): string[] {
  const [{ event } = {}] = session.events(seq, 1);
  const [facts] = session.messages(seq, 1);
  if (event?.type !== 'Sent' || !facts) return [];
  const { packet } = event;
  switch (packet.type) {
    case 'Raft':
      return raftWords(ui, packet.message, facts);
    case 'TwoPhase': {
      const { body, from, to } = packet.message;
      if (body.type !== 'Vote' || body.refused === null) return [twoPhaseText(ui, body)];
      return refusalWords(ui, serverName(from), serverName(to), noVoteText(ui, body.refused));
    }
    case 'Response':
      return refusalWords(
        ui,
        serverName(packet.from),
        clientName(packet.to),
        replyText(ui, packet.reply, null),
      );
    default:
      return [];
  }
}

function raftWords(ui: Styled, message: Message, { purpose, refusal }: MessageFacts): string[] {
  const { body } = message;
  const from = serverName(message.from);
  if (refusal) return refusalWords(ui, from, serverName(message.to), refusalText(ui, refusal, from));
  if (purpose === 'commit' || purpose === 'heartbeat') return [];
  if (purpose === 'readRound') return [translated(ui, CONFIRMS_LEADER)];
  const entries = body.type === 'AppendEntries' ? entriesText(ui, body.entries) : null;
  return [entries ?? raftText(ui, message, purpose)];
}

/** Refusals often cross each other, so each names its server. On a phone, the reason needs a line of its own. */
function refusalWords(ui: Styled, from: string, to: string, reason: string): string[] {
  const refuses = filledIn(translated(ui, REFUSES), nameOf(ui, from), nameOf(ui, to));
  const colon = (words: string) => labelOf(ui, '#: #', refuses, words);
  return [colon(reason), `${colon('').trim()}\n${reason}`, refuses, labelOf(ui, 'no')];
}
