// Computes the sizes of the panes on both sides of each divider. All lengths are CSS pixels.

import { clamp } from '../diagrams/geometry.ts';
import type { Size } from '../diagrams/types.ts';
import type { Divider, Layout } from './layout.ts';

/** The share of the available length that the first pane gets, from 0 to 1, and the limits within which the reader can change it. */
export interface PaneSize {
  readonly share: number;
  readonly min: number;
  readonly max: number;
}

/** The height of the comparison of read modes: five rows, their column headings and the heading of the card. */
const READS_HEIGHT = 196;

/** The height at which the card of controls shows the main ones of a tab. It opens with the faults, which leave more room for the events. */
const CONTROLS_HEIGHT = { faults: 312, others: 440 };

/** The minimum lengths of the panes before and after each divider. */
const MIN_LENGTHS: Record<Divider, readonly [before: number, after: number]> = {
  cluster: [220, 220],
  side: [400, 340],
  editor: [300, 340],
  'space-time': [180, 130],
  lower: [120, 120],
  reads: [130, 110],
  text: [160, 90],
};

/** The parts of the state on which pane sizes depend. */
export interface PaneContext {
  readonly layout: Layout;
  readonly page: Size;
  readonly paneSizes: Readonly<Partial<Record<Divider, number>>>;
  /** Whether the scenario's text is open. It replaces the controls. */
  readonly editing: boolean;
  /** The tab below the scenario's text. The controls need more room than the events. */
  readonly tab?: string;
  /** The open tab of the controls. */
  readonly group?: string | null;
}

/** The position of a divider: where the reader has moved it, or its default. */
export function paneSizeOf(divider: Divider, context: PaneContext): PaneSize {
  const { layout, page, paneSizes } = context;
  const wide = layout === 'wide';
  const [before, after] = !wide && divider === 'side' ? [240, 240] : MIN_LENGTHS[divider];
  const length = Math.max(1, lengthOf(divider, context));
  const min = clamp(before / length, 0.1, 0.5);
  const max = clamp(1 - after / length, 0.5, 0.9);
  const column = wide ? clamp(page.width * 0.21, 344, 440) : page.width / 2;
  const defaults: Record<Divider, number> = {
    cluster: 0.476,
    side: 1 - column / length,
    editor: 1 - (wide ? clamp(page.width * 0.44, 400, 680) : page.width * 0.54) / length, // 80 characters, where there is room
    'space-time': wide ? 0.54 : clamp(1 - 238 / length, 0.4, 0.58),
    lower: wide
      ? Math.max(
          0.54,
          CONTROLS_HEIGHT[(context.group ?? 'faults') === 'faults' ? 'faults' : 'others'] / length,
        )
      : 0.5,
    reads: 1 - READS_HEIGHT / length,
    text: context.tab === 'controls' ? 0.36 : wide ? 0.68 : 0.6,
  };
  return { share: clamp(paneSizes[divider] ?? defaults[divider], min, max), min, max };
}

/** Whether there is room for the comparison of read modes below the logs. If not, the two share a place as tabs. */
export const readsFitBelowLogs = (context: PaneContext): boolean => lengthOf('reads', context) > 340;

/** The approximate length that the two panes of a divider share. */
function lengthOf(divider: Divider, context: PaneContext): number {
  const { width, height } = context.page;
  if (divider === 'reads') return lengthOf('space-time', context) * paneSizeOf('space-time', context).share;
  if (divider === 'space-time' || divider === 'lower' || divider === 'text') return height - 146; // without the title row, the bottom bar and the margins
  return divider === 'cluster'
    ? width * paneSizeOf(context.editing ? 'editor' : 'side', context).share
    : width;
}
