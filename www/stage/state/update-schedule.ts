// Decides which parts of the page are updated in a frame.
//
// While time stands still, and in the frame after each action of the reader, all parts are updated. While time runs, the stage renders
// only when something has changed (still-until.ts). In the frames between, it only moves its messages and playheads. With the drawer open
// or at a fixed pace, it renders at most every 5th or 10th frame.
//
// Each render updates the cluster, the logs and the card. Parts that cost more or matter less can wait for a later one: the two
// schedules below say how often each is due.

import { drawerOf, screenOf, shownTabOf } from '../scene/screen.ts';
import { speedAt } from '../scene/speed.ts';
import type { State } from './state.ts';

/** The parts of the page that are not updated in every frame. */
export type UpdatedPart = 'cluster' | 'logs' | 'space-time' | 'events' | 'inspector' | 'controls';

/** The search for the latest events starts some frames before the event list is updated, and then takes one step every 4th frame. */
type Task = UpdatedPart | 'event search' | 'event search step';

/** A task is due in each frame whose number leaves the remainder `offset` when it is divided by `period`. */
type Schedule = Readonly<Record<Task, readonly [period: number, offset: number]>>;

/** A stage that has a space-time diagram among its pictures skips no frames. It needs the events only for screen readers. */
const STAGE: Schedule = {
  'space-time': [4, 0],
  cluster: [1, 0],
  logs: [1, 0],
  events: [32, 7],
  inspector: [1, 0],
  controls: [32, 15],
  'event search': [8, 0],
  'event search step': [1, 0],
};

/** A stage that shows the events or the space-time diagram in its drawer or its column. It skips frames, so nothing can wait. */
const COMPLETE: Schedule = { ...STAGE, 'space-time': [1, 0], events: [1, 0], 'event search': [1, 0] };

/** From 1× on, a message arrives within one frame, and nobody can follow the texts. */
const framesPerRender = ({ scene }: State): number => (speedAt(scene.speed) < 1 ? 5 : 10);

const isThrottled = (state: State): boolean => screenOf(state).pace === 'fixed' || drawerOf(state) !== 'none';

export class UpdateSchedule {
  static #count = 0;
  #frame: number;
  #schedule = STAGE;
  #updatesAll = true;
  #updatesAllNext = false;
  #followsAction = true;
  #skipped = 0;
  readonly #revisions: Record<UpdatedPart, number> = {
    cluster: 0,
    logs: 0,
    'space-time': 0,
    events: 0,
    inspector: 0,
    controls: 0,
  };

  constructor() {
    // Each schedule counts in a range of its own. So a part never has the same revision in two runs, and the page redraws it.
    UpdateSchedule.#count += 1;
    this.#frame = UpdateSchedule.#count * 2 ** 20;
  }

  /** For each part, the number of the last frame that updated it. The page redraws a part when this number changes. */
  get revisions(): Readonly<Record<UpdatedPart, number>> {
    return { ...this.#revisions };
  }

  /** Whether this frame updates all parts. */
  get updatesAll(): boolean {
    return this.#updatesAll;
  }

  /** Whether this frame is the first one after an action of the reader. */
  get followsAction(): boolean {
    return this.#followsAction;
  }

  /** Makes the next frame update all parts. */
  invalidateAll(): void {
    this.#updatesAllNext = true;
  }

  /** Whether the playing stage only moves its messages and playheads in this frame. `hasChanged` says that more has changed. */
  skipsFrame(state: State, hasChanged: boolean): boolean {
    if (!isThrottled(state)) return !hasChanged;
    this.#skipped += 1;
    // The window of the space-time diagram moves without events.
    if (this.#skipped >= framesPerRender(state)) return !hasChanged && shownTabOf(state) !== 'space-time';
    // The pace of a story changes with its sentences, so these cannot wait.
    return !hasChanged || state.scene.speed !== null || screenOf(state).pace === 'fixed';
  }

  /** Whether a skipped frame moves anything. From 1× on, every second one is enough for the timers and playheads. */
  movesParts(state: State): boolean {
    return this.#skipped % 2 === 0 || speedAt(state.scene.speed) < 1;
  }

  /** Begins the next frame. `force` updates all parts in it. */
  startFrame(state: State, force: boolean): void {
    this.#frame += 1;
    this.#skipped = 0;
    this.#schedule = isThrottled(state) ? COMPLETE : STAGE;
    this.#updatesAll = !state.scene.playing || this.#updatesAllNext || force;
    this.#followsAction = this.#updatesAllNext;
    this.#updatesAllNext = false;
    for (const part of Object.keys(this.#revisions) as UpdatedPart[])
      if (this.isDue(part)) this.#revisions[part] = this.#frame;
  }

  /** Whether this frame updates a part, or the frame that comes `framesAhead` later. */
  isDue(task: Task, framesAhead = 0): boolean {
    const [period, offset] = this.#schedule[task];
    return this.#updatesAll || (this.#frame + framesAhead) % period === offset;
  }
}
