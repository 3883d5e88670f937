// The card with a puzzle's task: what to do, how far the visitor has got, and what follows when it is solved. The card only draws its data.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { icons } from '../../../stage/panels/icons.ts';
import { keepsFocus } from '../../../stage/panels/popup.ts';
import { taskSheet } from '../../../stage/style/sheets.ts';
import styles from './task-card.css?inline';

taskSheet.replaceSync(styles);

type Content = TemplateResult | typeof nothing;

export interface TaskCard {
  /** The line above the task, in a post. */
  readonly place?: TemplateResult | string | undefined;
  readonly task: string;
  readonly parts: readonly { readonly text: string; readonly isMet: boolean }[];
  /** How many moves have been made. Missing where moves do not count. */
  readonly moves?: number | undefined;
  /** Only once the visitor has asked for it. A template has its own heading. */
  readonly hint?: TemplateResult | string | undefined;
  /** Keeps the button *Hint* after the first one. */
  readonly hasMoreHints?: boolean | undefined;
  /** The rules to choose from, after *It cannot be done*. */
  readonly rules?: readonly OfferedRule[] | undefined;
  /** The sentence that says why the run no longer counts. */
  readonly freePlay?: string | undefined;
  readonly solved?: SolvedTask | undefined;
  /** The rule that the visitor has chosen in a puzzle that came without its solution. */
  readonly unchecked?: string | undefined;
  /** The sentence below an answer that says what becomes of it. */
  readonly remark?: string | undefined;
  /** In a series: the solution that is still the kept answer, although the picture shows other moves. */
  readonly keptSolution?: string | undefined;
  /** The sentence that says why the browser has not stored the result. */
  readonly unsaved?: string | undefined;
  /** What a wrong choice among `rules` is told. */
  readonly wrongRule?: string | undefined;
  /** What the stage puts between the goal and the buttons: its sentence and the moves. */
  readonly middle?: unknown;
  /** The stage's *Undo* and *Start over*. */
  readonly history?: unknown;
}

export interface OfferedRule {
  readonly name: string;
  readonly label: string;
  /** The heading of its group, in a long list. */
  readonly topic?: string | undefined;
  /** Whether the visitor has chosen it, and was wrong. */
  readonly isWrong: boolean;
}

export interface SolvedTask {
  /** The label of the rule that prevents it, if the puzzle is impossible. */
  readonly rule?: string | undefined;
  readonly hadHelp?: boolean | undefined;
  /** Whether the page has played the solution, or named the rule. */
  readonly isShown?: boolean | undefined;
  readonly point?: string | undefined;
  /** The URL of the answer that explains the point. */
  readonly answerUrl?: string | undefined;
  /** The moves of the known solution. They are the `par` only if a search has found no shorter one. */
  readonly best?: { readonly moves: number; readonly isPar: boolean } | undefined;
}

/** A function, or the URL of a link. */
type Press = (() => void) | string | undefined;

/** A button appears only if it has an action. */
export interface TaskActions {
  readonly showHint?: Press;
  /** Opens or closes the choice of rules. */
  readonly toggleRules?: Press;
  readonly chooseRule?: ((name: string) => void) | undefined;
  readonly showSolution?: Press;
  readonly openTwin?: Press;
  readonly openNext?: Press;
  /** What follows in *Raft in one evening* or in a series, whether the puzzle is solved or skipped. */
  readonly goOn?: { readonly label: string; readonly url: string };
  /** After the last puzzle. */
  readonly openList?: Press;
  readonly playOn?: Press;
  /** In a series. */
  readonly handIn?: Press;
  readonly sharePuzzle?: Press;
  readonly shareAnswer?: Press;
  readonly challengeOthers?: Press;
  /** For the recipient of a solved puzzle. */
  readonly tryIt?: Press;
  /** Ends free play. */
  readonly goBack?: Press;
}

