// The markup of a lesson's paragraphs.

/** A link to another lesson: `[WORDS](12-leases)`. */
export const LESSON_LINK = /\[([^\]]+)\]\(([\w-]+)\)/;

export const withoutMarkup = (text: string): string => text.replace(LESSON_LINK, '$1').replace(/[*`]/g, '');
