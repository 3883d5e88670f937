// The controls for the network: partitions, cut links, settings of links, and the next message on a link.

import { html, nothing, type TemplateResult } from 'lit-html';
import { isPartitioned } from '../../diagrams/cluster/partition-sides.ts';
import { namesOrCount } from '../../diagrams/large-clusters.ts';
import type { Frame } from '../../generated/engine.ts';
import { moveCommand, partition } from '../../scenario/partition.ts';
import { kindsOf } from '../../scenario/vocabulary.ts';
import { linkRow, linksOf } from './links.ts';
import { type Content, field, type Panel, selectField, withExplanation } from './panel.ts';
import { commandControl, settings } from './setting.ts';

export function network(panel: Panel): TemplateResult {
  const { frame } = panel.viewModel;
  return html`
    ${panel.state.partitionChoice === null ? partitionButtons(panel) : partitionForm(frame, panel)}
    <h3>Links</h3>
    ${linkRow(panel)}
    ${settings('network', panel)}
    ${cutButtons(panel)}
    <h3>The next message on this link</h3>
    ${messageButtons(panel)}`;
}

/** Common partitions, each with the commands that create it. */
export function partitions(names: readonly string[], leader: string): Readonly<Record<string, string>> {
  const others = names.filter((id) => id !== leader);
  const half = [leader, ...others.slice(0, Math.ceil(names.length / 2) - 2)].filter(Boolean);
  const rest = names.filter((id) => !half.includes(id));
  const middle = others[0] ?? '';
  const sides = names.filter((id) => id !== middle);
  const [left, right] = [sides.slice(0, sides.length / 2), sides.slice(sides.length / 2)];
  const cuts = (from: readonly string[], to: readonly string[]) =>
    from.flatMap((a) => to.filter((b) => a !== b).map((b) => `cut ${a}->${b}`));
  const apart = (a: number, b: number) =>
    Math.min((a - b + names.length) % names.length, (b - a + names.length) % names.length) > 1;
  const ring = names.flatMap((a, i) => names.filter((_, j) => apart(i, j)).map((b) => `cut ${a}->${b}`));
  return {
    'Leader split off': partition([leader], others),
    'Leader in minority': partition(half, rest),
    'Leader cannot receive': cuts(others, [leader]).join('\n'),
    'Leader cannot send': cuts([leader], others).join('\n'),
    Bridge: [...cuts(left, right), ...cuts(right, left)].join('\n'),
    Ring: ring.join('\n'),
  };
}

const PARTITION_TEXTS: Readonly<Record<string, string>> = {
  'Leader split off': 'The leader can reach no other server. The others can reach each other.',
  'Leader in minority':
    'The leader can reach fewer than half of the servers, so it cannot commit entries. The other side can.',
  'Leader cannot receive': 'The other servers receive its messages, but it receives none of theirs.',
  'Leader cannot send': 'It receives the messages of the other servers, but they receive none of its own.',
  Bridge: 'Two groups of servers are connected only through one server.',
  Ring: 'Each server can reach only its two neighbours.',
};

/** In large clusters, some partitions would need thousands of cuts. */
const LONGEST_PRESET = 4000;

function partitionButtons(panel: Panel): TemplateResult {
  const { viewModel, dispatch } = panel;
  const { frame } = viewModel;
  const names = frame.servers.map(({ id }) => id);
  if (names.length < 2) return html``;
  const leads = frame.servers.find((one) => one.up && (one.role === 'leader' || one.twoPhase?.coordinates));
  const all = Object.entries(partitions(names, leads?.id ?? names[0] ?? ''));
  const presets = all.filter(([, line]) => line.length < LONGEST_PRESET);
  const forProtocol = (name: string) =>
    frame.protocol === 'raft' ? name : name.replace('Leader', 'Coordinator');
  return html`<div class="buttons">
    ${presets.map(([name, line]) =>
      withExplanation(
        name.replace(/ /g, ''),
        html`<button type="button" class="button" ?disabled=${line === ''} aria-describedby="says-${name.replace(/ /g, '')}"
        @click=${() => dispatch({ type: 'commandGiven', line })}>${forProtocol(name)}</button>`,
        PARTITION_TEXTS[name] ?? '',
        line,
        panel,
      ),
    )}
    <button type="button" class="button" title="partition … | …" @click=${() => dispatch({ type: 'partitionStarted' })}>Other…</button>
    ${commandControl('heal', '', panel, { kind: isPartitioned(frame) ? 'primary' : '', disabled: !isPartitioned(frame) })}
  </div>
  ${frame.groups ? html`<p class="soft">Current split: ${frame.groups.map(namesOrCount).join(' | ')}</p>` : nothing}`;
}

function partitionForm(frame: Frame, { state, dispatch }: Panel): TemplateResult {
  const side = state.partitionChoice ?? [];
  const line = moveCommand({ ...frame, groups: null }, side, 'alone') ?? '';
  return html`<div class="notice" role="group" aria-label="New split">
    <p>Select the servers and clients of one side, here or in the cluster.</p>
    <div class="row wrap">${[...frame.servers, ...frame.clients].map(
      ({ id }) =>
        html`<button type="button" class="chip toggle" aria-pressed=${side.includes(id)} @click=${() => dispatch({ type: id.startsWith('S') ? 'serverSelected' : 'clientSelected', id })}>${id}</button>`,
    )}</div>
    <div class="row wrap">
      <button type="button" class="button primary" title=${line} ?disabled=${line === ''}
        @click=${() => dispatch({ type: 'partitionConfirmed', line })}>Split</button>
      <button type="button" class="button" @click=${() => dispatch({ type: 'partitionCancelled' })}>Cancel</button>
    </div>
  </div>`;
}

function cutButtons(panel: Panel): TemplateResult {
  const { frame } = panel.viewModel;
  const links = linksOf(panel);
  const isCut = (link: string) => frame.cuts.some(({ from, to }) => link === `${from}->${to}`);
  const args = (cut: boolean) => (links ?? []).filter((link) => isCut(link) === cut).join('\n');
  return html`<div class="buttons">
    ${commandControl('cut', args(false), panel, { disabled: args(false) === '' })}
    ${commandControl('mend', args(true), panel, { disabled: args(true) === '' })}
  </div>
  ${
    frame.cuts.length === 0
      ? nothing
      : html`<ul class="chips" aria-label="Cut links">${frame.cuts.map(
          ({ from, to }) =>
            html`<li><button type="button" class="button small" title="mend ${from}->${to}" @click=${() => panel.dispatch({ type: 'commandGiven', line: `mend ${from}->${to}` })}>${from} → ${to}: mend</button></li>`,
        )}</ul>`
  }`;
}

function messageButtons(panel: Panel): TemplateResult {
  const { frame } = panel.viewModel;
  const kind = field(panel, 'kind', 'message');
  const args = (linksOf(panel) ?? []).map((link) => `${kind} ${link}`).join('\n');
  return html`<div class="form">${selectField(panel, 'kind', 'Kind', ['message', ...kindsOf(frame.protocol)], { message: 'any kind' })}</div>
    <div class="buttons">${['drop', 'hold', 'deliver', 'duplicate'].map((name) => commandControl(name, args, panel, { disabled: args === '' }))}</div>
    ${args === '' ? html`<p class="soft">Select a link, above or in the cluster.</p>` : nothing}
    ${pendingPlans(frame)}`;
}

const pendingPlans = (frame: Frame): Content =>
  frame.plans.length === 0 ? nothing : html`<p class="soft">Planned: ${frame.plans.join(', ')}.</p>`;
