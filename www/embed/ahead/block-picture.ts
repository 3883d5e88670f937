// Checks a code block and draws its live picture, for the remark plugin.

import { engine, parseScenario } from '../../base/engine/engine.ts';
import { hasSteps } from '../../base/engine/scenario.ts';
import { CaptionRenderer } from '../../features/figures/export/caption.ts';
import { figurePicture } from '../../features/figures/export/figure.ts';
import { LIVE_PICTURE_THEME, livePictureSvg } from '../../features/figures/export/live-picture.ts';
import { linkWithoutSolution } from '../../features/figures/export/unsolved-link.ts';
import { panelsOf } from '../../features/figures/layout/panels.ts';
import { storyAlt, UNTITLED } from '../../features/figures/layout/story-text.ts';
import { USUAL_WIDTHS } from '../../features/figures/state/surroundings.ts';
import { withNamedPuzzle } from '../../features/puzzles/named.ts';
import { LinkMaker } from '../../run/scenario/links.ts';
import { fieldEntries } from '../../stage/scene/field-entries.ts';
import { figureLinkOf } from '../../stage/scene/figure-link.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import { AT_END } from '../../stage/scene/formats.ts';
import { type StatedScene, withDefaults } from '../../stage/scene/scene.ts';
import { layoutOf } from '../../stage/scene/screen.ts';
import { urlOf } from '../../stage/scene/url.ts';
import { invalidField } from '../../stage/state/problems.ts';
import { HeadlessCanvas } from '../headless/canvas.ts';
import { checkRun, type LineProblems, startingAt, syntaxErrors } from './mistakes.ts';
import { type OpenedFigure, withOpenedFigure } from './opened-figure.ts';

export interface BlockLook {
  readonly width: number;
  readonly theme: 'page' | 'light' | 'dark' | undefined;
  /** Whether a puzzle's link has its solution. */
  readonly solutions: boolean;
}

export interface SizedSvg {
  readonly svg: string;
  readonly width: number;
  readonly height: number;
}

export interface BlockPicture {
  /** The part of the link after `#`. */
  readonly fragment: string;
  readonly alt: string;
  readonly wide: SizedSvg;
  readonly narrow: SizedSvg;
}

/** Without a picture, an error or a warning says why. */
export interface DrawnBlock extends LineProblems {
  readonly picture?: BlockPicture;
}

/** A block with one of these fields shows something other than its own run. */
const OTHER_CONTENT = ['chart', 'lesson', 'logs'];

/** A valid block that only the element can draw. */
class NeedsBrowser extends Error {
  constructor(reason: string) {
    super(`This block is drawn only in the browser, because ${reason}.`);
  }
}

const canvas = new HeadlessCanvas();

/** `fenceLine` is the line of the file at which the block opens. */
export async function drawBlock(code: string, fenceLine: number, look: BlockLook): Promise<DrawnBlock> {
  await engine();
  if (code.trim() === '')
    return {
      errors: [{ line: fenceLine, message: 'This block is empty. Expected a scenario.' }],
      warnings: [],
    };
  const text = startingAt(fenceLine + 1, code);
  let problems: LineProblems = { errors: syntaxErrors(text), warnings: [] };
  if (problems.errors.length > 0) return problems;
  try {
    requireOwnRun(text);
    problems = checkRun(text);
    if (problems.errors.length > 0) return problems;
    return { ...problems, picture: await pictureOf(withNamedPuzzle(code), look) };
  } catch (thrown) {
    const { message } = thrown as Error;
    if (thrown instanceof NeedsBrowser)
      return { errors: [], warnings: [{ line: fenceLine, message }, ...problems.warnings] };
    return { ...problems, errors: [{ line: lineOfField(text, message) ?? fenceLine, message }] };
  }
}

function requireOwnRun(text: string): void {
  const other = OTHER_CONTENT.find((name) => readFigureText(text).fields.has(name));
  if (other) throw new NeedsBrowser(`it has the field “${other}”. Only its syntax was checked`);
  if (parseScenario(text).program !== null)
    throw new NeedsBrowser('it runs a program. Only its syntax was checked');
}

/** A plan reports a field that does not fit the run only as a message. */
const lineOfField = (text: string, message: string): number | undefined =>
  fieldEntries(text.split('\n')).findLast(({ field }) => field && message.startsWith(invalidField(field)))
    ?.line;

async function pictureOf(text: string, { width, theme, solutions }: BlockLook): Promise<BlockPicture> {
  const link = solutions ? figureLinkOf(text) : linkWithoutSolution(figureLinkOf(text));
  const scene: StatedScene = { ...(theme && { theme }), ...link.scene };
  if (layoutOf(withDefaults(scene)) !== 'figure') throw new NeedsBrowser('it has the field “view”');
  // Steps begin with an empty cluster. A figure that plays by itself rewinds anyway, so its picture can show what they lead to.
  const showsEnd = scene.playing && scene.atUs === undefined && hasSteps(parseScenario(text));
  const shown: StatedScene = { view: 'stage', controls: 'play', ...scene, ...(showsEnd && { atUs: AT_END }) };
  const { seenUs, ...drawn } = await withOpenedFigure(text, shown, (figure) => {
    const { tables, story } = figure.plan;
    if (tables.length > 0) throw new NeedsBrowser(`“${tables[0]}” is a table`);
    if (story?.isTooLong) throw new NeedsBrowser('its story has too many stops for one picture');
    return {
      seenUs: figure.moment.frame.atUs,
      alt: altOf(figure, width),
      wide: svgOf(figure, width),
      narrow: svgOf(figure, Math.min(width, USUAL_WIDTHS.narrow)),
    };
  });
  const linked = showsEnd ? { ...scene, history: { seenUs } } : scene;
  const url = await urlOf({ ...link, scene: linked }, new LinkMaker(await engine()), true);
  if (url === null) throw new NeedsBrowser('it is too long for a link');
  return { ...drawn, fragment: `${url.fragment}/live=1` };
}

function svgOf(figure: OpenedFigure, width: number): SizedSvg {
  const { scene, moment, session } = figure;
  const theme = scene.theme === 'page' ? 'both' : (scene.theme ?? LIVE_PICTURE_THEME);
  const renderer = new CaptionRenderer(theme, canvas, scene);
  const svg = livePictureSvg(renderer, figure, moment, width, session.scenario());
  return { svg, width, height: Math.round(Number(/ height="(.*?)"/.exec(svg)?.[1])) };
}

function altOf(figure: OpenedFigure, width: number): string {
  const { scene, plan, moment } = figure;
  if (scene.alt) return scene.alt;
  const title = scene.asked || moment.frame.title || UNTITLED;
  if (plan.form.kind === 'stills') return storyAlt(title, plan, panelsOf(plan, moment).panels);
  return figurePicture(figure, moment, width).texts.description || title;
}
