// Lets an author rename servers and write sentences in place: a text field lies over the text in the preview.

import { html, nothing, type TemplateResult } from 'lit-html';
import { isParseError, isRefusal, parseScenario } from '../../../engine/engine.ts';
import { time } from '../../../explain/format.ts';
import { LONGEST_NAME } from '../../../scene/figure-formats.ts';
import { icons } from '../../icons.ts';
import { toggle } from '../form.ts';
import { choiceRow, toggled } from './choices.ts';
import {
  draftText,
  type EditDraft,
  type FigureDraft,
  isStill,
  type OwnSentence,
  sentenceAt,
  withSentence,
} from './draft.ts';
import { type FigurePreview, SENTENCE } from './preview.ts';

interface WordsHost {
  readonly preview: FigurePreview;
  readonly edit: EditDraft;
  draft(): FigureDraft;
  goTo(atUs: number): void;
  redraw(): void;
}

interface OpenField {
  readonly id: string;
  /** When the sentence begins. */
  readonly atUs: number;
  readonly before: string;
}

/** Larger clusters are not drawn server by server. */
const MAX_SUBJECTS = 9;

const byId = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

/** The changes for a new name, or the reason why it is refused. An empty name restores the id. */
function renamed({ fields }: FigureDraft, id: string, name: string): Partial<FigureDraft> | string {
  const { length } = [...name];
  if (length > LONGEST_NAME)
    return `A name can have at most ${LONGEST_NAME} characters. This one has ${length}.`;
  const names = Object.entries({ ...fields.names, [id]: name }).filter(
    ([key, text]) => text !== '' && text !== key,
  );
  names.sort(([a], [b]) => byId(a, b));
  return { fields: { ...fields, names: names.length > 0 ? Object.fromEntries(names) : null } };
}

/** The changes for a new sentence, or the reason why the engine refuses it. */
function reworded(draft: FigureDraft, atUs: number, text: string): Partial<FigureDraft> | string {
  const sentences = withSentence(draft, atUs, { text });
  try {
    parseScenario(draftText({ ...draft, sentences }));
    return { sentences };
  } catch (thrown) {
    if (!isRefusal(thrown)) throw thrown;
    return `This sentence cannot be used: ${isParseError(thrown) ? `expected ${thrown.expected}.` : thrown.message}`;
  }
}

export class WordsEditor {
  readonly #host: WordsHost;
  #field: OpenField | null = null;
  #error = '';
  /** When the sentence begins that was opened last. */
  #selectedUs: number | null = null;

