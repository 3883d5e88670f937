// The pictures of a lesson's screen.

import '../../../diagrams/appearance/all-layers.ts';
import type { TemplateResult } from 'lit-html';
import { appearanceOf } from '../../../diagrams/appearance/build.ts';
import { isPictureName, layersAfter, type Picture, traitsOf } from '../../../diagrams/show.ts';
import type { Spotlight } from '../../../diagrams/spotlight.ts';
import type { Size, Ui } from '../../../diagrams/types.ts';
import { zoomOf } from '../../../stage/panels/stage/picture.ts';
import { LOADERS } from '../../figures/pictures/load.ts';
import { chosenPictures, TALL } from '../../figures/pictures/on-stage.ts';
import { clusterUnderRaft } from './beside-raft.ts';
import { choosingInPicture, chosenInPicture, hasOptions } from './options.ts';
import { supposedViewModel } from './supposed-run.ts';
import type { LessonView } from './view.ts';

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
  const underRaft = () => clusterUnderRaft(view.viewModel, zoomOf(viewModel.ui.size.cluster, state));
  return chosenPictures(view, pictures, {
    // The reader's commands take effect in the cluster.
    needsCluster: hasSpareRoom || phase === 'own',
    isCramped,
    follow: screen.follow,
    underRaft: screen.isBesideRaft && phase === 'text' ? underRaft : undefined,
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
  const hasFinePrint = traitsOf(second).hasFinePrint;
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
