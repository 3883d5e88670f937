// Highlights, completes and explains the `#| field: value` lines of a figure. The names and values come from the table in stage/scene/fields.ts.

import { outlineOf } from '../../base/engine/outline.ts';
import { isPictureName, layersOf, PICTURE_NAMES, wordsOf } from '../../diagrams/show.ts';
import { FIELD_HELP } from '../../generated/field-help.ts';
import { SETTINGS } from '../../run/scenario/language.ts';
import { type ServerNames, serverId } from '../../run/scenario/server-names.ts';
import { systemNotes } from '../../run/scenario/system-notes.ts';
import { systemPresets } from '../../run/scenario/system-presets.ts';
import { fieldLineOf } from '../../stage/scene/field-entries.ts';
import { FIELDS, type Field } from '../../stage/scene/fields.ts';
import { LIST_FIELDS } from '../../stage/scene/figure-text.ts';
import { FLAG } from '../../stage/scene/formats.ts';
import { completionsAt, type ScenarioContext, type WordHelp } from './grammar.ts';
import { puzzleWords } from './puzzle-words.ts';

/** The start of a line up to its value. Unlike the parser, it also matches what is still being typed. */
const START = /^(?<mark>\s*#[|｜]\s*)(?<name>[\w-]*)(?<colon>\s*[:：]\s*)?/;

/** Fields that a link sets to restore what its user was doing. They work in a text too, but an author does not look for them. */
const UNLISTED: readonly Field<unknown>[] = [
  FIELDS.common.sinceUs,
  FIELDS.common.dismissedViolation,
  FIELDS.common.overlay,
  FIELDS.puzzle.claim,
  FIELDS.puzzle.isHelped,
  FIELDS.puzzle.heading,
  FIELDS.puzzle.student,
  FIELDS.puzzle.mark,
];
const OFFERED = [FIELDS.figure, FIELDS.puzzle, FIELDS.common, FIELDS.figureMode, { read: FIELDS.play.read }]
  .flatMap((section): Field<unknown>[] => Object.values(section))
  .filter((field) => field.only !== 'workbench' && !UNLISTED.includes(field))
  .sort((a, b) => Number(b === FIELDS.common.pictures) - Number(a === FIELDS.common.pictures));

const EXPERIMENTS = Object.keys(import.meta.glob('../../../scenarios/experiments/*.raft')).map((path) =>
  path.replace(/.*\/|\.raft$/g, ''),
);

const PRESET = {
  label: 'preset',
  detail: 'SYSTEM',
  description: 'Takes the settings of a real system.',
  apply: 'preset ',
};
const RESEED = { label: 'reseed', detail: '', description: 'Runs the scenario again with the next seed.' };

export interface FieldCompletions {
  /** Where in the line the word begins. */
  readonly from: number;
  /** `apply` is what to insert, if that is more than the label. */
  readonly options: readonly (WordHelp & { readonly apply?: string })[];
  /** Whether the line is incomplete without one of them. */
  readonly isRequired: boolean;
}

export const isFieldLine = (line: string): boolean => START.test(line);

/** Where a line's name and its value begin. */
export function placesIn(line: string): { name: number; afterName: number; value: number } {
  const { mark = '', name = '', colon = '' } = START.exec(line)?.groups ?? {};
  const afterName = mark.length + name.length;
  return { name: mark.length, afterName, value: afterName + colon.length };
}

/** The parts of a line that sets a field, each with its class. `null` for any other line, also if it is a comment that begins with `#|`. */
export function fieldParts(line: string): [from: number, to: number, kind: string][] | null {
  if (!fieldLineOf(line)?.field) return null;
  const { name, afterName, value } = placesIn(line);
  const parts: [number, number, string][] = [
    [0, name, 'comment'],
    [name, afterName, 'field'],
    [afterName, value, 'comment'],
  ];
  return parts.filter(([from, to]) => from < to);
}

export function fieldHelp(line: string): WordHelp | null {
  const field = fieldLineOf(line)?.field;
  return field ? helpOf(field) : null;
}

const helpOf = ({ name, format }: Field<unknown>): WordHelp => ({
  label: name,
  detail: format === FLAG ? 'true, false' : (format.choices?.map(format.write).join(', ') ?? ''),
  description: FIELD_HELP[name] ?? '',
});

/** `typed` is the line up to the cursor, and `rest` what follows. `text` is the whole scenario. */
export function fieldCompletions(
  typed: string,
  rest: string,
  text: string,
  context: ScenarioContext,
): FieldCompletions | null {
  const { name, afterName, value } = placesIn(typed);
  if (afterName === typed.length) {
    const stated = text.split('\n').filter((line) => line !== typed + rest);
    const taken = new Set(stated.map((line) => fieldLineOf(line)?.name));
    const [before, after] = [
      /\s/.test(typed[name - 1] ?? '') ? '' : ' ',
      /^[\w-]*\s*[:：]/.test(rest) ? '' : ': ',
    ];
    const options = OFFERED.filter((field) => LIST_FIELDS.includes(field.name) || !taken.has(field.name)).map(
      (field) => ({ ...helpOf(field), apply: before + field.name + after }),
    );
    return { from: name, options, isRequired: true };
  }
  const field = fieldLineOf(typed)?.field;
  if (!field || value === afterName) return null;
  const { names } = outlineOf(text);
  if (LIST_FIELDS.includes(field.name)) return commandCompletions(typed, value, context, names);
  const from = Math.max(value, typed.search(/[^\s,，、;；]*$/));
  const earlier = wordsOf(typed.slice(value, from));
  const { description } = helpOf(field);
  const ofPuzzle = puzzleWords(field, typed.slice(value, from), context, names);
  const options = (ofPuzzle?.options ?? valuesOf(field, earlier, context, names)).map((option) => ({
    detail: '',
    description,
    ...option,
  }));
  return { from, options, isRequired: ofPuzzle?.isRequired ?? earlier.length === 0 };
}

/** The words that can follow the `earlier` ones in a value. */
function valuesOf(
  field: Field<unknown>,
  earlier: readonly string[],
  context: ScenarioContext,
  names: ServerNames,
): { label: string; detail?: string; description?: string }[] {
  const { format } = field;
  const plain = (words: readonly string[]) => words.map((label) => ({ label }));
  const servers = Array.from({ length: context.servers }, (_, n) => names[n] ?? `S${n + 1}`);
  const clients = Array.from({ length: context.clients }, (_, n) => `C${n + 1}`);
  if (field === FIELDS.common.pictures) return showWords(earlier);
  if (field === FIELDS.figure.hide) {
    const hidden = earlier.map((word) => serverId(word, names));
    const all = new Set([...(format.words ?? []), ...servers, ...clients]);
    return plain([...all].filter((word) => !hidden.includes(serverId(word, names))));
  }
  if (field === FIELDS.figure.slider && isOfServer(earlier.at(-1))) return plain(servers);
  if (format.words) return plain(format.words.filter((word) => !earlier.includes(word)));
  if (earlier.length > 0) return [];
  if (format === FLAG) return plain(['true', 'false']);
  if (format.choices) return plain(format.choices.map(format.write));
  if (field === FIELDS.figure.chart) return plain(EXPERIMENTS);
  if (field === FIELDS.figure.lang) return plain(['en', 'zh']);
  if (field === FIELDS.figure.follow) return plain(clients);
  if (field === FIELDS.common.selection) return plain([...servers, ...clients]);
  if (field !== FIELDS.figure.slider) return [];
  const numeric = SETTINGS.filter(({ kind }) => kind !== 'choice');
  return [{ label: 'servers' }, ...numeric.map(({ name, description }) => ({ label: name, description }))];
}

const isOfServer = (word: string | undefined): boolean =>
  SETTINGS.some(({ name, scope }) => name === word && scope.includes('server'));

/** The layers of the latest picture, and then the other pictures. */
function showWords(earlier: readonly string[]): { label: string; detail: string }[] {
  const picture = earlier.findLast(isPictureName);
  const chosen = picture ? earlier.slice(earlier.indexOf(picture)) : [];
  const layers = picture ? layersOf(picture).filter((layer) => !chosen.includes(layer)) : [];
  return [
    ...layers.map((label) => ({ label, detail: `layer of ${picture}` })),
    ...PICTURE_NAMES.filter((name) => !earlier.includes(name)).map((label) => ({ label, detail: 'picture' })),
  ];
}

/** After its label, a button has the commands of a scenario, without their time. */
function commandCompletions(
  typed: string,
  value: number,
  context: ScenarioContext,
  names: ServerNames,
): FieldCompletions | null {
  const commands = /^[^"]*(?:: |：)(.*)$/.exec(typed.slice(value))?.[1];
  if (commands === undefined) return null;
  const open = outlineOf(commands).statements.find(({ limit }) => limit === commands.length);
  const last = commands.slice(open?.from ?? commands.length);
  const system = /^preset\s+(\S*)$/.exec(last)?.[1];
  if (system !== undefined) {
    const options = systemPresets().map(({ id, name }) => ({
      label: id,
      detail: name,
      description: systemNotes({ id }).summary,
    }));
    return { from: typed.length - system.length, options, isRequired: true };
  }
  const header = names.length > 0 ? `servers ${names.join(' ')}\n` : '';
  const scenario = `${header}@0ms ${last}`;
  const found = completionsAt(scenario, scenario.length, context);
  if (found === null) return null;
  const options = found.words.length === 1 ? [...found.options, PRESET, RESEED] : found.options;
  // A button also takes placeholders such as LEADER, so no list opens before the first letter.
  return { from: typed.length - found.word.length, options, isRequired: false };
}
