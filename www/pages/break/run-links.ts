// The addresses at which the playground opens a run.

import type { Engine } from '../../engine/engine.ts';

export interface RunLinks {
  readonly play: string;
  readonly edit: string;
}

export function linksTo({ linkOf }: Pick<Engine, 'linkOf'>, text: string): RunLinks {
  const link = linkOf(text);
  return { play: `./#${link}/view=stage`, edit: `./?editor&steps#${link}` };
}
