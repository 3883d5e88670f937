// What the cards are made of: tiles with a name and a value, lists of checks, and sections that unfold.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t, translatable } from '../../../base/translations/t.ts';
import type { RaftCheck } from '../../../generated/engine.ts';
import { checkText, type Parties } from '../../../run/explain/checks.ts';
import { time } from '../../../run/explain/format.ts';
import { ruleText } from '../../../run/explain/rule-sentences.ts';
import type { Dispatch } from '../../state/actions.ts';
import { hidesAnswers, isSolving } from '../../state/slots.ts';
import { answerLink } from '../answer-link.ts';
import type { PageProps } from '../card.ts';
import type { Fact } from '../facts.ts';
import { icons, lines } from '../icons.ts';
import type { Item } from '../selection-actions.ts';

export interface CardContent {
  readonly title: string;
  readonly body: TemplateResult;
  readonly actions: readonly Item[];
  /** What stays in view below the body, besides the actions. */
  readonly footer?: TemplateResult;
  /** The actions under *More*. */
  readonly more?: readonly ExplainedItem[];
}

export type ExplainedItem = readonly [item: Item, effect: string];

export const tiles = (fields: readonly Fact[]): TemplateResult =>
  html`<dl class="tiles">${fields.map(([name, value]) => html`<div><dt>${name}</dt> <dd>${value}</dd></div> `)}</dl>`;

export const folded = (summary: string, content: TemplateResult | typeof nothing): TemplateResult =>
  html`<details><summary>${summary}</summary>${content}</details>`;

export const timeLink = (atUs: number, dispatch: Dispatch): TemplateResult =>
  html`<button type="button" class="link" title=${t('Go to this time')} @click=${() => dispatch({ type: 'scrubbed', atUs })}>${time(atUs)}</button>`;

const WITHOUT_RULE = translatable('What if nobody checked this?');
/** Marks a "no" that refuses nothing. */
const DASH = lines('M4 8h8');

/** `fromUs` is where a replay without a rule begins; `null` for the selected entry. */
export function checkList(
  checks: readonly RaftCheck[],
  parties: Parties,
  fromUs: number | null,
  { state, dispatch }: PageProps,
): TemplateResult | typeof nothing {
  const row = (check: RaftCheck) => {
    const { passed, stops, rule, isOff } = check;
    const [question, answer] = checkText(check, parties);
    const link =
      rule === null || hidesAnswers(state)
        ? nothing
        : answerLink(state, rule, question, t('# Why Raft checks this', question));
    const offer =
      rule === null || isOff || isSolving(state)
        ? nothing
        : html`<button type="button" class="link" aria-label=${t(WITHOUT_RULE)} title=${t('Replay without this rule: #', ruleText(rule)[1])}
            @click=${() => dispatch({ type: 'ruleSkipped', rule, fromUs })}>${stops ? t(WITHOUT_RULE) : t('What if…')}</button>`;
    return html`<li class=${stops ? 'stops' : isOff ? 'skipped' : passed ? 'passed' : ''}>
      ${stops ? icons.bad : passed ? icons.good : DASH}
      <p class="asks">${link === nothing ? question : link} ${rule && stops ? ruleText(rule)[0] : nothing}<span class="visually-hidden"> ${passed ? t('Yes.') : t('No.')}</span></p>
      <p class="finds">${answer} ${isOff ? html`<b>${t('The rule is off.')}</b>` : nothing}</p>
      ${offer}
    </li>`;
  };
  return checks.length === 0
    ? nothing
    : html`<ol class="checks-made" aria-label=${t('Checks')}>${checks.map(row)}</ol>`;
}
