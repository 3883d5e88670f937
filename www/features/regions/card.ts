// The card of a region: its round trips, and the faults that strike all of it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { roundTripText, roundTripUs } from '../../diagrams/regions/round-trips.ts';
import { regionTitle } from '../../diagrams/regions/titles.ts';
import type { Command, RegionFrame } from '../../generated/engine.ts';
import { currentConfiguration, isPartitioned, leaderOf } from '../../run/explain/quorum.ts';
import { fault, HEAL } from '../../run/scenario/commands.ts';
import { cutOff } from '../../run/scenario/regions.ts';
import type { PageProps } from '../../stage/panels/card.ts';

export function regionCard(
  { viewModel: { frame, ui }, dispatch }: PageProps,
  region: RegionFrame,
): TemplateResult {
  const title = regionTitle(ui, region.name);
  const servers = frame.servers.filter(({ id, removed }) => region.members.includes(id) && !removed);
  const idsOf = (isUp: boolean) => servers.filter(({ up }) => up === isUp).map(({ id }) => id);
  const leader = leaderOf(frame)?.id;
  const successor = idsOf(true).find((id) => currentConfiguration(frame).voters.includes(id));
  const isCutOff = frame.groups?.some(
    (group) => String(group.toSorted()) === String(region.members.toSorted()),
  );
  function button(label: string, command: Command, look = ''): TemplateResult {
    function press(): void {
      dispatch({ type: 'selectionCleared' });
      dispatch({ type: 'commandGiven', commands: [command], plays: true });
    }
    return html`<button type="button" class="button ${look}" @click=${press}>${label}</button>`;
  }
  const distances = (frame.regions ?? []).flatMap((other) => {
    const us = other === region ? null : roundTripUs(region.members, other.members, frame);
    return us === null
      ? []
      : html`<tr><th scope="row">${regionTitle(ui, other.name)}</th><td>${roundTripText(us)}</td></tr>`;
  });
  return html`<div class="region-actions">
      ${idsOf(true).length > 0 ? button(t('Lose #', title), fault('crash', idsOf(true)), 'danger') : nothing}
      ${idsOf(false).length > 0 ? button(t('Bring # back', title), fault('restart', idsOf(false))) : nothing}
      ${isCutOff ? nothing : button(t('Cut off #', title), cutOff(region, frame), 'danger')}
      ${isPartitioned(frame) ? button(t('Heal the network'), HEAL) : nothing}
      ${leader && successor && !region.members.includes(leader) ? button(t('Move the leader to #', title), { type: 'transfer', from: leader, to: successor }) : nothing}
    </div>
    <table class="region-distances"><caption>${t('Round trips')}</caption>${distances}</table>
    <button type="button" class="link" @click=${() => dispatch({ type: 'stagePanelToggled', panel: 'reads' })}>${t('What clients get in each region')}</button>
    <button type="button" class="link" @click=${() => dispatch({ type: 'stagePanelToggled', panel: 'regions' })}>${t('Change the regions…')}</button>`;
}
