// The controls for the start of the scenario: title, protocol, servers, clients, seed, and settings of real systems. Also captions.

import { html, type TemplateResult } from 'lit-html';
import type { HeaderWord } from '../../scenario/header-edits.ts';
import { HEADERS } from '../../scenario/language.ts';
import { withProtocol } from '../../scenario/protocol-change.ts';
import { applySystem, SYSTEM_PRESETS, type SystemPreset } from '../../scenario/system-presets.ts';
import { lines } from '../icons.ts';
import { field, type Panel, selectField, withExplanation } from './panel.ts';
import { commandControl } from './setting.ts';
import { textField } from './text-field.ts';

const DICE = lines(
  'M5 2.5h6a2.5 2.5 0 0 1 2.5 2.5v6a2.5 2.5 0 0 1-2.5 2.5h-6a2.5 2.5 0 0 1-2.5-2.5v-6a2.5 2.5 0 0 1 2.5-2.5z',
  [5.5, 5.5, 1.1],
  [10.5, 10.5, 1.1],
  [8, 8, 1.1],
);

export function start(panel: Panel): TemplateResult {
  const { frame, text } = panel.viewModel;
  const { dispatch } = panel;
  const change = (name: HeaderWord, value: string) => dispatch({ type: 'headerChanged', word: name, value });
  const voters = Number(text.match(/^voters (\d+)$/m)?.[1] ?? frame.servers.length);
  const isRaft = frame.protocol === 'raft';
  const typed = (name: HeaderWord, value: string) =>
    row(
      name,
      panel,
      html`<input class="field of-${name}" aria-label=${labelOf(name)} autocomplete="off" spellcheck="false" .value=${value}
      @change=${(event: Event) => change(name, (event.target as HTMLInputElement).value.trim())} />`,
    );
  const dice = html`<button type="button" class="tool" aria-label="Fresh seed" title="New random seed" @click=${() => dispatch({ type: 'freshSeedRequested' })}>${DICE}</button>`;
  return html`${typed('title', frame.title)}
    ${row('protocol', panel, protocol(panel))}
    ${stepper('servers', frame.servers.length, Math.max(1, text.includes('\nvoters ') ? voters : 1), 101, panel)}
    ${isRaft ? stepper('voters', voters, 1, frame.servers.length, panel) : ''}
    ${stepper('clients', Number(/^clients (\d)/m.exec(text)?.[1]), 0, 9, panel)}
    <div class="seeded">${typed('seed', frame.seed)}${dice}</div>
    <p class="soft">A change of these restarts the scenario.</p>
    ${isRaft ? html`<h3>Settings of real systems</h3>${presetPicker(panel)}` : ''}
    <h3>Caption at the current time</h3>
    <div class="form two">${textField(panel, 'say', 'Text', '')}
      ${commandControl('say', quoted(field(panel, 'say', '')), panel, { disabled: field(panel, 'say', '').trim() === '' })}</div>
    ${commandControl('end', '', panel)}`;
}

const quoted = (words: string): string => `"${words.trim().replace(/[\\"]/g, '\\$&')}"`;

const header = (name: string) => HEADERS.find((one) => one.name === name);
const labelOf = (name: string): string => header(name)?.label ?? '';

const row = (name: HeaderWord, panel: Panel, control: TemplateResult): TemplateResult =>
  withExplanation(
    name,
    html`<span class="setting-name">${labelOf(name)}</span>${control}`,
    `${header(name)?.description} Restarts the scenario.`,
    '',
    panel,
    'setting',
  );

function protocol({ viewModel, dispatch }: Panel): TemplateResult {
  const isRaft = viewModel.frame.protocol === 'raft';
  const choose = (event: Event) =>
    dispatch({
      type: 'startChanged',
      text: withProtocol(viewModel.text, (event.target as HTMLSelectElement).value),
    });
  return html`<select class="field" aria-label="Protocol" aria-describedby="says-protocol" @change=${choose}>
    <option value="raft" .selected=${isRaft}>Raft</option>
    <option value="two-phase-commit" .selected=${!isRaft}>two-phase commit</option>
  </select>`;
}

/** Above nine servers, the buttons go through these sizes. */
const LARGE = [9, 11, 21, 51, 101];
const sizeAbove = (n: number): number => (n < 9 ? n + 1 : (LARGE.find((size) => size > n) ?? n + 1));
const sizeBelow = (n: number): number => (n > 9 ? (LARGE.findLast((size) => size < n) ?? n - 1) : n - 1);

function stepper(name: HeaderWord, value: number, least: number, most: number, panel: Panel): TemplateResult {
  // Without a line for voters, all servers are voters.
  const to = (n: number) =>
    panel.dispatch({
      type: 'headerChanged',
      word: name,
      value: name === 'voters' && n === most ? '' : String(n),
    });
  const [below, above] = name === 'servers' ? [sizeBelow(value), sizeAbove(value)] : [value - 1, value + 1];
  const button = (label: string, sign: string, n: number, off: boolean) =>
    html`<button type="button" class="button small" aria-label=${label} title="${name} ${n} (restarts the scenario)" ?disabled=${off} @click=${() => to(n)}>${sign}</button>`;
  return row(
    name,
    panel,
    html`<span class="stepper" role="group" aria-label="Number of ${name}">
      ${button(value - below > 1 ? 'Fewer' : 'One less', '−', Math.max(below, least), value <= least)}<output>${value}</output>${button(above - value > 1 ? 'More' : 'One more', '+', Math.min(above, most), value >= most)}
    </span>`,
  );
}

function presetPicker(panel: Panel): TemplateResult {
  const name = field(panel, 'system', SYSTEM_PRESETS[0]?.name ?? '');
  const system = SYSTEM_PRESETS.find((one) => one.name === name);
  return html`<div class="form">${selectField(
    panel,
    'system',
    'System',
    SYSTEM_PRESETS.map((one) => one.name),
  )}</div>
    ${system ? presetDetails(system, panel) : ''}`;
}

function presetDetails(system: SystemPreset, panel: Panel): TemplateResult {
  const { settings, sources, notes } = system;
  const { frame } = panel.viewModel;
  const lines = settings.map((line) => `set ${line}`).join('\n');
  const words = frame.atUs === 0 ? 'Start with these settings' : 'Apply these settings';
  return html`<pre class="mono lines">${lines}</pre>
    <p class="soft">${notes}</p>
    <div class="row"><button type="button" class="button primary" @click=${() => panel.dispatch({ type: 'commandGiven', line: applySystem(system, frame.settings) })}>${words}</button></div>
    <details class="soft sources"><summary>Sources</summary><dl>
      ${settings.map((setting, i) => html`<dt class="mono">${setting}</dt><dd>${sources[i]}</dd>`)}</dl></details>`;
}
