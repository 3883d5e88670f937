// Generated from the types of raft-lab by `npm run generate`. Do not edit.

/** Who votes, what went wrong until now, and what helps. */
export type DiagnosisFrame = {
/** Who votes: `3 voters, 2 needed; 1 may fail`. */
voters: string,
/** What else an operator should know, in sentences: the causes of violations, refused orders, and what was too long to try. */
remarks: Array<string>,
/** What went wrong: first what still does, then the longest. */
troubles: Array<TroubleFrame>,
/** What helps, each tried in a run of its own. The smallest change comes first. */
remedies: Array<RemedyFrame>,
/** The longest time in µs from the loss of a leader until the next one committed something. */
longestChangeUs: number | null, };

/** A setting or an action that helps. */
export type RemedyFrame = {
/** Commands as in a scenario, without a time. */
commands: string,
/** When to give them: `from the start`. A line of the scenario stands between backticks. */
when: string,
/** The scenario with them, if they would have helped earlier. `None` for an action that helps now. */
scenario: string | null,
/** What happens with it. */
result: string,
/** What it can destroy or cost. */
risk: string | null, };

/** Something that went wrong. */
export type TroubleFrame = {
/** What happened and when. */
effect: string,
/** Which lines are the cause. They stand between backticks. Empty if the text has steps, and none is named. */
cause: string,
/** How they act, if the events show that. */
mechanism: string | null,
/** The scenario without these lines. `None` if no line is named. */
without: string | null,
/** How many lines are named. */
lines: number,
/** When it happened first. */
firstUs: number,
/** Whether it lasts. */
lasts: boolean, };
