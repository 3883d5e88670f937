// Where *What if…?* leads outside its figure: to the story page, the editor and the stage.

import { editScenario, engine, parseScenario } from '../../../base/engine/engine.ts';
import { isMoveByMove } from '../../../base/engine/scenario.ts';
import { compress } from '../../../run/scenario/link-compression.ts';
import { writeLink } from '../../../run/scenario/link-format.ts';
import { immediateLink, LinkMaker } from '../../../run/scenario/links.ts';
import { YOUR_RUN } from '../../../run/scenario/public-title.ts';
import { titleOfMoves } from '../../../stage/moves/run-title.ts';
import { withTypedMoves } from '../../../stage/moves/typed/append.ts';
import type { Move } from '../../../stage/moves/typed/kinds.ts';
import { isOwnPage, websiteOf } from '../../../stage/panels/website.ts';
import { NAMES } from '../../../stage/scene/figure-formats.ts';
import { TIME } from '../../../stage/scene/formats.ts';
import { joinUrl, type SceneLink, urlOf } from '../../../stage/scene/url.ts';
import { opensForMoves } from '../../../stage/state/column.ts';
import type { State } from '../../../stage/state/state.ts';
import type { CutStory } from '../cut-story.ts';
import { runOfStory, timeOfPanel, withoutIdleFork } from '../story-to-run.ts';

/** `null` if it would be too long. */
export async function linkTo(state: State, link: SceneLink): Promise<string | null> {
  const url = await urlOf(link, new LinkMaker(await engine()), true);
  return url && joinUrl(websiteOf(state), url);
}

/** A link to the story's run on the stage. It opens after `moves`, or without any at the panel with this number. Throws a refusal. */
export async function stageLink(
  state: State,
  { text, stops, scene, wording }: CutStory,
  moves: readonly Move[],
  panel = stops,
): Promise<string> {
  const run = withoutIdleFork(withTypedMoves(runOfStory(text, scene.whatIfAfter ?? 0), moves));
  const scenario = parseScenario(run);
  const atUs =
    moves.length > 0 ? scenario.endUs : timeOfPanel(parseScenario(text), Math.min(panel, stops), scenario);
  // The page replaces either title as soon as the reader makes a move.
  const title = isMoveByMove(scenario)
    ? wording.label('Your own case')
    : YOUR_RUN + titleOfMoves(scenario, scenario);
  const fragment = immediateLink(await engine(), editScenario(run, { title }), {
    view: 'stage',
    at: TIME.write(atUs),
    play: '0',
    flow: isMoveByMove(scenario) && opensForMoves(state) ? '1' : '0',
    clientnames: scene.names ? NAMES.write(scene.names) : undefined,
    lang: scene.lang ?? undefined,
  });
  return joinUrl(websiteOf(state), { query: '', fragment });
}

/** Only compressed lines keep the text as it is written. */
export async function editorLink(state: State, text: string): Promise<string> {
  const run = { lines: `/${await compress(text)}`, release: (await engine()).version() };
  return `${websiteOf(state)}?editor#${writeLink(run)}`;
}

export function visit(state: State, url: string): void {
  if (isOwnPage(state)) location.assign(url);
  else window.open(url, '_blank', 'noopener');
}
