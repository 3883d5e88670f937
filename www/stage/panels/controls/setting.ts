// Renders a setting as a row: its name, a control for its kind of value, and a button that resets it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { parseScenario, parseValue, valueText } from '../../../base/engine/engine.ts';
import { hasCommand } from '../../../base/engine/scenario.ts';
import {
  exceptions,
  isLink,
  resetValue,
  type Settings,
  scopeText,
  settingValue,
  targetOf,
} from '../../../base/engine/settings.ts';
import { t } from '../../../base/translations/t.ts';
import type { Command, Scenario, Scope, TimeRange, Value } from '../../../generated/engine.ts';
import { wayOption } from '../../../run/explain/ways-to-read.ts';
import type { Group } from '../../../run/scenario/control-groups.ts';
import { askingFor, type Entered, entered, refusalOf } from '../../../run/scenario/entered.ts';
import { COMMANDS, canBeRare, SETTINGS, type SettingWord } from '../../../run/scenario/language.ts';
import { nearestStep, sliderSteps, VALUE_FIELDS } from '../../../run/scenario/slider-steps.ts';
import { findCommand, isAvailable } from '../../../run/scenario/vocabulary.ts';
import { giving } from '../../state/actions.ts';
import { UNSENT_SETTING } from '../../state/state.ts';
import { errorOf, fieldError } from '../field-error.ts';
import { icons } from '../icons.ts';
import { linksOf, targetLink } from './links.ts';
import {
  type ButtonOptions,
  type Content,
  type ControlsProps,
  commandWithHelp,
  withExplanation,
} from './panel.ts';

/** A button for the command with this name. */
export const commandControl = (
  name: string,
  commands: Entered,
  panel: ControlsProps,
  look: ButtonOptions = {},
): TemplateResult => commandWithHelp(findCommand(name, COMMANDS), commands, panel, look);

/** One row per setting of a group. */
export const settings = (group: Group, panel: ControlsProps): readonly Content[] =>
  SETTINGS.filter((one) => one.group === group && isAvailable(one, panel.viewModel.frame.protocol)).map(
    (one) => settingRow(one, panel),
  );

/** The links or servers to which a setting applies. `null` stands for all of them. */
function scopesOf({ scope }: SettingWord, panel: ControlsProps): readonly (Scope | null)[] {
  const { state, viewModel } = panel;
  if (scope === '[link]') return linksOf(panel) ?? [null];
  if (scope === '') return [null];
  if (state.targets.length > 0) return state.targets;
  return scope === 'server' ? viewModel.frame.servers.map(({ id }) => id) : [null];
}

/** How a search shows a setting. */
interface RowLook {
  /** Replaces the name, if a heading has it already. */
  readonly lead?: string;
  /** Leaves out the field for rare values while it is empty. */
  readonly isBrief?: boolean;
}

export function settingRow(
  word: SettingWord,
  panel: ControlsProps,
  { lead, isBrief }: RowLook = {},
): TemplateResult {
  const { name, kind } = word;
  const [label, description] = [t(word.label), t(word.description)];
  const { viewModel, state, dispatch } = panel;
  const scopes = scopesOf(word, panel);
  const [scope = null] = scopes;
  const current: Value = settingValue(viewModel.frame.settings, name, scope);
  const commandsFor = (value: Value) =>
    scopes.map((one): Command => ({ type: 'set', setting: { name, scope: one, value } }));
  const apply = (value: Value) => dispatch(giving(commandsFor(value)));
  const fieldOf = (end: number | 'rare') => `${UNSENT_SETTING}${targetOf({ name, scope })} ${end}`;
  const ends = (typeof current === 'object' ? [current.minUs, current.maxUs] : [current]).map((end) =>
    valueText(VALUE_FIELDS[kind], end),
  );
  const shown = ends.map((text, end) => state.fields[fieldOf(end)] ?? text);
  /** The commands for these texts in the fields. A range keeps its rare part. */
  const commandsIn = (texts: readonly string[]) =>
    limitRefusal(word, texts) ??
    entered((read) => {
      const [first = '', last = first] = texts;
      if (typeof current === 'object')
        return commandsFor({ ...current, minUs: read('time', first), maxUs: read('time', last) });
      const isWord = word.values.slice(word.limits.length).includes(first.trim());
      return commandsFor(isWord ? first.trim() : read(VALUE_FIELDS[kind], first, kind === 'drift'));
    });
  const error = errorOf(commandsIn(shown), state);
  const fields: ValueFields = {
    shown,
    error,
    commandsIn,
    isEdited: String(shown) !== String(ends),
    edit: (texts) => {
      for (const [end, value] of texts.entries())
        dispatch({ type: 'fieldEdited', name: fieldOf(end), value });
    },
    apply: (texts) => dispatch(giving(commandsIn(texts))),
  };
  const before = resetValue(viewModel.frame.settings, name, scope, defaultsOf(viewModel.scenario));
  const content = html`<span class="setting-name">${lead ?? label}${before === null ? nothing : resetButton(word, before, apply)}</span>
  ${kind === 'choice' ? choice(word, current, apply) : quantity(word, fields)}
  ${canBeRare(word) && typeof current === 'object' && (current.rare || !isBrief) ? sometimesField(word, current, commandsFor, fieldOf('rare'), panel) : nothing}`;
  const className = `setting ${before === null ? '' : 'changed'} ${kind === 'range' ? kind : ''}`;
  return html`${withExplanation(name, content, description, commandsIn(shown), panel, className)}${exceptionChips(word, scopes, panel)}`;
}

