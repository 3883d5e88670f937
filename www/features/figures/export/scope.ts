// An SVG that is inlined in a page shares its classes and ids with that page, and with every other SVG there. So each name is a hash of what
// it stands for: two files use the same name only for the same thing, and a picture always gives the same file.

import { hashOf } from '../../../run/scenario/hash.ts';

/** Stands for the name of the document until that is known. No XML text can contain this character. */
export const SCOPE = '\0';

/** A name for a class or an id. */
export const hashedName = (content: string): string => `r${hashOf(content).toString(36).padStart(7, '0')}`;

/** What an SVG would inherit from the text around it, with the values that it has as a file. */
const INHERITED =
  'direction:ltr;writing-mode:horizontal-tb;font-style:normal;font-variant:normal;font-weight:400;font-stretch:normal;letter-spacing:normal;word-spacing:normal;text-transform:none;text-shadow:none;fill:#000000;stroke:none;stroke-width:1px';

/** Undoes a page's inherited styles, and rules such as `path { stroke: blue }`. The document's classes must follow, so that they win. */
export const RESET = `.${SCOPE}{${INHERITED}}.${SCOPE} *{direction:inherit;font:inherit;fill:inherit;stroke:inherit}`;

/** What precedes an id, or a reference to one. An author's text cannot match, because its quotes are escaped. */
const BEFORE_ID = / id="| href="#|="url\(#/g;

/** Makes the ids of a document its own. */
export const scoped = (document: string): string =>
  document.replace(BEFORE_ID, `$&${SCOPE}-`).replaceAll(SCOPE, hashedName(document));
