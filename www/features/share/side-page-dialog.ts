// The dialog *Share* of the pages beside the playground: a link to what the page shows, and a frame with its run.

import type { TemplateResult } from 'lit-html';
import { splitUrl } from '../../stage/scene/url.ts';
import { openShare } from './window.ts';

/** What a page shares. */
export interface Shared {
  /** The address that opens what the page shows; `null` if it would be too long. */
  readonly link: string | null;
  /** What the link opens, or else what to do without one. */
  readonly about: string;
  /** The run that another page can embed: its title, and the part of its link after the `#`. */
  readonly run?: { readonly title: string; readonly fragment: string };
  /** How to embed something that is no run. */
  readonly embedding?: TemplateResult;
}

export function showShareDialog({ link, about, run, embedding }: Shared): void {
  openShare({
    embeds: run ? ['frame'] : [],
    about: ({ tab }) => (tab === 'embed' ? 'A live playground for a blog or a course.' : about),
    ifTooLong: about,
    async snippet({ tab }) {
      if (run && tab === 'embed')
        return { title: run.title, url: { query: '', fragment: run.fragment }, scene: { view: 'stage' } };
      return { title: document.title, url: link === null ? null : splitUrl(link), scene: {} };
    },
    footer: embedding,
  });
}
