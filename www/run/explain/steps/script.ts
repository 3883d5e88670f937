// What a narration needs to know about the commands of its scenario. The trace does not say which events somebody has asked for.

import { scenarioShape, timedSettings } from '../../../base/engine/scenario.ts';
import type { Settings } from '../../../base/engine/settings.ts';
import type { Scenario, StepResultFrame } from '../../../generated/engine.ts';

export class Script {
  /** Whether the scenario has no end. A command of the reader removes the end, and a fork leaves the past as it was told. */
  readonly isOpen: boolean;
  /** The time of the last command. */
  readonly lastUs: number;
  readonly changesMembers: boolean;
  readonly #times: ReadonlySet<number>;
  readonly #scenario: Scenario;
  readonly #waits: readonly StepResultFrame[];

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
    const times = scenario.script.map(({ latestUs }) => latestUs);
    this.isOpen =
      scenarioShape(scenario) === 'timesThenMoves' || scenario.script.at(-1)?.command.type !== 'end';
    this.lastUs = Math.max(0, ...times);
    this.changesMembers = scenario.script.some(
      ({ command: { type } }) => type === 'change' || type === 'procedure',
    );
    this.#waits = scenario.steps.flatMap(({ kind, result }) => (kind === 'wait' && result) || []);
    this.#times = new Set(times);
  }

  /** The settings that are in force at a time. */
  settingsAt(atUs: number): Settings {
    return timedSettings(this.#scenario).flatMap((one) => (one.atUs <= atUs ? [one.setting] : []));
  }

  /** Whether the steps decide what happens at this time, as they do outside `wait`. Then only their results are told. */
  isSteered(atUs: number): boolean {
    const { steps, endUs, fork } = this.#scenario;
    if (steps.length === 0 || atUs > endUs || (fork?.isTimed && atUs <= fork.atUs)) return false;
    return !this.#waits.some(({ fromUs, toUs }) => fromUs <= atUs && atUs < toUs);
  }

  /** Whether the reader may have given a command at this time. Then the narration must answer it, whatever it has just said. */
  isByHand(atUs: number): boolean {
    return this.isOpen && this.#times.has(atUs);
  }
}
