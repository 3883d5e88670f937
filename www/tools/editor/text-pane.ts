// The text, which is the editor's only state. Typing and clicks are both transactions of CodeMirror, so they share its undo history.

import {
  history,
  historyField,
  historyKeymap,
  isolateHistory,
  redo,
  redoDepth,
  standardKeymap,
  undo,
  undoDepth,
} from '@codemirror/commands';
import {
  Annotation,
  type ChangeSpec,
  EditorState,
  type Extension,
  type SelectionRange,
  Transaction,
  type TransactionSpec,
} from '@codemirror/state';
import {
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  keymap,
  lineNumbers,
  placeholder,
  type ViewUpdate,
} from '@codemirror/view';
import { changesOf, FORMAT_KEY, markErrors, replaceTypedSelection } from '../../app/text-editor/commands.ts';
import { completion } from '../../app/text-editor/completion.ts';
import { highlighting } from '../../app/text-editor/decorations.ts';
import { diffLines } from '../../app/text-editor/diff.ts';
import type { StepRow } from '../../app/text-editor/folded-rows.ts';
import type { ScenarioContext } from '../../app/text-editor/grammar.ts';
import { withoutFences } from '../../app/text-editor/line-edits.ts';
import { lineOffers, showOffers } from '../../app/text-editor/line-offers.ts';
import {
  type LineResult,
  type LineResults,
  lineResults,
  resultAtCursor,
  showLineResults,
} from '../../app/text-editor/line-results.ts';
import { markNewLines, newLines } from '../../app/text-editor/new-lines.ts';
import { offsetOf } from '../../app/text-editor/position.ts';
import { redoKey } from '../../app/text-editor/redo-key.ts';
import {
  markRow,
  showRows,
  type UnfoldingListener,
  unfoldedLines,
  unfolding,
} from '../../app/text-editor/unfolding.ts';
import type { ParseErrorFrame } from '../../generated/engine.ts';

/** `replaced`: the author has selected the whole text, and deleted it, or typed or pasted over it. */
export type TextChange = 'edited' | 'replaced' | 'opened' | 'undoOrRedo';

interface TextListener {
  edited(isTyped: boolean, change: TextChange): void;
  /** The author has put the cursor on a line. */
  lineChosen(): void;
  /** The author has finished typing, so there is no need to wait for a pause. */
  finished(): void;
  context(): ScenarioContext;
}

/** Marks a move of the cursor that only follows the playhead. */
const following = Annotation.define<boolean>();
/** Marks the change to another text. */
const opening = Annotation.define<boolean>();

const STORED_FIELDS = { history: historyField };

const lineOf = ({ doc, selection }: EditorState): number => doc.lineAt(selection.main.head).number;

function changeOf(transaction: Transaction): TextChange {
  const is = (event: string) => transaction.isUserEvent(event);
  if (transaction.annotation(opening)) return 'opened';
  if (is('undo') || is('redo')) return 'undoOrRedo';
  const { doc, selection } = transaction.startState;
  const { from, to } = selection.main;
  // A selection with the mouse easily misses a blank line at either end.
  const isAllSelected = from < to && (doc.sliceString(0, from) + doc.sliceString(to)).trim() === '';
  const replacesSelection = is('delete') || (is('input') && !is('input.format') && !is('input.drop'));
  return isAllSelected && replacesSelection && !transaction.newDoc.eq(doc) ? 'replaced' : 'edited';
}

/** On a phone the text is below the picture. Following *Next* or a click there must not scroll the page away from the picture. */
function scrollOnlyText(view: EditorView, { head }: SelectionRange): boolean {
  if (view.hasFocus) return false;
  const { scrollDOM, documentPadding, defaultLineHeight: margin } = view;
  const { top, bottom } = view.lineBlockAt(head);
  const least = documentPadding.top + bottom + margin - scrollDOM.clientHeight;
  scrollDOM.scrollTop = Math.min(Math.max(scrollDOM.scrollTop, least), top - margin);
  return true;
}

export class TextPane {
  stepListener: UnfoldingListener | null = null;
  readonly #view: EditorView;
  readonly #listener: TextListener;

  constructor(root: ShadowRoot, listener: TextListener) {
    this.#listener = listener;
    this.#view = new EditorView({ root, extensions: EditorView.editable.of(false) });
  }

