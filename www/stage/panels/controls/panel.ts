// Building blocks of all groups of controls: buttons, fields, and rows that explain what they do and show the command that they give.

import { html, nothing, type TemplateResult } from 'lit-html';
import { commandText, valueText } from '../../../base/engine/engine.ts';
import { t } from '../../../base/translations/t.ts';
import { alikeOf, shownName, summarize } from '../../../diagrams/large-clusters.ts';
import type { Group } from '../../../run/scenario/control-groups.ts';
import type { Entered } from '../../../run/scenario/entered.ts';
import type { CommandWord } from '../../../run/scenario/vocabulary.ts';
import { type Dispatch, giving } from '../../state/actions.ts';
import type { State } from '../../state/state.ts';
import type { ViewModel } from '../../state/view-model.ts';

export type Content = TemplateResult | typeof nothing;

/** What a group of controls needs to render. */
export interface ControlsProps {
  readonly viewModel: ViewModel;
  readonly state: State;
  readonly dispatch: Dispatch;
  /** What to add to the explanation of a control that gives these commands. */
  readonly remarkOn?: (commands: Entered) => Content;
}

export interface ButtonOptions {
  /** Classes: `small`, `danger`, `primary`. */
  readonly kind?: string;
  /** Why the button is disabled. */
  readonly obstacle?: string | null;
  /** The text on the button, if it differs from the label of the command. */
  readonly text?: string;
  /** The explanation, if that of the command does not fit the text on the button. */
  readonly description?: string;
  /** Tells apart several buttons for the same command. */
  readonly id?: string;
  /** The name for screen readers, if the visible text is not enough without its surroundings. Begins with the visible text. */
  readonly label?: string;
}

/** The time of the playhead as a line of a scenario begins with it. */
export const timeTag = ({ viewModel }: ControlsProps): string =>
  `@${valueText('time', viewModel.frame.atUs)}`;

/** The line that these commands add to the scenario. */
export function preview(commands: Entered, panel: ControlsProps): Content {
  if (typeof commands === 'string') return nothing;
  const [first] = commands;
  if (!first) return nothing;
  const isInitial = panel.viewModel.frame.atUs === 0 && first.type === 'set'; // it joins the header, without a time
  const more = commands.length > 1 ? t('  and # more', commands.length - 1) : '';
  return html`<code>${isInitial ? '' : `${timeTag(panel)} `}${commandText(first)}${more}</code>`;
}

/** Adds an explanation and the resulting command to a control. They appear below the panel while the control has the pointer or the focus. */
export function withExplanation(
  id: string,
  content: TemplateResult,
  description: unknown,
  commands: Entered,
  panel: ControlsProps,
  className = '',
): TemplateResult {
  return html`<div class="told ${className}">${content}
    <div class="says" id="says-${id}"><p>${description}${panel.remarkOn?.(commands)}</p>${preview(commands, panel)}</div>
  </div>`;
}

/** A link can select a server that the run lacks, and an edit of the scenario can remove a chosen one. */
export function withKnownTargets(panel: ControlsProps): ControlsProps {
  const { viewModel, state } = panel;
  const targets = state.targets.filter((name) => viewModel.frame.servers.some(({ id }) => id === name));
  return { ...panel, state: { ...state, targets } };
}

/** The groups that do not apply to two-phase commit. */
const RAFT_ONLY: readonly Group[] = ['log', 'reads', 'members', 'rules'];

export const hasGroup = ({ viewModel }: ControlsProps, group: Group): boolean =>
  viewModel.frame.protocol === 'raft' || !RAFT_ONLY.includes(group);

/** A button for a command of the scenario language, with its explanation. */
export function commandWithHelp(
  { name, label, description }: CommandWord,
  commands: Entered,
  panel: ControlsProps,
  options: ButtonOptions = {},
): TemplateResult {
  const words = options.text ?? t(label);
  const id = `command-${options.id ?? name}`;
  const button = html`<button type="button" class="button ${options.kind ?? ''}" aria-describedby="says-${id}" aria-label=${options.label ?? nothing}
    ?disabled=${!!options.obstacle} @click=${() => panel.dispatch(giving(commands))}>${words}</button>`;
  const explanation = withObstacle(options.description ?? t(description), options.obstacle);
  return withExplanation(id, button, explanation, options.obstacle ? [] : commands, panel);
}

/** What a control does, and why it cannot do that now. */
export const withObstacle = (description: unknown, obstacle?: string | null): unknown =>
  obstacle ? html`${description} <span class="obstacle">${obstacle}</span>` : description;

/** Chooses the servers to which the controls apply. `none` is the label for no choice. */
export function targetRow(panel: ControlsProps, none: string): TemplateResult {
  const { viewModel, state, dispatch } = panel;
  const chip = (words: string, on: boolean, servers: readonly string[]) =>
    html`<button type="button" class="chip toggle" aria-pressed=${on} @click=${() => dispatch({ type: 'targetsChosen', servers })}>${words}</button>`;
  return html`<div class="chips" role="group" aria-label=${t('Servers|group')}>
    ${chip(t(none), state.targets.length === 0, [])}
    ${summarize(viewModel.frame, viewModel.ui).servers.map((server) => {
      const names = alikeOf(server);
      const isOn = names.every((name) => state.targets.includes(name));
      const others = state.targets.filter((name) => !names.includes(name));
      const name = names.length > 1 && !server.up ? t('# down', shownName(server)) : shownName(server);
      return chip(name, isOn, isOn ? others : [...others, ...names].sort());
    })}
  </div>`;
}

/** The value of a form field. It is in the page's state, so that the form can show the resulting command while the reader types. */
export const field = ({ state }: ControlsProps, name: string, initial: string): string =>
  state.fields[name] ?? initial;

export function selectField(
  panel: ControlsProps,
  name: string,
  label: string,
  options: readonly string[],
  names: Readonly<Record<string, string>> = {},
  chosen = field(panel, name, options[0] ?? ''),
): TemplateResult {
  const edit = (event: Event) =>
    panel.dispatch({ type: 'fieldEdited', name, value: (event.target as HTMLSelectElement).value });
  return html`<label>${label}<select class="field" aria-label=${label} @change=${edit}>${options.map(
    (value) =>
      html`<option value=${value} .selected=${value === chosen}>${t(names[value] ?? value)}</option>`,
  )}</select></label>`;
}
