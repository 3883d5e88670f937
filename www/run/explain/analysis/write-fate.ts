// The words for the fate of a write. The line *Writes* and the verdict below a story both use them.

import type { FateLabel } from '../../../base/translations/fates.ts';
import type { Phrase } from '../../../base/translations/phrase.ts';
import type { EntryFate, Fate, FateReason, WriteFate } from '../../../generated/outlook.ts';
import { FATE_REASONS } from '../entry-fate.ts';
import { clientName } from '../format.ts';
import { phrase, server, serverList, writeName } from './phrases.ts';

export type WriteGroup = Fate | 'AlreadyLost' | null;

/** The sentences about one write and about several, in the order in which the groups are shown. */
export const SUMMARIES = new Map<WriteGroup, readonly [one: FateLabel, several: FateLabel]>([
  ['AlreadyLost', ['# was acknowledged, then lost.', '# were acknowledged, then lost.']],
  ['CanBeLost', ['# can still go either way.', '# can still go either way.']],
  [null, ['There is no verdict on #.', 'There is no verdict on #.']],
  ['WillBeLost', ['# takes effect only if it is sent again.', '# take effect only if they are sent again.']],
  ['Safe', ['# is safe.', '# are safe.']],
]);

export const ASSUMPTION = phrase(
  'This assumes that servers may crash and messages may be lost, but that disks keep their data and the membership stays the same.',
);

const BROKEN_GUARANTEES: readonly FateReason[] = ['RuleOff', 'LyingDisk', 'ReplacedDisk'];

const lacksGuarantees = ({ verdict }: WriteFate): boolean => BROKEN_GUARANTEES.includes(verdict.reason);

/**
 * A client that was told of success will not send its write again, so that loss has a group of its own. Without Raft's guarantees the
 * engine predicts nothing, but the verdict still reports a loss that the captions have shown.
 */
export function groupOf(write: WriteFate): WriteGroup {
  if (write.isAcknowledged && write.verdict.fate === 'WillBeLost') return 'AlreadyLost';
  return write.isLost && lacksGuarantees(write) ? 'AlreadyLost' : write.verdict.fate;
}

/** A client that retries a refused write begins a new operation. To a reader, both are one write. `writes` has the oldest first. */
export function withoutRepeated(writes: readonly WriteFate[]): WriteFate[] {
  const keyOf = ({ client, operation }: WriteFate) => JSON.stringify([client, operation]);
  const latest = new Map(writes.map((write) => [keyOf(write), write]));
  return writes.filter(
    (write) =>
      write.verdict.fate !== 'WillBeLost' || write.isAcknowledged || latest.get(keyOf(write)) === write,
  );
}

export const clientOf = ({ client }: WriteFate): Phrase => ({ type: 'client', words: clientName(client) });

export const fateHeadline = (write: WriteFate): Phrase =>
  phrase(headlineLabel(write), writeName(write.operation), clientOf(write));

function headlineLabel(write: WriteFate): FateLabel {
  const { fate, reason } = write.verdict;
  if (groupOf(write) === 'AlreadyLost')
    return reason === 'NoWinnerHasIt'
      ? '# was acknowledged, but will be lost.'
      : '# was acknowledged, then lost.';
  if (fate === null) return 'No verdict on #.';
  if (fate === 'CanBeLost')
    return write.isAcknowledged ? '# was acknowledged, but can still be lost.' : '# can still go either way.';
  if (fate === 'Safe')
    return write.isAcknowledged ? '# is safe.' : '# is safe, although # has no confirmation.';
  if (reason === 'NeverAppended') return '# was not written.';
  if (reason === 'Overtaken') return '# has no effect.';
  return reason === 'InNoLog'
    ? '# is lost, unless # sends it again.'
    : '# will be lost, unless # sends it again.';
}

export interface FateContext {
  readonly leader: number | null;
  readonly isAnyDown: boolean;
}

export function fateReasons(
  { reason, rule, servers, keepers }: EntryFate,
  { leader, isAnyDown }: FateContext,
): Phrase[] {
  let loss = phrase(FATE_REASONS[reason], rule ?? serverList(servers, 'or'));
  if (reason !== 'Rivals' || keepers.length === 0) return [loss];
  let survival = phrase('# could still commit it.', serverList(keepers, 'or'));
  if (leader !== null && servers.includes(leader)) {
    loss = phrase('The leader, #, lacks it, and its next entry can overwrite it.', server(leader));
    survival = phrase('It can survive if # wins an election first.', serverList(keepers, 'or'));
  }
  const sentences = [loss, survival];
  if (isAnyDown) sentences.push(phrase('Servers that are down count too, because they may restart.'));
  return sentences;
}
