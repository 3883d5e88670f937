// Lets a browser translate the page. It replaces text nodes with `font` elements, which lit-html does not expect.

/** Scenario text, commands and keys, and the pictures with their names. A `font` element in an SVG would be invisible. */
const UNTRANSLATED = ':is(pre, code, kbd, .mono, svg):not([translate])';

/** Call this after each rendering. Most elements are inside pictures, so this walk is faster than a query. */
export function keepTranslatable(root: ParentNode): void {
  let next = root.firstElementChild;
  while (next) {
    const element: Element = next;
    next = element.nextElementSibling;
    if (element.matches(UNTRANSLATED)) element.setAttribute('translate', 'no');
    // lit-html has assigned a changed text to `data`, as if the text node were still there. The browser translates the new node again.
    if (element.localName === 'font' && 'data' in element) element.replaceWith(String(element.data ?? ''));
    else if (element.localName !== 'svg') keepTranslatable(element);
  }
}
