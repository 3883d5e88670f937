// The answer to "What if nobody checked this?". It stays above the pictures while the run without the rule plays.

import { html, type TemplateResult } from 'lit-html';
import { time } from '../../explain/format.ts';
import { HEADLINES } from '../../explain/harm.ts';
import { labelOf } from '../../scenario/rules.ts';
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
    ? html`<b>${HEADLINES[violation.property]} at ${time(violation.atUs)}.</b>
        <button type="button" class="link" @click=${() => dispatch({ type: 'scrubbed', atUs: violation.atUs })}>Skip to it</button>`
    : html`<b>No violation follows.</b>
        <button type="button" class="link" @click=${openCounterexample}>See the rule’s counterexample</button>`;
  return html`<div class="without-rule ${violation ? 'harms' : ''}" role="alert">
    <p>Replay without the rule “${labelOf(rule)}”. ${result}</p>
    <button type="button" class="button" title="Turn the rule back on (Z)" @click=${() => dispatch({ type: 'undoRequested' })}>Undo</button>
    <button type="button" class="tool small" aria-label="Close this note" @click=${() => dispatch({ type: 'problemDismissed' })}>${icons.close}</button>
  </div>`;
}
