// The panel *Controls* of an embed or a single view. Together they cover the whole scenario language, and each control adds its command to the scenario.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { commandText } from '../../engine/engine.ts';
import { GROUPS, type Group } from '../../scenario/control-groups.ts';
import type { Dispatch } from '../../state/actions.ts';
import type { State } from '../../state/state.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { MORE } from '../more/load.ts';
import { PARTS, withPart } from '../on-demand.ts';
import { withServerNames } from '../renamed.ts';
import { type TabItem, tabs } from '../tabs.ts';
import { faults } from './faults.ts';
import { type Content, type ControlsProps, field, hasGroup, timeTag, withKnownTargets } from './panel.ts';

export function controlsPanel(viewModel: ViewModel, state: State, dispatch: Dispatch): TemplateResult {
  const panel = withKnownTargets({ viewModel, state, dispatch });
  const items = (Object.keys(GROUPS) as Group[]).filter((id) => hasGroup(panel, id));
  const group = items.find((id) => id === state.scene.group) ?? 'faults';
  const find = field(panel, 'find', '').trim();
  const marked = PARTS.settings.value?.groupsWithWarnings(panel) ?? [];
  const groups = items.map((id) => ({ id, label: GROUPS[id], mark: marked.includes(id) }));
  const wide = state.layout === 'wide';
  const content =
    find === ''
      ? groupContent(group, panel)
      : withPart(MORE, ({ foundControls }) => foundControls(find, panel));
  const named = withServerNames(content, viewModel.ui);
  return html`<div class="controls-view">
    <div class="find"><h2 class=${wide ? '' : 'visually-hidden'}>Controls</h2>${wide ? nothing : groupList(groups, group, panel)}${searchField(panel)}</div>
    ${wide ? tabs('Controls', groups, group, 'controls', chooseGroup(panel)) : nothing}
    ${keyed(
      group,
      wide
        ? html`<div class="panel scroll ${group}" id="controls" role="tabpanel" aria-labelledby="controls-${group}" tabindex="0">${named}</div>`
        : html`<div class="panel scroll ${group}" id="controls" role="region" aria-label="${GROUPS[group]}" tabindex="0">${named}</div>`,
    )}
    ${wide ? lastCommand(panel) : nothing}
  </div>`;
}

function groupContent(group: Group, panel: ControlsProps): TemplateResult {
  if (group === 'faults') return faults(panel);
  return withPart(PARTS.settings, ({ groupControls }) => groupControls(group, panel));
}

const chooseGroup =
  ({ dispatch }: ControlsProps) =>
  (group: Group) =>
    dispatch({ type: 'groupChosen', group });

function searchField(panel: ControlsProps): TemplateResult {
  const seek = (event: Event) =>
    panel.dispatch({ type: 'fieldEdited', name: 'find', value: (event.target as HTMLInputElement).value });
  return html`<input type="search" class="field" placeholder="Find a control…" aria-label="Find a control"
    .value=${field(panel, 'find', '')} @input=${seek} />`;
}

/** The groups as a drop-down list, where there is no room for tabs. */
function groupList(groups: readonly TabItem<Group>[], group: Group, panel: ControlsProps): TemplateResult {
  const change = (event: Event) => chooseGroup(panel)((event.target as HTMLSelectElement).value as Group);
  return html`<select class="field" aria-label="Control group" @change=${change}>${groups.map(
    ({ id, label, mark }) =>
      html`<option value=${id} .selected=${id === group}>${label}${mark ? ' (!)' : ''}</option>`,
  )}</select>`;
}

/** The last command, below all groups. The explanation of a control covers it while the control has the pointer or the focus. */
function lastCommand(panel: ControlsProps): Content {
  const { viewModel } = panel;
  const commands = viewModel.lastCommands;
  // The first write comes after its settings.
  const first = commands.find(({ type }) => type === 'operation') ?? commands[0];
  return html`<div class="last">${
    first === undefined
      ? html`<p class="soft">Each control adds a command to the scenario at the current time: <code>${timeTag(panel)} …</code></p>`
      : html`<p class="soft">Added: <code>${commandText(first)}</code>${commands.length > 1 ? ` and ${commands.length - 1} more` : nothing}</p>`
  }</div>`;
}
