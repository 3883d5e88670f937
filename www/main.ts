// Entry point of the playground's own page. Defines the element and passes the parameters of the address to it.

import { RaftPlayground } from './pages/play/element.ts';
import { helpers } from './pages/play/helpers.ts';
import { isTrace } from './scenario/trace-or-scenario.ts';
import { reloadAfterFailedImport } from './shell/new-release.ts';

helpers.diagnose = async (text, atUs) => (await import('./pages/play/diagnosis.ts')).diagnose(text, atUs);

const query = new URLSearchParams(location.search);
const own = document.querySelector('body > raft-playground');

helpers.openTrace = async (given) => {
  if (own === null || query.has('embed') || !(await isTrace(given))) return false;
  const page = await import('./pages/judge/judge-page.ts').catch(() => null); // offline
  page?.showRun(own, given);
  return page !== null;
};

// `?scenario=leader-crash` opens a scenario, `?lesson=02-elections` a lesson, and `?edit` the editor. `?embed` is for iframes.
// `?break=one-vote` opens another page: the shortest run that does harm without this rule. With `&challenge`, the reader looks for it.
// `?experiments` opens a third one: charts of many runs. `?own` opens a fourth: the reader writes a Raft.
// `?run` opens a fifth: the trace of another Raft.
for (const name of ['scenario', 'lesson', 'edit'])
  if (query.has(name)) own?.setAttribute(name, query.get(name) ?? '');
if (query.has('embed')) void import('./embed/frame.ts').then(({ embed }) => embed(own, query));
else if (query.has('break') && own)
  void import('./pages/break/break-page.ts').then(({ showBreakRaft }) => showBreakRaft(own, query));
else if (query.has('experiments') && own)
  void import('./pages/experiments/experiments-page.ts').then(({ showExperiments }) =>
    showExperiments(own, query.get('experiments') ?? ''),
  );
else if (query.has('own') && own)
  void import('./pages/write/write-page.ts').then(({ showOwnRaft }) => showOwnRaft(own));
else if (query.has('run') && own)
  void import('./pages/judge/judge-page.ts').then(({ showRun }) => showRun(own));
else customElements.define('raft-playground', RaftPlayground);

// An iframe on another website gets no service worker.
if (import.meta.env.PROD && !query.has('embed')) {
  reloadAfterFailedImport();
  // The first picture needs the network more than the service worker does.
  window.addEventListener('load', async () => {
    const offline = await import('./shell/offline.ts').catch(() => null); // the network is gone already
    await offline?.keepForOffline();
  });
}
