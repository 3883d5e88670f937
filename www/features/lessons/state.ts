// What lessons keep in the page's state, and the actions that change it.

import type { Store } from '../../stage/controller/store.ts';
import type { PageProps } from '../../stage/panels/card.ts';
import { isFigure, type ModeOf, modeOf, NO_FIGURE, NO_PUZZLE, type Scene } from '../../stage/scene/scene.ts';
import type { Action, Report } from '../../stage/state/actions.ts';
import type { State } from '../../stage/state/state.ts';
import type { FeatureChanges } from '../../stage/state/update.ts';
import { UNSELECTED } from '../../stage/state/update-scene.ts';
import type { AskAction } from '../ask/state/state.ts';
import type { LessonCommand, LessonProgress } from './progress.ts';

export interface StateWithLesson extends State {
  /** The reader's progress; `null` until the lessons have loaded. */
  readonly lessonProgress: LessonProgress | null;
}

export const INITIAL_LESSON: Omit<StateWithLesson, keyof State> = { lessonProgress: null };

export type LessonAction = { readonly type: 'lessonCommanded'; readonly command: LessonCommand };

export type LessonReport = {
  readonly type: 'lessonProgressChanged';
  readonly progress: LessonProgress;
  readonly mode: ModeOf<'lesson'> | null;
};

export type LessonProps = PageProps<StateWithLesson, LessonAction>;
export type LessonStore = Store<StateWithLesson, LessonAction | AskAction, LessonReport>;

export function updateLesson(
  state: StateWithLesson,
  action: Action | Report | LessonAction | LessonReport,
): FeatureChanges<StateWithLesson> | undefined {
  const { scene } = state;
  switch (action.type) {
    case 'lessonCommanded': {
      // The logs return to what the text is about.
      const changes = { ...afterCommand(state, action.command), ...(!isFigure(scene) && { logFrom: null }) };
      return { scene: changes, site: null, problem: null, playback: 'rests' };
    }
    case 'lessonProgressChanged': {
      const { progress, mode } = action;
      return { lessonProgress: progress, scene: mode?.type === scene.mode.type ? { mode } : {} };
    }
    default:
      return undefined;
  }
}

/** A lesson opens on the stage, unless an embedding page has chosen a view. There, moving on closes menus, because they cover the picture. */
function afterCommand(state: State, command: LessonCommand): Partial<Scene> {
  const { view } = state.scene;
  if (command.type !== 'open') return UNSELECTED;
  return {
    ...UNSELECTED,
    mode: modeOf('lesson', { name: command.name }),
    view: state.isEmbedded && view !== 'workbench' ? view : 'stage',
    ...NO_FIGURE,
    ...NO_PUZZLE,
    overlay: null,
    drawer: 'none',
  };
}
