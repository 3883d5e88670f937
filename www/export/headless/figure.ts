// Plans a figure from the fields that the command line passes as text, and finds its sentence.

import { firstIndexAtEnd, STAGE_COLUMNS } from '../../diagrams/logs/layout.ts';
import type { Ui } from '../../diagrams/types.ts';
import type { Session } from '../../engine/engine.ts';
import { TraceReader } from '../../engine/trace-reader.ts';
import { staleAnswerIn } from '../../explain/stale-answer.ts';
import { type ShownViolation, violationAt } from '../../explain/violations.ts';
import type { Frame } from '../../generated/engine.ts';
import { readScene, type Scene, withDefaults } from '../../scene/scene.ts';
import { ALL_PAINTERS } from '../../state/figure/all-painters.ts';
import { planFigure } from '../../state/figure/plan.ts';
import { hasOwnStory, ownStory } from '../../state/own-story.ts';
import { invalidField } from '../../state/problems.ts';
import type { ToldMoment } from '../../state/sentence.ts';
import { StoryBuilder } from '../../state/story.ts';
import type { PlannedFigure } from '../figure.ts';

/** Throws an error whose message is for the user. In views other than the stage, only the plan's names and labels matter. */
export function plannedFigure(
  session: Session,
  fields: Readonly<Record<string, string>>,
  isStage: boolean,
): PlannedFigure {
  const { stated, damaged } = readScene(new Map(Object.entries(fields)));
  if (damaged.length > 0) throw new Error(damaged.map(invalidField).join(' '));
  const scene = withDefaults({
    narration: 'auto',
    ...stated,
    atUs: session.atUs(),
    view: isStage ? 'stage' : 'workbench',
    controls: 'none',
  });
  const plan = planFigure(session, scene, isStage ? ALL_PAINTERS : {});
  if (plan.errors.length > 0) throw new Error(plan.errors.join(' '));
  const missing = plan.pictures.find(
    (name) => !['cluster', 'logs', 'terms'].includes(name) && !plan.paintings[name],
  );
  if (isStage && (missing === 'reads' || missing === 'costs'))
    throw new Error(`“${missing}” is a table. Use --view reads instead.`);
  if (isStage && missing)
    throw new Error(`“${missing}” needs a browser. Save it from Share in the playground.`);
  return { plan, scene };
}

/** What `state/view-model.ts` builds for a paused stage. */
export function toldMoment(session: Session, scene: Scene, ui: Ui): ToldMoment {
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

function shownViolation(session: Session, frame: Frame): ShownViolation | null {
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
