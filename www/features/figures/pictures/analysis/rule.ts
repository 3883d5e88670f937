// The rule of Raft that stands below a shared answer.

import { html, nothing } from 'lit-html';
import { labelOf, type Styled, vocabularyOf } from '../../../../diagrams/appearance.ts';
import { ruleBehind, ruleSentence } from '../../../../run/explain/rule-behind.ts';
import type { RuleFact } from '../../../../run/explain/rule-fact.ts';
import { answerUrl } from '../../../../run/scenario/answer-url.ts';

export interface ShownRule {
  readonly text: string;
  /** The answer that explains the rule. */
  readonly slug: string;
}

export function shownRule(fact: RuleFact | null | undefined, ui: Styled): ShownRule | null {
  if (!fact) return null;
  return {
    text: ruleSentence(fact, vocabularyOf(ui)),
    slug: ruleBehind(fact).explainedIn,
  };
}

/** `home` is the URL of the website; empty if there is none to link to. */
export function ruleHtml(rule: ShownRule | null, ui: Styled, home: string): unknown {
  if (rule === null) return nothing;
  const link = html`<a href=${home + answerUrl(rule.slug)}>${labelOf(ui, 'Why this rule?')}</a>`;
  return html`<p class="finding-rule"><b>${labelOf(ui, 'Rule')}</b> ${rule.text} ${home ? link : nothing}</p>`;
}
