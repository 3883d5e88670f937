// What the list of drafts calls them.

import { isFieldLine } from '../../app/text-editor/field-lines.ts';
import { summaryOf } from '../../app/text-editor/line-edits.ts';

interface DraftName {
  readonly summary: string;
  /** Where it differs from the other drafts with this summary. Empty if there are none. */
  readonly difference: string;
}

interface Line {
  readonly number: number;
  readonly text: string;
}

export function draftNames(texts: readonly string[]): DraftName[] {
  const drafts = texts.map((text) => ({ summary: summaryOf(text) || 'Empty', lines: linesOf(text) }));
  return drafts.map(({ summary, lines }) => {
    let at = -1;
    for (const other of drafts)
      if (other.summary === summary) at = Math.max(at, firstDifference(lines, other.lines));
    if (at < 0) return { summary, difference: '' };
    const line = lines[at];
    if (line) return { summary, difference: `line ${line.number}: ${line.text}` };
    return { summary, difference: `ends at line ${Math.max(1, ...lines.map(({ number }) => number))}` };
  });
}

/** The fields come first, because their place in a text means nothing. */
function linesOf(whole: string): Line[] {
  const lines = whole.split('\n').map((text, i) => ({ number: i + 1, text: text.trim() }));
  return [
    ...lines.filter(({ text }) => isFieldLine(text)),
    ...lines.filter(({ text }) => text && !isFieldLine(text)),
  ];
}

/** If they differ only in their places, the first line that has moved. -1 if they are equal. */
function firstDifference(ours: readonly Line[], theirs: readonly Line[]): number {
  const longer = ours.length > theirs.length ? ours : theirs;
  const at = longer.findIndex((_, i) => ours[i]?.text !== theirs[i]?.text);
  return at >= 0 ? at : ours.findIndex(({ number }, i) => number !== theirs[i]?.number);
}
