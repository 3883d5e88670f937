// Measures how much there is to read.

/** The number of words that a reader has to read. In scripts without spaces, a word has about two characters; in Thai and its neighbours, five. */
export const wordCount = (text: string): number =>
  text
    .replace(
      /[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}]{1,2}|[\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Mymr}]{1,5}/gu,
      ' $& ',
    )
    .split(/\s+/)
    .filter(Boolean).length;
