// The controls for clients: a single operation, a continuous load, and the settings of all clients.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t, translatable } from '../../../base/translations/t.ts';
import type { Frame, Load, Operation, ReadMode } from '../../../generated/engine.ts';
import { leaderOf, reachedBy } from '../../../run/explain/quorum.ts';
import { wayOption } from '../../../run/explain/ways-to-read.ts';
import { askingFor, type Entered, entered, type ReadNumber } from '../../../run/scenario/entered.ts';
import { MOST_CLIENTS } from '../../../run/scenario/instructive.ts';
import { grow } from '../../../run/scenario/regions.ts';
import { runningLoads } from '../../../run/scenario/script-lines.ts';
import { giving } from '../../state/actions.ts';
import { type Content, type ControlsProps, field, preview, selectField } from './panel.ts';
import { commandControl, settings } from './setting.ts';
import { type TextField, textForm } from './text-field.ts';

/** Stands for a part of the command that is left out, so that the setting for all clients applies. */
const DEFAULT = translatable('default');
const READ_MODES: readonly ReadMode[] = ['stale', 'leader-local', 'read-index', 'lease'];
const modeNames = (): Record<string, string> =>
  Object.fromEntries(READ_MODES.map((mode) => [mode, wayOption(mode)]));
const LOAD_KINDS: readonly Load['kind'][] = ['put', 'get', 'del', 'mixed'];

export function clients(panel: ControlsProps): TemplateResult {
  const { frame } = panel.viewModel;
  const count = frame.clients.length;
  if (count === 0) return noClients(panel);
  return html`
    ${singleOperation(panel)}
    <h3>${t('Load')}</h3>
    ${load(panel)}
    <h3>${t('All clients')}</h3>
    ${count < MOST_CLIENTS ? addClient(panel) : nothing}
    ${settings('clients', panel)}`;
}

export function addClient(panel: ControlsProps): TemplateResult {
  const count = panel.viewModel.frame.clients.length + 1;
  const description = t('Adds a client, which you can then give operations.');
  const look = {
    text: t('Add C#', count),
    description,
    obstacle: count > MOST_CLIENTS ? t('A run has at most # clients.', MOST_CLIENTS) : null,
  };
  return commandControl('clients', [grow('clients', count, panel.viewModel.frame)], panel, look);
}

export const noClients = (panel: ControlsProps): TemplateResult =>
  html`<p class="soft">${t('This scenario has no clients.')}</p>${addClient(panel)}`;

/** `C1 put x=1 via S3 within 500ms` */
export function singleOperation(panel: ControlsProps): TemplateResult {
  const { frame } = panel.viewModel;
  const names = frame.clients.map(({ id }) => id);
  const client = chosenClient(panel, 'client', names);
  const verb = field(panel, 'verb', 'put');
  const isPut = verb === 'put';
  const reads = verb === 'get' && frame.protocol === 'raft';
  const { commands, textField } = textForm(
    panel,
    ['key', 'value', 'within'],
    (form) =>
      wordRefusal(field(form, 'key', 'x'), isPut ? field(form, 'value', '1') : '1') ??
      entered((read) => [
        { type: 'operation', client, operation: operationOf(verb, form), ...howToAsk(form, '', read) },
      ]),
  );
  return html`<div class="form" role="group" aria-label=${t('One operation')}>
      ${selectField(panel, 'client', t('Client'), names, {}, client)}
      ${selectField(panel, 'verb', t('Operation'), ['put', 'get', 'del'], { del: t('delete') })}
      ${textField('key', t('Key'), 'x')}
      ${isPut ? textField('value', t('Value'), '1') : nothing}
      ${reads ? selectField(panel, 'mode', t('Mode'), [DEFAULT, ...READ_MODES], modeNames()) : nothing}
      ${confirmationField(verb, panel, '')}
      ${targetAndTimeout(panel, '', textField)}
    </div>
    ${commandPreview(t('Send'), commands, panel)}`;
}

/** The engine would take a second word for the next part of the command, and complain about that. */
function wordRefusal(...texts: string[]): string | null {
  const wrong = texts.find((text) => !/^\S+$/.test(text.trim()));
  return wrong === undefined ? null : askingFor(t('one word'), wrong);
}

function operationOf(verb: string, panel: ControlsProps): Operation {
  const [key, value] = [field(panel, 'key', 'x').trim(), field(panel, 'value', '1').trim()];
  if (isForLeaderAlone(verb, panel, ''))
    return { type: 'LeaderWrite', key, value: verb === 'put' ? value : null };
  if (verb !== 'get') return verb === 'put' ? { type: 'Put', key, value } : { type: 'Del', key };
  const mode = READ_MODES.find((one) => one === field(panel, 'mode', DEFAULT));
  return mode && panel.viewModel.frame.protocol === 'raft'
    ? { type: 'Read', key, mode }
    : { type: 'Get', key };
}

