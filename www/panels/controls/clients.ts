// The controls for clients: a single operation, a continuous load, and the settings of all clients.

import { html, nothing, type TemplateResult } from 'lit-html';
import { scenarioTime } from '../../explain/format.ts';
import { MOST_CLIENTS } from '../../scenario/instructive.ts';
import { SETTINGS } from '../../scenario/language.ts';
import { withUnit } from '../../scenario/units.ts';
import { type Content, field, type Panel, selectField } from './panel.ts';
import { commandControl, settings } from './setting.ts';
import { textField } from './text-field.ts';

/** Stands for a part of the command that is left out, so that the setting for all clients applies. */
const DEFAULT = 'default';
const READ_MODES = [DEFAULT, ...(SETTINGS.find(({ name }) => name === 'reads')?.values.slice(1) ?? [])];

export function clients(panel: Panel): TemplateResult {
  const { frame } = panel.viewModel;
  const count = frame.clients.length;
  const add = commandControl('clients', `${count + 1}`, panel, { text: `Add C${count + 1}` });
  if (count === 0) return html`<p class="soft">This scenario has no clients.</p>${add}`;
  const names = frame.clients.map(({ id }) => id);
  return html`
    ${singleOperation(names, panel)}
    <h3>Load</h3>
    ${load(names, panel)}
    <h3>All clients</h3>
    ${count < MOST_CLIENTS ? add : nothing}
    ${settings('clients', panel)}`;
}

/** `C1 put x=1 via S3 within 500ms` */
function singleOperation(names: readonly string[], panel: Panel): TemplateResult {
  const { frame } = panel.viewModel;
  const client = chosenClient(panel, 'client', names);
  const verb = field(panel, 'verb', 'put');
  const mode = field(panel, 'mode', DEFAULT);
  const key = field(panel, 'key', 'x');
  const isPut = verb === 'put';
  const reads = verb === 'get' && frame.protocol === 'raft';
  const what = isPut ? `${key}=${field(panel, 'value', '1')}` : key;
  const line = `${client} ${verb} ${what}${reads && mode !== DEFAULT ? ` ${mode}` : ''}${confirmation(verb, panel, '')}${targetAndTimeoutText(panel, '')}`;
  return html`<div class="form" role="group" aria-label="One operation">
      ${selectField(panel, 'client', 'Client', names)}
      ${selectField(panel, 'verb', 'Operation', ['put', 'get', 'del'], { del: 'delete' })}
      ${textField(panel, 'key', 'Key', 'x')}
      ${isPut ? textField(panel, 'value', 'Value', '1') : nothing}
      ${reads ? selectField(panel, 'mode', 'Mode', READ_MODES) : nothing}
      ${confirmationField(verb, panel, '')}
      ${targetAndTimeout(panel, '')}
    </div>
    ${commandPreview('Send', line, panel)}`;
}

/** `load C1 mixed 90% every 50ms queue 10 of 10 keys via S3 within 500ms` */
function load(names: readonly string[], panel: Panel): TemplateResult {
  const client = chosenClient(panel, 'load-client', names);
  const kind = field(panel, 'load-kind', 'put');
  const pace = field(panel, 'pace', 'every');
  const keys = field(panel, 'keys', IN_TURN);
  const queue = field(panel, 'queue', '1').trim();
  const share = kind === 'mixed' ? ` ${withUnit('share', field(panel, 'share', '90%'))}` : '';
  const waits = pace === 'every' && queue !== '1' && queue !== '' ? ` queue ${queue}` : '';
  const about = {
    [IN_TURN]: '',
    one: ` on ${field(panel, 'on', 'x')}`,
    many: ` of ${field(panel, 'of', '10')} keys`,
  }[keys];
  const time = withUnit('time', field(panel, 'pace-time', '100ms'));
  const line = `load ${client} ${kind}${share} ${pace} ${time}${waits}${about}${confirmation(kind, panel, 'load-')}${targetAndTimeoutText(panel, 'load-')}`;
  return html`<div class="form" role="group" aria-label="Load">
      ${selectField(panel, 'load-client', 'Client', names)}
      ${selectField(panel, 'load-kind', 'Operation', ['put', 'get', 'del', 'mixed'], { del: 'delete', mixed: 'gets and puts' })}
      ${kind === 'mixed' ? textField(panel, 'share', 'Share of gets', '90%') : nothing}
      ${selectField(panel, 'pace', 'Pace', ['every', 'after'], { every: 'at a fixed interval', after: 'after the last one ended' })}
      ${textField(panel, 'pace-time', 'Time', '100ms')}
      ${pace === 'every' ? textField(panel, 'queue', 'Longest queue', '1') : nothing}
      ${selectField(panel, 'keys', 'Keys', [IN_TURN, 'one', 'many'])}
      ${keys === 'one' ? textField(panel, 'on', 'Key', 'x') : nothing}
      ${keys === 'many' ? textField(panel, 'of', 'How many', '10') : nothing}
      ${confirmationField(kind, panel, 'load-')}
      ${targetAndTimeout(panel, 'load-')}
    </div>
    ${commandPreview('Start', line, panel)}
    <button type="button" class="button" title="load ${client} stop" @click=${() => panel.dispatch({ type: 'commandGiven', line: `load ${client} stop` })}>Stop ${client}</button>`;
}

const IN_TURN = 'x, y, z in turn';

const CONFIRMATIONS = ['a majority', 'the leader'];

/** Whether a client can choose who must have its write before it gets an answer. */
const canChoose = (operation: string, { viewModel }: Panel): boolean =>
  operation !== 'get' && viewModel.frame.protocol === 'raft';

/** The field for who must have a write before the client gets its answer. */
const confirmationField = (operation: string, panel: Panel, prefix: string): Content =>
  canChoose(operation, panel)
    ? selectField(panel, `${prefix}confirmed`, 'Acknowledged by', CONFIRMATIONS)
    : nothing;

const confirmation = (operation: string, panel: Panel, prefix: string): string =>
  canChoose(operation, panel) &&
  field(panel, `${prefix}confirmed`, CONFIRMATIONS[0] ?? '') === CONFIRMATIONS[1]
    ? ' acknowledged-by leader'
    : '';

/** The fields for the server that a client tries first and for its timeout. Both forms have them. */
function targetAndTimeout(panel: Panel, prefix: string): Content {
  const servers = panel.viewModel.frame.servers.map(({ id }) => id);
  return html`${selectField(panel, `${prefix}via`, 'First server', [DEFAULT, ...servers])}
    ${textField(panel, `${prefix}within`, 'Give up after', '')}`;
}

function targetAndTimeoutText(panel: Panel, prefix: string): string {
  const via = field(panel, `${prefix}via`, DEFAULT);
  const within = withUnit('time', field(panel, `${prefix}within`, ''));
  return `${via === DEFAULT ? '' : ` via ${via}`}${within === '' ? '' : ` within ${within}`}`;
}

/** The client that is chosen in a field, or the first one if it does not exist. */
function chosenClient(panel: Panel, name: string, names: readonly string[]): string {
  const client = field(panel, name, names[0] ?? '');
  return names.includes(client) ? client : (names[0] ?? '');
}

/** The command that a form gives, and the button for it. */
const commandPreview = (words: string, line: string, panel: Panel): TemplateResult =>
  html`<div class="composed"><code>@${scenarioTime(panel.viewModel.frame.atUs)} ${line}</code>
    <button type="button" class="button primary" @click=${() => panel.dispatch({ type: 'commandGiven', line })}>${words}</button></div>`;
