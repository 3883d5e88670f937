// Gives each note in the logs a lane above or below its entries. The columns change as the logs grow, so this depends only on the width.

import { type Annotation, annotationsAt } from '../../run/scenario/annotations.ts';
import { type Styled, withNames } from '../appearance.ts';
import {
  freeNumber,
  type Key,
  type KeyItem,
  LABEL_GAP,
  layOutKey,
  numberLabel,
  showTogether,
} from './key.ts';
import { type AnnotationLabel, annotationLabel, breaksWord } from './label.ts';
import { namesOf } from './targets.ts';

export interface Lane {
  /** `null` for the lanes around all logs. */
  readonly server: string | null;
  readonly side: 'above' | 'below';
  /** The label of each note, or its number. */
  readonly labels: Map<Annotation, AnnotationLabel>;
  height: number;
}

export interface LogLanes {
  readonly lanes: readonly Lane[];
  readonly key: Key;
}

/** From the edge of a row to the labels: a bracket, and a line. */
export const POINTER_ROOM = 14;
const WIDEST_LABEL = 260;
const USUAL_COLUMN = 60;
const MOST_LINES = 3;

/** A note on a server points at its name, which stands before the first entry. */
export const rangeOf = ({ target }: Annotation): { first: number; last: number } =>
  target.kind === 'entries' ? target : { first: 0, last: 0 };

const shareEntries = (a: Annotation, b: Annotation): boolean =>
  showTogether(a, b) && rangeOf(a).first <= rangeOf(b).last && rangeOf(b).first <= rangeOf(a).last;

/** Whether a label would probably be pushed away from its entries. */
function isCrowded({ labels }: Lane, note: Annotation, { width }: AnnotationLabel): boolean {
  const middleOf = (one: Annotation) => ((rangeOf(one).first + rangeOf(one).last) / 2) * USUAL_COLUMN;
  return [...labels].some(
    ([other, label]) =>
      showTogether(note, other) && Math.abs(middleOf(note) - middleOf(other)) < (width + label.width) / 2,
  );
}

/** `servers` are those whose logs are drawn. */
export function layOutLanes(
  notes: readonly Annotation[],
  servers: readonly string[],
  width: number,
  ui: Styled,
): LogLanes {
  const lanes = [null, ...servers].flatMap((server) =>
    (['below', 'above'] as const).map((side): Lane => ({ server, side, labels: new Map(), height: 0 })),
  );
  const keyed: KeyItem[] = [];
  for (const note of notes) {
    const [named = null] = namesOf(note.target);
    // The notes of a single log stand around its indexes too.
    const owner = servers.length === 1 && servers[0] === named ? null : named;
    const own = note.target.kind === 'instant' ? [] : lanes.filter(({ server }) => server === owner);
    if (named === null) own.reverse(); // below the last log, it would seem to be about that one
    // A lane between two logs leaves a gap while it is empty, which a note on the first name can avoid.
    if (owner === servers[0] && rangeOf(note).first === 0)
      own.unshift(...lanes.filter(({ server, side }) => server === null && side === 'above'));
    const label = annotationLabel(withNames(ui, note.text), Math.min(width, WIDEST_LABEL));
    const free = own.filter(({ labels }) => ![...labels.keys()].some((other) => shareEntries(note, other)));
    const lane = free.find((one) => !isCrowded(one, note, label)) ?? free[0];
    if (lane) lane.labels.set(note, label);
    else keyed.push({ note });
  }
  for (const lane of lanes) {
    for (const { fromUs } of lane.labels.keys()) narrowLabels(lane, fromUs, width, keyed, ui);
    for (const { height } of lane.labels.values())
      lane.height = Math.max(lane.height, POINTER_ROOM + height + 2 * LABEL_GAP);
  }
  return { lanes, key: layOutKey(keyed, width, ui) };
}

/** Makes the labels of one moment fit side by side. The narrow ones keep their widths, and the others share the rest or join `keyed`. */
function narrowLabels({ labels }: Lane, atUs: number, width: number, keyed: KeyItem[], ui: Styled): void {
  const widthOf = (note: Annotation) => labels.get(note)?.width ?? 0;
  const shown = annotationsAt([...labels.keys()], atUs).sort((a, b) => widthOf(a) - widthOf(b));
  let left = width - shown.length * LABEL_GAP;
  for (const [i, note] of shown.entries()) {
    const share = Math.floor(left / (shown.length - i));
    if (widthOf(note) > share) {
      const text = withNames(ui, note.text);
      let label = annotationLabel(text, share);
      if (label.lines.length > MOST_LINES || breaksWord(label, text)) {
        const number = freeNumber(note, keyed);
        keyed.push({ note, number });
        label = numberLabel(number);
      }
      labels.set(note, label);
    }
    left -= widthOf(note);
  }
}
