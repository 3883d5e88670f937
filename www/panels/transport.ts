// The controls for time: play, pause, single steps, jumps, speed, and the current time.

import { html, type TemplateResult } from 'lit-html';
import { time } from '../explain/format.ts';
import type { Frame } from '../generated/engine.ts';
import { DEFAULT_SPEED, SPEEDS, speedLabel } from '../scene/speed.ts';
import type { Action, Dispatch } from '../state/actions.ts';
import type { State } from '../state/state.ts';
import { icons } from './icons.ts';

/** The five playback buttons. They never move and are never disabled for the browser, so that the reader can press them repeatedly. */
export function playbackButtons(state: State, frame: Frame, dispatch: Dispatch): TemplateResult {
  const { playing } = state.scene;
  const over = (frame.ended || frame.limit !== null) && frame.live;
  const button = (name: string, key: string, icon: TemplateResult, type: Action['type'], off = false) =>
    html`<button type="button" class="tool" aria-label=${name} title="${name} (${key})" aria-disabled=${off}
      @click=${() => off || dispatch({ type } as Action)}>${icon}</button>`;
  const play = playing ? 'Pause' : over ? 'Play again' : 'Play';
  return html`<div class="transport" role="group" aria-label="Time">
    ${button('To the start', 'Home', icons.start, 'jumpedToStart')}
    ${button('Step back', '←', icons.back, 'steppedBack')}
    <button type="button" class="tool play" aria-label=${play} title="${play} (Space)"
      @click=${() => dispatch({ type: 'playToggled' })}>${playing ? icons.pause : icons.play}</button>
    ${button('Step forward', '→', icons.forward, 'steppedForward', over)}
    ${button('To the end', 'End', icons.end, 'jumpedToEnd', over)}
  </div>`;
}

/** A slider for the speed, with a logarithmic scale. */
export function speedSlider(state: State, dispatch: Dispatch): TemplateResult {
  const label = speedLabel(state.scene.speed ?? DEFAULT_SPEED);
  return html`<label class="speed" title="Speed (+ and −): simulated time over real time">
    <span class="speed-label">${label}</span>
    <input type="range" min="0" max=${SPEEDS.length - 1} step="1" .value=${String(state.scene.speed ?? DEFAULT_SPEED)}
      aria-label="Speed" aria-valuetext=${label}
      @input=${(event: InputEvent) => dispatch({ type: 'speedChanged', speed: chosen(event) })} />
  </label>`;
}

/** A list of speeds, where there is no room for a slider. */
export function speedList(state: State, dispatch: Dispatch): TemplateResult {
  return html`<select class="speed-list" aria-label="Speed" title="Speed: simulated time over real time"
    @change=${(event: Event) => dispatch({ type: 'speedChanged', speed: chosen(event) })}>
    ${SPEEDS.map((_, at) => html`<option value=${at} .selected=${at === (state.scene.speed ?? DEFAULT_SPEED)}>${speedLabel(at)}</option>`)}
  </select>`;
}

/** The time of the playhead. */
export const clock = (atUs: number): TemplateResult =>
  html`<output class="clock" aria-label="Simulated time" title="Simulated time"><span>${time(atUs)}</span></output>`;

const chosen = (event: Event): number => Number((event.target as HTMLInputElement | HTMLSelectElement).value);
