// Entry point of `raft-playground/first-picture`: draws a figure while its page is built.

import { html, nothing } from 'lit-html';
import { engine } from '../../base/engine/engine.ts';
import { outlineOf } from '../../base/engine/outline.ts';
import { escapeXml } from '../../features/figures/export/svg.ts';
import { PLAIN_PAGE } from '../../features/figures/state/surroundings.ts';
import { withNamedPuzzle } from '../../features/puzzles/named.ts';
import { DEFAULT_SCENARIO, scenarioText } from '../../run/scenario/catalog.ts';
import { FIELDS } from '../../stage/scene/fields.ts';
import { serverNamesIn } from '../../stage/scene/figure-link.ts';
import { lineErrorsText, readFigureText, textFields } from '../../stage/scene/figure-text.ts';
import { hasPuzzle, isFigure, PUZZLE_FIGURE, readScene, withDefaults } from '../../stage/scene/scene.ts';
import { asFigureOfCases } from '../../stage/scene/screen.ts';
import { ARTICLE_HEIGHT } from '../../stage/state/layout.ts';
import { invalidField } from '../../stage/state/problems.ts';
import embed from '../embed.css?inline';
import inArticle from '../in-article.css?inline';
import type { FirstPictureOptions } from '../types/first-picture.d.ts';
import { figureStyles, prerenderedFigure } from './figure.ts';
import { markupOf } from './markup.ts';
import { STAGE_STYLES } from './styles.ts';

/** The picture is as high as the element will be. Its link only holds the place of the real one. */
const PLACE = `:host{height:inherit}:host(:not(.as-figure))::before{height:${ARTICLE_HEIGHT}px}
.filling{position:absolute;inset:0;display:flex;flex-direction:column}.about a{visibility:hidden}`;

export const styles = [STAGE_STYLES, embed, inArticle, PLACE, figureStyles].join('').replaceAll('\n', '');

export async function firstPicture(options: FirstPictureOptions = {}): Promise<string> {
  const { scenario = DEFAULT_SCENARIO, at = '0', stylesheet, textSize = PLAIN_PAGE.textSize } = options;
  const source = options.text ?? (await scenarioText(scenario));
  if (source === null)
    throw new Error(`There is no scenario named “${scenario}”. Pass your own scenario as “text”.`);
  const atUs = FIELDS.common.atUs.format.read(at);
  if (atUs === undefined) throw new Error(`“at” must be a time such as 600ms, not “${at}”.`);
  const fields = Object.entries(options).filter(([, value]) => value !== undefined && value !== false);
  await engine();
  const text = withNamedPuzzle(source, options.puzzle);
  const { stated: given, damaged } = readScene(
    new Map([
      ...textFields(text),
      ...fields.map(([name, value]) => [name, value === true ? '' : String(value)] as const),
    ]),
    serverNamesIn(text),
  );
  const { errors } = readFigureText(text);
  if (errors.length > 0) throw new Error(lineErrorsText(errors));
  if (damaged.length > 0) throw new Error(damaged.map(invalidField).join(' '));
  const hasCases = () => outlineOf(text).statements.some(({ kind }) => kind === 'case');
  const stated = asFigureOfCases(
    { view: 'stage', controls: 'play', ...given, ...(hasPuzzle(given) && PUZZLE_FIGURE) },
    hasCases,
  );
  const { theme, caption } = stated;
  const asFigure = isFigure(withDefaults(stated));
  const { drawn, hasControls } = await prerenderedFigure(
    text,
    asFigure ? stated : { view: 'stage', controls: 'play', atUs },
    textSize,
    options.column,
  );
  const style = stylesheet
    ? `<link rel="stylesheet" href="${escapeXml(stylesheet)}">`
    : `<style>${styles}</style>`;
  // In a shadow root, the styles of the picture and those of the page do not meet.
  return markupOf(html`<span slot="first-picture" data-text-size=${textSize} theme=${theme ?? nothing} class=${asFigure ? 'as-figure' : nothing}><template shadowrootmode="open"><div class="filling">
    <div class="root" lang="en" dir="ltr">${drawn}</div>
    <div class="about"><span>${stated.story ? nothing : caption}</span>${hasControls ? nothing : html`<a>Open in Raft Playground</a>`}</div>
  </div></template></span>`).replace('<div', () => `${style}<div`);
}