/** The engine would refuse a number beyond its limits too, but may word that in units which the field does not show. */
function limitRefusal({ kind, limits, values }: SettingWord, texts: readonly string[]): string | null {
  const [least = -Infinity, most = Infinity] = limits;
  const wrong = texts.find((text) => {
    const value = parseValue(VALUE_FIELDS[kind], text);
    return typeof value === 'number' && (value < least || value > most);
  });
  return wrong === undefined
    ? null
    : askingFor(t('a value from # to #', values[0] ?? '', values[1] ?? ''), wrong);
}

let stepDefaults: Settings | undefined;

/** Steps have defaults of their own, which their timed form keeps. They are the settings of any text with steps that sets none. */
function defaultsOf(scenario: Scenario): Settings {
  if (!hasCommand(scenario, ({ type }) => type === 'steer')) return [];
  stepDefaults ??= parseScenario('start').settings;
  return stepDefaults;
}

type Apply = (value: Value) => void;

function resetButton({ kind, label }: SettingWord, value: Value, apply: Apply): TemplateResult {
  const text = valueText(VALUE_FIELDS[kind], value);
  return html`<button type="button" class="tool back" title=${t('Reset to #', text)} aria-label=${t('Reset # to #', t(label), text)}
    @click=${() => apply(value)}>${icons.undo}</button>`;
}

const inputValue = (event: Event): string => (event.target as HTMLInputElement).value;

/** How slow the disk or link is at times, and how often. */
function sometimesField(
  { label, name }: SettingWord,
  range: TimeRange,
  commandsFor: (value: Value) => readonly Command[],
  field: string,
  { state, dispatch }: ControlsProps,
): TemplateResult {
  const shown = state.fields[field] ?? valueText('rare', range);
  const commandsIn = (text: string): Entered => {
    const value = parseValue('rare', text.trim());
    if (text.trim() !== '' && value === null) return refusalOf('rare', text);
    return entered(() => commandsFor({ ...range, rare: (typeof value === 'object' && value?.rare) || null }));
  };
  const error = errorOf(commandsIn(shown), state);
  return html`<label class="sometimes soft">${t('sometimes')} <input class="field number" aria-label=${t('#, sometimes', t(label))} aria-describedby="says-${name}"
    aria-invalid=${error !== null} autocomplete="off" spellcheck="false" placeholder="500ms 1%" .value=${live(shown)}
    @input=${(event: Event) => dispatch({ type: 'fieldEdited', name: field, value: inputValue(event) })}
    @change=${(event: Event) => dispatch(giving(commandsIn(inputValue(event))))} /></label>${fieldError(error)}`;
}

function choice({ name, label, values }: SettingWord, current: Value, apply: Apply): TemplateResult {
  if (values[0] === 'on') return toggle(t(label), name, current === 'on', (on) => apply(on ? 'on' : 'off'));
  return html`<select class="field" aria-label=${t(label)} aria-describedby="says-${name}" @change=${(event: Event) => apply(inputValue(event))}>${values.map(
    (one) =>
      html`<option value=${one} lang=${name === 'reads' ? nothing : 'en'} .selected=${live(one === current)}>${name === 'reads' ? wayOption(one) : one}</option>`,
  )}</select>`;
}

