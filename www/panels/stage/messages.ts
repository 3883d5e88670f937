// The sequence diagram on the stage: as a panel for one operation, and as a picture of a lesson, which can also compare reads.

import { html, nothing, type TemplateResult } from 'lit-html';
import { compareDiagram } from '../../diagrams/compare.ts';
import { clamp } from '../../diagrams/geometry.ts';
import { sequenceDiagram } from '../../diagrams/sequence/sequence.ts';
import type { Ui } from '../../diagrams/types.ts';
import { clientName } from '../../explain/format.ts';
import { operation } from '../../explain/operation.ts';
import { WAYS_TO_READ } from '../../explain/ways-to-read.ts';
import type { PageProps } from '../card.ts';
import { icons } from '../icons.ts';
import { popup } from '../popup.ts';
import { clientItems, itemButtons } from '../selection-actions.ts';

/** In an area larger than this, the diagram is enlarged like the other pictures of the stage. */
const DESIGN_SIZE = { width: 460, height: 320 };
/** A long diagram shrinks to fit, down to this scale. A longer one scrolls, so that it stays readable. */
const LEAST_ZOOM = 0.9;

export function messagesPanel(props: PageProps): TemplateResult {
  const title = titleOf(props);
  const { selection } = props.state.scene;
  return html`<section class="stage-panel messages-panel" aria-label=${title} tabindex="-1" ${popup({ isEmbedded: props.state.isEmbedded })}>
    <div class="read-head"><h2>${title}</h2>
      <button type="button" class="tool small" aria-label="Close the messages" title="Close (Esc)" @click=${() => props.dispatch({ type: 'selectionCleared' })}>${icons.close}</button></div>
    ${sequencePicture(props)}
    ${selection?.type === 'client' ? html`<div class="buttons">${itemButtons(clientItems(selection.id, props.viewModel.frame), props.dispatch)}</div>` : nothing}
  </section>`;
}

function titleOf({ state: { scene }, viewModel }: PageProps): string {
  if (typeof scene.messagesOf === 'string')
    return `Messages of the read: ${WAYS_TO_READ[scene.messagesOf].name}`;
  const event = viewModel.trace.event(scene.messagesOf ?? -1)?.event;
  return event?.type === 'Invoked'
    ? `Messages of ${clientName(event.client)}’s ${operation(event.operation)}`
    : 'Messages';
}

export function sequencePicture({ viewModel, state }: PageProps): TemplateResult {
  const sequence = viewModel.sequence();
  if (sequence === null) return html`<p class="soft">There are no messages to show.</p>`;
  // A row of Compare reads has run to its end in a copy.
  const ui =
    typeof state.scene.messagesOf === 'string' ? { ...viewModel.ui, atUs: sequence.toUs } : viewModel.ui;
  return fittedArea('Messages', ui, (width) => sequenceDiagram(sequence, ui, width));
}

export function comparePicture({ reads, ui }: PageProps['viewModel']): TemplateResult {
  const compared = reads();
  if (!compared?.rows.length) return html`<p class="soft">There are no reads to compare.</p>`;
  return fittedArea('Read modes', ui, (width) => compareDiagram(compared, ui, width));
}

/** It is measured as the space-time diagram, whose place it takes. */
function fittedArea(
  label: string,
  ui: Ui,
  draw: (width: number) => { svg: TemplateResult; height: number },
): TemplateResult {
  const area = ui.size['space-time'];
  const zoom = clamp(Math.min(area.width / DESIGN_SIZE.width, area.height / DESIGN_SIZE.height), 1, 1.8);
  const drawn = area.width > 0 ? draw(Math.floor(area.width / zoom)) : null;
  const fits = drawn && drawn.height * LEAST_ZOOM <= area.height;
  return html`<div class="sequence-area ${fits ? 'fits' : ''}" data-picture="space-time" role="group" aria-label=${label} tabindex="0">
    ${drawn?.svg ?? nothing}
  </div>`;
}
