// A slider for the playhead, with a mark for each step.

import { html, type TemplateResult } from 'lit-html';
import { type Motion, moving } from '../../diagrams/motion.ts';
import { duration } from '../../explain/format.ts';

export interface TimeSpan {
  readonly fromUs: number;
  readonly toUs: number;
  readonly atUs: number;
  /** `ui.motion`. With it, the thumb follows the playhead between two renders. */
  readonly motion?: Motion | undefined;
  readonly marksUs?: readonly number[];
}

/** Marks that fall into the same one of this many places are drawn once. */
const MARK_PLACES = 400;

export function timeSlider(
  { fromUs, toUs, atUs, motion, marksUs = [] }: TimeSpan,
  seek: (atUs: number) => void,
  label = 'Time',
): TemplateResult {
  const places = new Set<number>();
  for (const us of marksUs)
    if (us > fromUs && us < toUs) places.add(Math.round(((us - fromUs) / (toUs - fromUs)) * MARK_PLACES));
  const marks = Array.from(places, (x) => `M${x} 0v1`).join('');
  const moved = (event: Event) => seek(Math.round((event.target as HTMLInputElement).valueAsNumber));
  // Moving the thumb needs a layout, so during playback it moves in small steps.
  const stepUs = motion ? Math.max(1, Math.round((toUs - fromUs) / MARK_PLACES)) : 1;
  const following = (format: (us: number) => string) =>
    moving({ atUs, motion }, (us) => format(us - (us % stepUs)));
  // With `step="any"`, an arrow key moves by a hundredth of the range.
  return html`<div class="time-track">
    <svg viewBox="0 0 ${MARK_PLACES} 1" preserveAspectRatio="none" aria-hidden="true"><path d=${marks} /></svg>
    <input type="range" class="time-slider" aria-label=${label} aria-valuetext=${following((us) => duration(Math.round(us / 1000) * 1000))} min=${fromUs} max=${toUs} step="any" .value=${following(String)} @input=${moved} />
  </div>`;
}
