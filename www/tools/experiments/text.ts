// Divides the text of an experiment: the few lines that say what varies and what is measured, and the scenario around them.

/** An experiment's text in three parts. */
export interface Fold {
  /** Comments and the header. */
  readonly before: string;
  /** The lines `vary`, `runs` and `measure`. */
  readonly lines: string;
  /** Settings, commands and expectations. */
  readonly after: string;
}

const OWN_LINE = /^\s*(vary|runs|measure)\b/i;

/** The parts of a text; `null` if it has none of these lines. Lines that are scattered are brought together at the first one. */
export function fold(text: string): Fold | null {
  const all = text.replace(/\r\n?/g, '\n').split('\n');
  const first = all.findIndex((line) => OWN_LINE.test(line));
  if (first < 0) return null;
  const rest = all.slice(first);
  const isOwn = (line: string) => OWN_LINE.test(line);
  return {
    before: all
      .slice(0, first)
      .map((line) => `${line}\n`)
      .join(''),
    lines: rest.filter(isOwn).join('\n'),
    after: rest.filter((line) => !isOwn(line)).join('\n'),
  };
}

export const unfold = ({ before, lines, after }: Fold): string => `${before}${lines}\n${after}`;

/** The number of line breaks, which is how far a part shifts the line numbers of the next one. */
export const lineCount = (part: string): number => part.split('\n').length - 1;

/** The comment at the top of a built-in experiment: a question, then what to look for. */
export function introduction(text: string): { readonly question: string; readonly lookFor: string } {
  const lines = text.split('\n');
  const end = lines.findIndex((line) => !line.startsWith('#'));
  const comment = lines
    .slice(0, end < 0 ? lines.length : end)
    .map((line) => line.replace(/^#+ */, ''))
    .join(' ')
    .trim();
  const [, question = '', lookFor = comment] = /^(.*?\?)\s+(.*)$/s.exec(comment) ?? [];
  return { question, lookFor };
}

export const titleIn = (text: string): string | undefined => /^\s*title\s+(.+?)\s*$/m.exec(text)?.[1];
