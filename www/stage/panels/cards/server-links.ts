// The links of a server, as buttons on its card. In the diagram they are thin lines, which are hard to find and to tap.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { areSplit, isCut } from '../../../diagrams/cluster/partition-sides.ts';
import { summarizeBySide } from '../../../diagrams/large-clusters.ts';
import type { Name } from '../../../diagrams/types.ts';
import type { Frame } from '../../../generated/engine.ts';
import type { PageProps } from '../card.ts';

/** Offers the links that the diagram draws: those across a partition have nothing left to cut. */
export function serverLinks(from: Name, { viewModel, dispatch }: PageProps): TemplateResult | typeof nothing {
  const { frame, ui } = viewModel;
  const drawn = summarizeBySide(frame, ui).servers.map(({ id }) => id);
  const peers = drawn.filter((to) => to !== from && !areSplit(from, to, frame));
  if (peers.length === 0) return nothing;
  const button = (to: Name): TemplateResult =>
    html`<button type="button" class="chip toggle" title=${t('Cut or restore this link')}
      @click=${() => dispatch({ type: 'linkSelected', from, to })}>${to}${cutText(from, to, frame)}</button>`;
  return html`<div class="chips server-links" role="group" aria-label=${t('Links')}><span class="soft">${t('Links to')}</span>${peers.map(button)}</div>`;
}

function cutText(from: Name, to: Name, frame: Frame): string {
  const [there, back] = [isCut({ from, to }, frame), isCut({ from: to, to: from }, frame)];
  if (there && back) return t(' (cut)');
  return there || back ? t(' (cut one way)') : '';
}
