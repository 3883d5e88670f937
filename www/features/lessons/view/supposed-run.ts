// The run that a paragraph with `suppose` draws instead of the lesson's own.

import { editScenario, openSession, parseCommands } from '../../../base/engine/engine.ts';
import type { State } from '../../../stage/state/state.ts';
import { type ViewModel, ViewModelBuilder } from '../../../stage/state/view-model.ts';
import type { Supposition } from '../screen.ts';

/** Pictures query the session whenever they are drawn, so it stays open until another one is needed. */
let last: { supposed: Supposition; text: string; builder: ViewModelBuilder } | undefined;

export function supposedViewModel(
  supposed: Supposition,
  { text, scenario }: ViewModel,
  state: State,
): ViewModel {
  const { fromUs, toUs, lines } = supposed;
  if (last?.supposed !== supposed || last.text !== text) {
    const added = parseCommands(text, lines).map((command) => ({ atUs: fromUs, latestUs: fromUs, command }));
    const script = [...scenario.script, ...added].sort((a, b) => a.atUs - b.atUs);
    const session = openSession(editScenario(text, { script, expects: [] }));
    session.seek(toUs);
    last?.builder.session.free();
    last = { supposed, text, builder: new ViewModelBuilder(session) };
  }
  last.builder.invalidateAll();
  return last.builder.build({ ...state, scene: { ...state.scene, atUs: toUs } }, null);
}
