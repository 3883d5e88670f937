// Opens what the reader drops or pastes.

import { Lazy } from '../base/engine/lazy.ts';
import { problem } from '../stage/state/actions.ts';
import { belongsToFocus } from './keys.ts';
import type { AppStore } from './store.ts';

const reading = new Lazy(() => import('../features/share/scenario-file.ts'));

/** Events that can bring a scenario from outside the page. */
export const SCENARIO_EVENTS = ['dragover', 'drop', 'paste'];

/** The dropped or pasted file or text, which is empty during the drag. Text that is pasted into a field stays there. */
export function droppedOrPasted(event: Event): File | string | undefined {
  const { dataTransfer, clipboardData } = event as DragEvent & ClipboardEvent;
  if (dataTransfer) event.preventDefault();
  else if (belongsToFocus(event as KeyboardEvent)) return undefined;
  const data = dataTransfer ?? clipboardData;
  return data?.files[0] ?? data?.getData('text');
}

export async function openPasted(given: File | string, store: AppStore): Promise<void> {
  const files = await reading.load().catch(() => null);
  if (files === null) store.apply(problem({ type: 'partNotLoaded' }));
  else if (store.state.scene.mode.type === 'logs') await files.askPasted(given, store.dispatch);
  else await files.openPasted(given, store.dispatch);
}
