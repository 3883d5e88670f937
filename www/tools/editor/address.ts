// The address of the page *Editor*, which is a link to its text.

import { outlineOf } from '../../base/engine/outline.ts';
import { snippetOf } from '../../features/share/link-snippet.ts';
import { isMarkedLine } from '../../stage/scene/field-entries.ts';
import { figureLinkOf } from '../../stage/scene/figure-link.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import type { StatedScene } from '../../stage/scene/scene.ts';
import type { SceneLink } from '../../stage/scene/url.ts';

/** The author's comments. To the engine, the `#|` lines are comments too. */
export const commentsOf = (text: string): string[] =>
  outlineOf(text)
    .comments.map(({ from, to }) => text.slice(from, to))
    .filter((comment) => !isMarkedLine(comment));

/** A text without comments gets the usual link, which people can read. */
export function authorsLinkOf(text: string, history?: StatedScene['history']): SceneLink {
  const link = figureLinkOf(text, history);
  return commentsOf(text).length > 0 ? { ...link, run: { text, isVerbatim: true } } : link;
}

/** The text must be valid. One that is empty, or too long for a link, gets the page's own address. */
export async function addressOf(text: string): Promise<string> {
  if (outlineOf(text).statements.length === 0) return '?editor';
  const { run, scene } = authorsLinkOf(text);
  // Without fields, the link must not add the line `#| figure` to the text.
  const { url } = await snippetOf({ run, scene: readFigureText(text).isFigure ? scene : {} }, '', false);
  return url ? `?editor#${url.fragment}` : '?editor';
}

/** The fragment of a text that is only a link to a run: a URL, a link in Markdown, or the line of a live picture. */
export function fragmentIn(pasted: string): string | null {
  const line = pasted.trim();
  const url = /^\[.*\]\((\S+)\)$/.exec(line)?.[1] ?? line.replace(/^<(.*)>$/, '$1');
  return /^[^\s#]*(#raft(?:\+|%2)\S+)$/.exec(url)?.[1] ?? null;
}
