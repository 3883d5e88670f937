// The manual's examples name a made-up host. A hosted copy shows its own URL instead, so that they work when pasted.

const PLACEHOLDER = 'https://your.host/raft/';

/** `site` is the path from this page to the website. */
export function withOwnUrl(text: string, site: string): string {
  if (!location.protocol.startsWith('http')) return text;
  const { origin, pathname } = new URL(site, location.href); // without a user name and password
  return text.replaceAll(PLACEHOLDER, () => origin + pathname);
}

export function showOwnUrl(site: string): void {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let node = texts.nextNode(); node; node = texts.nextNode())
    if (node.nodeValue?.includes(PLACEHOLDER)) node.nodeValue = withOwnUrl(node.nodeValue, site);
  for (const link of document.querySelectorAll<HTMLAnchorElement>(`a[href^="${PLACEHOLDER}"]`))
    link.href = withOwnUrl(link.href, site);
}
