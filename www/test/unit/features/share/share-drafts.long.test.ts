// @vitest-environment happy-dom

// What the sender has typed into *Share* belongs to its run.

import { beforeAll, expect, test } from 'vitest';
import { REPLAYS } from '../../../../app/effects.ts';
import { draftsOf } from '../../../../features/share/drafts.ts';
import { OWN_CASE_URL } from '../../../../run/scenario/own-case-url.mjs';
import { loadPage } from '../../../drawn-page.ts';
import { usedPage } from '../../../used-page.ts';

beforeAll(() => Promise.all([loadPage(), REPLAYS.load()]));

const TIMED = '#raft+1/0ms+timeout+S1/view=stage/at=100ms';
const TYPED = { question: 'Why?', comment: 'Because.' };

async function opened(link: string) {
  const page = await usedPage(link);
  const { view, state, dispatch } = page.drawn;
  return { ...page, drafts: () => draftsOf({ viewModel: view(), state: state(), dispatch }) };
}

test.each([
  ['timed moves', TIMED, 1],
  ['typed moves', OWN_CASE_URL, 1],
  ['no moves', OWN_CASE_URL, 0],
])(
  'Start over after %s removes the question and the answer, and Undo restores them',
  async (_, link, moves) => {
    const page = await opened(link);
    if (moves > 0) await page.click('Crash S1');
    page.drafts().keep(TYPED);
    await page.click('Start over');
    expect(page.drafts().typed).toEqual({});
    page.drafts().keep({ question: 'And now?' });
    await page.click(/^Undo /);
    expect(page.drafts().typed).toEqual(TYPED);
    await page.click(/^Redo /);
    expect(page.drafts().typed).toEqual({ question: 'And now?' });
  },
);

test('undoing a move, and making another one, keeps what was typed', async () => {
  const page = await opened(TIMED);
  await page.click('Crash S1');
  page.drafts().keep(TYPED);
  await page.click(/^Undo /);
  await page.click('Split');
  expect(page.drafts().typed).toEqual(TYPED);
});

test('Start over removes the question and the answer of a link', async () => {
  const page = await opened(`${OWN_CASE_URL}/move+crash+S2/try+crash+S2/asked=Why/comment=Because`);
  expect(page.drawn.scene()).toMatchObject({ asked: 'Why', comment: 'Because' });
  await page.click('Start over');
  expect(page.drawn.scene()).toMatchObject({ asked: null, comment: null });
});
