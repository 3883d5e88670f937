// Keeps what a picture on the stage has read from its run. A figure has its `Painting` for that.

import type { SessionView } from '../../../base/engine/engine.ts';
import type { ViewModel } from '../../../stage/state/view-model.ts';

/** Calls `create` again only for another run, or another `key`. */
export function keptFor<Kept, Key>(
  create: (session: SessionView, key: Key, viewModel: ViewModel) => Kept,
): (viewModel: ViewModel, key: Key) => Kept {
  const ofRuns = new WeakMap<SessionView, { inputs: readonly unknown[]; kept: Kept }>();
  return (viewModel, key) =>
    viewModel.query((session) => {
      const inputs = [String(key), viewModel.frame.branch, viewModel.text, viewModel.ui.appearance];
      const known = ofRuns.get(session);
      if (known?.inputs.every((input, i) => input === inputs[i])) return known.kept;
      const kept = create(session, key, viewModel);
      ofRuns.set(session, { inputs, kept });
      return kept;
    });
}