/** `load C1 mixed 90% every 50ms queue 10 of 10 keys via S3 within 500ms` */
export function load(panel: ControlsProps): TemplateResult {
  const names = panel.viewModel.frame.clients.map(({ id }) => id);
  const client = chosenClient(panel, 'load-client', names);
  const kind = LOAD_KINDS.find((one) => one === field(panel, 'load-kind', '')) ?? 'put';
  const pace = field(panel, 'pace', '') === 'after' ? 'after' : 'every';
  const keys = field(panel, 'keys', IN_TURN);
  const loadOf = (form: ControlsProps, read: ReadNumber): Load => ({
    kind,
    getsPpm: kind === 'mixed' ? read('share', field(form, 'share', '90%')) : null,
    pace,
    us: read('time', field(form, 'pace-time', '100ms')),
    queue:
      pace === 'every' && field(form, 'queue', '1').trim() !== ''
        ? read('number', field(form, 'queue', '1'))
        : null,
    key: keys === 'one' ? field(form, 'on', 'x').trim() : null,
    keys: keys === 'many' ? read('number', field(form, 'of', '10')) : null,
    acknowledgedByLeader: isForLeaderAlone(kind, panel, 'load-'),
    ...howToAsk(form, 'load-', read),
  });
  const { commands, textField } = textForm(
    panel,
    LOAD_FIELDS,
    (form) =>
      wordRefusal(keys === 'one' ? field(form, 'on', 'x') : 'x') ??
      entered((read) => [{ type: 'load', client, load: loadOf(form, read) }]),
  );
  return html`<div class="form" role="group" aria-label=${t('Load')}>
      ${selectField(panel, 'load-client', t('Client'), names, {}, client)}
      ${selectField(panel, 'load-kind', t('Operation'), LOAD_KINDS, { del: t('delete'), mixed: t('gets and puts') })}
      ${kind === 'mixed' ? textField('share', t('Percent gets'), '90%') : nothing}
      ${selectField(panel, 'pace', t('Pace'), ['every', 'after'], { every: t('at a fixed interval'), after: t('after the previous one') })}
      ${textField('pace-time', t('Time'), '100ms')}
      ${pace === 'every' ? textField('queue', t('Queue limit'), '1') : nothing}
      ${selectField(panel, 'keys', t('Keys'), [IN_TURN, 'one', 'many'], { one: t('one|key'), many: t('many|key') })}
      ${keys === 'one' ? textField('on', t('Key'), 'x') : nothing}
      ${keys === 'many' ? textField('of', t('How many'), '10') : nothing}
      ${confirmationField(kind, panel, 'load-')}
      ${targetAndTimeout(panel, 'load-', textField)}
    </div>
    ${commandPreview(t('Start'), commands, panel)}
    ${stopControl(client, panel)}`;
}

const LOAD_FIELDS = ['share', 'pace-time', 'queue', 'on', 'of', 'load-within'];

function stopControl(client: string, panel: ControlsProps): TemplateResult {
  const { scenario, frame } = panel.viewModel;
  const hasLoad = runningLoads(scenario, frame.atUs).some((one) => one.client === client);
  return commandControl('load', [{ type: 'stopLoad', client }], panel, {
    text: t('Stop #', client),
    description: t('The client starts no more operations.'),
    obstacle: hasLoad ? null : t('# has no load.', client),
  });
}

const IN_TURN = translatable('x, y, z in turn');

export const CONFIRMATIONS = [translatable('a majority'), translatable('the leader')];

/** Whether a client can choose who must have its write before it gets an answer. */
const canChoose = (operation: string, { viewModel }: ControlsProps): boolean =>
  operation !== 'get' && viewModel.frame.protocol === 'raft';

/** The field for who must have a write before the client gets its answer. */
const confirmationField = (operation: string, panel: ControlsProps, prefix: string): Content =>
  canChoose(operation, panel)
    ? selectField(panel, `${prefix}confirmed`, t('Acknowledged by'), CONFIRMATIONS)
    : nothing;

const isForLeaderAlone = (operation: string, panel: ControlsProps, prefix: string): boolean =>
  canChoose(operation, panel) && field(panel, `${prefix}confirmed`, '') === CONFIRMATIONS[1];

/** The fields for the server that a client tries first and for its timeout. Both forms have them. */
function targetAndTimeout(panel: ControlsProps, prefix: string, textField: TextField): Content {
  const servers = panel.viewModel.frame.servers.map(({ id }) => id);
  return html`${selectField(panel, `${prefix}via`, t('First server'), [DEFAULT, ...servers])}
    ${textField(`${prefix}within`, t('Give up after'), '')}`;
}

/** What these two fields say. */
function howToAsk(panel: ControlsProps, prefix: string, read: ReadNumber): Pick<Load, 'via' | 'withinUs'> {
  const [via, within] = [field(panel, `${prefix}via`, DEFAULT), field(panel, `${prefix}within`, '').trim()];
  return { via: via === DEFAULT ? null : via, withinUs: within === '' ? null : read('time', within) };
}

/** The first client that reaches a server, or else the first of all. */
export function clientOf(server: string | undefined, frame: Frame): string {
  const { clients } = frame;
  return (clients.find(({ id }) => server && reachedBy(frame, id).includes(server)) ?? clients[0])?.id ?? '';
}

/** The client that is chosen in a field, or else one that reaches the leader. */
function chosenClient(panel: ControlsProps, name: string, names: readonly string[]): string {
  const client = field(panel, name, '');
  return names.includes(client)
    ? client
    : clientOf(leaderOf(panel.viewModel.frame)?.id, panel.viewModel.frame);
}

/** The command that a form gives, and the button for it. */
const commandPreview = (words: string, commands: Entered, panel: ControlsProps): TemplateResult =>
  html`<div class="composed">${preview(commands, panel)}
    <button type="button" class="button primary" @click=${() => panel.dispatch(giving(commands))}>${words}</button></div>${panel.remarkOn?.(commands)}`;
