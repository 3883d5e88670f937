// What the user has changed in a figure's run. Unlike on the stage, a command in the past keeps the rest of the author's script, so a
// button has the same effect in every round of a loop.

import { editScenario, isRefusal, parseScenario, type Session } from '../../../base/engine/engine.ts';
import { hasSteps } from '../../../base/engine/scenario.ts';
import type { Settings } from '../../../base/engine/settings.ts';
import { type Sliced, seekInSlices } from '../../../base/engine/sliced.ts';
import { textWithoutCaptions, withoutCaptions } from '../../../run/scenario/captions.ts';
import { withSettings } from '../../../run/scenario/with-settings.ts';
import type { Run } from '../../../stage/controller/run.ts';
import type { PaintedCase } from '../state/forms.ts';
import { isInForce, replaces, type Variation, variedText, withReadersSteps } from '../state/variation.ts';

export interface GivenCommand {
  readonly atUs: number;
  readonly lines: string;
  readonly isSlider: boolean;
}

/** The changes that start another run, without the author's end. */
export interface OtherStart {
  readonly servers?: number;
  readonly preset?: Settings;
}

/** The changes that apply from the start of the author's run. Each part overrides those before it. */
interface Variations {
  /** Of the buttons, in the order of their presses. */
  readonly chosen: readonly Variation[];
  readonly slider: Variation;
  readonly seed: Variation;
}

export interface ChangeSet {
  readonly start: OtherStart | null;
  readonly variations: Variations;
  readonly given: readonly GivenCommand[];
}

export const UNVARIED: Variations = { chosen: [], slider: {}, seed: {} };

export class UserChanges {
  /** The run with these changes. */
  session: Session;
  /** Whether the author's text has steps. Then the user's commands are further steps. */
  readonly hasSteps: boolean;
  readonly #run: Run;
  readonly #original: { readonly text: string; readonly preset: string | null };
  readonly #hasCases: boolean;
  /** In a `playable` figure, the first command drops the rest of the author's run, and releases the timers that steps hold. */
  readonly #takesOver: boolean;
  #start: OtherStart | null = null;
  #variations = UNVARIED;
  /** The scenario with them; `null` if they make no difference. */
  #variedText: string | null = null;
  #given: GivenCommand[] = [];

  constructor(
    run: Run,
    session: Session,
    preset: string | null,
    cases: readonly PaintedCase[],
    takesOver = false,
  ) {
    this.#run = run;
    this.#hasCases = cases.length > 0;
    this.session = session;
    this.#takesOver = takesOver;
    this.hasSteps =
      !takesOver && (hasSteps(session.scenario()) || cases.some(({ scenario }) => hasSteps(scenario)));
    this.#original = { text: session.text(), preset };
  }

  get isEmpty(): boolean {
    return this.#start === null && this.#variedText === null && this.#given.length === 0;
  }

  get all(): ChangeSet {
    return { start: this.#start, variations: this.#variations, given: this.#given };
  }

  /** Runs again with these changes instead. */
  *replace({ start, variations, given }: ChangeSet): Sliced {
    this.#begin(start, variations);
    this.#given = [...given];
    yield* this.#replay();
  }

  get chosen(): readonly Variation[] {
    return this.#variations.chosen;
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
    if (this.hasSteps) return yield* this.#addSteps(lines);
    // At time 0, a setting would become part of the header.
    const atUs = Math.max(1, this.session.atUs());
    if (this.#takesOver && atUs < (this.#given[0]?.atUs ?? Infinity)) {
      this.#given = [{ atUs, lines, isSlider }];
      yield* this.#replay();
      return this.#run.moved();
    }
    this.session.seek(atUs);
    const hasLostScript = this.session.command(lines);
    this.#given = [...this.#given.filter((given) => given.atUs <= atUs), { atUs, lines, isSlider }];
    if (hasLostScript) yield* this.#replay();
    this.#run.moved();
  }

  /** Leaves the playhead where the new steps begin. */
  *#addSteps(lines: string): Sliced {
    const atUs = this.session.scenario().endUs;
    const given = [...this.#given, { atUs, lines, isSlider: false }];
    this.#open(given); // throws before anything has changed
    this.#given = given;
    yield* seekInSlices(this.session, atUs);
    this.#run.moved();
  }

  /** The user's steps, one line each. */
  get steps(): string[] {
    return this.#stepsOf(this.#given);
  }

  #stepsOf(given: readonly GivenCommand[]): string[] {
    return this.hasSteps ? given.flatMap(({ lines }) => lines.split('\n')) : [];
  }

