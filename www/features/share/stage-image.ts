// The image of a run at the playhead: the stage's pictures above its sentence.

import { hasWindow, type Picture } from '../../diagrams/show.ts';
import { roundAt, timeOfRound } from '../../stage/panels/flow/cards.ts';
import { figureTextOf } from '../../stage/scene/figure-link.ts';
import { type StatedScene, writeScene } from '../../stage/scene/scene.ts';
import { hasPlacement, namesForFigure } from '../../stage/state/regions.ts';
import { slots } from '../../stage/state/slots.ts';
import { stagePanelOf } from '../../stage/state/state.ts';
import { type FigureRequest, figureFile, momentSvg } from '../figures/export/figure-files.ts';
import { IMAGE_WIDTHS } from '../figures/export/story.ts';
import { withText } from '../figures/export/svg-text.ts';
import { type PlayedRead, shownRead } from '../reads/sequences.ts';
import { withoutEnd } from './recap.ts';
import type { ShareProps } from './state.ts';
import type { ImageColumn } from './story.ts';

/** The tables of reads and costs are HTML, so an exported SVG cannot include them. */
const TABLES: readonly Picture[] = ['reads', 'costs'];

/** The words of `show` for what is on the screen. */
function picturesOnStage({ state, viewModel }: ShareProps): readonly Picture[] {
  const { view } = state.scene;
  if (stagePanelOf(state) === 'reads')
    return hasPlacement(state, viewModel) ? ['cluster', 'map', 'placement'] : ['cluster', 'compare'];
  if (view === 'cluster' || view === 'logs' || view === 'space-time') return [view];
  const chosen = (state.scene.pictures ?? slots.guide?.shownPictures(state))?.filter(
    (word) => !TABLES.includes(word),
  );
  if (chosen?.length) return chosen;
  const hasValues = viewModel.frame.clients.some(({ last }) => last);
  const cluster: Picture[] = viewModel.ui.regions ? ['cluster', 'map'] : ['cluster'];
  return hasValues ? [...cluster, 'values', 'logs'] : [...cluster, 'logs'];
}

/** The fields that draw the open sequence diagram of a round or an operation. */
function openSequence({ state: { scene }, viewModel }: ShareProps): StatedScene {
  const first = typeof scene.messagesOf === 'number' ? viewModel.trace.event(scene.messagesOf) : null;
  if (first === null) return {};
  const round = scene.selection?.type === 'round' && roundAt(viewModel, first.seq);
  if (round) return { pictures: ['sequence'], clip: timeOfRound(round) };
  const { ops } = viewModel.query((session) => session.lanes(first.atUs, first.atUs));
  const op = ops.find(({ seq }) => seq === first.seq);
  return op ? { pictures: ['sequence'], clip: null, follow: { client: op.client, nth: op.nth } } : {};
}

/** A read of *Compare reads* happens only in a copy of the run, so the image shows that copy. */
async function readImage(
  { text, follow, sequence: { fromUs, toUs } }: PlayedRead,
  stage: StatedScene,
  look: Pick<FigureRequest, 'width' | 'theme' | 'signal'>,
): Promise<string> {
  const clip = fromUs < toUs ? { fromUs, toUs } : null;
  const scene: StatedScene = {
    ...stage,
    mode: { type: 'figure', read: {} },
    pictures: ['sequence'],
    narration: 'none',
    follow,
    clip,
    atUs: toUs,
  };
  const carriedText = figureTextOf(text, writeScene(scene));
  const file = await figureFile(text, scene, {
    ...look,
    format: 'svg',
    atUs: toUs,
    carriedText,
    report() {},
  });
  return file.text();
}

interface StageImageRequest {
  readonly column: ImageColumn;
  readonly theme: 'light' | 'dark';
  readonly signal: AbortSignal;
  /** The moves and the analysis, if the sender wants them. */
  readonly parts: readonly Picture[];
  /** The fields of their question and its answer. */
  readonly answer: StatedScene;
}

/** An SVG document, which the editor can open again. */
export async function stageImage(
  props: ShareProps,
  { column, theme, signal, parts, answer }: StageImageRequest,
): Promise<string> {
  const { state, viewModel } = props;
  const pictures = picturesOnStage(props).concat(parts);
  const { mode, atUs, logFrom, window } = state.scene;
  const scene: StatedScene = {
    mode: { type: 'figure', read: 'read' in mode ? mode.read : {} },
    pictures,
    clip: pictures.some(hasWindow) ? window : null,
    ...(parts.includes('moves') && { isRecap: true, clip: { fromUs: 0, toUs: Math.max(1, atUs) } }),
    names: namesForFigure(state, viewModel),
    atUs,
    logFrom,
    ...answer,
    ...openSequence(props),
  };
  const look = { width: IMAGE_WIDTHS[column], theme, signal };
  const read = viewModel.query((session) => shownRead(session, state));
  if (read) return readImage(read, scene, look);
  const isPastEnd = atUs > (viewModel.frame.scenarioEndUs ?? Infinity);
  const text = isPastEnd ? withoutEnd(viewModel.text) : viewModel.text;
  const moment = answer.narration === 'none' ? { ...viewModel, narration: null } : viewModel;
  const svg = await momentSvg(text, scene, moment, look);
  return withText(svg, figureTextOf(text, writeScene(scene)));
}
