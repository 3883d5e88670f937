// Cuts a text with logs into rows, and each row into its name and its cells. `read.ts` decides what the cells mean.

export interface Unreadable {
  readonly error: string;
}

export interface Row {
  /** Where the text has it: `Line 2`, or `Log 2` if all logs are on one line. */
  readonly place: string;
  /** Empty if the row has no name. */
  readonly name: string;
  /** An empty cell is a gap in a table. */
  readonly cells: readonly string[];
  /** Whether it is the heading of a Markdown table. */
  readonly isAboveRule: boolean;
}

interface Line extends Pick<Row, 'place' | 'isAboveRule'> {
  readonly text: string;
}

/** A line of a table's frame. A single dash is an empty log. */
const RULE = /^(?=[\s|:+=-]*$).*(--|==|\+-\+|-:? ?\| ?:?-)/;
const MARKDOWN_RULE = /^[\s:-]*\|[\s|:-]*$/;
/** Code fences, comments, captions, and the brackets around a list of logs. */
const NO_LOG = /^\s*(```|~~~|\/\/|#+\s*\p{L}|(figure|fig\.|question|exercise) ?\d|[[\]{}][\s,;]*$)|^ *$/iu;
/** A remark after a log, such as `(leader)` or `<- crashed`. */
const REMARK = /(?<=[\d\]|:] *)(\((?!t\d|term \d)\p{L}[^()]*\)|(<-+|←) *\p{L}.*|(#|\/\/).*) *$/iu;
/** What an entry holds besides its term, such as `x=3`. */
const COMMAND = /:?\b\p{L}+ ?(=|:=|<-|←) ?\w+/gu;
/** A name that a colon, an equals sign or an arrow ends. */
const NAME_AND_SIGN = /^([^\p{L}\d]*(?!t\d)\p{L}[^:=→|\t]*?|\s*\d(?=: |:$))\s*(:=?|=>?|->|→)/iu;
/** The words before the first term, or the `1)` of a list. */
const WORDS =
  /^(([^\p{L}\d]*(?!t\d|empty|none|x\b)\p{L}[\p{L}\d]*(?![\p{L}\d])( term \d+)?)+[).]?|\s*\(?\d[).](?=\s))/iu;
/** The number of “Server 2” belongs to its name. */
const NUMBERED = /^[^\p{L}\d]*(server|node|peer|replica|follower|log|s)[ #]+(\d+)\b(?!,)/iu;
/** Such a line is a server with an empty log. Other words without entries, before the logs or after them, are prose. */
const SERVER =
  /^\W*(\p{L}{0,8}[ _-]?\d{1,2}|\p{L}|(leader|follower|server|node|peer|replica)( \p{L})?|(?!logs|terms|servers|question)\p{L}+:)( ?\(.*\))?\W*$/iu;
/** Nine logs of 64 entries fit. A longer line has too many entries, also after it is cut. */
const LONGEST_LINE = 4000;
const LONGEST_NAME = 100;

export function rowsOf(text: string): Row[] {
  const lines = transposed(linesOf(text));
  // In “follower 1 1 2” and “follower 1 1 3”, the first number cannot be a name.
  const numbers = lines.flatMap(({ text }) => NUMBERED.exec(text)?.[2] ?? []);
  const areNumbered = new Set(numbers).size === numbers.length;
  // A spreadsheet gives each row the same number of tabs. Other tabs only align the logs.
  const isSheet = new Set(lines.map(({ text }) => text.split('\t').length)).size === 1;
  const rows = lines.map(({ text, ...line }) => {
    const named = nameIn(text.slice(0, LONGEST_NAME), areNumbered);
    const name = named.replace(/^[^\p{L}\d(]+|[^\p{L}\d)]+$/gu, '');
    const rest = text.slice(named.length);
    const body = named === '' ? rest.replace(/^ *\|/, '') : rest.replace(/^[ *"'`]*[|\t,;]/, '');
    const hasLog = name === '' || line.isAboveRule || /[\d[∅-]|empty|none/.test(rest) || SERVER.test(named);
    return { row: { ...line, name, cells: cellsOf(isSheet ? body : body.trimStart()) }, hasLog };
  });
  const [first, last] = [rows.findIndex(({ hasLog }) => hasLog), rows.findLastIndex(({ hasLog }) => hasLog)];
  return rows.slice(first, last + 1).map(({ row }) => row);
}

