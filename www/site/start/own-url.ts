// The manual's examples name a made-up host, or the website that the build knew. A hosted copy shows its own URL instead, so that they
// work when pasted.

/** `written` is the URL that the build wrote, and `site` the path from this page to the website. */
function withOwnUrl(text: string, written: string, site: string): string {
  if (!location.protocol.startsWith('http')) return text;
  const { origin, pathname } = new URL(site, location.href); // without a user name and password
  return text.replaceAll(written, () => origin + pathname);
}

export function showOwnUrl(written: string, site: string): void {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = texts.nextNode(); node; node = texts.nextNode())
    if (node.nodeValue?.includes(written)) node.nodeValue = withOwnUrl(node.nodeValue, written, site);
  for (const link of document.querySelectorAll('a'))
    if (link.getAttribute('href')?.startsWith(written)) link.href = withOwnUrl(link.href, written, site);
}
