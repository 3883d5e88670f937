// The controls of a figure: play, reset and the time slider, the author's slider and buttons, and the place of its link.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { labelOf, type Styled, withNames } from '../../../diagrams/appearance.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { icons } from '../../../stage/panels/icons.ts';
import { playButton } from '../../../stage/panels/play-button.ts';
import { isDefaultFigure, screenOf } from '../../../stage/scene/screen.ts';
import { isTold } from '../../../stage/state/narration.ts';
import { arrangeControls } from '../layout/control-rows.ts';
import type { FigureProps } from '../slots.ts';
import { hasInputs, hasPlayButton, keepsMoment, movesByItself } from '../state/outline.ts';
import type { FigurePageProps, FigureSlider, FigureState, OfferedButton } from '../state/state.ts';
import { stopButtons } from './stop-buttons.ts';
import { timeSlider } from './time-slider.ts';

interface Extras {
  readonly afterLastStop?: (() => void) | undefined;
  /** *Undo* and *Redo* of a playable figure. */
  readonly undo?: TemplateResult | null;
}

export function figureControls(
  props: FigureProps,
  figure: FigureState,
  width: number,
  { afterLastStop, undo = null }: Extras,
): TemplateResult | typeof nothing {
  const {
    viewModel: { ui, frame },
    state: { scene, surroundings },
    dispatch,
  } = props;
  const {
    plan: { fromUs, toUs, hasStopButtons },
    buttons,
    slider,
    isChanged,
  } = figure;
  const isAdvancing = scene.playing && figure.isAdvancing === true;
  const played = { ...scene, playing: (scene.playing && !isAdvancing) || figure.hasPlayed };
  const hasPlayer = hasStopButtons ? movesByItself(played) : hasPlayButton(played);
  // A playable figure has its buttons and *Reset* in a row of their own.
  const hasReset = !scene.isPlayable && (isChanged || hasInputs(scene));
  if (!hasPlayer && !hasReset && !hasStopButtons && !undo) return nothing;
  const isAtEnd = frame.atUs >= (toUs ?? Infinity) && (figure.hasPlayed || !scene.isRecap);
  const seek = (atUs: number) => dispatch({ type: 'scrubbed', atUs });
  const hasTime = hasPlayer && !hasStopButtons && toUs !== null && screenOf(props.state).bars !== 'none';
  const { hasInputsBelow, hasShortLink } = arrangeControls(figure.plan, scene, width, undo !== null);
  const inputs = html`${slider && settingSlider(props, slider)}
    ${buttons.length > 0 && !scene.isPlayable ? html`<div class="figure-buttons">${buttons.map((button, index) => authorButton(props, button, index))}</div>` : nothing}`;
  return html`<div class="figure-controls" @pointerdown=${keepsMoment(scene) ? holdPictures : nothing} @pointerleave=${releasePictures}>
    ${hasStopButtons ? stopButtons(figure.plan, ui, isAdvancing, (by) => dispatch({ type: 'figureStepped', by }), afterLastStop) : nothing}
    ${hasPlayer ? playButton(props, afterNarration(props) ?? { isAtEnd }) : nothing}
    ${hasTime ? timeSlider({ fromUs, toUs, atUs: ui.atUs, motion: ui.motion }, seek, labelOf(ui, 'Time')) : nothing}
    ${hasStopButtons ? props.continuations.playerButton(props, figure.plan) : nothing}
    ${hasInputsBelow ? nothing : inputs}
    <div class="figure-end">${undo ?? nothing}${hasReset ? resetButton(props, isChanged) : nothing}${surroundings ? linkPlace(ui, hasShortLink) : nothing}</div>
    ${hasInputsBelow ? html`<div class="figure-inputs">${inputs}</div>` : nothing}
  </div>`;
}

/** The embedded element puts its link here, with this text. */
function linkPlace(ui: Styled, isShort: boolean): TemplateResult {
  const [long, short] = ['Open in Raft Playground', 'Open'] as const;
  // An author who has translated only the long label must not get an English word.
  const mayShorten = labelOf(ui, long) === long || labelOf(ui, short) !== short;
  return html`<span class="figure-link" data-label=${labelOf(ui, isShort && mayShorten ? short : long)}></span>`;
}

/** A default figure rests when its story is told, even if its run has no end. */
function afterNarration({ viewModel: { narration, frame }, state, dispatch }: FigurePageProps) {
  const { playing, speed } = state.scene;
  if (!isDefaultFigure(state) || playing || speed !== null || !narration || !isTold(narration)) return null;
  const atUs = state.startUs < frame.atUs ? state.startUs : 0;
  return { isAtEnd: true, press: () => dispatch({ type: 'stepChosen', atUs, playing: true }) };
}

const picturesOf = ({ currentTarget }: Event) =>
  (currentTarget as Element).parentElement?.querySelector<HTMLElement>('.figure-pictures');

/** Another run can have a picture of another height. That must not move a control while the pointer is on it. */
function holdPictures(event: PointerEvent): void {
  const pictures = picturesOf(event);
  if (pictures) pictures.style.height = `${pictures.getBoundingClientRect().height}px`;
}

function releasePictures(event: PointerEvent): void {
  if (event.buttons === 0) picturesOf(event)?.style.removeProperty('height');
}

/** It keeps its place while it is hidden. */
function resetButton({ viewModel: { ui }, dispatch }: FigurePageProps, isChanged: boolean): TemplateResult {
  const reset = ({ currentTarget }: Event) => {
    // The button disappears, and the focus must not.
    (currentTarget as Element)
      .closest('.figure-controls')
      ?.querySelector<HTMLElement>('input, button:not(.reset)')
      ?.focus();
    dispatch({ type: 'figureReset' });
  };
  const label = labelOf(ui, 'Reset');
  return html`<button type="button" class=${classes('tool reset', !isChanged && 'absent')} aria-label=${label} title=${label} @click=${reset}>${icons.undo}</button>`;
}

function settingSlider(
  { dispatch }: FigurePageProps,
  { label, texts, position }: FigureSlider,
): TemplateResult {
  const moved = ({ type, target }: Event) =>
    dispatch({
      type: 'figureSliderMoved',
      position: Number((target as HTMLInputElement).value),
      isReleased: type === 'change',
    });
  const longest = texts.reduce((a, b) => (b.length > a.length ? b : a));
  return html`<label class="figure-slider"><span class="soft">${label}</span>
    <span class="time-track"><input type="range" class="time-slider" max=${texts.length - 1} .value=${live(String(position))}
      aria-valuetext=${texts[position]} @input=${moved} @change=${moved} /></span>
    <b aria-hidden="true" data-text=${longest}>${texts[position]}</b></label>`;
}

function authorButton(
  { viewModel: { ui }, dispatch }: FigurePageProps,
  { label, isShown, lines, isChosen }: OfferedButton,
  index: number,
): TemplateResult {
  return html`<button type="button" class=${classes('button', isChosen !== false && 'primary', !isShown && 'absent')} aria-disabled=${lines === null}
    aria-pressed=${isChosen ?? nothing} @click=${() => dispatch({ type: 'figureButtonPressed', index })}>${withNames(ui, label)}</button>`;
}
