// Defines the element for other websites.

import { EmbeddedPlayground } from './element.ts';
import { PICTURES_CHANGED } from './live-links.ts';
import { followTextLink } from './text-links.ts';

/** The address of the project's website; empty if the build does not know it. */
declare const PUBLISHED_AT: string;

/** A published playground has its scripts in the folder `embed/`. A bundler gives them other addresses. */
const IN_PLAYGROUND = /^(https?:.*\/)embed\/(?:raft-playground(?:\.whole)?|markdown)\.js(?:\?|$)/;

/** `scriptUrl` is that of the script that the page has loaded. */
export function defineElement(scriptUrl: string): void {
  EmbeddedPlayground.home = IN_PLAYGROUND.exec(scriptUrl)?.[1] ?? PUBLISHED_AT;
  if (customElements.get('raft-playground') !== undefined) return;
  customElements.define('raft-playground', EmbeddedPlayground);
  document.addEventListener('click', followTextLink);
  document.addEventListener(PICTURES_CHANGED, () => {
    import('./live-pictures.ts').then((module) => module.updateLivePictures(), console.error);
  });
}
