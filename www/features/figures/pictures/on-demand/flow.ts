// The picture `flow`: one row for each round of the clip.

import { html, type TemplateResult } from 'lit-html';
import type { SessionView } from '../../../../base/engine/engine.ts';
import { hasSteps, startUsOf, timedSettings } from '../../../../base/engine/scenario.ts';
import { type Sliced, simulate } from '../../../../base/engine/sliced.ts';
import { belongsInCluster, belongsInLogs } from '../../../../diagrams/annotations/targets.ts';
import { isHidden, labelOf, nameOf } from '../../../../diagrams/appearance.ts';
import { shownOp } from '../../../../diagrams/cluster/client.ts';
import { flowDiagram } from '../../../../diagrams/flow/flow.ts';
import { flowLayout } from '../../../../diagrams/flow/layout.ts';
import { placeNote } from '../../../../diagrams/flow/notes.ts';
import { type FlowLine, isUnderWay } from '../../../../diagrams/flow/types.ts';
import { heartbeatsText, withOperation } from '../../../../diagrams/flow/words.ts';
import styles from '../../../../diagrams/style/flow.css?inline';
import { firstSeqAt, MAX_EVENTS } from '../../../../diagrams/trace-queries/excerpt.ts';
import { wholeFlow } from '../../../../diagrams/trace-queries/flow/live.ts';
import { FlowReader } from '../../../../diagrams/trace-queries/flow/reader.ts';
import { hasJustLeft } from '../../../../diagrams/transmission.ts';
import type { Frame, Scenario } from '../../../../generated/engine.ts';
import { duration } from '../../../../run/explain/format.ts';
import { type Annotation, annotationsAt, annotationsOf } from '../../../../run/scenario/annotations.ts';
import { fittedArea } from '../../../../stage/panels/stage/fitted-area.ts';
import type { Scene } from '../../../../stage/scene/scene.ts';
import { statedPictures } from '../../state/outline.ts';
import type { Painting, PaintRequest } from '../../state/painters.ts';
import { needsRaftText } from '../checks.ts';
import type { PictureDefinition, StageRequest } from '../definition.ts';
import { isWanted, requireFlow } from '../flow-lines.ts';

export default {
  about: 'the message flow of the clip: one row for each round, with its answers and its result',
  traits: { time: 'clip' },
  layers: {},
  button: { label: 'Flow', isCommon: true, needsRaft: true },
  styles,
  paint,
  onStage,
} satisfies PictureDefinition;

/** A longer picture would be several screens high. */
const MOST_LINES = 140;
/** A lesson shows the latest lines, because its picture does not scroll by itself. */
const LINES_IN_LESSON = 9;

function* paint(session: SessionView, scene: Scene, request: PaintRequest): Sliced<Painting> {
  const { range, stills = [], stillBefore } = request;
  const scenario = session.scenario();
  requireFlow('flow', scenario, request);

  yield* simulate(session, range.fromUs);
  const limitSeq = firstSeqAt(session, range.fromUs) + MAX_EVENTS;
  yield* simulate(session, range.toUs, () => session.eventCount() > limitSeq);
  const endSeq = firstSeqAt(session, range.toUs + 1);
  // The events at the instant of `start` end the step before it.
  const isStart = range.fromUs > 0 && range.fromUs === startUsOf(scenario);
  const reader = new FlowReader(session, range.fromUs + Number(isStart));
  const stops = [stillBefore?.seq ?? 0, ...stills.map(({ seq }) => seq)];
  const notes = annotationsOf(scenario).filter((note) => isForFlow(note, scene, request));
  function* readUpTo(seq: number): Sliced<void> {
    while (reader.readChunk(Math.min(seq, limitSeq))) yield reader.seq / endSeq;
  }
  for (const seq of [...stops, endSeq]) {
    const fromSeq = reader.seq;
    for (const { target, fromUs } of notes) {
      const noteSeq = firstSeqAt(session, fromUs + 1);
      if (target.kind !== 'link' || noteSeq <= fromSeq || noteSeq > seq) continue;
      yield* readUpTo(noteSeq);
      reader.showLatest(target, fromSeq);
    }
    yield* readUpTo(seq);
    reader.rows.divide();
  }
  const read = endSeq > limitSeq ? wholeRounds(reader.rows.lines) : reader.rows.lines;
  const all = read.filter(
    (line) => isWanted(line, request) && !(hasSteps(scenario) && disablesRules(line, scenario)),
  );

  /** A still shows what has changed since the one before it. What leaves as a step ends belongs to the next step. */
  function linesAt({ seq, atUs }: Frame): FlowLine[] {
    const isStill = stills.length > 0;
    const fromSeq = stops.findLast((stop) => stop < seq) ?? 0;
    return all.filter((line) => {
      if (line.type !== 'round') return !isStill || (line.seq >= fromSeq && line.seq < seq);
      const isUntouched = line.marks.every(
        ({ request }) => (request.holds[0] ?? request.endSeq) >= (isStill ? seq : endSeq),
      );
      if (hasSteps(scenario) && isUntouched && hasJustLeft(line.first, isStill ? atUs : range.toUs))
        return false;
      return !isStill || (line.changedSeq >= fromSeq && line.seq < seq);
    });
  }

  return {
    ...(statedPictures(scene).length === 1 && { atUs: range.toUs }),
    isUpright: true,
    describesItself: true,
    draw({ appearance, isStill }, width, frame) {
      const ui = { appearance };
      const lines = linesAt(frame);
      let foot = hasSteps(scenario) ? '' : heartbeatsText(ui, frame);
      if (lines.length === 0) foot = labelOf(ui, 'no messages to show');
      const isCut = frame.seq > (lines[MOST_LINES]?.seq ?? limitSeq);
      if (isCut) foot = labelOf(ui, 'further messages omitted');
      const view = { ui, layout: flowLayout(reader.rows, ui, width), seq: frame.seq, seenSeq: frame.seq };
      const drawn = lines.slice(0, MOST_LINES);
      const current = stills.length > 0 ? annotationsAt(notes, frame.atUs) : notes;
      const placed = current.map((note) => placeNote(note, drawn, view, frame.atUs));
      const cutAt = duration(lines[MOST_LINES]?.atUs ?? reader.atUs);
      const warning = isCut
        ? labelOf(ui, 'Cut off at #. Use “clip” for the rest.', cutAt)
        : stuckText(frame, request);
      const { description, ...drawing } = flowDiagram(drawn, view, foot, placed, warning);
      // A file has one description for all its pictures.
      return isStill ? { ...drawing, description } : drawing;
    },
  };
}

