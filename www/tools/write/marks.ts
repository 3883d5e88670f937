// Marks in the program: the lines that ran, the line with an error, and notes below lines.

import {
  type EditorState,
  type Extension,
  type Line,
  type Range,
  RangeSet,
  StateEffect,
  StateField,
  type Text,
} from '@codemirror/state';
import {
  Decoration,
  type DecorationSet,
  EditorView,
  GutterMarker,
  gutterLineClass,
  WidgetType,
} from '@codemirror/view';

/** A piece of a sentence: as it is, as code, or with emphasis. */
export type Piece = string | { readonly code: string } | { readonly strong: string };

/** A note below a line. */
export interface Note {
  readonly line: number;
  readonly kind: 'got' | 'changed' | 'harm' | 'sent' | 'error' | 'printed';
  readonly pieces: readonly Piece[];
}

/** What to mark. Lines count from 1. */
export interface CodeMarks {
  /** The lines that ran. */
  readonly ran: readonly number[];
  /** The lines that did harm, or that have an error. */
  readonly wrong: readonly number[];
  readonly notes: readonly Note[];
}

export const NO_MARKS: CodeMarks = { ran: [], wrong: [], notes: [] };

const RAN = Decoration.line({ class: 'own-ran' });
const WRONG = Decoration.line({ class: 'own-wrong' });

class LineNumberMark extends GutterMarker {
  override readonly elementClass: string;

  constructor(name: string) {
    super();
    this.elementClass = name;
  }
}
const NUMBER_MARKS = new Map([RAN, WRONG].map((mark) => [mark, new LineNumberMark(String(mark.spec.class))]));

class NoteWidget extends WidgetType {
  readonly #note: Note;

  constructor(note: Note) {
    super();
    this.#note = note;
  }

  override eq(other: NoteWidget): boolean {
    return JSON.stringify(this.#note) === JSON.stringify(other.#note);
  }

  override toDOM(): HTMLElement {
    const note = document.createElement('div');
    note.className = `own-note ${this.#note.kind}`;
    const words = document.createElement('span');
    words.append(...this.#note.pieces.map(element));
    note.append(words);
    return note;
  }
}

function element(piece: Piece): Node {
  if (typeof piece === 'string') return document.createTextNode(piece);
  const isCode = 'code' in piece;
  const made = document.createElement(isCode ? 'code' : 'b');
  made.textContent = isCode ? piece.code : piece.strong;
  return made;
}

const setMarks = StateEffect.define<DecorationSet>();

/** The change of the editor that shows these marks instead of those before. */
export function showMarks(doc: Text, { ran, wrong, notes }: CodeMarks): StateEffect<DecorationSet> {
  const known = (line: number) => line >= 1 && line <= doc.lines;
  const lines = (numbers: readonly number[], mark: Decoration) =>
    numbers.filter(known).map((line) => mark.range(doc.line(line).from));
  const below: Range<Decoration>[] = notes
    .filter(({ line }) => known(line))
    .map((note) =>
      Decoration.widget({ widget: new NoteWidget(note), block: true, side: 1 }).range(doc.line(note.line).to),
    );
  return setMarks.of(Decoration.set([...lines(ran, RAN), ...lines(wrong, WRONG), ...below], true));
}

/** The marks move with the text while the reader types. */
const field = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (old, { changes, effects }) =>
    effects.reduce((marks, effect) => (effect.is(setMarks) ? effect.value : marks), old.map(changes)),
  provide: (marks) => EditorView.decorations.from(marks),
});

/** The first line that is marked as wrong. */
export function wrongLineOf(state: EditorState): Line | null {
  for (const marks = state.field(field).iter(); marks.value !== null; marks.next())
    if (marks.value === WRONG) return state.doc.lineAt(marks.from);
  return null;
}

/** Scrolls a line to the middle, so that the lines that led to it are in view too. */
export const centered = ({ to }: Line): StateEffect<unknown> =>
  EditorView.scrollIntoView(to, { y: 'center' });

/** Marks lines and their numbers. */
export const markings: Extension = [
  field,
  gutterLineClass.compute([field], (state) => {
    const found: Range<GutterMarker>[] = [];
    state.field(field).between(0, state.doc.length, (from, _, mark) => {
      const number = NUMBER_MARKS.get(mark);
      if (number) found.push(number.range(from));
    });
    return RangeSet.of(found);
  }),
];
