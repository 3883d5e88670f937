// Turns the URL of an iframe into the attributes of its element.

import { FLAG } from './formats.ts';
import { ALL_FIELDS } from './scene.ts';

/** The attributes that the URL of an iframe stands for. */
export function frameAttributes(query: URLSearchParams, fragment: string): Map<string, string> {
  const attributes = new Map<string, string>();
  for (const name of ['scenario', 'src', 'link', 'poster'])
    if (query.has(name)) attributes.set(name, query.get(name) ?? '');
  for (const { name, format } of ALL_FIELDS) {
    const value = query.get(name);
    // Like an attribute, a parameter is on whatever its value, unless that is 0 or false.
    if (value !== null && !(format === FLAG && FLAG.read(value) === false)) attributes.set(name, value);
  }
  if (fragment !== '') attributes.set('link', fragment);
  return attributes;
}
