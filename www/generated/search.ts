// Generated from the Rust types by `cargo test -p raft-own`. Do not edit.

/** A run that does harm. */
export type FoundRun = {
/** The scenario's text. */
text: string,
/** What the run does, such as `ElectionSafety is violated`. */
harm: string,
/** The property that the harm is about. */
property: string,
/** The number of commands, or of the commands that were added to a scenario to break it. */
commands: number,
/** Whether it is proven that no run with fewer commands does this harm, within the bounds of the search. */
fewest: boolean, };

/** How far a search is. */
export type SearchReport = {
/** How many random scenarios it has tried. */
worlds: number,
/** Whether it has tried everything, or has found something and then nothing better for about a second. */
done: boolean,
/** The run with the fewest commands so far. The rest can be luck, such as a server that times out at the right moment. */
best: FoundRun | null,
/** The shortest run in which nothing is luck, once it is known. */
plain: FoundRun | null, };
