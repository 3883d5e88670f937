// Says in words what the timeline below the stage shows at a time.

import { filledIn } from '../../base/translations/phrase.ts';
import { translatable } from '../../base/translations/t.ts';
import type { TimelineLanes } from '../../generated/engine.ts';
import { lengthText } from '../../run/explain/format.ts';
import { labelOf, nameOf, type Styled, translated } from '../appearance.ts';
import type { Window } from '../geometry.ts';
import { hasIdleLeader, lackOfTerm, staleLeaders } from './leaders.ts';
import { type RunMoment, withoutFirstElection } from './run.ts';
import { outageTexts, spanTexts, termTexts } from './words.ts';

const TIME_LEFT = translatable('# left on its election timer');
const RUNS_OUT = translatable('# left on its election timer, which runs out');

const covers = ({ fromUs, toUs }: Window, us: number): boolean => fromUs <= us && us <= toUs;

/** The bands at this time: the term, an outage, and a stale leader. */
export function bandsAt(
  us: number,
  { data: all, reachedUs }: Pick<RunMoment, 'data' | 'reachedUs'>,
  ui: Styled,
): string[] {
  if (all === null || us > reachedUs) return [];
  const data = withoutFirstElection(all);
  const isThere = (period: Window): boolean => covers(period, us);
  const span = data.terms.findLast((one) => isThere(one) && (one.leader !== null || one.term > 0));
  const outage = data.outages.findLast(isThere);
  const stale = staleLeaders(data).filter(isThere);
  return [
    span && termTexts(ui, span, lackOfTerm(span, data), true)[0],
    outage && outageTexts(ui, outage, hasIdleLeader(outage, data))[0],
    ...stale.map(({ server }) => labelOf(ui, '#: #', nameOf(ui, server), labelOf(ui, 'stale leader'))),
  ].filter((text) => text !== undefined);
}

/** What a server's own lane has at this time: its band, the wedge of its timer, and the tint of an isolation. */
export function laneAt(us: number, id: string, data: TimelineLanes, ui: Styled): string[] {
  const isThere = (one: Window & { server: string }): boolean => one.server === id && covers(one, us);
  const span = data.lanes.spans.findLast(isThere);
  if (!span) return [];
  const name = nameOf(ui, id);
  const texts = [labelOf(ui, '#: #', name, spanTexts(ui, span)[0] ?? '')];
  const timer = data.timers.findLast(isThere);
  // Only a running follower's timer is drawn.
  if (timer && span.up && span.outage !== 'paused' && span.role === 'follower') {
    const label = timer.fired && timer.toUs >= timer.deadlineUs ? RUNS_OUT : TIME_LEFT;
    texts.push(filledIn(translated(ui, label), lengthText(Math.max(0, timer.deadlineUs - us))));
  }
  if (data.isolations.some((one) => covers(one, us) && one.servers.includes(id)))
    texts.push(labelOf(ui, '# is cut off', name));
  return texts;
}
