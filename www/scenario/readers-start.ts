// Finds where the reader's own story begins in a run.

/** A command of a scenario in its canonical form: its time, and the rest of its line. */
const COMMAND = /^@(\d+)(ms|us)(\.\.\w+)? +(.*)$/gm;

/**
 * The last whole millisecond before the first command that is not in the scenario as it was opened, in µs. `null` if there is no such
 * command. Both texts are in canonical form.
 */
export function readersStartUs(text: string, opened: string): number | null {
  const original = [...opened.matchAll(COMMAND)];
  for (const [, digits, unit, , command] of text.matchAll(COMMAND)) {
    // The reader's first command replaces each range of times by the time that was drawn.
    const at = original.findIndex(
      (one) => one[4] === command && (one[3] || (one[1] === digits && one[2] === unit)),
    );
    if (at < 0) return Math.max(0, Math.ceil(Number(digits) / (unit === 'ms' ? 1 : 1000)) - 1) * 1000;
    original.splice(at, 1);
  }
  return null;
}
