// What a story needs to know about the commands of its scenario. The trace does not say which events somebody has asked for.

import type { Settings } from '../../engine/settings.ts';

/** A command of a scenario in its canonical form: its time, the end of its range, and its first word. */
const COMMAND = /^@(\d+)(ms|us)(?:\.\.(\d+)(ms|us))? +(\S+)/gm;

const usOf = (digits = '0', unit = 'us'): number => Number(digits) * (unit === 'ms' ? 1000 : 1);

export class Script {
  /** Whether the scenario has no end. A command of the reader removes the end. */
  readonly isOpen: boolean;
  /** The time of the last command. */
  readonly lastUs: number;
  readonly #times: ReadonlySet<number>;

  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
    const commands = [...text.matchAll(COMMAND)];
    const times = commands.map(([, from, unit, to, toUnit]) => usOf(to ?? from, toUnit ?? unit));
    this.isOpen = commands.at(-1)?.[5] !== 'end';
    this.lastUs = Math.max(0, ...times);
    this.#times = new Set(times);
  }

  /** The settings that are in force at a time. */
  settingsAt(atUs: number): Settings {
    return [...this.#text.matchAll(/^(?:@(\d+)(ms|us) +)?set (\S+) (\S+)$/gm)]
      .filter(([, digits, unit]) => usOf(digits, unit) <= atUs)
      .map(([, , , target = '', value = '']) => ({ target, value, atStart: null }));
  }

  /** Whether the reader may have given a command at this time. Then the story must answer it, whatever it has just said. */
  isByHand(atUs: number): boolean {
    return this.isOpen && this.#times.has(atUs);
  }
}
