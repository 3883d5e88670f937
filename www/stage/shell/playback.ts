// Moves the playhead with real time. Requests frames only while something plays and the page is visible.

import { advance, type Pace } from '../state/pace.ts';

/** A longer frame was an interruption (another tab, a busy machine). Playback goes on from there and does not jump. */
const LONGEST_FRAME_MS = 100;

export interface PlayerHost {
  /** Moves the playhead. */
  tick(atUs: number): void;
  requestFrame(callback: (now: number) => void): number;
  cancelFrame(handle: number): void;
}

export class Player {
  readonly #host: PlayerHost;
  #handle: number | null = null;
  #last: number | null = null;
  /** Where the playhead should be, with fractions of a microsecond. In slow motion they add up. */
  #wantedUs = 0;
  #atUs = 0;
  #speed: number | Pace = 1;

  constructor(host: PlayerHost) {
    this.#host = host;
  }

  /** Sets where the playhead is, whether it runs, and how fast: in simulated seconds per second, or at the pace of a story. */
  follow(atUs: number, running: boolean, speed: number | Pace): void {
    this.continueFrom(atUs);
    this.#speed = speed;
    if (running && this.#handle === null) this.#request();
    if (!running) this.stop();
  }

  continueFrom(atUs: number): void {
    // If the playhead is elsewhere than the last tick put it, the reader moved it or the engine could not keep up.
    if (Math.floor(atUs) !== Math.floor(this.#wantedUs)) this.#wantedUs = atUs;
    this.#atUs = atUs;
  }

  stop(): void {
    if (this.#handle !== null) this.#host.cancelFrame(this.#handle);
    this.#handle = null;
    this.#last = null;
  }

  #request(): void {
    this.#handle = this.#host.requestFrame((now) => this.#frame(now));
  }

  #frame(now: number): void {
    this.#request();
    const elapsed = this.#last === null ? 0 : Math.min(now - this.#last, LONGEST_FRAME_MS);
    this.#last = now;
    if (typeof this.#speed === 'number') this.#wantedUs += elapsed * 1000 * this.#speed;
    else this.#wantedUs = advance(this.#speed, this.#wantedUs, elapsed / 1000);
    if (Math.floor(this.#wantedUs) > this.#atUs) this.#host.tick(Math.floor(this.#wantedUs));
  }
}
