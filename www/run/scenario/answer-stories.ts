// The stories of the answers in `questions/`, for the editor and Break Raft. The website's build validates these files.

import groups from 'virtual:topics/answers';
import { parseAnswerFile, storyTextOf } from './answer-file.mjs';

export interface AnswerStory {
  /** A rule's slug is its name. */
  readonly slug: string;
  readonly question: string;
  readonly text: string;
}

const FILES = import.meta.glob<string>(['../../../questions/*.md', '!**/README.md'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

export function answerStory(slug: string): AnswerStory | undefined {
  const file = FILES[`../../../questions/${slug}.md`];
  if (file === undefined) return undefined;
  const answer = parseAnswerFile(file, slug);
  return { slug, question: answer.title, text: storyTextOf(answer) };
}

export const STORY_GROUPS = groups.map(({ title, items }) => ({
  title,
  stories: items.flatMap((slug) => answerStory(slug) ?? []),
}));
