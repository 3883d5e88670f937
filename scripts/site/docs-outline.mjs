// @ts-check
// The outline of a long page of the manual.

/** A shorter page fills two or three screens, so a reader scrolls through it faster than through a list. */
const MIN_CHARACTERS = 6_000;
const MIN_HEADINGS = 4;

/**
 * Lists the headings of a long page above its first section.
 *
 * @type {(html: string, markdown: string) => string}
 */
export function withOutline(html, markdown) {
  const headings = Array.from(
    html.matchAll(/<h([23]) id="[^"]*">(<a [^>]*>(.*?)<\/a>)<\/h\d>/g),
    ([, depth, link = '', title]) => ({ depth, link, title }),
  );
  if (markdown.length < MIN_CHARACTERS || headings.length < MIN_HEADINGS) return html;

  /** @type {{ link: string, parts: string[] }[]} */
  const sections = [];
  for (const { depth, link, title } of headings) {
    // A subheading such as "Example" or "Added" does not help to choose a section.
    const isRepeated = headings.filter((other) => other.title === title).length > 1;
    if (depth === '2') sections.push({ link, parts: [] });
    else if (!isRepeated) sections.at(-1)?.parts.push(link);
  }
  const items = sections.map(({ link, parts }) => link + list(parts));
  const outline = `<nav class="index" aria-label="On this page">${list(items)}</nav>\n`;
  return html.replace('<h2 ', (start) => outline + start);
}

/** @type {(items: string[]) => string} */
const list = (items) => (items.length === 0 ? '' : `<ul><li>${items.join('</li>\n<li>')}</li></ul>`);