  constructor(host: WordsHost) {
    this.#host = host;
    // The preview makes room for the first sentence only after its field has opened.
    new ResizeObserver(() => this.#place()).observe(host.preview.element);
  }

  /** The preview with its text field, and the hint below it. */
  preview(): TemplateResult {
    const { preview } = this.#host;
    const field = this.#field;
    const hover = (event: MouseEvent) =>
      this.#frame.classList.toggle('on-text', preview.textAt(event) !== undefined);
    const click = (event: MouseEvent) => {
      const text = event.target === preview.element && preview.textAt(event);
      if (!text || !this.#close()) return;
      if (text.id === SENTENCE) this.#openShownSentence();
      else this.#open(text.id, 0, text.box);
    };
    const isSentence = field?.id === SENTENCE;
    const keys = isSentence
      ? 'Enter saves the sentence, and Esc cancels.'
      : 'Enter saves the name, and Tab goes to the next one.';
    return html`<div class="editor-preview" @click=${click} @pointermove=${hover}>${preview.element}
        <input class=${isSentence ? 'for-sentence' : 'for-name'} ?hidden=${!field} dir="auto" autocomplete="off" enterkeyhint="done"
          aria-label=${isSentence ? 'Sentence' : `Name of ${field?.id}`} placeholder=${isSentence ? 'Write your sentence' : (field?.id ?? '')} aria-invalid=${this.#error !== ''}
          @keydown=${this.#keyPressed} @blur=${() => this.#close()} />
        ${field && html`<p class="editor-tip ${this.#error && 'bad'}" role=${this.#error ? 'alert' : nothing}>${this.#error || keys}</p>`}
      </div>
      <p class="soft editor-hint">This is what your readers get. Click
        <button type="button" class="link" aria-label="Change a name" @click=${() => this.#openNextName('', 1)}>a name</button> or
        <button type="button" class="link" aria-label="Change the sentence" @click=${() => this.#openShownSentence()}>the sentence</button> to change it.</p>`;
  }

  /** The author's sentences with their times. */
  list(servers: readonly string[]): TemplateResult | typeof nothing {
    const { preview, edit, goTo } = this.#host;
    const draft = this.#host.draft();
    if (draft.fields.narration !== 'own' || draft.sentences.length === 0) return nothing;
    const item = ({ atUs, command }: OwnSentence) => {
      const change = (changes: Partial<typeof command>) =>
        edit({ sentences: withSentence(draft, atUs, changes) });
      const about = command.about?.split(' ') ?? [];
      const subject = (id: string) =>
        toggle(draft.fields.names?.[id] ?? id, about.includes(id), () =>
          change({ about: toggled(about, id).join(' ') }),
        );
      const open = () => {
        goTo(atUs);
        this.#open(SENTENCE, atUs);
      };
      const remove = () => {
        this.#focusHint(SENTENCE);
        change({ text: '' });
      };
      return html`<li><button type="button" class="editor-sentence" @click=${open}><span class="soft">${time(atUs)}</span> <span dir="auto">${command.text || '(no sentence)'}</span></button>
        <button type="button" class="tool small" aria-label="Remove the sentence at ${time(atUs)}" @click=${remove}>${icons.close}</button>
        ${atUs === this.#selectedUs && command.text ? choiceRow('Point at', servers.slice(0, MAX_SUBJECTS).map(subject)) : nothing}</li>`;
    };
    return html`<ul class="editor-sentences" aria-label="Your sentences">${draft.sentences.map(item)}
      <li><button type="button" class="link" @click=${() => this.#open(SENTENCE, preview.atUs)}>Add a sentence at this moment</button></li></ul>`;
  }

  get #frame(): HTMLElement {
    return this.#host.preview.element.parentElement as HTMLElement;
  }

  get #input(): HTMLInputElement {
    return this.#frame.querySelector('input') as HTMLInputElement;
  }

  /** The first sentence covers the whole clip. *Add a sentence* starts a later one. */
  #openShownSentence(): void {
    const draft = this.#host.draft();
    const startUs = draft.fields.follow || isStill(draft) ? 0 : draft.clip.fromUs;
    this.#open(SENTENCE, sentenceAt(draft, this.#host.preview.atUs)?.atUs ?? startUs);
  }

  /** Returns false after the last name. */
  #openNextName(after: string, step: 1 | -1): boolean {
    const ids = [...new Set(this.#host.preview.texts().map(({ id }) => id))]
      .filter((id) => id !== SENTENCE)
      .sort(byId);
    const next = ids[ids.indexOf(after) + step];
    if (next !== undefined) this.#open(next, 0);
    return next !== undefined;
  }

  #open(id: string, atUs: number, clicked?: DOMRect): void {
    const { preview, edit, redraw } = this.#host;
    const { fields, sentences } = this.#host.draft();
    if (id === SENTENCE && fields.narration !== 'own') edit({ fields: { ...fields, narration: 'own' } });
    if (id === SENTENCE) this.#selectedUs = atUs;
    void preview.element.pause();
    const before =
      id === SENTENCE
        ? (sentences.findLast((one) => one.atUs === atUs)?.command.text ?? '')
        : (fields.names?.[id] ?? id);
    this.#field = { id, atUs, before };
    this.#error = '';
    redraw();
    this.#place(clicked);
    this.#input.value = before;
    this.#input.focus();
    this.#input.select();
  }

  #place(box = this.#host.preview.texts().find(({ id }) => id === this.#field?.id)?.box): void {
    if (!this.#field || !this.#frame) return;
    const { x, y } = this.#frame.getBoundingClientRect();
    this.#input.style.cssText = box
      ? `--x:${box.x + box.width / 2 - x}px;--y:${box.y + box.height / 2 - y}px;--height:${box.height}px`
      : '';
  }

  /** Saves the field and closes it. Returns false if its text is refused. */
  #close(): boolean {
    if (this.#field === null) return true;
    const { id, atUs, before } = this.#field;
    const [draft, text] = [
      this.#host.draft(),
      this.#input.value.replace(/[\p{Cc}\p{Zl}\p{Zp}]/gu, ' ').trim(),
    ];
    const changes = id === SENTENCE ? reworded(draft, atUs, text) : renamed(draft, id, text);
    if (typeof changes === 'string') this.#error = changes;
    else {
      this.#field = null;
      if (text !== before) this.#host.edit(changes);
    }
    this.#host.redraw();
    return this.#field === null;
  }

  readonly #keyPressed = (event: KeyboardEvent): void => {
    const { key, shiftKey, isComposing } = event;
    // With an input method, as for Chinese, these keys choose among its suggestions.
    if (!this.#field || isComposing || !['Enter', 'Escape', 'Tab'].includes(key)) return;
    event.preventDefault();
    const { id, before } = this.#field;
    if (key === 'Escape') this.#input.value = before;
    if (!this.#close()) return;
    if (key !== 'Tab' || id === SENTENCE || !this.#openNextName(id, shiftKey ? -1 : 1)) this.#focusHint(id);
  };

  #focusHint(id: string): void {
    this.#frame.nextElementSibling?.querySelectorAll('button')[id === SENTENCE ? 1 : 0]?.focus();
  }
}
