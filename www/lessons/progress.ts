// The reader's progress in the lessons, and the commands that control a lesson.

import type { LogCell } from '../generated/engine.ts';
import type { Lesson } from './lesson.ts';

export interface LessonProgress {
  /** The names of the lessons that the reader has completed. */
  readonly completed: readonly string[];
  /** The name of the lesson that the reader opened last. */
  readonly name: string | null;
  readonly lesson: Lesson | null;
  /** The current step, from 0. */
  readonly step: number;
  /** The current screen of the step, from 0. At the end of the lesson, it is one more than the last. */
  readonly screen: number;
  /** The simulated time that the screen describes. */
  readonly atUs: number;
  /** The end of the part that the stage plays slowly; `null` while there is none. */
  readonly slowUntilUs: number | null;
  /** Whether the page confirms the task of the previous step, before the first screen of this one. */
  readonly isJustDone: boolean;
  /** The entries that servers have removed on the way to this step. */
  readonly removed: readonly (Pick<LogCell, 'index' | 'term' | 'text'> & { readonly server: string })[];
  /** Counts the requests to move the focus to the lesson's large button. */
  readonly focusRequests: number;
  /** The scenario's caption at the start of the step. A caption is shown only if it is newer. */
  readonly captionAtStart: string | null;
  /** Whether the page still runs the lesson's scenario. The reader can open another one. */
  readonly isOriginalRun: boolean;
  /** Whether the reader has changed the run since the step began. */
  readonly isChanged: boolean;
  /** Whether the run skips ahead, as fast as possible, until the condition of the step holds. */
  readonly isSearching: boolean;
  /** The commands that help with the current task, for the cluster as it is. */
  readonly offered: readonly OfferedCommand[];
  /** The latest error message. */
  readonly error: string | null;
}

/** A command that a task shows as a button. */
export interface OfferedCommand {
  readonly label: string;
  /** As in a scenario, but without a time. Several commands have a line each. */
  readonly line: string;
  /** If the lesson's run is replayed with this command: the time at which it is given. `null` for a command at the playhead. */
  readonly replayFromUs: number | null;
}

export type LessonCommand =
  | { readonly type: 'open'; readonly name: string }
  | { readonly type: 'press'; readonly offered: OfferedCommand }
  | { readonly type: 'goTo'; readonly step: number }
  /** `again` returns to the current screen, without the reader's changes. `help` does the task for the reader. */
  | { readonly type: 'next' | 'back' | 'again' | 'help' | 'focus' | 'leave' };
