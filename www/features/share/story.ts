// What *Share* offers for an answer, a story, a variation or a figure. It needs no engine.

import { nothing } from 'lit-html';
import { t, translatable } from '../../base/translations/t.ts';
import type { EmbedChoices } from './answer-embed.ts';
import { type AnswerOffer, type AnswerOptions, answerChoices, answerTexts } from './answer-options.ts';
import type { Chosen, Shareable, ShareTab } from './form.ts';
import { checkbox, radioGroup } from './inputs.ts';
import type { Snippet } from './snippets.ts';

export type ImageColumn = 'wide' | 'narrow';

/** One thing that the sender can choose to share. */
export interface StoryVersion {
  /** Such as “Your variation”. */
  readonly label: string;
  /** The name of its files, without the extension. */
  readonly stem: string;
  /** Says why the image shows less than the link. */
  readonly aboutImage?: string;
  /** Only a reader's case can begin with a question and its answer. */
  readonly answer?: CaseAnswer;
  snippet(isEmbedded: boolean, withFingerprint: boolean, choices?: Partial<EmbedChoices>): Promise<Snippet>;
  /** An SVG document. */
  image(column: ImageColumn, signal: AbortSignal): Promise<string>;
  /** An answer of the website has this too, because it is embedded as one frame, unless the sender chooses otherwise. */
  frameImage?(): Promise<string>;
}

interface CaseAnswer {
  /** Fills in what the sender has not chosen. */
  optionsOf(chosen: Partial<AnswerOptions>): AnswerOptions;
  offerFor(options: AnswerOptions): AnswerOffer;
  versionWith(chosen: Partial<AnswerOptions>): Promise<StoryVersion>;
}

export interface StoryOptions extends AnswerOptions, EmbedChoices {
  readonly position: number;
  readonly isNarrow: boolean;
}

const ABOUT: Readonly<Record<ShareTab, (subject: string) => string>> = {
  link: (subject) => t('A link to #, for a chat or an email. Nothing is uploaded.', subject),
  image: (subject) => t('An image of #, for a comment or a slide.', subject),
  embed: (subject) => t('Put # into a blog or a course, where readers can play it.', subject),
};

/** The first version is what the screen shows. */
export function shareableStory(
  versions: readonly [StoryVersion, ...StoryVersion[]],
  playgroundUrl: string,
): Shareable<StoryOptions> {
  const isOnPhone = matchMedia('(width < 560px)').matches;
  const versionOf = ({ position = 0 }: Chosen<StoryOptions>) => versions[position] ?? versions[0];
  async function finished(chosen: Chosen<StoryOptions>): Promise<StoryVersion> {
    const version = versionOf(chosen);
    return version.answer?.versionWith(chosen) ?? version;
  }
  function answerOf(chosen: Chosen<StoryOptions>): [AnswerOffer, AnswerOptions] | null {
    const { answer } = versionOf(chosen);
    if (!answer) return null;
    const options = answer.optionsOf(chosen);
    return [answer.offerFor(options), options];
  }
  const labels = versions.map(({ label }, position) => [position, label] as const);
  return {
    playgroundUrl,
    embeds: ['block', 'picture', 'tag', 'frame'],
    ifTooLong: translatable(
      'This story is too long for a link. Share its image, or embed it as Markdown or HTML.',
    ),
    about(chosen) {
      const { label, aboutImage } = versionOf(chosen);
      return (chosen.tab === 'image' && aboutImage) || ABOUT[chosen.tab](label.toLowerCase());
    },
    snippet: async (chosen, withFingerprint) =>
      (await finished(chosen)).snippet(chosen.tab === 'embed', withFingerprint, chosen),
    image(chosen, choose) {
      const { label, stem, frameImage } = versionOf(chosen);
      const column = (chosen.isNarrow ?? isOnPhone) ? 'narrow' : 'wide';
      if (frameImage && chosen.tab === 'embed' && !chosen.isStrip)
        return { key: 'frame', stem, draw: frameImage };
      const key = JSON.stringify([
        label,
        column,
        chosen.question,
        chosen.answers,
        chosen.comment,
        chosen.deciding,
        chosen.isChinese,
      ]);
      const deciding = answerOf(chosen)?.[1].deciding;
      return {
        key,
        stem,
        draw: async (signal) => (await finished(chosen)).image(column, signal),
        ...(deciding && { panels: { chosen: deciding, choose: (deciding: number) => choose({ deciding }) } }),
      };
    },
    inputs(chosen, choose) {
      const answer = answerOf(chosen);
      return answer ? answerTexts(...answer, choose) : nothing;
    },
    options(chosen, choose) {
      const { tab, position = 0, isNarrow = isOnPhone, isStrip = false, hasHeading = false } = chosen;
      const answer = answerOf(chosen);
      return [
        versions.length > 1
          ? radioGroup(t('What to share'), position, labels, (position) => choose({ position }))
          : nothing,
        answer ? answerChoices(...answer, choose) : nothing,
        tab === 'embed' && versionOf(chosen).frameImage
          ? [
              checkbox('All panels, as a strip', isStrip, (isStrip) => choose({ isStrip })),
              checkbox(
                isStrip ? 'With the question and all footnotes' : 'With the question',
                hasHeading,
                (hasHeading) => choose({ hasHeading }),
              ),
            ]
          : nothing,
        tab === 'image'
          ? checkbox(t('One column, for phones'), isNarrow, (isNarrow) => choose({ isNarrow }))
          : nothing,
      ];
    },
  };
}
