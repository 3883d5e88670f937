// A figure in happy-dom, opened from its markup.

import { openingOf } from '../app/opening.ts';
import { casesOf, type StillsForm } from '../features/figures/state/forms.ts';
import type { FigurePlan } from '../features/figures/state/plan.ts';
import { advance } from '../stage/state/pace.ts';
import { drawnPage } from './drawn-page.ts';

export function element(markup: string, selector = 'raft-playground'): Element {
  const page = document.createElement('div');
  page.innerHTML = markup;
  return page.querySelector(selector) as Element;
}

export async function opened(tag: Element, size = { width: 680, height: 400 }) {
  const page = await drawnPage('#raft+1', size);
  page.store.apply({ type: 'hostChanged', host: { isEmbedded: true } });
  await page.effects.opener.open(openingOf(tag));
  await page.settle();
  const act: (...action: Parameters<typeof page.dispatch>) => Promise<void> = (action) => {
    page.dispatch(action);
    return page.settle();
  };
  const plan = () => page.state().figure?.plan as FigurePlan;
  return {
    ...page,
    plan,
    cases: () => casesOf(plan().form),
    stills: () => (plan().form as StillsForm).stills,
    seek: (ms: number) => act({ type: 'scrubbed', atUs: ms * 1000 }),
    sentence: () => page.root.querySelector('.figure-sentence')?.textContent,
    controls: () =>
      Array.from(
        page.root.querySelectorAll('button:not(.absent), input'),
        (one) => one.getAttribute('aria-label') ?? one.getAttribute('aria-valuetext') ?? one.textContent,
      ),
    slide: (text: string) =>
      act({
        type: 'figureSliderMoved',
        position: page.state().figure?.slider?.texts.findIndex((one) => one.startsWith(text)) ?? -1,
        isReleased: true,
      }),
    /** Plays until this time, or until playback stops or starts again. */
    async playTo(ms: number) {
      for (let before = -1; page.scene().atUs > before;) {
        before = page.scene().atUs;
        page.dispatch({ type: 'ticked', atUs: ms * 1000, restUs: page.view().narration?.restUs ?? null });
      }
      await page.settle();
    },
    /** How long it takes to watch a part of the run. */
    seconds(fromUs: number, toUs: number) {
      const pace = page.view().narration?.pace ?? [];
      let seconds = 0;
      while (advance(pace, fromUs, seconds) < toUs) seconds += 0.1;
      return seconds;
    },
  };
}
