// A puzzle on the playground's own stage: its moves and its first sentence.

import type { TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { memo } from '../../../diagrams/memo.ts';
import type { NextMoves } from '../../../stage/moves/offers/next-moves.ts';
import type { MenuProps } from '../../../stage/panels/stage/move-menus.ts';
import type { Sentence } from '../../../stage/state/sentence.ts';
import { puzzleSheet } from '../../../stage/style/sheets.ts';
import { isSolved, type Standing, standingOf } from '../standing.ts';
import type { PuzzleProps } from '../state.ts';
import { textsOf } from '../texts.ts';
import { isIntroductory } from './card.ts';
import { allowedMoves, kindButtons } from './moves.ts';
import styles from './puzzle.css?inline';

puzzleSheet.replaceSync(styles);

type Shown = Pick<PuzzleProps, 'viewModel' | 'state'>;

const standings = memo<Standing | null>();

/** Several parts of one rendering ask for it. */
export function standingOn({ viewModel: { text, scenario, forkable }, state }: Shown): Standing | null {
  return standings(state, [text], () => standingOf(state, { text, scenario, base: forkable }));
}

export function puzzleMoves(props: PuzzleProps): NextMoves | null {
  const standing = standingOn(props);
  return standing && allowedMoves(props, standing);
}

export function puzzleButtons(props: PuzzleProps, menus: MenuProps): TemplateResult | null {
  const standing = standingOn(props);
  return standing && kindButtons(menus, standing);
}

/** Before the first move, the usual sentence would mention *Let it run*, which most puzzles lack. */
export function firstSentence(props: Shown, standing: Standing): Sentence | null {
  const { viewModel, state } = props;
  const { fork } = viewModel.scenario;
  const isAtStart = standing.next.moves.length === 0 && viewModel.frame.atUs >= (fork?.atUs ?? 0);
  if (!isAtStart || standing.next.freePlay) return null;
  if (isSolved(standing)) return { text: t('These moves cannot reach the goal.') };
  if (state.puzzle?.isSolutionShown && fork?.moves.length) return { text: t('Here is a solution.') };
  return { text: isIntroductory(standing) ? t('Choose a move. If the task is impossible, say so.') : '' };
}

/** What a screen reader says in place of that sentence. */
export function spokenTask(props: Shown): string | undefined {
  const standing = props.state.puzzle && standingOn(props);
  const said = standing && firstSentence(props, standing);
  if (!standing || !said) return undefined;
  return `${textsOf(standing.puzzle, standing.builtIn).task ?? ''} ${said.text}`.trim();
}
