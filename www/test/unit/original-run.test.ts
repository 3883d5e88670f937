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

const original = (release: string) => originalRun(release, '#raft+1/at=5ms', 'raft 1', '01234567');

// These builds have no engine that could tell their fingerprints. test/browser/link.spec.ts has some that do.
test('a link opens in the newest build of its release, if the host keeps that release', async () => {
  hostWith('0.1.0', '0.2.0', '0.2.0-bd70c6d');
  expect(await original('0.2.0')).toBe('https://example.org/raft/releases/0.2.0/#raft+1/at=5ms');
  expect(await original('0.2')).toBeUndefined();
});

test('a release is a version and no other address', async () => {
  hostWith('../../elsewhere', '..');
  expect(await original('../../elsewhere')).toBeUndefined();
  expect(await original('..')).toBeUndefined();
});
