// The panel *Options*. Its controls show the `#|` lines, and edit them.

import { html, nothing, type TemplateResult } from 'lit-html';
import { finish, type Sliced } from '../../../base/engine/sliced.ts';
import { type RunSurvey, surveyInSlices } from '../../../stage/state/run-survey.ts';
import type { LiveText } from '../live-text.ts';
import type { Reading } from '../reading.ts';
import { choices } from './choices.ts';
import { type ClipHandle, clipTrack } from './clip.ts';
import { changedText, clipWith, type DraftChanges, draftOf, type FigureDraft, hasClip } from './draft.ts';

interface OptionValues {
  readonly draft: FigureDraft;
  readonly survey: RunSurvey;
}

const known = new WeakMap<Reading, OptionValues>();

/** This runs the text, so it is done only when a control needs it. */
export const optionValues = (reading: Reading): OptionValues => finish(valuesInSlices(reading));

function* valuesInSlices(reading: Reading): Sliced<OptionValues> {
  const { text, scene } = reading;
  let values = known.get(reading);
  if (!values) {
    const survey = yield* surveyInSlices(text, Math.max(scene.clip?.toUs ?? 0, scene.atUs ?? 0));
    values = { survey, draft: draftOf(text, survey) };
    known.set(reading, values);
  }
  return values;
}

export class OptionsPanel {
  readonly #live: LiveText;
  readonly #redraw: () => void;
  /** The changes while a handle of the clip is being dragged. */
  #dragged: DraftChanges | null = null;
  #showsMore = false;
  #values: OptionValues | null = null;
  #requested: Reading | null = null;

  constructor(live: LiveText, redraw: () => void) {
    this.#live = live;
    this.#redraw = redraw;
  }

  view(reading: Reading): TemplateResult {
    const live = this.#live;
    const { draft, survey } = this.#valuesFor(reading);
    // A control that was drawn for an older text must not undo what has been typed since.
    const write = (text: string) => live.current?.text === draft.text && live.pane.replace(text);
    const edit = (changes: DraftChanges) =>
      write(changedText(draft, { ...this.#withPlayback(draft, changes), ...changes }));
    const toggleMore = () => {
      this.#showsMore = !this.#showsMore;
      this.#redraw();
    };
    const trim = (changes: DraftChanges, handle: ClipHandle, isDone: boolean) => {
      const { clip, momentUs } = { ...draft, ...changes };
      this.#dragged = isDone ? null : changes;
      if (isDone) edit(changes);
      live.goTo(handle === 'momentUs' ? momentUs : clip[handle]);
    };
    const goTo = (atUs: number) =>
      trim({ clip: clipWith(draft.clip, atUs), momentUs: atUs }, 'momentUs', true);
    return html`<fieldset class="options" aria-label="Options" tabindex="-1" ?disabled=${live.error !== null} aria-disabled=${live.current?.text !== draft.text}>
      ${choices({ draft, survey, edit, write, showsMore: this.#showsMore, toggleMore })}
      ${hasClip(draft) && (reading.isTimed || this.#showsMore) ? clipTrack({ draft: { ...draft, ...this.#dragged }, survey, trim, goTo }) : nothing}
    </fieldset>`;
  }

  /** After an edit, the controls keep their old values until a long run has been surveyed, so that typing does not wait for it. */
  #valuesFor(reading: Reading): OptionValues {
    this.#values ??= optionValues(reading);
    if (reading !== this.#requested) {
      this.#requested = reading;
      this.#live.untilEdited(valuesInSlices(reading), (values) => {
        this.#values = values;
        this.#redraw();
      });
    }
    return this.#values;
  }

  /** A still keeps the moment that the author sees, and a figure that moves again starts by itself. */
  #withPlayback(draft: FigureDraft, { playback }: DraftChanges): DraftChanges {
    if (!playback || playback === draft.playback) return {};
    if (playback === 'steps') return { autoplays: false };
    if (playback !== 'still')
      return draft.playback === 'still' || playback === 'loop' ? { autoplays: true } : {};
    const momentUs = this.#live.showsOneCase ? draft.clip.toUs : this.#live.preview.atUs;
    return { momentUs, clip: clipWith(draft.clip, momentUs) };
  }
}
