// The text of a figure as its author edits it, with undo and redo. What a reader does to the figure never changes it.

export interface FigureDocument {
  /** A valid scenario, with its `#|` lines. */
  readonly text: string;
  /** What the author has typed since, while that is not a valid scenario. */
  readonly unfinished: string | null;
  /** The page's run, in canonical form, when the text was last edited. Commands that are given later join the text. */
  readonly run: string;
  /** Earlier and undone texts. The nearest one is last. */
  readonly past: readonly string[];
  readonly future: readonly string[];
}

/** What a reload keeps. */
export type SavedFigure = Pick<FigureDocument, 'text' | 'unfinished' | 'run'>;

export type FigureEdit =
  /** `from` is the text that the editor showed. It differs from the document's if the run has changed since. */
  | { readonly type: 'figureEdited'; readonly from: string; readonly text: string; readonly run: string }
  | { readonly type: 'figureMistyped'; readonly from: string; readonly text: string; readonly run: string }
  | { readonly type: 'figureEditUndone' }
  | { readonly type: 'figureEditRedone' };

/** Bounds the memory of a long editing session. */
const MAX_UNDO_STEPS = 200;

export const documentOf = (saved: SavedFigure): FigureDocument => ({ past: [], future: [], ...saved });

export function edited(document: FigureDocument | null, edit: FigureEdit): FigureDocument | null {
  if (edit.type === 'figureEditUndone') return document && undone(document);
  if (edit.type === 'figureEditRedone') return document && redone(document);
  const { from, text, run } = edit;
  // Undo must not remove the commands that were given in between.
  const { past, future } = document?.run === run ? document : { past: [], future: [] };
  if (edit.type === 'figureMistyped') return { text: from, unfinished: text, run, past, future };
  if (text === from) return { text, unfinished: null, run, past, future };
  return { text, unfinished: null, run, past: [...past, from].slice(-MAX_UNDO_STEPS), future: [] };
}

function undone(document: FigureDocument): FigureDocument {
  const { text, unfinished, past, future } = document;
  if (unfinished !== null) return { ...document, unfinished: null };
  const earlier = past.at(-1);
  if (earlier === undefined) return document;
  return { ...document, text: earlier, past: past.slice(0, -1), future: [...future, text] };
}

function redone(document: FigureDocument): FigureDocument {
  const { text, past, future } = document;
  const later = future.at(-1);
  if (later === undefined) return document;
  return { ...document, text: later, unfinished: null, past: [...past, text], future: future.slice(0, -1) };
}
