// The dialog *Share or embed* of the pages beside the playground: a link to what the page shows, and a frame with its run.

import { html, nothing, render, type TemplateResult } from 'lit-html';
import { copyField } from '../panels/clipboard.ts';
import { icons } from '../panels/icons.ts';
import { articleFrame } from '../panels/share-texts.ts';
import { sheetOf } from '../style/sheets.ts';
import style from './share-dialog.css?inline';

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
  const shadow = root.getRootNode() as ShadowRoot;
  if (!shadow.adoptedStyleSheets.includes(sheetOf(style))) shadow.adoptedStyleSheets.push(sheetOf(style));
  const dialog = Object.assign(document.createElement('dialog'), { className: 'share-dialog' });
  dialog.ariaLabel = 'Share or embed';
  dialog.addEventListener('close', () => dialog.remove());
  dialog.addEventListener('click', ({ target }) => target === dialog && dialog.close()); // the backdrop
  const frame = run && articleFrame(new URL('./', location.href).href, run.fragment, run.title);
  const embed = frame
    ? html`<p class="soft">For a blog or a course: this run, live inside your page.</p>${copyable('frame', frame)}`
    : embedding;
  render(
    html`<div><div class="titled"><h2>Share or embed</h2>
        <button type="button" class="tool small" aria-label="Close" @click=${() => dialog.close()}>${icons.close}</button></div>
      <h3>Link</h3><p class="soft">${about}</p>${link === null ? nothing : copyable('link', link)}
      ${embed ? html`<h3>Embed</h3>${embed}` : nothing}</div>`,
    dialog,
  );
  shadow.append(dialog);
  dialog.showModal();
  dialog.querySelector<HTMLElement>('.primary')?.focus();
}

function copyable(name: 'link' | 'frame', text: string): TemplateResult {
  const copy = async (event: Event) => {
    const row = (event.currentTarget as HTMLElement).parentElement;
    const [field, status] = [row?.querySelector('input'), row?.querySelector('output')];
    if (field && status) status.value = await copyField(field);
  };
  return html`<div class="copyable">
    <input class="field mono" aria-label="The ${name}" readonly .value=${text} @focus=${(event: Event) => (event.target as HTMLInputElement).select()} />
    <button type="button" class="button primary" @click=${copy}>Copy the ${name}</button><output class="soft"></output></div>`;
}