/** Drops the rounds that were under way where the reading stopped, because their messages would seem never to arrive. */
function wholeRounds(lines: readonly FlowLine[]): readonly FlowLine[] {
  // Above the last fold or band, a round that still waits is really stuck.
  const from = lines.findLastIndex(({ type }) => type === 'fold' || type === 'band');
  const open = lines.findIndex((line, i) => i > from && line.type === 'round' && isUnderWay(line));
  const whole = lines.slice(0, open < 0 ? undefined : open);
  return whole.slice(0, whole.findLastIndex((line) => line.type !== 'round' || line.kind !== 'request') + 1);
}

/** The flow draws the notes of its clip that neither a cluster nor the logs draw. */
function isForFlow(note: Annotation, scene: Scene, request: PaintRequest): boolean {
  const { range, hasCluster } = request;
  if (hasCluster || note.fromUs > range.toUs || note.untilUs <= range.fromUs) return false;
  const hasLogs = statedPictures(scene).some((name) => name === 'logs' || name === 'terms');
  return belongsInCluster(note, request) && !(hasLogs && belongsInLogs(note, request, false));
}

/** A missing answer has no row. Without a cluster, nothing else would show that a client still waits. */
function stuckText(frame: Frame, request: PaintRequest): string {
  if (request.hasCluster) return '';
  const stuck = request.changesAt?.(frame)?.stuck.filter((id) => !isHidden(request, id)) ?? [];
  return frame.clients
    .filter(({ id }) => stuck.includes(id))
    .map((client) =>
      withOperation(
        request,
        labelOf(request, '# gets no answer', nameOf(request, client.id)),
        shownOp(client)?.operation,
      ),
    )
    .join('; ');
}

/** A figure names its disabled rules itself, or in the label of a case. */
function disablesRules(line: FlowLine, scenario: Scenario): boolean {
  if (line.type !== 'band' || line.events[0]?.type !== 'SettingChanged') return false;
  const changes = timedSettings(scenario).filter(({ atUs }) => atUs === line.atUs);
  return changes.every(({ setting }) => setting.name === 'rule' && setting.value === 'off');
}

function onStage({ viewModel }: StageRequest): TemplateResult {
  const { frame, scenario, ui } = viewModel;
  if (scenario.protocol !== 'raft') return html`<p class="soft">${needsRaftText('flow')}</p>`;
  const { rows } = viewModel.query((session) => wholeFlow(session, viewModel));
  const lines = rows.lines.filter(({ seq }) => seq < frame.seq).slice(-LINES_IN_LESSON);
  return fittedArea('Message flow', ui, (width) => {
    const view = { ui, layout: flowLayout(rows, ui, width), seq: frame.seq, seenSeq: frame.seq };
    return flowDiagram(lines, view, heartbeatsText(ui, frame));
  });
}
