// The picture `cluster`.

import type { SessionView } from '../../../base/engine/engine.ts';
import { hasSteps } from '../../../base/engine/scenario.ts';
import { linksOf, namesOf } from '../../../diagrams/annotations/targets.ts';
import { STEP_ARROWS, spokenRounds } from '../../../diagrams/appearance/arrows.ts';
import { clusterHeight, needsFullWidth } from '../../../diagrams/appearance/cluster-layout.ts';
import { CLUSTER_LAYERS, EXTRA_LAYERS, layerSpotlight } from '../../../diagrams/appearance/layers.ts';
import { type IsSubject, withoutStrayHeartbeats } from '../../../diagrams/appearance/stray-heartbeats.ts';
import { isHidden, type Styled } from '../../../diagrams/appearance.ts';
import type { StopChanges } from '../../../diagrams/changes/compare.ts';
import { clusterMarks } from '../../../diagrams/changes/marks.ts';
import { clusterDiagram, crowdedLabels, layoutOf } from '../../../diagrams/cluster/cluster.ts';
import { centredIn, centreOf } from '../../../diagrams/cluster/layout.ts';
import { alikeOf, summarizeBySide } from '../../../diagrams/large-clusters.ts';
import type { Spotlight } from '../../../diagrams/spotlight.ts';
import styles from '../../../diagrams/style/cluster-layers.css?inline';
import regionStyles from '../../../diagrams/style/regions.css?inline';
import { lostWritesIn, spokenLosses } from '../../../diagrams/trace-queries/lost-writes.ts';
import { quorumsIn } from '../../../diagrams/trace-queries/quorums.ts';
import { type RoundOptions, roundsIn, sentenceTimes } from '../../../diagrams/trace-queries/rounds.ts';
import {
  messageName,
  stepArrowsIn,
  withoutDrawn,
  withoutStopped,
} from '../../../diagrams/trace-queries/step-arrows.ts';
import type { Ui } from '../../../diagrams/types.ts';
import type { Frame, Scenario } from '../../../generated/engine.ts';
import { isRead } from '../../../run/explain/operation.ts';
import { isAbout } from '../../../run/explain/topics.ts';
import { type Annotation, annotationsOf } from '../../../run/scenario/annotations.ts';
import { withSize } from '../../../stage/panels/stage/fitted-area.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { hasPlayButton } from '../state/outline.ts';
import type { DrawnServer, Painting, PaintRequest, SizedDrawing } from '../state/painters.ts';
import { FigureAnnotations } from './annotations.ts';
import { refuseTogether, requireRaft, requireServers } from './checks.ts';
import type { PictureDefinition } from './definition.ts';
import { keptFor } from './kept.ts';
import { heightForInputs, legibleHeight } from './readers-partitions.ts';

export default {
  about: 'servers, clients and messages',
  traits: { time: 'moment', isClickable: true },
  layers: CLUSTER_LAYERS,
  button: { label: 'Cluster', isCommon: true },
  styles: styles + regionStyles,
  paint,
  onStage({ viewModel, layers, panels }) {
    const { ui, frame, scenario } = viewModel;
    const past = pastOnStage(viewModel, layers)(frame);
    const spotlight = { ...ui.spotlight, ...layerSpotlight(layers, frame, scenario), ...past };
    return panels.cluster({ ...viewModel, ui: { ...ui, spotlight } });
  },
} satisfies PictureDefinition;

