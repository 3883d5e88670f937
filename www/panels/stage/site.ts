// The menu of a group of servers: what can be done with them and the others. They can be split off, and stand at another site, at a
// distance that the reader enters.

import { html, nothing, type TemplateResult } from 'lit-html';
import { isBlocked, isPartitioned } from '../../diagrams/cluster/partition-sides.ts';
import type { Name } from '../../diagrams/types.ts';
import { type Settings, settingValue } from '../../engine/settings.ts';
import { duration } from '../../explain/format.ts';
import type { Frame } from '../../generated/engine.ts';
import { partition } from '../../scenario/partition.ts';
import { siteReport } from '../../scenario/site-report.ts';
import { parseQuantity, withUnit } from '../../scenario/units.ts';
import { UNSENT_SETTING } from '../../state/state.ts';
import { toggleName } from '../../state/store.ts';
import type { PageProps, SitePlace } from '../card.ts';
import { icons } from '../icons.ts';

/** The field with the distance, until it is applied. */
const FIELD = `${UNSENT_SETTING}distance`;

interface Sides {
  readonly inside: readonly Name[];
  readonly outside: readonly Name[];
}

const isServer = (id: Name): boolean => id.startsWith('S');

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
export const distanceCommands = ({ inside, outside }: Sides, latency: string): string =>
  inside
    .flatMap((a) => outside.map((b) => [a, b] as const))
    .filter(([a, b]) => isServer(a) || isServer(b))
    .flatMap(([a, b]) => [`set latency ${a}->${b} ${latency}`, `set latency ${b}->${a} ${latency}`])
    .join('\n');

/** The menu of the group `state.site`. */
export function siteMenu(props: PageProps, place: SitePlace): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { frame } = viewModel;
  const site = state.site ?? [];
  const sides = sidesOf(site, frame);
  const isDivided = [sides.inside, sides.outside].every((side) => side.some(isServer));
  const title = isDivided ? `${sides.inside.join(' ')} ↔ ${sides.outside.join(' ')}` : 'Choose servers';
  const close = () => dispatch({ type: 'selectionCleared' });
  return html`<div class="stage-menu site ${place === 'corner' ? cornerFor(site, props) : place}" role="group" aria-label=${title} tabindex="-1">
    <div class="titled"><h2>${title}</h2>
      <button type="button" class="tool small" aria-label="Close the menu" title="Close (Esc)" @click=${close}>${icons.close}</button></div>
    <div class="chips" role="group" aria-label="Servers of the group">${frame.servers.map(
      ({ id }) =>
        html`<button type="button" class="chip toggle" aria-pressed=${site.includes(id)} @click=${() => dispatch({ type: 'siteChosen', names: toggleName(site, id) })}>${id}</button>`,
    )}</div>
    ${isDivided ? actions(sides, props) : nothing}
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
  const command = (label: string, line: string, look = '') =>
    html`<button type="button" class="button ${look}" @click=${() => dispatch({ type: 'commandGiven', line })}>${label}</button>`;
  const heal = () => command('Heal', 'heal');
  return html`<div class="buttons">
      ${isCutOff ? heal() : command('Split off', partition(parts.inside, parts.outside), 'danger')}
      ${isPartitioned(frame) && !isCutOff ? heal() : nothing}
      ${distance === '' ? nothing : command('Remove the distance', `set latency ${settingValue(frame.settings, 'latency')}`)}
    </div>
    ${distanceForm(sides, distance, props)}
    <div class="report" role="status">${distance === '' && !isCutOff ? nothing : report(sides, frame)}</div>`;
}

/** What the distance or the partition means for the cluster. */
function report({ inside, outside }: Sides, frame: Frame) {
  const sites = [inside, outside].map((side) => side.filter(isServer));
  return siteReport(frame, sites, (from, to) => isBlocked(from, to, frame)).map(
    ({ text, isWarning }) => html`<p class=${isWarning ? 'warn' : ''}>${text}</p>`,
  );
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

/** The latency that all links between the two groups have, if it differs from the usual one; otherwise an empty text. */
function currentDistance({ inside, outside }: Sides, settings: Settings): string {
  const values = new Set(
    inside.flatMap((a) => outside.map((b) => settingValue(settings, `latency ${a}->${b}`))),
  );
  const [value = ''] = values;
  return values.size === 1 && value !== settingValue(settings, 'latency') ? value : '';
}

/** The distance. It applies to all links between the two groups. If the group has just been cut off, the distance replaces the partition. */
function distanceForm(
  sides: Sides,
  current: string,
  { viewModel, state, dispatch }: PageProps,
): TemplateResult {
  const { frame, undoable } = viewModel;
  const typed = state.fields[FIELD] ?? current;
  const latency = withUnit('time', typed);
  const us = parseQuantity('time', latency);
  const apply = (event: Event) => {
    event.preventDefault();
    if (typed.trim() === '') return;
    const line = distanceCommands(sides, latency);
    const replaces = frame.groups !== null && undoable?.startsWith('partition ');
    if (replaces) dispatch({ type: 'commandGiven', line, insteadOf: undoable ?? '' });
    else dispatch({ type: 'commandGiven', line: frame.groups === null ? line : `heal\n${line}` });
  };
  const edit = (event: Event) =>
    dispatch({ type: 'fieldEdited', name: FIELD, value: (event.target as HTMLInputElement).value });
  const isApplied = current !== '' && current === latency;
  return html`<form class="distance" @submit=${apply}>
      <label for="distance">${current === '' ? 'Or move far away' : 'Distance to the others'}</label>
      <input id="distance" class="field" data-keys="number" inputmode="decimal" autocomplete="off" aria-describedby="each-way" .value=${typed.replace(/ms$/, '')} @input=${edit} />
      <span id="each-way">ms each way${us > 0 && us < Infinity ? html` <span class="soft">${duration(2 * us)} round trip</span>` : nothing}</span>
      <button type="submit" class="button ${isApplied || typed === '' ? '' : 'primary'}">Set</button>
    </form>`;
}