export function taskCard(card: TaskCard, actions: TaskActions): TemplateResult {
  const { place, task, moves, solved, freePlay, rules, middle } = card;
  const look = classes(
    'task-card',
    freePlay ? 'is-free' : solved && 'is-solved',
    rules && 'asks-rule',
    actions.handIn !== undefined && 'in-series',
  );
  const count = moves === undefined || solved ? '' : moveCount(moves);
  return html`<section class=${look} aria-label=${t('Puzzle')} tabindex="-1" ${keepsFocus()}>
    ${place ? html`<p class="task-place"><span>${place}</span> <span class="task-count">${count}</span></p>` : nothing}
    <h2 class="task-text">${task}</h2>
    <div class="task-progress" role="status">${progress(card)}${remarks(card)}</div>
    ${middle}${lowerPart(card, actions)}
  </section>`;
}

function moveCount(moves: number): string {
  if (moves === 0) return t('No moves yet');
  return t(moves === 1 ? '1 move' : '# moves', moves);
}

function progress(card: TaskCard): Content {
  const { parts, solved, freePlay, hint, rules, unchecked, keptSolution } = card;
  if (freePlay) return html`<p class="task-note">${freePlay}</p>`;
  if (solved) return success(card, solved);
  const part = ({ text, isMet }: TaskCard['parts'][number], i: number) =>
    html`<li class=${isMet ? 'is-met' : ''}>${i === 0 && card.middle ? html`<b aria-hidden="true">${t('Goal')}</b>` : nothing}<span class="task-mark">${isMet ? icons.good : nothing}</span>
      <span>${isMet ? html`<span class="visually-hidden">${t('Done:')} </span>` : nothing}${text}</span></li>`;
  return html`${parts.length > 0 ? html`<ul class="task-goal" aria-label=${t('Goal')}>${parts.map(part)}</ul>` : nothing}
    ${hint && !rules ? hintNote(hint) : nothing}
    ${unchecked && !rules ? uncheckedAnswer(unchecked) : nothing}
    ${keptSolution ? html`<p class="task-note"><b>${keptSolution}</b></p>` : nothing}`;
}

const remarks = ({ remark, unsaved, rules }: TaskCard): TemplateResult =>
  html`${remark && !rules ? html`<p class="task-score">${remark}</p>` : nothing}${unsaved ? html`<p class="task-unsaved">${unsaved}</p>` : nothing}`;

const hintNote = (hint: TemplateResult | string): TemplateResult =>
  typeof hint === 'string' ? html`<p class="task-note"><b>${t('Hint:')}</b> ${hint}</p>` : hint;

const uncheckedAnswer = (rule: string): TemplateResult =>
  html`<p class="task-note"><b>${t('Answer: it cannot be done.')}</b> ${rule}</p>`;

function success({ moves }: TaskCard, solved: SolvedTask): TemplateResult {
  const { rule, hadHelp, isShown, point, answerUrl } = solved;
  let title = moves ? t(moves === 1 ? 'Solved in 1 move' : 'Solved in # moves', moves) : t('Solved');
  if (rule) title = t('Right, it cannot be done.');
  if (isShown) title = t(rule ? 'It cannot be done' : 'Solution shown');
  const score = comparison(moves, solved);
  return html`<p class="task-success"><span class="task-mark">${icons.good}</span>
      <span><b>${title}</b>${hadHelp && !isShown ? html` <span class="task-help">${t('(you had help)')}</span>` : nothing}</span></p>
    ${rule ? html`<p><b>${rule}</b></p>` : nothing}
    ${point || answerUrl ? html`<p class="task-point">${point} ${answerUrl ? html`<a class="link" href=${answerUrl} hreflang="en">${t('Read why')}</a>` : nothing}</p>` : nothing}
    ${score ? html`<p class="task-score">${score}</p>` : nothing}`;
}

function comparison(moves: number | undefined, { best }: SolvedTask): string {
  if (!best) return '';
  if (best.isPar && moves === best.moves) return t('No solution is shorter.');
  if (best.isPar)
    return t(best.moves === 1 ? 'It can be done in 1 move.' : 'It can be done in # moves.', best.moves);
  return t(best.moves === 1 ? 'The author needs 1 move.' : 'The author needs # moves.', best.moves);
}

