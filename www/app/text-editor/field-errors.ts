// Checks the `#|` lines. The engine takes them for comments, so the scenario keeps running, and the editor reports their errors itself.

import { currentCompletions } from '@codemirror/autocomplete';
import { type EditorState, type Extension, StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, showPanel, ViewPlugin } from '@codemirror/view';
import { fieldLineOf } from '../../stage/scene/field-entries.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import { placesIn } from './field-lines.ts';

/** Most values are wrong until their last letter is typed. */
const TYPING_PAUSE_MS = 600;

interface FieldError {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

/** The errors, each with the name or the value that is wrong. */
export function fieldErrorsIn(doc: Text): FieldError[] {
  return readFigureText(doc.toString()).errors.map(({ line, message }) => {
    const { from, text } = doc.line(line);
    const { name, afterName, value } = placesIn(text);
    const { field, hasColon, value: written } = fieldLineOf(text) ?? {};
    const [start, end] = field && hasColon && written ? [value, text.trimEnd().length] : [name, afterName];
    return { from: from + start, to: from + end, message: `Line ${line}: ${message}` };
  });
}

const checked = StateEffect.define<readonly FieldError[]>();
const underline = Decoration.mark({ class: 'ed-wrong' });

const errors = StateField.define<{ readonly messages: readonly string[]; readonly marks: DecorationSet }>({
  create: () => ({ messages: [], marks: Decoration.none }),
  update(old, { changes, effects }) {
    const found = effects.find((effect) => effect.is(checked))?.value;
    if (!found) return { messages: old.messages, marks: old.marks.map(changes) };
    return {
      messages: found.map(({ message }) => message),
      marks: Decoration.set(found.map(({ from, to }) => underline.range(from, to))),
    };
  },
  provide: (field) => EditorView.decorations.from(field, ({ marks }) => marks),
});

const isCompleting = (state: EditorState): boolean => currentCompletions(state).length > 0;

const checker = ViewPlugin.define((view) => {
  function check(): void {
    const { state } = view;
    const line = state.doc.lineAt(state.selection.main.head);
    // A word is not wrong while the author is choosing its ending from the list.
    const found = fieldErrorsIn(state.doc).filter(
      ({ from }) => !isCompleting(state) || from < line.from || from > line.to,
    );
    view.dispatch({ effects: checked.of(found) });
  }
  let timer = setTimeout(check);
  return {
    update({ docChanged, startState, state }) {
      if (!docChanged && isCompleting(startState) === isCompleting(state)) return;
      clearTimeout(timer);
      timer = setTimeout(check, TYPING_PAUSE_MS);
    },
    destroy: () => clearTimeout(timer),
  };
});

/**
 * Announces the first error. Sighted readers have it below its line. The panel is there even without errors, because screen readers announce
 * only changes of a region that they know.
 */
const firstMessage = showPanel.of(() => {
  const dom = document.createElement('div');
  dom.className = 'ed-field-errors visually-hidden';
  dom.ariaLive = 'polite';
  let shown = '';
  return {
    dom,
    update({ state }) {
      const [first = '', ...others] = state.field(errors).messages;
      const text = others.length > 0 ? `${first} (${others.length} more underlined)` : first;
      if (text !== shown) dom.textContent = text;
      shown = text;
    },
  };
});

export const fieldErrors: Extension = [errors, checker, firstMessage];
