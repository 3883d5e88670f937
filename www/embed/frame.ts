// The page inside an `iframe`: reads the parameters of its address and reports its preferred height.

import { openingOf } from '../app/opening.ts';
import { engine } from '../base/engine/engine.ts';
import type { LinkReader } from '../features/what-if/view/answer-page.ts';
import { openLink } from '../run/scenario/links.ts';
import { frameAttributes } from '../stage/scene/frame-attributes.ts';
import { expectedScene } from '../stage/scene/request.ts';
import type { View } from '../stage/scene/scene.ts';
import { isFigure } from '../stage/scene/scene.ts';
import { isDefaultFigure, isInArticle, screenOf } from '../stage/scene/screen.ts';
import { ARTICLE_HEIGHT, QUESTION_HEIGHT } from '../stage/state/layout.ts';
import { EmbeddedPlayground } from './element.ts';

/** The type of the message that asks for the height, and of the answer. */
const MESSAGE_TYPE = 'raft-playground';

/** The preferred height of each view. */
const VIEW_HEIGHTS: Readonly<Record<View, number>> = {
  workbench: 580,
  cluster: 440,
  logs: 360,
  'space-time': 420,
  events: 440,
  reads: 400,
  controls: 520,
  scenario: 520,
  stage: 520,
};

/** The element of frames and answers. */
class PagePlayground extends EmbeddedPlayground {
  static readonly openLink: LinkReader['openLink'] = async (link) => openLink(await engine(), link);
}

export const defineEmbedded = (): void => customElements.define('raft-playground', PagePlayground);

export function embed(element: HTMLElement, query: URLSearchParams): void {
  EmbeddedPlayground.home = new URL('./', location.href).href;
  for (const name of ['home', 'linked', 'playing']) element.removeAttribute(name);
  for (const [name, value] of frameAttributes(query, location.hash.slice(1)))
    element.setAttribute(name, value);
  const scene = expectedScene(openingOf(element), true);
  const hosted = { scene, isEmbedded: true };
  const { layout } = screenOf(hosted);
  if (isInArticle(hosted)) {
    // The page around the frame shows through beside the link, if both are light or both are dark.
    document.body.style.background = 'none';
    document.documentElement.style.colorScheme = query.get('theme') ?? '';
    // The frame cannot see that page, so the figure keeps its own background and type.
    element.style.setProperty('--card', 'var(--paper)');
    element.style.setProperty('--font', 'var(--sans)');
  }
  // The document's sheet makes the element a block, which would leave no room for its caption and links.
  element.style.display = 'flex';
  element.style.boxSizing = 'border-box'; // otherwise its border would make the frame scroll
  defineEmbedded();
  const height = (): number => {
    if (element.shadowRoot?.querySelector('.figure:not(.fitted), .story-page')) return contentHeight(element);
    if (isDefaultFigure(hosted)) return ARTICLE_HEIGHT;
    if (layout === 'question') return QUESTION_HEIGHT;
    const view = query.has('view') ? scene.view : 'workbench';
    return view === 'workbench' && innerWidth < 640 ? 700 : VIEW_HEIGHTS[view];
  };
  if (parent === window) return;
  // The answer contains no private data, so any origin may ask. Only the surrounding page gets an answer.
  const reportHeight = (origin: string) =>
    parent.postMessage({ type: MESSAGE_TYPE, height: height() }, origin);
  window.addEventListener('message', ({ source, origin, data }: MessageEvent<unknown>) => {
    const isRequest =
      typeof data === 'object' && data !== null && (data as { type?: unknown }).type === MESSAGE_TYPE;
    if (source === parent && isRequest && origin !== 'null') reportHeight(origin);
  });
  let reported = '';
  const reportChange = () => {
    const isLoading =
      isFigure(scene) && !element.shadowRoot?.querySelector('.figure, .story-page, .page:not(.centred)');
    const size = `${innerWidth} ${height()}`;
    if (isLoading || size === reported) return;
    reported = size;
    reportHeight('*');
  };
  new ResizeObserver(() => {
    reportChange();
    requestAnimationFrame(() => requestAnimationFrame(reportChange)); // a figure is redrawn in the next frame
  }).observe(document.documentElement);
  element.addEventListener('raft-change', reportChange);
  // A story grows until its last panel is drawn.
  new MutationObserver(reportChange).observe(element.shadowRoot as ShadowRoot, {
    subtree: true,
    attributeFilter: ['aria-busy'],
  });
}

/** The height that a figure would have if it did not fill the iframe. */
function contentHeight(element: HTMLElement): number {
  element.style.height = 'auto';
  const { height } = element.getBoundingClientRect();
  element.style.height = '';
  return Math.ceil(height);
}
