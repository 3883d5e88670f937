// Decorates the scenario's text: colours for words, underlined errors, a highlight for lines that the page has added, and the position
// of the playhead.

import { type Extension, type Range, StateEffect, StateField, type Text } from '@codemirror/state';
import {
  Decoration,
  type DecorationSet,
  EditorView,
  GutterMarker,
  gutter,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view';
import { bodyOf } from '../../base/engine/outline.ts';
import type { Word } from '../../generated/engine.ts';
import { type CommandStatement, outlineOfDoc, timedCommands } from './doc-outline.ts';
import { fieldParts } from './field-lines.ts';

const CLASSES: Readonly<Record<Word['kind'], string | null>> = {
  keyword: 'word',
  time: 'at',
  name: 'name',
  number: 'number',
  text: 'quoted',
  comment: 'comment',
  other: null,
};

type Part = [from: number, to: number, kind: string];

/** The highlighted parts of the lines between two offsets, each with its class. */
export function highlightedParts(doc: Text, start = 0, end = doc.length): Part[] {
  const { statements, comments } = outlineOfDoc(doc);
  const isShown = ({ from, to }: Pick<Word, 'from' | 'to'>) => from <= end && start <= to;
  const parts: Part[] = [];
  for (const { from, to, kind } of statements.filter(isShown).flatMap(({ words }) => words))
    if (CLASSES[kind]) parts.push([from, to, CLASSES[kind]]);
  for (const comment of comments.filter(isShown)) {
    const line = doc.lineAt(comment.from);
    const ofField = fieldParts(line.text);
    if (!ofField) parts.push([comment.from, comment.to, 'comment']);
    for (const [from, to, kind] of ofField ?? []) parts.push([line.from + from, line.from + to, kind]);
  }
  return parts.sort(([a], [b]) => a - b);
}

/** Highlights the visible lines. */
const syntaxHighlighting = ViewPlugin.fromClass(
  class {
    decorations: DecorationSet;
    constructor(view: EditorView) {
      this.decorations = highlightVisible(view);
    }
    update({ docChanged, viewportChanged, view }: ViewUpdate): void {
      if (docChanged || viewportChanged) this.decorations = highlightVisible(view);
    }
  },
  { decorations: ({ decorations }) => decorations },
);

/** Indents the continuation of a wrapped line, so that it begins after the line's time. */
const hangingIndent = (characters: number): Decoration =>
  Decoration.line({ attributes: { style: `--hang: ${Math.min(characters, MAX_INDENT)}ch` } });
const MAX_INDENT = 12;

const caseLine = Decoration.line({ class: 'ed-case' });

function highlightVisible({ viewport, state: { doc } }: EditorView): DecorationSet {
  const found: Range<Decoration>[] = [];
  for (const [from, to, kind] of highlightedParts(doc, viewport.from, viewport.to))
    found.push(Decoration.mark({ class: `ed-${kind}` }).range(from, to));
  const { statements, comments } = outlineOfDoc(doc);
  const hang = (from: number, length: number) => {
    if (length > 0 && viewport.from <= from && from <= viewport.to && doc.lineAt(from).from === from)
      found.push(hangingIndent(length).range(from));
  };
  for (const one of statements) if (one.kind === 'command') hang(one.from, bodyOf(one).from - one.from);
  for (const { kind, from } of statements)
    if (kind === 'case') found.push(caseLine.range(doc.lineAt(from).from));
  for (const { from, to } of comments) hang(from, /^#\|? +/.exec(doc.sliceString(from, to))?.[0].length ?? 0);
  return Decoration.set(found, true);
}

/** Sets the errors, as ranges of the text. An empty range marks the whole line. */
export const setErrors = StateEffect.define<readonly (readonly [number, number])[]>();
/** Highlights lines, given by their start offsets. An empty list removes the highlight. */
export const highlightLines = StateEffect.define<readonly number[]>();
/** Sets the time of the playhead, in µs. */
export const setPlayhead = StateEffect.define<number>();

const underline = Decoration.mark({ class: 'ed-wrong' });
const errorLine = Decoration.line({ class: 'ed-wrong' });
const lastLine = Decoration.line({ class: 'ed-last' });
const highlightedLine = Decoration.line({ class: 'ed-lit' });

const errorDecorations = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (old, { changes, effects }) =>
    effects.reduce(
      (decorations, effect) =>
        effect.is(setErrors)
          ? Decoration.set(
              effect.value.map(([from, to]) =>
                from < to ? underline.range(from, to) : errorLine.range(from),
              ),
              true, // sorts them: the mark of a whole line must come before an underline at its start
            )
          : decorations,
      old.map(changes),
    ),
  provide: (field) => EditorView.decorations.from(field),
});

