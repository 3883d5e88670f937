// Translates the fields that name a pane, a tab or a dock into the drawer and *More…*. No other code reads those fields.

import { INITIAL_SCENE, type Scene, type StatedScene, withDefaults } from './scene.ts';
import { hasDrawer, hasMore, singleViewOf } from './screen.ts';

export const TRANSLATED = {
  editing: false,
  hasLanes: false,
  tab: INITIAL_SCENE.tab,
  activeView: INITIAL_SCENE.activeView,
  sheet: INITIAL_SCENE.sheet,
};

/** The tab that is open if a link has no field `drawer`. */
export function impliedDrawer(stated: StatedScene): Scene['drawer'] {
  const { view, editing, overlay, hasLanes, tab, activeView, staleReadsOf, level } = withDefaults(stated);
  if (view !== 'stage' && view !== 'workbench') return 'none';
  if (overlay === 'verdict') return 'checks';
  if (view === 'stage') return hasLanes ? 'timers' : 'none';
  const panes = [tab, activeView];
  if (editing || panes.includes('scenario')) return 'script';
  if (typeof stated.history?.evidenceOf === 'number') return 'checks';
  if (staleReadsOf !== null || panes.includes('reads')) return 'reads';
  if (activeView === 'logs' || activeView === 'space-time') return activeView;
  return level !== 'story' || panes.includes('events') ? 'events' : 'space-time';
}

export function withDrawer(stated: StatedScene, isEmbedded: boolean, isNarrow = false): StatedScene {
  const scene = withDefaults(stated);
  const hosted = { scene, isEmbedded };
  let result: StatedScene = { ...stated, ...TRANSLATED };
  if (scene.editing) result = { ...result, view: singleViewOf(hosted) ? 'scenario' : scene.view };

  const drawer = hasDrawer({ ...hosted, scene: { ...scene, isPresenting: false } })
    ? impliedDrawer(stated)
    : 'none';
  // In a narrow embed, the drawer would squeeze the cluster. So it opens only if a field asks for it.
  const staysClosed = isEmbedded && isNarrow && drawer === 'space-time' && scene.activeView === 'cluster';
  if (drawer !== 'none' && !staysClosed) {
    const overlay = scene.overlay === 'verdict' ? null : scene.overlay;
    result = { drawer, ...result, view: scene.view, overlay };
  }

  const { mode, group, tab, activeView, sheet } = scene;
  const hasControls = group !== null || [tab, activeView, sheet].includes('controls');
  if (hasControls && hasMore(hosted) && mode.type === 'play')
    result = { ...result, mode: { ...mode, panel: mode.panel ?? 'more' }, group: group ?? 'faults' };
  return result;
}
