// The errors and warnings of a text, each as the result of its line.

import type { LineWarning, ParseErrorFrame } from '../../generated/engine.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import type { LineResult } from './line-results.ts';
import { offsetOf } from './position.ts';

/** The errors of the statements, and those of the `#|` lines. Of several in one line, the first counts. */
export function errorResults(text: string, errors: readonly ParseErrorFrame[]): Map<number, LineResult> {
  const results = new Map<number, LineResult>();
  for (const { line, message, meant } of readFigureText(text).errors) {
    const range = { from: offsetOf(text, line, 1), to: offsetOf(text, line, Infinity) };
    const correction = meant === undefined ? null : { ...range, text: meant, label: meant };
    results.set(line, { text: message, look: 'failed', correction });
  }
  for (const { line, reason, correction, manual } of errors)
    if (!results.has(line)) results.set(line, { text: reason, look: 'failed', correction, manual });
  return results;
}

/** A warning replaces the result of its line, unless that line stops the run. Several warnings add up. */
export function addWarnings(results: Map<number, LineResult>, warnings: readonly LineWarning[]): void {
  const warned = new Set<number>();
  for (const { line, message, brief = message, correction = null } of warnings) {
    const before = results.get(line);
    const text = brief.replace(/`([^`]*)`/g, '“$1”');
    if (before && warned.has(line))
      results.set(line, {
        ...before,
        text: `${before.text} ${text}`,
        correction: before.correction ?? correction,
      });
    else if (before?.look !== 'failed') results.set(line, { text, look: 'warning', correction });
    if (before?.look !== 'failed') warned.add(line);
  }
}
