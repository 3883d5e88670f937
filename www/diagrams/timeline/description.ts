// The facts of a timeline in words, for screen readers.

import type { TimelineLanes } from '../../generated/engine.ts';
import { labelOf, nameOf, type Styled } from '../appearance.ts';
import type { Window } from '../geometry.ts';
import { isUnusual } from './clients.ts';
import { notesOf } from './faults.ts';
import { hasLayer, layOutTimeline, type TimelineChoice } from './layout.ts';
import { hasStaleLeader } from './leaders.ts';
import { handovers, handoverText } from './leases.ts';
import { lengthText, operationTexts, outageTexts, spanTexts, termTexts } from './words.ts';

/** Nobody listens to more facts about one lane. */
const MOST_FACTS = 8;

export function describeTimeline(ui: Styled, choice: TimelineChoice, data: TimelineLanes): string {
  const { window } = choice;
  const layout = layOutTimeline(ui, choice, data, Infinity);
  const notes = notesOf(ui, data.lanes, choice.servers, window);
  const isShown = ({ fromUs, toUs }: Window) => fromUs < toUs && fromUs < window.toUs && toUs > window.fromUs;
  const at = (us: number, [text = '']: readonly string[]) =>
    labelOf(ui, '# at #', text, lengthText(Math.max(us, window.fromUs)));
  const sentences = [labelOf(ui, 'Timeline from # to #', lengthText(window.fromUs), lengthText(window.toUs))];
  const say = (facts: readonly string[], id?: string) => {
    const more = facts.length > MOST_FACTS ? [labelOf(ui, '# more', facts.length - MOST_FACTS)] : [];
    const text = [...facts.slice(0, MOST_FACTS), ...more].join('; ');
    if (text !== '') sentences.push(id ? labelOf(ui, '#: #', nameOf(ui, id), text) : text);
  };
  if (choice.caseLabel) sentences.unshift(choice.caseLabel);
  say(notes.map(({ atUs, texts }) => at(atUs, texts)));
  if (layout.leaders)
    say(
      data.terms
        .filter((span) => span.term > 0 && isShown(span))
        .map((span) => at(span.fromUs, termTexts(ui, span, false))),
    );
  for (const { ids } of layout.servers.filter((lane) => lane.ids.length === 1)) {
    const spans = data.lanes.spans.filter((span) => span.server === ids[0] && isShown(span));
    say(
      spans.map((span) => at(span.fromUs, spanTexts(ui, span))),
      ids[0],
    );
  }
  if (layout.outages)
    say(data.outages.filter(isShown).map((one) => outageTexts(ui, one, hasStaleLeader(one, data))[0] ?? ''));
  if (hasLayer(choice, 'leases'))
    say(
      handovers(data)
        .filter(isShown)
        .map((one) => labelOf(ui, '#, #', labelOf(ui, 'lease'), handoverText(ui, one))),
    );
  for (const { ids } of layout.clients) {
    const all = data.lanes.ops.filter(({ client }) => client === ids[0]);
    const ops =
      all.length > MOST_FACTS ? all.sort((a, b) => Number(isUnusual(b)) - Number(isUnusual(a))) : all;
    say(
      ops.map((op) => at(op.invokedUs, operationTexts(ui, op))),
      ids[0],
    );
  }
  return `${sentences.join('. ')}.`;
}
