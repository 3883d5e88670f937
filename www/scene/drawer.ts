// Decides which tab of the drawer is open if a link has no field `drawer`, as no link from before the drawer has.

import { type Scene, type StatedScene, withDefaults } from './scene.ts';

/** The tab that has what the link showed in the workbench, in a dialog or in the timeline. */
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

/** The page's scene, in which `drawer` has replaced those fields. Single views keep them. */
export function withDrawer(stated: StatedScene): StatedScene {
  const implied = impliedDrawer(stated);
  if (implied === 'none') return stated;
  const { view, overlay } = withDefaults(stated);
  const replaced = { editing: false, hasLanes: false, overlay: overlay === 'verdict' ? null : overlay };
  return { drawer: implied, ...stated, ...replaced, view };
}
