// A figure as one text: a scenario whose `#| field: value` lines say what is shown. To the engine, these lines are comments.

import { layersOf, PICTURE_NAMES } from '../../diagrams/show.ts';
import { likelyNames, type ServerNames } from '../../run/scenario/server-names.ts';
import { type FieldEntry, fieldEntries } from './field-entries.ts';
import { FIELDS, type Field } from './fields.ts';
import { FLAG } from './formats.ts';
import type { SceneText } from './scene.ts';
import { yamlValue } from './yaml-values.ts';

export interface FieldLineError {
  /** From 1. */
  readonly line: number;
  readonly message: string;
  /** The whole line as its author probably meant it. It is valid. */
  readonly meant?: string;
}

export interface FigureText {
  /** The valid fields, by name. */
  readonly fields: SceneText;
  readonly errors: readonly FieldLineError[];
  /** Whether a line sets a field, or tries to. `#| figure: false` turns all of them back into comments. */
  readonly isFigure: boolean;
}

/** Fields with one item on each line. For any other field, the last line wins. */
export const LIST_FIELDS: readonly string[] = ['buttons', 'cases'];

const CASE_LINE = /^(?:[^#"'“「\n]*;)?[ \t]*case[ \t]*["'“「]/im;
const BOTH_CASES = 'A text cannot have both “case” lines and “#| cases:”. Write each of these as a “case”.';

export function readFigureText(text: string): FigureText {
  const fields = new Map<string, string>();
  const errors: FieldLineError[] = [];
  const entries = fieldEntries(text.split('\n'));
  const names = entries.length > 0 ? likelyNames(text) : [];
  for (const entry of entries) {
    const message = addField(fields, entry, names);
    if (!message) continue;
    const meant = meantLine(entry, names);
    // The messages about a name and a colon say what to write already.
    const hint = meant && entry.field && entry.hasColon ? ` Did you mean “${meant}”?` : '';
    errors.push({ line: entry.line, message: message + hint, ...(meant && { meant }) });
  }
  const cases = entries.find(({ name }) => name === 'cases');
  if (cases && fields.has('cases') && CASE_LINE.test(text))
    errors.push({ line: cases.line, message: BOTH_CASES });
  if (FLAG.read(fields.get('figure') ?? '') === false)
    return { fields: new Map(), errors: [], isFigure: false };
  return { fields, errors, isFigure: errors.length > 0 || entries.some(({ field }) => field) };
}

/** The fields that a text states. Any `#|` line implies `figure`. */
export function textFields(text: string): Map<string, string> {
  const { fields, isFigure } = readFigureText(text);
  return new Map(isFigure ? [...fields, ['figure', '']] : []);
}

/** Returns what is wrong with the line, if anything. */
function addField(
  fields: Map<string, string>,
  { name, field, hasColon, value, below }: FieldEntry,
  names: ServerNames,
): string | null {
  if (!field) {
    const meant = hasColon || value === '' ? nearMiss(name) : undefined;
    return meant ? `There is no field “${name}”. Did you mean “${meant}”?` : null;
  }
  const isFlag = field.format === FLAG;
  if (!hasColon && !(isFlag && value === '')) return `Expected a colon after “${name}”.`;
  let text = yamlValue(field.format, value, below, names);
  // Indented lines that do not fit may be comments. They only get a warning.
  if (text === undefined) text = yamlValue(field.format, value, [], names);
  if (text === undefined) return whatItTakes(field);
  if (text === null) {
    fields.delete(name);
    return null;
  }
  const before = LIST_FIELDS.includes(name) ? fields.get(name) : undefined;
  const whole = before === undefined ? text : `${before}\n${text}`;
  if (field.format.read(whole, names) === undefined) return whatItTakes(field);
  fields.set(name, whole);
  return null;
}

export const whatItTakes = ({ name, format }: Field<unknown>): string =>
  `“${name}” takes ${format === FLAG ? 'true or false' : format.expected}.`;

/** The line with the typos in its name and in the words of its value corrected, if that makes it valid. */
function meantLine(entry: FieldEntry, names: ServerNames): string | undefined {
  const field = entry.field ?? authorsFields().find(({ name }) => name === nearMiss(entry.name));
  if (!field || entry.below.length > 0) return undefined;
  const { format } = field;
  const isValid = (value: string) =>
    addField(new Map(), { ...entry, name: field.name, field, hasColon: true, value }, names) === null;
  const known = [...(format.words ?? format.choices?.map(format.write) ?? [])];
  if (format === FLAG) known.push('true', 'false');
  if (field === FIELDS.common.pictures) known.push(...PICTURE_NAMES, ...PICTURE_NAMES.flatMap(layersOf));
  const corrected = entry.value.replace(/[a-z][\w-]*/gi, (word) => nearestWord(word, known) ?? word);
  const value = [entry.value, corrected].find(isValid);
  if (value === undefined || (value === '' && format !== FLAG)) return undefined;
  return `#| ${field.name}: ${value || 'true'}`;
}

function authorsFields(): Field<unknown>[] {
  const fields: Field<unknown>[] = [FIELDS.figureMode, FIELDS.figure, FIELDS.common, FIELDS.puzzle].flatMap(
    Object.values,
  );
  return fields.filter((field) => field.only !== 'workbench');
}

/** The field of a figure that a name is a typo of. `steps` is a word of its own, and no typo of `stops`. */
function nearMiss(typed: string): string | undefined {
  const names = authorsFields().map(({ name }) => name);
  return typed === 'steps' ? undefined : nearestWord(typed, names);
}

function nearestWord(typed: string, known: readonly string[]): string | undefined {
  // Any short word is one letter away from some short name, and only a long word is recognisable after two typos.
  const typos = typed.length >= 7 ? 2 : typed.length >= 3 ? 1 : 0;
  return known.includes(typed) ? typed : known.find((word) => isWithin(typos, typed.toLowerCase(), word));
}

/** Whether this many missing, extra, wrong or swapped letters turn one word into the other. */
function isWithin(typos: number, a: string, b: string): boolean {
  if (a === b) return true;
  if (a[0] === b[0]) return isWithin(typos, a.slice(1), b.slice(1));
  if (typos === 0) return false;
  const isSwap = a[0] === b[1] && a[1] === b[0];
  return (
    isWithin(typos - 1, a.slice(1), b) ||
    isWithin(typos - 1, a, b.slice(1)) ||
    isWithin(typos - 1, a.slice(isSwap ? 2 : 1), b.slice(isSwap ? 2 : 1))
  );
}

/** The errors as one message. */
export const lineErrorsText = (errors: readonly FieldLineError[]): string =>
  errors
    .slice(0, 5) // the notice must leave room for the figure
    .map(({ line, message }) => `Line ${line}: ${message}`)
    .join(' ');
