// The legend of the logs on a stage. It has the marks that the logs draw, in as many lines as they need.

import { svg, type TemplateResult } from 'lit-html';
import type { Frame } from '../../generated/engine.ts';
import { round } from '../geometry.ts';
import { isNamed, type Spotlight } from '../spotlight.ts';
import { textWidth } from '../text-size.ts';
import { durabilityMark, MATCH_SHAPE, NEXT_SHAPE, sample } from './entries.ts';

export const LEGEND_LINE = 17;
/** The width of a mark, with the space after it. */
const MARK = 19;

interface Item {
  readonly mark: TemplateResult;
  /** The ways to say it, the longest first. */
  readonly texts: readonly string[];
  /** An item that is not shown keeps its place, so that the others do not move. */
  readonly isShown?: boolean;
}

/** What the logs draw. */
export interface Drawn {
  readonly isPlain: boolean;
  readonly hasOnlyTerms: boolean;
  readonly hasIndexes: boolean;
}

/** The items, the most needed first. */
export function legendItems(
  { protocol, servers }: Frame,
  drawn: Drawn,
  spotlight: Spotlight | undefined,
): Item[] {
  const triangle = (name: string, d: string, text: string): Item => ({
    mark: svg`<path class="sample ${name}-sign" d=${d} transform="translate(8.5 -4)" />`,
    texts: [text],
  });
  const indexes = drawn.hasIndexes
    ? [triangle('next', NEXT_SHAPE, 'nextIndex'), triangle('match', MATCH_SHAPE, 'matchIndex')]
    : [];
  if (drawn.hasOnlyTerms) return indexes;
  const isRaft = protocol === 'raft';
  const states = [
    { mark: sample('committed'), texts: [isRaft ? 'committed' : 'on disk'] },
    {
      mark: sample('open'),
      texts: isRaft ? ['not known to be committed', 'not known to be'] : ['not on disk'],
    },
  ];
  if (!isRaft) return states;
  // The mark has room for one digit.
  const shortTerms = servers.map(({ log }) => log.findLast(({ term }) => term < 10)?.term ?? 1);
  const term = {
    mark: svg`<text class="caption term-sample" x="8.5">${Math.max(...shortTerms)}</text>`,
    texts: drawn.isPlain ? ['term of the entry', 'term'] : ['term'],
    isShown: isNamed('terms', spotlight),
  };
  const details = [
    { mark: svg`<line class="commit-bar" x1="10" x2="10" y1="-9" y2="1" />`, texts: ['commit index'] },
    { mark: durabilityMark('on disk', 17, -3), texts: ['on disk'] },
    {
      mark: durabilityMark('only in the page cache', 17, -3),
      texts: ['not on disk yet', 'not yet'],
      isShown: servers.some(({ syncedIndex, writtenIndex }) => writtenIndex > syncedIndex),
    },
  ];
  return [...indexes, ...states, term, ...(drawn.isPlain ? [] : details)];
}

interface PlacedItem extends Item {
  readonly text: string;
  readonly x: number;
  readonly line: number;
}

/** Places the items in at most this many lines. If they need more, they get shorter texts, and the last ones are left out. */
export function placeLegend(items: readonly Item[], width: number, lines: number): PlacedItem[] {
  const flow = (way: number): PlacedItem[] => {
    let [x, line] = [0, 0];
    return items.map((item) => {
      const text = item.texts.at(way) ?? '';
      const length = MARK + textWidth(text);
      if (x > 0 && x + length > width) [x, line] = [0, line + 1];
      const placed = { ...item, text, x, line };
      x += length + 8;
      return placed;
    });
  };
  const fits = ({ x, text, line }: PlacedItem) => line < lines && x + MARK + textWidth(text) <= width;
  const [long, short] = [flow(0).filter(fits), flow(-1).filter(fits)];
  const kept = long.length >= Math.min(2, short.length) && long[1]?.mark === short[1]?.mark ? long : short;
  return kept.length < 2 ? [] : kept; // one item alone explains no difference
}

export const legendWidth = (items: readonly PlacedItem[]): number =>
  Math.max(0, ...items.map(({ x, text }) => x + MARK + textWidth(text)));

export const drawLegend = (items: readonly PlacedItem[], top: number): TemplateResult =>
  svg`<g class="log-legend" aria-hidden="true">${items
    .filter(({ isShown = true }) => isShown)
    .map(
      ({ mark, text, x, line }) =>
        svg`<g transform="translate(${round(x)} ${round(top + (line + 1) * LEGEND_LINE - 3)})">${mark}<text class="caption start" x=${MARK}>${text}</text></g>`,
    )}</g>`;
