// What *Share* and the export keep in the page's state, and the actions that change it.

import type { Store } from '../../stage/controller/store.ts';
import type { PageProps } from '../../stage/panels/card.ts';
import type { SceneLink } from '../../stage/scene/url.ts';
import type { Action, Report } from '../../stage/state/actions.ts';
import type { FeatureChanges } from '../../stage/state/update.ts';
import type { ExportRequest } from '../figures/export/request.ts';
import type { FigureAction, StateWithFigure } from '../figures/state/state.ts';
import type { StateWithReads } from '../reads/state.ts';

export interface StateWithShare extends StateWithReads, StateWithFigure {
  /** What the open dialog is about. */
  readonly sharing: SceneLink | null;
  /** What became of the last export. Empty while its file is being made. */
  readonly exportStatus: string | null;
}

export const INITIAL_SHARE: Pick<StateWithShare, 'sharing' | 'exportStatus'> = {
  sharing: null,
  exportStatus: null,
};

export type ShareAction =
  | FigureAction
  | { readonly type: 'shareRequested'; readonly withAnswer?: boolean }
  | { readonly type: 'exportRequested'; readonly request: ExportRequest };

export type ShareReport =
  | { readonly type: 'shareOpened'; readonly link: SceneLink }
  | { readonly type: 'exportProgressed'; readonly status: string };

export type ShareProps = PageProps<StateWithShare, ShareAction>;
export type ShareStore = Store<StateWithShare, ShareAction, ShareReport>;

export function updateShare(
  { scene }: StateWithShare,
  action: Action | Report | ShareAction | ShareReport,
): FeatureChanges<StateWithShare> | undefined {
  switch (action.type) {
    case 'shareRequested': {
      const isAboutRun = scene.overlay === 'branches' || scene.overlay === 'verdict';
      // The dialog opens a moment after its request, when its code has loaded.
      return { scene: { playing: false, overlay: isAboutRun ? scene.overlay : null }, playback: 'holds' };
    }
    case 'shareOpened':
      return { sharing: action.link };
    case 'sceneEntered':
    case 'editorRequested':
    case 'overlayToggled':
    case 'overlayClosed':
      return { sharing: null };
    case 'exportProgressed':
      return { exportStatus: action.status };
    case 'scenarioOpened':
      return action.isDraft || action.keepsScene ? undefined : INITIAL_SHARE;
    default:
      return undefined;
  }
}
