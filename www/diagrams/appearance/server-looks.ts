// Finds the room that a server needs with the author's names and labels.

import { isHidden, labelOf, nameOf, type Styled } from '../appearance.ts';
import { noteCount } from '../cluster/server-labels.ts';
import { NAME_ROOM, NOTE_HEIGHT, type ServerLayout } from '../cluster/server-room.ts';
import type { Zone } from '../cluster/zones.ts';
import { clamp } from '../geometry.ts';
import { textWidth, wrapped } from '../text-size.ts';

/** Names that would be smaller than this stand below their circles. */
const SMALLEST_NAME = 11;
/** Two servers with texts this wide fit side by side on a phone. Most Latin names of 16 letters need no second line then. */
const WIDEST_TEXT = 136;

const boldWidth = (text: string): number => textWidth(text, 12, true);

function nameLines(name: string): string[] {
  if (boldWidth(name) <= WIDEST_TEXT) return [name];
  // One letter more than half, so that the second line is the shorter one.
  return wrapped(name, textWidth(name, 12) / 2 + 11, 12);
}

/** All names have one size, and all stand inside their circles or all below them. */
export function serverLook(r: number, lines: ServerLayout['lines'], zones: readonly Zone[], ui: Styled) {
  const ids = zones.flatMap(({ servers }) => servers);
  const nameSize = (NAME_ROOM * r) / Math.max(...ids.map((id) => textWidth(nameOf(ui, id), 1, true)));
  const namesBelow = new Map(
    nameSize < SMALLEST_NAME ? ids.map((id) => [id, nameLines(nameOf(ui, id))]) : [],
  );
  const names = [...namesBelow.values()];
  const roleLines = isHidden(ui, 'roles') ? 0 : lines;
  const count = Math.max(0, ...names.map(({ length }) => length)) + roleLines + noteCount(ui, r);
  const roles = roleLines > 0 ? (['leader', 'stale leader', 'candidate'] as const) : [];
  const widest = Math.max(
    ...names.flat().map((line) => boldWidth(line) + 4),
    ...roles.map((role) => textWidth(labelOf(ui, role), lines === 2 ? 12 : 11, lines === 2)),
  );
  const text = count === 0 ? 0 : clamp(widest, lines === 2 ? 96 : 72, WIDEST_TEXT + 4);
  const extras = zones.flatMap(({ clients }) =>
    clients.map((id) => textWidth(nameOf(ui, id), 11, true) - textWidth(id, 11, true)),
  );
  return {
    r,
    lines,
    nameSize,
    namesBelow,
    clientExtra: Math.max(0, ...extras),
    margins: { above: lines === 0 ? 16 : 19, below: 10 + count * NOTE_HEIGHT, beside: 11, text },
  } satisfies ServerLayout;
}

/** For a row of servers on a phone, where each has only this width. */
export function slimLook(zones: readonly Zone[], width: number, ui: Styled): ReturnType<typeof serverLook> {
  const look = serverLook(20, 1, zones, ui);
  // "candidate" needs the least of these widths.
  const text =
    look.namesBelow.size > 0
      ? look.margins.text
      : Math.min(look.margins.text, Math.max(58, Math.floor(width)));
  return { ...look, margins: { ...look.margins, beside: 9, text } };
}
