// The stage without a screen, for unit tests: its controls, what it says, and what it draws.

import { expect } from 'vitest';
import { actionOf, isPossible, type MainAction, mainActions } from '../stage/panels/selection-actions.ts';
import { advance } from '../stage/state/pace.ts';
import { sentenceOf } from '../stage/state/sentence.ts';
import { ViewModelBuilder } from '../stage/state/view-model.ts';
import { given } from './engine.ts';
import { unrenderedPage } from './unrendered-page.ts';

/** Opens a scenario at a time. `onStep` is called at each step that `watch` comes to, and in each frame of `play`. */
export function stage(text: string, atUs: number, onStep = () => {}) {
  const page = unrenderedPage();
  page.dispatch({ type: 'viewChosen', view: 'stage' });
  page.dispatch({ type: 'scenarioApplied', text });
  page.dispatch({ type: 'scrubbed', atUs });
  let builder = new ViewModelBuilder(page.session());
  const view = () => {
    if (builder.session !== page.session()) builder = new ViewModelBuilder(page.session());
    builder.invalidateAll();
    return builder.build(page.state(), page.effects.run.compared);
  };
  const sentence = () => {
    const { text, aside } = sentenceOf(view());
    return `${text} ${aside ?? ''}`.trim();
  };
  /** Plays from step to step until the stage stops or has nothing more to tell, or for this many steps. Returns what it has said. */
  const watch = (most = Number.POSITIVE_INFINITY) => {
    const said = [sentence()];
    onStep();
    for (let frames = 0; page.state().scene.playing && said.length < most; frames += 1) {
      expect(frames, said.join('\n')).toBeLessThan(300);
      const { steps = [], at = 0, restUs = null } = view().narration ?? {};
      const atUs = steps[at + 1]?.atUs ?? restUs ?? page.frame().scenarioEndUs ?? page.state().scene.atUs + 1;
      page.dispatch({ type: 'ticked', atUs, restUs: restUs ?? page.frame().scenarioEndUs });
      if (sentence() !== said.at(-1)) {
        said.push(sentence());
        onStep();
      }
      if (atUs === (restUs ?? page.frame().scenarioEndUs)) break;
    }
    return said;
  };
  /** Plays at the stage's own pace for this many seconds, in frames of 100 ms. Returns each sentence, and how long it stood. */
  const play = (seconds: number) => {
    const said: { text: string; frames: number }[] = [];
    let atUs = page.scene().atUs;
    for (let frame = 0; frame < seconds * 10 && page.scene().playing; frame += 1) {
      const [text, last] = [sentence(), said.at(-1)];
      if (last?.text === text) last.frames += 1;
      else said.push({ text, frames: 1 });
      onStep();
      const { pace = [], restUs = null } = view().narration ?? {};
      atUs = advance(pace, atUs, 0.1);
      page.dispatch({ type: 'ticked', atUs: Math.floor(atUs), restUs });
      if (builder.session !== page.session()) atUs = page.scene().atUs; // the opening has ended
    }
    return said;
  };
  const labels = () =>
    Object.values(mainActions(page.frame()))
      .filter(isPossible)
      .map(({ label }) => label);
  const press = (name: MainAction, most?: number) => {
    page.dispatch(actionOf(mainActions(page.frame())[name]));
    return watch(most);
  };
  const give = (line: string) => page.dispatch(given(line));
  return { ...page, view, sentence, watch, play, labels, press, give };
}
