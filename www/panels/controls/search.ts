// Matches the text of *Find a control*.

/** Papers and libraries write one term as PreVote, pre-vote, pre_vote or “pre vote”. Keyboards lack the labels' curly apostrophe. */
const withoutSpelling = (text: string): string => text.toLowerCase().replace(/[\s_'’-]/g, '');

export const matchesSearch = (find: string, texts: readonly string[]): boolean =>
  texts.some((text) => withoutSpelling(text).includes(withoutSpelling(find)));
