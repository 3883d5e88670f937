// The short names of two-phase commit: its transactions, messages, records and the states of its servers.

import type {
  Frame,
  LogCell,
  TransactionChange,
  TransactionId,
  TwoPhaseFrame,
  TwoPhaseMessage,
} from '../generated/engine.ts';
import { filledIn } from '../translations/phrase.ts';
import { undescribed } from './explanation.ts';
import { serverName } from './format.ts';
import { operationLabel } from './operation.ts';

/** The name of a transaction: `C1.7`. */
export const transactionName = ({ client, number }: TransactionId): string => `C${client}.${number}`;

/** What a transaction changes: `x=1` or `del x`. */
export const changeText = ({ key, value }: TransactionChange): string =>
  value === null ? `del ${key}` : `${key}=${value}`;

/** The sender, the receiver and the name of a message, such as `decision to commit C1.7`. */
export function twoPhaseNoun({ from, to, transaction, body }: TwoPhaseMessage): {
  from: string;
  noun: string;
  to: string;
} {
  const name = transactionName(transaction);
  const noun = (): string => {
    switch (body.type) {
      case 'Prepare':
        return `request to vote on ${name}`;
      case 'Vote':
        return `vote ${body.refused === null ? 'for' : 'against'} ${name}`;
      case 'Decided':
        return `decision to ${body.decision} ${name}`;
      case 'Acknowledged':
        return `acknowledgement of ${name}`;
      case 'Inquiry':
        return `request for the decision on ${name}`;
      case 'Uncertain':
        return `reply that it does not know the decision on ${name}`;
      default:
        return undescribed(body);
    }
  };
  return { from: serverName(from), noun: noun(), to: serverName(to) };
}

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
