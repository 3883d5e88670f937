// Where the website has the answer to a question. A rule's slug is its name.

/** Relative to the playground's own page. Embeds and the single-file page have no such pages. */
export const answerUrl = (slug: string): string => `questions/${slug}.html`;
