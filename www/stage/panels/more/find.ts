// Searches everything that a screen offers.

import type { Protocol } from '../../../generated/engine.ts';
import { isAvailable } from '../../../run/scenario/vocabulary.ts';
import { COMMAND_ITEMS } from './commands.ts';
import type { Findable } from './findable.ts';
import { MOVE_ITEMS } from './moves.ts';
import { PAGE_ITEMS } from './page.ts';
import { ControlSearch } from './search.ts';
import { SETTING_ITEMS } from './settings.ts';

/** An embed or a single view has only the controls. The page's own stage also has the moves and the parts of the page. */
export const ITEMS = {
  controls: [...COMMAND_ITEMS, ...SETTING_ITEMS],
  stage: [...COMMAND_ITEMS, ...PAGE_ITEMS, ...SETTING_ITEMS, ...MOVE_ITEMS],
};

const searches = new Map<string, ControlSearch>();

/** The best first. */
export function find(query: string, among: keyof typeof ITEMS, protocol: Protocol): Findable[] {
  const key = `${among} ${protocol}`;
  const search =
    searches.get(key) ??
    new ControlSearch(
      ITEMS[among].filter((item) => isAvailable({ protocol: item.protocol ?? '' }, protocol)),
    );
  searches.set(key, search);
  return search.find(query);
}
