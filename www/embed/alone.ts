// Entry point of the page as a single file, which works without a server. It has no service worker.

import { RaftPlayground } from '../app/element.ts';
import type { AppProps } from '../app/state.ts';
import { helpers } from '../stage/controller/helpers.ts';
import { addressedPage } from '../stage/shell/address.ts';
import { create, enterFrom } from '../tools/editor/editor-page.ts';

const playground = document.querySelector('raft-playground') as HTMLElement;
let editor: HTMLElement | null = null;

/** Of the other pages, this file has only the editor. */
function followAddress(): void {
  if (addressedPage() === 'editor') {
    editor ??= create();
    playground.replaceWith(editor);
    return;
  }
  editor?.replaceWith(playground);
  editor = null;
  if (!customElements.get('raft-playground')) customElements.define('raft-playground', RaftPlayground);
}

helpers.openEditor = (props: AppProps, leave) => enterFrom(props, leave).then(followAddress);
window.addEventListener('popstate', followAddress);
followAddress();
