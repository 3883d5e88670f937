// Cuts a text with logs into rows, and each row into its name and its cells. `read.ts` decides what the cells mean.

import { BETWEEN_CELLS, type Line, transposed } from './columns.ts';
import type { Readings, Unreadable } from './readings.ts';
import { withoutRecords } from './records.ts';
import { variableColumns, withoutVariables } from './variables.ts';

export interface Row extends Omit<Line, 'text'> {
  /** Empty if the row has no name. */
  readonly name: string;
  /** An empty cell is a gap in a table. */
  readonly cells: readonly string[];
}

// Lines.

/** A line of a table's frame, such as `+--+--+`. A single dash is an empty log. */
const RULE = /^(?=[\s|:+=-]*$).*(--|==|\+-\+|-:? ?\| ?:?-)/;
/** `|--|:-:|`. */
const MARKDOWN_RULE = /^[\s:-]*\|[\s|:-]*$/;
/** Code fences, comments, captions, and the brackets around a list of logs. */
const NO_LOG = /^\s*(```|~~~|\/\/|#+\s*\p{L}|(figure|fig\.|question|exercise) ?\d|[[\]{}][\s,;]*$)|^ *$/iu;
/** A remark after a log, such as `(leader)` or `<- crashed`. */
const REMARK = /(?<=[\d\]|:] *)(\((?!t\d|term \d)\p{L}[^()]*\)|(<-+|←) *\p{L}.*|(#(?! ?\|)|\/\/).*) *$/iu;
/** Nine logs of 64 entries fit. A longer line has too many entries, also after it is cut. */
const LONGEST_LINE = 4000;
const LONGEST_NAME = 100;

// Between the logs of one line.

/** The place before `S2` in `S1: 1 1, S2: 1`, and before `(b)` in `(a) 1 1 (b) 1`. */
const BEFORE_NAME = /(?<=[\d\]:-][\s,]+)(?=["']?(?:\bs\d|\b(?:server|node) ?\d|\([a-i]\)))/i;
/** The second comma of `[1,1], [1]`. */
const BETWEEN_BRACKETS = /(?<=\])[\s,]*(?=\[)/;
/** `1 1 | 1`. In `1 | 1 | 1`, the bars separate entries. */
const LOGS_WITH_BARS = /^(?=.*\d[ ,]\d)[\d ,-]+(\|[\d ,-]+)+$/;
/** `112` or `-`. */
const SHORT_LOG = /^([1-9]+|-)$/;

// Names.

/** A name that a colon, an equals sign or an arrow ends: `Leader (term 3):`, `S1 =` or `node0 ->`. */
const NAME_AND_SIGN = /^([^\p{L}\d]*(?!t\d)\p{L}[^:=→|\t]*?|\s*\d(?=: |:$))\s*(:=?|=>?|->|→)/iu;
/** The words before the first term, such as `(a)` or `leader for term 8`, or the `1)` of a list. */
const WORDS =
  /^(([^\p{L}\d]*(?!t\d|empty|none|x\b)\p{L}[\p{L}\d]*(?![\p{L}\d])( term \d+)?)+[).]?|\s*\(?\d[).](?=\s))/iu;
/** The number of “Server 2” belongs to its name. */
const NUMBERED = /^[^\p{L}\d]*(server|node|peer|replica|follower|log|s)[ #]+(\d+)\b(?!,)/iu;
/** A server with an empty log: `S3`, `(b)`, `Follower C` or `Ann:`. Other words without entries, before the logs or after them, are prose. */
const SERVER =
  /^\W*(\p{L}{0,8}[ _-]?\d{1,2}|\p{L}|(leader|follower|server|node|peer|replica)( \p{L})?|(?!logs|terms|servers|question)\p{L}+:)( ?\(.*\))?\W*$/iu;
/** All before the terms of `begin S1 term 3 log 1 1 2`. */
const UP_TO_LOG = /^\W*\p{L}.*\blog\b[\s:=]*(?=[\d[][^:]*$)/iu;
/** In `S1 1 x=3`, the equals sign does not end the name. */
const ENDS_IN_COMMAND = /\s\d+\W+\p{L}+\s*=$/u;
/** Nor does the colon in `S1 [1:a]` and `S1 1:a`. */
const COLON_IN_ENTRY = /^[^:]*([[(<]t?\d+ ?:|(\d|^\W*\p{L}\)?) t?\d+:\w)/iu;
/** The `#` before the indexes of a table. */
const NUMBER_SIGN = /^\W*?#(?=[\s|])/;
/** The `(leader)` of `Server 1 (leader)`. */
const ROLE = /^ ?\((?!t\d)\p{L}[^()]*\)/iu;
/** The signs of `- **S1**:`. */
const AROUND_NAME = /^[^\p{L}\d(]+|[^\p{L}\d)]+$/gu;
/** The `",` of `"S1",1,2`, or the second bar of `| S1 | 1 |`. */
const END_OF_NAME_CELL = /^[ *"'`]*[|\t,;]/;

// Cells.

/** What an entry holds besides its term, such as `x=3`. */
const COMMAND = /:?\b\p{L}+ ?(=|:=|<-|←) ?\w+/gu;
/** A term, or what stands for an empty log. */
const LOG_START = /[\d[∅-]|empty|none/;
/** Entries with their indexes: `(1,1) (2,1)`, or a single `(1,3)`. */
const PAIRS = /\(\d+, ?\d+\).*\(\d+, ?\d+\)|^ ?\[?\((1, ?\d+|\d+, ?1)\)\]? ?$/;
/** The same in any brackets. If one row has two of them, a single one in another row is also an entry. */
const BOXED_PAIRS = /[([<]t?\d+, ?t?\d+[)\]>][ ,]*[([<]t?\d+, ?t?\d+[)\]>]/i;
const BOXED_PAIR = /[([<](t?\d+), ?(t?\d+)[)\]>]/gi;
/** A term and its command in brackets: `[1:put x]` or `(1, a)`. */
const BOXED_COMMAND = /[([<](t?\d+) ?[:,] ?(?!t\d|term)["']?\p{L}[^()[\]<>,:]*[)\]>]/giu;
/** The same without brackets: `1:add`, `1.a` or `1a`. */
const WITH_COMMAND = /\b(t?\d+)([:.](?!t\d)\p{L}\w*|[a-z]\b)/giu;
/** The signs of `[1]`, `**1**`, `1 -> 2` and `1-2`. */
const DECORATION = /[()[\]{}<"'`]|\*\*|-?>|→|(?<=\d)-(?=\d)|\.\.\./g;

export function rowsOf(text: string, readings: Readings): Row[] | Unreadable {
  const lines = transposed(withoutVariableColumns(linesOf(text, readings)), readings);
  if ('error' in lines) return lines;
  const hasBoxedPairs = lines.some(({ text }) => BOXED_PAIRS.test(text));
  // In “follower 1 1 2” and “follower 1 1 3”, the first number cannot be a name.
  const numbers = lines.flatMap(({ text }) => NUMBERED.exec(text)?.[2] ?? []);
  const areNumbered = new Set(numbers).size === numbers.length;
  // A spreadsheet gives each row the same number of tabs. Other tabs only align the logs.
  const isSheet = new Set(lines.map(({ text }) => text.split('\t').length)).size === 1;
  const rows = lines.map(({ text, ...line }) => {
    const named = nameIn(text.slice(0, LONGEST_NAME), areNumbered);
    const name = named.replace(AROUND_NAME, '');
    const rest = text.slice(named.length);
    const body = named === '' ? rest.replace(/^ *\|/, '') : rest.replace(END_OF_NAME_CELL, '');
    const hasLog = name === '' || line.isAboveRule || LOG_START.test(rest) || SERVER.test(named);
    return {
      row: { ...line, name, cells: cellsOf(isSheet ? body : body.trimStart(), hasBoxedPairs) },
      hasLog,
    };
  });
  const [first, last] = [rows.findIndex(({ hasLog }) => hasLog), rows.findLastIndex(({ hasLog }) => hasLog)];
  return rows.slice(first, last + 1).map(({ row }) => row);
}

function linesOf(text: string, readings: Readings): Line[] {
  const plain = text
    .normalize('NFKC') // non-breaking spaces, wide digits and subscripts
    .replace(/\p{Cf}/gu, '') // invisible characters, such as a byte order mark
    .replace(/[\p{Pd}−─━═]/gu, '-')
    .replace(/、/g, ',')
    .replace(/。/g, '.')
    .replace(/[⟨〈《‹]/g, '<')
    .replace(/[⟩〉》›]/g, '>')
    .replace(/【/g, '[')
    .replace(/】/g, ']')
    .replace(/[│┃║&]/g, '|')
    .replace(/\\(\\|hline)/g, '') // a table in LaTeX
    .replace(/(?<=\d)\.(?=\d)/g, /\d\.\d+\.\d/.test(text) ? ' ' : '.') // `1.1.2`
    .replace(/[\u2500-\u257f]/g, '+') // the corners of a drawn frame
    .replace(/ {2,}/g, ' ');
  const all = withoutRecords(plain)
    .split(/\r\n?|[\n\u2028]/)
    .map((line) => line.replace(/^ ?>+/, '').slice(0, LONGEST_LINE)); // `>` quotes
  const isLog = (line: string) => !NO_LOG.test(line) && !RULE.test(line);
  // An empty row of a spreadsheet is an empty log, unless it is above or below the others.
  const filled = all.flatMap((line, i) => (isLog(line) && line.trim() !== '' ? [i] : []));
  const isInside = (i: number) => i >= (filled[0] ?? Infinity) && i <= (filled.at(-1) ?? -1);
  const kept = all.flatMap((line, i) => (isLog(line) && isInside(i) ? [{ line, i }] : []));
  const isAboveRule = (i: number) => RULE.test(all[i + 1] ?? '') && MARKDOWN_RULE.test(all[i + 1] ?? '');
  return kept.flatMap(({ line, i }) =>
    (kept.length === 1 ? logsOnLine(line, readings) : line.replace(REMARK, '').split('/')).map((log, n) => ({
      text: withoutVariables(log.replace(REMARK, '')),
      place: kept.length === 1 ? `Log ${n + 1}` : `Line ${i + 1}`,
      isStacked: kept.length > 1,
      isAboveRule: i === kept[0]?.i && kept.length > 1 && isAboveRule(i),
    })),
  );
}

/** Several logs on one line: `112 / 11`, `1 1 2; 1 1`, `[[1,1,2],[1,1]]`, `S1: 1 1 2, S2: 1 1` or `112 11 13`. */
function logsOnLine(line: string, readings: Readings): string[] {
  const text = line.replace(/[\s;/.]+$/, '');
  if (/[/;]/.test(text)) return text.split(/[/;]/);
  const named = text.split(BEFORE_NAME);
  if (named.length > 1) return named;
  if (BETWEEN_BRACKETS.test(text))
    return areBoxesEntries(text, readings) ? [text] : text.split(BETWEEN_BRACKETS);
  if (LOGS_WITH_BARS.test(text)) return text.split('|');
  const words = text.trim().split(/[ ,|]+/);
  const areLogs = words.some(({ length }) => length > 2) && words.every((word) => SHORT_LOG.test(word));
  return areLogs ? words : [text];
}

/** `[1][3][3]` and `A: [1], [3]` are one log. `[1], [3]` and `[1 1] [1 3]` are two. */
function areBoxesEntries(text: string, readings: Readings): boolean {
  if (/\[ ?[[\]]|\d[ ,]+\d[^[\]]*\]/.test(text)) return false;
  return readings.choose(
    'boxes',
    /\p{L}|:/u.test(text) || !/,|\d\d/.test(text),
    ['Each box is read as an entry of one log.', 'Read as one log'],
    ['Each box is read as a separate log.', 'Read as separate logs'],
  );
}

/** A table without its columns such as “currentTerm”. */
function withoutVariableColumns(lines: readonly Line[]): readonly Line[] {
  const heading = lines[0]?.text ?? '';
  const separator = BETWEEN_CELLS.exec(heading)?.[0];
  if (separator === undefined) return lines;
  const columns = variableColumns(heading.split(separator).map((head) => head.trim()));
  return lines.map((line) => {
    const cells = line.text.split(separator).filter((_, at) => !columns.includes(at));
    return { ...line, text: cells.join(separator) };
  });
}

/** The start of a line, up to the end of its name. */
function nameIn(text: string, areNumbered: boolean): string {
  const asInScenario = UP_TO_LOG.exec(text);
  const signed = NAME_AND_SIGN.exec(text);
  const isCommand =
    signed !== null &&
    (ENDS_IN_COMMAND.test(signed[0]) || (signed[0].endsWith(':') && COLON_IN_ENTRY.test(text)));
  const numbered = areNumbered ? NUMBERED.exec(text) : null;
  const found = asInScenario ?? (isCommand ? null : signed) ?? numbered ?? WORDS.exec(text);
  const name = found?.[0] ?? NUMBER_SIGN.exec(text)?.[0] ?? '';
  return name + (ROLE.exec(text.slice(name.length))?.[0] ?? '');
}

/** With a `t`, a term of two digits is never taken for two entries. */
const asTerm = (term: string): string => ` t${term.replace(/^t/i, '')} `;

function cellsOf(body: string, hasBoxedPairs: boolean): string[] {
  const hasPairs = hasBoxedPairs || PAIRS.test(body);
  return (hasPairs ? body.replace(BOXED_PAIR, ' $1:$2 ') : body)
    .replace(BOXED_COMMAND, (_, term: string) => asTerm(term))
    .replace(COMMAND, '')
    .replace(/\bterm[ :]*/gi, 't')
    .replace(/(?<=\d) ?: ?(?=\w)/g, ':')
    .replace(WITH_COMMAND, (_, term: string) => asTerm(term))
    .replace(DECORATION, ' ')
    .replace(/\. *$/, '')
    .split(BETWEEN_CELLS)
    .flatMap((cell) =>
      cell
        .trim()
        .split(' ')
        .filter((word, i) => word !== '' || i === 0),
    );
}
