// The controllers of the modes. Each loads on first use, and only those of the current screen steer the run.

import { Lazy } from '../base/engine/lazy.ts';
import { CATALOG } from '../features/puzzles/catalog-code.ts';
import { PUZZLE_VIEWS } from '../features/puzzles/view/stage-code.ts';
import type { Controller } from '../stage/controller/controller.ts';
import { MOVE_BY_MOVE } from '../stage/controller/move-guard.ts';
import type { Run } from '../stage/controller/run.ts';
import { TASK_PAGE } from '../stage/panels/stage/task-code.ts';
import { NO_FIGURE, NO_PUZZLE } from '../stage/scene/scene.ts';
import { type ControllerName, screenOf } from '../stage/scene/screen.ts';
import { problem } from '../stage/state/actions.ts';
import { FIGURE } from './page.ts';
import type { AppAction } from './state.ts';
import type { AppStore } from './store.ts';

type ControllerClass = new (store: AppStore, run: Run) => Controller<AppAction>;

const PUZZLE_CONTROLLER = new Lazy<ControllerClass>(
  async () => (await import('../features/puzzles/controller/controller.ts')).PuzzleController,
);

export const CONTROLLERS: Readonly<Record<ControllerName, Lazy<ControllerClass>>> = {
  reads: new Lazy(async () => (await import('../features/reads/reads-controller.ts')).ReadsController),
  timeouts: new Lazy(
    async () => (await import('../stage/controller/timeouts-controller.ts')).TimeoutsController,
  ),
  figure: new Lazy(async () => (await FIGURE.load()).FigureController),
  lesson: new Lazy(
    async () => (await import('../features/lessons/controller/controller.ts')).LessonController,
  ),
  logs: new Lazy(async () => (await import('../features/ask/controller.ts')).loadLogsController()),
  puzzle: new Lazy(async () => {
    const [Loaded] = await Promise.all([
      PUZZLE_CONTROLLER.load(),
      PUZZLE_VIEWS.load(),
      TASK_PAGE.load(),
      CATALOG.load(),
      MOVE_BY_MOVE.load(),
    ]);
    return Loaded;
  }),
  figurePuzzle: PUZZLE_CONTROLLER,
};

export class Modes {
  readonly #store: AppStore;
  readonly #run: Run;
  readonly #started = new Map<ControllerName, Controller<AppAction>>();
  #previous: readonly ControllerName[] = [];

  constructor(store: AppStore, run: Run) {
    this.#store = store;
    this.#run = run;
  }

  get #needed(): readonly ControllerName[] {
    return screenOf(this.#store.state).controllers;
  }

  /** Those of the current screen that have loaded. */
  get controllers(): Controller<AppAction>[] {
    return this.#needed.flatMap((name) => this.#started.get(name) ?? []);
  }

  get isLoading(): boolean {
    return this.#needed.some((name) => !this.#started.has(name));
  }

  guarded(action: AppAction): AppAction {
    return this.controllers.find(({ guard }) => guard)?.guard?.(action) ?? action;
  }

  handle(action: AppAction): void {
    // The list of lessons can be open in any mode.
    if (action.type === 'lessonCommanded') this.#started.get('lesson')?.handle?.(action);
    else for (const controller of this.controllers) controller.handle?.(action);
  }

  moved(): void {
    const { session } = this.#run;
    if (session) for (const controller of this.controllers) controller.moved?.(session);
  }

  /** Stops the controllers that the screen no longer needs. */
  follow(): void {
    const ended = this.#previous.filter((name) => !this.#needed.includes(name));
    this.#previous = this.#needed;
    for (const name of ended) this.#started.get(name)?.leave?.();
  }

  async #start(name: ControllerName): Promise<void> {
    const Loaded = await CONTROLLERS[name].load();
    if (!this.#started.has(name)) this.#started.set(name, new Loaded(this.#store, this.#run));
  }

  /** Waits for the screen's controllers, and returns those that are still needed. If one cannot be loaded, its mode ends with a notice. */
  async load(): Promise<Controller<AppAction>[]> {
    const { apply } = this.#store;
    const names = this.#needed;
    if (!this.isLoading) return this.controllers;
    try {
      await Promise.all(names.map((name) => this.#start(name)));
      apply({ type: 'modeLoaded' });
    } catch {
      if (!this.isLoading) return []; // the mode has ended meanwhile
      apply({ type: 'modeLeft' });
      // The stage needs no controller, but with `play` it would be a figure again.
      const { controls } = this.#store.state.scene;
      apply({
        type: 'sceneChanged',
        changes: {
          ...NO_FIGURE,
          ...NO_PUZZLE,
          controls: controls === 'play' || controls === 'steps' ? 'time' : controls,
        },
      });
      apply(problem({ type: 'partNotLoaded' }));
    }
    return this.#needed.every((name) => names.includes(name)) ? this.controllers : [];
  }
}
