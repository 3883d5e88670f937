// A figure in which the reader can play: its pictures, a legend, its sentence, the reader's buttons and the player.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import type { Label } from '../../../base/translations/labels.ts';
import { isHidden, labelOf, type Styled } from '../../../diagrams/appearance.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { BOLT, CROWN } from '../../../diagrams/signs.ts';
import { termClass } from '../../../diagrams/types.ts';
import type { Frame } from '../../../generated/engine.ts';
import { icons } from '../../../stage/panels/icons.ts';
import { drawPlayable, heightOf, usualHeight, ZOOM } from '../layout/playable-layout.ts';
import type { FigureProps } from '../slots.ts';
import { NARROW } from '../state/outline.ts';
import type { FigureState } from '../state/state.ts';
import { contentWidth, ON_CARD } from '../state/surroundings.ts';
import { figureControls } from './controls.ts';
import { pictures, problemNotice, sentence } from './figure.ts';

export { default as styles } from './playable.css?inline';

/** In a much higher element, the pictures are centred. In one that is too low, they scroll. */
const MOST_STRETCH = 1.3;
/** The pictures may reach into the gap below them. */
const OVERHANG = 6;

export function playableCard(props: FigureProps, figure: FigureState, width: number): TemplateResult {
  const { viewModel, state } = props;
  const { scene, surroundings = ON_CARD } = state;
  const inner = contentWidth(width, surroundings);
  const usual = usualHeight(figure.plan, viewModel, inner);
  const measured = state.size.cluster.height || usual;
  const height = Math.min(measured, MOST_STRETCH * usual);
  const drawing = drawPlayable(figure.plan, viewModel, inner, height);
  const isLow = heightOf(drawing) > measured + OVERHANG;
  // Only the empty SVG asks for room. If the drawing did, its size would depend on itself.
  return html`<div class=${classes('figure playable', surroundings.hasCard && 'on-card', figure.isChanged && 'is-changed')} lang=${scene.lang || nothing}>
    ${problemNotice(props)}
    <div class=${classes('playable-pictures', isLow && 'is-low')} tabindex=${isLow ? 0 : nothing} data-picture="cluster"><svg width="0" height=${usual} aria-hidden="true"></svg>${pictures(props, drawing, drawing.drawnWidth, ZOOM)}</div>
    ${isHidden(figure.plan, 'legend') ? nothing : legend(figure.plan, viewModel.frame)}
    ${sentence(props, figure, drawing, width)}
    ${readersButtons(props, figure, width < NARROW)}
    ${figureControls(props, figure, inner, { undo: undoButtons(props, figure) })}
  </div>`;
}

const MARKS: readonly (readonly [Label, TemplateResult])[] = [
  ['leader', svg`<path class="filled" d=${CROWN} transform="translate(0 5) scale(0.8)" />`],
  ['crashed', svg`<path class="fault" d="M0 0${BOLT}" />`],
  ['election timer', svg`<path class="ring" d="M0 -6A6 6 0 1 1 -6 0" />`],
  ['committed', svg`<rect class="filled" x="-8" y="-5.5" width="16" height="11" rx="2.5" />`],
  ['not known to be committed', svg`<rect class="dashed" x="-7.5" y="-5" width="15" height="10" rx="2.5" />`],
];

/** The marks have the colour of the latest term. */
function legend(ui: Styled, { servers }: Frame): TemplateResult {
  const term = Math.max(1, ...servers.map(({ lastTerm }) => lastTerm));
  return html`<div class="playable-legend ${termClass(term)}" aria-hidden="true">${MARKS.map(
    ([label, mark]) =>
      html`<span><svg width="18" height="16" viewBox="-9 -8 18 16">${mark}</svg>${labelOf(ui, label)}</span>`,
  )}</div>`;
}

/** Both buttons appear with the reader's first move, and then stay, so that they keep the focus. */
function undoButtons(
  { dispatch }: FigureProps,
  { plan, canUndo, canRedo }: FigureState,
): TemplateResult | null {
  if (!canUndo && !canRedo) return null;
  const [undo, redo] = [labelOf(plan, 'Undo'), labelOf(plan, 'Redo')];
  return html`<span class="playable-undo">
    <button type="button" class="tool" aria-label=${undo} title=${undo} aria-disabled=${!canUndo} @click=${() => dispatch({ type: 'figureUndone' })}>${icons.undo}</button>
    <button type="button" class="tool redo" aria-label=${redo} title=${redo} aria-disabled=${!canRedo} @click=${() => dispatch({ type: 'figureRedone' })}>${icons.undo}</button>
  </span>`;
}

/** A button that cannot be used keeps its place and the focus. */
function readersButtons(
  { dispatch }: FigureProps,
  { plan, buttons, isChanged }: FigureState,
  isNarrow: boolean,
): TemplateResult {
  return html`<div class="figure-controls playable-buttons">
    ${buttons.map(
      ({ label, shortLabel, lines, isWrite }, index) =>
        html`<button type="button" class="button primary" aria-label=${label} aria-disabled=${lines === null} data-repeats=${isWrite ? 'write' : nothing} ?data-changes-late=${!isWrite}
          @click=${() => dispatch({ type: 'figureButtonPressed', index })}>${isNarrow ? shortLabel : label}</button>`,
    )}
    <button type="button" class="button reset" aria-disabled=${!isChanged} @click=${() => isChanged && dispatch({ type: 'figureReset' })}>${labelOf(plan, 'Reset')}</button>
  </div>`;
}
