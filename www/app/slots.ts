// Fills the slots of the stage with the features.

import { Lazy, whenIdle } from '../base/engine/lazy.ts';
import { ASK_THE_LOGS, backToQuestion } from '../features/ask/state/state.ts';
import { LESSON_GUIDE, openLesson } from '../features/lessons/guide.ts';
import { PUZZLE_VIEWS } from '../features/puzzles/view/stage-code.ts';
import { READ_TRIALS, READ_VIEWS } from '../features/reads/trials.ts';
import { sharedAnswer } from '../features/share/answer-slot.ts';
import { styled } from '../stage/panels/on-demand.ts';
import { viewSlots } from '../stage/panels/slots.ts';
import { forStage, slots } from '../stage/state/slots.ts';
import type { AppAction, AppState } from './state.ts';

export const DIALOGS = styled(() => import('./overlays.ts'));

// In an element, the state that a slot gets is an `AppState`. A still picture has only the stage's fields, so these allow for `undefined`.
slots.authored = ({ figure }: AppState) => figure;
slots.guide = LESSON_GUIDE;
slots.task = ({ puzzle }: AppState) => puzzle;
slots.trials = READ_TRIALS;
slots.hasOwnDialog = ({ sharing }: AppState) => Boolean(sharing);
slots.regions = () => viewSlots.regions.request() ?? undefined;
slots.exits.share = forStage<AppAction>({ type: 'shareRequested' });
slots.exits.askLogs = forStage(ASK_THE_LOGS);
slots.exits.backToQuestion = (state: AppState) => forStage(backToQuestion(state));
slots.exits.compareReads = (wish) => forStage<AppAction>({ type: 'readWished', wish });
slots.exits.openLesson = (name) => openLesson(name).map(forStage);

viewSlots.dialogs = DIALOGS;
viewSlots.pictures = styled(() => import('../features/figures/pictures/on-stage.ts'));
viewSlots.textEditor = new Lazy(() => import('./text-editor/editor.ts'));
viewSlots.search = new Lazy(() => import('./find.ts'));
viewSlots.task = PUZZLE_VIEWS;
viewSlots.regions = styled(() => {
  // Whoever has regions is likely to ask for their numbers next.
  void whenIdle().then(() => viewSlots.placement.request());
  return import('../features/regions/views.ts');
});
viewSlots.placement = styled(() => import('../features/placement/views.ts'));
viewSlots.trials = READ_VIEWS;
viewSlots.aboveStage = sharedAnswer;
viewSlots.nextChapter = ({ eveningPlace }: AppState) => eveningPlace;
