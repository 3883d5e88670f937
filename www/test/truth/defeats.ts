// What must be true of the cluster when the story says that a candidate loses.

import type { Frame, ServerFrame } from '../../generated/engine.ts';
import { namesIn } from './sentences.ts';

/** Each loser does not lead, and has another server to blame. */
const blames =
  (isCause: (other: ServerFrame, loser: ServerFrame, detail?: string) => boolean) =>
  ({ servers }: Frame, losers?: string, detail?: string): boolean =>
    servers
      .filter(({ id }) => namesIn(losers).includes(id))
      .every(
        (loser) =>
          loser.role !== 'leader' &&
          servers.some((other) => other !== loser && isCause(other, loser, detail)),
      );

const lastTerm = ({ log }: ServerFrame): number => log.at(-1)?.term ?? 0;

export const DEFEATS = [
  [
    /^(.+) loses? the election: too many votes went/,
    blames((other, { id, term }) => other.term > term || (other.votedFor ?? id) !== id),
  ],
  [/^(.+) loses? the election: too many servers refuse/, blames((other, { id }) => other.votedFor !== id)],
  [
    /^(.+) loses? the election: .+ behind/,
    blames((other, loser) => (lastTerm(other) - lastTerm(loser) || other.lastIndex - loser.lastIndex) > 0),
  ],
  [
    /^(.+) loses? the election: (S\d) got enough/,
    blames(
      (other, loser, winner) => other.id === winner && other.term >= loser.term && loser.votedFor !== winner,
    ),
  ],
  [
    /^(.+) loses? the election: term (\d+) has/,
    blames((other, loser, term) => Math.min(other.term, loser.term) >= Number(term)),
  ],
  [
    /^(S\d) got too few votes in time, so it tries again in term (\d+)/,
    ({ servers }: Frame, id?: string, term?: string) =>
      servers.some((one) => one.id === id && one.role === 'candidate' && one.term === Number(term)),
  ],
] as const;
