// Announces to screen readers what has happened, no faster than a listener can follow: on the stage the step of the story, otherwise the
// latest event.

import { captionText } from '../../diagrams/appearance.ts';
import { VIEW_DETAILS } from '../state/view-details-code.ts';
import type { ViewModel } from '../state/view-model.ts';

/** The shortest time between two announcements during playback. */
const PAUSE_MS = 2_500;

type Told = Pick<ViewModel, 'past' | 'frame' | 'trace' | 'narration' | 'violation' | 'ui'>;

export class Announcer {
  readonly #say: (words: string) => void;
  #announced: { branch: number; seq: number; atUs: number } | null = null;
  #at = -Infinity;

  constructor(say: (words: string) => void) {
    this.#say = say;
  }

  /**
   * Announces the step or the last event before the playhead, unless it was announced already. `now` is real time in ms.
   * `instead` replaces the usual words.
   */
  tell(
    { past, frame, trace, narration, violation, ui }: Told,
    playing: boolean,
    now: number,
    instead?: string,
  ): void {
    const step = narration?.steps[narration.at];
    // As in the stage's sentence, a violation takes the place of the step before it.
    const event = step && violation && violation.seq > step.seq ? violation : (step ?? past[past.length - 1]);
    const { branch } = frame;
    const last = this.#announced;
    if (!event || (last?.seq === event.seq && last.atUs === event.atUs && last.branch === branch)) return;
    if (playing && step?.kind === 'running') return; // it would take the turn of its result
    if (playing && now - this.#at < PAUSE_MS) return;
    this.#announced = { branch, seq: event.seq, atUs: event.atUs };
    this.#at = now;
    const details = VIEW_DETAILS.value;
    if (instead) this.#say(instead);
    else if (violation && event === violation && details && ui.translations)
      this.#say(captionText(ui, details.violationSentence(violation, frame.servers, true)));
    else if ('text' in event) this.#say(captionText(ui, event));
    else if (event.event.type === 'Said')
      this.#say(
        captionText(
          ui,
          details?.stepCaptionAt(trace.scenario(), event.atUs) ?? { text: details?.captionOf(frame) ?? '' },
        ),
      );
    // The first picture does without these words.
    else
      import('../../run/explain/events.ts')
        .then(({ describeEvent }) => this.#say(describeEvent(event, trace).what))
        .catch(() => {});
  }
}
