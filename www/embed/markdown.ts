// Entry point of markdown.js, which turns the page's `raft` code blocks and marked pictures into figures.
// It works as a module and as a classic script.
//
// A block may belong to React or Vue, so it is hidden and never removed. Its figure stands next to it.

import { LIVE_LINK, PICTURES_CHANGED } from './live-links.ts';
import { codeBlocks, PRE } from './markdown-blocks.ts';

/** The compressed engine's path from this script; empty in the draft, which has none. */
declare const ENGINE_FILE: string;

const ELEMENT = 'raft-playground';
/** Marks what this script has added. */
const MARK = 'data-raft-block';

/** A page whose own scripts have failed never hydrates, and still gets its figures. */
const HYDRATION_PATIENCE_MS = 10_000;

/** After the first failed download, the script tries again by itself. Later it waits for a new block, or for the network. */
const RETRY_MS = 3000;

/** Only a classic script has `currentScript`, and only while it first runs. A bundled script has no URL of its own. */
const classicUrl = (document.currentScript as HTMLScriptElement | null)?.src;
const ownUrl = classicUrl ?? moduleUrl();

/** Other scripts have this name too, such as a plugin of reveal.js. In doubt there is no URL, and relative imports find the element. */
function moduleUrl(): string | undefined {
  const modules = document.querySelectorAll<HTMLScriptElement>('script[type=module]');
  const urls = Array.from(modules, ({ src }) => src.replace(/[?#].*/, '')).filter((url) =>
    url.endsWith('/markdown.js'),
  );
  return new Set(urls).size === 1 ? urls[0] : undefined;
}

/** The figure of each block, or the reason why it has none. */
const shown = new Map<HTMLElement, { readonly text: string; readonly element: HTMLElement }>();
const explained = new WeakSet<HTMLElement>();
let engine: 'unused' | 'loading' | 'loaded' | 'failed' = 'unused';
let failures = 0;
let firstElement: Element | null = null;
let hasHadPictures = false;
let isUpdateRequested = false;

async function loadEngine(): Promise<void> {
  engine = 'loading';
  try {
    if (!customElements.get(ELEMENT)) await loadElement();
    engine = 'loaded';
    shown.clear(); // the notices of an earlier failure
  } catch (thrown) {
    console.error(thrown);
    engine = 'failed';
    failures += 1;
    if (failures === 1) setTimeout(retry, RETRY_MS);
  }
  show(codeBlocks(document));
}

/** The build points the imports at the element's files. All but the last only save time, so their failures do not matter. */
async function loadElement(): Promise<void> {
  const download = downloadEngine();
  const preloading = import('./preload.ts');
  preloading
    .then((module) => module.preloadFigures(codeBlocks(document).values(), firstElement))
    .catch(() => {});
  try {
    const module = await download;
    if (ownUrl && module) {
      const { startEngine, defineElement } = await preloading;
      await startEngine(module);
      defineElement(ownUrl);
      return;
    }
  } catch {
    // The page's policy may forbid the download. The element's script contains the engine too.
  }
  import('../base/engine/wasm-url.ts').catch(() => {});
  await import('./main.ts').catch(loadByOwnUrl);
}

/** As a file of its own, the engine is decompressed while it arrives. Inside a script, that begins after the last byte. */
async function downloadEngine(): Promise<WebAssembly.Module | null> {
  const hasElementScript = document.querySelector('script[src*="raft-playground."]') !== null;
  if (!ownUrl || !ENGINE_FILE || hasElementScript) return null;
  const [{ ok, body }, { fromXz }] = await Promise.all([
    fetch(new URL(ENGINE_FILE, ownUrl)),
    import('../base/engine/xz.ts'),
  ]);
  return ok && body ? WebAssembly.compileStreaming(fromXz(body)) : null;
}

function retry(): void {
  if (engine === 'failed') void loadEngine();
}

async function loadByOwnUrl(failure: unknown): Promise<void> {
  // A classic script from another origin cannot import by a relative URL.
  const names = classicUrl ? ['raft-playground.js'] : [];
  // A browser may remember that a module has failed, so a retry needs a new URL. If one of its imports has failed, only the single file helps.
  if (ownUrl && failures > 0)
    names.push(`raft-playground.js?retry=${failures}`, `raft-playground.whole.js?retry=${failures}`);
  for (const name of names) {
    const script = document.createElement('script');
    script.type = 'module';
    script.src = new URL(name, ownUrl).href;
    await new Promise((resolve) => {
      script.onload = script.onerror = resolve;
      document.head.append(script);
    });
    if (customElements.get(ELEMENT)) return;
  }
  throw failure;
}

function update(): void {
  isUpdateRequested = false;
  const blocks = codeBlocks(document, explainSkipped);
  for (const block of blocks.keys()) block.translate = false; // a translation would look like an edit
  // Some generators drop the script from Share's HTML, so this one serves those elements too.
  const element = document.querySelector(`${ELEMENT}, ${LIVE_LINK} img`);
  const hasNewElement = element !== null && element !== firstElement;
  const hasNewBlock = [...blocks].some(([block, text]) => shown.get(block)?.text !== text);
  firstElement = element;
  if (engine === 'loading') return;
  if (engine !== 'loaded' && (hasNewBlock || hasNewElement)) void loadEngine();
  else show(blocks);
}

function explainSkipped(block: HTMLElement, reason: string): void {
  // The manual shows scenarios as code beside their figures.
  if (explained.has(block) || block.querySelector('code.verbatim')) return;
  console.warn(`raft-playground: This block is not drawn, because ${reason}.`, block);
  explained.add(block);
}

/** Gives each block one figure with its current text, and removes all others. */
function show(blocks: ReadonlyMap<HTMLElement, string>): void {
  for (const [block, { text }] of shown) {
    if (blocks.get(block) === text) continue;
    shown.delete(block);
    setHidden(block, false);
  }
  const wanted = new Set<Element>();
  for (const [block, text] of blocks) {
    const element = shown.get(block)?.element ?? (engine === 'loaded' ? figureFor(block, text) : notice());
    shown.set(block, { text, element });
    wanted.add(element);
    element.setAttribute(MARK, '');
    if (block.nextElementSibling !== element) block.after(element);
  }
  // This also finds the copies that a page makes when it restores its HTML, as reveal.js does after its scroll view.
  for (const element of document.querySelectorAll(`[${MARK}]`)) if (!wanted.has(element)) element.remove();
  if (document.querySelector(LIVE_LINK)) hasHadPictures = true;
  if (hasHadPictures) document.dispatchEvent(new Event(PICTURES_CHANGED));
}

function figureFor(block: HTMLElement, text: string): HTMLElement {
  const figure = document.createElement(ELEMENT);
  figure.setAttribute('figure', '');
  const source = figure.appendChild(document.createElement('pre'));
  source.textContent = text;
  if (block.closest('.reveal')) {
    // reveal.js would read the text aloud. It centres a slide again only when the window's size changes.
    source.setAttribute('aria-hidden', 'true');
    new ResizeObserver(() => dispatchEvent(new Event('resize'))).observe(figure);
  }
  setHidden(block, true);
  // If the element cannot open the run, it says why, and the block comes back.
  const root = figure.shadowRoot ?? figure;
  const troubles = new MutationObserver(() => setHidden(block, !root.querySelector('.trouble')));
  troubles.observe(root, { childList: true, subtree: true });
  figure.addEventListener(
    'raft-change',
    () => {
      troubles.disconnect();
      setHidden(block, true);
    },
    { once: true },
  );
  return figure;
}

function notice(): HTMLElement {
  const paragraph = document.createElement('p');
  paragraph.lang = 'en';
  paragraph.setAttribute('role', 'alert');
  paragraph.textContent =
    'This figure cannot be drawn, because raft-playground.js could not be loaded. The browser console has the details.';
  return paragraph;
}

/** A theme's rules would win over the attribute `hidden`. */
function setHidden(block: HTMLElement, isHidden: boolean): void {
  block.style.setProperty('display', isHidden ? 'none' : '', 'important');
}

/** Most changes of a page, such as a ticking clock, need no search for blocks. */
function concernsBlocks({ target, addedNodes, removedNodes }: MutationRecord): boolean {
  const relevant = `${PRE}, ${ELEMENT}, [${MARK}], ${LIVE_LINK}`;
  const parent = target instanceof Element ? target : target.parentElement;
  if (parent?.closest(`${PRE}, ${LIVE_LINK}`)) return true;
  return [...addedNodes, ...removedNodes].some(
    (node) => node instanceof Element && (node.matches(relevant) || node.querySelector(relevant)),
  );
}

/** Docusaurus, Next.js, Rspress, SvelteKit and VitePress compare the page with the one that they built, and report an added element as an error. */
function awaitsHydration(): boolean {
  if (document.documentElement.dataset.hasHydrated === 'false') return true;
  if ('__next_f' in window || document.querySelector('#__NEXT_DATA__, #__rspress_root'))
    return ![...codeBlocks(document).keys(), ...document.querySelectorAll(LIVE_LINK)].every(
      isHydratedByReact,
    );
  // SvelteKit adds its live region once the page is mounted. A page with `csr = false` has no such global.
  if (Object.keys(window).some((key) => key.startsWith('__sveltekit_')))
    return !document.getElementById('svelte-announcer');
  return '__VP_HASH_MAP__' in window && !('__vue_app__' in (document.getElementById('app') ?? {}));
}

/** React hydrates a page in parts, and has no event for that. It leaves its props on an element once it has compared the children. */
function isHydratedByReact(element: Element): boolean {
  const propsOf = (one: Element | null) =>
    Object.entries(one ?? {}).find(([key]) => key.startsWith('__reactProps$'))?.[1];
  for (let one = element.parentElement; one; one = one.parentElement)
    if (propsOf(one)?.dangerouslySetInnerHTML) return true;
  return Boolean(propsOf(element) && propsOf(element.parentElement));
}

/** A theme without a rule for images would let a picture widen a phone's page. Any rule of the theme wins over this one. */
function fitPictures(): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`:where(${LIVE_LINK} img){max-width:100%}`);
  document.adoptedStyleSheets.push(sheet);
}

function start(waitedMs: number): void {
  const pollMs = 50;
  if (awaitsHydration() && waitedMs < HYDRATION_PATIENCE_MS) {
    setTimeout(start, pollMs, waitedMs + pollMs);
    return;
  }
  new MutationObserver((records) => {
    if (isUpdateRequested || !records.some(concernsBlocks)) return;
    isUpdateRequested = true;
    requestAnimationFrame(update);
  }).observe(document.documentElement, {
    childList: true,
    characterData: true,
    attributeFilter: ['hidden'],
    subtree: true,
  });
  addEventListener('online', retry);
  update();
}

// A page may load this script more than once: from its template, and from a post.
const STARTED = Symbol.for('raft-playground/markdown');
if (!(STARTED in document)) {
  Object.assign(document, { [STARTED]: true });
  fitPictures();
  if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', () => start(0));
  else start(0);
}
