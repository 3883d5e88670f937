// Runs a scenario once for each read mode, in small slices while the result is visible. While it is hidden, or complete, nothing runs.

import { editScenario, parseScenario, type ReadModes } from '../../base/engine/engine.ts';
import type { ReadTable } from '../../generated/engine.ts';
import { textWithoutCaptions } from '../../run/scenario/captions.ts';
import { withoutCommands } from '../../run/scenario/edit-steps.ts';

/** How long one slice may take. */
const SLICE_MS = 4;
/** A changed scenario is compared after it has stayed the same for this long. */
const SETTLE_MS = 250;
/** The shortest time between two reports of intermediate results. */
const REPORT_MS = 150;

export interface ReadComparisonHost {
  open(text: string): ReadModes;
  tell(table: ReadTable, running: boolean): void;
  broke(thrown: unknown): void;
}

export class ReadComparison {
  readonly #host: ReadComparisonHost;
  #modes: ReadModes | null = null;
  /** The scenario that is being compared, or was last. */
  #compared: string | null = null;
  /** The scenario to compare next. */
  #wanted: string | null = null;
  /** The last scenario of the page, and what is compared for it. */
  #followed: { text: string; wanted: string } | null = null;
  #running = false;
  #reportedAt = -Infinity;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #slice: number | null = null;

  constructor(host: ReadComparisonHost) {
    this.#host = host;
  }

  /** Compares this scenario; `null` while the result is hidden. */
  follow(text: string | null): void {
    if (text === null) {
      this.stop();
      return;
    }
    if (text !== this.#followed?.text) this.#followed = { text, wanted: comparedText(text) };
    const { wanted } = this.#followed;
    if (wanted === this.#compared) {
      this.#waitFor(wanted);
      if (this.#running) this.#requestSlice();
    } else if (wanted !== this.#wanted) {
      this.#waitFor(wanted);
      if (this.#compared === null) this.#begin();
      else this.#timer = setTimeout(() => this.#begin(), SETTLE_MS);
    }
  }

  stop(): void {
    this.#waitFor(this.#compared);
    if (this.#slice !== null) idle.cancel(this.#slice);
    this.#slice = null;
  }

  /** The scenario with this read mode. */
  text(mode: string): string | null {
    return this.#modes?.text(mode) ?? null;
  }

  #waitFor(wanted: string | null): void {
    clearTimeout(this.#timer);
    this.#wanted = wanted;
  }

  #begin(): void {
    this.#modes?.free();
    this.#compared = this.#wanted;
    this.#modes = this.#host.open(this.#compared ?? '');
    this.#running = true;
    this.#reportedAt = -Infinity;
    this.#requestSlice();
  }

  #requestSlice(): void {
    this.#slice ??= idle.ask(() => {
      this.#slice = null;
      try {
        this.#work();
      } catch (thrown) {
        this.#running = false;
        this.#modes = null; // not freed, because a broken engine cannot free memory
        this.#compared = null;
        this.#host.broke(thrown);
      }
    });
  }

  #work(): void {
    if (this.#modes === null) return;
    this.#running = this.#modes.runSome(SLICE_MS);
    if (this.#running) this.#requestSlice();
    const now = performance.now();
    if (this.#running && now - this.#reportedAt < REPORT_MS) return;
    this.#reportedAt = now;
    this.#host.tell(this.#modes.table(), this.#running);
  }
}

/** Runs work when the browser is idle, or after a short while; browsers without idle callbacks use a timer. */
const idle =
  typeof requestIdleCallback === 'function'
    ? {
        ask: (work: () => void) => requestIdleCallback(work, { timeout: 50 }),
        cancel: (slice: number) => cancelIdleCallback(slice),
      }
    : {
        ask: (work: () => void) => Number(setTimeout(work)),
        cancel: (slice: number) => clearTimeout(slice),
      };

/**
 * The scenario without its own read mode, because the comparison runs all modes anyway, and without captions, which may be wrong in another
 * mode.
 */
function comparedText(text: string): string {
  const plain = textWithoutCaptions(text);
  const scenario = parseScenario(plain);
  return editScenario(plain, {
    settings: scenario.settings.filter(({ name }) => name !== 'reads'),
    ...withoutCommands(scenario, (command) => command.type === 'set' && command.setting.name === 'reads'),
  });
}
