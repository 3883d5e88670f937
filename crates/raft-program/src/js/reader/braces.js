// Finds the brace that a program does not close. A parser notices it only much later, often in the last line. The indentation shows it.

const OPENING = ['{', '${', '(', '['];
const CLOSING = ['}', ')', ']'];

/**
 * The braces whose blocks end by their indentation before they are closed, each with the place where its `}` seems to be missing. `tokens` are those
 * of the text, as far as the parser has got.
 */
export function* unclosedBraces(tokens, text) {
  const open = [];
  let [indent, end] = [0, 0];
  for (const token of tokens) {
    const { label } = token.type;
    const gap = text.slice(end, token.start);
    if (gap.includes('\n') && label !== 'template') {
      indent = /^[ \t]*/.exec(gap.slice(gap.lastIndexOf('\n') + 1))[0].replaceAll('\t', '    ').length;
      const last = open.at(-1);
      const hasEnded = CLOSING.includes(label) ? indent < last?.indent : indent <= last?.indent;
      // The lines of a block need not be indented at all. Then only a function ends it.
      const isFlat = last?.start === end - 1 && label !== 'function';
      if (hasEnded && last.label === '{' && !last.isDone && !isFlat)
        yield { brace: last.start, before: token.start };
      if (hasEnded) last.isDone = true;
    }
    if (OPENING.includes(label)) open.push({ label, start: token.start, indent, isDone: false });
    // After a condition of several lines, the block belongs to the first of them.
    else if (CLOSING.includes(label)) indent = open.pop()?.indent ?? indent;
    end = token.end;
  }
  const last = open.at(-1);
  if (last?.label === '{') yield { brace: last.start, before: text.length };
}
