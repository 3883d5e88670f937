// The controls for the disks, clocks and logs of servers, and for the members of the cluster.

import { html, nothing, type TemplateResult } from 'lit-html';
import { DISK_REPLACEMENTS } from '../../generated/faults.ts';
import { fault } from '../../scenario/commands.ts';
import { entered } from '../../scenario/entered.ts';
import { idsOf, targetServers } from './faults.ts';
import { type Content, type ControlsProps, field, selectField, targetRow } from './panel.ts';
import { commandControl, settings } from './setting.ts';
import { textField } from './text-field.ts';

export function disk(panel: ControlsProps): TemplateResult {
  const chosen = idsOf(targetServers(panel, 'all'));
  const stall = entered((read) =>
    chosen.map((server) => ({ type: 'stall', server, us: read('time', field(panel, 'stall', '300ms')) })),
  );
  return html`${targetRow(panel, 'All')}
    ${settings('disk', panel)}
    <h3>Once</h3>
    <div class="form two">
      ${textField(panel, 'stall', 'For', '300ms')}
      ${commandControl('stall', stall, panel)}
    </div>
    ${
      panel.viewModel.frame.protocol === 'raft'
        ? html`<div class="buttons">${commandControl('backup', [fault('backup', chosen)], panel)}${DISK_REPLACEMENTS.toReversed().map(
            (name) =>
              commandControl(name, [fault(name, chosen)], panel, {
                kind: 'danger',
                disabled: panel.state.targets.length === 0,
              }),
          )}</div>`
        : nothing
    }`;
}

export function clocks(panel: ControlsProps): TemplateResult {
  const jump = entered((read) =>
    idsOf(targetServers(panel, 'all')).map((server) => ({
      type: 'clockJump',
      server,
      us: read('time', field(panel, 'jump', '+500ms'), true),
    })),
  );
  return html`${targetRow(panel, 'All')}
    ${settings('clocks', panel)}
    <h3>Once</h3>
    <div class="form two">
      ${textField(panel, 'jump', 'By', '+500ms')}
      ${commandControl('clock-jump', jump, panel)}
    </div>
    <p class="soft">The clock error that leases tolerate is a setting in the group <i>Reading</i>.</p>`;
}

export function log(panel: ControlsProps): TemplateResult {
  return html`${settings('log', panel)}
    <h3>Once</h3>
    ${targetRow(panel, 'All')}
    ${commandControl(
      'snapshot',
      targetServers(panel, 'all')
        .filter(({ up }) => up)
        .map(({ id }) => ({ type: 'snapshot', server: id })),
      panel,
    )}`;
}

export function members(panel: ControlsProps): TemplateResult {
  const { frame } = panel.viewModel;
  const servers = idsOf(targetServers(panel, 'leader'));
  const receiver = field(panel, 'via', ANYONE);
  const via = receiver === ANYONE ? null : receiver;
  const off = panel.state.targets.length === 0;
  const pick: Content = off
    ? html`<p class="soft">Select the servers to add, to remove or to make voters.</p>`
    : nothing;
  return html`${targetRow(panel, 'None')}${pick}
    <div class="form">${selectField(panel, 'via', 'Send to', [ANYONE, ...frame.servers.map(({ id }) => id)])}</div>
    <div class="buttons">
      ${(['add', 'learner', 'remove'] as const).map((change) =>
        commandControl(
          change,
          servers.map((id) => ({ type: 'change', change, servers: [id], via })),
          panel,
          { disabled: off },
        ),
      )}
      ${commandControl('voters', [{ type: 'change', change: 'voters', servers, via }], panel, { disabled: off })}
      ${commandControl('recover', [{ type: 'recover', servers }], panel, { kind: 'danger', disabled: off })}
    </div>`;
}

const ANYONE = 'the leader';
