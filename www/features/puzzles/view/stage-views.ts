// All that a puzzle draws on the playground's own stage.

import { nothing } from 'lit-html';
import type { TaskViews } from '../../../stage/panels/slots.ts';
import { topicLink } from '../../../stage/panels/topic-link.ts';
import type { PuzzleProps } from '../state.ts';
import { puzzleButtons, puzzleMoves, standingOn } from './stage.ts';
import { pressInPuzzle, puzzleTalk } from './talk.ts';
import { stageTask, wayBack } from './task.ts';

export { spokenTask } from './stage.ts';

/** A link to the topic of a built-in puzzle. */
function puzzleTopic(props: PuzzleProps): unknown {
  const builtIn = props.state.puzzle && props.state.home !== '' ? standingOn(props)?.builtIn : undefined;
  return builtIn ? topicLink(props.state, builtIn.topic, 'Topic') : nothing;
}

export const VIEWS: TaskViews = {
  card: stageTask,
  links: puzzleTopic,
  wayBack,
  moves: puzzleMoves,
  moveButtons: puzzleButtons,
  talk: puzzleTalk,
  press: pressInPuzzle,
};
