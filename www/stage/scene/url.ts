// A run and its scene as a URL.
//
//   #raft+1/servers+3/view=stage/at=600ms     free play and figures: all of it follows the `#`, which no server sees
//   ?lesson=02-elections&step=3               other modes: the scene is the query, and a run follows only if it is needed

import type { LinkNotes } from '../../run/scenario/link-format.ts';
import type { LinkedRun, LinkMaker } from '../../run/scenario/links.ts';
import { FLAG } from './formats.ts';
import { withoutEnding } from './query-ending.ts';
import { ALL_FIELDS, isGuided, type SceneText, type StatedScene, writeScene } from './scene.ts';

export interface SceneLink {
  /** `null` if the scene says it all, as in a lesson. */
  readonly run: LinkedRun | null;
  readonly scene: StatedScene;
}

/** The parts of a URL after `?` and `#`. */
export interface UrlParts {
  readonly query: string;
  readonly fragment: string;
  /** How many of the run's variations did not fit. */
  readonly omitted?: number;
}

export const joinUrl = (page: string, { query, fragment }: UrlParts): string =>
  `${page}${query && `?${query}`}${fragment && `#${fragment}`}`;

/** Splits a URL. Any other text is taken as a fragment. */
export function splitUrl(link: string): UrlParts {
  const [isUrl, query = '', fragment = ''] =
    /^\s*(?:\w+:\/\/[^?#]*|(?=[?#]))(?:\?([^#]*))?(?:#(.*))?$/s.exec(link) ?? [];
  return isUrl ? { query: fragment ? query : withoutEnding(query), fragment } : { query: '', fragment: link };
}

/** `null` if the URL would be too long even without the run's other variations. The oldest of those are the first to go. */
export async function urlOf(
  { run, scene }: SceneLink,
  links: LinkMaker,
  withFingerprint: boolean,
): Promise<UrlParts | null> {
  const fields = writeScene(scene);
  const isInQuery = isGuided(scene.mode);
  const query = isInQuery ? queryOf(fields) : '';
  if (run === null) return { query, fragment: '' };
  const { others = [] } = run;
  const code = others.length > 0 ? await import('../../run/scenario/linked-variations.ts') : null;
  for (let omitted = 0; omitted <= others.length; omitted++) {
    const kept = code?.othersNote({ ...run, others: others.slice(0, others.length - omitted) });
    const fragment = await links.make(run, { ...(!isInQuery && notesOf(fields)), ...kept }, withFingerprint);
    if (fragment !== null) return { query, fragment, ...(omitted > 0 && { omitted }) };
  }
  return null;
}

/** Logs such as `112/11/down:S1,S2` stay readable. Parentheses, asterisks, an ellipsis or a last sign would end a link in Markdown. */
export function queryOf(fields: SceneText): string {
  const query = new URLSearchParams([...fields]).toString();
  const readable = query.replace(/%2F|%3A|%2C/g, decodeURIComponent).replace(/=(?=&|$)/g, '');
  return readable.replace(/\*|\.(?=\.(?![\da-z]))|[._,:]$/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`);
}

export function notesOf(fields: SceneText): LinkNotes {
  const notes: Record<string, string> = {};
  for (const { name, inFragment = name, format } of ALL_FIELDS) {
    const value = fields.get(name);
    if (value !== undefined) notes[inFragment] = value || (format === FLAG ? '1' : ' '); // a link must not end with `=`
  }
  // A reader's moves are the longest field. At the end, a cut within them costs no other field.
  const { variations, ...others } = notes;
  return { ...others, variations };
}

/** The fields in a URL's query and in the notes of its fragment. */
export function fieldsIn(query: URLSearchParams, notes: LinkNotes): Map<string, string> {
  const fields = new Map<string, string>();
  const saysFigure = notes.figure !== undefined || query.has('figure');
  // Until 0.11.0, `figure` and `story` followed the moves, so a link that is cut within these has lost both.
  const isCutStory = !saysFigure && notes.variations !== undefined;
  if (isCutStory) fields.set('figure', '').set('story', '');
  const isFigure = saysFigure || isCutStory;
  for (const { name, inFragment = name, only } of ALL_FIELDS) {
    const isTaken = ALL_FIELDS.some((other) => other.inFragment === name);
    const value = (isTaken ? undefined : notes[inFragment]) ?? query.get(name);
    if (value !== null && (isFigure || only !== 'embed')) fields.set(name, value === ' ' ? '' : value);
  }
  return fields;
}
