// The sentence of a paused moment. The stage, a story, an image and an embed all take it from here.
//
// During playback, the narrator remembers what it has read since the visitor arrived, and reads ahead as far as its time allows. The recipient
// of a link has no such past. So a paused moment gets a narrator of its own, and its sentence depends only on the run and the time.

import type { SessionView } from '../../../base/engine/engine.ts';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import type { Styled } from '../../../diagrams/appearance.ts';
import { memo } from '../../../diagrams/memo.ts';
import type { Frame } from '../../../generated/engine.ts';
import { staleAnswerIn } from '../../../run/explain/stale-answer.ts';
import { type NarrationStep, Narrator } from '../../../run/explain/steps.ts';
import { type ShownViolation, violationAt } from '../../../run/explain/violations.ts';
import type { ScreenLayout } from '../../scene/screen.ts';
import { stageFrame } from '../frames.ts';
import { withMoves } from '../move-narration.ts';
import type { NarrationView } from '../narration.ts';
import { earlierFrame, NarrationBuilder } from '../narration-builder.ts';
import { chooseSentence, type Sentence } from '../sentence.ts';
import { type StageMoment, withRoute, withStop } from './route.ts';

/** A busy run is read ahead only this many times, so that pausing stays quick. */
const MOST_READS = 2;

const knownNarrations = memo<NarrationView>();

/** The narration at the playhead. `builtIn` names a built-in scenario that is unchanged, because some have a narration of their own. */
export function pausedNarration(
  session: SessionView,
  builtIn: string | null,
  omitsClients = false,
): NarrationView {
  const text = session.text();
  return knownNarrations(session, [text, session.atUs(), session.seq(), builtIn, omitsClients], () => {
    const [frame, scenario] = [stageFrame(session, null), session.scenario()];
    const options = { builtIn, omitsClients, runsOn: true, tellsWrite: true };
    const builder = new NarrationBuilder(() => Narrator);
    let narration = builder.build(session, frame, text, options);
    for (let reads = 1; narration.isReading && reads < MOST_READS; reads++)
      narration = builder.build(session, frame, text, options);
    if (frame.atUs > (scenario.fork?.atUs ?? Infinity)) return withMoves(narration, scenario, frame.atUs);
    return withStop(narration, { session, frame, scenario, text, options, isResting: true });
  });
}

/** If the playhead rests, replaces what `shown` has told so far. Only the playground's own stage gets the route from stop to stop. */
export function withPausedSentence(
  shown: NarrationView,
  moment: StageMoment,
  layout: ScreenLayout,
  hasRoute: boolean,
): NarrationView {
  const { session, frame, scenario, options, isResting } = moment;
  const narration = hasRoute ? withRoute(shown, moment) : shown;
  // While time waits, the stage tells the results of moves, which are the same for everyone, or asks for the first move.
  const isWaiting = layout === 'stage' && frame.atUs >= (scenario.fork?.atUs ?? Infinity);
  if (!isResting || isWaiting) return narration;
  const { steps, at } = pausedNarration(session, options.builtIn ?? null, options.omitsClients);
  return { ...narration, steps: [...steps.slice(0, at + 1), ...shown.steps.slice(shown.at + 1)], at };
}

/** The sentence at the playhead. `dismissed` is the violation that the reader has closed. */
export function pausedSentence(
  session: SessionView,
  ui: Styled,
  builtIn: string | null,
  dismissed: number | null,
): Sentence {
  const frame = stageFrame(session, null);
  const violation = latestViolation(session, frame);
  const narration = pausedNarration(session, builtIn);
  return chooseSentence({ frame, ui, narration, violation: violation?.seq === dismissed ? null : violation });
}

/** What the narrator would have said last if the run had no captions. */
export function lastUncaptionedStep(session: SessionView): NarrationStep | undefined {
  const frame = stageFrame(session, null);
  const narrator = new Narrator(session, earlierFrame(session, frame));
  narrator.tellsCaptions = false;
  narrator.readOn(frame.atUs);
  return narrator.steps.at(-1);
}

export function latestViolation(session: SessionView, frame: Frame): ShownViolation | null {
  const violation = violationAt(frame);
  if (violation === null) return null;
  const context = session.violationContext(violation.seq);
  const stale = staleAnswerIn(context, new TraceReader(session), session, frame);
  return {
    ...violation,
    events: context.events,
    at: context.events.length - 1,
    isSteppedThrough: false,
    stale,
  };
}
