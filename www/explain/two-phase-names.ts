// The short names of two-phase commit: its transactions, messages, records and the states of its servers.

import type {
  Frame,
  TransactionChange,
  TransactionId,
  TwoPhaseFrame,
  TwoPhaseMessage,
} from '../generated/engine.ts';
import { undescribed } from './explanation.ts';
import { serverName } from './format.ts';

/** The name of a transaction: `C1.7`. */
export const transactionName = ({ client, number }: TransactionId): string => `C${client}.${number}`;

/** What a transaction changes: `x=1` or `del x`. */
export const changeText = ({ key, value }: TransactionChange): string =>
  value === null ? `del ${key}` : `${key}=${value}`;

/** The name of a message, such as `S1’s decision to commit C1.7`, and its receiver. */
export function twoPhaseNoun({ from, to, transaction, body }: TwoPhaseMessage): { the: string; to: string } {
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
        return `question about the decision on ${name}`;
      case 'Uncertain':
        return `reply that it does not know the decision on ${name}`;
      default:
        return undescribed(body);
    }
  };
  return { the: `${serverName(from)}’s ${noun()}`, to: serverName(to) };
}

/** The state of a server that runs two-phase commit, in short labels. The most important label comes first. */
export function twoPhaseState(
  { coordinates, prepared, ballots }: TwoPhaseFrame,
  { atUs, servers }: Frame,
): [string, ...string[]] {
  if (coordinates) {
    const ballot = ballots[0];
    if (ballot === undefined) return ['coordinator'];
    return ballot.committed
      ? ['coordinator', `commit: ${ballot.acknowledged.length} of ${servers.length}`]
      : ['coordinator', `${ballot.votes.length} of ${servers.length} votes`];
  }
  const undecided =
    prepared.find(({ blocked }) => blocked) ?? prepared.find(({ decision }) => decision === null);
  if (undecided === undefined) return ['participant'];
  // Tenths of a second are precise enough for a label that is redrawn with every frame.
  const waited =
    undecided.sinceUs === null ? '' : ` ${(Math.max(0, atUs - undecided.sinceUs) / 1e6).toFixed(1)} s`;
  return [undecided.blocked ? `blocked${waited}` : 'prepared', `${undecided.key} locked`];
}

/** Shortens a log record so that it fits into a cell: `prepared x=1` becomes `x=1?`. */
export const recordText = (text: string): string =>
  text
    .replace(/^prepared (.*)/, '$1?')
    .replace(/^committed .*/, 'commit')
    .replace(/^aborted .*/, 'abort')
    .replace(/^ended .*/, 'end');
