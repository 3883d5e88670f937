// The field `others` of a link: the variations besides the linked one, each as its difference from that.
//
//   35_-1_7.0 no leader    the length of the rest of this variation, its `order`, the numbers of shared lines, and its name if it has one
//   224174us crash S1      the lines between the shared ones
//
// The lengths tell which variations are whole if the link is cut off.

import { lineDifference, withLineDifference } from './difference.ts';
import type { LinkNotes } from './link-format.ts';

export interface LinkedVariation {
  readonly text: string;
  readonly name: string | null;
  /** Sorts the variations by when they were made. The linked one has 0. */
  readonly order: number;
}

/** The engine would play the steps of each text, so this works on the lines alone. Times lose their alignment and their `@`, as in the rest of a link. */
function linesOf(canonical: string): { title: string[]; lines: string[] } {
  const lines = canonical.split('\n').map((line) => line.replace(/^@(\d\S*) +/, '$1 '));
  const title = lines[1]?.startsWith('title ') ? lines.splice(1, 1) : [];
  return { title, lines };
}

/** The note with a run's other variations. It belongs at the end of a link, where a cut costs no other field. */
export function othersNote(run: {
  readonly text: string;
  readonly others?: readonly LinkedVariation[];
}): LinkNotes {
  const { lines } = linesOf(run.text);
  let field = '';
  for (const { text, name, order } of run.others ?? []) {
    let entry = `${order}_${lineDifference(lines, linesOf(text).lines)}`;
    if (name !== null) entry = entry.replace(/^.*/, (counts) => `${counts} ${name}`);
    field += `${entry.length}_${entry}`;
  }
  return field === '' ? {} : { others: field };
}

/** The texts get the title of `base`, and may have errors. */
export function readVariations(
  base: string,
  field: string,
): { variations: LinkedVariation[]; isWhole: boolean } {
  const { title, lines } = linesOf(base);
  const variations: LinkedVariation[] = [];
  for (let rest = field; rest !== '';) {
    const [head = '', length = ''] = /^(\d+)_/.exec(rest) ?? [];
    const entry = rest.slice(head.length, head.length + Number(length));
    const [, order, counts = '', name = null, between = ''] =
      /^(-?\d{1,9})_([\d.]+)(?: (.*))?(\n[\s\S]*)?$/.exec(entry) ?? [];
    const theirs = withLineDifference(lines, counts + between);
    if (theirs === null || entry.length < Number(length)) return { variations, isWhole: false };
    variations.push({ text: theirs.toSpliced(1, 0, ...title).join('\n'), name, order: Number(order) });
    rest = rest.slice(head.length + entry.length);
  }
  return { variations, isWhole: true };
}
