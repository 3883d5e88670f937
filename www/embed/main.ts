// Entry point of the element for other websites. Importing it defines the element.

import '../engine/wasm-url.ts'; // downloads together with the element
import { EmbeddedPlayground } from './element.ts';
import { PICTURES_CHANGED } from './live-links.ts';
import { followTextLink } from './text-links.ts';

/** The address of the project's website; empty if the build does not know it. */
declare const PUBLISHED_AT: string;

// A published playground has this script in its folder `embed/`. A bundler gives the script another address.
const [, home] = /^(https?:.*\/)embed\/raft-playground(?:\.whole)?\.js(?:\?|$)/.exec(import.meta.url) ?? [];
EmbeddedPlayground.home = home ?? PUBLISHED_AT;
if (customElements.get('raft-playground') === undefined) {
  customElements.define('raft-playground', EmbeddedPlayground);
  document.addEventListener('click', followTextLink);
  document.addEventListener(PICTURES_CHANGED, () => {
    import('./live-pictures.ts').then((module) => module.updateLivePictures(), console.error);
  });
}
