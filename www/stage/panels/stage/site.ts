// The menu of a group of servers: what can be done with them and the others. They can be split off, and stand at another site, at a
// distance that the reader enters.

import { html, nothing, type TemplateResult } from 'lit-html';
import { parseValue } from '../../../base/engine/engine.ts';
import { isSameValue, type Settings, settingValue } from '../../../base/engine/settings.ts';
import { t, tParts } from '../../../base/translations/t.ts';
import { nameOf } from '../../../diagrams/appearance.ts';
import { isBlocked } from '../../../diagrams/cluster/partition-sides.ts';
import type { Name } from '../../../diagrams/types.ts';
import type { Command, Frame, TimeRange } from '../../../generated/engine.ts';
import { duration } from '../../../run/explain/format.ts';
import { isPartitioned } from '../../../run/explain/quorum.ts';
import { buttonLabel } from '../../../run/explain/verbs.ts';
import { HEAL, partition, set } from '../../../run/scenario/commands.ts';
import { entered } from '../../../run/scenario/entered.ts';
import { leftToRight } from '../../../run/scenario/partition.ts';
import { divisionReport } from '../../../run/scenario/site-report.ts';
import { canReplay } from '../../moves/run-moves.ts';
import { giving } from '../../state/actions.ts';
import { UNSENT_SETTING } from '../../state/state.ts';
import { toggleName } from '../../state/update.ts';
import type { PageProps, SitePlace } from '../card.ts';
import { errorOf, fieldError } from '../field-error.ts';
import { icons } from '../icons.ts';
import { popup } from '../popup.ts';
import { viewSlots } from '../slots.ts';

/** The field with the distance, until it is applied. */
const FIELD = `${UNSENT_SETTING}distance`;

interface Sides {
  readonly inside: readonly Name[];
  readonly outside: readonly Name[];
}

const isServer = (id: Name): boolean => id.startsWith('S');

const isSameSet = (some: readonly Name[], others: readonly Name[]): boolean =>
  new Set(some).symmetricDifference(new Set(others)).size === 0;

/** Divides servers and clients into the group and the others. If the group has no client, the clients are with the larger part of the servers. */
export function sidesOf(site: readonly Name[], { servers, clients }: Frame): Sides {
  const isInside = ({ id }: { id: Name }) => site.includes(id);
  const ids = (all: readonly { id: Name }[]) => all.map(({ id }) => id);
  const [inside, outside] = [servers.filter(isInside), servers.filter((server) => !isInside(server))];
  const placed = clients.some(isInside)
    ? clients.filter(isInside)
    : inside.length > outside.length
      ? clients
      : [];
  return {
    inside: [...ids(inside), ...ids(placed)],
    outside: [...ids(outside), ...ids(clients.filter((client) => !placed.includes(client)))],
  };
}

/** The commands that put this distance between two groups, in both directions. */
export const distanceCommands = ({ inside, outside }: Sides, us: number): readonly Command[] =>
  inside
    .flatMap((a) => outside.map((b) => [a, b] as const))
    .filter(([a, b]) => isServer(a) || isServer(b))
    .flatMap(([a, b]) => [
      { from: a, to: b },
      { from: b, to: a },
    ])
    .map((link) => set('latency', { minUs: us, maxUs: us }, link));

/** The menu of the group `state.site`. */
export function siteMenu(props: PageProps, place: SitePlace): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { frame } = viewModel;
  const site = state.site ?? [];
  const sides = sidesOf(site, frame);
  const isDivided = [sides.inside, sides.outside].every((side) => side.some(isServer));
  const region = viewModel.ui.regions && frame.regions?.find(({ members }) => isSameSet(members, site));
  let title = isDivided ? `${sides.inside.join(' ')} ↔ ${sides.outside.join(' ')}` : t('Choose servers');
  if (region) title = nameOf(viewModel.ui, region.name);
  const toggle = ({ id }: { id: Name }) =>
    html`<button type="button" class="chip toggle" aria-pressed=${site.includes(id)} @click=${() => dispatch({ type: 'siteChosen', names: toggleName(site, id) })}>${id}</button>`;
  const group = () =>
    html`<div class="chips" role="group" aria-label=${t('Servers in the group')}>${frame.servers.map(toggle)}</div>
    ${isDivided ? actions(sides, props) : nothing}`;
  const close = () => dispatch({ type: 'selectionCleared' });
  return html`<div class="stage-menu site ${place === 'corner' ? cornerFor(site, props) : place}" role="group" aria-label=${title} tabindex="-1"
    ${popup({ isEmbedded: state.isEmbedded, field: 'input' })}>
    <div class="titled"><h2>${title}</h2>
      <button type="button" class="tool small" aria-label=${t('Close the menu')} title=${t('Close (Esc)')} @click=${close}>${icons.close}</button></div>
    ${region ? viewSlots.regions.request()?.card(props, region) : group()}
  </div>`;
}

