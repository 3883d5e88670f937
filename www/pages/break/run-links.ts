// The addresses at which the playground opens a run.

import { immediateLink, type LinkEngine } from '../../scenario/links.ts';

export interface RunLinks {
  readonly play: string;
  readonly edit: string;
}

export function linksTo(engine: LinkEngine, text: string): RunLinks {
  return {
    play: `./#${immediateLink(engine, text, { view: 'stage' })}`,
    edit: `./?editor&steps#${immediateLink(engine, text)}`,
  };
}
