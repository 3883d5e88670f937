// The short names of two-phase commit: its transactions, messages, records and the states of its servers.

import { filledIn } from '../../base/translations/phrase.ts';
import type { Frame, LogCell, TransactionChange, TwoPhaseFrame } from '../../generated/engine.ts';
import { operationLabel } from './operation.ts';

/** What a transaction changes: `x=1` or `del x`. */
export const changeText = ({ key, value }: TransactionChange): string =>
  value === null ? `del ${key}` : `${key}=${value}`;

type StateLabel =
  'coordinator' | 'participant' | 'prepared' | 'blocked' | 'commit' | '# of #' | '# of # votes' | '# locked';

/** The state of a server that runs two-phase commit, in short labels. The most important label comes first. */
export function twoPhaseState(
  { coordinates, prepared, ballots }: TwoPhaseFrame,
  { atUs, servers }: Frame,
  say: (label: StateLabel, ...values: (string | number)[]) => string = filledIn,
): [string, ...string[]] {
  if (coordinates) {
    const ballot = ballots[0];
    if (ballot === undefined) return [say('coordinator')];
    return ballot.committed
      ? [say('coordinator'), `${say('commit')}: ${say('# of #', ballot.acknowledged.length, servers.length)}`]
      : [say('coordinator'), say('# of # votes', ballot.votes.length, servers.length)];
  }
  const undecided =
    prepared.find(({ blocked }) => blocked) ?? prepared.find(({ decision }) => decision === null);
  if (undecided === undefined) return [say('participant')];
  // Tenths of a second are precise enough for a label that is redrawn with every frame.
  const waited =
    undecided.sinceUs === null ? '' : ` ${(Math.max(0, atUs - undecided.sinceUs) / 1e6).toFixed(1)} s`;
  return [undecided.blocked ? say('blocked') + waited : say('prepared'), say('# locked', undecided.key)];
}

const RECORD_LABELS = { committed: 'commit', aborted: 'abort', ended: 'end' } as const;

/** A log record, short enough for a cell. A prepared write is `x=1?`. */
export function recordText({ record, operation, text }: LogCell): string {
  if (record === 'prepared') return operation ? `${operation.words ?? operationLabel(operation)}?` : text;
  return record ? RECORD_LABELS[record] : text;
}
