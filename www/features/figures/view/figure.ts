// A figure: its pictures, its sentence and its controls. The pictures take no clicks and no keys, apart from `server-click`.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { colouredHtml } from '../../../diagrams/coloured-text.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { dirOf } from '../../../diagrams/text-direction.ts';
import { withAside } from '../../../run/explain/caption.ts';
import { problemButtons } from '../../../stage/panels/notice.ts';
import { isDefaultFigure } from '../../../stage/scene/screen.ts';
import { noticeOf } from '../../../stage/state/problems.ts';
import { withHeadline } from '../../../stage/state/sentence.ts';
import { leastDrawnWidth } from '../layout/columns.ts';
import { inWords, withAnnotations } from '../layout/description.ts';
import { drawFigure, type FigureDrawing, type PlacedPicture } from '../layout/draw.ts';
import { fittedHeight } from '../layout/height.ts';
import { sentencesBelow } from '../layout/panels.ts';
import type { FigureProps } from '../slots.ts';
import { automaticLines, hasControls, isTimeless, NARROW, PADDING } from '../state/outline.ts';
import { type FigurePageProps, type FigureState, openTab } from '../state/state.ts';
import { contentWidth, ON_CARD, pictureScale } from '../state/surroundings.ts';
import { caseTabs, chooseCase, nextCase, pictureTabs } from './case-tabs.ts';
import { figureControls } from './controls.ts';
import { serverButtons } from './server-buttons.ts';

/** A longer automatic sentence is set in smaller type, so that it fits its lines. */
const LONG = 110;
/** On a phone, the lines hold that many letters up to this size. */
const LONG_TEXT_SIZE = 17;

/** `table` is a picture that is not SVG. */
export function figureCard(
  props: FigureProps,
  figure: FigureState,
  width: number,
  table?: TemplateResult,
): TemplateResult {
  const { viewModel, state } = props;
  const { scene, surroundings = ON_CARD } = state;
  const isFitted = isDefaultFigure(state);
  const { drawnWidth, zoom } = pictureScale(width, surroundings, leastDrawnWidth(figure.plan, width));
  const fixedHeight = isFitted
    ? fittedHeight(scene, { width, height: state.page.height }, surroundings, zoom)
    : undefined;
  const tab =
    figure.plan.form.kind === 'run' ? (state.figureCase ?? 0) : openTab(figure.plan, state.figureCase);
  const drawing = drawFigure(figure.plan, viewModel, drawnWidth, {
    fixedHeight,
    ...(hasControls(scene) && { tab }),
  });
  return html`<div class=${classes('figure', isFitted && 'fitted', surroundings.hasCard && 'on-card')} lang=${scene.lang || nothing}>
    ${problemNotice(props)}
    ${drawing.hasTabs ? caseTabs(figure.plan.headings, tab, drawing.isShared, (index) => chooseCase(props, figure.plan, index)) : nothing}
    ${pictures(props, drawing, drawnWidth, zoom)}${drawing.pictureTabs && pictureTabs(props, figure.plan, drawing.pictureTabs)}${table}
    ${sentence(props, figure, drawing, width)}${figure.plan.form.kind === 'lockstep' && !scene.loop ? spokenCaptions(drawing) : nothing}
    ${figureControls(props, figure, contentWidth(width, surroundings), { afterLastStop: drawing.hasTabs ? nextCase(props, figure.plan) : undefined })}
  </div>`;
}

export const problemNotice = ({ state: { problem }, dispatch }: FigurePageProps): unknown =>
  problem &&
  html`<p class="figure-problem" role="alert" lang="en">${noticeOf(problem)} ${problemButtons(problem, dispatch)}</p>`;

/** One SVG holds all pictures, so they shrink together if the page gives the figure less height than it needs. */
export function pictures(
  props: FigureProps,
  drawing: FigureDrawing,
  drawnWidth: number,
  zoom: number,
): TemplateResult {
  const { pictures } = drawing;
  // Without the drawing's margins, the pictures line up with the text.
  const [width, height] = [drawnWidth - 2 * PADDING, Math.max(0, drawing.height - 2 * PADDING)];
  const layer = (content: unknown) =>
    html`<svg width=${Math.round(width * zoom)} height=${Math.ceil(height * zoom)} viewBox="${PADDING} ${PADDING} ${width} ${height}">${content}</svg>`;
  const placed = ({ name, box, svg: picture, panel: { caseIndex, caption } }: PlacedPicture) =>
    svg`<g data-figure=${name} data-still=${caption?.mark ? `${caseIndex ?? ''} ${caption.mark}` : nothing}
      transform="translate(${box.x} ${box.y})">${picture}</g>`;
  const { alt, serverClick } = props.state.scene;
  const buttons = props.overPictures?.(pictures) ?? (serverClick && serverButtons(props, pictures));
  const described = alt ? [] : pictures.filter(({ describesItself }) => describesItself);
  const others = pictures.filter((picture) => !described.includes(picture));
  return html`<div class="figure-pictures">
    ${others.length > 0 ? html`<div role="img" aria-label=${alt ? withAnnotations(alt, others) : inWords(others)}><div inert>${layer(others.map(placed))}</div></div>` : nothing}
    ${described.length > 0 ? html`<div>${layer(described.map(placed))}</div>` : nothing}
    ${buttons ? html`<div class="figure-servers">${layer(buttons)}</div>` : nothing}
  </div>`;
}

/** The captions of cases are part of the picture, where a screen reader would not notice that they change. */
function spokenCaptions({ pictures, isShared }: FigureDrawing): TemplateResult {
  const texts: string[] = [];
  for (const { heading, caption } of new Set(pictures.map(({ panel }) => panel)))
    if (caption?.text) texts.push(isShared ? caption.text : `${heading?.label}: ${caption.text}`);
  return html`<div class="figure-spoken" aria-live="polite">${texts.join(' ')}</div>`;
}

/** All of the author's sentences lie invisibly below the current one, so the place is as high as the longest. */
export function sentence(
  { state: { scene, surroundings = ON_CARD } }: FigurePageProps,
  { plan }: FigureState,
  drawing: FigureDrawing,
  width: number,
) {
  const isAutomatic = automaticLines(scene, width, plan.headings.length > 0) > 0;
  const sentences = sentencesBelow(plan);
  if (!isAutomatic && (sentences.length === 0 || (isTimeless(scene) && scene.narration !== 'own')))
    return nothing;
  const { isBad, colours } = drawing.sentence;
  const [headline = '', details] = withHeadline(drawing.sentence).split('\n');
  const { text, aside } = details ? { text: headline, aside: details } : drawing.sentence;
  const long = width < NARROW ? LONG * Math.min(1, LONG_TEXT_SIZE / surroundings.textSize) : LONG;
  const isLong =
    !sentences.includes(withAside(drawing.sentence)) && text.length + (aside?.length ?? 0) > long;
  // A loop would interrupt a screen reader forever.
  const live = scene.loop && scene.playing ? 'off' : 'polite';
  const paragraph = html`<p class=${classes('figure-sentence', isBad && 'bad', isLong && 'long')} dir=${dirOf(text)}>${colouredHtml(text, colours)}${aside ? html` <span class=${classes('soft', details !== undefined && 'details')}>${colouredHtml(aside, colours, text.length + 1)}</span>` : nothing}</p>`;
  // Each sentence gets a new paragraph, because a browser that translates one also reorders its parts.
  return html`<div class=${classes('figure-words', isAutomatic && 'automatic')} aria-live=${live}>
    ${sentences.map((one) => html`<span data-text=${one}></span>`)}
    ${keyed(`${text} ${aside}`, paragraph)}
  </div>`;
}
