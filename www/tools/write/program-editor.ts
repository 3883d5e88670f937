// The editor for the reader's program: CodeMirror with JavaScript, in the colours of the page.

import {
  acceptCompletion,
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  completionKeymap,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { javascriptLanguage } from '@codemirror/lang-javascript';
import {
  bracketMatching,
  codeFolding,
  foldEffect,
  foldedRanges,
  foldKeymap,
  indentOnInput,
  indentUnit,
  syntaxHighlighting,
  unfoldAll,
  unfoldEffect,
} from '@codemirror/language';
import {
  Annotation,
  type EditorState,
  type Extension,
  type StateEffect,
  type Transaction,
} from '@codemirror/state';
import { drawSelection, EditorView, highlightActiveLine, keymap, lineNumbers } from '@codemirror/view';
import { tagHighlighter, tags } from '@lezer/highlight';
import { redoKey } from '../../app/text-editor/redo-key.ts';
import { completeProgram } from './completion.ts';
import { type FoldedPart, foldLabel } from './folds.ts';
import { type CodeMarks, centered, markings, showMarks } from './marks.ts';
import { pinnedLine } from './pinned-line.ts';

/** What the page learns from the editor. */
export interface EditorListener {
  /** `isPasted`: the reader has pasted or dropped this change, and does not type at the cursor. */
  typed(text: string, isPasted: boolean): void;
  run(): void;
  /** The cursor is in another line. */
  moved(line: number): void;
}

/** The classes that the scenario editor uses too. */
const colours = tagHighlighter([
  { tag: tags.comment, class: 'ed-comment' },
  { tag: [tags.keyword, tags.bool, tags.null, tags.self], class: 'ed-word' },
  { tag: tags.number, class: 'ed-number' },
  { tag: [tags.string, tags.regexp], class: 'ed-quoted' },
  { tag: tags.function(tags.definition(tags.variableName)), class: 'ed-at' },
]);

/** Marks a change that the page made, not the reader. */
const fromPage = Annotation.define<boolean>();

export class ProgramEditor {
  readonly #view: EditorView;

  constructor(parent: HTMLElement, root: ShadowRoot, text: string, listener: EditorListener) {
    this.#view = new EditorView({ parent, root, doc: text, extensions: extensions(listener) });
  }

  get text(): string {
    return this.#view.state.doc.toString();
  }

  /** Replaces the program. The reader can undo it. */
  open(text: string): void {
    if (text === this.text) return;
    this.#view.dispatch({
      changes: { from: 0, to: this.#view.state.doc.length, insert: text },
      selection: { anchor: 0 },
      annotations: fromPage.of(true),
    });
  }

  /** Puts the cursor into the first function that has nothing to do but a comment, and focuses the editor. */
  begin(): void {
    const { text } = this;
    const empty = /^function .*\{\n(?:\s*\/\/.*\n)+/m.exec(text);
    const anchor = empty === null ? 0 : empty.index + empty[0].length - 1;
    this.#view.dispatch({ selection: { anchor } });
    this.#view.focus();
  }

  /** Hides these parts of the program, and shows all others. */
  fold(parts: readonly FoldedPart[]): void {
    unfoldAll(this.#view);
    this.#view.dispatch({ effects: parts.map((part) => foldEffect.of(part)) });
  }

  /** Shows what is hidden outside of these parts. What the reader has opened stays open. */
  unfold(parts: readonly FoldedPart[]): void {
    const effects: StateEffect<unknown>[] = [];
    foldedRanges(this.#view.state).between(0, this.#view.state.doc.length, (from, to) => {
      effects.push(unfoldEffect.of({ from, to }));
      const kept = parts.filter((part) => part.from >= from && part.to <= to);
      effects.push(...kept.map((part) => foldEffect.of(part)));
    });
    this.#view.dispatch({ effects });
  }

  /** Marks lines and shows notes below them. The line with the cursor stays where it is, because the reader may be typing there. */
  mark(marks: CodeMarks): void {
    const before = this.#cursorTop();
    this.#view.dispatch({ effects: showMarks(this.#view.state.doc, marks) });
    const after = this.#cursorTop();
    if (before !== null && after !== null) this.#view.scrollDOM.scrollTop += after - before;
  }

  /** The place of the cursor on the screen; `null` if it is out of sight or the reader is elsewhere. */
  #cursorTop(): number | null {
    const { hasFocus, state, scrollDOM } = this.#view;
    const top = hasFocus ? this.#view.coordsAtPos(state.selection.main.head)?.top : undefined;
    const { top: start, bottom: end } = scrollDOM.getBoundingClientRect();
    return top !== undefined && top >= start && top <= end ? top : null;
  }

  /** Scrolls to a line. */
  show(line: number): void {
    const { doc } = this.#view.state;
    if (line >= 1 && line <= doc.lines) this.#view.dispatch({ effects: centered(doc.line(line)) });
  }

  /** Puts the cursor into a line, and scrolls there. */
  goTo(line: number): void {
    const { doc } = this.#view.state;
    this.#view.dispatch({ selection: { anchor: doc.line(Math.min(line, doc.lines)).to } });
    this.#view.focus();
    this.show(line);
  }

  get hasFocus(): boolean {
    return this.#view.hasFocus;
  }

  destroy(): void {
    this.#view.destroy();
  }
}

