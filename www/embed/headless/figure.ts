// Plans a figure from the fields that the command line passes as text, and finds its sentence.

import type { SessionView } from '../../base/engine/engine.ts';
import type { Plan } from '../../base/engine/experiment-task.ts';
import { EMPTY, NEVER } from '../../base/engine/samples.ts';
import { firstIndexAtEnd, STAGE_COLUMNS } from '../../diagrams/logs/layout.ts';
import { type FigurePicture, PICTURE_NAMES } from '../../diagrams/show.ts';
import type { Ui } from '../../diagrams/types.ts';
import type { PlannedFigure } from '../../features/figures/export/figure.ts';
import { answerOf } from '../../features/figures/pictures/analysis/answer.ts';
import { CHART_STYLES, chartPainting } from '../../features/figures/pictures/chart.ts';
import { PICTURES } from '../../features/figures/pictures/table.ts';
import type { Paintable, Painter, Painters } from '../../features/figures/state/painters.ts';
import { planFigure } from '../../features/figures/state/plan.ts';
import { paintReadouts } from '../../features/figures/state/readouts.ts';
import { verdictAt } from '../../features/figures/state/verdict.ts';
import { Narrator } from '../../run/explain/steps.ts';
import { systemPresets } from '../../run/scenario/system-presets.ts';
import { hasOwnNarration, readScene, type Scene, withDefaults } from '../../stage/scene/scene.ts';
import { NarrationBuilder } from '../../stage/state/narration-builder.ts';
import { ownNarration } from '../../stage/state/own-narration.ts';
import { invalidField } from '../../stage/state/problems.ts';
import type { ToldMoment } from '../../stage/state/sentence.ts';
import { STOPS } from '../../stage/state/stops/load.ts';
import * as moments from '../../stage/state/stops/moment.ts';
import * as viewDetails from '../../stage/state/view-details.ts';
import { VIEW_DETAILS } from '../../stage/state/view-details-code.ts';
import * as wording from '../../stage/state/wording.ts';

// The command line cannot wait for an import.
VIEW_DETAILS.value = viewDetails;
STOPS.value = moments;

export interface FinishedSweep extends Plan {
  readonly unit: string;
  /** Of each case. `null` if the measured thing did not end. */
  readonly samples: readonly (readonly (number | null)[])[];
}

/** The command line cannot load code on demand, and has already run the experiment of a chart. */
export function allPainters(sweep: FinishedSweep | null): Painters {
  const painters = new Map<FigurePicture, Paintable>(PICTURE_NAMES.map((name) => [name, PICTURES[name]]));
  if (sweep) painters.set('chart', { paint: chartPainter(sweep), styles: CHART_STYLES });
  return Object.assign(painters, { wording, narrator: Narrator, verdictAt, answerOf, paintReadouts });
}

function chartPainter(sweep: FinishedSweep): Painter {
  const factor = sweep.unit === 'ms' ? 1000 : 1;
  const cases = sweep.samples.map((samples) => ({
    ...EMPTY,
    values: Float64Array.from(samples, (value) => (value ?? NEVER) * factor).sort(),
  }));
  return () => chartPainting({ plan: sweep, cases, progress: 1 });
}

/** Throws an error whose message is for the user. Views other than the stage have no painters, and use only the names and labels. */
export function plannedFigure(
  session: SessionView,
  fields: Readonly<Record<string, string>>,
  painters: Painters | null,
): PlannedFigure {
  const { stated, damaged } = readScene(new Map(Object.entries(fields)), session.scenario().names);
  if (damaged.length > 0) throw new Error(damaged.map(invalidField).join(' '));
  if (stated.puzzleName && !session.scenario().fork)
    throw new Error('This text only names its puzzle. To draw it, use the puzzle’s link or its file.');
  const scene = withDefaults({
    narration: 'auto',
    ...stated,
    atUs: session.atUs(),
    view: painters ? 'stage' : 'workbench',
    controls: 'none',
  });
  const plan = planFigure(
    session,
    scene,
    painters ?? Object.assign(new Map(), { wording, narrator: Narrator }),
    {
      presets: scene.cases ? systemPresets() : [],
    },
  );
  if (plan.errors.length > 0) throw new Error(plan.errors.join(' '));
  if (plan.tables.length > 0) throw new Error(`“${plan.tables[0]}” is a table. Use --view reads instead.`);
  return { plan, scene };
}

/** What `stage/state/view-model.ts` builds for a paused stage. */
export function toldMoment(session: SessionView, scene: Scene, ui: Ui): ToldMoment {
  const logCount = STAGE_COLUMNS + 2;
  const frame = session.frame(scene.logFrom ?? 0, logCount + 1);
  const builder = new NarrationBuilder(() => Narrator);
  let narration = builder.build(session, frame, '');
  while (narration.isReading) narration = builder.build(session, frame, '');
  if (scene.isRecap) narration = moments.pausedNarration(session, null);
  return {
    frame,
    ui: { ...ui, logCount, logFrom: scene.logFrom ?? firstIndexAtEnd(frame, logCount) },
    narration: hasOwnNarration(scene) ? ownNarration(narration, frame, session.scenario(), scene) : narration,
    violation: moments.latestViolation(session, frame),
  };
}
