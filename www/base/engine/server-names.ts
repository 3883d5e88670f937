// Gives the servers of a scenario names.

import { outlineOf } from './outline.ts';
import { identityOf } from './scenario.ts';

/** Writes one name for each server into the line `servers`. Returns the text unchanged if the language does not accept these names. */
export function withServerNames(text: string, names: readonly (string | undefined)[]): string {
  const size = outlineOf(text).statements.find(({ subject }) => subject === 'servers');
  if (!size) return text;
  const named = `${text.slice(0, size.from)}servers ${names.join(' ')}${text.slice(size.to)}`;
  const outline = outlineOf(named);
  return outline.errors.length === 0 && identityOf(outline.names) === identityOf(names) ? named : text;
}
