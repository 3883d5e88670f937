// The line above the stage that names the rules which are off.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { translated } from '../../diagrams/appearance.ts';
import { disabledRules, disabledRulesText } from '../../run/explain/disabled-rules.ts';
import { screenOf } from '../scene/screen.ts';
import { isSolving, slots } from '../state/slots.ts';
import type { PageProps } from './card.ts';
import { PARTS } from './on-demand.ts';

export function rulesOffLine({
  viewModel: { scenario, text, ui },
  state,
}: PageProps): TemplateResult | typeof nothing {
  // The note of a replay names its rule itself.
  const named = state.withoutRule?.text === text ? state.withoutRule.rule : null;
  // So does a lesson's task. A line that appeared in the middle of a lesson would move and shrink its picture.
  const isLesson = screenOf(state).layout === 'lesson';
  const rules = disabledRules(scenario).filter(
    ({ name, isThroughout }) => name !== named && (isThroughout || !isLesson),
  );
  if (rules.length === 0 || state.scene.hide?.includes('rules')) return nothing;
  if (slots.task?.(state)?.namesRuleOff && isSolving(state) && !state.scene.isPresenting) return nothing;
  // The labels come with the cards. Until then, a rule has its name in the scenario.
  const cards = PARTS.cards.request();
  const words = disabledRulesText(
    rules.map((rule) => ({ ...rule, name: `“${t(cards?.ruleLabel(rule.name) ?? rule.name)}”` })),
    (label) => translated(ui, label),
  );
  return html`<section class="rules-off" aria-label=${t('Disabled rules')}>${words}</section>`;
}
