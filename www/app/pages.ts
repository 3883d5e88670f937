// The features that only the playground's own website has. The element's bundles do without their code.

import { Lazy } from '../base/engine/lazy.ts';
import { HOMEWORK } from '../features/homework/series.ts';
import { puzzleSlots } from '../features/puzzles/series.ts';

puzzleSlots.series = HOMEWORK;

export const FEATURE_PAGES = {
  puzzles: new Lazy(() => import('../features/puzzles/page/puzzles-page.ts')),
  homework: new Lazy(() => import('../features/homework/page/homework-page.ts')),
};
