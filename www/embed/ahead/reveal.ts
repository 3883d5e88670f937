// A script of a few hundred bytes that runs long before the page's own. It shows the bar, and the first picture if the story opens.

import { FIRST_PICTURE } from '../../app/element-content.ts';
import type { Size } from '../../diagrams/types.ts';
import { isPastOpening, keptRun } from '../../stage/controller/memory.ts';
import { placeBar } from '../../stage/shell/bar.ts';
import { visitorLanguage } from '../../stage/shell/language.ts';
import { loadFailure } from '../../stage/shell/load-failure.ts';
import { layoutFor } from '../../stage/state/layout.ts';
import { gridClasses, isLow } from '../../stage/state/page-shape.ts';

/** Other websites add these parameters to their links. Any other one may choose what the page shows. */
const TRACKING = /^(utm_\w+|ref|\w+clid)$/;

// The bar and the picture are English, so a Chinese reader waits for their own.
const isEnglish = visitorLanguage() === 'en';
placeBar();
document.querySelector('.site-bar')?.classList.toggle('untranslated', !isEnglish);
document
  .querySelector('script[type=module]')
  ?.addEventListener('error', () => document.querySelector('raft-playground')?.replaceWith(loadFailure()));
const picture = document.querySelector(FIRST_PICTURE);
const isPlain =
  location.hash === '' &&
  [...new URLSearchParams(location.search).keys()].every((name) => TRACKING.test(name));
if (isPlain && isEnglish && keptRun.read() === null && !isPastOpening()) {
  const measure = () => ({ width: innerWidth, height: picture?.parentElement?.clientHeight ?? innerHeight });
  const arrange = (size: Size) =>
    picture
      ?.querySelector('.stage-main')
      ?.setAttribute('class', `stage-main ${gridClasses(size)} detail-none view-logs opening`);
  const size = measure();
  picture?.firstElementChild?.classList.add(layoutFor(size), ...(isLow(size) ? ['low'] : []));
  arrange(size);
  addEventListener('resize', () => arrange(measure()));
  picture?.classList.remove('unconfirmed');
  // Loading the logs' font takes a slow phone about 40 ms, which the cluster need not wait for.
  const logs = picture?.querySelector('.stage-logs .drawing');
  logs?.toggleAttribute('hidden');
  requestAnimationFrame(() => setTimeout(() => logs?.toggleAttribute('hidden')));
  // The element repeats these clicks as soon as it runs.
  picture?.querySelector('.stage-cluster')?.removeAttribute('inert');
  for (const control of picture?.querySelectorAll('[data-control], .server') ?? [])
    control.addEventListener('click', () => control.classList.add('pressed'));
} else picture?.remove();
