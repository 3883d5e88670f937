// Opens a figure as the element would, without a browser.

import { engine, isRefusal, type Session } from '../../base/engine/engine.ts';
import { finish } from '../../base/engine/sliced.ts';
import { type FigureParts, loadFigureParts } from '../../features/figures/controller/parts.ts';
import { withinClip } from '../../features/figures/state/plan.ts';
import { type Scene, type StatedScene, withDefaults, withEndOf } from '../../stage/scene/scene.ts';
import { momentOf } from '../../stage/state/moment.ts';
import type { ViewModel } from '../../stage/state/view-model.ts';

export interface OpenedFigure extends FigureParts {
  readonly session: Session;
  readonly scene: Scene;
  /** What readers see first. */
  readonly moment: ViewModel;
}

/** The figure is freed when `use` returns. Throws an error for the author if the scenario or a field is invalid. */
export async function withOpenedFigure<Result>(
  text: string,
  given: StatedScene,
  use: (figure: OpenedFigure) => Result,
): Promise<Result> {
  const session = await openRun(text);
  let parts: FigureParts | undefined;
  try {
    const stated = withEndOf(given, () => session.scenario().endUs);
    const scene = withDefaults(stated);
    session.seek(scene.atUs);
    parts = finish((await loadFigureParts(scene))(session));
    const { plan, error } = parts;
    if (error !== '') throw new Error(error);
    for (const painting of plan.paintings) painting.work?.(Infinity);
    const atUs = withinClip(plan, stated.atUs ?? plan.atUs);
    session.seek(atUs);
    const moment = await momentOf(text, { ...stated, atUs, playing: false });
    return use({ ...parts, session, scene, moment });
  } finally {
    parts?.plan.free();
    session.free();
  }
}

async function openRun(text: string): Promise<Session> {
  try {
    return (await engine()).open(text);
  } catch (thrown) {
    throw isRefusal(thrown) ? new Error(`This scenario cannot be prerendered. ${thrown.message}`) : thrown;
  }
}