/** A switch. */
export const toggle = (
  label: string,
  id: string,
  on: boolean,
  change: (on: boolean) => void,
): TemplateResult =>
  html`<button type="button" class="switch" role="switch" aria-checked=${on} aria-label=${label} aria-describedby="says-${id}"
    @click=${() => change(!on)}></button>`;

/** The fields of a number, or of both ends of a range, while the reader edits them. `edit` changes what they show, `apply` gives the command. */
interface ValueFields {
  readonly shown: readonly string[];
  readonly error: string | null;
  readonly isEdited: boolean;
  readonly commandsIn: (texts: readonly string[]) => Entered;
  readonly edit: (texts: readonly string[]) => void;
  readonly apply: (texts: readonly string[]) => void;
}

/** A number or a range, with a text field and a slider for each end. */
function quantity(
  word: SettingWord,
  { shown, error, isEdited, commandsIn, apply, edit }: ValueFields,
): TemplateResult {
  const { kind, name } = word;
  const label = t(word.label);
  const all = sliderSteps(word);
  /** On the slider, a word such as `never` is beyond all numbers. */
  const numberIn = (text: string) => Number(parseValue(VALUE_FIELDS[kind], text) ?? Infinity);
  /** The texts with one end changed. If the ends would cross, the other end moves too. */
  const withEnd = (at: number, text: string): readonly string[] => {
    const texts = shown.with(at, text);
    const [min = 0, max = min] = texts.map(numberIn);
    return min > max && min < Infinity ? [text, text] : texts;
  };
  const names = shown.length === 1 ? [label] : [t('#, at least', label), t('#, at most', label)];
  // A slider that is moved with keys applies its value on Enter or when it loses the focus, not after each key.
  const dataOf = (event: Event) => (event.target as HTMLElement).dataset;
  const onKey = (event: KeyboardEvent) => {
    if (event.key === 'Enter' && dataOf(event).keys) apply(shown);
    else dataOf(event).keys = 'yes';
  };
  const applyKeyboardChange = (event: Event) => {
    if (dataOf(event).keys && isEdited) apply(shown);
    delete dataOf(event).keys;
  };
  const sliderValue = (event: Event) => {
    const step = all[Number(inputValue(event))] ?? 0;
    return valueText(VALUE_FIELDS[kind], step === Infinity ? (word.values[2] ?? '') : step);
  };
  return html`<span class="quantity">${shown.map(
    (
      end,
      at,
    ) => html`${at === 1 ? html`<span class="soft" aria-hidden="true">–</span>` : nothing}<input class="field number" aria-label=${names[at] ?? ''}
      aria-describedby="says-${name}" aria-invalid=${error !== null && typeof commandsIn([end]) === 'string'} autocomplete="off" spellcheck="false" .value=${live(end)}
      @input=${(event: Event) => edit(shown.with(at, inputValue(event)))}
      @change=${(event: Event) => apply(withEnd(at, inputValue(event)))} />`,
  )}</span>${fieldError(error)}
  <span class="sliders">${shown.map(
    (
      end,
      at,
    ) => html`<input type="range" min="0" max=${all.length - 1} aria-label=${t('#, slider', names[at] ?? '')} aria-valuetext=${end}
      .value=${live(String(nearestStep(all, numberIn(end))))}
      @keydown=${onKey} @blur=${applyKeyboardChange} @pointerdown=${applyKeyboardChange}
      @input=${(event: Event) => edit(withEnd(at, sliderValue(event)))}
      @change=${(event: Event) => !dataOf(event).keys && apply(withEnd(at, sliderValue(event)))} />`,
  )}</span>`;
}

/** Servers or links with another value than the ones that the row shows. A click selects them. */
function exceptionChips(
  { name, kind, label }: SettingWord,
  scopes: readonly (Scope | null)[],
  panel: ControlsProps,
): Content {
  const chosen = new Set(scopes.map(scopeText));
  const others = exceptions(panel.viewModel.frame.settings, name).filter(
    ({ scope }) => !chosen.has(scopeText(scope)),
  );
  if (others.length === 0) return nothing;
  const choose = (scope: Scope) => {
    if (isLink(scope)) targetLink(scope, panel);
    else if (typeof scope === 'string') panel.dispatch({ type: 'targetsChosen', servers: [scope] });
  };
  return html`<div class="chips others" aria-label=${t('#: exceptions', t(label))}>${others.map(
    ({ scope, value }) =>
      html`<button type="button" class="link" @click=${() => choose(scope)}>${scopeText(scope)} ${valueText(VALUE_FIELDS[kind], value)}</button>`,
  )}</div>`;
}
