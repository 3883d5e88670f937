// The sizes at which a stage draws the cluster and the logs. The story and the article have only a few, which they scale to their area. So a picture
// that was drawn ahead, without knowing the window, is the same as the one that the engine draws.

import type { Size } from '../../diagrams/types.ts';

/** A size of the diagram, and the smallest area for which it is chosen. */
export interface Shape {
  readonly size: Size;
  readonly from: Size;
}

/** The smallest text of an enlarged diagram has 11 px. From this zoom on it has 16 px, which can be read on a projector. */
export const READABLE_ZOOM = 1.46;

const shape = (width: number, height: number, zoom: number): Shape => ({
  size: { width, height },
  from: { width: Math.ceil(width * zoom), height: Math.ceil(height * zoom) },
});

/** The shapes of each diagram. The first one that fits is chosen. */
export type Shapes = Readonly<Record<'cluster' | 'logs', readonly Shape[]>>;

export const STORY_SHAPES: Shapes = {
  cluster: [
    shape(580, 400, READABLE_ZOOM),
    shape(550, 316, READABLE_ZOOM),
    shape(500, 360, 1.2),
    shape(580, 280, 1.1),
    shape(330, 350, 1),
    shape(340, 250, 0.82),
  ],
  logs: [
    shape(270, 316, 2),
    shape(520, 160, 1.2),
    shape(270, 290, 1),
    shape(320, 186, 1),
    shape(320, 124, 0.85),
    shape(184, 250, 0.85),
  ],
};

export const ARTICLE_SHAPES: Shapes = {
  cluster: [shape(550, 280, 0.9), shape(380, 280, 0.95), shape(360, 290, 0.75), shape(360, 190, 0.75)],
  logs: [shape(190, 280, 0.9), shape(360, 96, 0.75)],
};

/** The size of the diagram for an area. If no shape fits, the diagram is not scaled. */
export const sizeFor = (shapes: readonly Shape[], area: Size): Size =>
  shapes.find(({ from }) => area.width >= from.width && area.height >= from.height)?.size ?? area;

/** A window of less than this height has no room for anything below the cluster. */
const LOW = 480;

/** Whether the sentence and the controls are next to the cluster. */
export const isLow = ({ width, height }: Size): boolean => height < LOW && width > height;

/** Whether the logs, or a panel in their place, are below the cluster. Otherwise they are beside it. */
export const isStacked = (page: Size): boolean =>
  page.height > page.width || (page.width < 640 && !isLow(page));
