// Chooses the part of a run that the timeline in the bottom bar shows.

import { leaderWait } from '../../base/engine/settings.ts';
import { clamp, type Window } from '../../diagrams/geometry.ts';
import { commandTimes } from '../../diagrams/timeline/run.ts';
import { growingWindow, windowAround } from '../../diagrams/timeline/run-axis.ts';
import { screenOf } from '../scene/screen.ts';
import type { State } from './state.ts';
import type { ViewModel } from './view-model.ts';

/** The window has an election timeout for each so many pixels. Then an election is wide enough for its term's number. */
const TIMEOUT_WIDTH = 150;
const TIMEOUTS = [5, 10] as const;
/** At a fixed pace, a young run gets a shorter window than its timeouts ask for, but at least this one. */
const FIRST_WINDOW_US = 2_000_000;
/** A scenario with an end is shown whole if it is at most this many windows long. */
const WHOLE_WINDOWS = 3;
/** On the stage, in election timeouts: what is shown before the user's command, and a pause after which they begin something new. */
const [LEAD_IN, PAUSE] = [0.25, 4];

export interface WindowChoice {
  /** Shortly before what the user is doing. `null` if the window does not depend on that. */
  readonly focusUs: number | null;
  readonly redrawLengthUs?: number;
  windowAt(atUs: number, reachedUs: number): Window;
}

export function windowChoice(viewModel: ViewModel, state: State): WindowChoice {
  const { frame, scenario, ui } = viewModel;
  const endUs = frame.scenarioEndUs;
  // After a change to shorter timeouts, the window still shows the time before it.
  const firstTimeoutUs = leaderWait(scenario.settings).maxUs;
  const timeoutUs = Math.max(leaderWait(frame.settings).maxUs, firstTimeoutUs);
  const mostUs = Math.ceil(timeoutUs * clamp(ui.size.timeline.width / TIMEOUT_WIDTH, ...TIMEOUTS));

  if (screenOf(state).pace === 'fixed' || endUs !== null) {
    const windowAt = (atUs: number, reachedUs: number) => {
      const neededUs = Math.ceil(Math.max(1.5 * reachedUs, 1.2 * (endUs ?? 0) || FIRST_WINDOW_US));
      const showsWhole = endUs !== null && neededUs <= WHOLE_WINDOWS * mostUs;
      return windowAround(atUs, reachedUs, showsWhole ? neededUs : Math.min(mostUs, neededUs));
    };
    return { focusUs: null, windowAt };
  }

  const leadInUs = LEAD_IN * firstTimeoutUs;
  const startUs = Math.round(activityStartUs(viewModel, state, PAUSE * timeoutUs) - leadInUs);
  const focusUs = startUs > firstTimeoutUs && startUs <= frame.atUs ? startUs : 0;
  const windowAt = (atUs: number, reachedUs: number) =>
    growingWindow(atUs, reachedUs, { fromUs: focusUs, leastUs: 2 * leadInUs, mostUs });
  return { focusUs, windowAt, redrawLengthUs: Math.min(mostUs, FIRST_WINDOW_US) };
}

/** When the user's latest series of commands began. A link says where its sender's did. */
function activityStartUs(
  { scenario, reachedUs }: ViewModel,
  { written, scene }: State,
  pauseUs: number,
): number {
  const prepared = new Set(commandTimes(written.opened));
  let startUs = scene.sinceUs ?? 0;
  let lastUs = -Infinity;
  for (const atUs of commandTimes(scenario)) {
    if (prepared.has(atUs) || atUs > reachedUs) continue;
    if (atUs - lastUs > pauseUs) startUs = atUs;
    lastUs = atUs;
  }
  return startUs;
}
