// The snippet of a run in a scene.

import { engine } from '../../base/engine/engine.ts';
import { LinkMaker } from '../../run/scenario/links.ts';
import { playsByDefault, withDefaults } from '../../stage/scene/scene.ts';
import { type SceneLink, urlOf } from '../../stage/scene/url.ts';
import type { Snippet } from './snippets.ts';

/** The maker keeps the last fingerprint, so that an option does not run the scenario again. */
let links: LinkMaker | undefined;

export async function snippetOf(link: SceneLink, title: string, withFingerprint: boolean): Promise<Snippet> {
  links ??= new LinkMaker(await engine());
  const { controls, playing, ...others } = link.scene;
  // Only the link of a figure says which controls it has.
  const rest = { ...others, ...(controls && others.mode?.type === 'figure' && { controls }) };
  const isUsual = playing === undefined || playing === playsByDefault(withDefaults(rest));
  const url = await urlOf({ ...link, scene: isUsual ? rest : { ...rest, playing } }, links, withFingerprint);
  return {
    title,
    url,
    hasOthers: Boolean(link.run?.others?.length),
    scene: link.scene,
    text: link.run?.text,
  };
}
