// Plans a figure from the fields that the command line passes as text, and finds its sentence.

import { chartDiagram } from '../../diagrams/chart/figure.ts';
import { firstIndexAtEnd, STAGE_COLUMNS } from '../../diagrams/logs/layout.ts';
import type { Ui } from '../../diagrams/types.ts';
import type { SessionView } from '../../engine/engine.ts';
import type { Plan } from '../../engine/experiment-task.ts';
import { EMPTY, NEVER } from '../../engine/samples.ts';
import { TraceReader } from '../../engine/trace-reader.ts';
import { staleAnswerIn } from '../../explain/stale-answer.ts';
import { type ShownViolation, violationAt } from '../../explain/violations.ts';
import type { Frame } from '../../generated/engine.ts';
import { readScene, type Scene, withDefaults } from '../../scene/scene.ts';
import { USUAL_HEIGHT } from '../../state/figure/outline.ts';
import type { Painter, Painters } from '../../state/figure/painters.ts';
import { planFigure } from '../../state/figure/plan.ts';
import { hasOwnStory, ownStory } from '../../state/own-story.ts';
import { invalidField } from '../../state/problems.ts';
import type { ToldMoment } from '../../state/sentence.ts';
import { StoryBuilder } from '../../state/story.ts';
import type { PlannedFigure } from '../figure.ts';

export interface FinishedSweep extends Plan {
  readonly unit: string;
  /** Of each case. `null` if the measured thing did not end. */
  readonly samples: readonly (readonly (number | null)[])[];
}

export function chartPainter(sweep: FinishedSweep): Painter {
  const factor = sweep.unit === 'ms' ? 1000 : 1;
  const cases = sweep.samples.map((samples) => ({
    ...EMPTY,
    values: Float64Array.from(samples, (value) => (value ?? NEVER) * factor).sort(),
  }));
  return () => ({
    draw: (_, width) => chartDiagram({ plan: sweep, cases, progress: 1 }, width, USUAL_HEIGHT),
  });
}

/** Throws an error whose message is for the user. Views other than the stage have no painters, and use only the names and labels. */
export function plannedFigure(
  session: SessionView,
  fields: Readonly<Record<string, string>>,
  painters: Painters | null,
): PlannedFigure {
  const { stated, damaged } = readScene(new Map(Object.entries(fields)));
  if (damaged.length > 0) throw new Error(damaged.map(invalidField).join(' '));
  const scene = withDefaults({
    narration: 'auto',
    ...stated,
    atUs: session.atUs(),
    view: painters ? 'stage' : 'workbench',
    controls: 'none',
  });
  const plan = planFigure(session, scene, painters ?? {});
  if (plan.errors.length > 0) throw new Error(plan.errors.join(' '));
  if (painters && plan.pictures.some((name) => name === 'reads' || name === 'costs'))
    throw new Error('“reads” and “costs” are tables. Use --view reads instead.');
  return { plan, scene };
}

/** What `state/view-model.ts` builds for a paused stage. */
export function toldMoment(session: SessionView, scene: Scene, ui: Ui): ToldMoment {
  const logCount = STAGE_COLUMNS + 2;
  const frame = session.frame(0, logCount + 1);
  const builder = new StoryBuilder();
  let story = builder.build(session, frame, '');
  while (story.isReading) story = builder.build(session, frame, '');
  return {
    frame,
    ui: { ...ui, logCount, logFrom: firstIndexAtEnd(frame, logCount) },
    story: hasOwnStory(scene) ? ownStory(story, frame, session.scenario(), scene) : story,
    violation: shownViolation(session, frame),
  };
}

function shownViolation(session: SessionView, frame: Frame): ShownViolation | null {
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
