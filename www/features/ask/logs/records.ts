// Entries with a term, an index and a command: `<1,2,p>` or `{term: 1, index: 2, command: p}`.

/** A command may have brackets or an arrow of its own: `put(x)`, `x<-3`. */
const COMMAND = String.raw`(?:<-|\(\w*(?:, ?\w+)?\)|[^()[\]{}<>,\n]){1,40}`;
const TRIPLE = new RegExp(String.raw`[([{<] ?(t?\d+) ?, ?(t?\d+) ?, ?(${COMMAND})[)\]}>]`, 'gi');
const TWO_TRIPLES = new RegExp(`${TRIPLE.source}[ ,]*${TRIPLE.source}`, 'i');
/** With such a third part, three values in brackets may be a whole log. */
const TERM_OR_GAP = /^([\d\st]*|[-_.?*x∅]+|empty|none|nil|null) ?$/i;

/** The command may also come first or second, and Go prints `{1 2 p}`. */
const WORD = String.raw`(?!t\d|x\b(?![=←<])|empty|none|nil|null)["']?\p{L}[\p{L}\d=←"']*`;
const OTHER_TRIPLES = [
  String.raw`<${WORD}, ?(\d+), ?(\d+)>`,
  String.raw`[(<](\d+), ?${WORD}, ?(\d+)[)>]`,
  String.raw`[{<](\d+) (\d+) ${WORD}[}>]`,
  String.raw`\b(\d+):(\d+):${WORD}`,
].map((pattern) => new RegExp(pattern, 'giu'));

const RECORD = /[([{<][^()[\]{}<>\n]*[)\]}>]/g;
const TERM_FIELD = /\bterm["']? ?[:=] ?(\d+)/i;
const OTHER_FIELD = /[([{<,\d] ?["']?(index|idx|command|cmd|op|value|data)["']? ?[:=]/i;

/** Rewrites each triple as a pair such as `1@2`, and each entry with named fields as its term. */
export function withoutRecords(text: string): string {
  const areCommands = [...text.matchAll(TRIPLE)].map(([, , , third = '']) => !TERM_OR_GAP.test(third));
  const neighbours = TWO_TRIPLES.exec(text)?.[0];
  // `[1,1,2], [1,1,3]` is a list of logs, and `[1,1,z]` below `[1,1,2]` is a typo.
  const hasTriples = neighbours
    ? areCommands.includes(true) || (/^[(<]/.test(neighbours) && /[:\n]/.test(text.trim()))
    : !areCommands.includes(false);
  let paired = hasTriples ? text.replace(TRIPLE, ' $1@$2 ') : text;
  for (const triple of OTHER_TRIPLES) paired = paired.replace(triple, ' $1@$2 ');
  return paired.replace(RECORD, (record) => {
    const term = TERM_FIELD.exec(record)?.[1];
    return term !== undefined && OTHER_FIELD.test(record) ? ` t${term} ` : record;
  });
}
