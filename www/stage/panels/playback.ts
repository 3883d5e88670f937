// The playback controls of stories, free play, lessons, figures and traces. They have the same order, look and names everywhere.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { screenOf } from '../scene/screen.ts';
import { DEFAULT_SPEED, SPEEDS, speedLabel } from '../scene/speed.ts';
import type { PageProps } from './card.ts';
import { lines } from './icons.ts';
import { type Play, playOf, toggleButton } from './play-button.ts';

type Content = TemplateResult | typeof nothing;

/** A button that moves through the run. */
export interface StepButton {
  readonly label: string;
  readonly key?: string;
  readonly press: () => void;
  /** It stays focusable, so that it can be pressed repeatedly. */
  readonly isDisabled?: boolean;
  /** The main way on has words instead of an icon. */
  readonly isMain?: boolean;
}

export interface Playback {
  /** The name of the group. */
  readonly name: string;
  readonly play?: Play;
  readonly back?: StepButton | Content;
  readonly forward?: StepButton | Content;
  readonly undo?: Content;
  readonly speed?: Content;
  /** What appears and disappears comes last, so that it moves nothing. */
  readonly rest?: Content;
}

const BACK = lines('m10 3.5-4.5 4.5 4.5 4.5');
const FORWARD = lines('m6 3.5 4.5 4.5-4.5 4.5');

/** One template for all uses, so the focus survives when a story ends and free play begins. */
export function playback({ name, play, back, forward, undo, speed, rest }: Playback): TemplateResult {
  const button = (move: Playback['back'], icon: TemplateResult) =>
    typeof move === 'object' && 'press' in move ? stepButton(move, icon) : move;
  return html`<div class="stage-controls" role="group" aria-label=${name}>
    ${play && toggleButton(play)}${button(back, BACK)}${button(forward, FORWARD)}
    ${undo}${speed}${rest}
  </div>`;
}

/** A story has stops. At a fixed pace, the buttons step through events. */
export function eventSteps(props: PageProps): Omit<Playback, 'name'> {
  const { viewModel, dispatch } = props;
  const { frame } = viewModel;
  const isAtEnd = (frame.ended || frame.limit !== null) && frame.live;
  return {
    play: playOf(props, { isAtEnd }),
    back: { label: t('Step back'), key: '←', press: () => dispatch({ type: 'steppedBack' }) },
    forward: {
      label: t('Step forward'),
      key: '→',
      press: () => dispatch({ type: 'steppedForward' }),
      isDisabled: isAtEnd,
    },
  };
}

const stepButton = (
  { label, key, press, isDisabled, isMain }: StepButton,
  icon: TemplateResult,
): TemplateResult =>
  html`<button type="button" class=${isMain ? 'button primary' : 'tool step'} aria-label=${label} title=${key ? `${label} (${key})` : nothing}
    aria-disabled=${isDisabled ?? nothing} @click=${() => isDisabled || press()}>${isMain ? label : icon}</button>`;

/** Only the stage can choose the speed itself, because it knows the story. That ends a fixed pace. */
export function speedList({ state, dispatch }: PageProps): TemplateResult {
  const { pace } = screenOf(state);
  const { view, controls } = state.scene;
  const speed = state.scene.speed ?? (pace === 'fixed' ? DEFAULT_SPEED : null);
  const choose = (event: Event) => {
    const { value } = event.target as HTMLSelectElement;
    dispatch({ type: 'speedChanged', speed: value === '' ? null : Number(value) });
  };
  // Choosing automatic speed switches to `view=stage`, which would hide parts of an embed that lacks `controls=all`.
  const offersAuto = view === 'stage' || (view === 'workbench' && controls === 'all');
  const automatic = state.layout === 'wide' || state.isEmbedded ? t('Auto speed') : t('Auto');
  return html`<select class="speed-list stage-speed" aria-label=${t('Speed')} title=${t('Speed (+ and −): how fast simulated time passes')} @change=${choose}>
    ${offersAuto ? html`<option value="" .selected=${speed === null}>${automatic}</option>` : nothing}
    ${SPEEDS.map((_, at) => html`<option value=${at} .selected=${at === speed}>${speedLabel(at)}</option>`)}
  </select>`;
}