  get element(): HTMLElement {
    return this.#view.dom;
  }

  get text(): string {
    return this.#view.state.doc.toString();
  }

  /** The cursor's line, from 1. */
  get line(): number {
    return lineOf(this.#view.state);
  }

  /** Whether what is pasted now would be alone on its line. */
  get pastesWholeLine(): boolean {
    const { doc, selection } = this.#view.state;
    const { from, to } = selection.main;
    return (
      (doc.sliceString(doc.lineAt(from).from, from) + doc.sliceString(to, doc.lineAt(to).to)).trim() === ''
    );
  }

  get result(): LineResult | undefined {
    return resultAtCursor(this.#view.state);
  }

  /** The rows of each unfolded line; `null` while it waits for them. */
  get unfolded(): ReadonlyMap<number, readonly StepRow[] | null> {
    return unfoldedLines(this.#view.state);
  }

  /** Whether an input method is in the middle of a word. */
  get isComposing(): boolean {
    return this.#view.composing;
  }

  get undoDepth(): number {
    return undoDepth(this.#view.state);
  }

  get canUndo(): boolean {
    return this.undoDepth > 0;
  }

  get canRedo(): boolean {
    return redoDepth(this.#view.state) > 0;
  }

  readonly undo = (): void => void undo(this.#view);
  readonly redo = (): void => void redo(this.#view);

  focus(): void {
    this.#view.focus();
  }

  /** Starts with a text. Returns whether it gets the undo history of `stored`, which must be `toJSON` of the same text. */
  open(text: string, stored: unknown): boolean {
    const config = { doc: text, extensions: this.#extensions() };
    let restored: EditorState | undefined;
    try {
      if ((stored as { doc?: unknown } | null)?.doc === text)
        restored = EditorState.fromJSON(stored, config, STORED_FIELDS);
    } catch {
      // Another version of CodeMirror has stored it.
    }
    this.#view.setState(restored ?? EditorState.create(config));
    return restored !== undefined;
  }

  /**
   * Goes on with another text. That is a step of the undo history even if the texts are equal, because their drafts differ. Returns false
   * if both are empty, so that there can be no step.
   */
  switchTo(text: string): boolean {
    const { length } = this.#view.state.doc;
    if (length === 0 && text === '') return false;
    const changes = this.#changesTo(text);
    if (changes.length === 0) changes.push({ from: 0, to: length, insert: text });
    this.#edit({ changes, annotations: opening.of(true) });
    return true;
  }

  toJSON(): unknown {
    return this.#view.state.toJSON(STORED_FIELDS);
  }

  destroy(): void {
    this.#view.destroy();
  }

  /** Changes only the lines that differ, so the cursor stays on its own, unless `line` names another. */
  replace(text: string, line?: number): void {
    const changes = this.#changesTo(text);
    const cursor = line && { selection: { anchor: offsetOf(text, line, Infinity) }, scrollIntoView: true };
    if (changes.length > 0) this.#edit({ changes, ...cursor });
  }

  /** Adds a line after another one, or after 0 at the top, and puts the cursor on it. */
  insertLine(after: number, text: string): void {
    const { doc } = this.#view.state;
    const isFirst = after === 0 || doc.length === 0;
    const from = isFirst ? 0 : doc.line(after).to;
    this.#edit({
      changes: { from, insert: isFirst ? `${text}\n` : `\n${text}` },
      selection: { anchor: from + text.length + (isFirst ? 0 : 1) },
      scrollIntoView: true,
    });
  }

  /** Inserts text, and puts the cursor at the end of the line in which that text ends. */
  insertAt(from: number, insert: string): void {
    const anchor = this.#view.state.doc.lineAt(from).to + insert.length;
    this.#edit({ changes: { from, insert }, selection: { anchor }, scrollIntoView: true });
  }

  changeLine(line: number, change: (text: string) => string): void {
    const { from, to, text } = this.#view.state.doc.line(line);
    const insert = change(text);
    this.#edit({
      changes: { from, to, insert },
      selection: { anchor: from + insert.length },
      scrollIntoView: true,
    });
  }

  removeLine(line: number): void {
    const { doc } = this.#view.state;
    const { from, to } = doc.line(line);
    const changes = from > 0 ? { from: from - 1, to } : { from, to: Math.min(to + 1, doc.length) };
    this.#edit({ changes, selection: { anchor: changes.from }, scrollIntoView: true });
  }

  /** Puts the cursor at the end of a line, without telling the listener. */
  mark(line: number): void {
    const { doc } = this.#view.state;
    const anchor = doc.line(Math.min(line, doc.lines)).to;
    this.#view.dispatch({
      selection: { anchor },
      effects: EditorView.scrollIntoView(anchor, { yMargin: 30 }),
      annotations: [following.of(true), Transaction.addToHistory.of(false)],
    });
  }

  showNewLines(lines: readonly number[]): void {
    this.#view.dispatch({ effects: markNewLines.of(lines) });
  }

  /** Highlights a row, and puts the cursor on its line. It neither scrolls nor tells the listener. */
  markRow(row: StepRow | null, line = this.line): void {
    this.#view.dispatch({
      ...(line !== this.line && { selection: { anchor: this.#view.state.doc.line(line).to } }),
      effects: markRow.of(row),
      annotations: [following.of(true), Transaction.addToHistory.of(false)],
    });
  }

  showRows(line: number, rows: readonly StepRow[]): void {
    showRows(this.#view, line, rows);
  }

  showResults(results: LineResults): void {
    const { state } = this.#view;
    this.#view.dispatch({
      effects: [...showLineResults(state.doc, results, false), showOffers.of(results), markErrors(state, [])],
    });
  }

  showErrors(results: LineResults, errors: readonly ParseErrorFrame[]): void {
    const { state } = this.#view;
    this.#view.dispatch({
      effects: [...showLineResults(state.doc, results, true), markErrors(state, errors)],
    });
  }

