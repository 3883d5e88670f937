import { labelOf, nameOf, type Styled } from '../appearance.ts';
import type { Window } from '../geometry.ts';
import { hasIdleLeader, lackOfTerm, staleLeaders } from './leaders.ts';
import { type RunMoment, withoutFirstElection } from './run.ts';
import { outageTexts, termTexts } from './words.ts';

/** The bands at this time: the term, an outage, and a stale leader. */
export function bandsAt(
  us: number,
  { data: all, reachedUs }: Pick<RunMoment, 'data' | 'reachedUs'>,
  ui: Styled,
): string[] {
  if (all === null || us > reachedUs) return [];
  const data = withoutFirstElection(all);
  const isThere = ({ fromUs, toUs }: Window): boolean => fromUs <= us && us <= toUs;
  const span = data.terms.findLast((one) => isThere(one) && (one.leader !== null || one.term > 0));
  const outage = data.outages.findLast(isThere);
  const stale = staleLeaders(data).filter(isThere);
  return [
    span && termTexts(ui, span, lackOfTerm(span, data), true)[0],
    outage && outageTexts(ui, outage, hasIdleLeader(outage, data))[0],
    ...stale.map(({ server }) => labelOf(ui, '#: #', nameOf(ui, server), labelOf(ui, 'stale leader'))),
  ].filter((text) => text !== undefined);
}
