// The inspector of the workbench. It describes a client or a link itself, and shows the card of anything else.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Selection } from '../../diagrams/types.ts';
import { time } from '../../explain/format.ts';
import { isRead } from '../../explain/operation.ts';
import { whyNotDone } from '../../explain/why-not.ts';
import type { ClientFrame, Frame, Handling, OpFrame } from '../../generated/engine.ts';
import type { Dispatch } from '../../state/actions.ts';
import type { State } from '../../state/state.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { commandButton } from '../controls/panel.ts';
import { answer, facts, notAvailable } from '../facts.ts';
import { icons } from '../icons.ts';
import { itemButtons } from '../item-buttons.ts';
import { linkItems } from '../network-actions.ts';
import { openCard } from '../on-demand.ts';
import { keepsFocus } from '../popup.ts';
import { clientItems } from '../selection-actions.ts';

export function inspector(viewModel: ViewModel, state: State, dispatch: Dispatch): TemplateResult {
  const { selection } = state.scene;
  if (selection?.type !== 'client' && selection?.type !== 'link')
    return html`${openCard({ viewModel, state, dispatch })}`;
  const title =
    selection.type === 'client' ? `Client ${selection.id}` : `Link ${selection.from} – ${selection.to}`;
  return html`<div class="panel scroll" id="inspector" tabindex="0" role="region" aria-label="Inspector" ${keepsFocus()}>
    <div class="titled">
      <h2 class="inspect-title">${title}</h2>
      <button type="button" class="tool small" aria-label="Close the inspector" title="Close (Esc)" @click=${() => dispatch({ type: 'selectionCleared' })}>${icons.close}</button>
    </div>
    ${body(viewModel, selection, dispatch)}
  </div>`;
}

function body(
  viewModel: ViewModel,
  selection: Extract<Selection, { type: 'client' | 'link' }>,
  dispatch: Dispatch,
): TemplateResult {
  const { frame } = viewModel;
  if (selection.type === 'link') return aboutLink(frame, selection.from, selection.to, dispatch);
  const client = frame.clients.find(({ id }) => id === selection.id);
  return client ? aboutClient(client, viewModel, dispatch) : notAvailable;
}

function aboutClient(
  { id, current, waiting, last }: ClientFrame,
  { frame, trace }: ViewModel,
  dispatch: Dispatch,
): TemplateResult {
  const open = current ?? last;
  const why = open && whyNotDone(open, frame.seq, trace, frame.protocol);
  return html`
    <div class="row wrap">${itemButtons(clientItems(id, frame), dispatch)}<button type="button" class="button" @click=${() => dispatch({ type: 'groupChosen', group: 'clients' })}>More…</button></div>
    ${facts([
      [
        'waiting for',
        current
          ? html`<span class="mono">${current.text}</span> since ${time(current.invokedUs)}`
          : 'nothing',
      ],
      ...(waiting > 0 ? [['queued', waiting] as const] : []),
      ['last', last ? operation(last) : 'nothing yet'],
    ])}
    ${answer(current ? 'Why is it pending?' : 'Why did it not succeed?', why, dispatch)}`;
}

function operation({ operation: asked, text, outcome, value }: OpFrame): TemplateResult {
  const result = outcome === 'ok' && isRead(asked) ? ` → ${value ?? 'no such key'}` : '';
  return html`<span class="mono">${text}${result}</span> (${outcome})`;
}

function aboutLink(frame: Frame, from: string, to: string, dispatch: Dispatch): TemplateResult {
  const isCut = (a: string, b: string) => frame.cuts.some((cut) => cut.from === a && cut.to === b);
  const split = frame.groups?.some((group) => group.includes(from) !== group.includes(to)) ?? false;
  return html`
    ${facts([
      [`${from} → ${to}`, isCut(from, to) ? 'cut' : 'open'],
      [`${to} → ${from}`, isCut(to, from) ? 'cut' : 'open'],
    ])}
    ${split ? html`<p class="soft">A partition separates these two servers.</p>` : nothing}
    <div class="row wrap">${itemButtons(linkItems(from, to, frame), dispatch)}</div>
    ${nextMessageButtons(from, to, dispatch)}${nextMessageButtons(to, from, dispatch)}`;
}

/** Buttons that change the fate of the next message on a link. */
function nextMessageButtons(from: string, to: string, dispatch: Dispatch): TemplateResult {
  const can = (words: string, handling: Handling) =>
    commandButton(words, [{ type: 'plan', handling, kind: null, from, to }], dispatch, {
      kind: 'small',
      label: `${words} the next message from ${from} to ${to}`,
    });
  return html`<div class="row wrap"><span class="soft">Next ${from} → ${to}</span>${can('Drop', 'drop')}${can('Hold', 'hold')}${can('Deliver now', 'deliver')}${can('Duplicate', 'duplicate')}</div>`;
}
