// Opens a run for each case of a figure: for the `case` lines of its text, or for its field `cases`.
//
// They derive from the run that the playhead belongs to, which is not drawn. So they share its seed and the user's commands.

import { withCase } from '../../../base/engine/cases.ts';
import {
  isRefusal,
  openSession,
  parseScenario,
  resolveInSlices,
  type Session,
  type SessionView,
} from '../../../base/engine/engine.ts';
import { settingValue } from '../../../base/engine/settings.ts';
import type { Sliced } from '../../../base/engine/sliced.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { DEFAULTS, type SettingValues } from '../../../generated/settings.ts';
import type { SystemPreset } from '../../../run/scenario/system-presets.ts';
import { FIELDS } from '../../../stage/scene/fields.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { FieldError } from './field-error.ts';
import { changesStart } from './outline.ts';
import { linesToContinue, readVariation, type Variation, variedText, withReadersSteps } from './variation.ts';

export interface OpenCase {
  readonly label: string;
  readonly session: Session;
  /** How many of its steps all cases have. */
  readonly sharedSteps: number;
}

/** The steps that the user has added, which follow those of each case, and the text without them. */
export interface AddedSteps {
  readonly text: string;
  readonly steps: readonly string[];
}

/** Adds them to `cases`, which the caller frees however this ends. `chosen` is what the user's buttons have changed. Throws a `FieldError`. */
export function* openCases(
  cases: OpenCase[],
  base: SessionView,
  scene: Scene,
  presets: readonly SystemPreset[],
  chosen: readonly Variation[],
  added?: AddedSteps,
): Sliced {
  const written = base.scenario().cases;
  if (written && scene.cases)
    throw new FieldError(FIELDS.figure.cases, 'This scenario has “case” lines. Use only one of the two.');
  for (const [i, label] of written?.labels.entries() ?? []) {
    const text = withCase(added?.text ?? base.text(), i);
    yield* resolveInSlices(text);
    const session = openSession(added ? withReadersSteps(text, added.steps) : text);
    cases.push({ label, session, sharedSteps: session.scenario().cases?.sharedSteps ?? 0 });
  }
  if (!scene.cases) return;

  const text = baseOfCases(added?.text ?? base.text(), scene, presets);
  const sharedSteps = linesToContinue(parseScenario(text).steps).length;
  const overrides = [...chosen, sliderValue(scene, base.scenario())];
  for (const { label, action } of scene.cases) {
    try {
      const variation = readVariation(action, text, presets);
      let varied = variedText(text, [variation, ...overrides]);
      yield* resolveInSlices(varied);
      if (added) varied = withReadersSteps(varied, added.steps);
      cases.push({ label, session: openSession(varied), sharedSteps });
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      // The line of a parse error is in a text that the author has never seen.
      const reason = 'reason' in thrown ? thrown.reason : thrown.message;
      throw new FieldError(FIELDS.figure.cases, `In “${label}”: ${reason}`);
    }
  }
}

/** A scenario without commands can go on with times or with steps. It gets steps if a case is valid only that way. */
export function baseOfCases(text: string, { cases }: Scene, presets: readonly SystemPreset[]): string {
  if (!cases || cases.every(changesStart) || parseScenario(text).script.length > 0) return text;
  function fits(base: string, action: string): boolean {
    try {
      variedText(base, [readVariation(action, base, presets)]);
      return true;
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      return false;
    }
  }
  const inSteps = `${text}\nstart`;
  return cases.some(({ action }) => !fits(text, action) && fits(inSteps, action)) ? inSteps : text;
}

const isSetting = (word: string): word is keyof SettingValues => Object.hasOwn(DEFAULTS, word);

/** The slider shows one value, so all cases have it, even before it is moved. */
function sliderValue({ slider }: Scene, { servers, settings }: Scenario): Variation {
  const [name = '', scope = null] = slider?.setting.split(' ') ?? [];
  if (name === 'servers') return { servers };
  if (!isSetting(name)) return {};
  return { settings: [{ name, scope, value: settingValue(settings, name, scope) }], keepsExceptions: true };
}
