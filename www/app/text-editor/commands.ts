// The CodeMirror commands that *Script* and the page *Editor* share.

import type { ChangeSpec, EditorState, StateEffect, Text } from '@codemirror/state';
import type { EditorView, KeyBinding } from '@codemirror/view';
import { formatScenario } from '../../base/engine/engine.ts';
import type { ParseErrorFrame } from '../../generated/engine.ts';
import { setErrors } from './decorations.ts';
import { diffLines, type Hunk } from './diff.ts';
import { offsetOf } from './position.ts';

/** The text in its canonical spelling, with its comments. A text with errors stays as it is. */
export function formatted(text: string): string {
  try {
    return formatScenario(text);
  } catch {
    return text;
  }
}

/** The changes of whole lines, as the editor expects them. */
export const changesOf = (doc: Text, hunks: readonly Hunk[]): ChangeSpec[] =>
  hunks.map((hunk) => {
    if (commentsOut(doc, hunk)) return commentMarks(doc, hunk);
    const { from, to, lines } = hunk;
    // A change covers whole lines with the line end after them, or before them at the end of the text.
    const atEnd = to === doc.lines;
    const start = from === doc.lines ? doc.length : doc.line(from + 1).from;
    const cut = atEnd && from > 0 && lines.length === 0 ? doc.line(from).to : start;
    const end = atEnd ? doc.length : doc.line(to + 1).from;
    const insert = lines.length === 0 ? '' : lines.join('\n') + (atEnd ? '' : '\n');
    return { from: cut, to: end, insert: from === doc.lines ? `\n${insert}` : insert };
  });

/** Whether a change turns all its lines into comments, maybe after new lines. */
const commentsOut = (doc: Text, { from, to, lines }: Hunk): boolean =>
  from < to &&
  lines.length >= to - from &&
  lines.slice(from - to).every((line, n) => line === `# ${doc.line(from + n + 1).text}`);

/** Only inserts. If it replaced the lines, the editor could no longer undo the edits in them. */
function commentMarks(doc: Text, { from, to, lines }: Hunk): ChangeSpec {
  const first = [...lines.slice(0, from - to), '# '].join('\n');
  return lines
    .slice(from - to)
    .map((_, n) => ({ from: doc.line(from + n + 1).from, insert: n === 0 ? first : '# ' }));
}

/** Writes the text in its canonical spelling, as a change of the reader. */
function formatText(view: EditorView): boolean {
  const { doc } = view.state;
  const hunks = diffLines(doc.toString().split('\n'), formatted(doc.toString()).split('\n'));
  if (hunks.length > 0) view.dispatch({ changes: changesOf(doc, hunks), userEvent: 'input.format' });
  return true;
}

/** On macOS, Option with a letter types a character: ⇧⌥F is Ï. */
export const FORMAT_KEY: KeyBinding = { key: 'Shift-Alt-f', mac: 'Shift-Cmd-f', run: formatText };

/** Underlines the errors. For an error at the end of a line, the word before it is underlined. */
export function markErrors({ doc }: EditorState, errors: readonly ParseErrorFrame[]): StateEffect<unknown> {
  const places = errors.map(({ line, column, found }) => {
    const from = Math.min(offsetOf(doc.toString(), line, column), doc.length);
    const { from: start, to: end, text } = doc.lineAt(from);
    if (found !== '') return [from, Math.min(end, from + found.length)] as const;
    const before = /\S+\s*$/.exec(text.slice(0, from - start))?.[0].trimEnd() ?? '';
    const at = start + text.slice(0, from - start).trimEnd().length;
    return [at - before.length, at] as const;
  });
  return setErrors.of([...places].sort(([a], [b]) => a - b));
}

/**
 * Replaces the selection with the typed text. Chromium would preserve the style of the replaced text in a `style` attribute, which a strict
 * Content Security Policy forbids.
 */
export function replaceTypedSelection(event: InputEvent, view: EditorView): boolean {
  const { state, composing } = view;
  const { inputType, data } = event;
  if (inputType !== 'insertText' || !data || composing || state.selection.main.empty) return false;
  view.dispatch(state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
  return true;
}
