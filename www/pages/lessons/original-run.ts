// Compares the run on the page with the lesson's own run. Both are texts of the scenario language in canonical form.

/** Lines that do not influence what the servers do. */
const WITHOUT_EFFECT = /^(#|title |expect |@\S+ (say |end$)|$)/;

const effectiveLines = (text: string): ReadonlySet<string> =>
  new Set(
    text
      .split('\n')
      .map((line) => line.replace(/ +/g, ' ').trim())
      .filter((line) => !WITHOUT_EFFECT.test(line)),
  );

/** When a line takes effect. Lines without a time hold from the start. */
function timeOf(line: string): number {
  const [, digits = '0', unit] = /^@(\d+)(ms|us) /.exec(line) ?? [];
  return Number(digits) * (unit === 'ms' ? 1000 : 1);
}

/** The time at which two runs begin to differ; infinite if they are the same. */
export function firstDifferenceUs(one: string, other: string): number {
  if (one === other) return Number.POSITIVE_INFINITY;
  const [left, right] = [effectiveLines(one), effectiveLines(other)];
  const different = [...left, ...right].filter((line) => !left.has(line) || !right.has(line));
  return Math.min(Number.POSITIVE_INFINITY, ...different.map(timeOf));
}

/** The same scenario with one or more additional commands. */
export function withCommands(text: string, atUs: number, lines: string): string {
  const given = lines.split('\n').map((line) => `@${atUs}us ${line}`);
  // The expectations belong to the run without these commands.
  return [
    ...text.split('\n').filter((line) => line !== '' && !line.startsWith('expect ')),
    ...given,
    '',
  ].join('\n');
}
