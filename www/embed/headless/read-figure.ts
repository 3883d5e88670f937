// Tells the command line what a figure's text or link asks for. Most fields stay text, and come back unchanged in the request to draw.

import type { Ui } from '../../diagrams/types.ts';
import type { Theme } from '../../features/figures/export/request.ts';
import { fieldWarnings } from '../../features/figures/state/field-warnings.ts';
import { EXPORTED_VIEWS } from '../../features/share/export/picture.ts';
import type { Scenario } from '../../generated/engine.ts';
import { unescaped } from '../../run/scenario/link-escapes.ts';
import { asFigureText } from '../../stage/scene/edit-figure-text.ts';
import { fieldEntries } from '../../stage/scene/field-entries.ts';
import { FIELDS, type Field } from '../../stage/scene/fields.ts';
import { type FieldLineError, readFigureText } from '../../stage/scene/figure-text.ts';
import { AT_END, FLAG } from '../../stage/scene/formats.ts';
import { ALL_FIELDS, readScene, type SceneText } from '../../stage/scene/scene.ts';
import { invalidField } from '../../stage/state/problems.ts';

/** `Figure` in raft-cli/src/picture/figure_text.rs. */
interface Figure {
  readonly kind: 'figure' | 'scenario' | 'code';
  /** With the fields of a link as lines. */
  readonly text: string;
  readonly lines: readonly string[];
  readonly errors: readonly FieldLineError[];
  readonly fields: readonly StatedField[];
  readonly view: string;
  readonly theme: Theme | null;
  readonly atUs: number | null;
  readonly isAtEnd: boolean;
  readonly clip: Ui['window'] | null;
  readonly zoom: Ui['window'] | null;
}

interface StatedField {
  readonly name: string;
  readonly value: string;
  /** The name and the value in a link. */
  readonly note: readonly [string, string];
  readonly line: number;
  /** How a message about this field begins. */
  readonly complaint: string;
}

/** A link with one of these fields is that of a figure. */
const FIGURE_MARKS = [FIELDS.common.pictures, FIELDS.figureMode.isOn, ...Object.values(FIELDS.figure)].filter(
  (field) => field !== FIELDS.figure.lang,
);

/** Takes and returns JSON: `{ text, notes }`, and a {@link Figure}. */
export function readFigure(request: string): string {
  const given: { text: string; notes: [string, string][] } = JSON.parse(request);
  const linked = linkedFields(new Map(given.notes));
  // Any other link has the state of a page, which has never changed a picture.
  const isFigure = FIGURE_MARKS.some(({ name }) => linked.has(name)) || readFigureText(given.text).isFigure;
  return JSON.stringify(figureOf(isFigure ? asFigureText(given.text, linked) : given.text));
}

/** Takes and returns JSON. `flags` are the fields that override the text. */
export function checkFigure(request: string): string {
  const given: { text: string; scenario: Scenario; flags: Record<string, string> } = JSON.parse(request);
  return JSON.stringify(fieldWarnings(given.text, given.scenario, new Map(Object.entries(given.flags))));
}

function figureOf(text: string): Figure {
  const { fields, errors, isFigure } = readFigureText(text);
  const lines: string[] = [];
  const lineNumbers = new Map<string, number>();
  const all = text.split('\n').map((line) => line.trim());
  for (const { field, line, below } of fieldEntries(all)) {
    if (!field) continue;
    lines.push(...all.slice(line - 1, line + below.length));
    lineNumbers.set(field.name, line);
  }
  const stated: StatedField[] = [];
  for (const field of ALL_FIELDS) {
    const { name, inFragment = name, format } = field;
    const value = fields.get(name);
    if (value === undefined) continue;
    const note = [inFragment, format === FLAG ? String(Number(FLAG.read(value))) : value] as const;
    stated.push({ name, value, note, line: lineNumbers.get(name) ?? 1, complaint: invalidField(field) });
  }
  const { view, theme, atUs = null, clip = null, window: zoom = null } = readScene(fields).stated;
  return {
    kind: isFigure ? 'figure' : lines.length > 0 ? 'code' : 'scenario',
    text,
    lines,
    errors: [...errors, ...otherModes(stated)],
    fields: stated,
    view: view && Object.hasOwn(EXPORTED_VIEWS, view) ? view : 'stage',
    theme: theme === 'page' ? 'both' : (theme ?? null),
    atUs: atUs === AT_END ? null : atUs,
    isAtEnd: atUs === AT_END,
    clip,
    zoom,
  };
}

/** These fields replace the scenario, so a picture of it would be the wrong one. */
function otherModes(stated: readonly StatedField[]): FieldLineError[] {
  return stated
    .filter(({ name }) => name === FIELDS.lesson.name.name || name === FIELDS.logs.logs.name)
    .map(({ name, line }) => ({
      line,
      message: `“${name}” needs a browser. It cannot be drawn as a picture.`,
    }));
}

function linkedFields(notes: ReadonlyMap<string, string>): SceneText {
  const { common, figureMode, figure, play, puzzle } = FIELDS;
  const rows: Field<unknown>[] = [common, figureMode, figure, play, puzzle].flatMap(Object.values);
  const fields = new Map<string, string>();
  for (const { name, inFragment = name, only } of rows) {
    const note = notes.get(inFragment);
    if (note !== undefined && only !== 'workbench') fields.set(name, unescaped(note).trim());
  }
  const stop = notes.get('seen');
  if (stop !== undefined && !notes.has('changes')) fields.set('at', stop);
  if (fields.get('view') === 'stage') fields.delete('view'); // the default of a figure
  return fields;
}
