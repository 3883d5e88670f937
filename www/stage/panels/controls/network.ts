// The controls for the network: partitions, cut links, settings of links, and the next message on a link.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Link } from '../../../base/engine/settings.ts';
import { t } from '../../../base/translations/t.ts';
import { namesOrCount } from '../../../diagrams/large-clusters.ts';
import type { Command, Frame, Handling } from '../../../generated/engine.ts';
import { isPartitioned } from '../../../run/explain/quorum.ts';
import { HEAL, partition } from '../../../run/scenario/commands.ts';
import { COMMANDS } from '../../../run/scenario/language.ts';
import { inOrder, leftToRight, moveCommand } from '../../../run/scenario/partition.ts';
import { findCommand, kindsOf } from '../../../run/scenario/vocabulary.ts';
import type { Action } from '../../state/actions.ts';
import { linesOf } from '../command-lines.ts';
import { newestLeader, noLeader } from './faults.ts';
import { linkRow, linksOf } from './links.ts';
import { type Content, type ControlsProps, commandWithHelp, field, selectField } from './panel.ts';
import { commandControl, settings } from './setting.ts';

export function network(panel: ControlsProps): TemplateResult {
  const { frame } = panel.viewModel;
  return html`
    ${panel.state.partitionChoice === null ? partitionButtons(panel) : partitionForm(frame, panel)}
    <h3>${t('Links')}</h3>
    ${linkRow(panel)}
    ${settings('network', panel)}
    ${cutButtons(panel)}
    <h3>${t('The next message on this link')}</h3>
    ${messageButtons(panel)}`;
}

/** A common way to divide the network. */
interface PartitionPreset {
  readonly name: string;
  readonly description: string;
  readonly commands: readonly Command[];
  /** The smallest cluster of which the description is true. */
  readonly leastServers: number;
  readonly needsLeader?: true;
}

/** The common partitions of these servers. `role` is what the protocol calls the `leader`. */
export function partitions(
  names: readonly string[],
  leader: string,
  role = 'Leader',
): readonly PartitionPreset[] {
  const others = names.filter((id) => id !== leader);
  const half = [leader, ...others.slice(0, Math.ceil(names.length / 2) - 2)].filter(Boolean);
  const rest = names.filter((id) => !half.includes(id));
  const sides = names.filter((id) => id !== others[0]);
  const [left, right] = [sides.slice(0, sides.length / 2), sides.slice(sides.length / 2)];
  const cuts = (senders: readonly string[], receivers: readonly string[]) =>
    senders.flatMap((from) => receivers.map((to): Command => ({ type: 'cut', from, to })));
  const apart = (a: number, b: number) =>
    Math.min((a - b + names.length) % names.length, (b - a + names.length) % names.length) > 1;
  return [
    {
      name: t('# split off', role),
      description: t('The leader cannot reach any other server. The others can reach each other.'),
      commands: [partition([leader], others)],
      leastServers: 2,
      needsLeader: true,
    },
    {
      name: t('# in minority', role),
      description: t(
        'The leader can reach fewer than half of the servers, so it cannot commit entries. The other side can.',
      ),
      commands: [partition(half, rest)],
      leastServers: 3,
      needsLeader: true,
    },
    {
      name: t('# cannot receive', role),
      description: t('The other servers receive its messages, but it receives none of theirs.'),
      commands: cuts(others, [leader]),
      leastServers: 2,
      needsLeader: true,
    },
    {
      name: t('# cannot send', role),
      description: t('It receives the other servers’ messages, but nothing it sends reaches them.'),
      commands: cuts([leader], others),
      leastServers: 2,
      needsLeader: true,
    },
    {
      name: t('Bridge'),
      description: t('Two groups of servers are connected only through one server.'),
      commands: [...cuts(left, right), ...cuts(right, left)],
      leastServers: 3,
    },
    {
      name: t('Ring'),
      description: t('Each server can reach only its two neighbours.'),
      commands: names.flatMap((id, i) =>
        cuts(
          [id],
          names.filter((_, j) => apart(i, j)),
        ),
      ),
      leastServers: 4,
    },
  ];
}

/** In large clusters, some partitions would need thousands of cuts. */
const MOST_CUTS = 330;

/** A button for each common partition that this cluster can have, by the partition's position in `partitions`. */
export function presetButtons(panel: ControlsProps): readonly Content[] {
  const { frame } = panel.viewModel;
  const names = frame.servers.map(({ id }) => id);
  const role = frame.protocol === 'raft' ? 'Leader' : t('Coordinator');
  const all = partitions(names, newestLeader(frame)?.id ?? names[0] ?? '', role);
  return all.map(({ name, description, commands, leastServers, needsLeader }, i) => {
    if (commands.length > MOST_CUTS) return nothing;
    let obstacle = needsLeader ? noLeader(frame) : null;
    if (names.length < leastServers) obstacle = t('This needs at least # servers.', leastServers);
    // The description is of the whole network, so earlier faults end. A partition replaces the one before it by itself.
    const heals = commands[0]?.type === 'partition' ? frame.cuts.length > 0 : isPartitioned(frame);
    const look = { id: `partition-${i}`, text: name, description, obstacle };
    return commandControl('partition', heals ? [HEAL, ...commands] : commands, panel, look);
  });
}

export function healControl(panel: ControlsProps): TemplateResult {
  const isSplit = isPartitioned(panel.viewModel.frame);
  return commandControl('heal', [HEAL], panel, {
    kind: isSplit ? 'primary' : '',
    obstacle: isSplit ? null : t('The network is whole.'),
  });
}

