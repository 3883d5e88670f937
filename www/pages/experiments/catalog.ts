// The built-in experiments: the files in `scenarios/experiments/`, where `order` lists them.

import order from '../../../scenarios/experiments/order?raw';
import { introduction } from './text.ts';

export interface BuiltIn {
  /** The name in the page's address. */
  readonly name: string;
  readonly title: string;
  readonly question: string;
  /** What to look for in the chart. */
  readonly lookFor: string;
  readonly text: string;
}

const FILES: Readonly<Record<string, string>> = import.meta.glob('../../../scenarios/experiments/*.raft', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The experiments in the order of the list. */
export const BUILT_IN: readonly BuiltIn[] = order
  .trim()
  .split('\n')
  .flatMap((line) => {
    const [, name = '', title = ''] = /^(\S+)\s+(.+)$/.exec(line) ?? [];
    const text = FILES[`../../../scenarios/experiments/${name}.raft`];
    return text === undefined ? [] : [{ name, title, ...introduction(text), text }];
  });
