// Draws what a search has found, with its control.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { namesOrCount } from '../../../diagrams/large-clusters.ts';
import type { ServerFrame } from '../../../generated/engine.ts';
import type { Dispatch } from '../../state/actions.ts';
import { UNSENT_SETTING } from '../../state/state.ts';
import { idsOf, isLeading } from '../controls/faults.ts';
import type { ControlsProps } from '../controls/panel.ts';
import type { Findable } from './findable.ts';
import { namedIn, serversFor } from './named-servers.ts';

export function result(item: Findable, query: string, shared: ControlsProps): TemplateResult {
  const panel = withOwnForm(item, query, shared);
  const { isRow, servers } = item;
  const title = t(item.title);
  const list = servers ? serverList(title, panel) : nothing;
  return html`<li class="found">
    ${isRow ? nothing : html`<div class="found-head"><h3>${title}</h3>${list}</div>`}
    ${item.draw(panel)}
  </li>`;
}

/** Each result has fields and servers of its own, which begin as the query says. */
function withOwnForm(item: Findable, query: string, panel: ControlsProps): ControlsProps {
  const { viewModel, state } = panel;
  const { frame } = viewModel;
  const prefix = `find ${query}: ${item.title}: `;
  const fields = { ...item.fields?.(namedIn(query, frame), frame, query) };
  for (const [name, value] of Object.entries(state.fields)) {
    if (name.startsWith(prefix)) fields[name.slice(prefix.length)] = value;
    else if (name.startsWith(UNSENT_SETTING)) fields[name] = value;
  }
  const dispatch: Dispatch = (action) => {
    if (action.type === 'targetsChosen')
      panel.dispatch({ type: 'fieldEdited', name: `${prefix}servers`, value: action.servers.join(' ') });
    else if (action.type === 'fieldEdited' && !action.name.startsWith(UNSENT_SETTING))
      panel.dispatch({ ...action, name: prefix + action.name });
    else panel.dispatch(action);
  };
  const all = idsOf(frame.servers);
  const chosen = fields.servers?.split(' ') ?? (item.servers ? serversFor(query, item.servers, frame) : []);
  const targets = all.filter((id) => chosen.includes(id));
  return { ...panel, state: { ...state, fields, targets }, dispatch };
}

function serverText(server: ServerFrame): string {
  if (!server.up) return t('#, down', server.id);
  if (server.paused) return t('#, paused', server.id);
  return isLeading(server) ? t(server.twoPhase ? '#, coordinator' : '#, leader', server.id) : server.id;
}

function serverList(title: string, { viewModel, state, dispatch }: ControlsProps): TemplateResult {
  const { servers } = viewModel.frame;
  const chosen = state.targets.join(' ');
  const options = new Map(servers.map((server) => [server.id, serverText(server)]));
  if (servers.length > 1) options.set(idsOf(servers).join(' '), t('All servers'));
  if (!options.has(chosen)) options.set(chosen, namesOrCount(state.targets) || t('No server'));
  const choose = ({ target }: Event) =>
    dispatch({ type: 'targetsChosen', servers: (target as HTMLSelectElement).value.split(' ') });
  return html`<select class="field" aria-label=${t('Server for #', title)} @change=${choose}>${[
    ...options,
  ].map(
    ([value, text]) => html`<option value=${value} .selected=${value === chosen}>${text}</option>`,
  )}</select>`;
}
