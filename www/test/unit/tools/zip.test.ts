// The archive that *Save all stops* writes.

import { unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { zipOf } from '../../../tools/editor/zip.ts';

test('an archive has its pictures unchanged, in order and by their names', async () => {
  const pictures: [string, Uint8Array<ArrayBuffer>][] = [
    ['选举-01.png', Uint8Array.of(0x89, 0x50, 0, 0xff)],
    ['选举-02.png', Uint8Array.of(1, 2, 3)],
  ];
  const zip = await zipOf(pictures.map(([name, bytes]) => new File([bytes], name)));
  expect(zip.type).toBe('application/zip');
  expect(Object.entries(unzipSync(await zip.bytes()))).toEqual(pictures);
});
