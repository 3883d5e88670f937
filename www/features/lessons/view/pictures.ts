// The pictures that a lesson's screen or a scene chooses: the cluster, another picture, or both side by side.

import { drawerOf } from '../../../stage/scene/screen.ts';
import '../../../diagrams/appearance/all-layers.ts';
import { html, nothing, type TemplateResult } from 'lit-html';
import { appearanceOf } from '../../../diagrams/appearance/build.ts';
import { classes } from '../../../diagrams/selectable.ts';
import {
  isPictureName,
  PICTURE_NAMES,
  type Picture,
  type PictureName,
  traitsOf,
} from '../../../diagrams/show.ts';
import type { Spotlight } from '../../../diagrams/spotlight.ts';
import type { Size, Ui } from '../../../diagrams/types.ts';
import type { PageProps } from '../../../stage/panels/card.ts';
import { openCard, PARTS, withPart } from '../../../stage/panels/on-demand.ts';
import { stagePicture, zoomOf } from '../../../stage/panels/stage/picture.ts';
import type { StageRequest } from '../../figures/pictures/definition.ts';
import { LOADERS } from '../../figures/pictures/load.ts';
import { layersAfter } from '../../figures/state/painters.ts';
import { addPictureStyles } from '../../figures/view/styles.ts';
import { clusterUnderRaft } from './beside-raft.ts';
import { choosingInPicture, chosenInPicture, hasOptions } from './options.ts';
import { supposedViewModel } from './supposed-run.ts';
import type { LessonView } from './view.ts';

/** An upright page of this height has room for the cluster above the space-time diagram, and keeps room for options. */
const TALL = 720;
/** An upright page of this height has room for two pictures above the options of a question. */
const TALL_WITH_OPTIONS = 640;

/** The least page with room for a picture with fine print beside the cluster, and below it. */
const ROOMY = { width: 900, height: 560, uprightHeight: 900 };

export function lessonPictures(lesson: LessonView): TemplateResult {
  const { screen, state, phase } = lesson;
  const supposed = phase === 'text' && state.scene.selection === null ? screen.supposed : null;
  const viewModel = supposed ? supposedViewModel(supposed, lesson.viewModel, state) : lesson.viewModel;
  requestPictures(lesson);
  const view = {
    ...lesson,
    // Cards and commands belong to the lesson's own run.
    dispatch: supposed ? () => {} : choosingInPicture(lesson),
    viewModel: {
      ...viewModel,
      ui: {
        ...viewModel.ui,
        appearance: appearanceFor(lesson),
        spotlight: {
          ...(viewModel.inspection?.spotlight ?? spotlightOf(lesson)),
          keepsOrder: true,
          hasPageCache: true,
          hasAllKeys: true,
          keptLines: ['values', 'leases'].filter((layer) => showsLayer(lesson, layer)).length,
        },
      },
    },
  };
  const { width, height } = state.page;
  // On a small phone, the options of a question leave room for only one picture.
  const isCramped = height > width && height < TALL_WITH_OPTIONS && hasOptions(lesson);
  const pictures = state.scene.pictures ?? fitting(screen.pictures, state.page, isCramped);
  const hasSpareRoom = height > width && height >= TALL && pictures.includes('space-time');
  return chosenPictures(view, pictures, {
    // The reader's commands take effect in the cluster.
    needsCluster: hasSpareRoom || phase === 'own',
    isCramped,
    follow: screen.follow,
    isBesideRaft: screen.isBesideRaft && phase === 'text',
  });
}

/** On a small page, the second picture gives way if it is the cluster, or if either has fine print. */
function fitting(
  pictures: readonly Picture[],
  { width, height }: Size,
  isCramped: boolean,
): readonly Picture[] {
  const hasRoom =
    height > width ? height >= ROOMY.uprightHeight : width >= ROOMY.width && height >= ROOMY.height;
  const [, second] = pictures.filter(isPictureName);
  if (hasRoom || !second) return pictures;
  const layers = layersAfter('cluster', pictures);
  const hasFinePrint = traitsOf(second).hasFinePrint || layers.includes('disks');
  // Questions about values are answered in the cluster.
  const needsValues = isCramped && layers.includes('values');
  return second === 'cluster' || hasFinePrint || needsValues
    ? pictures.slice(0, pictures.indexOf(second))
    : pictures;
}

/** Whether any screen of the lesson has this layer in its cluster. */
const showsLayer = ({ lesson }: LessonView, layer: string): boolean =>
  lesson.steps.some(({ screens, question }) =>
    [...screens, ...(question?.options.map(({ explanation }) => explanation) ?? [])].some(({ pictures }) =>
      layersAfter('cluster', pictures).some((one) => one === layer),
    ),
  );

/** The next screen should not have to wait for a download. */
function requestPictures({ lesson }: LessonView): void {
  for (const { screens } of lesson.steps)
    for (const { pictures } of screens)
      for (const word of pictures) if (isPictureName(word)) LOADERS[word].request();
}

/** A screen that hides nothing and has none of a figure's layers looks like the stage. */
function appearanceFor({ screen, phase, viewModel }: LessonView): Ui['appearance'] {
  const appearance = appearanceOf({
    // The reader's own run may involve any server or client.
    hide: phase === 'own' ? screen.hidden.filter((word) => !/^[SC]\d/.test(word)) : screen.hidden,
    show: layersAfter('cluster', screen.pictures),
    regions: viewModel.scenario.regions,
  });
  return appearance.hidden.length + appearance.layers.length > 0 ? appearance : undefined;
}

interface Options {
  readonly needsCluster?: boolean;
  /** Whether the cluster gives way to another picture. */
  readonly isCramped?: boolean;
  /** It applies unless the scene names an operation. */
  readonly follow?: StageRequest['follow'];
  /** It applies if the cluster is the only picture. */
  readonly isBesideRaft?: boolean;
}

/** Draws the pictures that a `show` names. There is room for one besides the cluster. */
export function chosenPictures(
  props: PageProps,
  pictures: readonly Picture[],
  { needsCluster = false, isCramped = false, follow = null, isBesideRaft = false }: Options = {},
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
      reads: () => withPart(PARTS.reads, ({ reads }) => reads(viewModel, state, dispatch)),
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
  const isCompared = isBesideRaft && !other;
  const title = (text: string) => (isCompared ? html`<p class="lesson-case">${text}</p>` : nothing);
  const underRaft = () => clusterUnderRaft(viewModel, zoomOf(viewModel.ui.size.cluster, state));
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
