// The pictures that a scene or a lesson's screen chooses: the cluster, another picture, or both side by side.

import { html, nothing, type TemplateResult } from 'lit-html';
import { classes } from '../../../diagrams/selectable.ts';
import { layersAfter, PICTURE_NAMES, type Picture, type PictureName } from '../../../diagrams/show.ts';
import type { PageProps } from '../../../stage/panels/card.ts';
import { openCard, withPart } from '../../../stage/panels/on-demand.ts';
import { viewSlots } from '../../../stage/panels/slots.ts';
import { stagePicture } from '../../../stage/panels/stage/picture.ts';
import { drawerOf } from '../../../stage/scene/screen.ts';
import { chosenSheet } from '../../../stage/style/sheets.ts';
import { addPictureStyles } from '../view/styles.ts';
import type { StageRequest } from './definition.ts';
import { LOADERS } from './load.ts';
import styles from './on-stage.css?inline';

chosenSheet.replaceSync(styles);

/** An upright page of this height has room for the cluster above the space-time diagram, and keeps room for options. */
export const TALL = 720;

interface Options {
  readonly needsCluster?: boolean;
  /** Whether the cluster gives way to another picture. */
  readonly isCramped?: boolean;
  /** The operation or time range to draw, unless the scene names an operation. */
  readonly follow?: StageRequest['follow'];
  /** Draws the same run under Raft. It applies if the cluster is the only picture. */
  readonly underRaft?: (() => unknown) | undefined;
}

/** Draws the pictures that a `show` names. There is room for one besides the cluster. */
export function chosenPictures(
  props: PageProps,
  pictures: readonly Picture[],
  { needsCluster = false, isCramped = false, follow = null, underRaft }: Options = {},
): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { scene } = state;
  const request: Omit<StageRequest, 'layers'> = {
    viewModel,
    dispatch,
    hasCluster: pictures.includes('cluster') && !isCramped,
    isPlaying: scene.playing,
    isLesson: scene.mode.type === 'lesson',
    follow: typeof scene.messagesOf === 'number' ? { seq: scene.messagesOf } : (scene.follow ?? follow),
    panels: {
      cluster: (shown) => stagePicture({ ...props, viewModel: shown }, { hasLogs: false, card: nothing }),
      reads: () => html`${viewSlots.trials?.latencies(props)}`,
    },
  };
  const draw = (name: PictureName) =>
    withPart(LOADERS[name], (picture) => {
      addPictureStyles(picture);
      return picture.onStage({ ...request, layers: layersAfter(name, pictures) });
    });
  // The space-time diagram has ids that a page can have only once, so it is either here or in the drawer.
  const inDrawer = drawerOf(state) === 'space-time' ? 'space-time' : null;
  const other = PICTURE_NAMES.findLast(
    (name) => name !== 'cluster' && name !== inDrawer && pictures.includes(name),
  );
  const hasMenu = scene.selection !== null || state.site !== null; // menus open in the cluster
  const hasCluster = request.hasCluster || needsCluster || hasMenu || !other;
  const isCompared = underRaft !== undefined && !other;
  const title = (text: string) => (isCompared ? html`<p class="lesson-case">${text}</p>` : nothing);
  const { width, height } = state.page;
  const look = classes(
    'lesson-scene',
    height > width && 'upright',
    height >= TALL && 'tall',
    hasCluster && 'with-cluster',
  );
  return html`<div class=${look}>
    ${hasCluster ? html`<div class="lesson-cluster">${title('Two-phase commit')}${draw('cluster')}</div>` : nothing}
    ${isCompared ? html`<div class="lesson-cluster under-raft">${title('Raft')}${underRaft()}</div>` : nothing}
    ${openCard(props)}
    ${other ? html`<div class="lesson-picture">${draw(other)}</div>` : nothing}
  </div>`;
}