function paint(session: SessionView, scene: Scene, request: PaintRequest): Painting {
  const { layers, appearance, range } = request;
  const scenario = session.scenario();
  requireServers('cluster', scenario, { appearance });
  if (layers.includes('quorums')) requireRaft('quorums', scenario);
  refuseTogether(layers, 'quorums', 'voters');
  const pastAt = pastOf(session, layers, { appearance }, range.fromUs);
  const stepArrowsAt =
    appearance.layers.includes(STEP_ARROWS) &&
    stepArrowsIn(session, { appearance }, { startUs: range.fromUs, stopsAtAll: scene.stops === 'all' });
  const notes = new FigureAnnotations(session, scenario, request);
  const restsUs = [
    ...sentenceTimes(scenario),
    ...annotationsOf(scenario).map(({ fromUs }) => fromUs),
    range.toUs,
  ];
  return {
    isUpright: true,
    leastWidth: leastWidthOf(scenario, { appearance }),
    ...(!needsFullWidth({ appearance }) && { column: 'main' }),
    draw(ui, width, whole, room) {
      const isStill = ui.isStill || !hasPlayButton(scene);
      const isAtRest = isStill || restsUs.includes(whole.atUs);
      const isSubject = heartbeatSubjects(ui, scene, notes.shownIn(whole));
      const past = pastAt(whole, { includesFlights: isAtRest, isSubject });
      // A selected message is shown by itself.
      const stepArrows =
        stepArrowsAt &&
        ui.selection?.type !== 'message' &&
        stepArrowsAt(whole, linksOf(notes.shownIn(whole)));
      const namesAll = stepArrowsAt || (isStill && hasSteps(scenario));
      const spotlight: Spotlight = {
        ...layerSpotlight(layers, whole, scenario),
        ...past,
        // Without its label, a commit would look like one of the hidden heartbeats.
        messageName: (one) =>
          namesAll || (one.commit && isHidden(ui, 'heartbeats')) ? messageName(one, { appearance }) : '',
        ...(stepArrows && { rounds: stepArrows }),
      };
      // The sentence's spotlight must not change the height.
      const steady = (height: number) =>
        withSize({ ...ui, isStill, spotlight, annotations: undefined }, 'cluster', { width, height });
      const planned =
        room.height ??
        heightForInputs(scene, room.frame, steady(clusterHeight(room.frame, steady(0), room.partitions)));
      const {
        annotations,
        height: added,
        spoken,
      } = notes.inCluster(whole, steady(planned), room, ui.isStill);
      const height = (room.height ?? legibleHeight(whole, steady(planned))) + added;
      const shown = { ...steady(height), annotations, spotlight: { ...ui.spotlight, ...spotlight } };
      let frame = isAtRest ? withoutStrayHeartbeats(whole, isSubject) : whole;
      // A step's result says who was left out, so the fading crosses add nothing.
      if (isAtRest && hasSteps(scenario) && ui.selection?.type !== 'message') frame = { ...frame, lost: [] };
      // Arrows have their own crosses, and at rest they stand for the messages in flight.
      if (past.rounds) frame = { ...whole, lost: [], messages: isAtRest ? [] : whole.messages };
      if (stepArrows) frame = withoutDrawn(whole, stepArrows);
      const changes = request.changesAt?.(withBadRead(whole));
      return {
        ...markedCluster(
          withBadRead(frame),
          changes,
          shown,
          request,
          notes.shownIn(whole),
          hasSteps(scenario),
        ),
        height,
        servers: drawnServers(frame, shown),
        flaws: () => crowdedLabels(withBadRead(frame), shown),
        annotations: spoken,
      };
    },
  };
}

/** What this adds or leaves out has no say in a storyboard's grid, which published pages rely on. */
function markedCluster(
  frame: Frame,
  changes: StopChanges | undefined,
  plain: Ui,
  request: PaintRequest,
  notes: readonly Annotation[],
  isInSteps: boolean,
): Omit<SizedDrawing, 'height'> {
  const { rounds: all = [], lostWrites = [], quorums } = plain.spotlight ?? {};
  const rounds = request.layers.includes('arrows') ? all : withoutStopped(all, frame, linksOf(notes));
  const spotlight: Spotlight = {
    ...plain.spotlight,
    rounds,
    hasValuesOnArrows: true,
    stuck: changes?.stuck,
    countedEntry: changes?.otherCase && EXTRA_LAYERS.value?.countedInOtherCase(frame, changes.otherCase),
    absent: request.stills && isInSteps ? unusedClients(frame, notes) : [],
  };
  function withMarks(signs: Spotlight['signs']) {
    const signed = { ...spotlight, signs };
    const marks = changes && clusterMarks(changes.marked, frame, { ...plain, spotlight: signed });
    return { marks, ui: { ...plain, spotlight: { ...signed, plates: marks?.servers ?? [] } } };
  }
  let chosen = withMarks(changes?.signs);
  // The reason for a refusal says more than a sign that would take its room.
  if (changes?.signs.size && rounds.some(({ kind }) => kind === 'refused')) {
    const unsigned = withMarks(undefined);
    if (crowdedLabels(frame, unsigned.ui) < crowdedLabels(frame, chosen.ui)) chosen = unsigned;
  }
  const { marks, ui } = chosen;
  const facts = [
    ...spokenRounds(rounds, ui),
    ...spokenLosses(lostWrites, ui),
    ...(quorums && EXTRA_LAYERS.value ? EXTRA_LAYERS.value.spokenQuorums(quorums, ui) : []),
  ];
  return {
    svg: clusterDiagram(frame, ui, () => {}, marks?.backdrop),
    shown: { frame, ui },
    changes,
    ...(facts.length > 0 && { description: facts.join('; ') }),
  };
}

