// Which page an address shows. The parameters never change, because links contain them.

import { withoutEnding } from '../scene/query-ending.ts';

/** The pages beside the playground, and the parameter that opens each of them. If an address has several, the first one counts. */
const PARAMETERS = {
  break: 'break',
  experiments: 'experiments',
  write: 'own',
  judge: 'run',
  editor: 'editor',
  puzzles: 'puzzles',
  homework: 'homework',
} as const;

/** The pages that have an element of their own. The lessons are in the element of `play`. */
export type PageName = 'play' | keyof typeof PARAMETERS;

export const query = (): URLSearchParams =>
  new URLSearchParams(location.hash ? location.search : withoutEnding(location.search.slice(1)));

/** Whether the page is in a frame on another website. */
export const isFrame = (): boolean => query().has('embed');

/** Whether the address asks for the list of lessons. On the website, that is the page *Learn*. */
export const asksForLessons = (): boolean =>
  query().get('lesson') === '' || /[?&/]dialog=lessons\b/.test(location.search + location.hash);

/** The page that the address shows. */
export function addressedPage(): PageName {
  if (query().get('puzzle') === '') return 'puzzles';
  const names = Object.keys(PARAMETERS) as (keyof typeof PARAMETERS)[];
  return names.find((name) => query().has(PARAMETERS[name])) ?? 'play';
}
