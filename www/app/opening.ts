// What an element opens, by its attributes, its content and the page's URL.

import { FIRST_PICTURE_US } from '../run/explain/opening.ts';
import { DEFAULT_SCENARIO, OPENING } from '../run/scenario/catalog.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../run/scenario/fresh-run.ts';
import { isPastOpening } from '../stage/controller/memory.ts';
import { FLAG, PICTURES, TIME } from '../stage/scene/formats.ts';
import { ALL_FIELDS } from '../stage/scene/scene.ts';
import { splitUrl } from '../stage/scene/url.ts';
import { ownText } from './element-content.ts';
import { FIGURE_TEXT } from './figure-text-code.ts';
import { type KeptRun, keptRunAt, type RunNotes } from './kept-run.ts';
import type { Opening } from './link-opener.ts';

/** The fields that an element states. Its attributes win over its content. */
export function sceneAttributes(element: Element): Map<string, string> {
  const attributes = new Map(FIGURE_TEXT.value?.textFields(ownText(element)));
  for (const { name, format } of ALL_FIELDS) {
    const value = element.getAttribute(name);
    // As in HTML, a boolean attribute is on whatever its value.
    if (value !== null) attributes.set(name, format === FLAG ? '' : value);
  }
  // An invalid `show` still asks for a figure, which then explains the mistake.
  if (!PICTURES.read(attributes.get('show') ?? 'cluster') && !attributes.has('narration'))
    attributes.set('narration', 'auto');
  return attributes;
}

export function openingOf(
  element: Element,
  beforeReload?: KeptRun | null,
): Opening & { readonly notes?: RunNotes } {
  const isPage = element.hasAttribute('linked');
  const url = splitUrl(isPage ? location.href : (element.getAttribute('link') ?? ''));
  const attributes = sceneAttributes(element);
  const kept = isPage && (keptRunAt(beforeReload?.url ?? url) ?? beforeReload);
  if (kept) return { url: kept.url, attributes, notes: kept };
  const query = new URLSearchParams(url.query);
  const namesRun =
    url.fragment !== '' ||
    query.get('lesson') ||
    ['scenario', 'puzzle', 'edit', 'view'].some((name) => query.has(name));
  if (isPage && !namesRun) {
    attributes.set('view', 'stage');
    // A link's fields, such as its moment, are about the opening.
    const hasFields = ALL_FIELDS.some(({ name }) => name !== 'lang' && query.has(name));
    if (!hasFields && element.hasAttribute('home') && isPastOpening()) {
      attributes.set('at', TIME.write(FRESH_RUN_US));
      return { url, attributes, source: { text: FRESH_RUN } };
    }
    if (!query.has('at')) attributes.set('at', TIME.write(FIRST_PICTURE_US));
    return { url, attributes, source: { name: OPENING } };
  }
  const [text, src] = [ownText(element), element.getAttribute('src')];
  if (text !== '') return { url, attributes, source: { text } };
  return {
    url,
    attributes,
    source: src === null ? { name: element.getAttribute('scenario') || DEFAULT_SCENARIO } : { src },
  };
}
