// *Share* on an answer as its author wrote it. The build has prepared all that it needs, so no engine loads.

import { withAddress } from '../../features/figures/export/svg-text.ts';
import { type EmbedChoices, guestFields } from '../../features/share/answer-embed.ts';
import { answerLink } from '../../features/share/follow-up.ts';
import { imageNotLoaded } from '../../features/share/image-box.ts';
import type { Snippet } from '../../features/share/snippets.ts';
import { shareableStory } from '../../features/share/story.ts';
import { openShare } from '../../features/share/window.ts';
import { type EncodedRun, writeLink } from '../../run/scenario/link-format.ts';
import { withFields } from '../../stage/scene/edit-figure-text.ts';

const FOLDERS = { wide: '', narrow: 'narrow/', frame: 'frame/' };

/** `source` is the element with the story's text. */
export function shareAnswer(source: HTMLElement, story: EncodedRun): void {
  const { slug = '', title = '', alt = '', height, deciding, notes = '', rooms = '[]' } = source.dataset;
  const home = new URL('../', location.href).href;
  const text = source.textContent;
  async function image(column: keyof typeof FOLDERS): Promise<string> {
    const response = await fetch(`pictures/${FOLDERS[column]}${slug}.svg`).catch(imageNotLoaded);
    if (!response.ok) imageNotLoaded();
    return withAddress(await response.text(), home);
  }
  const ownPage = new URL(`${slug}.html`, location.href).href;

  function embedded(choices: Partial<EmbedChoices>): Snippet {
    const { isStrip = false, hasHeading = false } = choices;
    const fields = guestFields({ title, text, deciding: Number(deciding), notes }, choices);
    // The link has the story's own text, and its fields override that.
    const linked: Record<string, string> = { figure: '1', story: isStrip ? '1' : '0' };
    for (const [name, value] of fields) if (value !== null) linked[name] = value;
    return {
      title,
      alt,
      url: { query: '', fragment: writeLink(story, linked) },
      scene: { story: isStrip },
      figureText: withFields(text, fields),
      room: isStrip
        ? { height: Number(height), style: 'display:block' }
        : JSON.parse(rooms)[Number(hasHeading)],
      livePicture: {
        file: `${slug}${isStrip ? '' : '-frame'}.svg`,
        draw: () => image(isStrip ? 'wide' : 'frame'),
      },
    };
  }
  const version = {
    label: 'This answer',
    stem: slug,
    image,
    frameImage: () => image('frame'),
    snippet: async (isEmbedded: boolean, _: boolean, choices: Partial<EmbedChoices> = {}) =>
      isEmbedded ? embedded(choices) : { ...embedded({ isStrip: true }), ...answerLink(ownPage) },
  };
  openShare(shareableStory([version], home));
}