  /** The scenario with all changes except the user's commands. */
  get startText(): string {
    return this.#variedText ?? this.#textWith(this.#start);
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
    yield* this.replace({ start, variations: change === null ? UNVARIED : this.#variations, given: [] });
  }

  /** A button's change. */
  *choose(variation: Variation): Sliced {
    const { chosen, slider } = this.#variations;
    // A system must not keep the settings that only the previous one had.
    const others = chosen.filter((old) => old !== variation && !(old.isPreset && variation.isPreset));
    const movesSlider =
      (variation.servers !== undefined && slider.servers !== undefined) ||
      variation.settings?.some((setting) => slider.settings?.some((old) => replaces(setting, old)));
    const change = {
      chosen: [...others, variation],
      ...(movesSlider && { slider: {} }),
      ...(variation.seed && { seed: {} }),
    };
    yield* this.#vary(change);
  }

  *slide(slider: Variation): Sliced {
    yield* this.#vary({ slider });
  }

  *reseed(): Sliced {
    const seed = String(BigInt.asUintN(64, BigInt(this.session.scenario().seed) + 1n));
    yield* this.#vary({ seed: { seed } });
  }

  /** Runs again, with the user's commands. */
  *#vary(change: Partial<Variations>): Sliced {
    this.#begin(this.#start, { ...this.#variations, ...change });
    yield* this.#replay();
  }

  /** If the changes are impossible, it throws and keeps the previous ones. */
  #begin(start: OtherStart | null, variations: Variations): void {
    const all = [...variations.chosen, variations.slider, variations.seed];
    const text = this.#textWith(start);
    const scenario = parseScenario(text);
    // A button that leaves the scenario as it is can still override a case.
    const overridesCase = this.#hasCases && variations.chosen.length > 0;
    if (overridesCase || !isInForce(all, scenario)) {
      const varied = variedText(textWithoutCaptions(text), all);
      parseScenario(varied); // an edit does not check whether the settings fit together
      this.#variedText = varied;
    } else this.#variedText = null;
    this.#start = start;
    this.#variations = variations;
  }

  #textWith(start: OtherStart | null): string {
    let { text } = this.#original;
    if (start === null) return text;
    if (start.servers) text = editScenario(text, { servers: start.servers });
    if (start.preset) text = editScenario(text, withSettings(parseScenario(text), start.preset));
    // The sentences and the end were written for another run.
    if (this.hasSteps) return editScenario(textWithoutCaptions(text), { expects: [] });
    const script = withoutCaptions(parseScenario(text).script).filter(
      ({ command }) => command.type !== 'end',
    );
    return editScenario(text, { script, expects: [] });
  }

  #open(given: readonly GivenCommand[]): void {
    const steps = this.#stepsOf(given);
    const text = steps.length > 0 ? withReadersSteps(this.startText, steps) : this.startText;
    const preset = text === this.#original.text ? this.#original.preset : null;
    this.#run.open(text, { preset, written: null, isSequel: true });
    this.session = this.#run.session ?? this.session;
  }

  *#takeOver(atUs: number): Sliced {
    yield* seekInSlices(this.session, atUs);
    this.#run.open(this.session.unforkedText(), {
      preset: null,
      written: null,
      isSequel: true,
    });
    this.session = this.#run.session ?? this.session;
    // The line that releases the timers can be 1 µs later.
    yield* seekInSlices(this.session, this.session.scenario().script.at(-1)?.atUs ?? 0);
  }

  *#replay(): Sliced {
    try {
      this.#open(this.#given);
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      this.#given = []; // a step names a server that the slider has removed
      this.#open([]);
    }
    if (this.hasSteps) return;
    if (this.#takesOver && this.#given[0]) yield* this.#takeOver(this.#given[0].atUs);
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
