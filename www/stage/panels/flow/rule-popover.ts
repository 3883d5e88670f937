// What *Why?* beside a move's outcome shows. This part loads when the list has its first move.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { vocabularyOf } from '../../../diagrams/appearance.ts';
import { ruleBehind, ruleSentence } from '../../../run/explain/rule-behind.ts';
import type { RuleFact } from '../../../run/explain/rule-fact.ts';
import { answerLink } from '../answer-link.ts';
import type { PageProps } from '../card.ts';

export { rulesOfMove } from '../../moves/list/move-rules.ts';

export function ruleParagraphs(rules: readonly RuleFact[], { state, viewModel }: PageProps): TemplateResult {
  return html`${rules.map(
    (rule) =>
      html`<p class="rule-behind" tabindex="-1">${ruleSentence(rule, vocabularyOf(viewModel.ui))}
        ${answerLink(state, ruleBehind(rule).explainedIn, t('Read more'))}</p>`,
  )}`;
}
