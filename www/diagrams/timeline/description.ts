// The facts of a timeline in words, for screen readers.

import type { TimelineLanes } from '../../generated/engine.ts';
import type { Annotation } from '../../run/scenario/annotations.ts';
import { spokenAnnotation } from '../annotations/spoken.ts';
import { labelOf, nameOf, type Styled } from '../appearance.ts';
import type { Window } from '../geometry.ts';
import { barsOf, barTexts, byImportance } from './clients.ts';
import type { Note } from './faults.ts';
import { hasLayer, type TimelineChoice, type TimelineLayout } from './layout.ts';
import { hasIdleLeader, lackOfTerm } from './leaders.ts';
import { handovers, handoverText } from './leases.ts';
import { type MemberSpan, memberTexts } from './members.ts';
import { outageTexts, spanTexts, termTexts } from './words.ts';

/** Nobody listens to more facts about one lane. */
const MOST_FACTS = 8;

/** Exact to the millisecond, so that two events of one election have different times. */
const timeText = (us: number): string =>
  us < 10_000_000 ? `${Math.floor(us / 1000)} ms` : `${Math.floor(us / 1000) / 1000} s`;

export function describeTimeline(
  ui: Styled,
  choice: TimelineChoice,
  layout: TimelineLayout,
  { notes, members }: { notes: readonly Note[]; members: readonly MemberSpan[] },
  data: TimelineLanes,
): string {
  const { window } = choice;
  const isShown = ({ fromUs, toUs }: Window) => fromUs < toUs && fromUs < window.toUs && toUs > window.fromUs;
  const at = (us: number, [text = '']: readonly string[]) =>
    us <= window.fromUs ? text : labelOf(ui, '# at #', text, timeText(us));
  const sentences = [labelOf(ui, 'Timeline from # to #', timeText(window.fromUs), timeText(window.toUs))];
  function say<T>(facts: readonly T[], textOf: (fact: T) => string, id?: string): void {
    const texts = facts.slice(0, MOST_FACTS).map(textOf);
    if (facts.length > MOST_FACTS) texts.push(labelOf(ui, '# more', facts.length - MOST_FACTS));
    const text = texts.join('; ');
    if (text !== '') sentences.push(id ? labelOf(ui, '#: #', nameOf(ui, id), text) : text);
  }
  say(notes, ({ atUs, texts }) => at(atUs, texts));
  if (layout.leaders) {
    const terms = data.terms.filter((span) => span.term > 0 && isShown(span));
    say(terms, (span) => at(span.fromUs, termTexts(ui, span, lackOfTerm(span, data), true)));
  }
  for (const { ids } of layout.servers.filter((lane) => lane.ids.length === 1)) {
    const spans = data.lanes.spans.filter((span) => span.server === ids[0] && isShown(span));
    say(spans, (span) => at(span.fromUs, spanTexts(ui, span)), ids[0]);
    const timer = data.timers.findLast((one) => one.server === ids[0] && isShown(one));
    if (hasLayer(choice, 'timers') && timer && !timer.fired && spans.at(-1)?.role === 'follower') {
      const endUs = Math.min(timer.toUs, window.toUs);
      const left = labelOf(ui, '# left on its timer', timeText(timer.deadlineUs - endUs));
      say([left], (text) => at(endUs, [text]), ids[0]);
    }
    const configurations = members.filter((span) => span.server === ids[0] && isShown(span));
    say(configurations, (span) => at(span.fromUs, memberTexts(ui, span)), ids[0]);
  }
  if (layout.outages)
    say(data.outages.filter(isShown), (one) =>
      at(one.fromUs, outageTexts(ui, one, hasIdleLeader(one, data))),
    );
  if (hasLayer(choice, 'leases'))
    say(handovers(data).filter(isShown), (one) =>
      labelOf(ui, '#, #', labelOf(ui, 'lease'), handoverText(ui, one)),
    );
  for (const lane of layout.clients) {
    const bars = barsOf(lane, data);
    if (bars.length > MOST_FACTS) bars.sort(byImportance);
    say(bars, (bar) => at(bar.fromUs, barTexts(ui, bar)), lane.ids[0]);
  }
  return `${sentences.join('. ')}.`;
}

export const spokenAnnotations = (ui: Styled, annotations: readonly Annotation[]): string[] =>
  annotations
    .toSorted((a, b) => a.fromUs - b.fromUs)
    .map((one) => labelOf(ui, '# at #', spokenAnnotation(one, ui), timeText(one.fromUs)));
