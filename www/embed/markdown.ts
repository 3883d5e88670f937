// Entry point of markdown.js, which turns the page's `raft` code blocks into figures. It works as a module and as a classic script.
//
// A block may belong to React or Vue, so it is hidden and never removed. Its figure stands next to it.

import { codeBlocks, PRE } from './markdown-blocks.ts';

const ELEMENT = 'raft-playground';
/** Marks what this script has added. */
const MARK = 'data-raft-block';

/** A page whose own scripts have failed never hydrates, and still gets its figures. */
const HYDRATION_PATIENCE_MS = 10_000;

/** Only a classic script has this, and only while it first runs. */
const ownUrl = (document.currentScript as HTMLScriptElement | null)?.src;

/** The figure of each block, or the reason why it has none. */
const shown = new Map<HTMLElement, { readonly text: string; readonly element: HTMLElement }>();
let engine: 'unused' | 'loading' | 'loaded' | 'failed' = 'unused';
let isUpdateRequested = false;

async function loadEngine(): Promise<void> {
  engine = 'loading';
  try {
    // The build turns this into `./raft-playground.js`, which other bundlers can follow.
    if (!customElements.get(ELEMENT)) await import('./main.ts').catch(loadByOwnUrl);
    engine = 'loaded';
  } catch (thrown) {
    console.error(thrown);
    engine = 'failed';
  }
  update();
}

/** A classic script from another origin cannot import by a relative URL. */
function loadByOwnUrl(failure: unknown): Promise<unknown> {
  if (!ownUrl) throw failure;
  const script = document.createElement('script');
  script.type = 'module';
  script.src = new URL('raft-playground.js', ownUrl).href;
  document.head.append(script);
  return new Promise((resolve, reject) => {
    script.onload = resolve;
    script.onerror = () => reject(failure);
  });
}

/** Gives each block one figure with its current text, and removes all others. */
function update(): void {
  isUpdateRequested = false;
  const blocks = codeBlocks(document);
  // Some generators drop the script from Share's HTML, so this one serves those elements too.
  if (engine === 'unused' && (blocks.size > 0 || document.querySelector(ELEMENT))) void loadEngine();
  if (engine === 'unused' || engine === 'loading') return;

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
  const relevant = `${PRE}, ${ELEMENT}, [${MARK}]`;
  const parent = target instanceof Element ? target : target.parentElement;
  if (parent?.closest(PRE)) return true;
  return [...addedNodes, ...removedNodes].some(
    (node) => node instanceof Element && (node.matches(relevant) || node.querySelector(relevant)),
  );
}

/** Docusaurus and VitePress compare the page with the one that they built, and report an added element as an error. */
function awaitsHydration(): boolean {
  if (document.documentElement.dataset.hasHydrated === 'false') return true;
  return '__VP_HASH_MAP__' in window && !('__vue_app__' in (document.getElementById('app') ?? {}));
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
  }).observe(document.documentElement, { childList: true, characterData: true, subtree: true });
  update();
}

// A page may load this script more than once: from its template, and from a post.
const STARTED = Symbol.for('raft-playground/markdown');
if (!(STARTED in document)) {
  Object.assign(document, { [STARTED]: true });
  if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', () => start(0));
  else start(0);
}
