// The addresses at which the playground opens a run.

import { checkedLink, immediateLink, type LinkEngine } from '../../run/scenario/links.ts';

export interface RunLinks {
  readonly play: string;
  readonly edit: string;
}

export const editorLinkTo = (engine: LinkEngine, text: string): string =>
  `./?editor&steps#${immediateLink(engine, text)}`;

export function linksTo(engine: LinkEngine, text: string): RunLinks {
  return {
    play: `./#${checkedLink(engine, text, { view: 'stage', flow: '0' })}`,
    edit: editorLinkTo(engine, text),
  };
}
