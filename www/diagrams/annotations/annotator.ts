// Adds the notes of one run to the cluster and the logs, and remembers their places.

import type { Frame, Scenario } from '../../generated/engine.ts';
import { annotationsAt } from '../../run/scenario/annotations.ts';
import type { ClusterLayout } from '../cluster/layout.ts';
import { minStageLogsHeight } from '../logs/stage-logs.ts';
import { memo } from '../memo.ts';
import type { Annotator, Ui } from '../types.ts';
import {
  type AnnotatedCluster,
  annotateCluster,
  innerLayout,
  marginsFor,
  NO_MARGINS,
  shownInCluster,
} from './cluster.ts';
import type { Margins } from './cluster-places.ts';
import { layOutKey } from './key.ts';
import { type LogLanes, layOutLanes } from './log-lanes.ts';
import { addedHeight, annotateLogs, notedIndexes } from './logs.ts';
import { type AnnotatedPeriod, annotatedPeriods, notesIn } from './periods.ts';
import { belongsInCluster, belongsInLogs, linksOf, namesOf } from './targets.ts';

export type AnnotatedRun = readonly AnnotatedPeriod[];

/** The room that a figure has added for notes. On the stage, they take theirs from the diagrams. */
export interface AddedRoom {
  readonly margins?: Margins;
  /** The logs have room for the notes of each of these. */
  readonly runs?: readonly AnnotatedRun[];
}

/** The most that notes take above a cluster of a fixed height, and again below it. */
const MARGIN_SHARE = 0.14;

const clusters = memo<AnnotatedCluster>();
const logLanes = memo<LogLanes>();
const byLayout = new WeakMap<ClusterLayout, AnnotatedCluster>();

export function annotatorOf(run: AnnotatedRun, { margins, runs = [] }: AddedRoom = {}): Annotator {
  return {
    names: [...new Set(notesIn(run).flatMap(({ target }) => namesOf(target)))],
    indexesAt: (frame) => notedIndexes(annotationsAt(notesIn(run), frame.atUs), frame),
    linksAt: ({ atUs }) => linksOf(annotationsAt(notesIn(run), atUs)),
    layOutCluster(whole, ui) {
      const period = run.find(({ fromUs, untilUs }) => fromUs <= whole.atUs && whole.atUs < untilUs);
      const key = [
        period,
        margins,
        innerLayout(whole, ui, margins ?? NO_MARGINS),
        ui.names?.size,
        whole.cuts.length > 0,
      ];
      const cluster = clusters(run, key, () => {
        const notes = period?.notes.filter((note) => belongsInCluster(note, ui)) ?? [];
        return annotateCluster(
          notes,
          whole,
          ui,
          margins ?? marginsFor(notes, whole, ui, MARGIN_SHARE * ui.size.cluster.height),
        );
      });
      byLayout.set(cluster.layout, cluster);
      return cluster.layout;
    },
    place: (view) => shownInCluster(byLayout.get(view.layout) as AnnotatedCluster, view),
    inLogs(frame, ui, hasCluster) {
      const reserved = runs.map((one) => lanesOf(one, frame, ui, hasCluster));
      const notes = annotateLogs(lanesOf(run, frame, ui, hasCluster), reserved, frame, ui);
      if (addedHeight(notes, frame) + minStageLogsHeight(frame.servers.length) <= ui.size.logs.height)
        return notes;
      return annotateLogs(lanesOf(run, frame, ui, hasCluster, true), [], frame, ui);
    },
  };
}

/** Logs that are too low for lanes have all their notes in the key. */
function lanesOf(run: AnnotatedRun, frame: Frame, ui: Ui, hasCluster: boolean, isLow = false): LogLanes {
  const { width } = ui.size.logs;
  const servers = frame.servers.map(({ id }) => id);
  return logLanes(run, [width, servers.join(), hasCluster, isLow, ui.appearance, ui.names?.size], () => {
    const notes = notesIn(run).filter((note) => belongsInLogs(note, ui, hasCluster));
    if (!isLow) return layOutLanes(notes, servers, width, ui);
    return {
      lanes: [],
      key: layOutKey(
        notes.map((note) => ({ note })),
        width,
        ui,
      ),
    };
  });
}

const ofScenarios = memo<Annotator>();

export const stageAnnotator = (scenario: Scenario): Annotator =>
  ofScenarios(scenario, [], () => annotatorOf(annotatedPeriods(scenario)));
