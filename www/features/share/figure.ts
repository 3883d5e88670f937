// Finds what a story or a figure shows now: a variation, one stop of its player, or all of it.

import { fileStemOf } from '../../base/browser/download.ts';
import { isChinese } from '../../base/translations/language.ts';
import { isOwnPage, websiteOf } from '../../stage/panels/website.ts';
import { withFields } from '../../stage/scene/edit-figure-text.ts';
import { figureSceneOf, figureTextOf } from '../../stage/scene/figure-link.ts';
import { readFigureText } from '../../stage/scene/figure-text.ts';
import { CLIP, TIME } from '../../stage/scene/formats.ts';
import type { StatedScene } from '../../stage/scene/scene.ts';
import { type FigureRequest, figureFile } from '../figures/export/figure-files.ts';
import { hashedName } from '../figures/export/scope.ts';
import { IMAGE_WIDTHS } from '../figures/export/story.ts';
import { WORDING } from '../figures/pictures/load.ts';
import { showsWholeStory } from '../figures/state/outline.ts';
import { readersChanges } from '../figures/state/state.ts';
import { readAttempts } from '../what-if/attempts.ts';
import { shownVariationText } from '../what-if/playable-moves.ts';
import { type AnswerOptions, looksChinese } from './answer-options.ts';
import { offeredPanels, statedAnswer, withAnswer } from './case-answer.ts';
import { embedSnippet, linkSnippet, titleOf } from './figure-snippet.ts';
import { answerLink } from './follow-up.ts';
import type { Shareable } from './form.ts';
import type { ShareProps, StateWithShare } from './state.ts';
import { type StoryOptions, type StoryVersion, shareableStory } from './story.ts';

interface FigureSource {
  readonly label: string;
  /** The text of the image and of the embed. */
  readonly text: string;
  readonly atUs?: number;
  /** A link keeps the reader's changes apart from the author's text, so that *Reset* can remove them. */
  readonly linked?: { readonly text: string; readonly changes: StatedScene['history'] };
  readonly ownPage?: string;
  /** The player of an answer is embedded without the answer's heading. */
  readonly isAnswer?: boolean;
}

const WITHOUT_STORY = new Map([
  ['story', null],
  ['source', null],
]);

export function shareableFigure(props: ShareProps): Shareable<StoryOptions> {
  const { state, viewModel } = props;
  const text = state.figureText ?? viewModel.text;
  const [shown, ...others] = storyVersions(text, props);
  const variation = shownVariationText(text, state.scene.variations);
  if (variation === null) return shareableStory([shown, ...others], websiteOf(state));
  const isOwnCase = readAttempts(state.scene.variations ?? '').at(-1)?.setup !== undefined;
  const chinese = {
    label: isOwnCase ? 'In Chinese (中文)' : 'In Chinese (中文), except the author’s captions',
    text: () => shownVariationText(withFields(text, new Map([['lang', 'zh']])), state.scene.variations),
  };
  const source = { label: isOwnCase ? 'Your case' : 'Your variation', text: variation };
  const own = caseVersion(source, state, isChinese(state.scene.lang ?? '') ? undefined : chinese);
  if (isOwnCase) return shareableStory([own], websiteOf(state));
  return shareableStory([own, { ...(others[0] ?? shown), label: 'The original story' }], websiteOf(state));
}

/** Unless `given` or the text says otherwise, the story leads with its last panel, which the sender has just made. */
export function caseVersion(
  source: FigureSource,
  state: StateWithShare,
  chinese?: { readonly label: string; text(): string | null },
  given: Partial<AnswerOptions> = {},
): StoryVersion {
  const storyOf = (text: string) => ({ text, panels: offeredPanels(text) });
  const original = storyOf(source.text);
  const usual = { ...statedAnswer(source.text), ...given };
  let translated: typeof original | undefined;
  function storyIn(isChinese: boolean): typeof original {
    if (!isChinese || !chinese || !WORDING.value) return original;
    translated ??= storyOf(chinese.text() ?? source.text);
    return translated;
  }
  function optionsOf(chosen: Partial<AnswerOptions>): AnswerOptions {
    const options = { ...usual, ...chosen };
    const isChinese = chinese !== undefined && (options.isChinese ?? looksChinese(options.question));
    const { length } = storyIn(isChinese).panels;
    return { ...options, isChinese, deciding: Math.min(options.deciding || length, length) || null };
  }
  return {
    ...versionOf(source, state),
    answer: {
      optionsOf,
      offerFor({ isChinese, deciding }) {
        if (isChinese) WORDING.request();
        const { panels } = storyIn(isChinese);
        const panel = panels[(deciding ?? 0) - 1];
        return {
          sentence: panel?.sentence ?? '',
          lines: () => panel?.lines() ?? [],
          captions: panels.map(({ caption }) => caption),
          inChinese: chinese?.label ?? null,
        };
      },
      async versionWith(chosen) {
        // Without the labels, the story stays English.
        if (optionsOf(chosen).isChinese) await WORDING.load().catch(() => {});
        const options = optionsOf(chosen);
        return versionOf({ ...source, text: withAnswer(storyIn(options.isChinese).text, options) }, state);
      },
    },
  };
}

