// The rules of the protocol. Each has a switch, and a scenario that shows what goes wrong without it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { isOn } from '../../../base/engine/settings.ts';
import { t } from '../../../base/translations/t.ts';
import { set } from '../../../run/scenario/commands.ts';
import { descriptionOf, RULE_GROUPS, type Rule } from '../../../run/scenario/rules.ts';
import { breakLink } from '../break-link.ts';
import { topicLink } from '../topic-link.ts';
import { type ControlsProps, withExplanation } from './panel.ts';
import { toggle } from './setting.ts';

/** All rules by topic. */
export const rules = (panel: ControlsProps): readonly TemplateResult[] =>
  RULE_GROUPS.flatMap((topic) => [
    html`<h3>${topicLink(panel.state, topic)}</h3>`,
    ...topic.items.map((rule) => ruleRow(rule, panel)),
  ]);

export function ruleRow(rule: Rule, panel: ControlsProps): TemplateResult {
  const { name } = rule;
  const label = t(rule.label);
  const holds = isOn(panel.viewModel.frame.settings, name);
  const commands = [set('rule', holds ? 'off' : 'on', name)];
  const content = html`<span class="setting-name">${label}${holds ? nothing : html` <b class="off-word">${t('off')}</b>`}</span>
    <button type="button" class="link" aria-label=${t('why? #', label)} title=${t('Open a scenario that shows what goes wrong without this rule')}
      @click=${() => panel.dispatch({ type: 'presetChosen', name: `broken/${name}` })}>${t('why?')}</button>
    ${breakLink(panel.state, t('break it'), { rule: name, name: t('break it: #', label) })}
    ${toggle(label, `rule-${name}`, holds, () => panel.dispatch({ type: 'commandGiven', commands }))}`;
  return withExplanation(
    `rule-${name}`,
    content,
    descriptionOf(name),
    commands,
    panel,
    `setting rule ${holds ? '' : 'broken'}`,
  );
}
