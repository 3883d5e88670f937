// Opens *Share* above the whole window. A story can be far taller than the screen, and the static page of an answer has no element to draw it.

import './styles.ts';
import { html, nothing, render } from 'lit-html';
import { withLabels } from '../../base/translations/t.ts';
import '../../stage/style/later-sheets.ts';
import { dialog } from '../../stage/panels/dialog.ts';
import { sheetOf, sheets } from '../../stage/style/sheets.ts';
import type { ShareDrafts } from './drafts.ts';
import { SHARE_TITLE, type Shareable, shareForm } from './form.ts';

const HOST = 'raft-share';

export function openShare<Options>(shared: Shareable<Options>, drafts?: ShareDrafts): void {
  if (document.querySelector(HOST)) return; // a second click came while this code was loading
  const opener = (document.activeElement?.shadowRoot ?? document).activeElement as HTMLElement | null;
  const host = document.createElement(HOST);
  const root = host.attachShadow({ mode: 'open' });
  root.adoptedStyleSheets = [...sheets, sheetOf(':host{display:contents;container-type:normal}')];
  host.lang = 'en';
  host.dir = 'ltr';
  if (opener && opener !== document.body) host.style.colorScheme = getComputedStyle(opener).colorScheme;
  host.addEventListener('keydown', (event) => event.stopPropagation()); // the page behind may have shortcuts
  function close(): void {
    window.removeEventListener('popstate', close);
    render(nothing, root);
    host.remove();
    opener?.focus({ preventScroll: true });
  }
  window.addEventListener('popstate', close);
  document.body.append(host);
  withLabels(undefined, () =>
    render(dialog(SHARE_TITLE, html`${shareForm(shared, drafts)}`, close, 'share'), root),
  );
}
