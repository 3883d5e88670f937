// @vitest-environment happy-dom

import { expect, onTestFinished, test, vi } from 'vitest';
import { PageHistory, restoreFragment } from '../../../stage/shell/history.ts';

test.each(['push', 'replace'] as const)('a %s that the browser refuses does not end later ones', (method) => {
  const before = location.href;
  onTestFinished(() => {
    vi.restoreAllMocks();
    history.replaceState(null, '', before);
  });
  history.replaceState(null, '', '?break');
  vi.spyOn(console, 'warn').mockImplementation(() => {});
  vi.spyOn(history, `${method}State`).mockImplementationOnce(() => {
    throw new DOMException('Too many calls', 'SecurityError');
  });
  const entries = new PageHistory('break');
  entries[method]('?break=first');
  expect(location.search).toBe('?break');
  entries[method]('?break=second');
  expect(location.search).toBe('?break=second');
});

test.each([
  ['?editor%23raft+1/servers+3', '?editor#raft+1/servers+3'],
  ['?embed&theme=dark%23raft%2B1%2Fservers%2B3', '?embed&theme=dark#raft%2B1%2Fservers%2B3'],
  ['?embed&link=%23raft+1/servers+3', '?embed&link=%23raft+1/servers+3'],
  ['?embed&caption=Try+%23raft+1#raft+1', '?embed&caption=Try+%23raft+1#raft+1'],
  ['?embed&caption=%231', '?embed&caption=%231'],
])('the URL %s opens as %s', (given, opened) => {
  const before = location.href;
  onTestFinished(() => history.replaceState(null, '', before));
  history.replaceState(null, '', given);
  restoreFragment();
  expect(location.search + location.hash).toBe(opened);
});
