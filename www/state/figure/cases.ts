// Opens a run for each of a figure's `cases`.
//
// They derive from the run that the playhead belongs to, which is not drawn. So they share its seed and the user's commands.

import {
  isRefusal,
  openSession,
  parseScenario,
  type Session,
  type SessionView,
} from '../../engine/engine.ts';
import { settingValue } from '../../engine/settings.ts';
import type { Scenario } from '../../generated/engine.ts';
import { DEFAULTS, type SettingValues } from '../../generated/settings.ts';
import type { SystemPreset } from '../../scenario/system-presets.ts';
import { FIELDS } from '../../scene/fields.ts';
import type { Scene } from '../../scene/scene.ts';
import { FieldError } from './field-error.ts';
import { changesStart } from './outline.ts';
import { readVariation, type Variation, variedText, withReadersSteps } from './variation.ts';

export interface OpenCase {
  readonly label: string;
  readonly session: Session;
}

/** The steps that the user has added, which follow those of each case, and the text without them. */
export interface AddedSteps {
  readonly text: string;
  readonly steps: readonly string[];
}

/** `chosen` is what the user's buttons have changed. The caller frees the sessions. Throws a `FieldError`. */
export function openCases(
  base: SessionView,
  scene: Scene,
  presets: readonly SystemPreset[],
  chosen: readonly Variation[],
  added?: AddedSteps,
): OpenCase[] {
  const text = baseOfCases(added?.text ?? base.text(), scene, presets);
  const overrides = [...chosen, sliderValue(scene, base.scenario())];
  const cases: OpenCase[] = [];
  for (const { label, action } of scene.cases ?? []) {
    try {
      const variation = readVariation(action, text, presets);
      const varied = variedText(text, [variation, ...overrides]);
      cases.push({ label, session: openSession(added ? withReadersSteps(varied, added.steps) : varied) });
    } catch (thrown) {
      for (const { session } of cases) session.free();
      if (!isRefusal(thrown)) throw thrown;
      // The line of a parse error is in a text that the author has never seen.
      const reason = thrown.message.replace(/^line \d+, column \d+: /, '');
      throw new FieldError(FIELDS.figure.cases, `In “${label}”: ${reason}`);
    }
  }
  return cases;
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
