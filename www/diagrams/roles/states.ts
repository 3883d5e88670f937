// The states and arrows of the paper's Figure 4, and those that PreVote and leadership transfer add.

import type { Label } from '../../base/translations/labels.ts';
import type { Role } from '../../generated/engine.ts';

export interface Transition {
  readonly from: Role;
  readonly to: Role;
  /** The first is the usual label. Another one replaces it while it is the reason of a server's last move. */
  readonly labels: readonly [Label, ...Label[]];
}

export interface RoleStates {
  /** From left to right. */
  readonly roles: readonly Role[];
  readonly transitions: readonly Transition[];
}

export const ROLE_LABELS: Readonly<Record<Role, Label>> = {
  follower: 'follower',
  preCandidate: 'pre-candidate',
  candidate: 'candidate',
  leader: 'leader',
};

const STANDS: Transition = {
  from: 'follower',
  to: 'candidate',
  labels: ['times out', 'is told to take over'],
};
const STANDS_AGAIN: Transition = {
  from: 'candidate',
  to: 'candidate',
  labels: ['times out again', 'is told to take over'],
};

const ALWAYS: readonly Transition[] = [
  { from: 'candidate', to: 'leader', labels: ['wins a majority'] },
  { from: 'candidate', to: 'follower', labels: ['finds a leader, or a higher term'] },
  { from: 'leader', to: 'follower', labels: ['finds a higher term', 'loses its majority', 'is removed'] },
];

const PRE_VOTE: readonly Transition[] = [
  { from: 'follower', to: 'preCandidate', labels: ['times out'] },
  { from: 'preCandidate', to: 'preCandidate', labels: ['times out again'] },
  { from: 'preCandidate', to: 'candidate', labels: ['wins a pre-vote'] },
  {
    from: 'preCandidate',
    to: 'follower',
    labels: ['finds a leader', 'finds a higher term', 'grants a vote'],
  },
  { from: 'candidate', to: 'preCandidate', labels: ['times out again'] },
];

/** What a run can do. `skipsPreVote`: some election starts without it. */
export function roleStates(hasPreVote: boolean, skipsPreVote: boolean, hasTransfer: boolean): RoleStates {
  if (!hasPreVote)
    return { roles: ['follower', 'candidate', 'leader'], transitions: [STANDS, STANDS_AGAIN, ...ALWAYS] };
  const transitions = [...PRE_VOTE, ...ALWAYS];
  if (skipsPreVote) transitions.push(STANDS);
  else if (hasTransfer) transitions.push({ ...STANDS, labels: ['is told to take over'] });
  return { roles: ['follower', 'preCandidate', 'candidate', 'leader'], transitions };
}
