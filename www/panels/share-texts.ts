// The texts with which a run is shared: a link, Markdown, a frame or a tag.

import { ARTICLE_HEIGHT } from '../state/layout.ts';
import { DEFAULT_SPEED, SPEEDS } from '../state/state.ts';

export const FORMATS = ['Link', 'Markdown', 'Frame', 'Tag'] as const;
export type ShareFormat = (typeof FORMATS)[number];

/** The options in the dialog. */
export interface Choice {
  readonly format: ShareFormat;
  /** Empty for the workbench. */
  readonly view: string;
  readonly theme: string;
  /** A number; empty for the view's own speed. */
  readonly speed: string;
  /** The moment at which the run opens. */
  readonly atUs: number;
  readonly play: boolean;
  /** Whether an embedded stage has the five controls, instead of one button. */
  readonly explores: boolean;
  /** The part of a link that opens a panel of the stage; empty for none. */
  readonly panel: string;
}

/** What is shared. */
export interface SharedRun {
  /** The address of the playground. */
  readonly page: string;
  /** The part of the link after the `#`. */
  readonly fragment: string;
  readonly text: string;
  readonly title: string;
}

export const STAGE = 'stage';

export const isEmbedding = (format: string | undefined): boolean => format === 'Frame' || format === 'Tag';
export const isEmbeddedStage = ({ format, view }: Choice): boolean => isEmbedding(format) && view === STAGE;
const isArticle = (choice: Choice): boolean => isEmbeddedStage(choice) && !choice.explores;

/** Whether the shared run opens with a panel. Only a stage with the five controls has them. */
export const showsPanel = (choice: Choice): boolean =>
  choice.panel !== '' && choice.view === STAGE && !isArticle(choice);

/** The attribute `controls`; empty for the view's own. */
const controlsOf = (choice: Choice): string => (isEmbeddedStage(choice) && choice.explores ? 'explore' : '');

/** The height of a frame. The five controls need room for their panels. */
const heightOf = (choice: Choice): number =>
  isArticle(choice) ? ARTICLE_HEIGHT : controlsOf(choice) ? 640 : 480;

/** The speed to name in the shared text. Empty if the view would choose the same one. */
export const ownSpeed = ({ view, speed }: Choice): string =>
  view !== STAGE && SPEEDS[DEFAULT_SPEED] === Number(speed) ? '' : speed;

/** The moment as a text; empty for the start. */
const momentOf = ({ atUs }: Choice): string => (atUs > 0 ? `${atUs / 1000}ms` : '');

export const quoted = (text: string): string =>
  text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/"/g, '&quot;');

export const attributes = (pairs: Readonly<Record<string, string | boolean>>): string =>
  Object.entries(pairs)
    .filter(([, value]) => value !== '' && value !== false)
    .map(([name, value]) => (value === true ? ` ${name}` : ` ${name}="${quoted(String(value))}"`))
    .join('');

/** The part of the link after the `#`, with the chosen options. */
export function linkWithOptions(choice: Choice, fragment: string): string {
  const { view, play } = choice;
  const speed = ownSpeed(choice);
  const at = momentOf(choice);
  const options = [
    view && !isEmbeddedStage(choice) && `/view=${view}`,
    showsPanel(choice) && choice.panel,
    speed && `/speed=${speed}`,
    at && `/at=${at}`,
    at && play && '/play=1',
  ];
  return fragment + options.filter(Boolean).join('');
}

/** The text for the reader to copy. */
export function shareText(choice: Choice, { page, fragment, text, title }: SharedRun): string {
  const { format, view, theme, play } = choice;
  const target = linkWithOptions(choice, fragment);
  const controls = controlsOf(choice);
  switch (format) {
    case 'Link':
      return `${page}#${target}`;
    case 'Markdown':
      return `[${title.replace(/[\\[\]*_~`<!]/g, '\\$&')}](${page}#${target})`;
    case 'Frame':
      return `<iframe${attributes({
        src: `${page}?embed${view && `&view=${view}`}${controls && `&controls=${controls}`}${theme && `&theme=${theme}`}${play ? '&playing' : ''}#${target}`,
        title,
        loading: 'lazy',
        width: '100%',
        height: String(heightOf(choice)),
        frameborder: isArticle(choice) && '0',
      })}></iframe>`;
    case 'Tag': {
      const options = attributes({
        link: fragment !== '' && showsPanel(choice) && target,
        at: momentOf(choice),
        view,
        controls,
        theme,
        speed: ownSpeed(choice),
        playing: play,
      });
      const link =
        fragment === '' ? page : `${page}#${linkWithOptions({ ...choice, format: 'Link' }, fragment)}`;
      // Readers see it if the script does not load.
      const fallback = `<a href="${quoted(link)}">${quoted(title)}</a>`;
      return `<script type="module" src="${quoted(page)}embed/raft-playground.js"></script>\n<raft-playground${options}>\n<pre hidden>${quoted(text.trim())}</pre>\n${fallback}\n</raft-playground>`;
    }
  }
}

/** The frame that shows a run in an article, from its start. */
export const articleFrame = (page: string, fragment: string, title: string): string =>
  shareText(
    { format: 'Frame', view: STAGE, theme: '', speed: '', atUs: 0, play: false, explores: false, panel: '' },
    { page, fragment, title, text: '' },
  );
