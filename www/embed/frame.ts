// The page inside an `iframe`: reads the parameters of its address and reports its preferred height.

import { FIELDS } from '../scene/fields.ts';
import { FLAG } from '../scene/formats.ts';
import type { View } from '../scene/scene.ts';
import { ALL_FIELDS, isFigure, isGuided, readScene, withDefaults } from '../scene/scene.ts';
import { ARTICLE_HEIGHT, QUESTION_HEIGHT } from '../state/layout.ts';
import { EmbeddedPlayground } from './element.ts';

/** Attributes that can be set by address parameters of the same names. Not `home`: a frame links to its own playground. */
const PARAMETERS = EmbeddedPlayground.observedAttributes.filter((name) => name !== 'home');

/** Release 0.2.0 shared a stage with all its controls, and named the view in the link too. Such frames keep their look. */
const SHARED_WITH_CONTROLS = /\/by=0\.2\.0\/(.*\/)?view=stage\b/;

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

export function embed(element: Element | null, query: URLSearchParams): void {
  EmbeddedPlayground.home = new URL('./', location.href).href;
  for (const name of ['home', 'linked', 'playing']) element?.removeAttribute(name);
  for (const name of PARAMETERS) if (query.has(name)) element?.setAttribute(name, query.get(name) ?? '');
  // Like an attribute, a parameter is on whatever its value, unless that is 0 or false.
  for (const { name, format } of ALL_FIELDS)
    if (format === FLAG && FLAG.read(query.get(name) ?? '') === false) element?.removeAttribute(name);
  if (location.hash !== '') element?.setAttribute('link', location.hash.slice(1));
  if (!query.has('controls') && SHARED_WITH_CONTROLS.test(location.hash))
    element?.setAttribute('controls', 'all');
  const scene = withDefaults(readScene(new Map(query)).stated);
  const { view, mode } = scene;
  const isArticle =
    view === 'stage' && !isGuided(mode) && (element?.getAttribute('controls') ?? 'play') === 'play';
  // Only the engine can decode the fragment, but the names of its fields are plain.
  const isFigureLink = Object.values({ ...FIELDS.figureMode, ...FIELDS.figure }).some(
    ({ name }) => name !== 'lang' && location.hash.includes(`/${name}=`),
  );
  const expectsFigure = isFigure(scene) || isFigureLink;
  if (isArticle || expectsFigure) {
    // The page around the frame shows through beside the link, if both are light or both are dark.
    document.body.style.background = 'none';
    document.documentElement.style.colorScheme = query.get('theme') ?? '';
  }
  // The document's sheet makes the element a block, which would leave no room for its caption and links.
  if (element instanceof HTMLElement) element.style.display = 'flex';
  customElements.define('raft-playground', EmbeddedPlayground);
  const height = (): number => {
    if (element instanceof HTMLElement && element.shadowRoot?.querySelector('.figure'))
      return contentHeight(element);
    if (isArticle) return ARTICLE_HEIGHT;
    if (query.has('logs')) return QUESTION_HEIGHT;
    return !query.has('view') || view === 'workbench'
      ? innerWidth < 640
        ? 700
        : VIEW_HEIGHTS.workbench
      : VIEW_HEIGHTS[view];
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
    const isLoading = expectsFigure && !element?.shadowRoot?.querySelector('.figure, .page:not(.centred)');
    const size = `${innerWidth} ${height()}`;
    if (isLoading || size === reported) return;
    reported = size;
    reportHeight('*');
  };
  new ResizeObserver(() => {
    reportChange();
    requestAnimationFrame(() => requestAnimationFrame(reportChange)); // a figure is redrawn in the next frame
  }).observe(document.documentElement);
  element?.addEventListener('raft-change', reportChange);
}

/** The height that a figure would have if it did not fill the iframe. */
function contentHeight(element: HTMLElement): number {
  element.style.height = 'auto';
  const { height } = element.getBoundingClientRect();
  element.style.height = '';
  return Math.ceil(height);
}
