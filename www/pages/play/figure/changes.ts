// What the user has changed in a figure's run. Unlike on the stage, a command in the past keeps the rest of the author's script, so a
// button has the same effect in every round of a loop.

import { editScenario, isRefusal, parseScenario, type Session } from '../../../engine/engine.ts';
import type { Settings } from '../../../engine/settings.ts';
import { type Sliced, seekInSlices } from '../../../engine/sliced.ts';
import { withoutCaptions } from '../../../scenario/captions.ts';
import { withSettings } from '../../../scenario/with-settings.ts';
import type { Run } from '../../run/run.ts';

interface GivenCommand {
  readonly atUs: number;
  readonly lines: string;
  readonly isSlider: boolean;
}

/** The changes that start the run again. */
interface OtherStart {
  readonly servers?: number;
  readonly preset?: Settings;
}

export class UserChanges {
  /** The run with these changes. */
  session: Session;
  readonly #run: Run;
  readonly #original: { readonly text: string; readonly preset: string | null };
  #start: OtherStart | null = null;
  #given: GivenCommand[] = [];

  constructor(run: Run, session: Session, preset: string | null) {
    this.#run = run;
    this.session = session;
    this.#original = { text: session.text(), preset };
  }

  get isEmpty(): boolean {
    return this.#start === null && this.#given.length === 0;
  }

  get preset(): Settings | undefined {
    return this.#start?.preset;
  }

  /** The time of the last command. */
  get lastUs(): number {
    return this.#given.at(-1)?.atUs ?? 0;
  }

  /** Gives commands at the playhead. They replace the user's later ones. */
  *give(lines: string, isSlider: boolean): Sliced {
    // At time 0, a setting would become part of the header.
    const atUs = Math.max(1, this.session.atUs());
    this.session.seek(atUs);
    const branches = this.session.branches().length;
    this.session.command(lines);
    this.#given = [...this.#given.filter((given) => given.atUs <= atUs), { atUs, lines, isSlider }];
    // A new branch has lost the rest of the script.
    if (this.session.branches().length > branches) yield* this.#replay();
    this.#run.moved();
  }

  /** Lets the slider's last value hold from this time on, so that its handle stays where the user left it. */
  *keepSliderFrom(fromUs: number): Sliced {
    const atUs = Math.max(1, fromUs - 1); // a command can take effect 1 µs late
    const last = this.#given.findLast(({ isSlider }) => isSlider);
    if (!last || last.atUs <= atUs) return;
    const others = this.#given.filter(({ isSlider }) => !isSlider);
    this.#given = [{ ...last, atUs }, ...others].sort((a, b) => a.atUs - b.atUs);
    yield* this.#replay();
  }

  /** Starts again with another cluster. `null` restores the author's run. */
  *restart(change: OtherStart | null): Sliced {
    const start = change && { ...this.#start, ...change };
    this.#textWith(start); // throws before anything has changed
    this.#start = start;
    this.#given = [];
    yield* this.#replay();
  }

  #textWith(start: OtherStart | null): string {
    let { text } = this.#original;
    if (start === null) return text;
    if (start.servers) text = editScenario(text, { servers: start.servers });
    if (start.preset) text = editScenario(text, withSettings(parseScenario(text), start.preset));
    // The sentences and the end were written for another run.
    const script = withoutCaptions(parseScenario(text).script).filter(
      ({ command }) => command.type !== 'end',
    );
    return editScenario(text, { script, expects: [] });
  }

  *#replay(): Sliced {
    const preset = this.#start ? null : this.#original.preset;
    this.#run.open(this.#textWith(this.#start), { preset, written: null, isUndo: true });
    this.session = this.#run.session ?? this.session;
    for (const { atUs, lines } of this.#given) {
      yield* seekInSlices(this.session, Math.max(atUs, this.session.atUs()));
      try {
        this.session.command(lines);
      } catch (thrown) {
        if (!isRefusal(thrown)) throw thrown; // a command may no longer fit after the slider has moved
      }
    }
  }
}
