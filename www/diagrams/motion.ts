// The parts of a picture that move between two events. A template binds each of them as a function of time, so the page can move them
// without rendering anything else. A full render evaluates the same functions, so both give the same picture.

import { AsyncDirective, directive } from 'lit-html/async-directive.js';

/** Collects the moving parts of one render. */
export class Motion {
  readonly renderedUs: number;
  readonly parts = new Map<AsyncDirective, (atUs: number) => unknown>();

  constructor(renderedUs: number) {
    this.renderedUs = renderedUs;
  }

  moveTo(atUs: number): void {
    for (const [part, valueAt] of this.parts) if (part.isConnected) part.setValue(valueAt(atUs));
  }
}

interface Playhead {
  readonly atUs: number;
  readonly motion?: Motion | undefined;
}

class Moving extends AsyncDirective {
  render(ui: Playhead, valueAt: (atUs: number) => unknown, atUs = ui.atUs): unknown {
    return valueAt(atUs);
  }

  override update(_part: unknown, [ui, valueAt, atUs = ui.atUs]: Parameters<Moving['render']>): unknown {
    // A picture of another moment stands still.
    if (ui.motion?.renderedUs === atUs) ui.motion.parts.set(this, valueAt);
    return valueAt(atUs);
  }
}

/**
 * `moving(ui, valueAt)` binds an attribute, a property or a child to the time. A third argument replaces `ui.atUs` as the time to draw.
 * A `guard` around it must list `ui.motion`.
 */
export const moving = directive(Moving);
