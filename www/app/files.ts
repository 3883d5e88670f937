// Opens what the reader drops or pastes.

import { Lazy } from '../base/engine/lazy.ts';
import { problem } from '../stage/state/actions.ts';
import type { AppStore } from './store.ts';

const reading = new Lazy(() => import('../features/share/scenario-file.ts'));

export async function openPasted(given: File | string, store: AppStore): Promise<void> {
  const files = await reading.load().catch(() => null);
  if (files === null) store.apply(problem({ type: 'partNotLoaded' }));
  else if (store.state.scene.mode.type === 'logs') await files.askPasted(given, store.dispatch);
  else await files.openPasted(given, store.dispatch);
}
