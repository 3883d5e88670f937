// Decides how many of an attempt's moves can be played. A link may be damaged or too long, and a case may have got another cluster.

import { isRefusal, parseScenario } from '../../base/engine/engine.ts';
import { allServers, NO_SCENARIO, startUsOf } from '../../base/engine/scenario.ts';
import { type MoveObstacle, obstacleTo } from '../../stage/moves/obstacles.ts';
import { letItRun } from '../../stage/moves/typed/append.ts';
import { inPanels, type Move } from '../../stage/moves/typed/kinds.ts';
import { saidStops } from '../../stage/state/stops/of-steps.ts';
import { maxStills } from '../figures/state/storyboard.ts';
import { type Attempt, readAttempts } from './attempts.ts';
import { type CutStory, cutFor, variationText, withMoves } from './cut-story.ts';

export interface PlayableMoves {
  readonly moves: readonly Move[];
  /** Tells the reader which move comes next, and why it is not played. `null` if all are. */
  readonly notice: string | null;
}

const NOTICES = {
  impossible: 'Stopped before move #, “#”, which is not possible in this cluster.',
  tooLong: 'Stopped before move #, “#”, which would make this case too long.',
} as const;

export function playableMoves(cut: CutStory, { moves: stated, inherited = 0 }: Attempt): PlayableMoves {
  const start = parseScenario(cut.text);
  const servers = allServers(start);
  // Other rules can have much longer election timeouts.
  const moves = stated.map((move, i) =>
    i < inherited && move[0] === 'run' ? letItRun(start.settings, servers) : move,
  );
  let obstacle = obstacleInStory(cut, servers, moves);
  if (obstacle === null) return { moves, notice: null };

  // Each try plays the whole case, so this bisects.
  let [good, bad] = [0, moves.length];
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    const found = obstacleInStory(cut, servers, moves.slice(0, middle));
    if (found === null) good = middle;
    else [bad, obstacle] = [middle, found];
  }
  const next = moves[good];
  const notice = next ? cut.wording.label(NOTICES[obstacle], String(bad), cut.wording.move(next)) : null;
  return { moves: moves.slice(0, good), notice };
}

/** A story is also too long if it has no room for the moves' panels. */
function obstacleInStory(cut: CutStory, servers: number, moves: readonly Move[]): MoveObstacle | null {
  const panels = inPanels(moves).length;
  if (panels > maxStills(true)) return 'tooLong';
  let scenario = NO_SCENARIO;
  const obstacle = obstacleTo(moves, servers, () => {
    scenario = parseScenario(withMoves(cut, moves));
    return scenario;
  });
  if (obstacle) return obstacle;
  const stops = saidStops(scenario, { fromUs: startUsOf(scenario), toUs: scenario.endUs });
  return stops.length < cut.stops + panels ? 'tooLong' : null;
}

/** The text of the variation that a story shows with this field `variations`. `null` if it shows only the story itself. */
export function shownVariationText(story: string, variations: string | null): string | null {
  const attempt = readAttempts(variations ?? '').at(-1);
  if (!attempt) return null;
  try {
    const cut = cutFor(story, attempt);
    const { moves } = playableMoves(cut, attempt);
    return moves.length > 0 || attempt.setup ? variationText(cut, moves) : null;
  } catch (thrown) {
    if (isRefusal(thrown)) return null; // the page then shows the original story, and says why
    throw thrown;
  }
}
