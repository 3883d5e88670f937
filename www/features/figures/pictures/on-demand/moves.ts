// The picture `moves`: the moves of the clip with their outcomes, and with the layer `messages` their rounds.

import { html, type TemplateResult } from 'lit-html';
import type { SessionView } from '../../../../base/engine/engine.ts';
import { type Sliced, simulate } from '../../../../base/engine/sliced.ts';
import type { Styled } from '../../../../diagrams/appearance.ts';
import { flowLayout } from '../../../../diagrams/flow/layout.ts';
import type { FlowView } from '../../../../diagrams/flow/round.ts';
import type { FlowLine } from '../../../../diagrams/flow/types.ts';
import { placeHeading } from '../../../../diagrams/moves/heading.ts';
import { excerptOf, movesDiagram, wholeHeight } from '../../../../diagrams/moves/picture.ts';
import { linesByMove, type MoveContent } from '../../../../diagrams/moves/rounds.ts';
import type { ListedMove } from '../../../../diagrams/moves/types.ts';
import flowStyles from '../../../../diagrams/style/flow.css?inline';
import moveStyles from '../../../../diagrams/style/moves.css?inline';
import { firstSeqAt, MAX_EVENTS } from '../../../../diagrams/trace-queries/excerpt.ts';
import { wholeFlow } from '../../../../diagrams/trace-queries/flow/live.ts';
import { FlowReader } from '../../../../diagrams/trace-queries/flow/reader.ts';
import type { Frame } from '../../../../generated/engine.ts';
import { MoveList } from '../../../../stage/moves/list/move-list.ts';
import { length, phrase } from '../../../../stage/moves/list/phrases.ts';
import { movesOf } from '../../../../stage/moves/run-moves.ts';
import { fittedArea } from '../../../../stage/panels/stage/fitted-area.ts';
import type { Scene } from '../../../../stage/scene/scene.ts';
import { statedPictures } from '../../state/outline.ts';
import type { Painting, PaintRequest } from '../../state/painters.ts';
import { needsRaftText } from '../checks.ts';
import type { PictureDefinition, StageRequest } from '../definition.ts';
import { isWanted, requireFlow } from '../flow-lines.ts';

export default {
  about: 'the numbered moves of a run with times or with Move by move, each with its outcome',
  traits: { time: 'clip' },
  layers: { messages: { label: 'Messages', about: 'the rounds of the message flow, below their moves' } },
  button: null,
  styles: flowStyles + moveStyles,
  paint,
  onStage,
} satisfies PictureDefinition;

/** In a `replay` or a lesson, the list shares a laptop's window with the cluster and its controls. */
const COMPACT_HEIGHT = 245;
/** A reader adds moves, which must not push the buttons away. */
const PLAYABLE_HEIGHT = 100;
/** An image of the stage should fit a screen. */
const IMAGE_HEIGHT = 720;
/** As high as the longest picture `flow`. */
const MOST_HEIGHT = 5000;
/** An outcome can have a line more on its way than at its end. */
const SPARE_HEIGHT = 17;

function* paint(session: SessionView, scene: Scene, request: PaintRequest): Sliced<Painting> {
  const { range, layers, stills = [] } = request;
  const scenario = session.scenario();
  requireFlow('moves', scenario, request);
  yield* simulate(session, range.fromUs);
  const limitSeq = firstSeqAt(session, range.fromUs) + MAX_EVENTS;
  yield* simulate(session, range.toUs, () => session.eventCount() > limitSeq);
  const readUs = Math.min(range.toUs, (session.events(limitSeq, 1)[0]?.atUs ?? Infinity) - 1);
  const endSeq = firstSeqAt(session, readUs + 1);
  const reader = new FlowReader(session, range.fromUs);
  while (reader.readChunk(endSeq, movesOf(scenario).moves)) yield reader.seq / endSeq;
  const lines = layers.includes('messages')
    ? reader.rows.lines.filter((line) => isWanted(line, request))
    : [];
  const list = new MoveList(reader.journal, scenario, undefined, { labels: scene.labels });
  const last = list.numberAt(readUs);
  let first = list.numberAt(range.fromUs);
  // A brief figure needs the room for the moves that its clip is about.
  if (scene.isBrief && first < last && movesOf(scenario).moves[first - 1]?.atUs !== range.fromUs) first += 1;
  const atEnd = list.seenUntil(readUs).slice(first, last + 1);
  const cut = readUs < range.toUs && atEnd.pop();
  if (cut) {
    const clause = phrase('the list ends at #, because the run is too long', length(readUs));
    atEnd.push({ ...cut, outcome: [...cut.outcome, { clause, tone: 'warning' }] });
  }

  return {
    ...(statedPictures(scene).length === 1 && { atUs: range.toUs }),
    ...(scene.isRecap && { column: 'main' }),
    isUpright: true,
    describesItself: true,
    draw({ appearance, isStill }, width, frame) {
      const view = viewOf(reader, { appearance }, width, frame);
      const atUs = Math.min(frame.atUs, readUs);
      const current = Math.max(first, list.numberAt(atUs));
      const moves = atUs === readUs ? atEnd : list.seenUntil(atUs).slice(first, last + 1);
      const contents = contentsOf(
        moves,
        lines.filter(({ seq }) => seq < frame.seq),
        view,
      );
      if (isStill) {
        // A panel of a storyboard has only its own move.
        const shown = contents.slice(stills.length > 0 ? current - first : 0, current - first + 1);
        const most = scene.isRecap ? IMAGE_HEIGHT : MOST_HEIGHT;
        return movesDiagram(excerptOf(shown, shown.length - 1, view.layout, most), view, null);
      }
      const needed = wholeHeight(contentsOf(atEnd, lines, view), view.layout) + SPARE_HEIGHT;
      let height = Math.min(needed, scene.isRecap ? COMPACT_HEIGHT : MOST_HEIGHT);
      if (scene.isPlayable) height = PLAYABLE_HEIGHT;
      const excerpt = excerptOf(contents, current - first, view.layout, height);
      return { height, svg: movesDiagram(excerpt, view, list.numberAt(atUs), height).svg };
    },
  };
}

const viewOf = ({ rows }: FlowReader, ui: Styled, width: number, { seq }: Frame): FlowView => ({
  ui,
  layout: flowLayout(rows, ui, width),
  seq,
  seenSeq: seq,
});

function contentsOf(
  moves: readonly ListedMove[],
  lines: readonly FlowLine[],
  { ui, layout }: FlowView,
): MoveContent[] {
  const groups = linesByMove(moves, lines);
  return moves.map((move, i) => ({ heading: placeHeading(move, ui, layout.width), lines: groups[i] ?? [] }));
}

function onStage({ viewModel, layers }: StageRequest): TemplateResult {
  const { frame, scenario, ui } = viewModel;
  if (scenario.protocol !== 'raft') return html`<p class="soft">${needsRaftText('moves')}</p>`;
  const reader = viewModel.query((session) => wholeFlow(session, viewModel, movesOf(scenario).moves));
  const moves = new MoveList(reader.journal, scenario)
    .seenUntil(frame.atUs)
    .filter(({ atUs }) => atUs <= frame.atUs);
  const lines = layers.includes('messages') ? reader.rows.lines.filter(({ seq }) => seq < frame.seq) : [];
  return fittedArea('Moves', ui, (width) => {
    const view = viewOf(reader, ui, width, frame);
    const excerpt = excerptOf(contentsOf(moves, lines, view), moves.length - 1, view.layout, COMPACT_HEIGHT);
    return movesDiagram(excerpt, view, null);
  });
}
