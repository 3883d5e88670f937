// What the elements of all pages beside the playground share: a shadow root with styles, one rendering a frame, and the bar's offer to share.

import { render } from 'lit-html';
import { messageOf } from '../../base/browser/errors.ts';
import { oncePerFrame } from '../../base/browser/once-per-frame.ts';
import { keepTranslatable } from '../../base/browser/translation.ts';
import { Lazy } from '../../base/engine/lazy.ts';
import type { Vocabulary } from '../../base/translations/phrase.ts';
import { withLabels } from '../../base/translations/t.ts';
import { offerShare } from '../../stage/shell/bar.ts';
import { showNotice } from '../../stage/shell/notice.ts';
import type { Shared } from './side-page-dialog.ts';

const SHARE_DIALOG = new Lazy(() => import('./side-page-dialog.ts'));

export abstract class Page extends HTMLElement {
  protected readonly root = document.createElement('div');
  /** Renders the page before the next frame. */
  protected readonly requestRender = oncePerFrame(() => this.render());
  #shown = new AbortController();

  constructor(sheets: readonly CSSStyleSheet[]) {
    super();
    const shadow = this.attachShadow({ mode: 'open' });
    shadow.adoptedStyleSheets = [...sheets];
    this.root.className = 'root';
    shadow.append(this.root);
  }

  /** Starts the page. `signal` aborts when another page replaces it. */
  protected abstract begin(signal: AbortSignal): void;

  /** What the page shows now. */
  protected abstract view(): unknown;

  /** The labels for `t`. A page without this method is not translated. */
  protected labels?(): Vocabulary['labels'];

  /** What the reader can pass on. A page without this method has nothing to share. */
  protected shared?(): Promise<Shared>;

  /** Opens the dialog *Share*. */
  protected readonly share = async (): Promise<void> => {
    try {
      const [{ showShareDialog }, shared] = await Promise.all([SHARE_DIALOG.load(), this.shared?.()]);
      if (shared) showShareDialog(shared);
    } catch (thrown) {
      const notice = showNotice(`Sharing failed. ${messageOf(thrown)}`);
      window.addEventListener('pointerdown', () => notice.remove(), { once: true });
    }
  };

  connectedCallback(): void {
    this.#shown = new AbortController();
    offerShare(this.shared ? this.share : null);
    this.begin(this.#shown.signal);
    this.render();
  }

  disconnectedCallback(): void {
    this.#shown.abort();
  }

  protected render(): void {
    const labels = this.labels?.();
    this.root.lang = labels ? 'zh-Hans' : 'en';
    withLabels(labels, () => render(this.view(), this.root));
    keepTranslatable(this.root);
  }
}

/** Creates the element of a page. */
export function createPage<Created extends HTMLElement>(tag: string, page: new () => Created): Created {
  if (customElements.get(tag) === undefined) customElements.define(tag, page);
  return new page();
}
