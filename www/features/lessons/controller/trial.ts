// Finds out whether an option of a question is right: runs a copy of the moment, and checks the option's condition at its end.

import { stateWithMessages } from '../../../base/engine/cluster-state.ts';
import { openSession } from '../../../base/engine/engine.ts';
import type { LessonProgress } from '../progress.ts';
import type { QuestionOption } from '../question.ts';
import { nextCheckUs } from './checks.ts';
import { withCommands, withoutFuture } from './original-run.ts';
import { StepEvents } from './step-events.ts';

/** The lesson's own run, as a scenario, and the time at which it asks a question. */
export interface AskedAt {
  readonly text: string;
  readonly atUs: number;
}

export interface OptionTrial {
  /** The run, as a scenario. */
  readonly text: string;
  readonly endUs: number;
  readonly isRight: boolean;
  /** The entries that servers have removed on the way. */
  readonly removed: LessonProgress['removed'];
}

/** The run of an option. Its commands take the place of everything that the lesson's scenario does later. */
function scenarioOf({ tried }: QuestionOption, { text, atUs }: AskedAt): string {
  if (tried.length === 0) return text;
  const nextMillisecondUs = Math.floor(atUs / 1000 + 1) * 1000;
  return tried.reduce(
    (run, one) => withCommands(run, one.atUs ?? nextMillisecondUs, one.lines),
    withoutFuture(text, atUs),
  );
}

export function runTrial(option: QuestionOption, asked: AskedAt): OptionTrial {
  const { until, condition } = option;
  const text = scenarioOf(option, asked);
  const session = openSession(text);
  try {
    session.seek(asked.atUs);
    const events = new StepEvents({ atUs: asked.atUs, frame: stateWithMessages(session), text });
    if (until !== null)
      do session.seek(nextCheckUs(session.atUs()));
      while (!events.holds(session, until) && !session.isOver());
    const isRight = events.holds(session, condition);
    return { text, endUs: session.atUs(), isRight, removed: events.removed(session) };
  } finally {
    session.free();
  }
}
