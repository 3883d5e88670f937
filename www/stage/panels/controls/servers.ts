// The controls for the disks, clocks and logs of servers, and for the members of the cluster.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t, tParts } from '../../../base/translations/t.ts';
import type { Command, Frame } from '../../../generated/engine.ts';
import { DISK_REPLACEMENTS } from '../../../generated/faults.ts';
import { fault } from '../../../run/scenario/commands.ts';
import { entered } from '../../../run/scenario/entered.ts';
import { possibleActions } from '../../../run/scenario/possible-actions.ts';
import { idsOf, noLeader, targetServers } from './faults.ts';
import { type Content, type ControlsProps, field, selectField, targetRow } from './panel.ts';
import { commandControl, settings } from './setting.ts';
import { textForm } from './text-field.ts';

const DISK_COMMANDS = ['backup', ...DISK_REPLACEMENTS.toReversed()] as const;

export function disk(panel: ControlsProps): TemplateResult {
  const isRaft = panel.viewModel.frame.protocol === 'raft';
  return html`${targetRow(panel, t('All'))}
    ${settings('disk', panel)}
    <h3>${t('Once')}</h3>
    ${stallForm(panel)}
    ${isRaft ? html`<div class="buttons">${DISK_COMMANDS.map((name) => diskControl(name, panel))}</div>` : nothing}`;
}

export function stallForm(panel: ControlsProps): TemplateResult {
  const { commands, textField } = textForm(panel, ['stall'], (form) =>
    entered((read) =>
      idsOf(targetServers(panel, 'all')).map((server) => ({
        type: 'stall',
        server,
        us: read('time', field(form, 'stall', '300ms')),
      })),
    ),
  );
  return html`<div class="form two">${textField('stall', t('For'), '300ms')}${commandControl('stall', commands, panel)}</div>`;
}

export function diskControl(name: (typeof DISK_COMMANDS)[number], panel: ControlsProps): TemplateResult {
  const commands = [fault(name, idsOf(targetServers(panel, 'all')))];
  if (name === 'backup') return commandControl(name, commands, panel);
  const obstacle = noTargets(panel) ?? (name === 'restore-backup' ? missingBackup(panel) : null);
  return commandControl(name, commands, panel, { kind: 'danger', obstacle });
}

const noTargets = ({ state }: ControlsProps): string | null =>
  state.targets.length === 0 ? t('Choose a server first.') : null;

function missingBackup({ viewModel: { scenario, frame }, state }: ControlsProps): string | null {
  const saved = scenario.script.flatMap(({ atUs, command }) =>
    atUs <= frame.atUs && command.type === 'fault' && command.fault === 'backup' ? command.servers : [],
  );
  // A script can back up “the leader”, and only the engine knows which server that was.
  const lacking = saved.includes('leader') ? undefined : state.targets.find((id) => !saved.includes(id));
  return lacking ? t('# has no backup.', lacking) : null;
}

export function clocks(panel: ControlsProps): TemplateResult {
  return html`${targetRow(panel, t('All'))}
    ${settings('clocks', panel)}
    <h3>${t('Once')}</h3>
    ${jumpForm(panel)}
    <p class="soft">${tParts('The clock error that leases tolerate is a setting in the group #.', html`<i>${t('Reading')}</i>`)}</p>`;
}

export function jumpForm(panel: ControlsProps): TemplateResult {
  const { commands, textField } = textForm(panel, ['jump'], (form) =>
    entered((read) =>
      idsOf(targetServers(panel, 'all')).map((server) => ({
        type: 'clockJump',
        server,
        us: read('time', field(form, 'jump', '+500ms'), true),
      })),
    ),
  );
  return html`<div class="form two">${textField('jump', t('By'), '+500ms')}${commandControl('clock-jump', commands, panel)}</div>`;
}

export function log(panel: ControlsProps): TemplateResult {
  return html`${settings('log', panel)}
    <h3>${t('Once')}</h3>
    ${targetRow(panel, t('All'))}
    ${snapshotControl(panel)}`;
}

export function snapshotControl(panel: ControlsProps): TemplateResult {
  const { frame } = panel.viewModel;
  const servers = idsOf(targetServers(panel, 'all').filter((one) => possibleActions(one, frame).snapshot));
  return commandControl(
    'snapshot',
    servers.map((server) => ({ type: 'snapshot', server })),
    panel,
    { obstacle: servers.length > 0 ? null : t('No chosen server runs and has applied entries in its log.') },
  );
}

const MEMBER_CHANGES = ['add', 'learner', 'remove', 'voters', 'recover'] as const;
const ANYONE = 'the leader';

export function members(panel: ControlsProps): TemplateResult {
  const { frame } = panel.viewModel;
  const pick: Content =
    panel.state.targets.length === 0
      ? html`<p class="soft">${t('Select the servers to add, to remove or to make voters.')}</p>`
      : nothing;
  return html`${targetRow(panel, t('None'))}${pick}
    <div class="form">${selectField(panel, 'via', t('Send to'), [ANYONE, ...idsOf(frame.servers)])}</div>
    <div class="buttons">${MEMBER_CHANGES.map((change) => memberControl(change, panel))}</div>`;
}

export function memberControl(change: (typeof MEMBER_CHANGES)[number], panel: ControlsProps): TemplateResult {
  const servers = idsOf(targetServers(panel, 'leader'));
  if (change === 'recover')
    return commandControl(change, [{ type: 'recover', servers }], panel, {
      kind: 'danger',
      obstacle: noTargets(panel),
    });
  const { frame } = panel.viewModel;
  const receiver = field(panel, 'via', ANYONE);
  const via = receiver === ANYONE ? null : receiver;
  const sets = change === 'voters' ? [servers] : servers.map((id) => [id]);
  const commands = sets.map((servers): Command => ({ type: 'change', change, servers, via }));
  // Whoever chooses the receiver may want to see it refuse.
  const obstacle =
    noTargets(panel) ?? (via ? null : (noLeader(frame) ?? memberObstacle(change, servers, frame)));
  return commandControl(change, commands, panel, { obstacle });
}

function memberObstacle(
  change: (typeof MEMBER_CHANGES)[number],
  servers: readonly string[],
  frame: Frame,
): string | null {
  const { voters, learners } = frame.configuration;
  if (change === 'voters')
    return String(servers) === String(voters) ? t('These are the voters already.') : null;
  for (const id of servers) {
    const [isVoter, isLearner] = [voters.includes(id), learners.includes(id)];
    if (change === 'remove' && !isVoter && !isLearner) return t('# is not a member.', id);
    if (change === 'remove' && isVoter && voters.length === 1) return t('# is the only voter.', id);
    if (change === 'add' && isVoter) return t('# is a voter already.', id);
    if (change === 'learner' && isLearner) return t('# is a learner already.', id);
  }
  return null;
}
