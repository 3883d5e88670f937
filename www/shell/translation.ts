// Lets a browser translate the page. It replaces text nodes with `font` elements, which lit-html does not expect.

/** Scenario text, commands and keys, and the pictures with their names. A `font` element in an SVG would be invisible. */
const UNTRANSLATED = ':is(pre, code, kbd, .mono, svg):not([translate])';

/** Call this after each rendering. */
export function keepTranslatable(root: ParentNode): void {
  for (const element of root.querySelectorAll(UNTRANSLATED)) element.setAttribute('translate', 'no');
  // lit-html has assigned a changed text to `data`, as if the text node were still there. The browser translates the new node again.
  for (const font of root.querySelectorAll('font'))
    if ('data' in font) font.replaceWith(String(font.data ?? ''));
}