/** The distance, and a partition between the groups. In a partition, clients that nobody has placed reach both sides. */
function actions(sides: Sides, props: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { frame } = viewModel;
  const distance = currentDistance(sides, frame.settings);
  const hasClients = state.site?.some((id) => !isServer(id));
  const parts = hasClients
    ? sides
    : { inside: sides.inside.filter(isServer), outside: sides.outside.filter(isServer) };
  const isCutOff = parts.inside.every((a) => parts.outside.every((b) => isBlocked(a, b, frame)));
  const button = (label: string, command: Command, look = '') =>
    html`<button type="button" class="button ${look}" @click=${() => dispatch({ type: 'commandGiven', commands: [command] })}>${label}</button>`;
  const heal = () => button(buttonLabel('heal'), HEAL);
  return html`<div class="buttons">
      ${isCutOff ? heal() : button(buttonLabel('splitOff'), partition(...leftToRight([parts.inside, parts.outside])), 'danger')}
      ${isPartitioned(frame) && !isCutOff ? heal() : nothing}
      ${distance === null ? nothing : button(t('Reset the latency'), set('latency', settingValue(frame.settings, 'latency')))}
    </div>
    ${distanceForm(sides, distance, props)}
    <div class="report" role="status">${distance === null && !isCutOff ? nothing : report(sides, props)}</div>`;
}

/** What the distance or the partition means for the cluster. */
function report({ inside, outside }: Sides, props: PageProps): unknown {
  const { frame, scenario } = props.viewModel;
  if (frame.protocol !== 'raft') return nothing;
  const division = divisionReport(frame);
  if (division) return html`<p class=${division.isWarning ? 'warn' : ''}>${division.text}</p>`;
  return canReplay(scenario) ? viewSlots.placement.request()?.sitesReport(props, [inside, outside]) : nothing;
}

/** A cluster of this width leaves its corners free. */
const ROOMY = 1000;

/** The side on which the menu does not cover the group: next to it if there is room, otherwise opposite. */
function cornerFor(site: readonly Name[], { viewModel: { frame, ui }, state }: PageProps): 'left' | 'right' {
  const turn = (i: number) => Math.sin((2 * Math.PI * i) / frame.servers.length); // clockwise from the top
  const isOnRight = frame.servers.reduce((sum, { id }, i) => sum + (site.includes(id) ? turn(i) : 0), 0) > 0;
  const { width } = ui.isOnStage ? state.page : ui.size.cluster; // on the stage, the menu narrows the cluster
  return isOnRight === width >= ROOMY ? 'right' : 'left';
}

/** The latency that all links between the two groups have, if it differs from the usual one; otherwise `null`. */
function currentDistance({ inside, outside }: Sides, settings: Settings): TimeRange | null {
  const [value, ...others] = inside.flatMap((from) =>
    outside.map((to) => settingValue(settings, 'latency', { from, to })),
  );
  const isShared = value !== undefined && others.every((other) => isSameValue(other, value));
  return isShared && !isSameValue(value, settingValue(settings, 'latency')) ? value : null;
}

/** The distance. It applies to all links between the two groups. If the group has just been cut off, the distance replaces the partition. */
function distanceForm(
  sides: Sides,
  current: TimeRange | null,
  { viewModel, state, dispatch }: PageProps,
): TemplateResult {
  const { frame, lastCommands } = viewModel;
  const typed = state.fields[FIELD] ?? (current ? String(current.minUs / 1000) : '');
  const us = parseValue('time', typed);
  const commands = entered((read) => distanceCommands(sides, read('time', typed)));
  const error = errorOf(commands, state);
  const apply = (event: Event) => {
    event.preventDefault();
    if (typed.trim() === '') return;
    if (typeof commands === 'string') return dispatch(giving(commands));
    const isSplit = frame.groups !== null;
    const replacesLast = isSplit && lastCommands[0]?.type === 'partition';
    dispatch({
      type: 'commandGiven',
      commands: isSplit && !replacesLast ? [HEAL, ...commands] : commands,
      replacesLast,
    });
  };
  const edit = (event: Event) =>
    dispatch({ type: 'fieldEdited', name: FIELD, value: (event.target as HTMLInputElement).value });
  const isApplied = current?.minUs === us;
  return html`<form class="distance" @submit=${apply}>
      <label for="distance">${current === null ? t('Or add latency') : t('Latency to the others')}</label>
      <input id="distance" class="field" data-keys="number" inputmode="decimal" autocomplete="off" aria-describedby="each-way" aria-invalid=${error !== null} .value=${typed} @input=${edit} />
      <span id="each-way">${tParts('ms each way#', typeof us === 'number' && us > 0 ? html` <span class="soft">${t('# round trip', duration(2 * us))}</span>` : nothing)}</span>
      <button type="submit" class="button ${isApplied || typed === '' ? '' : 'primary'}">${t('Set')}</button>
      ${fieldError(error)}
    </form>`;
}
