// Which answers there are.

import slugs from 'virtual:topics/answer-slugs';

export const isAnswer = (slug: string): boolean => slugs.includes(slug);
