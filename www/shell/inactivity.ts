// Notices when nobody has used the page for a while, so that a forgotten tab does not drain a battery.

const INACTIVE_MS = 120_000;
const INPUTS = ['pointermove', 'pointerdown', 'keydown', 'wheel', 'click', 'visibilitychange'];

export class Inactivity {
  readonly #resume: () => void;
  #lastInputMs = performance.now();

  /** `resume` is called on the first input after a period of inactivity. */
  constructor(resume: () => void) {
    this.#resume = resume;
  }

  get isInactive(): boolean {
    return performance.now() - this.#lastInputMs > INACTIVE_MS;
  }

  connect(): void {
    for (const type of INPUTS) window.addEventListener(type, this, { capture: true, passive: true });
  }

  disconnect(): void {
    for (const type of INPUTS) window.removeEventListener(type, this, { capture: true });
  }

  handleEvent(): void {
    const { isInactive } = this;
    this.#lastInputMs = performance.now();
    if (isInactive) this.#resume();
  }
}
