// The controllers of the modes. Each loads on first use, and only that of the current mode steers the run.

import { Lazy } from '../../engine/lazy.ts';
import { FIGURE_VIEW } from '../../panels/page.ts';
import { hasFigureFields, isFigure, type ModeName, NO_FIGURE } from '../../scene/scene.ts';
import type { Action } from '../../state/actions.ts';
import { problem } from '../../state/actions.ts';
import type { Controller } from '../run/controller.ts';
import type { Run } from '../run/run.ts';
import type { Store } from '../run/store.ts';
import type { FigureController } from './figure/controller.ts';

export const FIGURE = new Lazy(
  async () => (await Promise.all([import('./figure/controller.ts'), FIGURE_VIEW.load()]))[0],
);

export class Modes {
  readonly #store: Store;
  readonly #controllers: Readonly<Record<Exclude<ModeName, 'figure'>, Lazy<Controller>>>;
  readonly #figure: Lazy<FigureController>;
  #current: ModeName = 'play';

  constructor(store: Store, run: Run) {
    this.#store = store;
    this.#figure = new Lazy(async () => new (await FIGURE.load()).FigureController(store, run));
    this.#controllers = {
      play: new Lazy(async () => new (await import('./play-controller.ts')).PlayController(store, run)),
      lesson: new Lazy(
        async () => new (await import('../lessons/controller.ts')).LessonController(store, run),
      ),
      logs: new Lazy(async () => (await import('./logs-controller.ts')).logsController(store, run)),
    };
  }

  /** The controller of the current mode, once it has loaded. A figure has {@link figure} instead. */
  get controller(): Controller | undefined {
    return this.#controllerOf(this.#store.state.scene.mode.type)?.value ?? undefined;
  }

  #controllerOf(mode: ModeName): Lazy<Controller> | null {
    return mode === 'figure' ? null : this.#controllers[mode];
  }

  /** Gets each action before the run does: in a figure, and in other views with its names or clip. */
  get figure(): FigureController | null {
    return this.#needsFigure ? this.#figure.value : null;
  }

  get #needsFigure(): boolean {
    const { scene } = this.#store.state;
    return isFigure(scene) || (scene.mode.type === 'play' && hasFigureFields(scene));
  }

  /** The list of lessons can be open in any mode. */
  controllerFor({ type }: Action): Controller | null | undefined {
    return type === 'lessonCommanded' ? this.#controllers.lesson.value : this.controller;
  }

  /** Whether the mode is waiting for its controller. Free play needs one only for its panels. */
  get isLoading(): boolean {
    const { mode } = this.#store.state.scene;
    if (this.#needsFigure && !this.figure) return true;
    if (mode.type === 'figure') return false;
    return this.controller === undefined && (mode.type !== 'play' || mode.panel !== null);
  }

  /** Stops the controller of a mode that has ended. */
  follow(): void {
    const { mode, overlay } = this.#store.state.scene;
    const previous = this.#current;
    this.#current = mode.type;
    if (previous !== mode.type) this.#controllerOf(previous)?.value?.leave?.();
    if (this.#store.state.figure && !this.#needsFigure)
      this.#store.apply({ type: 'figureChanged', figure: null });
    if (overlay === 'lessons') this.#controllers.lesson.request(); // it knows which ones are completed
  }

  /** Waits for the controller that the mode needs. If that cannot be loaded, the mode ends with a notice. */
  async load(): Promise<Controller | undefined> {
    const { state, apply } = this.#store;
    const { mode } = state.scene;
    const wasLoading = this.isLoading;
    try {
      if (this.#needsFigure) await this.#figure.load();
      if (this.isLoading) await this.#controllerOf(mode.type)?.load();
      if (wasLoading) apply({ type: 'modeLoaded' });
    } catch {
      apply({ type: 'modeLeft' });
      apply({ type: 'sceneChanged', changes: NO_FIGURE });
      apply(problem({ type: 'partNotLoaded' }));
    }
    return this.#store.state.scene.mode.type === mode.type ? this.controller : undefined;
  }
}
