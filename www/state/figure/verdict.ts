// Puts the fates of a story's writes into words. It loads only for a story to which a reader has added moves.

import { labelOf, nameOf, operationText, type Styled, vocabularyOf } from '../../diagrams/appearance.ts';
import { FATE_REASONS } from '../../explain/entry-fate.ts';
import { clientName, serverName } from '../../explain/format.ts';
import { isDeposed, leaderOf } from '../../explain/quorum.ts';
import type { Frame } from '../../generated/engine.ts';
import type { EntryFate, Fate, FateReason, WriteFate } from '../../generated/outlook.ts';
import type { FateLabel } from '../../translations/fates.ts';
import { type Phrase, plainText, rendered } from '../../translations/phrase.ts';
import type { Still } from './storyboard.ts';

export interface VerdictRow extends Pick<EntryFate, 'fate' | 'reason'> {
  /** The write's position in `Session.writeFates`. Later moves do not change it. */
  readonly write: number;
  readonly headline: string;
  readonly explanation: string;
}

export interface WritesVerdict {
  readonly rows: readonly VerdictRow[];
  /** The writes that have no row. It can be empty, and so can `assumption`. */
  readonly summary: string;
  readonly assumption: string;
}

/** A story with a load has hundreds of writes. */
const MOST_ROWS = 5;
const MOST_LISTED = 4;

type WriteGroup = Fate | 'AlreadyLost' | null;

/** In the order in which they are shown. */
const SUMMARIES = new Map<WriteGroup, FateLabel>([
  ['AlreadyLost', 'Acknowledged, then lost: #.'],
  ['CanBeLost', 'Can go either way: #.'],
  [null, 'No verdict: #.'],
  ['WillBeLost', 'Lost, unless sent again: #.'],
  ['Safe', 'Safe: #.'],
]);

const ASSUMPTION =
  'This assumes that servers may crash and messages may be lost, but that disks keep their data and the membership stays the same.';

/** Leaves the playhead of the still's session where it is. */
export function verdictAt({ session, frame }: Still, ui: Styled): WritesVerdict | null {
  const playheadUs = session.atUs();
  session.seek(frame.atUs);
  const writes = session.writeFates();
  session.seek(playheadUs);
  return verdictOn(writes, frame, ui);
}

/** `frame` is the moment of these fates. `null` if there is no write to judge. */
export function verdictOn(all: readonly WriteFate[], frame: Frame, ui: Styled): WritesVerdict | null {
  const writes = withoutRepeated(all);
  if (writes.length === 0 || frame.protocol !== 'raft') return null;
  const rows: VerdictRow[] = [];
  const summaries: string[] = [];
  for (const [group, summary] of SUMMARIES) {
    const fate = group === 'AlreadyLost' ? 'WillBeLost' : group;
    const others: string[] = [];
    for (const write of writes.filter((one) => groupOf(one) === group).reverse()) {
      const { reason } = write.verdict;
      const isOld = write !== writes.at(-1) && reason === 'Committed' && write.isAcknowledged;
      const isRepetition = fate !== 'CanBeLost' && rows.some((row) => row.reason === reason);
      if (isOld || isRepetition || rows.length === MOST_ROWS) others.push(writeText(ui, write));
      else
        rows.push({
          write: all.indexOf(write),
          fate,
          reason,
          headline: labelOf(
            ui,
            headlineOf(write),
            writeText(ui, write),
            nameOf(ui, clientName(write.client)),
          ),
          explanation: explanationOf(write.verdict, frame, ui),
        });
    }
    if (others.length > MOST_LISTED + 1)
      others.splice(MOST_LISTED, Infinity, labelOf(ui, '# earlier writes', others.length - MOST_LISTED));
    if (others.length > 0) summaries.push(labelOf(ui, summary, listed(ui, others.reverse(), '# and #')));
  }
  const hasFate = writes.some(({ verdict }) => verdict.fate !== null);
  return { rows, summary: summaries.join(' '), assumption: hasFate ? labelOf(ui, ASSUMPTION) : '' };
}

const BROKEN_GUARANTEES: readonly FateReason[] = ['RuleOff', 'LyingDisk', 'ReplacedDisk'];

/** Without Raft's guarantees the engine predicts nothing, but the verdict still reports a loss that the captions have shown. */
function groupOf({ isLost, verdict }: WriteFate): WriteGroup {
  return isLost && BROKEN_GUARANTEES.includes(verdict.reason) ? 'AlreadyLost' : verdict.fate;
}

/** An author's label is often a clause, which needs quotes inside a sentence. */
function writeText(ui: Styled, { operation }: WriteFate): string {
  return operation.words ? `“${operation.words}”` : operationText(ui, operation);
}

/** A client that retries a refused write begins a new operation. To a reader, both are one write. */
function withoutRepeated(writes: readonly WriteFate[]): WriteFate[] {
  const keyOf = ({ client, operation }: WriteFate) => JSON.stringify([client, operation]);
  const latest = new Map(writes.map((write) => [keyOf(write), write]));
  return writes.filter(
    (write) =>
      write.verdict.fate !== 'WillBeLost' || write.isAcknowledged || latest.get(keyOf(write)) === write,
  );
}

function headlineOf(write: WriteFate): FateLabel {
  const { fate, reason } = write.verdict;
  if (groupOf(write) === 'AlreadyLost') return '# was acknowledged, then lost.';
  if (fate === null) return 'No verdict on #.';
  if (fate === 'CanBeLost') return '# can still go either way.';
  if (fate === 'Safe')
    return write.isAcknowledged ? '# is safe.' : '# is safe, although # has no confirmation.';
  if (reason === 'NeverAppended') return '# was not written.';
  if (reason === 'Overtaken') return '# has no effect.';
  return reason === 'InNoLog'
    ? '# is lost, unless # sends it again.'
    : '# will be lost, unless # sends it again.';
}

function explanationOf({ reason, rule, servers, keepers }: EntryFate, frame: Frame, ui: Styled): string {
  const anyOf = (ids: readonly number[]) =>
    listed(
      ui,
      ids.map((id) => nameOf(ui, serverName(id))),
      '# or #',
    );
  let loss = labelOf(ui, FATE_REASONS[reason], rule ?? anyOf(servers));
  if (reason !== 'Rivals' || keepers.length === 0) return loss;
  let survival = labelOf(ui, '# could still commit it.', anyOf(keepers));
  const leader = leaderOf(frame);
  if (leader && !isDeposed(leader, frame) && servers.map(serverName).includes(leader.id)) {
    loss = labelOf(
      ui,
      'The leader, #, lacks it, and its next entry can overwrite it.',
      nameOf(ui, leader.id),
    );
    survival = labelOf(ui, 'It can survive if # wins an election first.', anyOf(keepers));
  }
  const sentences = [loss, survival];
  if (frame.servers.some(({ up }) => !up))
    sentences.push(labelOf(ui, 'Servers that are down count too, because they may restart.'));
  return sentences.join(' ');
}

/** `A, B or C` */
function listed(ui: Styled, words: readonly string[], lastPair: '# and #' | '# or #'): string {
  let phrase: Phrase = words[0] ?? '';
  for (const [i, word] of words.entries())
    if (i > 0) phrase = [i === words.length - 1 ? lastPair : '#, #', [phrase, word]];
  return plainText(rendered([phrase], vocabularyOf(ui), true));
}
