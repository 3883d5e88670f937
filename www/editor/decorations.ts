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
import { ALIASES } from '../generated/language.ts';
import { COMMANDS, EXPERIMENT_WORDS, HEADERS, OPERATIONS } from '../scenario/language.ts';
import { fieldParts } from './field-lines.ts';
import { parseStatements, timeOf } from './merge-edits.ts';
import { NAME, namesIn, STEP_HELP } from './step-words.ts';

const WORDS = new Set([
  ...[...HEADERS, ...EXPERIMENT_WORDS, ...OPERATIONS, ...COMMANDS].map(({ name }) => name),
  ...['raft', 'expect'],
  ...Object.keys(ALIASES),
]);

/** The highlighted parts of a line, one group per class: comments, texts, times, names, numbers, and words of the language. */
const PART =
  /(#.*)|("(?:\\.|[^"\\])*"?|“[^”]*”|「[^」]*」|(?<=^\s*title\s)[^;#]+)|(@\S*)|(?<![\w.-])([SC]\d+(?:(?:<?->|\.\.)[SC]\d+)*)(?![\w.-])|(?<![\w.-])([+-]?\d[\w.%/]*)|((?<![\w.=-])[a-z][\w-]*)/g;
/** Matches the text before the first word of a statement. Only there, `on` and `off` are commands. */
const STATEMENT_START = /(^|;|@\S+)\s*$/;
const CLASSES = ['comment', 'quoted', 'at', 'name', 'number'] as const;
const PART_DECORATIONS = new Map(
  [...CLASSES, 'word', 'field'].map((name) => [name, Decoration.mark({ class: `ed-${name}` })]),
);

/** The highlighted parts of a line, each with its class. */
export function highlightedParts(
  line: string,
  names: readonly string[] = [],
): [from: number, to: number, kind: string][] {
  const ofField = fieldParts(line);
  if (ofField) return ofField;
  const found: [number, number, string][] = [];
  const mayBeStep = !/^\s*(@|(expect|set|vary|begin)\b)/.test(line);
  for (const match of line.matchAll(PART)) {
    const isWord =
      (WORDS.has(match[0]) || (mayBeStep && Object.hasOwn(STEP_HELP, match[0]))) &&
      !(/^(on|off)$/.test(match[0]) && !STATEMENT_START.test(line.slice(0, match.index)));
    const kind = CLASSES.find((_, n) => match[n + 1] !== undefined) ?? (isWord ? 'word' : null);
    if (kind !== null) found.push([match.index, match.index + match[0].length, kind]);
  }
  for (const { 0: name, index } of line.matchAll(NAME)) {
    const isFree = !found.some(([from, to]) => from <= index && index < to);
    if (isFree && names.includes(name)) found.push([index, index + name.length, 'name']);
  }
  return found.sort(([a], [b]) => a - b);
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

function highlightVisible({ visibleRanges, state: { doc } }: EditorView): DecorationSet {
  const found: Range<Decoration>[] = [];
  const names = namesIn(doc.toString());
  for (const { from, to } of visibleRanges)
    for (let line = doc.lineAt(from); ; line = doc.line(line.number + 1)) {
      const hang = /^(?:@\S+\s+|#\|? +)/.exec(line.text)?.[0].length ?? 0;
      if (hang > 0) found.push(hangingIndent(hang).range(line.from));
      for (const [start, end, kind] of highlightedParts(line.text, names))
        found.push((PART_DECORATIONS.get(kind) as Decoration).range(line.from + start, line.from + end));
      if (line.to >= to || line.number === doc.lines) break;
    }
  return Decoration.set(found);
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

/** The time of a command and its offset in the text. */
interface TimedCommand {
  readonly atUs: number;
  readonly from: number;
}

let cached: { readonly doc: Text | null; readonly commands: readonly TimedCommand[] } = {
  doc: null,
  commands: [],
};

/** All commands with a time. The result for the latest text is kept, because every frame asks for it. */
export function timedCommands(doc: Text): readonly TimedCommand[] {
  if (cached.doc !== doc) cached = { doc, commands: parseTimedCommands(doc.toString()) };
  return cached.commands;
}

const parseTimedCommands = (text: string): TimedCommand[] =>
  parseStatements(text).flatMap((statement) => {
    const atUs = timeOf(statement.text);
    return atUs === null ? [] : [{ atUs, from: statement.from }];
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
      .reduce<TimedCommand | null>(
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

/** The time of the command or expectation in a line. A line without a time has the time of the command before it. */
export function timeAt(doc: Text, number: number): number {
  const [own] = parseStatements(doc.line(number).text.replace(/^\s*expect\b.*\bat\s+(?=\S+\s*(#|$))/, '@'));
  const at = own ? timeOf(own.text) : null;
  const before = timedCommands(doc).filter(({ from }) => from < doc.line(number).from);
  return at ?? before[before.length - 1]?.atUs ?? 0;
}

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

/** Shows next to each command whether the playhead has passed it. A click moves the playhead there. */
const playheadGutter = (goTo: (atUs: number) => void): Extension => [
  playhead,
  gutter({
    class: 'ed-passing',
    lineMarker(view, { from }) {
      const [command] = parseTimedCommands(view.state.doc.lineAt(from).text);
      const { atUs, last } = view.state.field(playhead);
      if (command === undefined) return null;
      return command.atUs > atUs ? COMING : from === last ? LAST : PASSED;
    },
    lineMarkerChange: ({ startState, state }) => startState.field(playhead) !== state.field(playhead),
    domEventHandlers: {
      mousedown(view, { from }) {
        const [command] = parseTimedCommands(view.state.doc.lineAt(from).text);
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