function lowerPart(card: TaskCard, actions: TaskActions): Content {
  const button = (label: string, press: Press, look = ''): Content => {
    if (typeof press === 'string') return html`<a class="button ${look}" href=${press}>${t(label)}</a>`;
    return press
      ? html`<button type="button" class="button ${look}" @click=${press}>${t(label)}</button>`
      : nothing;
  };
  const row = (...buttons: unknown[]): Content =>
    buttons.some((one) => one && one !== nothing)
      ? html`<div class="task-buttons">${buttons}</div>`
      : nothing;
  if (card.freePlay) return row(button('Back to the puzzle', actions.goBack));
  const { goOn } = actions;
  const handIn = button('Hand in', actions.handIn, goOn ? '' : 'primary');
  if (card.solved)
    return html`${row(
      button(goOn?.label ?? '', goOn?.url, 'primary'),
      button('Try it yourself', actions.tryIt, 'primary'),
      button('Now without that rule', actions.openTwin, actions.tryIt || goOn ? '' : 'primary'),
      button('Next puzzle', actions.openNext, actions.openTwin || actions.tryIt ? '' : 'primary'),
      button('Back to all puzzles', actions.openList, actions.openTwin ? '' : 'primary'),
      button('Challenge somebody', actions.challengeOthers, 'primary'),
      handIn,
    )}${row(
      card.history,
      button('Share the puzzle', actions.sharePuzzle, 'plain'),
      button('Share my answer', actions.shareAnswer, 'plain'),
      button('Play on freely', actions.playOn, 'plain'),
    )}`;
  if (card.rules)
    return html`${ruleChoice(card.rules, card.wrongRule, actions)}${row(button('Keep trying', actions.toggleRules, 'plain'))}`;
  const offersHint = actions.showHint && (!card.hint || card.hasMoreHints);
  if ((card.unchecked || card.keptSolution) && actions.handIn)
    return row(
      card.history,
      offersHint ? button('Hint', actions.showHint, 'plain') : nothing,
      button(card.unchecked ? 'Another rule' : 'It cannot be done', actions.toggleRules, 'plain'),
      button(goOn?.label ?? '', goOn?.url, 'primary'),
      handIn,
    );
  // One button is first *Hint* and then *Show a solution*, so the second click of a double click must not count.
  const afterHint =
    typeof actions.showSolution === 'function' ? singleClick(actions.showSolution) : actions.showSolution;
  return row(
    card.history,
    offersHint ? button('Hint', actions.showHint, 'plain') : button('Show a solution', afterHint, 'plain'),
    button('It cannot be done', actions.toggleRules, 'plain'),
    button('Skip', goOn?.url, 'plain'),
    button('Hand in', actions.handIn, 'plain'),
  );
}

const singleClick = (press: () => void) => (event?: MouseEvent) => {
  if (event?.detail !== 2) press();
};

/** A wrong rule keeps its button, so that the focus stays. */
function ruleChoice(
  rules: readonly OfferedRule[],
  wrongRule: string | undefined,
  { chooseRule }: TaskActions,
): TemplateResult {
  const question = t('Which rule prevents it, from the starting position?');
  const option = ({ name, label, isWrong }: OfferedRule) =>
    html`<button type="button" class="button" aria-disabled=${isWrong || nothing} @click=${() => isWrong || chooseRule?.(name)}>${label}</button>`;
  const groups = [...Map.groupBy(rules, ({ topic }) => topic)].map(([topic, group]) =>
    topic
      ? html`<details name="rule-topic"><summary>${topic}</summary><div class="task-rules">${group.map(option)}</div></details>`
      : group.map(option),
  );
  const wrong = rules.filter(({ isWrong }) => isWrong).length;
  // A screen reader repeats the sentence only if its element is new.
  const answers = Array.from(
    { length: wrong },
    (_, i) => html`<span ?hidden=${i < wrong - 1}>${wrongRule}</span>`,
  );
  return html`<div class="task-rules" role="group" aria-label=${question}>
    <p><b>${question}</b></p><div class="task-options">${groups}</div><p class="task-wrong" role="status">${answers}</p></div>`;
}
