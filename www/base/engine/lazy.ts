// Loads code on first use. Everything that loads late goes through this class, so each part can say whether it has failed.

/** Sends `settled` whenever something has loaded or failed, so that pages can render again. */
export const lateLoads = new EventTarget();

/**
 * An idle callback without a timeout may never run. An animation can keep the browser busy, and under CPU load Chromium sometimes skips idle
 * callbacks even on a static page. One second gives the visible content a head start, and passes before most readers scroll.
 */
const IDLE_TIMEOUT_MS = 1000;

/** Resolves when the page has nothing else to do, or after a second. Safari has no idle callbacks, so it always waits that long. */
export const whenIdle = (): Promise<unknown> =>
  new Promise((resolve) => {
    if ('requestIdleCallback' in globalThis) requestIdleCallback(resolve, { timeout: IDLE_TIMEOUT_MS });
    else setTimeout(resolve, IDLE_TIMEOUT_MS);
  });

const NOT_LOADED = 'A file could not be loaded. Are you offline?';

export class Lazy<Value> {
  /** `null` until it has loaded. */
  value: Value | null = null;
  /** How many attempts have failed. */
  failures = 0;
  readonly #fetch: () => Promise<Value>;
  #loading: Promise<Value> | null = null;

  constructor(fetch: () => Promise<Value>) {
    this.#fetch = fetch;
  }

  /** Rejects if it cannot be loaded. Then the next call tries again. */
  load(): Promise<Value> {
    this.#loading ??= this.#fetch()
      .then(
        (value) => {
          this.value = value;
          return value;
        },
        (thrown) => {
          this.#loading = null;
          this.failures += 1;
          // `fetch` and `import` report a network failure as a TypeError, in words that differ between browsers.
          throw thrown instanceof TypeError ? new TypeError(NOT_LOADED, { cause: thrown }) : thrown;
        },
      )
      .finally(() => lateLoads.dispatchEvent(new Event('settled')));
    return this.#loading;
  }

  /** The value, for rendering. The first call starts to load it. A failure is not retried, because each one causes a rendering. */
  request(): Value | null {
    if (this.#loading === null && this.failures === 0) this.load().catch(() => {});
    return this.value;
  }
}
