// A figure's slider for the playhead.

import { html, type TemplateResult } from 'lit-html';
import { type Motion, moving } from '../../../diagrams/motion.ts';
import { duration } from '../../../run/explain/format.ts';

export interface TimeSpan {
  readonly fromUs: number;
  readonly toUs: number;
  readonly atUs: number;
  /** `ui.motion`. With it, the thumb follows the playhead between two renders. */
  readonly motion?: Motion | undefined;
}

/** During playback, the thumb has this many places. */
const PLACES = 400;

export function timeSlider(
  { fromUs, toUs, atUs, motion }: TimeSpan,
  seek: (atUs: number) => void,
  label: string,
): TemplateResult {
  const moved = (event: Event) => seek(Math.round((event.target as HTMLInputElement).valueAsNumber));
  // Moving the thumb needs a layout, so during playback it moves in small steps.
  const stepUs = motion ? Math.max(1, Math.round((toUs - fromUs) / PLACES)) : 1;
  const following = (format: (us: number) => string) =>
    moving({ atUs, motion }, (us) => format(us - (us % stepUs)));
  // With `step="any"`, an arrow key moves by a hundredth of the range.
  return html`<div class="time-track">
    <input type="range" class="time-slider" aria-label=${label} aria-valuetext=${following((us) => duration(Math.round(us / 1000) * 1000))} min=${fromUs} max=${toUs} step="any" .value=${following(String)} @input=${moved} />
  </div>`;
}
