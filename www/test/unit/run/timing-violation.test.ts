// @vitest-environment happy-dom
// When timeouts make the cluster violate Progress, the stage keeps telling their cause.

import { beforeAll, expect, test } from 'vitest';
import { drawnPage, loadPage } from '../../drawn-page.ts';

beforeAll(loadPage);

test.each([
  ['heartbeat+20s', 'there is no stable leader. The timeout is shorter than the 20 s between heartbeats.'],
  [
    'election-timeout+150ms/300ms+set+latency+10ms/400ms+crash+S1',
    'one election after another fails. The timeouts are so similar that the votes split.',
  ],
])('after “set %s”, the violation has the cause', async (setting, sentence) => {
  const page = await drawnPage(`#raft+1/0ms+timeout+S1/300ms+set+${setting}/view=stage/at=400ms`);
  page.dispatch({ type: 'playToggled' });
  while (page.scene().playing && page.scene().atUs < 60_000_000)
    page.dispatch({ type: 'ticked', atUs: page.scene().atUs + 1_000_000, restUs: null });
  await page.settle();
  expect(page.frame().violations.map(({ property }) => property)).toEqual(['Progress']);
  expect(page.root.querySelector('.stage-text.bad')?.textContent).toContain(
    `Progress is violated: ${sentence}`,
  );
});
