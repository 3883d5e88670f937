// The question of each answer, without its story.

import titles from 'virtual:topics/answer-titles';

export const answerTitle = (slug: string): string | undefined => titles[slug];
