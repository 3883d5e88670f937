// A figure in an element. On the playground's own page, it comes with the ways to edit it and to explore its run.

import { html, nothing, type TemplateResult } from 'lit-html';
import { clamp } from '../../../diagrams/geometry.ts';
import { dirOf } from '../../../diagrams/text-direction.ts';
import { publicTitle } from '../../../run/scenario/public-title.ts';
import { drawChosen, openDialog } from '../../../stage/panels/on-demand.ts';
import { placeholder } from '../../../stage/panels/placeholder.ts';
import { hasPuzzle } from '../../../stage/scene/scene.ts';
import { isDefaultFigure, screenOf } from '../../../stage/scene/screen.ts';
import { USUAL_WIDTHS } from '../layout/height.ts';
import { type FigureProps, figureSlots } from '../slots.ts';
import { NARROW } from '../state/outline.ts';
import { figureCard } from './figure.ts';
import { PLAYABLE } from './playable-code.ts';
import { STORY } from './story-code.ts';

/** In a wider element, the pictures are centred. */
const WIDEST = 860;
/** Two cases then have room for their logs beside their clusters. */
const WIDEST_CASES = 1120;
/** In a narrower one, such as a panel that is sliding open, they are scaled down. */
const NARROWEST = 200;
const PAGE_MARGIN = 16;

export function liveFigure(props: FigureProps): TemplateResult {
  const { state } = props;
  const { figure } = state;
  const { puzzle } = figureSlots;
  const { isWholePage } = screenOf(state);
  // A puzzle stays while its twin is planned, and so does the focus.
  if (puzzle && hasPuzzle(state.scene) && (figure || puzzle.isOpen(state)))
    return framed(props, (shown, margin) => {
      const width = clamp(roomOf(state, margin), NARROWEST, WIDEST);
      return puzzle.view.request()?.livePuzzle(shown, width) ?? placeholder(puzzle.view);
    });
  if (!figure) return html`${nothing}`;
  // It is scaled like its prerendered picture, so nothing jumps when it takes over.
  if (isDefaultFigure(state))
    return figureCard(props, figure, USUAL_WIDTHS[state.page.width < NARROW ? 'narrow' : 'wide']);
  const { tables } = figure.plan;
  const table =
    tables.length > 0 ? html`<div class="figure-table">${drawChosen(props, tables)}</div>` : undefined;
  const widest =
    figure.plan.headings.length > 1 &&
    figure.plan.form.kind !== 'cases' &&
    (!isWholePage || state.scene.story)
      ? WIDEST_CASES
      : WIDEST;
  const draw: typeof figureCard = (state.scene.isPlayable && PLAYABLE.value) || figureCard;
  const card = (shown: FigureProps, margin: number) => {
    const width = roomOf(state, margin);
    const drawnWidth = clamp(width, NARROWEST, widest);
    return html`${draw(shown, figure, drawnWidth, table)}${props.continuations.shown(props, isWholePage && !state.scene.story ? drawnWidth : width)?.sequel}`;
  };
  if (state.scene.story && STORY.value) return STORY.value.liveStory(props, figure.plan, card);
  return framed(props, card);
}

const roomOf = ({ page }: FigureProps['state'], margin: number): number =>
  (page.width || WIDEST) - 2 * margin;

function framed(
  props: FigureProps,
  card: (props: FigureProps, margin: number) => TemplateResult,
): TemplateResult {
  const { viewModel, state, dispatch } = props;
  if (!screenOf(state).isWholePage) return card(props, 0);
  const { theme, caption } = state.scene;
  return html`<div class="page"><div class="figure-page" role="main">
    <h1 class=${state.scene.asked ? 'visually-hidden' : nothing}>${publicTitle(viewModel.frame.title) || 'Figure'}</h1>
    <div class="figure-sheet" data-theme=${theme ?? nothing}>${card(props, PAGE_MARGIN)}
      ${caption && html`<p class="figure-caption soft" dir=${dirOf(caption)}>${caption}</p>`}</div>
    <p>
      <button type="button" class="button" @click=${() => dispatch({ type: 'editorRequested' })}>Edit this figure</button>
      <button type="button" class="button" @click=${() => dispatch({ type: 'modeLeft' })}>Explore this run</button>
    </p>
  </div>${openDialog(props)}</div>`;
}
