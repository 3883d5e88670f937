// The rules that students have named instead of the key's. The lecturer decides each of them once for the whole class.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { type Engine, isRefusal } from '../../../base/engine/engine.ts';
import { t, tIfLabel, translatable } from '../../../base/translations/t.ts';
import { RULES } from '../../../generated/rules.ts';
import { printed } from '../../../stage/moves/typed/kinds.ts';
import { ruleChoices } from '../../puzzles/claims.ts';
import { twinOf } from '../../puzzles/solution.ts';
import {
  type ClassRow,
  type Decisions,
  decisionKey,
  type RuleQuestion,
  ruleQuestions,
} from '../class-rows.ts';
import type { AssignmentKey, KeyPuzzle } from '../links.ts';
import { playable, stageFragment } from '../puzzles.ts';

type Decide = (id: string, isAccepted: boolean | undefined) => void;

const CHOICES = [
  [true, translatable('Accept|rule')],
  [false, translatable('Reject|rule')],
  [undefined, translatable('Undecided')],
] as const;

export function ruleDecisions(
  engine: Engine,
  { puzzles }: AssignmentKey,
  rows: readonly ClassRow[],
  decisions: Decisions,
  decide: Decide,
): TemplateResult | typeof nothing {
  const byPuzzle = Map.groupBy(ruleQuestions(rows), ({ place }) => puzzles[place] as KeyPuzzle);
  if (byPuzzle.size === 0) return nothing;
  function question(puzzle: KeyPuzzle, { place, rule, count }: RuleQuestion): TemplateResult {
    const id = decisionKey(place, rule);
    const sentence = sentenceOf(puzzle, rule);
    const twin = withoutRule(engine, puzzle, rule);
    return html`<li class=${decisions[id] === undefined ? 'is-undecided' : ''}>
      <p>${sentence}
        <small>${t(count === 1 ? '1 hand-in' : '# hand-ins', count)}${twin === null ? nothing : html` · <a class="link" href="${location.pathname}#${twin}" target="_blank">${t('Try the puzzle without this rule')}</a>`}</small></p>
      <div role="radiogroup" aria-label="${tIfLabel(puzzle.title)}: ${sentence}">${CHOICES.map(
        ([isAccepted, label]) =>
          html`<label><input type="radio" name=${id} .checked=${live(decisions[id] === isAccepted)} @change=${() => decide(id, isAccepted)}>${t(label)}</label>`,
      )}</div>
    </li>`;
  }
  return html`<section class="homework-card homework-decisions" aria-label=${t('Rules to decide')}>
    <h2>${t('Rules to decide')}</h2>
    <p class="soft">${t('The key knows one rule that prevents each goal, but others may prevent it too. Your decision counts for the whole class, and you can change it.')}</p>
    ${Array.from(
      byPuzzle,
      ([puzzle, questions]) => html`<h3>${tIfLabel(puzzle.title)}
          <small>${t('The key’s rule: #', printed(sentenceOf(puzzle, puzzle.impossible ?? '')))}</small></h3>
        <ul>${questions.map((one) => question(puzzle, one))}</ul>`,
    )}
  </section>`;
}

/** The rule as the students have read it. */
function sentenceOf(puzzle: KeyPuzzle, name: string): string {
  const choice = ruleChoices(playable(puzzle)).find(({ rule }) => rule === name);
  return choice ? t(choice.words) : name;
}

/** The fragment of the puzzle with this rule turned off. `null` if its position needs the rule. */
function withoutRule(engine: Engine, puzzle: KeyPuzzle, name: string): string | null {
  try {
    const twin = twinOf({
      ...playable(puzzle),
      impossible: RULES.find(([one]) => one === name)?.[0] ?? null,
    });
    return twin && stageFragment(engine, { ...puzzle, clue: null }, twin.position, null);
  } catch (thrown) {
    if (!isRefusal(thrown)) throw thrown;
    return null;
  }
}
