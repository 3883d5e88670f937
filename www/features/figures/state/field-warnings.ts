// Warnings about the `#|` lines that are ignored, or probably not read as their author means them. Unlike errors, readers never see them.

import type { LineWarning, Scenario } from '../../../generated/engine.ts';
import {
  type FieldEntry,
  fieldEntries,
  fieldLineOf,
  isMarkedLine,
} from '../../../stage/scene/field-entries.ts';
import { LIST_FIELDS, readFigureText, textFields, whatItTakes } from '../../../stage/scene/figure-text.ts';
import { readScene, type SceneText, withDefaults } from '../../../stage/scene/scene.ts';
import { yamlValue } from '../../../stage/scene/yaml-values.ts';
import { annotationWarnings } from './annotation-warnings.ts';
import { ineffectiveFields } from './ineffective-fields.ts';

/** What Quarto, HTML and others call our fields. */
const SYNONYMS = new Map([
  ['fig-cap', 'caption'],
  ['fig-alt', 'alt'],
  ['description', 'alt'],
  ['autoplay', 'playing'],
  ['play', 'playing'],
  ['repeat', 'loop'],
  ['language', 'lang'],
  ['locale', 'lang'],
  ['click', 'server-click'],
]);

/** The statements of a scenario that look most like fields. */
const STATEMENTS = ['title', 'protocol', 'servers', 'voters', 'clients', 'region', 'begin', 'set', 'expect'];

/** In the order of their lines. `overrides` are the attributes or flags, which win over the text. */
export function fieldWarnings(
  text: string,
  scenario: Scenario,
  overrides: SceneText = new Map(),
): LineWarning[] {
  const lines = text.split('\n');
  const entries = fieldEntries(lines);
  const { errors, isFigure } = readFigureText(text);
  if (!isFigure && entries.some(({ field }) => field)) return []; // it says `figure: false`
  const own = textFields(text);
  const fields = new Map([...own, ...overrides]);
  const ineffective = ineffectiveFields(fields, scenario);
  const wrongLines = new Set(errors.map(({ line }) => line));
  const valid = entries.filter(({ line }) => !wrongLines.has(line));
  const lastLines = new Map(valid.map(({ name, line }) => [name, line]));

  function warningOf(entry: FieldEntry): string | undefined {
    const { name, field, line, value, below } = entry;
    if (!field) return unknownField(entry);
    const last = lastLines.get(name);
    if (last !== line && !LIST_FIELDS.includes(name))
      return `This line is ignored, because a later one sets “${name}” again.`;
    if (yamlValue(field.format, value, below, scenario.names) === undefined)
      return `The lines below this one are ignored. ${whatItTakes(field)}`;
    const isOverridden = overrides.has(name) && overrides.get(name) !== own.get(name);
    return isOverridden ? undefined : ineffective.get(name);
  }

  const messages = lines.map(strayLine);
  for (const { line, below } of entries) messages.fill(undefined, line - 1, line + below.length);
  for (const entry of valid) messages[entry.line - 1] = warningOf(entry);
  for (const { line, message } of annotationWarnings(
    text,
    scenario,
    withDefaults(readScene(fields, scenario.names).stated),
  ))
    messages[line - 1] ??= message;
  return messages.flatMap((message, at) => (message ? { line: at + 1, message } : []));
}

const NO_FIELD = 'This line is ignored. Write a field as “#| name: value”, and a comment with “#” alone.';

function unknownField({ name, hasColon, value }: FieldEntry): string | undefined {
  if (STATEMENTS.includes(name))
    return `“${name}” is part of the scenario, not a field. Write “${name} ${value}” without “#|”.`;
  if (!hasColon) return value.endsWith('|') ? undefined : NO_FIELD; // a table in a comment
  const meant = SYNONYMS.get(name);
  return `There is no field “${name}”, so this line is ignored.${meant ? ` Did you mean “${meant}”?` : ''}`;
}

/** The warning for a line that is not part of a field. */
function strayLine(line: string): string | undefined {
  const [, rest] = /^(?:[^"#]|"[^"]*")*#\s*[|｜](.*)/s.exec(line) ?? [];
  if (rest === undefined) return undefined;
  if (isMarkedLine(line))
    return /^[^#|]*[\p{L}\d]/u.test(rest) && !rest.trimEnd().endsWith('|') ? NO_FIELD : undefined;
  const meant = fieldLineOf(`#|${rest}`);
  if (!meant?.field || (!meant.hasColon && meant.value !== '')) return undefined;
  return `This is a comment. To set the field, write “#| ${rest.trim()}” on a line of its own.`;
}
