// The URL parameters of the pages beside the playground.

import { query } from './address.ts';
import { showNotice } from './notice.ts';

/** Returns `undefined` if the text is invalid. */
type Parser = (text: string) => unknown;

/** Parses the parameters that have a value. Invalid ones are left out, and one notice names them. */
export function readParameters<Parsers extends Record<string, Parser>>(
  parsers: Parsers,
): { [Name in keyof Parsers]?: ReturnType<Parsers[Name]> } {
  const values: [string, unknown][] = [];
  const invalid: string[] = [];
  for (const [name, parse] of Object.entries(parsers)) {
    const text = query().get(name);
    if (!text) continue;
    const value = parse(text);
    if (value === undefined) invalid.push(`“${name}=${text.slice(0, 40)}”`);
    else values.push([name, value]);
  }
  if (invalid.length > 0) {
    const close = Object.assign(document.createElement('button'), { textContent: 'Close' });
    const notice = showNotice(`Part of this link is invalid and was ignored: ${invalid.join(', ')}.`, close);
    close.addEventListener('click', () => notice.remove());
  }
  return Object.fromEntries(values) as ReturnType<typeof readParameters<Parsers>>;
}

export function integerIn(min: number, max: number): (text: string) => number | undefined {
  return (text) =>
    /^\d+$/.test(text) && Number(text) >= min && Number(text) <= max ? Number(text) : undefined;
}

/** `&name=value` for each value but `null` and `false`. The name alone stands for `true`. */
export function writeParameters(values: Readonly<Record<string, string | number | boolean | null>>): string {
  let written = '';
  for (const [name, value] of Object.entries(values)) {
    if (value === true) written += `&${name}`;
    else if (value !== null && value !== false) written += `&${name}=${encodeURIComponent(value)}`;
  }
  return written;
}
