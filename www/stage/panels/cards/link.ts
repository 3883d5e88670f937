// The card of a link: whether it is cut, and what is to happen to its next message in each direction.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { areSplit, isCut } from '../../../diagrams/cluster/partition-sides.ts';
import type { Name } from '../../../diagrams/types.ts';
import type { Handling } from '../../../generated/engine.ts';
import { buttonLabel } from '../../../run/explain/verbs.ts';
import type { Dispatch } from '../../state/actions.ts';
import { isSolving } from '../../state/slots.ts';
import type { PageProps } from '../card.ts';
import { linesOf } from '../command-lines.ts';
import type { Fact } from '../facts.ts';
import { linkItems } from '../network-actions.ts';
import { type CardContent, tiles } from './parts.ts';

const HANDLINGS: readonly Handling[] = ['drop', 'hold', 'deliver', 'duplicate'];

export function linkCard(
  a: Name,
  b: Name,
  { viewModel: { frame }, state, dispatch }: PageProps,
): CardContent {
  const direction = (from: Name, to: Name): Fact => [
    `${from} → ${to}`,
    t(isCut({ from, to }, frame) ? 'cut|link' : 'open|link'),
  ];
  const body = html`${tiles([direction(a, b), direction(b, a)])}
    ${areSplit(a, b, frame) ? html`<p class="notice">${t('A partition separates these two servers.')}</p>` : nothing}
    ${isSolving(state) ? nothing : [nextMessage(a, b, dispatch), nextMessage(b, a, dispatch)]}`;
  return { title: t('Link # – #', a, b), body, actions: linkItems(a, b, frame) };
}

function nextMessage(from: Name, to: Name, dispatch: Dispatch): TemplateResult {
  const button = (handling: Handling) => {
    const commands = [{ type: 'plan', handling, kind: null, from, to }] as const;
    const label = buttonLabel(handling);
    return html`<button type="button" class="button" title=${linesOf(commands)} aria-label=${t('# the next message from # to #', label, from, to)}
      @click=${() => dispatch({ type: 'commandGiven', commands })}>${label}</button>`;
  };
  return html`<h3>${t('The next message from # to #', from, to)}</h3><div class="inspect-buttons">${HANDLINGS.map(button)}</div>`;
}
