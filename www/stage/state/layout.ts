// The layouts of the page and the views in them. All lengths are CSS pixels.

import type { Size } from '../../diagrams/types.ts';
import type { Pane } from '../scene/scene.ts';

export type Layout = 'wide' | 'medium' | 'narrow';

export const VIEW_NAMES: Record<Pane, string> = {
  cluster: 'Cluster',
  logs: 'Logs',
  'space-time': 'Space-time',
  events: 'Events',
  reads: 'Reads',
  controls: 'Controls',
  scenario: 'Scenario',
};

/** The height of a stage in an article, with the link below it. embed/in-article.css has it too. */
export const ARTICLE_HEIGHT = 428;

/** The height of *Ask the logs* in a frame. */
export const QUESTION_HEIGHT = 640;

/** The layout for an element of this size. */
export function layoutFor({ width, height }: Size): Layout {
  if (width < 640 || height < 460) return 'narrow';
  return width >= 1100 && height >= 640 ? 'wide' : 'medium';
}
