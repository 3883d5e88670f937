// The errors of a text that the engine refuses, in the order of their lines.

import { isParseError, type Refused } from '../../base/engine/engine.ts';
import { outlineOf } from '../../base/engine/outline.ts';
import { Refusal } from '../../base/engine/refusal.ts';
import type { ParseErrorFrame } from '../../generated/engine.ts';
import { looksLikeTrace } from '../../run/scenario/trace-or-scenario.ts';
import { helpers } from './helpers.ts';

const A_TRACE =
  'This looks like a trace from another Raft implementation. To judge it, drop its file on the page, or paste it outside this editor.';

/** `refused` is what opening the text has thrown. It counts if no line is to blame. */
export function scenarioErrors(text: string, refused?: Refused): ParseErrorFrame[] {
  const { errors } = outlineOf(text);
  if (errors.length === 0) return refused ? [withPlace(refused)] : [];
  if (helpers.openTrace && looksLikeTrace(text)) return [withPlace(new Refusal(A_TRACE))];
  return errors.toSorted((a, b) => a.line - b.line);
}

/** A refusal without a position concerns the whole scenario. It is shown at the first line. */
function withPlace(refused: Refused): ParseErrorFrame {
  if (isParseError(refused)) return refused;
  const { message } = refused;
  const hints = { nearest: null, correction: null, manual: null };
  return { line: 1, column: 1, found: '', expected: '', ...hints, reason: message, message };
}
