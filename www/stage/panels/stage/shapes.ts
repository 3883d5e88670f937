// The sizes at which a stage draws the cluster and the logs. The story has only a few, which it scales to its area. So a picture
// that was drawn ahead, without knowing the window, is the same as the one that the engine draws.

import type { Size } from '../../../diagrams/types.ts';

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

/** The opening's logs never have more than six entries. */
export const STORY_SHAPES: Shapes = {
  cluster: [
    shape(372, 328, READABLE_ZOOM),
    shape(338, 308, READABLE_ZOOM),
    shape(372, 288, 1.15),
    shape(330, 290, 1),
    shape(340, 250, 0.82),
    shape(340, 190, 0.9),
  ],
  logs: [shape(330, 250, 1.1), shape(320, 152, 0.8), shape(210, 152, 0)],
};

/** The size of the diagram for an area. If no shape fits, the diagram is not scaled. */
export const sizeFor = (shapes: readonly Shape[], area: Size): Size =>
  shapes.find(({ from }) => area.width >= from.width && area.height >= from.height)?.size ?? area;
