// The text of the experiment: its own few lines, or the whole scenario. An error is marked in its line.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { belongsToInputMethod } from '../../base/browser/input-method.ts';
import type { ParseErrorFrame } from '../../generated/engine.ts';
import { type Fold, fold, lineCount, unfold } from './text.ts';

/** The text in the editor. */
export interface Draft {
  readonly text: string;
  /** The parts of the text if only the lines of the experiment are shown. They stay the same while the reader types. */
  readonly folded: Fold | null;
}

/** A text to edit. If it has lines of an experiment, only these are shown. */
export function draftOf(text: string): Draft {
  const folded = fold(text);
  return { text: folded === null ? text : unfold(folded), folded };
}

interface EditorActions {
  edit(draft: Draft): void;
  run(): void;
}

export function editor(
  { text, folded }: Draft,
  error: ParseErrorFrame | null,
  actions: EditorActions,
): TemplateResult {
  const shown = folded?.lines ?? text;
  const hidden = folded === null ? 0 : lineCount(folded.before);
  const input = (event: Event) => {
    const { value } = event.target as HTMLTextAreaElement;
    const next = folded === null ? null : { ...folded, lines: value };
    actions.edit({ text: next === null ? value : unfold(next), folded: next });
  };
  const key = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || belongsToInputMethod(event)) return;
    event.preventDefault();
    actions.run();
  };
  const wrong = error === null ? -1 : error.line - 1 - hidden;
  // The text behind the field has the same lines, so it gives the field its height and marks the wrong line.
  return html`<div class="code ${folded === null ? 'whole' : ''}">
      <pre aria-hidden="true">${shown.split('\n').map((line, n) => html`<span class=${n === wrong ? 'wrong' : ''}>${line}\n</span>`)}</pre>
      <textarea spellcheck="false" autocapitalize="off" autocomplete="off" aria-label=${folded === null ? 'Scenario' : 'What varies, and what is measured'}
        aria-invalid=${error !== null} aria-describedby=${error === null ? nothing : 'error'} .value=${live(shown)} @input=${input} @keydown=${key}></textarea>
    </div>
    ${error === null ? nothing : html`<p id="error" class="error" role="alert">Line ${wrong + 1}: ${error.reason}</p>`}
    ${
      folded === null
        ? fold(text) === null
          ? nothing
          : html`<button type="button" class="link" aria-expanded="true" @click=${() => actions.edit(draftOf(text))}>Show only what varies</button>`
        : html`<button type="button" class="link" aria-expanded="false" @click=${() => actions.edit({ text, folded: null })}>Show the whole scenario</button>`
    }`;
}
