// Marks the lines that a run has added to an author's text. A mark stays with its line while the text is edited.

import { RangeSet, StateEffect, StateField } from '@codemirror/state';
import { GutterMarker, gutterLineClass } from '@codemirror/view';

/** Replaces the marks. Lines count from 1. */
export const markNewLines = StateEffect.define<readonly number[]>();

class NewLine extends GutterMarker {
  override readonly elementClass = 'ed-new';
}
const NEW_LINE = new NewLine();

export const newLines = StateField.define<RangeSet<GutterMarker>>({
  create: () => RangeSet.empty,
  update(marks, { changes, effects, newDoc }) {
    const lines = effects.findLast((effect) => effect.is(markNewLines))?.value as number[] | undefined;
    if (!lines) return marks.map(changes);
    const existing = lines.filter((line) => line <= newDoc.lines);
    return RangeSet.of(existing.map((line) => NEW_LINE.range(newDoc.line(line).from)));
  },
  provide: (field) => gutterLineClass.from(field),
});
