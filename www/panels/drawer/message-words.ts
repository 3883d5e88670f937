// The words on an arrow of the space-time diagram. They are those of the cluster, and a refusal has its reason.

import { labelOf, nameOf, type Styled, translated } from '../../diagrams/appearance.ts';
import { entryText, raftText, refusalText } from '../../diagrams/sequence/words.ts';
import type { SessionView } from '../../engine/engine.ts';
import { serverName } from '../../explain/format.ts';
import { filledIn } from '../../translations/phrase.ts';
import { translatable } from '../../translations/t.ts';

const REFUSES = translatable('# refuses #');
const CONFIRMS_LEADER = translatable('still leader?');

/** The fullest text comes first. A client's bar names its request, and heartbeats and commits stay in the background, so these have none. */
export function wordsOfMessage(session: SessionView, seq: number, ui: Styled): string[] {
  const [{ event } = {}] = session.events(seq, 1);
  const [facts] = session.messages(seq, 1);
  if (event?.type !== 'Sent' || !facts) return [];
  const { packet } = event;
  const { purpose, refusal } = facts;
  if (packet.type === 'Response') return [labelOf(ui, 'no')];
  if (packet.type !== 'Raft' || purpose === 'commit' || (purpose === 'heartbeat' && !refusal)) return [];
  const { body, from, to } = packet.message;
  if (refusal) {
    // Refusals often cross each other, so each names its server.
    const name = nameOf(ui, serverName(from));
    const reason = refusalText(ui, refusal, serverName(from));
    const refuses = filledIn(translated(ui, REFUSES), name, nameOf(ui, serverName(to)));
    return [labelOf(ui, '#: #', refuses, reason), refuses, labelOf(ui, 'no')];
  }
  if (purpose === 'readRound') return [translated(ui, CONFIRMS_LEADER)];
  if (body.type !== 'AppendEntries' || !body.entries[0]) return [raftText(ui, packet.message, purpose)];
  const { entries } = body;
  return [entries.length > 1 ? labelOf(ui, '# entries', entries.length) : entryText(ui, body.entries[0])];
}
