// The track on which an author trims the clip. The landmarks of the run are below it.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { clamp } from '../../../diagrams/geometry.ts';
import { hasWindow, timeOf } from '../../../diagrams/show.ts';
import { time } from '../../../run/explain/format.ts';
import { unlessTyping } from '../../../stage/panels/unless-typing.ts';
import type { Landmark, RunSurvey } from '../../../stage/state/run-survey.ts';
import { clipOf, clipWith, type DraftChanges, type FigureDraft, isStill, STEP_US } from './draft.ts';

export type ClipHandle = 'fromUs' | 'toUs' | 'momentUs';

interface ClipProps {
  readonly draft: FigureDraft;
  readonly survey: RunSurvey;
  /** `isDone` is false while a handle is being dragged. */
  trim(changes: DraftChanges, moved: ClipHandle, isDone: boolean): void;
  goTo(atUs: number): void;
}

/** The part of the track that a label needs, on a wide page and on a phone. */
const LABEL_SHARE = { wide: 0.14, narrow: 0.21 };

/** How far a typed time can extend a run. The page must simulate it without a noticeable wait. */
const LATEST_US = 60_000_000;

function spacedOut(landmarks: readonly Landmark[], gapUs: number): Landmark[] {
  const kept: Landmark[] = [];
  for (const mark of landmarks)
    if (kept.every(({ atUs }) => Math.abs(atUs - mark.atUs) >= gapUs)) kept.push(mark);
  return kept;
}

/** One handle pushes the other, so neither gets stuck beneath it. A still of the whole clip is drawn to its end. */
function moved(clip: FigureDraft['clip'], handle: ClipHandle, us: number, endUs: number): DraftChanges {
  if (handle === 'momentUs') return { momentUs: us, clip: clipWith(clip, us) };
  const trimmed =
    handle === 'toUs'
      ? clipOf(clip.fromUs, us)
      : clipOf(us, Math.min(Math.max(clip.toUs, us + STEP_US), endUs));
  return { clip: trimmed, momentUs: trimmed.toUs };
}

export function clipTrack({ draft, survey, trim, goTo }: ClipProps): TemplateResult {
  const { clip, playback, fields, momentUs } = draft;
  const times = { ...clip, momentUs };
  const endUs = Math.max(survey.endUs, STEP_US);
  const isMoment =
    isStill(draft) &&
    !fields.storyboard &&
    !fields.pictures?.some((word) => timeOf(word) === 'clip' || hasWindow(word));
  const isEndless = !isStill(draft) && playback === 'endless';
  const ends: [ClipHandle, string][] = isMoment ? [['momentUs', 'Moment']] : [['fromUs', 'Start']];
  if (!isMoment && !isEndless) ends.push(['toUs', 'End']);

  const move =
    (end: ClipHandle) =>
    ({ type, target }: Event) => {
      const { valueAsNumber } = target as HTMLInputElement;
      const us = Number.isNaN(valueAsNumber)
        ? times[end]
        : clamp(
            Math.round(valueAsNumber * 1000),
            0,
            end !== 'fromUs' && !survey.hasEnd ? Math.max(endUs, LATEST_US) : endUs,
          );
      trim(moved(clip, end, us, endUs), end, type === 'change');
    };
  const handle = ([end, label]: [ClipHandle, string]) =>
    html`<input type="range" aria-label=${label} aria-valuetext=${time(times[end])} max=${Math.ceil(endUs / 1000)} .value=${live(String(times[end] / 1000))} @input=${move(end)} @change=${move(end)} />`;
  const field = ([end, label]: [ClipHandle, string]) =>
    html`<label>${label} <input type="number" class="field" min="0" step="any" .value=${unlessTyping(String(times[end] / 1000))} @change=${move(end)} /> ms</label>`;

  const wide = spacedOut(survey.landmarks, LABEL_SHARE.wide * endUs);
  const narrow = spacedOut(wide, LABEL_SHARE.narrow * endUs);
  const mark = (one: Landmark) =>
    html`<button type="button" class=${narrow.includes(one) ? nothing : 'crowded'} .style=${`--at:${one.atUs / endUs}`}
      aria-label="${one.label} at ${time(one.atUs)}" title="Go to ${time(one.atUs)}" @click=${() => goTo(one.atUs)}>${one.label}</button>`;
  const [from, to] = isMoment ? [momentUs, momentUs] : [clip.fromUs, isEndless ? endUs : clip.toUs];
  return html`<div class="clip" role="group" aria-label="Clip">
    <div class="clip-track" .style=${`--from:${from / endUs};--to:${to / endUs}`}>${ends.map(handle)}</div>
    <div class="clip-marks">${wide.toSorted((a, b) => a.atUs - b.atUs).map(mark)}</div>
    <div class="clip-fields soft">${ends.map(field)}</div>
  </div>`;
}
