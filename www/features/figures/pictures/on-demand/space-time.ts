// The picture `space-time`. In a figure, its window is the clip, or all of a short scenario. Otherwise it follows the playhead.

import { html, type TemplateResult } from 'lit-html';
import { stateWithMessages } from '../../../../base/engine/cluster-state.ts';
import type { SessionView } from '../../../../base/engine/engine.ts';
import { hasSteps } from '../../../../base/engine/scenario.ts';
import { finish, type Sliced, simulate } from '../../../../base/engine/sliced.ts';
import { isHidden } from '../../../../diagrams/appearance.ts';
import { clampWindow } from '../../../../diagrams/geometry.ts';
import { drawnCount } from '../../../../diagrams/large-clusters.ts';
import { areArrowsVisible } from '../../../../diagrams/message-rows.ts';
import { maxSpaceTimeHeight } from '../../../../diagrams/space-time/layout.ts';
import { spaceTimeDiagram } from '../../../../diagrams/space-time/space-time.ts';
import styles from '../../../../diagrams/style/space-time.css?inline';
import { isLeftOut } from '../../../../diagrams/trace-queries/choice.ts';
import { messagesOfActions } from '../../../../diagrams/trace-queries/excerpt.ts';
import { tracked } from '../../../../diagrams/trace-queries/latest.ts';
import { lostWritesIn } from '../../../../diagrams/trace-queries/lost-writes.ts';
import { filledArea } from '../../../../stage/panels/stage/fitted-area.ts';
import type { Scene } from '../../../../stage/scene/scene.ts';
import { hasPlayButton, NARROW, statedPictures } from '../../state/outline.ts';
import { authorsRange, type Painting, type PaintRequest } from '../../state/painters.ts';
import type { PictureDefinition, StageRequest } from '../definition.ts';

export default {
  about: 'the clip, or a short scenario, on a time axis',
  traits: { time: 'window' },
  layers: {},
  button: { label: 'Space-time', isCommon: true, replacesOthers: true },
  styles,
  paint,
  onStage,
} satisfies PictureDefinition;

/** Above this height, the lanes of many servers move closer together. */
const HIGHEST = 440;

function* paint(session: SessionView, scene: Scene, request: PaintRequest): Sliced<Painting> {
  const range = authorsRange(scene, request);
  const start = request.appearance.shownPart(stateWithMessages(session));
  const isShort = start.scenarioEndUs !== null && areArrowsVisible(range, NARROW, start.settings);
  const clip = scene.clip || isShort ? clampWindow(range.fromUs, range.toUs) : null;
  if (clip && scene.clip) yield* simulate(session, Math.min(clip.toUs, range.toUs));
  const leftOutUntil = tracked((known, fromUs, { atUs: toUs }) => {
    const messages = finish(messagesOfActions(session, { fromUs, toUs })).filter(isLeftOut);
    return [...known, ...messages.map(({ sent }) => sent)];
  });
  const lostWritesAt = lostWritesIn(session);
  const isInSteps = hasSteps(session.scenario());
  return {
    // At its start, the whole diagram is faint and has no labels.
    ...(clip && statedPictures(scene).length === 1 && { atUs: range.toUs }),
    draw(ui, width, frame) {
      const clients = isHidden(ui, 'clients') ? 0 : start.clients.length;
      const height = Math.min(HIGHEST, maxSpaceTimeHeight(drawnCount(start), clients));
      const window = clip ?? ui.window;
      const { fromUs, toUs } = window;
      const arrows = areArrowsVisible(window, width, frame.settings)
        ? session.arrows(fromUs, toUs)
        : new Float64Array();
      const lanes = session.lanes(fromUs, toUs);
      const marks = lanes.marks.filter(({ kind }) => kind !== 'said'); // nobody could point at them
      const sent = isInSteps ? leftOutUntil({ seq: session.eventCount(), atUs: frame.endUs }) : [];
      const leftOut = new Set(sent.map(({ seq }) => seq));
      const data = { frame, arrows, leftOut, lanes: { ...lanes, marks }, chain: new Set<number>() };
      const size = { ...ui.size, 'space-time': { width, height } };
      const isStill = ui.isStill || !hasPlayButton(scene);
      const spotlight = { ...ui.spotlight, lostWrites: lostWritesAt(frame) };
      return { height, svg: spaceTimeDiagram(data, { ...ui, window, size, isStill, spotlight }, () => {}) };
    },
  };
}

function onStage({ viewModel: { spaceTime, ui }, dispatch }: StageRequest): TemplateResult {
  const area = filledArea('space-time', ui, (zoomed) => spaceTimeDiagram(spaceTime, zoomed, dispatch));
  return html`<div class="fill" role="img" aria-label="Space-time diagram"><div class="fill" inert>${area}</div></div>`;
}
