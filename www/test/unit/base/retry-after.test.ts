import { expect, test } from 'vitest';
import { pauseAfter } from '../../../site/offline/retry-after.ts';

test.each([
  [429, '120', 120_000],
  [503, '5', 5_000],
  [429, 'Wed, 21 Oct 2015 07:28:30 GMT', 30_000],
  [429, 'Wed, 21 Oct 2015 07:00:00 GMT', 1_000],
  [429, '0', 1_000],
  [429, '9'.repeat(400), 86_400_000],
  [429, null, 60_000],
  [429, '-5', 60_000],
  [429, 'soon GMT', 60_000],
  [503, null, null],
  [200, '120', null],
])('the pause after a response, case %#', (status, retryAfter, pause) => {
  const headers = new Headers({ Date: 'Wed, 21 Oct 2015 07:28:00 GMT' });
  if (retryAfter !== null) headers.set('Retry-After', retryAfter);
  expect(pauseAfter(new Response(null, { status, headers }))).toBe(pause);
});
