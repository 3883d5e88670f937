// The author's notes in a figure's cluster and logs, and the room that they add.

import type { SessionView } from '../../../base/engine/engine.ts';
import { type AnnotatedRun, annotatorOf } from '../../../diagrams/annotations/annotator.ts';
import { marginsFor, NO_MARGINS, totalOf } from '../../../diagrams/annotations/cluster.ts';
import type { Margins } from '../../../diagrams/annotations/cluster-places.ts';
import { addedHeight, notedIndexes } from '../../../diagrams/annotations/logs.ts';
import { annotatedPeriods, notesIn } from '../../../diagrams/annotations/periods.ts';
import { spokenAnnotation } from '../../../diagrams/annotations/spoken.ts';
import { belongsInCluster, belongsInLogs } from '../../../diagrams/annotations/targets.ts';
import { summarizeBySide } from '../../../diagrams/large-clusters.ts';
import { lastIndexOf, STAGE_COLUMNS } from '../../../diagrams/logs/layout.ts';
import { memo } from '../../../diagrams/memo.ts';
import type { Annotator, Ui } from '../../../diagrams/types.ts';
import type { Frame, Scenario } from '../../../generated/engine.ts';
import { type Annotation, annotationsAt } from '../../../run/scenario/annotations.ts';
import { withSize } from '../../../stage/panels/stage/fitted-area.ts';
import type { FigureRoom, PaintRequest } from '../state/painters.ts';
import type { LogChanges } from './logs-changes.ts';

export interface PictureAnnotations {
  readonly annotations: Annotator | undefined;
  /** What they add to the picture. It is the same at every moment. */
  readonly height: number;
  readonly spoken: readonly string[];
}

const NONE: PictureAnnotations = { annotations: undefined, height: 0, spoken: [] };
/** Above the cluster, and again below it. A note that is farther away is better off in the key. */
const WIDEST_MARGIN = 76;

const plannedMargins = memo<Margins>();

export class FigureAnnotations {
  readonly #session: SessionView;
  readonly #request: PaintRequest;
  #run: AnnotatedRun;
  readonly #hasNotes: boolean;
  #version = '';

  constructor(session: SessionView, scenario: Scenario, request: PaintRequest) {
    this.#session = session;
    this.#request = request;
    this.#run = annotatedPeriods(scenario, request.range);
    this.#hasNotes = this.#run.length > 0;
  }

  shownIn(frame: Frame): Annotation[] {
    return annotationsAt(notesIn(this.#runOf(frame)), frame.atUs);
  }

  /** A command ends the notes, and not every command leads to a new plan. */
  #runOf({ branch, version }: Frame): AnnotatedRun {
    if (!this.#hasNotes || this.#version === `${branch} ${version}`) return this.#run;
    this.#version = `${branch} ${version}`;
    const run = annotatedPeriods(this.#session.scenario(), this.#request.range);
    // The places of the notes are remembered for this object.
    if (JSON.stringify(run) !== JSON.stringify(this.#run)) this.#run = run;
    return this.#run;
  }

  /** `ui` has the size of the cluster without notes. */
  inCluster(frame: Frame, ui: Ui, room: FigureRoom, isFile = false): PictureAnnotations {
    const { run, runs } = this.#runsFor(frame, room, isFile);
    if (run.length + runs.length === 0) return NONE;
    const notes = this.shownIn(frame).filter((note) => belongsInCluster(note, ui));
    const spoken = notes.map((note) => spokenAnnotation(note, ui));
    if (room.height !== undefined) return { annotations: annotatorOf(run), height: 0, spoken };
    const margins = plannedMargins(runs, [ui.size.cluster.width, ui.isStill], () =>
      marginsOf(runs, room.frame, ui),
    );
    return { annotations: annotatorOf(run, { margins }), height: totalOf(margins), spoken };
  }

  inLogs(frame: Frame, ui: Ui, room: FigureRoom, width: number): PictureAnnotations {
    const { run, runs } = this.#runsFor(frame, room, ui.isStill);
    if (run.length + runs.length === 0) return NONE;
    const { hasCluster } = this.#request;
    const annotations = annotatorOf(run, { runs });
    const unlimited = withSize({ ...ui, annotations }, 'logs', { width, height: Infinity });
    const drawn = summarizeBySide(room.frame, unlimited);
    const notes = this.shownIn(frame).filter((note) => belongsInLogs(note, ui, hasCluster));
    return {
      annotations,
      height: addedHeight(annotations.inLogs(drawn, unlimited, hasCluster), drawn),
      spoken: notes.map((note) => spokenAnnotation(note, ui)),
    };
  }

  /** The notes to draw, and those that get room. A file with one panel needs none for other moments. */
  #runsFor(frame: Frame, room: FigureRoom, isFile = false) {
    if (!isFile || this.#request.stills || this.#request.caseLabels)
      return { run: this.#runOf(frame), runs: room.annotations };
    const run = annotatedPeriods(this.#session.scenario(), { fromUs: frame.atUs, toUs: frame.atUs });
    return { run, runs: run.length > 0 ? [run] : [] };
  }
}

/** A frame has only the end of long logs. Returns a function that gives it the earlier entries that have notes or changes instead. */
export function notedEntriesIn(
  session: SessionView,
  notes: FigureAnnotations,
  changes: LogChanges,
  stills: readonly Frame[] = [],
): (frame: Frame) => Frame {
  function fetched(frame: Frame): Frame {
    const first = Math.min(...notedIndexes(notes.shownIn(frame), frame), ...(changes.get(frame.atUs) ?? []));
    if (first > lastIndexOf(frame) - STAGE_COLUMNS) return frame;
    const playheadUs = session.atUs();
    if (playheadUs === frame.atUs) return session.frame(first, STAGE_COLUMNS);
    session.seek(frame.atUs);
    const earlier = session.frame(first, STAGE_COLUMNS);
    session.seek(playheadUs);
    return earlier;
  }
  const ofStills = new Map(stills.map((frame) => [frame, fetched(frame)]));
  return (frame) => ofStills.get(frame) ?? fetched(frame);
}

function marginsOf(runs: readonly AnnotatedRun[], frame: Frame, ui: Ui): Margins {
  const margins = { ...NO_MARGINS };
  for (const run of runs)
    for (const { groups, notes } of run) {
      const own = notes.filter((note) => belongsInCluster(note, ui));
      const needed = marginsFor(
        own,
        { ...frame, groups },
        { ...ui, annotations: annotatorOf(run) },
        WIDEST_MARGIN,
      );
      for (const side of ['top', 'bottom', 'key'] as const)
        margins[side] = Math.max(margins[side], needed[side]);
    }
  return margins;
}
