// The reader's progress in the lessons, and the commands that control a lesson.

import type { LogCell, TimedCommand } from '../../generated/engine.ts';
import type { Lesson } from './lesson.ts';

export interface LessonResults {
  /** The names of the lessons that the reader has completed. */
  readonly completed: readonly string[];
  /** The reader's best score in each lesson with an answered question, by its name. */
  readonly scores: Readonly<Record<string, LessonScore>>;
}

export interface LessonAnswer {
  /** The IDs of the chosen options. */
  readonly chosen: readonly string[];
  readonly result: 'right' | 'wrong' | 'told';
}

export interface LessonPlace {
  /** From 0. */
  readonly step: number;
  /** Within the step, from 0. */
  readonly screen: number;
  /** When the reader got there, in Unix milliseconds. */
  readonly at: number;
  /** How often the reader has finished the lesson and begun it again. Each round has its own answers. */
  readonly round: number;
  /** The first answer to each question, by its step. */
  readonly answers: Readonly<Record<string, LessonAnswer>>;
  /** The run with the moves that completed the tasks so far, at the beginning of this step. */
  readonly solution?: LessonMoment;
  /** The run with the moves in this step's unfinished task, at the time up to which they have played. */
  readonly moves?: LessonMoment;
}

export interface LessonMoment {
  /** A scenario in canonical form. */
  readonly text: string;
  readonly atUs: number;
}

export interface LessonProgress extends LessonResults, Pick<LessonPlace, 'round' | 'answers'> {
  /** Why the browser has not stored the results. */
  readonly unsaved: string | null;
  /** The name of the lesson that the reader opened last. */
  readonly name: string | null;
  readonly lesson: Lesson | null;
  /** Whether the lesson has no text in the visitor's language. Its whole screen is then in English. */
  readonly isUntranslated: boolean;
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
  /** If so, the last command that the lesson's own run does not have. */
  readonly lastChange: TimedCommand | null;
  /** What a task says about that command. */
  readonly feedback: MoveFeedback | null;
  /** Whether the run skips ahead, as fast as possible, until the condition of the step holds. */
  readonly isSearching: boolean;
  /** Whether the lesson is on its way to the step of a link. */
  readonly isRestoring: boolean;
  /** The commands that help with the current task, for the cluster as it is. */
  readonly offered: readonly OfferedCommand[];
  /** The commands that the task lets the reader choose from. If there are any, `offered` is only a hint. */
  readonly controls: readonly OfferedCommand[];
  /** Whether the reader has asked for the next move. */
  readonly isHintShown: boolean;
  /** The options of the current question that the reader has chosen. */
  readonly chosen: readonly string[];
  /** Counts how often the reader has tried to go on without a choice, or without the move that a hint names. */
  readonly reminders: number;
  /** `null` until the reader has answered the current question, or has asked for the answer. */
  readonly verdict: QuizVerdict | null;
}

/** Before the reader has opened a lesson. */
export const NO_PROGRESS: LessonProgress = {
  completed: [],
  scores: {},
  unsaved: null,
  name: null,
  lesson: null,
  isUntranslated: false,
  round: 0,
  answers: {},
  step: 0,
  screen: 0,
  atUs: 0,
  slowUntilUs: null,
  isJustDone: false,
  removed: [],
  focusRequests: 0,
  captionAtStart: null,
  isOriginalRun: true,
  isChanged: false,
  lastChange: null,
  feedback: null,
  isSearching: false,
  isRestoring: false,
  offered: [],
  controls: [],
  isHintShown: false,
  chosen: [],
  reminders: 0,
  verdict: null,
};

export interface MoveFeedback {
  /** What has happened; `null` for a replay, which its button has named. */
  readonly result: string | null;
  /** Why the task is not done; `null` if the lesson does not say. */
  readonly reason: string | null;
}

export interface LessonScore {
  /** How many questions the reader has answered correctly, at the first attempt and without *Tell me*. */
  readonly unaided: number;
  readonly questions: number;
}

/** What the engine says about the reader's answer. */
export interface QuizVerdict {
  readonly result: 'right' | 'wrong' | 'told';
  /** The right options. */
  readonly right: readonly string[];
  /** The option that the page plays and explains now. */
  readonly about: string;
  /** The options that it explains after this one. */
  readonly ahead: readonly string[];
  /** The simulated time at which the trial of `about` ends. */
  readonly endUs: number;
}

/** A command that a task shows as a button. */
export interface OfferedCommand {
  /** Equal for repetitions of a command, also with another client or value. */
  readonly key: string;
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
  /** Chooses an option of a question, or takes the choice back. After the answer, it shows why this option is right or wrong. */
  | { readonly type: 'choose'; readonly option: string }
  /** `again` returns to the current screen, without the reader's changes. `help` does a task or answers a question for the reader. */
  | { readonly type: 'next' | 'back' | 'again' | 'help' | 'hint' | 'focus' };
