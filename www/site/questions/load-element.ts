// Gives an answer the element from the playground's own script. So it shares one engine with the editor, also offline.

const ELEMENT = 'raft-playground';

/** A browser can remember that a module has failed until the page is reloaded. */
let hasFailedModule = false;

/** Rejects as soon as a download fails. */
export async function loadElement(): Promise<void> {
  if (customElements.get(ELEMENT) && !hasFailedModule) return;
  // Only the playground's page knows the names of its files.
  const home = new URL('../', location.href);
  const page = new DOMParser().parseFromString(await (await fetch(home)).text(), 'text/html');
  if (hasFailedModule) location.reload();
  for (const link of page.querySelectorAll('link[rel=modulepreload], link[rel=preload][as=fetch]')) {
    link.setAttribute('href', new URL(link.getAttribute('href') ?? '', home).href);
    document.head.append(link);
  }
  const scripts = Array.from(page.querySelectorAll('script[type=module][src]'), (one) =>
    one.getAttribute('src'),
  );
  if (scripts.length === 0) throw new Error('The playground’s page has no script.');
  await new Promise((resolve, reject) => {
    function fail(reason: unknown): void {
      hasFailedModule = true;
      reject(reason);
    }
    addEventListener('vite:preloadError', fail);
    for (const script of scripts) import(/* @vite-ignore */ new URL(script ?? '', home).href).catch(fail);
    void customElements.whenDefined(ELEMENT).then(resolve);
  });
}
