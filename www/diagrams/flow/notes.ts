// Places the author's notes in the picture `flow`. Each gets a row of its own, so it covers nothing.

import type { TemplateResult } from 'lit-html';
import type { Annotation } from '../../run/scenario/annotations.ts';
import { annotationLabel, drawAnnotation } from '../annotations/label.ts';
import { spokenAnnotation } from '../annotations/spoken.ts';
import { namesOf } from '../annotations/targets.ts';
import { withNames } from '../appearance.ts';
import { clamp } from '../geometry.ts';
import { GUTTER } from './layout.ts';
import type { FlowView } from './round.ts';
import type { FlowLine } from './types.ts';

/** Above and below a label. The upper one holds the line to its server. */
const MARGIN = 6;

export interface FlowNote {
  /** How many lines are above it. */
  readonly place: number;
  readonly height: number;
  /** `null` while the playhead is before the note, which keeps its room. */
  readonly shown: { readonly svg: TemplateResult; readonly spoken: string } | null;
}

/** A note on a link stands below the latest round on that link, at its receiver. Other notes stand at their time. */
export function placeNote(
  note: Annotation,
  lines: readonly FlowLine[],
  { ui, layout }: FlowView,
  atUs: number,
): FlowNote {
  const ids = namesOf(note.target);
  const earlier = lines.filter((line) => line.atUs <= note.fromUs);
  const onLink = earlier.findLastIndex(
    (line) =>
      line.type === 'round' && ids.includes(line.first.from) && line.marks.some(({ to }) => ids.includes(to)),
  );
  const label = annotationLabel(withNames(ui, note.text), layout.width - 2 * GUTTER);
  const lane = layout.lanes.get(ids.at(-1) ?? '');
  const x = clamp((lane ?? 0) - label.width / 2, GUTTER, layout.width - label.width);
  const spoken = spokenAnnotation(note, ui);
  const svg = drawAnnotation({ ...label, x, y: MARGIN }, spoken, lane ? `M${lane} -2V${MARGIN}` : '');
  return {
    place: onLink >= 0 ? onLink + 1 : earlier.length,
    height: label.height + 2 * MARGIN,
    shown: note.fromUs <= atUs ? { svg, spoken } : null,
  };
}
