// The controllers of the modes. Each loads on first use, and only that of the current mode steers the run.

import { Lazy } from '../../engine/lazy.ts';
import type { ModeName } from '../../scene/scene.ts';
import type { Action } from '../../state/actions.ts';
import { problem } from '../../state/actions.ts';
import type { Controller } from '../run/controller.ts';
import type { Run } from '../run/run.ts';
import type { Store } from '../run/store.ts';

export class Modes {
  readonly #store: Store;
  readonly #controllers: Readonly<Record<ModeName, Lazy<Controller>>>;
  #current: ModeName = 'play';

  constructor(store: Store, run: Run) {
    this.#store = store;
    this.#controllers = {
      play: new Lazy(async () => new (await import('./play-controller.ts')).PlayController(store, run)),
      lesson: new Lazy(
        async () => new (await import('../lessons/controller.ts')).LessonController(store, run),
      ),
      logs: new Lazy(async () => (await import('./logs-controller.ts')).logsController(store, run)),
    };
  }

  /** The controller of the current mode, once it has loaded. */
  get controller(): Controller | undefined {
    return this.#controllers[this.#store.state.scene.mode.type].value ?? undefined;
  }

  /** The list of lessons can be open in any mode. */
  controllerFor({ type }: Action): Controller | null | undefined {
    return type === 'lessonCommanded' ? this.#controllers.lesson.value : this.controller;
  }

  /** Whether the mode is waiting for its controller. Free play needs one only for its panels. */
  get isLoading(): boolean {
    const { mode } = this.#store.state.scene;
    return this.controller === undefined && (mode.type !== 'play' || mode.panel !== null);
  }

  /** Stops the controller of a mode that has ended. */
  follow(): void {
    const { mode, overlay } = this.#store.state.scene;
    const previous = this.#current;
    this.#current = mode.type;
    if (previous !== mode.type) this.#controllers[previous].value?.leave?.();
    if (overlay === 'lessons') this.#controllers.lesson.request(); // it knows which ones are completed
  }

  /** Waits for the controller that the mode needs. If that cannot be loaded, the mode ends with a notice. */
  async load(): Promise<Controller | undefined> {
    const { state, apply } = this.#store;
    const { mode } = state.scene;
    try {
      if (this.isLoading) await this.#controllers[mode.type].load();
    } catch {
      apply({ type: 'modeLeft' });
      apply(problem({ type: 'partNotLoaded' }));
    }
    return this.#store.state.scene.mode.type === mode.type ? this.controller : undefined;
  }
}