function linesOf(text: string): Line[] {
  const all = text
    .normalize('NFKC') // non-breaking spaces, wide digits and subscripts
    .replace(/\p{Cf}/gu, '')
    .replace(/[\p{Pd}−─━═]/gu, '-')
    .replace(/[│┃║&]/g, '|')
    .replace(/\\(\\|hline)/g, '') // a table in LaTeX
    .replace(/(?<=\d)\.(?=\d)/g, /\d\.\d+\.\d/.test(text) ? ' ' : '.') // `1.1.2`
    .replace(/[\u2500-\u257f]/g, '+')
    .replace(/ {2,}/g, ' ')
    .split(/\r\n?|[\n\u2028]/)
    .map((line) => line.replace(/^ ?>+/, '').slice(0, LONGEST_LINE));
  const isLog = (line: string) => !NO_LOG.test(line) && !RULE.test(line);
  // An empty row of a spreadsheet is an empty log, unless it is above or below the others.
  const filled = all.flatMap((line, i) => (isLog(line) && line.trim() !== '' ? [i] : []));
  const isInside = (i: number) => i >= (filled[0] ?? Infinity) && i <= (filled.at(-1) ?? -1);
  const kept = all.flatMap((line, i) => (isLog(line) && isInside(i) ? [{ line, i }] : []));
  const isAboveRule = (i: number) => RULE.test(all[i + 1] ?? '') && MARKDOWN_RULE.test(all[i + 1] ?? '');
  return kept.flatMap(({ line, i }) =>
    (kept.length === 1 ? logsOnLine(line) : line.replace(REMARK, '').split('/')).map((log, n) => ({
      text: log.replace(REMARK, ''),
      place: kept.length === 1 ? `Log ${n + 1}` : `Line ${i + 1}`,
      isAboveRule: i === kept[0]?.i && kept.length > 1 && isAboveRule(i),
    })),
  );
}

/** Several logs on one line: `112 / 11`, `1 1 2; 1 1`, `[[1,1,2],[1,1]]`, `S1: 1 1 2, S2: 1 1` or `112 11 13`. */
function logsOnLine(line: string): string[] {
  const text = line.replace(/[\s;/.]+$/, '');
  if (/[/;]/.test(text)) return text.split(/[/;]/);
  const named = text.split(/(?<=[\d\]:-][\s,]+)(?=["']?(?:\bs\d|\b(?:server|node) ?\d|\([a-i]\)))/i);
  if (named.length > 1) return named;
  if (/\][\s,]*\[/.test(text)) return text.split(/(?<=\])[\s,]*(?=\[)/);
  if (/\d[ ,]\d/.test(text) && /^[\d ,-]+(\|[\d ,-]+)+$/.test(text)) return text.split('|');
  const words = text.trim().split(/[ ,|]+/);
  const areLogs = words.some(({ length }) => length > 2) && words.every((word) => /^([1-9]+|-)$/.test(word));
  return areLogs ? words : [text];
}

/** A table with a column for each server becomes one with a row for each. */
function transposed(lines: readonly Line[]): readonly Line[] {
  const [heads = [], ...rows] = lines.map(({ text }) => text.split(/[|\t,;]/).map((cell) => cell.trim()));
  const columns = heads.flatMap((head, at) => (/^(s|server|node) ?\d$/i.test(head) ? [at] : []));
  if (columns.length < 2 || rows.length === 0) return lines;
  return columns.map((at, n) => ({
    text: `${heads[at]}:${rows.map((cells) => cells[at] ?? '').join('|')}`,
    place: `Column ${n + 1} of the logs`,
    isAboveRule: false,
  }));
}

/** The start of a line, up to the end of its name. */
function nameIn(text: string, areNumbered: boolean): string {
  const asInScenario = /^\W*\p{L}.*\blog\b[\s:=]*(?=[\d[][^:]*$)/iu.exec(text); // `begin S1 term 3 log 1 1 2`
  const signed = NAME_AND_SIGN.exec(text);
  const isCommand = signed !== null && /\s\d+\W+\p{L}+\s*=$/u.test(signed[0]); // `S1 1 x=3`
  const numbered = areNumbered ? NUMBERED.exec(text) : null;
  const found = asInScenario ?? (isCommand ? null : signed) ?? numbered ?? WORDS.exec(text);
  const name = found?.[0] ?? /^\W*?#(?=[\s|])/.exec(text)?.[0] ?? '';
  return name + (/^ ?\((?!t\d)\p{L}[^()]*\)/iu.exec(text.slice(name.length))?.[0] ?? ''); // `Server 1 (leader)`
}

function cellsOf(body: string): string[] {
  const hasPairs = /\(\d+, ?\d+\).*\(\d+, ?\d+\)|^ ?\[?\((1, ?\d+|\d+, ?1)\)\]? ?$/.test(body);
  return (hasPairs ? body.replace(/\((\d+), ?(\d+)\)/g, ' $1:$2 ') : body)
    .replace(COMMAND, '')
    .replace(/\bterm[ :]*/gi, 't')
    .replace(/[()[\]{}<"'`]|\*\*|-?>|→|(?<=\d)-(?=\d)|\.\.\./g, ' ')
    .replace(/\. *$/, '')
    .split(/[|\t,;]/)
    .flatMap((cell) =>
      cell
        .trim()
        .split(' ')
        .filter((word, i) => word !== '' || i === 0),
    );
}
