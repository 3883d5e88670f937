// Entry point of the playground's own page. Shows the page that the address names.
//
// `?scenario=leader-crash` opens a scenario, `?lesson=02-elections` a lesson, `?logs=112/11/13` a question about logs, and `?edit` the
// stage with its text. `?embed` is for frames.
// stage/shell/address.ts has the parameters of the other pages.

import { FEATURE_PAGES } from './app/pages.ts';
import { PlayPage } from './app/play-page.ts';
import type { AppProps } from './app/state.ts';
import { modules } from './base/engine/compiled.ts';
import { Lazy } from './base/engine/lazy.ts';
import { LEARN_URL } from './run/scenario/topics.ts';
import { isTrace } from './run/scenario/trace-or-scenario.ts';
import { reloadAfterFailedImport } from './site/offline/new-release.ts';
import { connectSearchField } from './site/search/field.ts';
import { helpers } from './stage/controller/helpers.ts';
import { addressedPage, asksForLessons, isFrame, type PageName, query } from './stage/shell/address.ts';
import { placeBar } from './stage/shell/bar.ts';
import { showBarIn } from './stage/shell/bar-language.ts';
import { PageHistory, restoreFragment } from './stage/shell/history.ts';
import { visitorLanguage } from './stage/shell/language.ts';
import { loadFailure } from './stage/shell/load-failure.ts';
import { problem } from './stage/state/actions.ts';
import { setLanguage } from './stage/state/language.ts';

const playground = document.querySelector('body > raft-playground') as HTMLElement;

/** The other pages. The playground is there already, and keeps its run while one of them is shown. */
const PAGES = {
  editor: new Lazy(() => import('./tools/editor/editor-page.ts')),
  ...FEATURE_PAGES,
  break: new Lazy(() => import('./tools/break/break-page.ts')),
  experiments: new Lazy(() => import('./tools/experiments/experiments-page.ts')),
  write: new Lazy(() => import('./tools/write/write-page.ts')),
  judge: new Lazy(() => import('./tools/judge/judge-page.ts')),
};
const FRAME = new Lazy(() => import('./embed/frame.ts'));
const DIAGNOSIS = new Lazy(() => import('./stage/controller/diagnosis.ts'));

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
  if (name === 'play') {
    show(name, playground);
    if (!customElements.get('raft-playground')) customElements.define('raft-playground', PlayPage);
    return;
  }
  const pages: Partial<Record<PageName, Lazy<{ create(): HTMLElement }>>> = PAGES;
  const page = await pages[name]?.load().catch(() => null);
  if (name === addressedPage()) show(name, page?.create() ?? loadFailure());
}

async function openTrace(given: File | string, leave: () => Promise<void>): Promise<boolean> {
  if (!(await isTrace(given))) return false;
  const page = await PAGES.judge.load().catch(() => null); // offline
  if (page === null) return false;
  await leave();
  if (shown.name !== 'play') return true; // the reader has pasted twice
  new PageHistory('judge').push('?run');
  placeBar();
  show('judge', page.create(given));
  return true;
}

helpers.diagnose = async (text, atUs) => (await DIAGNOSIS.load()).diagnose(text, atUs);
helpers.openEditor = async (props: AppProps, leave) => {
  const page = await PAGES.editor.load().catch(() => null);
  if (page === null) return props.dispatch(problem({ type: 'partNotLoaded' }));
  await page.enterFrom(props, leave);
  await followAddress();
};

if (import.meta.env.MODE === 'draft')
  modules.fetch = async (address) => (await import('./stage/shell/draft.ts')).fetchWhenBuilt(address);

restoreFragment();
if (playground === null) {
  // An answer has loaded this script for its element (site/questions/load-element.ts), and reports a failure itself.
  FRAME.load().then(
    ({ defineEmbedded }) => defineEmbedded(),
    () => {},
  );
} else if (isFrame()) {
  placeBar();
  FRAME.load().then(
    ({ embed }) => embed(playground, query()),
    () => playground.replaceWith(loadFailure()),
  );
} else if (playground.hasAttribute('home') && asksForLessons()) {
  visitorLanguage(); // the tab keeps a link's language
  location.replace(LEARN_URL);
} else {
  const language = visitorLanguage();
  if (language === 'zh') document.documentElement.lang = 'zh-Hans';
  void setLanguage(language);
  void showBarIn(language);
  // A pasted link can change only the fragment, and have another language.
  window.addEventListener('hashchange', () => visitorLanguage() !== language && location.reload());
  connectSearchField();
  helpers.openTrace = openTrace;
  window.addEventListener('popstate', followAddress);
  void followAddress();
}

// A frame on another website gets no service worker.
if (import.meta.env.PROD && playground !== null && !isFrame()) {
  reloadAfterFailedImport();
  const stageShown = new Promise<void>((resolve) => {
    helpers.stageShown = resolve;
  });
  // The first picture needs the network more than the service worker does.
  window.addEventListener('load', async () => {
    const offline = await import('./site/offline/offline.ts').catch(() => null); // the network is gone already
    await offline?.keepForOffline(stageShown);
  });
}
