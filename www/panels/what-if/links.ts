// Where *What if…?* leads outside its figure: to the story page, the editor and the stage.

import { engine } from '../../engine/engine.ts';
import { compress } from '../../scenario/link-compression.ts';
import { writeLink } from '../../scenario/link-format.ts';
import { LinkMaker } from '../../scenario/links.ts';
import { joinUrl, type SceneLink, urlOf } from '../../scene/url.ts';
import type { State } from '../../state/state.ts';
import { isOwnPage, websiteOf } from '../share/website.ts';

/** `null` if it would be too long. */
export async function linkTo(state: State, link: SceneLink): Promise<string | null> {
  const url = await urlOf(link, new LinkMaker(await engine()), true);
  return url && joinUrl(websiteOf(state), url);
}

/** Only compressed lines keep the text as it is written. */
export async function editorLink(state: State, text: string): Promise<string> {
  const run = { lines: `/${await compress(text)}`, release: (await engine()).version() };
  return `${websiteOf(state)}?editor#${writeLink(run)}`;
}

export function visit(state: State, url: string): void {
  if (isOwnPage(state)) location.assign(url);
  else window.open(url, '_blank', 'noopener');
}
