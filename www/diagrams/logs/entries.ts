// Draws the entries of a log and the marks between them: commit index, last applied entry and the leader's progress.

import { nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { shortened } from '../../explain/operation-result.ts';
import { recordText } from '../../explain/two-phase-names.ts';
import type { LogCell, ProgressFrame, ServerFrame } from '../../generated/engine.ts';
import { clamp, round } from '../geometry.ts';
import { classes, dispatching } from '../selectable.ts';
import { type Emphasis, emphasisOfEntry, isNamed, spokenEmphasis } from '../spotlight.ts';
import { fitted } from '../text-size.ts';
import { type Dispatch, serverColour, termClass, type Ui } from '../types.ts';

/** Positions and sizes in the diagram. */
export interface LogsLayout {
  readonly left: number;
  /** The first index shown. It has a fraction if its column is partly out of sight. */
  readonly from: number;
  readonly count: number;
  readonly column: number;
  readonly row: number;
  readonly cell: number;
  /** Whether the logs are on a stage, where the number of a term is as large as other text. */
  readonly isStaged?: boolean;
  /** Whether an entry does not show where it is stored. */
  readonly isPlain?: boolean;
  /** Whether the columns are so narrow that an entry shows only its term. */
  readonly isNarrow?: boolean;
}

export const GAP = 4;
/** The width of a letter in an entry. */
export const LETTER = 6.7;
/** From this height on, an entry has its term above its content. A lower one has it on the right. */
const TWO_LEVELS = 25;

/** The width of an entry that its content cannot use. */
export function paddingOf(term: number, { cell, isStaged }: Pick<LogsLayout, 'cell' | 'isStaged'>): number {
  const digits = String(term).length;
  return MARGIN + (cell >= TWO_LEVELS ? 0 : isStaged ? 7 * digits + 5 : 5.7 * digits + 1);
}
const MARGIN = 6;

export const CROWN = 'M-6 4L-7 -3L-3 0L0 -4.5L3 0L7 -3L6 4Z';
/** An entry in a legend. */
export const sample = (look: 'committed' | 'open'): TemplateResult =>
  svg`<rect class="sample ${look}" x="2" y="-9" width="13" height="10" rx="2" />`;

/** The x coordinate of a log index's column, relative to the first cell. */
export const columnAt = (index: number, { from, column }: LogsLayout): number =>
  round((index - from) * column);

interface EntryLook {
  readonly committed: boolean;
  readonly applied: boolean;
  readonly disk: 'on disk' | 'relied on, but not on disk' | 'only in the page cache' | 'only in memory';
  readonly selected: boolean;
  readonly reachable: boolean;
  /** Whether the entry is involved in a violation. */
  readonly inViolation: boolean;
  readonly isDown: boolean;
  readonly emphasis: Emphasis;
  readonly hasTerm: boolean;
  /** A trace does not say where an entry is stored. */
  readonly showsDisk: boolean;
}

export const entry = (
  cell: LogCell,
  s: ServerFrame,
  layout: LogsLayout,
  reachable: boolean,
  ui: Ui,
  dispatch: Dispatch,
): TemplateResult => {
  const { index } = cell;
  const disk =
    index <= s.syncedIndex
      ? 'on disk'
      : index <= (s.claimedIndex ?? 0)
        ? 'relied on, but not on disk'
        : index <= s.writtenIndex
          ? 'only in the page cache'
          : 'only in memory';
  // A two-phase commit record is final once it is on disk.
  const committed = s.twoPhase ? disk === 'on disk' : index <= (s.committedAtStop ?? s.commitIndex);
  const applied = index <= s.lastApplied;
  const selected =
    ui.selection?.type === 'entry' && ui.selection.server === s.id && ui.selection.index === index;
  const inViolation = ui.highlight.entries.has(`${s.id} ${index}`);
  const isDown = !s.up && !s.twoPhase;
  const showsDisk = !ui.isRecorded;
  const emphasis = layout.isStaged ? emphasisOfEntry(s.id, cell, ui.spotlight) : undefined;
  const hasTerm = !s.twoPhase && isNamed('terms', ui.spotlight);
  const look = {
    committed,
    applied,
    disk,
    selected,
    reachable,
    inViolation,
    isDown,
    emphasis,
    hasTerm,
    showsDisk,
  } as const;
  const { text, term } = cell;
  const drawn = [
    index,
    text,
    term,
    ...Object.values(look),
    layout.column,
    layout.cell,
    layout.isPlain,
    layout.isNarrow,
    s.id,
  ].join();
  return svg`${guard([drawn], () => drawEntry(cell, s, layout, look, dispatch))}`;
};

const drawEntry = (
  cell: LogCell,
  s: ServerFrame,
  layout: LogsLayout,
  {
    committed,
    applied,
    disk,
    selected,
    reachable,
    inViolation,
    isDown,
    emphasis,
    hasTerm,
    showsDisk,
  }: EntryLook,
  dispatch: Dispatch,
): TemplateResult => {
  const [width, height] = [round(layout.column - GAP), layout.cell];
  const select = dispatching(dispatch, { type: 'entrySelected', server: s.id, index: cell.index });
  const isConfiguration = cell.kind === 'configuration';
  const text = isConfiguration ? `voters ${cell.text}` : cell.text;
  const knowledge = !committed
    ? 'not known to be committed'
    : applied || isDown
      ? 'committed'
      : 'committed, not applied yet';
  const state = s.twoPhase ? '' : `, term ${cell.term}, ${knowledge}`;
  const description = `${cell.index}: ${text}${state}${showsDisk ? `, ${disk}` : ''}`;
  // Only one row's cells are in the tab order: all of them would be too many stops.
  return svg`<g class=${classes('entry', isConfiguration && 'config', s.twoPhase ? serverColour(s) : termClass(cell.term), committed ? 'committed' : 'open', selected && 'selected')} role="button" tabindex=${reachable ? 0 : -1}
      aria-label=${`${s.id} entry ${description}${inViolation ? ', involved in the violation' : ''}${spokenEmphasis(emphasis)}`}
      @click=${select} @keydown=${select}>
    <rect class="body" width=${width} height=${height} rx=${isConfiguration ? Math.min(9, height / 2) : 4} />
    ${layout.isNarrow ? termAlone(cell, layout) : inscription(cell, s, layout, hasTerm)}
    ${showsDisk && !layout.isPlain ? durabilityMark(disk, width, height + 3) : nothing}
    ${inViolation ? svg`<path class="violation-mark" d="M-1.5 -1.5h${width + 3}v${height + 3}h${-width - 3}ZM-4.5 -4.5l6 6m0 -6l-6 6" />` : nothing}
    <rect class="focus" x="-1.5" y="-1.5" width=${width + 3} height=${height + 3} rx="5" />
    <title>${description}</title>
  </g>`;
};

const termAlone = ({ term }: Pick<LogCell, 'term'>, { column, cell }: LogsLayout): TemplateResult =>
  svg`<text class="of-term alone" x=${round((column - GAP) / 2)} y=${round(cell / 2 + 4)}>${term}</text>`;

/** The content of an entry, and the number of its term. The content stands in the same place without the number. */
function inscription(cell: LogCell, s: ServerFrame, layout: LogsLayout, hasTerm: boolean): TemplateResult {
  const [width, height] = [round(layout.column - GAP), layout.cell];
  const room = width - (s.twoPhase ? MARGIN : paddingOf(cell.term, layout));
  const text =
    cell.kind === 'configuration'
      ? votersText(cell.text, room)
      : shortened(s.twoPhase ? recordText(cell) : cell.text, Math.floor(room / LETTER + 0.05));
  const isAbove = height >= TWO_LEVELS && !s.twoPhase;
  const y = round(isAbove ? Math.max(21, height / 2 + 5.5) : height / 2 + 4);
  const termY = isAbove ? (layout.isStaged ? 11 : 10) : layout.isStaged ? y : Math.min(9, y);
  const hasDivider = hasTerm && layout.isStaged && !isAbove; // without it, x=1 of term 2 would read as x=12
  return svg`<text class="content" x=${round((room + MARGIN) / 2)} y=${y}>${text}</text>
    ${hasDivider ? svg`<path class="before-term" d="M${round(room + MARGIN - 0.5)} 1v${round(height - 2)}" />` : nothing}
    ${hasTerm ? svg`<text class="of-term" x=${width - (isAbove ? 4 : 3)} y=${termY}>${cell.term}</text>` : nothing}`;
}

/**
 * The line under an entry shows where it is stored: solid on disk, dotted in the page cache, wavy if a lying disk
 * claims it. An entry in memory has none.
 */
const DISK_LINES: Record<EntryLook['disk'], string> = {
  'on disk': 'on-disk',
  'only in the page cache': 'in-cache',
  'relied on, but not on disk': 'claimed',
  'only in memory': 'in-memory',
};

/** A single element for all states, so that an entry that reaches the disk keeps its element. */
export const durabilityMark = (disk: EntryLook['disk'], width: number, y: number): TemplateResult => {
  const line = DISK_LINES[disk];
  const wave = 'q2 -3.5 4 0t4 0'.repeat(Math.max(1, Math.floor((width - 4) / 8)));
  return svg`<path class=${line} d="M2 ${y}${line === 'claimed' ? wave : `H${width - 2}`}" />`;
};

/** The voters, in full if they fit, otherwise their number. */
const votersText = (text: string, room: number): string => {
  const n = text.split(' (')[0]?.split(' ').length ?? 0;
  const ways = text.includes('→') ? ['joint'] : [n === 1 ? '1 voter' : `${n} voters`, `${n}×S`];
  return fitted([text, ...ways], room + 2, 11, true);
};

/** The places without an entry, as one path. */
export const emptyPlaces = (
  cells: readonly Pick<LogCell, 'index'>[],
  snapshot: number,
  layout: LogsLayout,
): string => {
  const taken = new Set(cells.map(({ index }) => index));
  const [width, r] = [round(layout.column - GAP - 8), 4];
  const [top, side] = [round((layout.row - layout.cell) / 2), round(layout.cell - 2 * r)];
  const corner = (x: number, y: number): string => `a${r} ${r} 0 0 1 ${x} ${y}`;
  const box = `h${width}${corner(r, r)}v${side}${corner(-r, r)}h${-width}${corner(-r, -r)}v${-side}${corner(r, -r)}z`;
  return columns(layout)
    .filter((index) => !taken.has(index) && index > snapshot)
    .map((index) => `M${round(columnAt(index, layout) + GAP / 2 + r)} ${top}${box}`)
    .join('');
};

/** The visible indices. */
export const columns = ({ from, count }: LogsLayout): number[] => {
  const first = Math.floor(from);
  return Array.from({ length: count + (first === from ? 0 : 1) }, (_, i) => first + i);
};

/** A bar behind the last committed entry, and a thin one behind the last applied entry if it is an earlier one. */
export const commitBars = (s: ServerFrame, layout: LogsLayout): TemplateResult => {
  const inset = (layout.row - layout.cell) / 2 - 3;
  const bar = (index: number, name: string) => {
    const x = columnAt(index + 1, layout);
    if (index === 0 || x < 0 || index + 1 > layout.from + layout.count) return nothing;
    return svg`<line class=${name} x1=${x} x2=${x} y1=${round(inset)} y2=${round(layout.row - inset)} />`;
  };
  return svg`${bar(s.commitIndex, 'commit-bar')}${s.lastApplied < s.commitIndex ? bar(s.lastApplied, 'applied-bar') : nothing}`;
};

export const NEXT_SHAPE = 'M-5.5 -4.5H5.5L0 4Z';
export const MATCH_SHAPE = 'M-5.5 4.5H5.5L0 -4Z';

/** Marks what the leader knows about a follower: its match index and next index. */
export const progressMarks = (
  progress: ProgressFrame,
  leader: ServerFrame,
  isLarge: boolean,
  layout: LogsLayout,
): TemplateResult => {
  const top = (layout.row - layout.cell) / 2 - (layout.isStaged ? 2.5 : 0);
  const size = isLarge ? '' : ' scale(0.72)';
  const mark = (index: number, name: string, d: string, y: number, description: string) => {
    const x = round(columnAt(index, layout) + layout.column / 2);
    if (x < 0 || index >= layout.from + layout.count) return nothing;
    return svg`<path class=${name} d=${d} transform="translate(${x} ${round(y)})${size}"><title>${description}</title></path>`;
  };
  const { nextIndex, matchIndex, server } = progress;
  return svg`<g class=${classes('progress', termClass(leader.term))}>
    ${mark(nextIndex, 'next', NEXT_SHAPE, top, `Next index: ${leader.id} sends entry ${nextIndex} to ${server} next`)}
    ${mark(matchIndex, 'match', MATCH_SHAPE, layout.row - top, `Match index: ${leader.id} knows that the log of ${server} matches its own up to entry ${matchIndex}`)}
  </g>`;
};

/** How a leader sends to a follower, by the state of its progress. */
export const PROGRESS_SHAPES: Record<
  ProgressFrame['state'],
  { readonly path: string; readonly text: string }
> = {
  probe: {
    path: 'm-2.2 -2c0 -3 4.6 -3 4.6 -0.2c0 1.6 -2.3 1.6 -2.3 3.4m0 2.2v0.4',
    text: 'probes where their logs match, one message at a time',
  },
  replicate: {
    path: 'm-4 -3.5l3.5 3.5l-3.5 3.5m4.5 -7l3.5 3.5l-3.5 3.5',
    text: 'knows where their logs match and sends new entries',
  },
  snapshot: { path: 'm-3.5 -3.5h7v7h-7zm1.5 -2.2h4', text: 'sends a snapshot first' },
};

export const cellHeight = (row: number): number => clamp(row - (row > 30 ? 14 : 8), 8, 46);
