// What the page says about a run that does harm.

import type { FoundRun, SearchReport } from './search.ts';

/** The number of commands, as `1 command`. */
export const commandCount = (commands: number): string =>
  commands === 0 ? 'bad luck is enough' : `${commands} command${commands === 1 ? '' : 's'}`;

/** What is known about the number of commands: `plain` is for the run in which nothing is luck, the others for the shortest run. */
export type Standing = 'plain' | 'searching' | 'searched';

/** How many commands the run needs, and whether there can be fewer. */
export function effort({ commands }: FoundRun, standing: Standing): string {
  if (commands === 0) return 'No command is needed: bad luck is enough.';
  if (standing === 'plain') return `${commandCount(commands)}, the fewest found without luck.`;
  return `${commandCount(commands)}, the fewest found${standing === 'searched' ? '' : ' so far'}.`;
}

/** How much the search has tried. */
export const tried = ({ worlds }: SearchReport): string =>
  `${worlds.toLocaleString('en')} random run${worlds === 1 ? '' : 's'} tried`;
