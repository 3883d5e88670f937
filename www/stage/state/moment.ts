// One moment of a run that the page does not play, for a still picture.

import { engine, isRefusal } from '../../base/engine/engine.ts';
import { finish, simulate } from '../../base/engine/sliced.ts';
import { NARRATOR } from '../../run/explain/narrator.ts';
import type { StatedScene } from '../scene/scene.ts';
import { withDefaults } from '../scene/scene.ts';
import { INITIAL_STATE } from './state.ts';
import { VIEW_DETAILS } from './view-details-code.ts';
import { type ViewModel, ViewModelBuilder } from './view-model.ts';

/** The sentence at a time depends on the events just after it. They must be known however slow the machine is. */
const AHEAD_US = 100_000;

/** What the stage shows of a scenario in a scene. Throws an error that names the line if the scenario is wrong. */
export async function momentOf(
  text: string,
  stated: StatedScene,
  preset: string | null = null,
): Promise<ViewModel> {
  const [{ open }] = await Promise.all([engine(), NARRATOR.load(), VIEW_DETAILS.load()]);
  const scene = withDefaults({ view: 'stage', ...stated });
  const { atUs } = scene;
  try {
    const session = open(text);
    session.seek(atUs);
    finish(simulate(session, atUs + AHEAD_US));
    const viewModel = new ViewModelBuilder(session).build({ ...INITIAL_STATE, scene, preset }, null);
    session.free();
    return viewModel;
  } catch (thrown) {
    throw isRefusal(thrown) ? new Error(`This scenario cannot be prerendered. ${thrown.message}`) : thrown;
  }
}
