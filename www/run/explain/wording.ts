// The parts from which the narrator builds its sentences: names, numbers and entries as typed values, which get the reader's language,
// the author's names and their colours only when they are drawn.

import { type Phrase, plainText, rendered } from '../../base/translations/phrase.ts';
import { translatable } from '../../base/translations/t.ts';
import type { Majority } from '../../generated/engine.ts';
import { narrated } from './caption.ts';
import type { Statement } from './claims.ts';
import { shortList } from './format.ts';
import { listOf, named, phraseOf, termOf, verbatim } from './phrases.ts';

type Names = readonly string[];

/** For the parts of the page that stay English, such as the event list. */
export const inEnglish = (clause: Phrase): string => plainText(rendered([clause], {}));

/** The same for a part of a sentence. */
export const englishName = (phrase: Phrase): string => plainText(rendered([phrase], {}, true));

/** A sentence in which these servers or clients act or wait. They are the first value of its clause. */
export const sentence = (names: Names, clause: Phrase, ...asides: (Phrase | null)[]): Statement => ({
  ...stateSentence(names, clause, ...asides),
  actors: names,
});

/** A sentence about the state of these servers, which can be true while they are down or paused. */
export function stateSentence(names: Names, clause: Phrase, ...asides: (Phrase | null)[]): Statement {
  const said = narrated(clause, ...asides);
  const [name, other] = names;
  if (!name || other || typeof clause === 'string' || 'type' in clause) return said;
  const [label, [, ...values]] = clause;
  return { ...said, subject: { name, withPronoun: [label, [phraseOf('it|server'), ...values]] } };
}

/** The same statement with other sentences after its first. */
export function withNewAside<Said extends Statement>(
  said: Said,
  asides: readonly Phrase[],
): Said & { aside: string | null } {
  const aside = plainText(rendered(asides, {})) || null;
  return { ...said, aside, phrases: said.phrases?.isNarrated ? { ...said.phrases, asides } : said.phrases };
}

/** The sentences after the first, as far as they are shown. */
export const asidesOf = ({ aside, phrases }: Statement): readonly Phrase[] =>
  (aside && phrases?.asides) || [];

/** Servers or clients: `S1, S2 and S3`, `S1–S50 and C1`. */
export function namesOf(names: Names): Phrase {
  const items = shortList(names).map((name) =>
    name.includes('–') ? phraseOf('#–#', ...name.split('–').map(named)) : named(name),
  );
  return listOf(items);
}

const NUMBERS = [
  translatable('none|number'),
  translatable('one|number'),
  translatable('two|number'),
  translatable('three|number'),
  translatable('four|number'),
  translatable('five|number'),
  translatable('six|number'),
  translatable('seven|number'),
  translatable('eight|number'),
  translatable('nine|number'),
];

/** English spells out a small number. */
export const numberOf = (n: number): Phrase => (NUMBERS[n] ? phraseOf(NUMBERS[n]) : String(n));

export const allServersOf = (n: number): Phrase =>
  n === 2 ? phraseOf('both servers') : phraseOf('all # servers', numberOf(n));

const SHARES = {
  any: translatable('# of #|share'),
  servers: translatable('# of # servers|share'),
  votes: translatable('# of # votes|share'),
  disks: translatable('# of # disks|share'),
  copies: translatable('# of # copies on disk|share'),
};

/** How many of the voters are counted: `two of five votes`. During joint consensus, `two of three old and one of three new voters`. */
export function shareOf(sets: readonly Majority[], noun: keyof typeof SHARES = 'any'): Phrase {
  const [current, old] = sets.map(({ counted, voters }) => [counted.length, voters.length].map(numberOf));
  if (!current) return '';
  if (!old) return phraseOf(SHARES[noun], ...current);
  return phraseOf('# of # old and # of # new voters|share', ...old, ...current);
}

/** `entry 4`, `entries 4–6` */
export function entriesOf(first: number, last = first): Phrase {
  const words = first === last ? phraseOf('entry #', first) : phraseOf('entries #–#', first, last);
  return { type: 'indexes', words, first, last };
}

/** An entry, by the text that a log shows for it. */
export function entryName(text: string): Phrase {
  if (text === 'no-op') return phraseOf('#|noop', verbatim(text));
  return text === 'a configuration' ? phraseOf('a configuration|entry') : printed(text);
}

/** A quotation is matched so that it is skipped: it has the author's words. */
const PRINTED_VALUE =
  /“.*?”|(?<command>[^\s(]+=\S*[^\s.,:;)]|\bno-op\b|\bdel \w+)|\b(?<id>[SC]\d+)\b|(?<=\b[Tt]erm )(?<term>\d+)|\b[Ee]ntr(?:y|ies) (?<first>\d+)(?:(?:–| to | and )(?<last>\d+))?/g;

/** Finds the typed values in what the engine has only as text, such as the evidence of a violation. */
export function printed(text: string): Phrase {
  const parts: Phrase[] = [];
  let end = 0;
  for (const { 0: words, index, groups = {} } of text.matchAll(PRINTED_VALUE)) {
    const { command, id, term, first, last = first } = groups;
    let value: Phrase = words;
    if (command) value = verbatim(command);
    else if (id) value = named(id);
    else if (term) value = termOf(Number(term));
    else if (words === `entry ${first}`) value = entriesOf(Number(first));
    else if (first) value = { type: 'indexes', words, first: Number(first), last: Number(last) };
    parts.push(text.slice(end, index), value);
    end = index + words.length;
  }
  parts.push(text.slice(end));
  return ['#'.repeat(parts.length), parts];
}
