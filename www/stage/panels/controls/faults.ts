// The controls for faults of servers (crash, power loss, pause) and for elections.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { namesOrCount } from '../../../diagrams/large-clusters.ts';
import type { Command, Frame, ServerFrame } from '../../../generated/engine.ts';
import { leaderOf, reachedBy, reachOf } from '../../../run/explain/quorum.ts';
import { downReason } from '../../../run/explain/server-down.ts';
import { twoPhaseState } from '../../../run/explain/two-phase-names.ts';
import { fault } from '../../../run/scenario/commands.ts';
import { FAULTS, findCommand } from '../../../run/scenario/vocabulary.ts';
import { serverActions } from '../selection-actions.ts';
import {
  type ButtonOptions,
  type ControlsProps,
  commandWithHelp,
  field,
  selectField,
  targetRow,
} from './panel.ts';

const faultButton = (
  name: string,
  commands: readonly Command[],
  panel: ControlsProps,
  options: ButtonOptions,
): TemplateResult => commandWithHelp(findCommand(name, FAULTS), commands, panel, options);

/** The servers that the reader has chosen. If there are none, the leader or all servers. */
export function targetServers(
  { viewModel, state }: ControlsProps,
  otherwise: 'leader' | 'all',
): readonly ServerFrame[] {
  const { servers } = viewModel.frame;
  if (state.targets.length > 0) return servers.filter(({ id }) => state.targets.includes(id));
  const leader = newestLeader(viewModel.frame);
  return otherwise === 'all' ? servers : servers.filter((one) => one === leader);
}

/** The leader or coordinator. In a split, a replaced leader can still act as one. */
export const newestLeader = (frame: Frame): ServerFrame | undefined =>
  leaderOf(frame) ?? frame.servers.find(isLeading);

export const noLeader = (frame: Frame): string | null =>
  newestLeader(frame) ? null : t('There is no leader now.');

/** What keeps an action from a server. */
export function serverObstacle(server: ServerFrame | undefined): string {
  if (!server) return t('Choose a server first.');
  if (!server.up) return t('# is down.', server.id);
  if (server.paused) return t('# is paused.', server.id);
  return t('# is running.', server.id);
}

export const isLeading = ({ up, role, twoPhase }: ServerFrame): boolean =>
  up && (role === 'leader' || twoPhase?.coordinates === true);

export const idsOf = (servers: readonly ServerFrame[]): readonly string[] => servers.map(({ id }) => id);

const BUTTONS = ['crash', 'power-off', 'pause', 'restart', 'power-on', 'resume', 'freeze'] as const;

export type ServerFault = (typeof BUTTONS)[number];

/** The chosen servers for which a fault has an effect. */
export const affectedBy = (name: ServerFault, panel: ControlsProps): readonly string[] =>
  idsOf(
    targetServers(panel, 'leader').filter((server) => serverActions(server, panel.viewModel.frame)[name].can),
  );

/** A button that gives one command for all of them. */
export function faultControl(
  name: ServerFault,
  panel: ControlsProps,
  look: ButtonOptions = {},
): TemplateResult {
  const ids = affectedBy(name, panel);
  return faultButton(name, [fault(name, ids)], panel, {
    kind: name === 'crash' || name === 'power-off' ? 'danger' : '',
    obstacle: ids.length > 0 ? null : serverObstacle(targetServers(panel, 'leader')[0]),
    label: `${t(findCommand(name, FAULTS).label)} ${namesOrCount(ids) || t('no server')}`,
    ...look,
  });
}

export function faults(panel: ControlsProps): TemplateResult {
  const { frame } = panel.viewModel;
  const isRaft = frame.protocol === 'raft';
  const chosen = targetServers(panel, 'leader');
  return html`${targetRow(panel, isRaft ? 'Leader' : t('Coordinator'))}
    <p class="soft">${chosen.length === 0 ? t('There is no leader. Select servers.') : chosen.map((server) => `${server.id}: ${stateText(server, frame)}`).join('; ')}</p>
    <div class="buttons three">${BUTTONS.map((name) => faultControl(name, panel))}</div>
    ${allUp(frame) ? nothing : faultButton('restart', [fault('restart', idsOf(frame.servers.filter((server) => !server.up)))], panel, { id: 'restart-all', text: t('Restart all') })}
    ${isRaft ? html`<h3>${t('Leadership')}</h3>${transferForm(panel)}${timeoutControl(panel)}` : nothing}`;
}

const allUp = (frame: Frame): boolean => frame.servers.every(({ up }) => up);

function stateText(server: ServerFrame, frame: Frame): string {
  if (!server.up) return t(downReason(server));
  const state = server.twoPhase
    ? twoPhaseState(server.twoPhase, frame)[0]
    : t('#, term #', t(server.role), server.term);
  return server.paused ? t('#, paused', state ?? '') : (state ?? '');
}

export function transferForm(panel: ControlsProps): TemplateResult {
  const { frame } = panel.viewModel;
  const leader = leaderOf(frame)?.id ?? '';
  const others = frame.servers.filter(({ id }) => id !== leader);
  const successor =
    others.find(({ id }) => id === field(panel, 'successor', '')) ??
    others.find((one) => transferObstacle(one, frame) === null) ??
    others[0];
  const to = successor?.id ?? '';
  const obstacle = successor ? transferObstacle(successor, frame) : t('There is no other server.');
  return html`<div class="form two">
    ${selectField(panel, 'successor', t('New leader'), idsOf(others), {}, to)}
    ${faultButton('transfer', [{ type: 'transfer', from: leader, to }], panel, { obstacle })}
  </div>`;
}

function transferObstacle(successor: ServerFrame, frame: Frame): string | null {
  const { id, up, paused } = successor;
  const leader = leaderOf(frame)?.id;
  if (!leader) return noLeader(frame);
  if (!up || paused) return serverObstacle(successor);
  if (!frame.configuration.voters.includes(id)) return t('# is not a voter.', id);
  if (!reachedBy(frame, leader).includes(id)) return t('# cannot reach #.', leader, id);
  return reachOf(frame.reach, id).canElect ? null : t('# cannot reach a majority.', id);
}

export function timeoutControl(panel: ControlsProps): TemplateResult {
  const { frame } = panel.viewModel;
  const chosen = targetServers(panel, 'leader');
  const candidates = idsOf(chosen.filter((server) => serverActions(server, frame).timeout.can));
  const [first] = chosen;
  const obstacle = first && isLeading(first) ? t('A leader has no election timer.') : serverObstacle(first);
  return faultButton(
    'timeout',
    candidates.map((server) => ({ type: 'timeout', server })),
    panel,
    { obstacle: candidates.length > 0 ? null : obstacle, label: t('Time out #', candidates.join(' ')) },
  );
}
