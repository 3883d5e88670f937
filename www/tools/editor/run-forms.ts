// A run that was played has two forms in the editor: steps, and exact times. This retells it, and offers the other form above the text.

import { html, nothing, type TemplateResult } from 'lit-html';
import { messageOf } from '../../base/browser/errors.ts';
import { withFields } from '../../stage/scene/edit-figure-text.ts';
import type { Arrival } from './arrival.ts';
import { asDraft, type EditorEntry, type RunSource } from './drafts.ts';
import { type Retelling, retell } from './retell.ts';

export class RunForms {
  readonly #redraw: () => void;
  #work: AbortController | null = null;
  /** From 0 to 1. */
  #progress = 0;

  constructor(redraw: () => void) {
    this.#redraw = redraw;
  }

  readonly cancel = (): void => this.#work?.abort();

  /** The entry to open. One that waits for its steps keeps its times if the retelling fails or is cancelled. */
  async settled(entry: Arrival): Promise<Arrival> {
    const { source } = entry;
    if (source?.form !== 'pending') return entry;
    const work = new AbortController();
    const { signal } = work;
    const report = (share: number) => {
      this.#progress = share;
      this.#redraw();
    };
    this.#work = work;
    report(0);
    try {
      // Cancelling must not wait for the download of the code.
      const cancelled = new Promise<never>((_, reject) => signal.addEventListener('abort', reject));
      const retelling = await Promise.race([retell(source.played, { signal, report }), cancelled]);
      const retold = retoldEntry(entry, source, retelling);
      const notice = retold.source?.caveats;
      // A phone opens with the figure, and hides the bar above the text.
      return notice && !source.wantsSteps ? { ...retold, notice } : retold;
    } catch (thrown) {
      const notice = signal.aborted ? {} : { notice: `The run could not be retold. ${messageOf(thrown)}` };
      return asDraft({ ...entry, source: { ...source, form: 'times' }, ...notice });
    } finally {
      if (this.#work === work) this.#work = null;
    }
  }

  /** Takes the place of the page while a run is being retold. */
  progressView(): TemplateResult | null {
    if (!this.#work) return null;
    return html`<div class="page centred"><div class="retelling">
      <p class="soft" role="status">Retelling the run as steps…</p>
      <progress aria-label="Retelling the run" value=${this.#progress}></progress>
      <button type="button" class="share-button" @click=${this.cancel}>Cancel, and use the exact times</button>
    </div></div>`;
  }
}

function retoldEntry(timed: Arrival, source: RunSource, retelling: Retelling): Arrival {
  if (retelling.type === 'timed')
    return asDraft({ ...timed, source: { ...source, form: 'times', reason: retelling.reason } });
  const { text, keptLength, lostCaptions, caveats } = retelling;
  if (lostCaptions > 0 && !source.wantsSteps)
    return asDraft({ ...timed, source: { ...source, form: 'times', hasCaptions: true } });
  const linesIn = (part: string) => (part === '' ? 0 : part.trimEnd().split('\n').length);
  const [kept, all] = [linesIn(text.slice(0, keptLength)), linesIn(text)];
  const figure = source.fields ? withFields(text, new Map(source.fields)) : text;
  const firstNew = kept + 1 + linesIn(figure) - all; // new fields go above the new steps
  return asDraft({
    text: figure,
    original: timed.original,
    source: { ...source, form: 'steps', caveats, other: withoutSource(timed) },
    newLines: kept === 0 ? [] : Array.from({ length: all - kept }, (_, i) => firstNew + i),
  });
}

const withoutSource = ({ source: _, ...entry }: EditorEntry): EditorEntry => entry;

/** Each form is a draft of its own, and keeps its edits. */
export function otherForm(entry: EditorEntry, source: RunSource): EditorEntry {
  if (!source.other) return { ...entry, source: { ...source, form: 'pending', wantsSteps: true } };
  const form = source.form === 'steps' ? 'times' : 'steps';
  return { ...source.other, source: { ...source, form, other: withoutSource(entry) } };
}

function aboutForm({ form, caveats = '', hasCaptions }: RunSource): string {
  if (form === 'steps') return `The run, retold as steps. ${caveats}`;
  if (hasCaptions)
    return 'The run keeps its exact times, because its captions and notes may not be true of steps.';
  return 'The run, with its exact times.';
}

export function formsBar(
  entry: EditorEntry | undefined,
  open: (entry: EditorEntry) => void,
): TemplateResult | typeof nothing {
  if (!entry?.source) return nothing;
  const { source } = entry;
  const offer = source.form === 'steps' ? 'Use the exact times' : 'Use steps';
  return html`<p class="run-form" role="status">${aboutForm(source)}
    ${source.reason ?? html`<button type="button" class="link" @click=${() => open(otherForm(entry, source))}>${offer}</button>`}</p>`;
}
