// @vitest-environment happy-dom

import { afterEach, expect, test, vi } from 'vitest';
import { PageHistory } from '../../../stage/shell/history.ts';
import { keepAcrossReload } from '../../../stage/shell/reload.ts';

const originalUrl = location.href;

afterEach(() => {
  vi.restoreAllMocks();
  history.replaceState(null, '', originalUrl);
  sessionStorage.clear();
});

/** Leaves a page that has changed its URL twice. */
function leave(): void {
  history.replaceState(null, '', '?break=first');
  const page = new AbortController();
  keepAcrossReload('page.js', () => 'the view', page.signal);
  const entries = new PageHistory('break');
  entries.replace('?break=second');
  entries.push('?break=last');
  window.dispatchEvent(new Event('pagehide'));
  page.abort();
}

function arrive({ url = '?break=last', type = 'reload', script = 'page.js' }): unknown {
  history.replaceState(null, '', url);
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as PerformanceNavigationTiming]);
  const page = new AbortController();
  const view = keepAcrossReload(script, () => null, page.signal);
  page.abort();
  return view;
}

test.each(['?break=first', '?break=second', '?break=last'])('a reload of %s gets the view, once', (url) => {
  leave();
  expect(arrive({ url })).toBe('the view');
  expect(arrive({ url })).toBeNull();
});

test.each([
  ['a reload of an unrelated URL', { url: '?break=other' }],
  ['a visit to the same URL', { type: 'navigate' }],
  ['another release', { script: 'newer.js' }],
])('%s does not get the view', (_, arrival) => {
  leave();
  expect(arrive(arrival)).toBeNull();
});
