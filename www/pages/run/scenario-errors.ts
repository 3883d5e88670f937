// Finds the errors of a scenario that the engine refuses, so that the editor can underline several at once.

import { isParseError, isRefusal, type Refused } from '../../engine/engine.ts';
import type { ParseErrorFrame } from '../../generated/engine.ts';
import { looksLikeTrace } from '../../scenario/trace-or-scenario.ts';
import { helpers } from './helpers.ts';

/** How many errors are reported at most. */
const MOST_ERRORS = 5;
/** An error in one of these lines causes errors in others, so the search stops there. */
const HEADER = /^\s*(raft|protocol|servers|voters|clients)\b/i;

const A_TRACE =
  'This looks like a trace from another Raft implementation. To judge it, drop its file on the page, or paste it outside this editor.';

/** The first error of the text, and the errors that remain when the lines with errors are left out. */
export function scenarioErrors(
  text: string,
  engine: { open(text: string): { free(): void } },
): ParseErrorFrame[] {
  if (helpers.openTrace && looksLikeTrace(text)) return [withPlace({ message: A_TRACE })];
  const lines = text.split('\n');
  const errors: ParseErrorFrame[] = [];
  while (errors.length < MOST_ERRORS) {
    try {
      engine.open(lines.join('\n')).free();
      break;
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      const error = withPlace(thrown);
      errors.push(error);
      const line = lines[error.line - 1] ?? '';
      if (line === '' || HEADER.test(line)) break;
      lines[error.line - 1] = '';
    }
  }
  return errors;
}

/** A refusal without a position concerns the whole scenario. It is shown at the first line. */
function withPlace(refused: Refused): ParseErrorFrame {
  if (isParseError(refused)) return refused;
  const { message } = refused;
  return { line: 1, column: 1, found: '', expected: '', nearest: null, reason: message, message };
}
