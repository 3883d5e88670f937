// @vitest-environment happy-dom

import { expect, onTestFinished, test, vi } from 'vitest';
import { PageHistory } from '../../shell/history.ts';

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
