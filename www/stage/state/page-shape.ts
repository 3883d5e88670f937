// What the size of the page leaves room for on the stage.

import type { Size } from '../../diagrams/types.ts';

/** A window of less than this height has no room for anything below the cluster. */
const LOW = 480;

/** Whether the sentence and the controls are next to the cluster. */
export const isLow = ({ width, height }: Size): boolean => height < LOW && width > height;

/** Whether the page is too small for the logs and the whole analysis together, or for a drawer below them. */
export function isSmall(page: Size): boolean {
  if (isStacked(page)) return page.width < 700 || page.height < 860;
  return page.width < 960 || page.height < (page.width < 1200 ? 560 : LOW);
}

/** Whether the bottom bar has room for *Start over*. Otherwise it is under *Options*. */
export const fitsStartOver = (page: Size): boolean => page.width >= 1200 && !isLow(page);

/** Whether cards and panels find room beside the logs, so that the cluster never moves. The style sheets have this width too. */
export const holdsStill = (page: Size): boolean => page.width >= 960 && !isLow(page);

/** Whether the logs, or a panel in their place, are below the cluster. Otherwise they are beside it. */
export const isStacked = (page: Size): boolean =>
  page.height > page.width || (page.width < 640 && !isLow(page));

/**
 * How the stage arranges its parts. `wide` has room for a column beside the cluster and the logs, and `two-columns` has not. `upright` has
 * everything below the cluster. `sideways` is for a low window, and has the controls in a third column.
 */
export type Arrangement = 'wide' | 'two-columns' | 'upright' | 'sideways';

export function arrangementOf(page: Size): Arrangement {
  if (isLow(page)) return 'sideways';
  if (isStacked(page)) return 'upright';
  return isSmall(page) ? 'two-columns' : 'wide';
}

/** The classes by which stage/style/stage-grid.css follows the page's size. */
export const gridClasses = (page: Size): string =>
  `stage-grid grid-${arrangementOf(page)} ${isSmall(page) ? 'tight' : 'roomy'}`;
