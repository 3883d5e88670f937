// The pictures that a lesson's screen or a scene chooses: the cluster, another picture, or both side by side.

import { diagramArea } from '../../diagrams/area.ts';
import { html, nothing, type TemplateResult } from 'lit-html';
import { appearanceOf } from '../../diagrams/appearance/build.ts';
import { clamp } from '../../diagrams/geometry.ts';
import { COMMIT_INDEX, STORAGE } from '../../diagrams/logs/details.ts';
import { stageLogs } from '../../diagrams/logs/stage-logs.ts';
import { spaceTimeDiagram } from '../../diagrams/space-time/space-time.ts';
import type { Spotlight } from '../../diagrams/spotlight.ts';
import type { Size, Ui } from '../../diagrams/types.ts';
import { layersAfter, type Picture } from '../../diagrams/show.ts';
import type { PageProps } from '../card.ts';
import { openCard, PARTS, withPart } from '../on-demand.ts';
import { stagePicture } from '../stage/picture.ts';
import { costs } from '../../pictures/on-demand/costs.ts';
import { choosingInPicture, chosenInPicture, hasOptions } from './options.ts';
import type { LessonView } from './view.ts';

/** The size for which the diagrams are made. In a larger area everything in them is drawn larger. */
const DESIGN_SIZE: Size = { width: 390, height: 270 };
const LARGEST_ZOOM = 2.4;
/** An upright page of this height has room for the cluster above the space-time diagram. */
const TALL = 720;
/** An upright page of this height has room for two pictures above the options of a question. */
const TALL_WITH_OPTIONS = 640;

export function lessonPictures(lesson: LessonView): TemplateResult {
  const { screen, state, phase, viewModel } = lesson;
  const view = {
    ...lesson,
    dispatch: choosingInPicture(lesson),
    viewModel: {
      ...viewModel,
      ui: {
        ...viewModel.ui,
        appearance: appearanceFor(lesson),
        spotlight: viewModel.inspection?.spotlight ?? spotlightOf(lesson),
      },
    },
  };
  const { width, height } = state.page;
  let pictures = state.scene.pictures ?? screen.pictures;
  // On a small phone, the options of a question leave room for only one picture.
  if (height > width && height < TALL_WITH_OPTIONS && hasOptions(lesson))
    pictures = pictures.filter((one) => one !== 'cluster');
  const hasSpareRoom = height > width && height >= TALL && pictures.includes('space-time');
  // The reader's commands take effect in the cluster.
  return chosenPictures(view, pictures, hasSpareRoom || phase === 'own');
}

/** A screen that hides nothing and has none of a figure's layers looks like the stage. */
function appearanceFor({ screen, viewModel }: LessonView): Ui['appearance'] {
  const appearance = appearanceOf({
    hide: screen.hidden,
    show: layersAfter('cluster', screen.pictures),
    regions: viewModel.scenario.regions,
  });
  return appearance.hidden.length + appearance.layers.length > 0 ? appearance : undefined;
}

/** Draws the pictures that a `show` names. */
export function chosenPictures(
  { viewModel, state, dispatch }: PageProps,
  pictures: readonly Picture[],
  needsCluster = false,
): TemplateResult {
  const key = viewModel.frame.servers.flatMap((server) => server.state)[0]?.key;
  const hasValues = layersAfter('cluster', pictures).includes('values');
  const spotlight = {
    ...viewModel.ui.spotlight,
    ...(pictures.includes('leases') && { hasLeases: true }),
    ...(hasValues && key !== undefined && { key }),
  };
  const props = { state, dispatch, viewModel: { ...viewModel, ui: { ...viewModel.ui, spotlight } } };
  const other = otherPicture(props, pictures);
  const hasMenu = state.scene.selection !== null || state.site !== null; // menus open in the cluster
  const hasCluster = pictures.includes('cluster') || needsCluster || hasMenu || other === null;
  return html`<div class="lesson-scene ${state.page.height > state.page.width ? 'upright' : ''}">
    ${hasCluster ? html`<div class="lesson-cluster">${stagePicture(props, { hasLogs: false, card: nothing })}</div>` : nothing}
    ${openCard(props)}
    ${other === null ? nothing : html`<div class="lesson-picture">${other}</div>`}
  </div>`;
}

/** What the text is about. Its marks hold only at the moment that it describes. */
function spotlightOf(view: LessonView): Spotlight {
  const { screen, phase, progress } = view;
  const { mark, nextIndexOf } = screen;
  const isRead = phase === 'text' || phase === 'question' || phase === 'verdict';
  const isAsTold = isRead || (phase === 'task' && !progress.isChanged);
  return {
    ...(isAsTold && { nextIndexOf, ...(mark && { entries: mark }) }),
    ...((isRead || phase === 'done') && { removed: progress.removed }),
    ...chosenInPicture(view),
  };
}

function otherPicture(
  { viewModel, state, dispatch }: PageProps,
  pictures: readonly Picture[],
): TemplateResult | null {
  const { frame, ui, spaceTime } = viewModel;
  if (pictures.includes('reads'))
    return html`<div class="reads-card fill">${withPart(PARTS.reads, ({ reads }) => reads(viewModel, state, dispatch))}</div>`;
  if (pictures.includes('sequence'))
    return withPart(PARTS.messages, ({ sequencePicture }) => sequencePicture({ viewModel, state, dispatch }));
  if (pictures.includes('compare'))
    return withPart(PARTS.messages, ({ comparePicture }) => comparePicture(viewModel));
  if (pictures.includes('costs')) return costs(frame);
  if (pictures.includes('space-time'))
    return html`<div class="fill" role="img" aria-label="Space-time diagram"><div class="fill" inert>${diagramArea('space-time', ui, () => spaceTimeDiagram(spaceTime, zoomed('space-time', ui), dispatch))}</div></div>`;
  if (!pictures.includes('logs') && !pictures.includes('terms')) return null;
  const layers = pictures.includes('logs') ? [COMMIT_INDEX] : [];
  // As in a figure, a screen that chooses its details has to ask for the disks.
  if (pictures.includes('disks') || (pictures.includes('logs') && !ui.appearance)) layers.push(STORAGE);
  const look = {
    hasOnlyTerms: pictures.includes('terms'),
    layers,
    hasIndexes: pictures.includes('indexes'),
    isGrouped: pictures.includes('cluster'),
    hasValues: layersAfter('logs', pictures).includes('values'),
  };
  return diagramArea('logs', ui, () => stageLogs(frame, zoomed('logs', ui), look, dispatch));
}

/** Gives a diagram a smaller size than its area has. The style sheet stretches it. */
function zoomed(name: keyof Ui['size'], ui: Ui): Ui {
  const { width, height } = ui.size[name];
  const zoom = clamp(Math.min(width / DESIGN_SIZE.width, height / DESIGN_SIZE.height), 1, LARGEST_ZOOM);
  return {
    ...ui,
    size: { ...ui.size, [name]: { width: Math.round(width / zoom), height: Math.round(height / zoom) } },
  };
}
