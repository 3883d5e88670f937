// The dialog *Share or embed* of the pages beside the playground: a link to what the page shows, and a frame with its run.

import { html, nothing, render, type TemplateResult } from 'lit-html';
import { dialog } from '../panels/dialog.ts';
import { SHARE_TITLE, shareForm } from '../panels/share/form.ts';
import { splitUrl } from '../scene/url.ts';
import '../style/later-sheets.ts';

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

/** Opens the dialog beside `root`, in its shadow tree. */
export function showShareDialog({ link, about, run, embedding }: Shared, root: HTMLElement): void {
  const form = shareForm({
    formats: run ? ['link', 'markdown', 'frame'] : ['link', 'markdown'],
    about,
    ifTooLong: about,
    async snippet({ format }) {
      if (run && format === 'frame')
        return { title: run.title, url: { query: '', fragment: run.fragment }, scene: { view: 'stage' } };
      return { title: document.title, url: link === null ? null : splitUrl(link), scene: {} };
    },
    options: () => embedding,
  });
  const place = document.createElement('div');
  const close = () => {
    render(nothing, place);
    place.remove();
  };
  root.after(place);
  render(dialog(SHARE_TITLE, html`${form}`, close, 'share'), place);
}
