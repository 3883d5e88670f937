// Changes of the configuration, and their words.

import type { Configuration } from '../generated/engine.ts';
import { serverName } from '../run/explain/format.ts';
import { labelOf, nameOf, type Styled } from './appearance.ts';

export interface MemberChange {
  readonly server: string;
  readonly seq: number;
  readonly atUs: number;
  readonly before: Configuration;
  readonly after: Configuration;
  /** Whether no server has used this configuration entry before. */
  readonly isFirst: boolean;
}

export interface MemberHistory {
  readonly initial: Configuration;
  /** In the order of time. */
  readonly changes: readonly MemberChange[];
}

export const configurationKey = ({ voters, outgoing, learners }: Configuration): string =>
  [voters, outgoing, learners].join('|');

export type MemberStatus = 'voter' | 'learner' | 'not a member';

export function statusIn({ voters, outgoing, learners }: Configuration, id: number): MemberStatus {
  if (voters.includes(id) || outgoing.includes(id)) return 'voter';
  return learners.includes(id) ? 'learner' : 'not a member';
}

export interface SingleChange {
  readonly kind: 'added' | 'learner' | 'promoted' | 'removed';
  readonly server: string;
}

/** `null` if the change concerns several servers, or is a part of joint consensus. */
export function singleChange({ before, after }: MemberChange): SingleChange | null {
  if (before.outgoing.length + after.outgoing.length > 0) return null;
  const all = new Set([before, after].flatMap(({ voters, learners }) => [...voters, ...learners]));
  const [id, other] = [...all].filter((one) => statusIn(before, one) !== statusIn(after, one));
  if (id === undefined || other !== undefined) return null;
  const [server, status] = [serverName(id), statusIn(after, id)];
  if (status !== 'voter') return { server, kind: status === 'learner' ? 'learner' : 'removed' };
  return { server, kind: statusIn(before, id) === 'learner' ? 'promoted' : 'added' };
}

/** `S1–S3 S5`. An author's names need not have an order, so they make no ranges. */
export function serversText(ui: Styled, ids: readonly number[]): string {
  const runs: number[][] = [];
  for (const id of ids.toSorted((a, b) => a - b)) {
    const run = runs.at(-1);
    if (run?.at(-1) === id - 1) run.push(id);
    else runs.push([id]);
  }
  const parts = runs.flatMap((run) => {
    const names = run.map((id) => nameOf(ui, serverName(id)));
    const isRange = run.length > 2 && run.every((id, i) => names[i] === serverName(id));
    return isRange ? `${names[0]}–${names.at(-1)}` : names;
  });
  return parts.join(parts.some((part) => part.includes(' ')) ? ', ' : ' ');
}

/** From the fullest text to the shortest one that still names the voters. */
export function configurationTexts(ui: Styled, { voters, outgoing, learners }: Configuration): string[] {
  const isJoint = outgoing.length > 0;
  const [old, current] = [serversText(ui, outgoing), serversText(ui, voters)];
  const names = isJoint ? labelOf(ui, '# and #', old, current) : current;
  const full = isJoint
    ? labelOf(ui, '#: #', labelOf(ui, 'joint'), names)
    : `${labelOf(ui, voters.length > 1 ? 'voters' : 'voter')} ${names}`;
  if (learners.length === 0) return [full, names];
  const others = `${labelOf(ui, learners.length > 1 ? 'learners' : 'learner')} ${serversText(ui, learners)}`;
  return [labelOf(ui, '#, #', full, others), labelOf(ui, '#, #', names, others)];
}
