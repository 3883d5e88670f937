// Decides whether the stage calls the servers and clients by their author's names.

import { Lazy } from '../../base/engine/lazy.ts';
import { serverNames } from '../../base/engine/scenario.ts';
import type { Styled } from '../../diagrams/appearance.ts';
import { textWidth } from '../../diagrams/text-size.ts';
import type { Scenario } from '../../generated/engine.ts';
import { isPuzzle, screenOf } from '../scene/screen.ts';
import { slots } from './slots.ts';
import type { State } from './state.ts';

/** The layouts that make room for long names. */
const APPEARANCE = new Lazy(() => import('../../diagrams/appearance/build.ts'));

/** Parts of the stage are renamed twice. An invisible word joiner keeps a second server that is called S1 from becoming the first. */
const unmistakable = (name: string): string => name.replace(/\b[SC](?=\d)/g, '$&\u2060');

export function shownNames(state: State, scenario: Scenario): Pick<Styled, 'names' | 'appearance'> {
  const { mode } = state.scene;
  const given = Object.entries((mode.type === 'play' && mode.clientNames) || {});
  const clients = given.filter(
    ([id]) => id.startsWith('C') || scenario.regions.some(({ name }) => name === id),
  );
  // A puzzle, or an answer of *Ask the logs*, calls the servers what its task or question calls them, however long that is.
  const hasOwnWords = (mode.type === 'play' && mode.question !== null) || isPuzzle(state);
  const servers = new Map(serverNames(scenario));
  for (const [id, name] of given) if (hasOwnWords && id.startsWith('S')) servers.set(id, unmistakable(name));
  if (servers.size + clients.length === 0 || state.scene.names) return {};
  const { layout, pace } = screenOf(state);
  const areShort = [...servers.values()].every((name) => textWidth(name) <= textWidth('S10'));
  const names = new Map([...servers, ...clients]);
  // A link with `view=workbench` has always shown long names too.
  if (layout === 'file' || (layout === 'stage' && (pace === 'fixed' || hasOwnWords) && !areShort)) {
    const appearance =
      slots.authored?.(state)?.plan.appearance ??
      APPEARANCE.request()?.appearanceOf({ names: Object.fromEntries(names) });
    return { names, appearance };
  }
  if (layout !== 'stage' || state.scene.pictures) return {};
  // The stage keeps its own layout, which has room for any client name, but only for short server names.
  const shown = areShort ? names : new Map(clients);
  return shown.size > 0 ? { names: shown } : {};
}
