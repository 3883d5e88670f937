// The card of a client: what it waits for, and why. The stage's panel with a client's messages says the same.

import { html, type TemplateResult } from 'lit-html';
import { t, tParts } from '../../../base/translations/t.ts';
import type { ClientFrame, OpFrame } from '../../../generated/engine.ts';
import { time } from '../../../run/explain/format.ts';
import { isRead } from '../../../run/explain/operation.ts';
import { whyNotDone } from '../../../run/explain/why-not.ts';
import { hasMore, screenOf } from '../../scene/screen.ts';
import { hasRoomForFlow } from '../../state/column.ts';
import { showsEvents } from '../../state/state.ts';
import type { PageProps } from '../card.ts';
import { answer, type Fact, facts } from '../facts.ts';
import { clientItems, type Item } from '../selection-actions.ts';
import type { CardContent } from './parts.ts';

export const clientCard = (client: ClientFrame, props: PageProps): CardContent => ({
  title: t('Client #', client.id),
  body: aboutClient(client, props),
  actions: clientActions(client, props),
});

export function clientActions({ id }: ClientFrame, { viewModel, state }: PageProps): Item[] {
  const more: Item = {
    label: t('Other operations…'),
    can: hasMore(state) && screenOf(state).bars === 'all',
    does: { type: 'groupChosen', group: 'clients' },
  };
  return [...clientItems(id, viewModel.frame), more];
}

const questionOf = ({ current }: ClientFrame): string =>
  current ? t('Why is it pending?') : t('Why did it not succeed?');

/** The body of the card, below a diagram. It is open only where both have room. */
export function foldedClient(client: ClientFrame, props: PageProps): TemplateResult {
  const latest = client.current ?? client.last;
  const hasQuestion = latest !== null && latest.outcome !== 'ok';
  return html`<details class="about-client" ?open=${hasQuestion && hasRoomForFlow(props.state)}>
    <summary>${hasQuestion ? questionOf(client) : t('Details')}</summary>${aboutClient(client, props)}</details>`;
}

function aboutClient(
  client: ClientFrame,
  { viewModel: { frame, trace }, state, dispatch }: PageProps,
): TemplateResult {
  const { current, waiting, last } = client;
  const latest = current ?? last;
  const why = latest && whyNotDone(latest, frame.seq, trace, frame.protocol);
  const rows: Fact[] = [
    [
      t('waiting for'),
      current
        ? html`${tParts('# since #', html`<span class="mono">${current.text}</span>`, time(current.invokedUs))}`
        : t('nothing|awaited'),
    ],
  ];
  if (waiting > 0) rows.push([t('queued'), waiting]);
  rows.push([t('last operation'), last ? withOutcome(last) : t('none yet')]);
  return html`${facts(rows)}
    ${answer(questionOf(client), why, showsEvents(state) ? dispatch : undefined)}`;
}

function withOutcome({ operation, text, outcome, value }: OpFrame): TemplateResult {
  const result = outcome === 'ok' && isRead(operation) ? ` → ${value ?? t('no such key')}` : '';
  return html`<span class="mono">${text}${result}</span> (${t(outcome ?? '')})`;
}
