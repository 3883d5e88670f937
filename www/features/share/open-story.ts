// Loads and opens *Share* for the story or the variation that an element shows.

import { Lazy } from '../../base/engine/lazy.ts';
import { problem } from '../../stage/state/actions.ts';
import type { ShareProps } from './state.ts';

const CODE = new Lazy(() =>
  Promise.all([import('./window.ts'), import('./figure.ts'), import('./drafts.ts')]),
);

export async function shareStory(props: ShareProps): Promise<void> {
  props.dispatch({ type: 'paused' });
  const code = await CODE.load().catch(() => null);
  if (code === null) return props.dispatch(problem({ type: 'partNotLoaded' }));
  const [{ openShare }, { shareableFigure }, { draftsOf }] = code;
  openShare(shareableFigure(props), draftsOf(props));
}