function partitionButtons(panel: ControlsProps): TemplateResult {
  const { viewModel, dispatch } = panel;
  const { frame } = viewModel;
  if (frame.servers.length < 2) return html``;
  return html`<div class="buttons">
    ${presetButtons(panel)}
    <button type="button" class="button" title="partition … | …" @click=${() => dispatch({ type: 'partitionStarted' })}>${t('Other…')}</button>
    ${healControl(panel)}
  </div>
  ${frame.groups ? html`<p class="soft">${t('Current split: #', frame.groups.map(namesOrCount).join(' | '))}</p>` : nothing}`;
}

const OTHER_SIDE = 'other-side';

function partitionForm(frame: Frame, panel: ControlsProps): TemplateResult {
  const { state, dispatch } = panel;
  const side = state.partitionChoice ?? [];
  const names = [...frame.servers, ...frame.clients].map(({ id }) => id);
  const rest = names.filter((id) => !side.includes(id));
  const other = rest.filter((id) => field(panel, OTHER_SIDE, '').split(' ').includes(id));
  const commands =
    side.length > 0 && other.length > 0
      ? [partition(...leftToRight([inOrder(side), other]))]
      : (moveCommand({ ...frame, groups: null }, side, 'alone') ?? []);
  const chooseOther = (ids: readonly string[]) =>
    dispatch({ type: 'fieldEdited', name: OTHER_SIDE, value: ids.join(' ') });
  const close = (action: Action) => {
    chooseOther([]);
    dispatch(action);
  };
  const chip = (id: string, isOn: boolean, press: () => void) =>
    html`<button type="button" class="chip toggle" aria-pressed=${isOn} @click=${press}>${id}</button>`;
  return html`<div class="notice" role="group" aria-label=${t('New split')}>
    <p>${t('Select the servers and clients of one side, here or in the cluster.')}</p>
    <div class="row wrap">${names.map((id) =>
      chip(id, side.includes(id), () =>
        dispatch({ type: id.startsWith('S') ? 'serverSelected' : 'clientSelected', id }),
      ),
    )}</div>
    <p>${t('The other side is everyone else, unless you select it here. Those on neither side reach both.')}</p>
    <div class="row wrap" role="group" aria-label=${t('The other side')}>${rest.map((id) =>
      chip(id, other.includes(id), () =>
        chooseOther(other.includes(id) ? other.filter((one) => one !== id) : [...other, id]),
      ),
    )}</div>
    <div class="row wrap">
      <button type="button" class="button primary" title=${linesOf(commands)} ?disabled=${commands.length === 0}
        @click=${() => close({ type: 'partitionConfirmed', commands })}>${t('Split them off')}</button>
      <button type="button" class="button" @click=${() => close({ type: 'partitionCancelled' })}>${t('Cancel')}</button>
    </div>
  </div>`;
}

const noLinks = (panel: ControlsProps): string | null =>
  linksOf(panel)?.length ? null : t('Choose a link first.');

export function cutButtons(panel: ControlsProps): TemplateResult {
  const { frame } = panel.viewModel;
  const isCut = (link: Link) => frame.cuts.some(({ from, to }) => link.from === from && link.to === to);
  const button = (type: 'cut' | 'mend') => {
    const links = (linksOf(panel) ?? []).filter((link) => isCut(link) === (type === 'mend'));
    const needless = type === 'cut' ? t('The link is cut already.') : t('The link is not cut.');
    return commandControl(
      type,
      links.map((link) => ({ type, ...link })),
      panel,
      { obstacle: noLinks(panel) ?? (links.length === 0 ? needless : null) },
    );
  };
  return html`<div class="buttons">${button('cut')}${button('mend')}</div>
  ${
    frame.cuts.length === 0
      ? nothing
      : html`<ul class="chips" aria-label=${t('Cut links')}>${frame.cuts.map(
          ({ from, to }) =>
            html`<li><button type="button" class="button small" title=${linesOf([{ type: 'mend', from, to }])} @click=${() => panel.dispatch({ type: 'commandGiven', commands: [{ type: 'mend', from, to }] })}>${t('# → #: mend', from, to)}</button></li>`,
        )}</ul>`
  }`;
}

const HANDLINGS: readonly Handling[] = ['drop', 'hold', 'deliver', 'duplicate'];

export function messageButtons(panel: ControlsProps, handlings = HANDLINGS): TemplateResult {
  const { frame } = panel.viewModel;
  const kind = kindsOf(frame.protocol).find((one) => one === field(panel, 'kind', '')) ?? null;
  const links = linksOf(panel) ?? [];
  const button = (handling: Handling) => {
    const word = findCommand(handling, COMMANDS);
    return commandWithHelp(
      { ...word, description: word.description.replace(/ With “all”.*/, '') }, // only a script can say “all”
      links.map((link) => ({ type: 'plan', handling, kind, ...link })),
      panel,
      { obstacle: noLinks(panel) },
    );
  };
  return html`<div class="form">${selectField(panel, 'kind', t('Kind'), ['message', ...kindsOf(frame.protocol)], { message: t('any kind') })}</div>
    <div class="buttons">${handlings.map(button)}</div>
    ${pendingPlans(frame)}`;
}

const pendingPlans = (frame: Frame): Content =>
  frame.plans.length === 0 ? nothing : html`<p class="soft">${t('Planned: #.', frame.plans.join(', '))}</p>`;
