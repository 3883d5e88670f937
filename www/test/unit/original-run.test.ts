import { afterEach, expect, test, vi } from 'vitest';
import { originalRun } from '../../pages/play/original-run.ts';

afterEach(() => vi.unstubAllGlobals());

/** The page at `https://example.org/raft/`, on a host that keeps these releases. */
function hostWith(...releases: string[]): void {
  vi.stubGlobal('document', { baseURI: 'https://example.org/raft/?view=logs' });
  vi.stubGlobal('fetch', async (address: URL) => ({
    ok: address.href === 'https://example.org/raft/releases/versions.txt',
    text: async () => releases.join('\n'),
  }));
}

test('a link opens in the release that made it, if the host keeps that release', async () => {
  hostWith('0.1.0');
  expect(await originalRun('0.1.0', 'raft+1/at=5ms')).toBe(
    'https://example.org/raft/releases/0.1.0/#raft+1/at=5ms',
  );
  expect(await originalRun('0.2.0', 'raft+1')).toBeUndefined();
});

test('a release is a version and no other address', async () => {
  hostWith('../../elsewhere');
  expect(await originalRun('../../elsewhere', 'raft+1')).toBeUndefined();
});