const highlightedLines = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (old, { changes, effects }) =>
    effects.reduce(
      (decorations, effect) =>
        effect.is(highlightLines)
          ? Decoration.set(effect.value.map((from) => highlightedLine.range(from)))
          : decorations,
      old.map(changes),
    ),
  provide: (field) => EditorView.decorations.from(field),
});

/** The time of the playhead, and the start of the line with the last command that it has passed. */
interface PlayheadPosition {
  readonly atUs: number;
  readonly last: number | null;
}

const playhead = StateField.define<PlayheadPosition>({
  create: () => ({ atUs: 0, last: null }),
  update(old, { state: { doc }, docChanged, effects }) {
    const moved = effects.find((effect) => effect.is(setPlayhead));
    if (!moved && !docChanged) return old;
    const atUs = moved?.value ?? old.atUs;
    const last = timedCommands(doc)
      .filter((command) => command.atUs <= atUs)
      .reduce<CommandStatement | null>(
        (latest, one) => (latest !== null && latest.atUs > one.atUs ? latest : one),
        null,
      );
    return { atUs, last: last === null ? null : doc.lineAt(last.from).from };
  },
  provide: (field) =>
    EditorView.decorations.from(field, ({ last }) =>
      last === null ? Decoration.none : Decoration.set([lastLine.range(last)]),
    ),
});

class CommandMarker extends GutterMarker {
  override elementClass: string;
  constructor(kind: string) {
    super();
    this.elementClass = kind;
  }
  override toDOM(): Node {
    const dot = document.createElement('span');
    dot.title = 'Move the playhead to this time';
    return dot;
  }
}
/** Markers for a command that the playhead has passed, for the last such command, and for one that is still to come. */
const PASSED = new CommandMarker('ed-passed');
const LAST = new CommandMarker('ed-passed ed-last');
const COMING = new CommandMarker('ed-coming');

function firstCommandIn(doc: Text, lineStart: number): CommandStatement | undefined {
  const { number } = doc.lineAt(lineStart);
  return timedCommands(doc).find(({ line }) => line === number);
}

/** Shows next to each command whether the playhead has passed it. A click moves the playhead there. */
const playheadGutter = (goTo: (atUs: number) => void): Extension => [
  playhead,
  gutter({
    class: 'ed-passing',
    lineMarker(view, { from }) {
      const command = firstCommandIn(view.state.doc, from);
      const { atUs, last } = view.state.field(playhead);
      if (command === undefined) return null;
      return command.atUs > atUs ? COMING : from === last ? LAST : PASSED;
    },
    lineMarkerChange: ({ startState, state }) => startState.field(playhead) !== state.field(playhead),
    domEventHandlers: {
      mousedown(view, { from }) {
        const command = firstCommandIn(view.state.doc, from);
        if (command) goTo(command.atUs);
        return command !== undefined;
      },
    },
  }),
];

/** Tells screen readers that the text has errors, and which element describes them. */
const errorAttributes = EditorView.contentAttributes.of(({ state }) =>
  state.field(errorDecorations).size > 0 ? { 'aria-invalid': 'true', 'aria-describedby': 'mistake' } : null,
);

/** The decorations that need no playhead. */
export const highlighting: Extension = [
  syntaxHighlighting,
  errorDecorations,
  errorAttributes,
  highlightedLines,
  // The highlight of added lines fades out in an animation. It is removed when the animation ends.
  EditorView.domEventHandlers({
    animationend: (_, view) => view.dispatch({ effects: highlightLines.of([]) }),
  }),
];

/** All decorations. `goTo` moves the playhead. */
export const decorations = (goTo: (atUs: number) => void): Extension => [highlighting, playheadGutter(goTo)];
