// The keys of a lesson.

import { screenOf } from '../../stage/scene/screen.ts';
import { hasDialog } from '../../stage/state/slots.ts';
import type { State } from '../../stage/state/state.ts';
import { isTimeHeld, lessonPhase, optionWithNumber } from './phase.ts';
import type { LessonCommand } from './progress.ts';
import type { LessonAction, StateWithLesson } from './state.ts';

export const inLesson = ({ scene }: State, command: LessonCommand): LessonAction | null =>
  scene.mode.type !== 'lesson' ? null : { type: 'lessonCommanded', command };

/** On the stage, the keys that move through a story move through a lesson. */
function commandOf(key: string, state: StateWithLesson): LessonCommand | null {
  const { offered = [], lesson } = state.lessonProgress ?? {};
  const phase = lessonPhase(state);
  switch (key) {
    case 'ArrowRight': {
      // The arrow only points at the answer to a question, so that nobody answers it by accident.
      const asks = phase === 'end' || (phase === 'task' && offered.length > 0);
      return { type: asks ? 'focus' : 'next' };
    }
    case 'ArrowLeft':
      return { type: 'back' };
    case ' ':
    case 'k':
      return isTimeHeld(state) ? { type: 'next' } : null;
    case 'Home':
      return { type: 'goTo', step: 0 };
    case 'End':
      return { type: 'goTo', step: (lesson?.steps.length ?? 1) - 1 };
    default:
      return null;
  }
}

/** `undefined` leaves the key its usual meaning, and `null` takes that away. */
export function lessonKey(key: string, state: StateWithLesson): LessonAction | null | undefined {
  const option = /^[1-9]$/.test(key) ? optionWithNumber(state, Number(key)) : undefined;
  if (option !== undefined) return inLesson(state, { type: 'choose', option });
  const command = screenOf(state).layout === 'lesson' ? commandOf(key, state) : null;
  if (command) return hasDialog(state) ? null : inLesson(state, command);
  return undefined;
}
