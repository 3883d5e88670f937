// Draws a lane from its stretches. Many short ones in a row become one grey band.

import { svg } from 'lit-html';
import type { Outage } from '../../generated/engine.ts';
import { isHidden, labelOf } from '../appearance.ts';
import { round, type Window } from '../geometry.ts';
import { BOLT } from '../signs.ts';
import { termClass } from '../types.ts';
import type { Row, Sheet } from './sheet.ts';

export interface Stretch extends Window {
  readonly look:
    | 'leader'
    | 'candidate'
    | 'preCandidate'
    | 'follower'
    | 'paused'
    | 'down'
    | 'empty'
    | 'merged';
  /** Whether the server is down because it was removed, which is no fault. */
  readonly removed?: boolean;
  readonly outage?: Outage | null;
  readonly term: number;
  readonly texts: readonly string[];
}

/** A narrower band has no room for its dashes. */
const SHORT_WIDTH = 6;
const BOLT_WIDTH = 13;
/** An election is a few short stretches, and should stay visible as such. */
const MOST_SHORT = 3;

/** A gap between two stretches stands for short ones that the engine has left out. */
export function merged(sheet: Sheet, stretches: readonly Stretch[]): Stretch[] {
  const result: Stretch[] = [];
  let short: Stretch[] = [];
  const flush = () => {
    const needsMerging = short.length > MOST_SHORT || short.some(({ look }) => look === 'merged');
    result.push(...(needsMerging ? [asOne(sheet, short)] : short));
    short = [];
  };
  for (const [i, stretch] of stretches.entries()) {
    const before = stretches[i - 1];
    if (before && before.toUs < stretch.fromUs)
      short.push({ fromUs: before.toUs, toUs: stretch.fromUs, look: 'merged', term: 0, texts: [] });
    if (sheet.x(stretch.toUs) - sheet.x(stretch.fromUs) < SHORT_WIDTH) short.push(stretch);
    else {
      flush();
      result.push(stretch);
    }
  }
  flush();
  return result;
}

function asOne({ ui }: Sheet, parts: readonly Stretch[]): Stretch {
  const withTerm = parts.filter(({ look }) => look !== 'empty');
  const terms = withTerm.filter(({ look }) => look !== 'merged').map(({ term }) => term);
  // What the engine has left out lies between its neighbours. At either end, it could have any term.
  const isKnown = withTerm[0]?.look !== 'merged' && withTerm.at(-1)?.look !== 'merged';
  const [least, most] = [Math.min(...terms), Math.max(...terms)];
  const many = labelOf(ui, 'many changes');
  const range = labelOf(ui, 'terms #–#', least, most);
  const hasRange = isKnown && least < most && !isHidden(ui, 'term-numbers');
  return {
    fromUs: parts[0]?.fromUs ?? 0,
    toUs: parts.at(-1)?.toUs ?? 0,
    look: 'merged',
    term: 0,
    texts: hasRange ? [labelOf(ui, '#, #', many, range), range, `${least}–${most}`, '…'] : [many, '…'],
  };
}

export function drawStretches(sheet: Sheet, row: Row, stretches: readonly Stretch[]): void {
  const shown = stretches.filter((stretch) => sheet.shows(stretch) && stretch.toUs > stretch.fromUs);
  for (const stretch of shown) {
    const { look, term, texts } = stretch;
    const box = sheet.box(stretch, row);
    if (look === 'follower' || look === 'down') {
      const d = `M${box.x} ${row.y + row.height - 0.75}h${box.width}`;
      sheet.shapes.push(svg`<path class="floor ${look} ${termClass(term)}" d=${d} />`);
    } else if (look !== 'empty') {
      // Half of an outline lies outside of its shape.
      const inset = look !== 'leader' && box.width >= SHORT_WIDTH ? 0.75 : 0;
      const inner = {
        x: box.x + inset,
        y: box.y + 0.75,
        width: box.width - 2 * inset,
        height: box.height - 1.5,
      };
      sheet.band(look === 'leader' ? box : inner, {
        look: box.width < SHORT_WIDTH ? `${look} thin` : look,
        term,
        texts,
      });
    }
  }
  for (const stretch of shown) {
    if (stretch.look !== 'down') continue;
    const { x, width } = sheet.box(stretch, row);
    const bolt = { x, y: row.y + row.height / 2 - 7, width: BOLT_WIDTH, height: 14 };
    const isCrash = !stretch.removed && stretch.outage !== 'unpowered';
    const hasBolt = isCrash && width >= BOLT_WIDTH && row.height >= 12 && sheet.isFree(bolt);
    if (hasBolt) {
      sheet.occupy(bolt);
      sheet.shapes.push(svg`<path class="bolt" d="M${round(x + 7)} ${round(bolt.y + 6.5)}${BOLT}" />`);
    }
    const start = x + (hasBolt ? BOLT_WIDTH + 3 : 5);
    sheet.label(stretch.texts, [{ x: start, side: 'start', within: [x, x + width] }], row, {
      look: stretch.removed ? 'plain' : 'bad',
    });
  }
}
