// What the comments in a preset's file say. The comment at its top has a one-line summary, and then the notes in paragraphs. The comment
// after each setting says where its value was found.

import type { SystemPreset } from './system-presets.ts';

export interface SystemNotes {
  /** Where the value of each setting was found, in the order of the settings. */
  readonly sources: readonly string[];
  /** Whether the preset was compared with the real system, and which values are fitted. */
  readonly summary: string;
  /** Paragraphs: what was compared, how the system works, what is not modelled, and how long a failover takes. */
  readonly notes: readonly string[];
}

const TEXTS: Readonly<Record<string, string>> = import.meta.glob('../../../scenarios/systems/*.raft', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const comments = (part: string, place: RegExp): string[] =>
  Array.from(part.matchAll(place), ([, words = '']) => words);

export function systemNotes({ id }: Pick<SystemPreset, 'id'>): SystemNotes {
  const text = TEXTS[`../../../scenarios/systems/${id}.raft`] ?? '';
  const [summary = '', ...notes] = text.split(/^#$/m).map((part) => comments(part, /^# (.+)$/gm).join(' '));
  return { sources: comments(text, /^[^#\n]+# (.+)$/gm), summary, notes };
}
