// Writes the fragment of every link to a run. This file needs no engine, so the static page of an answer can use it too.

import { escaped } from './link-escapes.ts';

export const LINK_FORMAT = 'raft+1';
export const FINGERPRINT_DIGITS = 8;

/**
 * The `name=value` lines of a link: its checks, the fields of its scene, and the built-in scenario that it stands for (`scenario`) or
 * equals (`from`).
 */
export type LinkNotes = Readonly<Record<string, string | undefined>>;

export interface EncodedRun {
  /** The scenario's lines, each after a `/`. */
  readonly lines: string;
  readonly release: string;
  readonly fingerprint?: string | null | undefined;
  /** The length of the text in bytes. Compressed lines already contain it. */
  readonly length?: number;
}

/** The checks come first, so they survive if a program cuts off the end of the link. */
export function writeLink(
  { lines, release, fingerprint, length }: EncodedRun,
  notes: LinkNotes = {},
): string {
  const rest = written(notes);
  const checks = written({
    by: release,
    is: fingerprint?.slice(0, FINGERPRINT_DIGITS),
    length: length?.toString(),
    rest: rest === '' ? undefined : String(rest.length),
  });
  return LINK_FORMAT + checks + lines + rest;
}

function written(notes: LinkNotes): string {
  let lines = '';
  for (const [name, value] of Object.entries(notes))
    if (value !== undefined) lines += `/${name}=${escaped(value)}`;
  return lines;
}

const NOT_IN_REST = ['by', 'is', 'length', 'deflate'];

/** Whether the notes, still escaped, are as long as `rest` says. They may be longer, because people and programs append notes. */
export function hasAllNotes(notes: Iterable<readonly [name: string, value: string]>): boolean {
  let missing = 0;
  for (const [name, value] of notes) {
    if (name === 'rest') missing += Number(value);
    else if (!NOT_IN_REST.includes(name)) missing -= `/${name}=${value}`.length;
  }
  return missing <= 0;
}
