// Entry point of the playground's own page. Shows the page that the address names.
//
// `?scenario=leader-crash` opens a scenario, `?lesson=02-elections` a lesson, `?logs=112/11/13` a question about logs, and `?edit` the
// editor. `?embed` is for frames.
// shell/address.ts has the parameters of the other pages.

import { modules } from './engine/compiled.ts';
import { PlayPage } from './pages/play/play-page.ts';
import { helpers } from './pages/run/helpers.ts';
import { isTrace } from './scenario/trace-or-scenario.ts';
import { addressedPage, isFrame, type PageName, query } from './shell/address.ts';
import { placeBar } from './shell/bar.ts';
import { PageHistory } from './shell/history.ts';
import { reloadAfterFailedImport } from './shell/new-release.ts';

const playground = document.querySelector('body > raft-playground') as HTMLElement;

/** Loads each page. The playground is there already, and keeps its run while another page is shown. */
const PAGES: Readonly<Record<PageName, () => Promise<{ create(): HTMLElement }> | null>> = {
  play: () => null,
  break: () => import('./pages/break/break-page.ts'),
  experiments: () => import('./pages/experiments/experiments-page.ts'),
  write: () => import('./pages/write/write-page.ts'),
  judge: () => import('./pages/judge/judge-page.ts'),
};

let shown: { readonly name: PageName | null; readonly element: HTMLElement } = {
  name: null,
  element: playground,
};

function show(name: PageName, element: HTMLElement): void {
  if (element !== shown.element) shown.element.replaceWith(element);
  shown = { name, element };
}

async function followAddress(): Promise<void> {
  const name = addressedPage();
  if (name === shown.name) return;
  placeBar();
  const loading = PAGES[name]();
  if (loading === null) {
    show(name, playground);
    if (!customElements.get('raft-playground')) customElements.define('raft-playground', PlayPage);
    return;
  }
  const { create } = await loading;
  if (name === addressedPage()) show(name, create());
}

async function openTrace(given: File | string, leave: () => Promise<void>): Promise<boolean> {
  if (!(await isTrace(given))) return false;
  const page = await import('./pages/judge/judge-page.ts').catch(() => null); // offline
  if (page === null) return false;
  await leave();
  if (shown.name !== 'play') return true; // the reader has pasted twice
  new PageHistory('judge').push('?run');
  placeBar();
  show('judge', page.create(given));
  return true;
}

helpers.diagnose = async (text, atUs) => (await import('./pages/play/diagnosis.ts')).diagnose(text, atUs);

if (import.meta.env.MODE === 'draft')
  modules.fetch = async (address) => (await import('./shell/draft.ts')).fetchWhenBuilt(address);

if (isFrame()) {
  placeBar();
  void import('./embed/frame.ts').then(({ embed }) => embed(playground, query()));
} else {
  helpers.openTrace = openTrace;
  window.addEventListener('popstate', followAddress);
  void followAddress();
}

// A frame on another website gets no service worker.
if (import.meta.env.PROD && !isFrame()) {
  reloadAfterFailedImport();
  // The first picture needs the network more than the service worker does.
  window.addEventListener('load', async () => {
    const offline = await import('./shell/offline.ts').catch(() => null); // the network is gone already
    await offline?.keepForOffline();
  });
}