  #changesTo(text: string): ChangeSpec[] {
    const { doc } = this.#view.state;
    return changesOf(doc, diffLines(doc.toJSON(), text.split(/\r\n?|\n/)));
  }

  /** Each click is one step of the undo history. */
  #edit(spec: TransactionSpec): void {
    this.#view.dispatch(spec, { annotations: isolateHistory.of('full') });
  }

  #extensions(): Extension {
    const listener = this.#listener;
    const goToLine = () => {
      listener.finished();
      listener.lineChosen();
      return true;
    };
    const leave = ({ contentDOM }: EditorView) => {
      contentDOM.blur();
      return true;
    };
    return [
      lineNumbers(),
      highlightActiveLine(),
      highlightActiveLineGutter(),
      placeholder('Write one step per line, such as “leader S1”.'),
      EditorView.lineWrapping,
      EditorView.scrollHandler.of(scrollOnlyText),
      EditorView.contentAttributes.of({ 'aria-label': 'The figure’s text', tabindex: '0' }),
      EditorView.clipboardInputFilter.of(withoutFences),
      // Undo takes back one line at a time, however fast they were typed.
      history({
        minDepth: 1000,
        joinToEvent: ({ startState, newDoc }, isAdjacent) =>
          isAdjacent && startState.doc.lines === newDoc.lines,
      }),
      redoKey,
      completion(listener.context),
      keymap.of([
        { key: 'Mod-Enter', run: goToLine },
        FORMAT_KEY,
        { key: 'Escape', run: leave },
        ...historyKeymap,
        ...standardKeymap,
      ]),
      highlighting,
      newLines,
      lineOffers,
      lineResults,
      unfolding({
        toggled: () => this.stepListener?.toggled(),
        rowChosen: (...choice) => this.stepListener?.rowChosen(...choice),
      }),
      EditorView.domEventHandlers({ beforeinput: replaceTypedSelection, blur: () => listener.finished() }),
      EditorView.updateListener.of((update) => this.#updated(update)),
    ];
  }

  #updated({ docChanged, startState, state, transactions }: ViewUpdate): void {
    const has = (event: string) => transactions.some((one) => one.isUserEvent(event));
    if (transactions.some((one) => one.annotation(following))) return;
    const edit = transactions.find((one) => one.docChanged);
    if (edit) this.#listener.edited(has('input') || has('delete'), changeOf(edit));
    const isPlaced = docChanged && transactions.some(({ selection }) => selection);
    const hasMoved = !docChanged && lineOf(state) !== lineOf(startState);
    if (isPlaced || hasMoved || has('select.pointer') || has('delete')) this.#listener.lineChosen();
  }
}
