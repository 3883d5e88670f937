// A slider for the playhead, with a mark for each step.

import { html, type TemplateResult } from 'lit-html';
import { duration } from '../../explain/format.ts';

export interface TimeSpan {
  readonly fromUs: number;
  readonly toUs: number;
  readonly atUs: number;
  readonly marksUs?: readonly number[];
}

/** Marks that fall into the same one of this many places are drawn once. */
const MARK_PLACES = 400;

export function timeSlider(
  { fromUs, toUs, atUs, marksUs = [] }: TimeSpan,
  seek: (atUs: number) => void,
  label = 'Time',
): TemplateResult {
  const places = new Set<number>();
  for (const us of marksUs)
    if (us > fromUs && us < toUs) places.add(Math.round(((us - fromUs) / (toUs - fromUs)) * MARK_PLACES));
  const marks = Array.from(places, (x) => `M${x} 0v1`).join('');
  const moved = (event: Event) => seek(Math.round((event.target as HTMLInputElement).valueAsNumber));
  // With `step="any"`, an arrow key moves by a hundredth of the range.
  return html`<div class="time-track">
    <svg viewBox="0 0 ${MARK_PLACES} 1" preserveAspectRatio="none" aria-hidden="true"><path d=${marks} /></svg>
    <input type="range" class="time-slider" aria-label=${label} aria-valuetext=${duration(Math.round(atUs / 1000) * 1000)} min=${fromUs} max=${toUs} step="any" .value=${String(atUs)} @input=${moved} />
  </div>`;
}
