// The buttons of `server-click`. They lie over the servers of the pictures, and shrink with them.

import { nothing, svg } from 'lit-html';
import { labelOf, nameOf } from '../../../diagrams/appearance.ts';
import type { PlacedPicture } from '../layout/draw.ts';
import type { DrawnServer } from '../state/painters.ts';
import { isOut } from '../state/server-click.ts';
import type { FigurePageProps } from '../state/state.ts';

/** Leaves room for the ring of the pointer and the focus. */
const MARGIN = 6;
/** A fingertip needs 44 px. */
const LEAST_RADIUS = 22;

const LABELS = {
  crash: { in: 'Crash #', out: 'Restart #' },
  cut: { in: 'Cut off #', out: 'Reconnect #' },
} as const;

export function serverButtons(
  { viewModel: { ui }, state, dispatch }: FigurePageProps,
  pictures: readonly PlacedPicture[],
) {
  const click = state.scene.serverClick;
  if (!click) return nothing;
  return pictures.map(({ box, panel: { frame }, servers = [] }) => {
    // In the order of the frame, so that the focus stays with its server when that moves.
    const drawn = frame.servers.flatMap(({ id }) => servers.find((one) => one.id === id) ?? []);
    return drawn.map((server) => {
      const { id } = server;
      const action = { type: 'figureServerClicked', server: id, isOut: isOut(click, frame, id) } as const;
      const label = labelOf(ui, LABELS[click][action.isOut ? 'out' : 'in'], nameOf(ui, id));
      return serverButton(box, server, label, () => dispatch(action));
    });
  });
}

export function serverButton(
  box: PlacedPicture['box'],
  { x, y, radius }: DrawnServer,
  label: string,
  press: (event: Event) => void,
) {
  const r = Math.max(radius + MARGIN, LEAST_RADIUS);
  return svg`<foreignObject x=${box.x + x - r} y=${box.y + y - r} width=${2 * r} height=${2 * r}><button type="button"
    aria-label=${label} title=${label} @click=${press}></button></foreignObject>`;
}
