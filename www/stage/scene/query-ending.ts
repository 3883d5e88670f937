// Removes the punctuation of a sentence from the end of a URL's query. The engine does the same for a URL that ends with a fragment.

/** The value of these parameters can end with punctuation of its own. */
const FREE_TEXT =
  /(?:^|&)(?:caption|alt|cases|slider|names|labels|buttons|branch|fork|versus\w*|others|solution|link)=[^&]*$/;
/** So can a `data:` URL, which contains a whole scenario or poster. */
const DATA_URL = /(?:^|&)\w+=data(?::|%3A)[^&]*$/i;

/** Browsers percent-encode these. Other signs are encoded only on purpose, and then belong to the value. */
const ENCODED = [...'"\'>”’»…。，、；：！？）」』》】'];
const ENDINGS = [...'.,;:!?)]`*', ...ENCODED, ...ENCODED.map(encodeURIComponent), '%27'];
const OPENERS: Readonly<Record<string, string>> = { ')': '(', ']': '[' };
/** No sentence ends with more signs than `...").**` has. */
const MAX_SIGNS = 8;

/** Chinese has no space after a link, so the rest of the sentence can be part of it: a punctuation mark, and then a Chinese character. */
const MARK = '[。，、；：！？（）]|%E3%80%8[12]|%EF%BC%(?:8[189C]|9[ABF])';
const SENTENCE = new RegExp(`(?:${MARK})\\w*(?:[\u4e00-\u9fff]|%E[4-9])[^&]*$`, 'i');

export function withoutEnding(query: string): string {
  if (FREE_TEXT.test(query) || DATA_URL.test(query)) return query;
  // Logs can have Chinese names.
  let rest = /(?:^|&)(?:logs|question)=[^&]*(?:%3A|:|%EF%BC%9A|：)[^&]*$/.test(query)
    ? query
    : query.replace(SENTENCE, '');
  for (let n = 0; n < MAX_SIGNS; n++) {
    const sign = ENDINGS.find((one) => rest.endsWith(one));
    if (sign === undefined) break;
    // Logs can be written in brackets.
    const opener = OPENERS[sign];
    if (opener && rest.split(opener).length >= rest.split(sign).length) break;
    rest = rest.slice(0, -sign.length);
  }
  return rest;
}
