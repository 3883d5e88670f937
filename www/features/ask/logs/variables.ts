// Raft's other variables, which exercises list beside the logs: `currentTerm: 4`, `commit index = 2`. Their values are not entries.

const VARIABLE = [
  '(cur(rent|r)?|last(.?(log|included))?|prev.?log).?term',
  '(commit(ted)?|next|match|last(.?(log|included))?|prev.?log).?(index|idx)',
  'leader.?commit',
  'last.?applied',
  'voted?.?for',
].join('|');

/** `commitIndex`, `S1.commitIndex` or `nextIndex[S2]`. */
const AS_NAME = new RegExp(String.raw`\b(${VARIABLE})( is|\W+(of |for )?\w?\d?\W*)?$|当前任期`, 'i');
/** These names can also stand before a log, as in `term: 1 1 2`. */
const BEFORE_ONE_NUMBER =
  /^(term|commit(ted)?|applied|epoch|任期|majority|quorum|servers|nodes|cluster size|leader.?id)$/i;
/** The `, currentTerm: 4` after a log or a name. */
const BESIDE_LOG = new RegExp(
  String.raw`[,;]? ?\(?\b(${VARIABLE})[ :=]+(-?\w?\d+|none|nil|null)\b\)?[,;]?`,
  'gi',
);
/** `S1 (term=4): 1 1` and `S1: 1 1, term 4`. Elsewhere `term 4` is an entry. */
const TERM_BESIDE_LOG =
  /\(term ?[:=] ?\d+\)(?= ?:)|\(?term(?<=^[^:]*: ?\[?\d[\d ,]*\]?[ ,]+\(?term)[ :]+\d+\)? ?$/i;

/** Whether a row with this name and so many values is a variable. */
export const isVariable = (name: string, values: number): boolean =>
  AS_NAME.test(name) || (values === 1 && BEFORE_ONE_NUMBER.test(name));

/** A server's line without its variables. A line with nothing but variables stays, so that it is reported as skipped. */
export function withoutVariables(line: string): string {
  const rest = line.replace(BESIDE_LOG, ' ').replace(TERM_BESIDE_LOG, ' ');
  const [before = ''] = line.split(BESIDE_LOG);
  const isOfServer = /[\p{L}\d]/u.test(before) && /\b\d|\bt\d|[:[]/i.test(rest);
  return isOfServer ? rest : line;
}

/** The columns with variables, given the headings of a table. */
export function variableColumns(heads: readonly string[]): number[] {
  const hasLogColumn = heads.some((head) => /^(logs?|entries|1)$/i.test(head));
  const hasNameColumn = /^(|servers?|nodes?|peer|replica|id|name)$/i.test(heads[0] ?? '');
  if (!hasLogColumn || !hasNameColumn) return [];
  // In `| term | 1 | 1 |`, the first word names a row.
  const first = heads.findIndex((head) => head !== '');
  return heads.flatMap((head, at) => (at > first && isVariable(head, 1) ? [at] : []));
}
