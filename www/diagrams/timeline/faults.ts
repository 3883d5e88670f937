// What happens to the cluster besides crashes and pauses: partitions, cut links, and changes of members, settings, clocks and disks.

import type { LaneMark, Lanes, WallSpan } from '../../generated/engine.ts';
import { labelOf, nameOf, type Styled, translated, withNames } from '../appearance.ts';
import type { Window } from '../geometry.ts';
import type { Row, Sheet } from './sheet.ts';

export interface Note {
  readonly atUs: number;
  readonly look: 'warn' | 'plain';
  readonly texts: readonly string[];
}

/** The servers outside the largest side of a partition, and those that have lost all links to the others. */
export function cutOff({ groups, cuts }: WallSpan, servers: readonly string[]): string[] {
  const sides = groups.map((group) => group.filter((name) => servers.includes(name)));
  const [, ...smaller] = sides.sort((a, b) => b.length - a.length);
  const apart = new Set(smaller.flat());
  const links = new Set(cuts.map(({ from, to }) => `${from} ${to}`));
  const isAlone = (id: string) =>
    servers.every((other) => other === id || (links.has(`${id} ${other}`) && links.has(`${other} ${id}`)));
  return servers.filter((id) => apart.has(id) || (servers.length > 1 && isAlone(id)));
}

function wallTexts(ui: Styled, wall: WallSpan, servers: readonly string[]): string[] {
  const names = cutOff(wall, servers).map((id) => nameOf(ui, id));
  const short = labelOf(ui, 'cut');
  if (names.length === 1) return [labelOf(ui, '# is cut off', ...names), short];
  if (names.length > 1) {
    const counted = labelOf(ui, '# servers are cut off', names.length);
    return [...(names.length <= 3 ? [labelOf(ui, '# are cut off', names.join(', '))] : []), counted, short];
  }
  const [first] = wall.cuts;
  const isOneLink = wall.cuts.every(({ from, to }) =>
    [from, to].every((end) => end === first?.from || end === first?.to),
  );
  if (!first || !isOneLink) return [labelOf(ui, first ? 'links cut' : 'partition'), short];
  const label = wall.cuts.length > 1 ? 'link # ↔ # cut' : 'link # → # cut';
  return [labelOf(ui, label, nameOf(ui, first.from), nameOf(ui, first.to)), short];
}

function markTexts(ui: Styled, { kind, server, text }: LaneMark): string[] {
  const short = labelOf(
    ui,
    kind === 'clockJumped' ? 'clock' : kind === 'disk' ? 'disk' : kind === 'setting' ? 'setting' : 'members',
  );
  // The engine's text of a configuration is a label, followed by the servers.
  const inLanguage =
    kind === 'configuration' ? text.replace(/^\w+/, (word) => translated(ui, word)) : translated(ui, text);
  const said = withNames(ui, inLanguage);
  if (server === null || kind === 'configuration') return [said, short];
  return [
    labelOf(ui, '#: #', nameOf(ui, server), said),
    labelOf(ui, '#: #', nameOf(ui, server), short),
    short,
  ];
}

/** In the order of time, with one note for each moment. */
export function notesOf(
  ui: Styled,
  { marks, walls }: Lanes,
  servers: readonly string[],
  window: Window,
): Note[] {
  const notes = new Map<number, Note>();
  const configurations = new Set<string>();
  for (const mark of marks) {
    const { kind, atUs } = mark;
    if (kind === 'cut' || kind === 'healed') {
      const wall = walls.findLast(({ fromUs, toUs }) => fromUs === atUs && toUs > atUs);
      if (wall) notes.set(atUs, { atUs, look: 'warn', texts: wallTexts(ui, wall, servers) });
      else notes.set(atUs, { atUs, look: kind === 'cut' ? 'warn' : 'plain', texts: [labelOf(ui, kind)] });
    } else if (kind === 'configuration') {
      // Each server adopts a configuration at its own time. Only the first is of interest.
      if (!configurations.has(mark.text))
        notes.set(atUs, { atUs, look: 'plain', texts: markTexts(ui, mark) });
      configurations.add(mark.text);
    } else if (kind !== 'violation' && !notes.has(atUs))
      notes.set(atUs, { atUs, look: kind === 'setting' ? 'plain' : 'warn', texts: markTexts(ui, mark) });
  }
  return [...notes.values()].filter(({ atUs }) => atUs > 0 && atUs >= window.fromUs && atUs < window.toUs);
}

/** With more notes than this, lines across the lanes would hide the bands' shapes. They become ticks. */
const MOST_LINES = 12;

export function drawNoteLines(sheet: Sheet, notes: readonly Note[], lanes: Row): void {
  const row = notes.length > MOST_LINES ? { y: lanes.y, height: 3 } : lanes;
  let lastX = -Infinity;
  for (const { atUs, look } of notes) {
    const x = sheet.x(atUs);
    if (x < lastX + 3) continue;
    sheet.line(x, row, look);
    lastX = x;
  }
}

export function drawNoteTexts(sheet: Sheet, notes: readonly Note[], row: Row): void {
  if (notes.length > MOST_LINES) return;
  for (const { atUs, look, texts } of notes.toSorted(
    (a, b) => Number(b.look === 'warn') - Number(a.look === 'warn'),
  )) {
    const x = sheet.x(atUs);
    const spots = [
      { x, side: 'middle' },
      { x: x - 2, side: 'start' },
      { x: x + 2, side: 'end' },
    ] as const;
    sheet.label(texts, spots, row, { look });
  }
}
