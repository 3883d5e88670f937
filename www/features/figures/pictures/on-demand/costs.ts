// What a commit costs: the round trip from the leader to each follower that votes, and what the cluster has achieved.

import { html, nothing, type TemplateResult } from 'lit-html';
import { settingValue } from '../../../../base/engine/settings.ts';
import { isHidden, nameOf, type Styled } from '../../../../diagrams/appearance.ts';
import type { Frame, ServerFrame } from '../../../../generated/engine.ts';
import { duration } from '../../../../run/explain/format.ts';
import { leaderOf } from '../../../../run/explain/quorum.ts';
import type { PictureDefinition } from '../definition.ts';

/** A round trip of this time fills its row. It is fixed, so that bars of different moments can be compared. */
const FULL_ROW_US = 80_000;

export default {
  about: 'the round trip to each follower',
  traits: { time: 'moment', fillsStage: true },
  layers: {},
  button: null,
  styles: '',
  paint: 'table',
  onStage: ({ viewModel }) => costs(viewModel.frame, viewModel.ui),
} satisfies PictureDefinition;

function costs(frame: Frame, ui: Styled): TemplateResult {
  const leader = leaderOf(frame);
  if (!leader) return html`<div class="lesson-costs"><p>There is no leader.</p></div>`;
  const followers = leader.configuration.voters.filter((id) => id !== leader.id && !isHidden(ui, id));
  return html`<div class="lesson-costs">
    <table>
      <caption>Round trip from ${nameOf(ui, leader.id)}</caption>
      <tbody>${followers.map((id) => roundTrip(frame, leader, id, ui))}</tbody>
    </table>
    <dl>${lastWrite(frame, ui)}<div><dt>Committed entries</dt><dd>${leader.commitIndex}</dd></div></dl>
  </div>`;
}

function roundTrip({ settings }: Frame, leader: ServerFrame, follower: string, ui: Styled): TemplateResult {
  const way = (from: string, to: string) => settingValue(settings, 'latency', { from, to }).maxUs;
  const us = way(leader.id, follower) + way(follower, leader.id);
  return html`<tr><th scope="row">${nameOf(ui, follower)}</th>
    <td><span class="length" .style=${`--part:${Math.min(1, us / FULL_ROW_US)}`}></span>${duration(us)}</td></tr>`;
}

/** How long the first client waited for its last answer. */
function lastWrite({ clients: [client] }: Frame, ui: Styled): TemplateResult | typeof nothing {
  const { invokedUs = 0, returnedUs = null } = client?.last ?? {};
  if (!client || returnedUs === null || ui.appearance?.hidden.includes(client.id)) return nothing;
  return html`<div><dt>${nameOf(ui, client.id)} waited</dt><dd>${Math.round((returnedUs - invokedUs) / 1000)} ms</dd></div>`;
}
