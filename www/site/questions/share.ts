// *Share* on an answer that is still static. The build has prepared all that it needs, so no engine loads.

import { withAddress } from '../../features/figures/export/svg-text.ts';
import { answerLink } from '../../features/share/follow-up.ts';
import { imageNotLoaded } from '../../features/share/image-box.ts';
import type { Snippet } from '../../features/share/snippets.ts';
import { type ImageColumn, shareableStory } from '../../features/share/story.ts';
import { openShare } from '../../features/share/window.ts';
import { type EncodedRun, writeLink } from '../../run/scenario/link-format.ts';

/** `source` is the element with the story's text. */
export function shareAnswer(source: HTMLElement, story: EncodedRun): void {
  const { slug = '', title = '', alt = '', height } = source.dataset;
  const home = new URL('../', location.href).href;
  async function image(column: ImageColumn): Promise<string> {
    const response = await fetch(`pictures/${column === 'wide' ? '' : 'narrow/'}${slug}.svg`).catch(
      imageNotLoaded,
    );
    if (!response.ok) imageNotLoaded();
    return withAddress(await response.text(), home);
  }
  const ownPage = new URL(`${slug}.html`, location.href).href;
  const whole: Snippet = {
    title,
    alt,
    ownPage,
    url: { query: '', fragment: writeLink(story, { figure: '1', story: '1' }) },
    scene: { story: true },
    figureText: source.textContent,
    room: { height: Number(height), style: 'display:block' },
    livePicture: { file: `${slug}.svg`, draw: () => image('wide') },
  };
  const snippet = async (isEmbedded: boolean) => (isEmbedded ? whole : { ...whole, ...answerLink(ownPage) });
  openShare(shareableStory([{ label: 'This answer', stem: slug, image, snippet }], home));
}
