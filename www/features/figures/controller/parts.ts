// Loads the parts that a figure's scene asks for, and sets them up for its run.

import type { Session } from '../../../base/engine/engine.ts';
import { Lazy } from '../../../base/engine/lazy.ts';
import type { Sliced } from '../../../base/engine/sliced.ts';
import { EXTRA_LAYERS, needsExtraLayers } from '../../../diagrams/appearance/layers.ts';
import type { SystemPreset } from '../../../run/scenario/system-presets.ts';
import { hasPuzzle, type Scene } from '../../../stage/scene/scene.ts';
import { loadPresets, needsPresets, PRESETS } from '../../../stage/state/presets.ts';
import {
  ANSWER,
  BUNDLED,
  LOADERS,
  loadPainters,
  needsWording,
  READOUTS,
  VERDICT,
  WORDING,
} from '../pictures/load.ts';
import { figureSlots } from '../slots.ts';
import { FieldError } from '../state/field-error.ts';
import { showsWholeStory, statedPictures } from '../state/outline.ts';
import type { Painters } from '../state/painters.ts';
import { type FigurePlan, planInSlices } from '../state/plan.ts';
import { PLAYABLE } from '../view/playable-code.ts';
import type { Buttons } from './buttons.ts';
import type { PlayableButtons } from './playable-buttons.ts';
import type { Slider } from './slider.ts';

const BUTTONS = new Lazy(async () => (await import('./buttons.ts')).Buttons);
const PLAYABLE_BUTTONS = new Lazy(async () => (await import('./playable-buttons.ts')).PlayableButtons);
const SLIDER = new Lazy(async () => (await import('./slider.ts')).Slider);

export interface FigureParts {
  readonly plan: FigurePlan;
  readonly painters: Painters;
  readonly presets: readonly SystemPreset[];
  readonly buttons: Buttons | PlayableButtons | null;
  readonly slider: Slider | null;
  /** Says which fields are invalid or could not be loaded. The figure does without them. */
  readonly error: string;
}

/** Whether a story has no panels, because it has no stops or too many. */
export const needsPlayer = (scene: Scene, { form }: FigurePlan): boolean =>
  showsWholeStory(scene) && form.kind !== 'stills';

/** Starts the downloads, which need no engine. A chart is large, so it waits until it is in sight. */
export function preloadFigureParts(scene: Scene): void {
  for (const name of statedPictures(scene)) if (name !== 'chart') LOADERS[name].request();
  if (needsExtraLayers(scene.pictures ?? [])) EXTRA_LAYERS.request();
  if (needsPresets(scene)) PRESETS.request();
  if (needsWording(scene)) WORDING.request();
  if (scene.whatIfAfter !== null) VERDICT.request();
  if (scene.answers || scene.isPointed) for (const part of [ANSWER, LOADERS.analysis]) part.request();
  if (scene.readouts?.length) READOUTS.request();
  if (hasPuzzle(scene)) figureSlots.puzzle?.view.request();
  if (scene.buttons) BUTTONS.request();
  if (scene.isPlayable) for (const part of [PLAYABLE_BUTTONS, PLAYABLE]) part.request();
  if (scene.slider) SLIDER.request();
}

/** The result is a function, because the run may be replaced while the parts load. */
export async function loadFigureParts(
  scene: Scene,
  needsNarrator = true,
): Promise<(session: Session) => Sliced<FigureParts>> {
  const errors = new Set<string>();
  function noted(thrown: Error): null {
    errors.add(thrown.message);
    return null;
  }
  function checked<Part>(create: () => Part): Part | null {
    try {
      return create();
    } catch (thrown) {
      if (thrown instanceof FieldError) return noted(thrown);
      throw thrown;
    }
  }
  const [loaded, loadedPresets, ButtonsClass, SliderClass] = await Promise.all([
    loadPainters(scene, needsNarrator).catch(noted),
    loadPresets(scene).catch(noted),
    scene.isPlayable ? PLAYABLE_BUTTONS.load().catch(noted) : scene.buttons && BUTTONS.load().catch(noted),
    scene.slider && SLIDER.load().catch(noted),
  ]);
  const [painters, presets] = [loaded ?? BUNDLED, loadedPresets ?? []];
  return function* (session) {
    let plan = yield* planInSlices(session, scene, painters, { presets });
    if (needsPlayer(scene, plan)) {
      plan.free();
      plan = yield* planInSlices(session, { ...scene, statedControls: 'steps' }, painters, { presets });
    }
    const buttons = checked(() => ButtonsClass && new ButtonsClass(scene, presets, session));
    const slider = checked(
      () => SliderClass && scene.slider && new SliderClass(scene.slider, scene, session, plan),
    );
    return { plan, painters, presets, buttons, slider, error: [...plan.errors, ...errors].join(' ') };
  };
}
