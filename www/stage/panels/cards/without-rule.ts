// The answer to "What if nobody checked this?". It stays above the pictures while the run without the rule plays.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { time } from '../../../run/explain/format.ts';
import { HEADLINES } from '../../../run/explain/harm.ts';
import { labelOf } from '../../../run/scenario/rules.ts';
import type { WithoutRule } from '../../state/state.ts';
import type { PageProps } from '../card.ts';
import { icons } from '../icons.ts';

export function withoutRuleNote(
  { rule, violation }: WithoutRule,
  { state, dispatch }: PageProps,
): TemplateResult {
  const openCounterexample = () => {
    if (state.scene.mode.type === 'lesson') dispatch({ type: 'modeLeft' });
    dispatch({ type: 'presetChosen', name: `broken/${rule}` });
  };
  const result = violation
    ? html`<b>${t('# at #.|violation', t(HEADLINES[violation.property]), time(violation.atUs))}</b>
        <button type="button" class="link" @click=${() => dispatch({ type: 'scrubbed', atUs: violation.atUs })}>${t('Skip to it')}</button>`
    : html`<b>${t('No violation follows.')}</b>
        <button type="button" class="link" @click=${openCounterexample}>${t('See the rule’s counterexample')}</button>`;
  return html`<div class="without-rule ${violation ? 'harms' : ''}" role="alert">
    <p>${t('Replay without the rule “#”.', t(labelOf(rule)))} ${result}</p>
    <button type="button" class="button" title=${t('Turn the rule back on (Z)')} @click=${() => dispatch({ type: 'undoRequested' })}>${t('Undo')}</button>
    <button type="button" class="tool small" aria-label=${t('Close this note')} @click=${() => dispatch({ type: 'problemDismissed' })}>${icons.close}</button>
  </div>`;
}
