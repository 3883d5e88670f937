// @vitest-environment happy-dom
// This file does not call `loadPage`, so the page has only the parts that it loads itself.

import { render } from 'lit-html';
import { expect, test, vi } from 'vitest';
import { FRESH_RUN } from '../../../run/scenario/fresh-run.ts';
import { runTitle } from '../../../stage/panels/title-row.ts';
import { ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { HistoryTab } from '../../history-tab.ts';

test('after a reload, the first picture of a changed run has the title “Your run”', async () => {
  startEngine();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
  const tab = await HistoryTab.open(`${ENGINE.linkOf(FRESH_RUN)}/view=stage/at=200ms/play=1`);
  await tab.press('crash');
  await tab.reload();
  const { session, state, dispatch } = tab.shown;
  const viewModel = new ViewModelBuilder(session()).build(state(), null);
  const row = document.createElement('div');
  render(runTitle({ viewModel, state: state(), dispatch }), row);
  sessionStorage.clear();
  expect(row.textContent).toBe('Your run');
});
