// Which parts of the program are hidden at first: a long explanation, and functions that only later stages need.

/** A range of the program, as offsets. */
export interface FoldedPart {
  readonly from: number;
  readonly to: number;
}

/** A comment of at least this many lines shows only its first. */
const LONG_COMMENT = 8;

/** A function at the top level with the comments above it. */
interface TopFunction extends FoldedPart {
  readonly name: string;
  readonly text: string;
}

const FUNCTION = /(?:^\/\/.*\n)*^function +(\w+)[\s\S]*?^\}/gm;

const functionsOf = (program: string): readonly TopFunction[] =>
  [...program.matchAll(FUNCTION)].map(({ 0: text, 1: name = '', index }) => ({
    name,
    text,
    from: index,
    to: index + text.length,
  }));

/**
 * What to hide: a long explanation, and the functions that the `solution` of the stage does not need yet. Functions that the reader has changed
 * since the `starter` stay visible.
 */
export function foldsOf(program: string, starter: string, solution: string): readonly FoldedPart[] {
  const untouched = new Set(functionsOf(starter).map(({ text }) => text));
  const needed = new Set(functionsOf(solution).map(({ name }) => name));
  const folds: FoldedPart[] = [];
  const [comment = ''] = /^(?:\/\/.*\n)+/.exec(program) ?? [];
  if (comment.split('\n').length > LONG_COMMENT)
    folds.push({ from: comment.indexOf('\n'), to: comment.length - 1 });
  let isOpen = false; // whether the next function can extend the last fold
  for (const { name, text, from, to } of functionsOf(program)) {
    const isLater = !needed.has(name) && untouched.has(text);
    const last = folds.at(-1);
    if (isLater && isOpen && last) folds[folds.length - 1] = { from: last.from, to };
    else if (isLater) folds.push({ from, to });
    isOpen = isLater;
  }
  // The starter ends with a note about still later functions.
  const last = folds.at(-1);
  if (isOpen && last && starter.endsWith(program.slice(last.to)))
    folds[folds.length - 1] = { from: last.from, to: program.trimEnd().length };
  return folds;
}

/** What a hidden part is called: `4 functions for later stages`, or `20 lines`. */
export function foldLabel(hidden: string): string {
  const functions = functionsOf(hidden).length;
  if (functions === 0) return `${hidden.split('\n').length - 1} lines`;
  return functions === 1 ? '1 function for a later stage' : `${functions} functions for later stages`;
}