/** The clients that have done nothing so far, and that no note, partition or cut names. */
function unusedClients({ clients, groups, cuts }: Frame, notes: readonly Annotation[]): string[] {
  const named = [
    ...notes.flatMap(({ target }) => namesOf(target)),
    ...(groups ?? []).flat(),
    ...cuts.flatMap(({ from, to }) => [from, to]),
  ];
  return clients
    .filter(({ id, current, last }) => !current && !last && !named.includes(id))
    .map(({ id }) => id);
}

/** A read can violate linearizability although the engine does not flag it, as after a write that is applied twice. */
function withBadRead(frame: Frame): Frame {
  const { linearizable } = frame;
  if (linearizable.verdict !== 'no') return frame;
  const returned = frame.clients.filter(({ last }) => last?.returnedUs === linearizable.atUs);
  const read = returned.length === 1 ? returned[0]?.last : null;
  if (read?.outcome !== 'ok' || read.stale || !isRead(read.operation)) return frame;
  const last = { ...read, stale: true };
  return { ...frame, clients: frame.clients.map((one) => (one.last === read ? { ...one, last } : one)) };
}

/** A figure is about the heartbeats on the links that it points at, or about all if its words mention them. */
function heartbeatSubjects(
  { spotlight, selection }: Ui,
  { caption, alt }: Scene,
  notes: readonly Annotation[],
): IsSubject {
  const words = [
    caption,
    alt,
    ...notes.filter(({ target }) => target.kind !== 'link').map(({ text }) => text),
  ];
  if (
    selection?.type === 'message' ||
    spotlight?.hasHeartbeats ||
    isAbout('heartbeats', { text: words.join() })
  )
    return () => true;
  const links = [...(spotlight?.links ?? []), ...linksOf(notes)];
  return ({ from, to }) => links.some((link) => link.from === from && link.to === to);
}

/** Three servers fit into a narrow panel, unless something stands beside or between them. */
function leastWidthOf({ servers }: Scenario, ui: Styled): number {
  const hasArrows = ui.appearance?.layers.some(({ drawsArrows }) => drawsArrows);
  const isPlain = servers <= 3 && !hasArrows && isHidden(ui, 'clients') && !needsFullWidth(ui);
  return isPlain ? 200 : 300;
}

const pastOnStage = keptFor((session, layers: readonly string[], { ui }) =>
  pastOf(session, layers, { appearance: ui.appearance }, 0),
);

/** Reads from the trace what these layers need beyond a frame. */
function pastOf(
  session: SessionView,
  layers: readonly string[],
  ui: Styled,
  startUs: number,
): (frame: Frame, options?: RoundOptions) => Spotlight {
  const rounds = layers.includes('arrows') && roundsIn(session, ui, startUs);
  const quorums = layers.includes('quorums') && quorumsIn(session);
  const lostWrites = !isHidden(ui, 'clients') && lostWritesIn(session);
  return (frame, options) => ({
    ...(lostWrites && { lostWrites: lostWrites(frame) }),
    ...(rounds && { rounds: rounds(frame, options) }),
    ...(quorums && { quorums: quorums(frame) }),
  });
}

/** A circle that stands for many servers is left out. */
function drawnServers(frame: Frame, ui: Ui): DrawnServer[] {
  const layout = layoutOf(frame, ui);
  const { zoom, left, top } = centredIn(ui.size.cluster, layout.size);
  const single = summarizeBySide(frame, ui).servers.filter((server) => alikeOf(server).length === 1);
  return single.map(({ id }) => {
    const { x, y } = centreOf(id, layout);
    return { id, x: left + zoom * x, y: top + zoom * y, radius: zoom * layout.r };
  });
}
