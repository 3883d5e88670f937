// Notices when nobody has used the page for a while, so that a forgotten tab does not drain a battery.

const INACTIVE_MS = 120_000;
const INPUTS = ['pointermove', 'pointerdown', 'keydown', 'wheel', 'click', 'visibilitychange'];

export class Inactivity {
  #lastInputMs = performance.now();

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
    this.#lastInputMs = performance.now();
  }
}
