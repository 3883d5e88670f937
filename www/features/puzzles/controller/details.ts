// Remembers whether the visitor wants the list of moves and the drawer beside a task.

import { Stored } from '../../../base/browser/storage.ts';
import { DRAWERS } from '../../../stage/scene/fields.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { isPresenting } from '../../../stage/scene/screen.ts';
import { hasTask } from '../../../stage/state/slots.ts';
import type { State } from '../../../stage/state/state.ts';

const STORED = new Stored('raft-playground.task-details');

const textOf = ({ hasFlow, drawer }: Pick<Scene, 'hasFlow' | 'drawer'>): string =>
  JSON.stringify({ moves: hasFlow === true, drawer });

export class OpenDetails {
  /** What was open at the last call. `null` before a task begins. */
  #open: string | null = null;

  forget(): void {
    this.#open = null;
  }

  /** Stores what the visitor has opened or closed. When a task begins, this returns the fields that open their choice. */
  follow(state: State): Partial<Scene> | null {
    const { scene } = state;
    if (!hasTask(state) || isPresenting(state)) {
      this.forget();
      return null;
    }
    if (this.#open !== null) {
      if (this.#open !== textOf(scene)) STORED.write(textOf(scene));
      this.#open = textOf(scene);
      return null;
    }
    const stored: { moves?: unknown; drawer?: unknown } = STORED.readJson() ?? {};
    const storedDrawer = DRAWERS.find((tab) => tab === stored.drawer) ?? 'none';
    // What a link asks for comes first.
    const fields = {
      hasFlow: scene.hasFlow ?? (stored.moves === true || null),
      drawer: scene.drawer === 'none' ? storedDrawer : scene.drawer,
    };
    this.#open = textOf(fields);
    return this.#open === textOf(scene) ? null : fields;
  }
}
