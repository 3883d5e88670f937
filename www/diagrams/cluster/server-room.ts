// The sizes of servers in the cluster diagram, and the room that they need.

import { type Box, overlap, type Point, type Size } from '../geometry.ts';

/** How servers are drawn: their radius, and the number of text lines below them. */
export interface ServerLayout {
  readonly r: number;
  readonly lines: 0 | 1 | 2;
  /** How many further lines the spotlight needs, for a lease and a value. They are never dropped. */
  readonly notes?: number;
  /** In a figure: the margins for its names and labels. */
  readonly margins?: ServerMargins;
  /** The largest font size at which all names fit into their circles, and the lines of each name if that is too small. */
  readonly nameSize?: number;
  readonly namesBelow?: ReadonlyMap<string, readonly string[]>;
  /** How much wider the clients are because of their names. */
  readonly clientExtra?: number;
  /** The space between the servers' labels and the clients below them. */
  readonly clientGap?: number;
}

type ServerMargins = Record<'above' | 'below' | 'beside' | 'text', number>;

/** The width of a name inside a circle, in radii. */
export const NAME_ROOM = 1.75;

const sizes = (largest: number, smallest: number, lines: ServerLayout['lines']): ServerLayout[] =>
  Array.from({ length: largest - smallest + 1 }, (_, i) => ({ r: largest - i, lines }));

/** From the largest to the smallest. Text lines are dropped before circles get too small for their name. */
export const SERVER_SIZES: readonly ServerLayout[] = [
  ...sizes(44, 24, 2),
  ...sizes(27, 14, 1),
  ...sizes(20, 9, 0),
];

/** The sizes with labels on a steady stage. As long as the circles stay readable, there is a line for the role and one for the value. */
export const STEADY_SIZES: readonly ServerLayout[] = [
  ...sizes(29, 24, 2),
  ...sizes(25, 18, 1).map((look) => ({ ...look, notes: 1 })),
  ...sizes(24, 11, 1),
];

/** Servers of this size are not crowded: there is room for messages between them. */
export const isSpacious = ({ r, lines }: ServerLayout): boolean => r > 20 && lines > 0;

/** The space outside the circle, by the number of text lines: timer ring, votes or crown above, and text of a width below. */
const MARGINS = [
  { above: 16, below: 8, beside: 8, text: 0 },
  { above: 17, below: 23, beside: 8, text: 72 },
  { above: 19, below: 38, beside: 11, text: 88 },
] as const;

export const NOTE_HEIGHT = 14;

function marginsOf({ lines, notes = 0, margins = MARGINS[lines] }: ServerLayout): ServerMargins {
  if (notes === 0) return margins;
  const below = Math.max(margins.below, 9) + notes * NOTE_HEIGHT;
  return { ...margins, below, text: Math.max(margins.text, MARGINS[1].text) };
}

/** How wide the text below a server may be. */
export const textRoom = (look: ServerLayout): number => cellOf(look).width;

/** The size of a server with all that belongs to it, and how far below its top the centre of the circle is. */
export function cellOf(look: ServerLayout): Size & { readonly top: number } {
  const [{ r }, { above, below, beside, text }] = [look, marginsOf(look)];
  return { width: Math.max(2 * (r + beside), text), height: 2 * r + above + below, top: r + above };
}

/** The boxes that a server covers: its circle with the marks around it, and its text. */
export function boxesOf({ x, y }: Point, look: ServerLayout): Box[] {
  const [{ r }, { above, below, beside, text }] = [look, marginsOf(look)];
  const circle = { x: x - r - beside, y: y - r - above, width: 2 * (r + beside), height: 2 * r + above + 8 };
  return text === 0 ? [circle] : [circle, { x: x - text / 2, y: y + r + 8, width: text, height: below - 8 }];
}

/** Whether no servers overlap and, for large circles, enough of the links between them is visible. */
export function hasEnoughSpace(points: readonly Point[], look: ServerLayout): boolean {
  const least = isSpacious(look) ? look.r * (points.length > 6 ? 2.9 : 3.5) : 0;
  return points.every((a, i) =>
    points
      .slice(i + 1)
      .every(
        (b) =>
          Math.hypot(a.x - b.x, a.y - b.y) >= least &&
          !boxesOf(a, look).some((part) => boxesOf(b, look).some((other) => overlap(part, other))),
      ),
  );
}
