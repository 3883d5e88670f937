// The content of the dialog *Share*, on every page: its tabs, the sender's texts, *Copy*, the options, and a preview. It needs no engine.

import { html, nothing, type TemplateResult } from 'lit-html';
import { AsyncDirective, directive } from 'lit-html/async-directive.js';
import { lateLoads } from '../../base/engine/lazy.ts';
import { currentLabels, t, translatable, withLabels } from '../../base/translations/t.ts';
import { icons } from '../../stage/panels/icons.ts';
import { CopyBox } from './copy-box.ts';
import type { ShareDrafts, TypedTexts } from './drafts.ts';
import { ImageBox, type SharedImage } from './image-box.ts';
import { toggle } from './inputs.ts';
import type { ShareFormat, Snippet } from './snippets.ts';

export const SHARE_TITLE = 'Share';

export type ShareTab = 'link' | 'image' | 'embed';

const TAB_NAMES: Readonly<Record<ShareTab, string>> = {
  link: translatable('Link'),
  image: translatable('Image'),
  embed: translatable('Embed'),
};

/** What the sender has chosen. An option that they have not touched is missing, because its default can depend on the others. */
export type Chosen<Options> = Partial<Options> & { readonly tab: ShareTab };

export interface Shareable<Options> {
  /** The formats of the tab *Embed*. */
  readonly embeds: readonly ShareFormat[];
  /** The default is this page. */
  readonly playgroundUrl?: string | null;
  /** What to do if there is no link. */
  readonly ifTooLong: string;
  /** One sentence about what the recipient gets. */
  about(chosen: Chosen<Options>): string;
  snippet(chosen: Chosen<Options>, withFingerprint: boolean): Promise<Snippet>;
  image?(chosen: Chosen<Options>, choose: (change: Partial<Options>) => void): SharedImage;
  /** The few inputs above *Copy*. */
  inputs?(chosen: Chosen<Options>, choose: (change: Partial<Options>) => void): unknown;
  /** All other inputs. They wait under *Options*, and so do the `links` below them. */
  options?(chosen: Chosen<Options>, choose: (change: Partial<Options>) => void): unknown;
  readonly links?: unknown;
  /** The preview of a link or an embed. The default is the image. */
  preview?(chosen: Chosen<Options>, snippet: Snippet): unknown;
  readonly footer?: unknown;
  /** Takes the place of this one, if the sender can choose between things with different formats and options. */
  variant?(chosen: Chosen<Options>): Shareable<Options>;
}

/** A preview or an embed takes too long to make for each letter of a question. */
const TYPING_PAUSE_MS = 250;

/** Keeps the sender's choices for as long as the dialog is open. Their texts last longer, in `drafts`. */
class ShareForm<Options> extends AsyncDirective {
  #shared: Shareable<Options> | null = null;
  #drafts: ShareDrafts | undefined;
  #chosen = { tab: 'link' } as Chosen<Options>;
  #hasOptions = false;
  #labels = currentLabels();
  #typing: ReturnType<typeof setTimeout> | undefined;
  readonly #redraw = (): void => {
    const shared = this.#shared;
    if (this.isConnected && shared)
      withLabels(this.#labels, () => this.setValue(this.render(shared, this.#drafts)));
  };
  readonly #text = new CopyBox(this.#redraw);
  readonly #image = new ImageBox(this.#redraw);

  render(given: Shareable<Options>, drafts?: ShareDrafts): TemplateResult {
    if (this.#shared === null) {
      this.#chosen = { ...this.#chosen, ...drafts?.typed };
      lateLoads.addEventListener('settled', this.#redraw); // such as the Chinese labels
    }
    this.#shared = given;
    this.#drafts = drafts;
    const chosen = this.#chosen;
    const shared = given.variant?.(chosen) ?? given;
    const tabs: ShareTab[] = ['link'];
    if (shared.image) tabs.push('image');
    if (shared.embeds.length > 0) tabs.push('embed');
    const tabButton = (tab: ShareTab) =>
      toggle(t(TAB_NAMES[tab]), tab === chosen.tab, () => this.#choose({ tab }));
    let image = chosen.tab === 'image' || !shared.preview ? shared.image?.(chosen, this.#choose) : undefined;
    if (image && this.#typing) image = { ...image, draw: null };
    // A dialog without a preview has little else than its text.
    const isFolded = shared.image !== undefined && !this.#hasOptions;
    const actions =
      image && chosen.tab === 'image'
        ? this.#image.buttons(image, isFolded)
        : this.#copyBox(shared, isFolded);
    const { snippet } = this.#text;
    const preview = image ? this.#image.preview(image) : snippet && shared.preview?.(chosen, snippet);
    const hint = image?.panels ? html` <span>${t('Click another panel to lead with it.')}</span>` : nothing;
    return html`<div class="share-tabs" role="group" aria-label=${t('Share as')}>${tabs.map(tabButton)}</div>
      <div class="share-form">
        <div class="share-main"><p class="soft">${shared.about(chosen)}</p>${shared.inputs?.(chosen, this.#choose)}${actions}
          ${shared.image ? this.#options(shared) : nothing}${shared.footer}</div>
        ${shared.image ? html`<div class="share-side"><h3>${t('Preview')}${hint}</h3>${preview}</div>` : nothing}
      </div>`;
  }

  #options(shared: Shareable<Options>): TemplateResult {
    const toggleOptions = ({ currentTarget }: Event) => {
      this.#hasOptions = !this.#hasOptions;
      this.#redraw();
      // In a low window, the options would open out of sight.
      (currentTarget as Element).nextElementSibling?.scrollIntoView({ block: 'nearest' });
    };
    return html`<button type="button" class="share-opener" aria-expanded=${this.#hasOptions} @click=${toggleOptions}>${t('Options')}${icons.down}</button>
      ${this.#hasOptions ? html`<div class="share-options">${shared.options?.(this.#chosen, this.#choose)}${shared.links}</div>` : nothing}`;
  }

  protected override disconnected(): void {
    lateLoads.removeEventListener('settled', this.#redraw);
    clearTimeout(this.#typing);
    this.#image.stop();
  }

  #copyBox(shared: Shareable<Options>, isFolded: boolean): TemplateResult {
    const chosen = this.#chosen;
    return this.#text.render({
      key: chosen,
      isFolded,
      isWaiting: this.#typing !== undefined,
      formats: chosen.tab === 'embed' ? shared.embeds : ['link', 'markdown'],
      playgroundUrl: shared.playgroundUrl ?? null,
      ifTooLong: t(shared.ifTooLong),
      snippet: (withFingerprint) => shared.snippet(chosen, withFingerprint),
    });
  }

  readonly #choose = (change: Partial<Options> | { tab: ShareTab }): void => {
    this.#chosen = { ...this.#chosen, ...change };
    this.#drafts?.keep(change as TypedTexts);
    if ('question' in change || 'comment' in change) {
      clearTimeout(this.#typing);
      this.#typing = setTimeout(() => {
        this.#typing = undefined;
        this.#redraw();
      }, TYPING_PAUSE_MS);
    }
    this.#redraw();
  };
}

export const shareForm = directive(ShareForm) as <Options>(
  shared: Shareable<Options>,
  drafts?: ShareDrafts,
) => unknown;
