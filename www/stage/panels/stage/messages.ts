// The stage's panel with the sequence diagram of one operation, or of one round of the message flow.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { clientName } from '../../../run/explain/format.ts';
import { operation } from '../../../run/explain/operation.ts';
import { WAYS_TO_READ } from '../../../run/explain/ways-to-read.ts';
import type { PageProps } from '../card.ts';
import { clientActions, foldedClient } from '../cards/client.ts';
import { FLOW } from '../flow/load.ts';
import { icons } from '../icons.ts';
import { itemButtons } from '../item-buttons.ts';
import { popup } from '../popup.ts';
import { renamed } from '../renamed.ts';
import { viewSlots } from '../slots.ts';
import { followedSequence, sequenceArea } from './sequence-area.ts';

export function messagesPanel(props: PageProps): TemplateResult {
  const title = titleOf(props);
  const { selection } = props.state.scene;
  const client = props.viewModel.frame.clients.find(
    ({ id }) => selection?.type === 'client' && id === selection.id,
  );
  return html`<section class="stage-panel messages-panel" aria-label=${title} tabindex="-1" ${popup({ isEmbedded: props.state.isEmbedded })}>
    <div class="read-head"><h2>${title}</h2>
      <button type="button" class="tool small" aria-label=${t('Close the messages')} title=${t('Close (Esc)')} @click=${() => props.dispatch({ type: 'selectionCleared' })}>${icons.close}</button></div>
    ${sequencePicture(props)}
    ${client ? html`${renamed(foldedClient(client, props), props.viewModel.ui)}<div class="buttons">${itemButtons(clientActions(client, props), props.dispatch)}</div>` : nothing}
  </section>`;
}

function titleOf({ state: { scene }, viewModel }: PageProps): string {
  if (typeof scene.messagesOf === 'string')
    return t('Messages of the read: #', t(WAYS_TO_READ[scene.messagesOf].name));
  if (scene.selection?.type === 'round') return t('Each request and reply');
  const event = viewModel.trace.event(scene.messagesOf ?? -1)?.event;
  return event?.type === 'Invoked'
    ? t(
        'Messages of #’s #',
        clientName(event.client),
        operation(viewModel.trace.operation(event.op) ?? event.operation),
      )
    : t('Messages');
}

function sequencePicture({ viewModel, state }: PageProps): TemplateResult {
  const { messagesOf } = state.scene;
  const flow = state.scene.selection?.type === 'round' ? FLOW.request() : null;
  const round = flow?.roundAt(viewModel, Number(messagesOf));
  if (flow && round) {
    const layers = round.kind === 'heartbeat' || round.kind === 'read' ? ['heartbeats'] : [];
    return followedSequence(viewModel, flow.timeOfRound(round), layers);
  }
  if (typeof messagesOf === 'number') return followedSequence(viewModel, { seq: messagesOf });
  const sequence = viewModel.query((session) => viewSlots.trials?.sequence(session, state));
  if (!sequence) return html`<p class="soft">${t('There are no messages to show.')}</p>`;
  // A row of Compare reads has run to its end in a copy.
  return sequenceArea(sequence, { ...viewModel.ui, atUs: sequence.toUs });
}