function storyVersions(text: string, props: ShareProps): [StoryVersion, ...StoryVersion[]] {
  const { state } = props;
  const { scene } = state;
  const plan = state.figure?.plan;
  if (!plan?.story?.stops || !showsWholeStory({ ...scene, statedControls: undefined }))
    return [versionOf(playerSource('This figure', text, props), state)];
  const withControls = (controls: string | null) =>
    withFields(
      text,
      new Map([
        ['controls', controls],
        ['playing', null],
      ]),
    );
  const isAnswer = state.isEmbedded && isOwnPage(state);
  const step = () =>
    versionOf({ ...playerSource('This step', withControls('steps'), props), isAnswer }, state);
  if (plan.story.isTooLong) {
    const aboutImage = `This story has ${plan.story.stops} stops, too many for one image, so the image shows the current one. The link and the embed have them all.`;
    return [{ ...step(), aboutImage }];
  }
  const whole = {
    label: 'The whole story',
    text: scene.statedControls === 'none' ? text : withControls(null),
    ...(isAnswer && { ownPage: location.origin + location.pathname }),
  };
  const isSharedCase = (scene.answers !== null || scene.isPointed) && scene.variations === null;
  const version = isSharedCase ? caseVersion(whole, state) : versionOf(whole, state);
  return plan.form.kind === 'stills' ? [version] : [step(), version];
}

/** The figure at its playhead, with what the reader has changed. */
function playerSource(label: string, authors: string, { state, viewModel }: ShareProps): FigureSource {
  const { figure, scene } = state;
  const changes = readersChanges({ ...state, scene: { ...scene, playing: false } });
  let text = authors;
  if (figure?.isChanged) {
    const fields = new Map(readFigureText(authors).fields);
    const { fromUs, toUs } = figure.plan;
    if (scene.clip && toUs !== null) fields.set('clip', CLIP.write({ fromUs, toUs })); // a command extends the clip
    text = figureTextOf(viewModel.text, fields);
  }
  if (changes) text = withFields(text, new Map([['at', TIME.write(scene.atUs)]]));
  return { label, text, atUs: scene.atUs, linked: { text: authors, changes } };
}

function versionOf(
  { label, text, atUs = 0, linked, ownPage, isAnswer }: FigureSource,
  state: StateWithShare,
): StoryVersion {
  // Variations of one story can have the same title.
  const stem = `${fileStemOf(titleOf(text))}-${hashedName(text).slice(-6)}`;
  async function draw(look: Pick<FigureRequest, 'width' | 'signal' | 'isLive'>): Promise<string> {
    const file = await figureFile(text, figureSceneOf(text), {
      ...look,
      format: 'svg',
      theme: 'light',
      atUs,
      carriedText: text,
      home: websiteOf(state),
      report() {},
    });
    return file.text();
  }
  const livePicture = {
    file: `${stem}.svg`,
    draw: () => draw({ width: IMAGE_WIDTHS.wide, isLive: true, signal: new AbortController().signal }),
  };
  return {
    label,
    stem,
    image: (column, signal) => draw({ width: IMAGE_WIDTHS[column], signal }),
    async snippet(isEmbedded, withFingerprint) {
      if (isEmbedded)
        return {
          ...(await embedSnippet(isAnswer ? withFields(text, WITHOUT_STORY) : text, withFingerprint)),
          livePicture,
        };
      const snippet = await linkSnippet(linked?.text ?? text, withFingerprint, linked?.changes);
      return { ...snippet, ...(ownPage && answerLink(ownPage)) };
    },
  };
}
