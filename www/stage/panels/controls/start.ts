// The controls for the start of the scenario: title, protocol, servers, clients, seed, and settings of real systems. Also captions.

import { html, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { commandText, editScenario, parseScenario } from '../../../base/engine/engine.ts';
import { t, translatable } from '../../../base/translations/t.ts';
import { engineRefusal, entered } from '../../../run/scenario/entered.ts';
import { HEADERS } from '../../../run/scenario/language.ts';
import { systemNotes } from '../../../run/scenario/system-notes.ts';
import { applySystem, type SystemPreset, systemPresets } from '../../../run/scenario/system-presets.ts';
import { giving } from '../../state/actions.ts';
import { UNSENT_SETTING } from '../../state/state.ts';
import { errorOf, fieldError } from '../field-error.ts';
import { lines } from '../icons.ts';
import { presetNotes } from '../preset-notes.ts';
import { type ControlsProps, field, selectField, withExplanation } from './panel.ts';
import { commandControl } from './setting.ts';
import { textForm } from './text-field.ts';

const DICE = lines(
  'M5 2.5h6a2.5 2.5 0 0 1 2.5 2.5v6a2.5 2.5 0 0 1-2.5 2.5h-6a2.5 2.5 0 0 1-2.5-2.5v-6a2.5 2.5 0 0 1 2.5-2.5z',
  [5.5, 5.5, 1.1],
  [10.5, 10.5, 1.1],
  [8, 8, 1.1],
);

export function start(panel: ControlsProps): TemplateResult {
  const isRaft = panel.viewModel.frame.protocol === 'raft';
  const { title, protocol, servers, voters, clients, seed } = START_ROWS;
  return html`${title(panel)}${protocol(panel)}${servers(panel)}${isRaft ? voters(panel) : ''}${clients(panel)}${seed(panel)}
    <p class="soft">${t('Changing these restarts the scenario.')}</p>
    ${isRaft ? html`<h3>${t('Presets for real systems')}</h3>${presetPicker(panel)}` : ''}
    <h3>${t('Caption at the current time')}</h3>
    ${captionForm(panel)}
    ${endControl(panel)}`;
}

/** A row for each line of the scenario's header. */
export const START_ROWS = {
  title: (panel) => row('title', panel, headerField('title', panel)),
  protocol: (panel) => row('protocol', panel, protocolList(panel)),
  servers(panel) {
    const { frame, scenario } = panel.viewModel;
    return stepper('servers', frame.servers.length, scenario.voters ?? 1, 101, panel);
  },
  voters(panel) {
    const { frame, scenario } = panel.viewModel;
    return stepper('voters', scenario.voters ?? scenario.servers, 1, frame.servers.length, panel);
  },
  clients: (panel) => stepper('clients', panel.viewModel.scenario.clients, 0, 9, panel),
  seed(panel) {
    const dice = html`<button type="button" class="tool" aria-label=${t('Fresh seed')} title=${t('New random seed')} @click=${() => panel.dispatch({ type: 'freshSeedRequested' })}>${DICE}</button>`;
    return row('seed', panel, headerField('seed', panel, dice));
  },
} satisfies Record<string, (panel: ControlsProps) => TemplateResult>;

function headerField(
  name: 'title' | 'seed',
  { viewModel, state, dispatch }: ControlsProps,
  beside?: TemplateResult,
): TemplateResult {
  const key = UNSENT_SETTING + name;
  const shown = state.fields[key] ?? viewModel.frame[name];
  const refusalIn = (text: string) =>
    engineRefusal(() => parseScenario(editScenario('raft 1', { [name]: text.trim() })));
  const error = errorOf(refusalIn(shown), state);
  const edit = ({ target }: Event) =>
    dispatch({ type: 'fieldEdited', name: key, value: (target as HTMLInputElement).value });
  const apply = ({ target }: Event) => {
    const { value } = target as HTMLInputElement;
    const refusal = refusalIn(value);
    dispatch(refusal ? giving(refusal) : { type: 'startChanged', changes: { [name]: value.trim() } });
  };
  const input = html`<input class="field of-${name}" aria-label=${labelOf(name)} aria-invalid=${error !== null} autocomplete="off" spellcheck="false"
    .value=${live(shown)} @input=${edit} @change=${apply} />`;
  return html`${beside ? html`<span class="quantity">${input}${beside}</span>` : input}${fieldError(error)}`;
}

export function captionForm(panel: ControlsProps): TemplateResult {
  const captionIn = (form: ControlsProps) => field(form, 'say', '').trim();
  const { commands, textField } = textForm(panel, ['say'], (form) =>
    entered(() => [{ type: 'say', text: captionIn(form) }]),
  );
  return html`<div class="form two">${textField('say', t('Text'), '')}
    ${commandControl('say', commands, panel, { obstacle: captionIn(panel) === '' ? t('Enter a text first.') : null })}</div>`;
}

export const endControl = (panel: ControlsProps): TemplateResult =>
  commandControl('end', [{ type: 'end' }], panel);

const header = (name: string) => HEADERS.find((one) => one.name === name);
const labelOf = (name: string): string => t(header(name)?.label ?? '');

const row = (name: string, panel: ControlsProps, control: TemplateResult): TemplateResult =>
  withExplanation(
    name,
    html`<span class="setting-name">${labelOf(name)}</span>${control}`,
    t('# Restarts the scenario.', t(header(name)?.description ?? '')),
    [],
    panel,
    'setting',
  );

function protocolList({ viewModel, dispatch }: ControlsProps): TemplateResult {
  const isRaft = viewModel.frame.protocol === 'raft';
  const choose = (event: Event) =>
    dispatch({
      type: 'startChanged',
      changes: { protocol: (event.target as HTMLSelectElement).value === 'raft' ? 'raft' : 'twoPhaseCommit' },
    });
  return html`<select class="field" aria-label=${t('Protocol')} aria-describedby="says-protocol" @change=${choose}>
    <option value="raft" .selected=${isRaft}>Raft</option>
    <option value="two-phase-commit" .selected=${!isRaft}>${t('two-phase commit')}</option>
  </select>`;
}

/** Above nine servers, the buttons go through these sizes. */
const LARGE = [9, 11, 21, 51, 101];
const sizeAbove = (n: number): number => (n < 9 ? n + 1 : (LARGE.find((size) => size > n) ?? n + 1));
const sizeBelow = (n: number): number => (n > 9 ? (LARGE.findLast((size) => size < n) ?? n - 1) : n - 1);

function stepper(
  name: 'servers' | 'voters' | 'clients',
  value: number,
  least: number,
  most: number,
  panel: ControlsProps,
): TemplateResult {
  // Without a line for voters, all servers are voters.
  const to = (n: number) =>
    panel.dispatch({
      type: 'startChanged',
      changes: { [name]: name === 'voters' && n === most ? null : n },
    });
  const [below, above] = name === 'servers' ? [sizeBelow(value), sizeAbove(value)] : [value - 1, value + 1];
  const button = (label: string, sign: string, n: number, off: boolean) =>
    html`<button type="button" class="button small" aria-label=${label} title=${t('# (restarts the scenario)', `${name} ${n}`)} ?disabled=${off} @click=${() => to(n)}>${sign}</button>`;
  return row(
    name,
    panel,
    html`<span class="stepper" role="group" aria-label=${t(COUNTS[name])}>
      ${button(value - below > 1 ? t('Fewer') : t('One less'), '−', Math.max(below, least), value <= least)}<output>${value}</output>${button(above - value > 1 ? t('More|count') : t('One more'), '+', Math.min(above, most), value >= most)}
    </span>`,
  );
}

export function presetPicker(panel: ControlsProps): TemplateResult {
  const name = field(panel, 'system', systemPresets()[0]?.name ?? '');
  const system = systemPresets().find((one) => one.name === name);
  return html`<div class="form">${selectField(
    panel,
    'system',
    t('System'),
    systemPresets().map((one) => one.name),
  )}</div>
    ${system ? presetDetails(system, panel) : ''}`;
}

function presetDetails(system: SystemPreset, panel: ControlsProps): TemplateResult {
  const { settings } = system;
  const { sources } = systemNotes(system);
  const { frame } = panel.viewModel;
  const lines = settings.map((setting) => commandText({ type: 'set', setting }));
  const words = frame.atUs === 0 ? t('Start with these settings') : t('Apply these settings');
  const commands = applySystem(system, frame.settings);
  return html`<div class="row"><button type="button" class="button primary" @click=${() => panel.dispatch({ type: 'commandGiven', commands })}>${words}</button>${panel.remarkOn?.(commands)}</div>
    ${presetNotes(system)}
    <pre class="mono lines">${lines.join('\n')}</pre>
    <details class="soft sources"><summary>${t('Sources')}</summary><dl lang="en">
      ${lines.map((line, i) => html`<dt class="mono">${line}</dt><dd>${sources[i]}</dd>`)}</dl></details>`;
}

const COUNTS = {
  servers: translatable('Number of servers'),
  voters: translatable('Number of voters'),
  clients: translatable('Number of clients'),
};
