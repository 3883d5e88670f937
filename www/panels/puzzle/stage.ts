// A puzzle on the playground's own stage: its task card, its moves and its first sentence.

import { html, nothing, type TemplateResult } from 'lit-html';
import { memo } from '../../diagrams/memo.ts';
import { isSolved, type Standing, standingOf } from '../../puzzles/standing.ts';
import { textsOf } from '../../puzzles/texts.ts';
import type { Sentence } from '../../state/sentence.ts';
import { isSolving } from '../../state/state.ts';
import styles from '../../style/puzzle.css?inline';
import { puzzleSheet } from '../../style/sheets.ts';
import placeStyles from '../../style/stage-task.css?inline';
import { t } from '../../translations/t.ts';
import type { NextMoves } from '../../what-if/next-moves.ts';
import type { PageProps } from '../card.ts';
import type { GridPlan } from '../stage/grid-plan.ts';
import type { MenuProps } from '../what-if/menus.ts';
import { actionsOf, cardOf } from './card.ts';
import { allowedMoves, kindButtons } from './moves.ts';
import { taskCard } from './task-card.ts';

export { pressInPuzzle, puzzleTalk } from './talk.ts';

puzzleSheet.replaceSync(placeStyles + styles);

type Shown = Pick<PageProps, 'viewModel' | 'state'>;

const standings = memo<Standing | null>();

/** Several parts of one rendering ask for it. */
export function standingOn({ viewModel: { text, scenario, forkable }, state }: Shown): Standing | null {
  return standings(state, [text], () => standingOf(state, { text, scenario, base: forkable }));
}

export function puzzleMoves(props: PageProps): NextMoves | null {
  const standing = standingOn(props);
  return standing && allowedMoves(props, standing);
}

export function puzzleButtons(props: PageProps, menus: MenuProps): TemplateResult | null {
  const standing = standingOn(props);
  return standing && kindButtons(menus, standing);
}

/** Before the first move, the usual sentence would mention *Let it run*, which most puzzles lack. */
export function puzzleSentence(props: Shown): Sentence | null {
  const { viewModel } = props;
  const standing = standingOn(props);
  const isAtStart =
    standing?.next.moves.length === 0 && viewModel.frame.atUs >= (viewModel.scenario.fork?.atUs ?? 0);
  if (!isAtStart || standing.next.freePlay) return null;
  if (isSolved(standing)) return { text: t('These moves cannot reach the goal.'), aside: null };
  if (props.state.puzzle?.isSolutionShown && viewModel.scenario.fork?.moves.length)
    return { text: t('Here is a solution.'), aside: t('Step through it with the arrows below, or play it.') };
  return {
    text: t('Your move.'),
    aside: t('Choose one below, then pick its servers in the picture.'),
  };
}

/** What a screen reader says in place of that sentence. */
export function spokenTask(props: Shown): string | undefined {
  const [said, standing] = [puzzleSentence(props), standingOn(props)];
  if (!said || !standing) return undefined;
  return `${textsOf(standing.puzzle, standing.builtIn).task ?? ''} ${said.text}`.trim();
}

export function stageTask(props: PageProps, { detail, tab, isCompact }: GridPlan): TemplateResult {
  const isBrief = detail !== null || (isCompact && tab !== 'logs');
  const title =
    isCompact && isSolving(props.state)
      ? html`<h1 class="visually-hidden">${props.state.puzzle?.title}</h1>`
      : nothing;
  return html`<div class="stage-task">${title}${stageTaskCard(props, isBrief)}</div>`;
}

export function stageTaskCard(props: PageProps, isBrief: boolean): TemplateResult | typeof nothing {
  const standing = standingOn(props);
  if (!standing) return nothing;
  const { wording } = allowedMoves(props, standing);
  const card = { ...cardOf(standing, props.state, wording), isBrief };
  return taskCard(card, actionsOf(standing, props));
}
