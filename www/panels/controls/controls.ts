// The panel with all controls, in groups. Together they cover the whole scenario language, and each control adds its command to the scenario.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { commandText } from '../../engine/engine.ts';
import { GROUPS, type Group } from '../../scenario/control-groups.ts';
import type { Dispatch } from '../../state/actions.ts';
import type { State } from '../../state/state.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { PARTS, withPart } from '../on-demand.ts';
import { withServerNames } from '../renamed.ts';
import { type TabItem, tabs } from '../tabs.ts';
import { faults } from './faults.ts';
import { type Content, type ControlsProps, field, timeTag } from './panel.ts';

/** The groups that do not apply to two-phase commit. */
const RAFT_ONLY: readonly Group[] = ['log', 'reads', 'members', 'rules'];

export function controlsPanel(viewModel: ViewModel, state: State, dispatch: Dispatch): TemplateResult {
  // A link can select a server that the run lacks, and an edit of the scenario can remove a chosen one.
  const targets = state.targets.filter((name) => viewModel.frame.servers.some(({ id }) => id === name));
  const panel: ControlsProps = { viewModel, state: { ...state, targets }, dispatch };
  const isRaft = viewModel.frame.protocol === 'raft';
  const items = (Object.keys(GROUPS) as Group[]).filter((id) => isRaft || !RAFT_ONLY.includes(id));
  const group = items.includes(state.scene.group) ? state.scene.group : 'faults';
  const find = field(panel, 'find', '').trim().toLowerCase();
  const marked = PARTS.settings.value?.groupsWithWarnings(panel) ?? [];
  const groups = items.map((id) => ({ id, label: GROUPS[id], mark: marked.includes(id) }));
  const wide = state.layout === 'wide';
  const content =
    find === ''
      ? groupContent(group, panel)
      : withPart(PARTS.settings, ({ searchResults }) => searchResults(find, panel));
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
