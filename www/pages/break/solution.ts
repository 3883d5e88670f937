// What a challenge asks for: the run to find, its start and its commands.

import type { FoundRun } from './search.ts';

/** The run that the reader looks for: without luck if there is one, because luck cannot be repeated by hand. */
export function solutionOf({
  best,
  plain,
}: Readonly<Record<'best' | 'plain', FoundRun | null>>): FoundRun | null {
  const run = plain ?? best;
  const canBeSeen = run?.harm === 'violation'; // the playground shows only violations of properties
  return run !== null && run.commands > 0 && canBeSeen ? run : null;
}

/** The commands of a run, without those that only explain or end it. */
export const commandsOf = (text: string): readonly string[] => text.match(/^@\S+ +(?!end$|say ).+$/gm) ?? [];

/** The same cluster before anybody does anything. */
export const startOf = (text: string): string => text.replace(/^(?:@|expect |title ).*\n?/gm, '');
