// What an author copies: the figure's text without what readers never see, its link, and the names of its files.

import { fileStemOf } from '../../base/browser/download.ts';
import { parseScenario } from '../../base/engine/engine.ts';
import { outlineOf } from '../../base/engine/outline.ts';
import { serverNames, startUsOf } from '../../base/engine/scenario.ts';
import { captionText } from '../../diagrams/appearance.ts';
import { figureFile } from '../../features/figures/export/figure-files.ts';
import { publishingChanges } from '../../features/figures/export/published.ts';
import { hashedName } from '../../features/figures/export/scope.ts';
import { linkWithoutSolution } from '../../features/figures/export/unsolved-link.ts';
import { isTimeless } from '../../features/figures/state/outline.ts';
import { USUAL_WIDTHS } from '../../features/figures/state/surroundings.ts';
import { builtInPuzzle, readBuiltIn } from '../../features/puzzles/catalog.ts';
import { withNamedPuzzle } from '../../features/puzzles/named.ts';
import { readPuzzleText } from '../../features/puzzles/puzzle.ts';
import { puzzleOnStage } from '../../features/puzzles/view/stage-link.ts';
import { embedSnippet, titleOf } from '../../features/share/figure-snippet.ts';
import { snippetOf } from '../../features/share/link-snippet.ts';
import type { Snippet } from '../../features/share/snippets.ts';
import { stepSentences } from '../../run/explain/steps/results.ts';
import { asFigureText } from '../../stage/scene/edit-figure-text.ts';
import { figureSceneOf } from '../../stage/scene/figure-link.ts';
import { type StatedScene, withDefaults } from '../../stage/scene/scene.ts';
import type { SceneLink } from '../../stage/scene/url.ts';
import { authorsLinkOf } from './address.ts';
import type { LiveText } from './live-text.ts';
import { sentencesOf, withScript } from './sentences.ts';
import { linkedText } from './story-fields.ts';

/**
 * The title, or else the first sentence: the author's own, or the result of the first step. Many figures begin alike, so that gets a hash.
 *
 * @param look what else decides the content of a file whose name must be unique, even among figures with the same title
 */
export function figureFileStem(text: string, look = ''): string {
  const published = publishedText(text);
  const scenario = parseScenario(published);
  const said = sentencesOf(published).map(({ command }) => command);
  const results = stepSentences(scenario).filter(({ kind }) => kind === 'result');
  const names = serverNames(scenario);
  const named = [...said, ...results].map((one) =>
    captionText({ names }, one).replace(/([.!?]\s|[。！？]).*/s, ''),
  );
  const name = [scenario.title, ...named].find((one) => /[\p{L}\p{N}]/u.test(one)) ?? titleOf(text);
  if (name === scenario.title && look === '') return fileStemOf(name);
  return `${fileStemOf(name)}-${hashedName(published + look).slice(-6)}`;
}

/** Leaves out the `expect` lines and the sentences that readers never notice. */
export function publishedText(text: string): string {
  const changes = publishingChanges(parseScenario(text), withDefaults(figureSceneOf(text)));
  return asFigureText(withFormatLine(withScript(text, changes)), new Map());
}

/** An author may leave this line out, but a block without a label is recognised only by it. */
const withFormatLine = (text: string): string =>
  outlineOf(text).statements[0]?.keyword === 'raft' ? text : `raft 1\n${text}`;

/** A link opens where readers begin. This is the second choice: the moment that the author sees, if that is another. */
export function linkToPlayhead({
  reading,
  preview,
  showsOneCase,
}: LiveText): { label: string; seenUs: number } | null {
  const { figure, atUs: seenUs } = preview;
  if (!reading || !figure || reading.scene.playing || isTimeless(withDefaults(reading.scene))) return null;
  if (showsOneCase) return null;
  const { clip, atUs = figure.plan.atUs } = reading.scene;
  const isShown =
    seenUs >= (clip?.fromUs ?? startUsOf(reading.scenario)) && seenUs <= (clip?.toUs ?? Infinity);
  if (seenUs === atUs || !isShown) return null;
  return { label: figure.plan.hasStopButtons ? 'this stop' : 'this moment', seenUs };
}

/** Opens a text's puzzle on the stage. `null` if it has none. */
export function puzzleLink(text: string, hasSolution: boolean): SceneLink | null {
  const scene = figureSceneOf(text);
  const builtIn = builtInPuzzle(scene.puzzleName ?? '');
  const puzzle = builtIn ? readBuiltIn(builtIn) : readPuzzleText(text).puzzle;
  if (!puzzle) return null;
  const link = puzzleOnStage(puzzle, scene);
  return hasSolution ? link : linkWithoutSolution(link);
}

/** Whether a puzzle's link can leave something out. A built-in puzzle's link has only its name. */
export const hasOwnSolution = ({ goal, solve, impossible }: StatedScene): boolean =>
  Boolean(goal && (solve || impossible));

/**
 * With `isEmbedded`, it is for another page. Otherwise its link keeps all sentences, because it also serves to go on editing.
 * Anybody can read a URL, so the link to a puzzle has its solution only with `hasSolution`.
 */
export async function figureSnippet(
  whole: string,
  isEmbedded: boolean,
  withFingerprint: boolean,
  changes?: StatedScene['history'],
  hasSolution = false,
): Promise<Snippet> {
  if (isEmbedded) {
    const scene = figureSceneOf(whole);
    if (scene.chart !== undefined)
      return { title: titleOf(whole), url: null, scene, svg: await chartSvg(whole, scene) };
    const figureText = publishedText(whole);
    return { ...(await embedSnippet(withNamedPuzzle(figureText), withFingerprint, changes)), figureText };
  }
  const onStage = puzzleLink(whole, hasSolution);
  if (onStage) return snippetOf(onStage, titleOf(whole), withFingerprint);
  // A link to one stop opens the player there.
  const link = authorsLinkOf(asFigureText(changes ? whole : linkedText(whole), new Map()), changes);
  return snippetOf(link, link.scene.asked || titleOf(whole), withFingerprint);
}

/** As `raft picture` draws it. */
async function chartSvg(text: string, scene: StatedScene): Promise<string> {
  const { signal } = new AbortController();
  const look = { format: 'svg', theme: 'light', width: USUAL_WIDTHS.wide, atUs: 0 } as const;
  return (await figureFile(text, scene, { ...look, signal, report() {} })).text();
}
