// Turns what the reader has typed into terms.

import { glossaryTermsIn, withEnglishTerms } from './chinese.ts';
import type { ParsedQuery } from './collection.ts';
import type { Spelling } from './spelling.ts';
import { asOneTerm, chineseTermsOfQuery, termsOfQuery, termsOfText, wordsOf } from './words.ts';

/** The rest of a query is ignored, so that a pasted page does not block the browser. */
const MOST_CHARACTERS = 200;

/** A number of servers. “Two servers”, “two leaders” and “Figure 8” are subjects. */
const COUNT = '(?:\\d|one|two|three|four|five|six|seven|nine)';
const SERVER_COUNT = new RegExp(
  `\\b(?:(?!two server)${COUNT} (?:server|follow)|(?:other|remain) ${COUNT})\\b`,
  'g',
);

/** What Raft as a whole is called. */
const GENERAL_TERMS = termsOfText('introduction, distributed, consensus, algorithm, protocol');

/** `null` if it has no words. `isGeneral`: it asks what Raft is. */
export function parseQuery(input: string, spelling: Spelling): (ParsedQuery & { isGeneral: boolean }) | null {
  const text = input.slice(0, MOST_CHARACTERS).normalize('NFKC'); // input methods can type full-width letters
  const typed = wordsOf(withEnglishTerms(text));
  const chinese = chineseTermsOfQuery(text);
  if (typed.length + chinese.length === 0) return null;
  const unfinished = /[a-z]$/i.test(text) ? typed.at(-1) : undefined;
  const compounds = typed.map((word, at) => spelling.compound(word, typed[at + 1] ?? ''));
  const read = typed.map((word, at) => {
    // Half of a compound is not a typo, even if no text has it as a word.
    if (compounds[at] || compounds[at - 1]) return [word];
    return spelling.read(word, word === unfinished);
  });
  const unknown = typed.filter((_, at) => read[at]?.length === 0);
  unknown.push(...spelling.unknownChinese(withEnglishTerms(text)));
  const words = read.flat();
  const joined = compounds.flatMap((compound) => termsOfText(compound ?? ''));
  const terms = [...new Set([...termsOfQuery(words), ...joined, ...chinese])];
  const isGeneral =
    unknown.length === 0 && terms.every((term) => term.includes(' ') || GENERAL_TERMS.includes(term));
  const counts = asOneTerm(words).match(SERVER_COUNT) ?? [];
  const numbers = counts.flatMap((count) => count.split(' ')).filter((stem) => stem !== 'follow');
  const translated = glossaryTermsIn(text).flatMap(chineseTermsOfQuery);
  return {
    // The manual lists a figure's fields without the mark of their lines.
    text: text
      .trim()
      .toLowerCase()
      .replace(/^#\|\s*(\S+?):?$/, '$1'),
    terms: isGeneral ? [...terms, ...termsOfText('introduction')] : terms,
    incidental: terms.filter(
      (term) => translated.includes(term) || term.split(' ').some((stem) => numbers.includes(stem)),
    ),
    completion: unfinished ? termsOfText(spelling.longerWord(unfinished) ?? '') : [],
    unknown,
    isGeneral: isGeneral && (terms.length > 0 || words.includes('raft')),
  };
}