const extensions = (listener: EditorListener): Extension => [
  lineNumbers(),
  history(),
  redoKey,
  drawSelection(),
  highlightActiveLine(),
  EditorView.lineWrapping,
  EditorView.contentAttributes.of({
    'aria-label': 'Your program. Press Escape, then Tab to leave the editor.',
    tabindex: '0',
    spellcheck: 'false',
    autocapitalize: 'off',
  }),
  javascriptLanguage,
  syntaxHighlighting(colours),
  indentUnit.of('  '),
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  folding,
  autocompletion({ override: [completeProgram], icons: false, defaultKeymap: false }),
  markings,
  pinnedLine,
  keymap.of([
    {
      key: 'Mod-Enter',
      run: () => {
        listener.run();
        return true;
      },
    },
    { key: 'Enter', run: openFold },
    ...closeBracketsKeymap,
    // Enter always begins a new line. Tab takes a completion.
    ...completionKeymap.filter(({ key }) => key !== 'Enter'),
    { key: 'Tab', run: acceptCompletion },
    indentWithTab, // after Escape, Tab leaves the editor
    ...foldKeymap,
    ...historyKeymap,
    ...defaultKeymap,
  ]),
  EditorView.updateListener.of(({ docChanged, selectionSet, transactions, state }) => {
    if (docChanged && !transactions.some((one) => one.annotation(fromPage)))
      listener.typed(state.doc.toString(), transactions.some(isPaste));
    if (docChanged || selectionSet) listener.moved(lineOf(state));
  }),
];

const isPaste = (change: Transaction): boolean =>
  change.isUserEvent('input.paste') || change.isUserEvent('input.drop');

const lineOf = ({ doc, selection }: EditorState): number => doc.lineAt(selection.main.head).number;

/** Shows the hidden part at the cursor. */
function openFold(view: EditorView): boolean {
  const { main } = view.state.selection;
  const effects: StateEffect<unknown>[] = [];
  if (main.empty)
    foldedRanges(view.state).between(main.head, main.head, (from, to) => {
      effects.push(unfoldEffect.of({ from, to }));
    });
  view.dispatch({ effects });
  return effects.length > 0;
}

/** A hidden part shows how long it is. */
const folding = codeFolding({
  preparePlaceholder: ({ doc }, { from, to }) => foldLabel(doc.sliceString(from, to)),
  placeholderDOM(_, onclick, label: string) {
    const button = document.createElement('button');
    button.type = 'button';
    button.className = 'own-fold';
    button.textContent = label;
    button.title = 'Show them. With the cursor here: Enter.';
    button.onclick = onclick;
    return button;
  },
});
