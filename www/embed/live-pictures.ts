// Replaces a picture inside a marked link with its live figure, without moving what the reader is looking at.
//
// Like a code block, the link may belong to React or Vue, so it is hidden and never removed. Only the fragment of its URL is used.

import { engine, parseScenario } from '../base/engine/engine.ts';
import { openLink } from '../run/scenario/links.ts';
import { readScene } from '../stage/scene/scene.ts';
import { fieldsIn } from '../stage/scene/url.ts';
import { FIGURE_WANTED, LEAST_SCALE, LIVE_LINK } from './live-links.ts';
import { ancestorsOf } from './page-colours.ts';
import type { RaftPlaygroundElement } from './raft-playground.d.ts';

/** Marks what this module has added. */
const MARK = 'data-raft-picture';
/** A narrower image has not loaded yet, or is the placeholder of a lazy one. */
const NARROWEST_PICTURE = 200;
const UNNOTICED_PX = 2;

/** A figure is laid out and drawn while it waits, but takes no room. */
const WAITING_STYLE = 'position:fixed;top:0;left:0;visibility:hidden';
const BUTTON_STYLE = `all:revert;position:absolute;padding:6px 12px;border:1px solid GrayText;border-radius:8px;
  background:Canvas;color:CanvasText;font:500 14px/1.2 system-ui,sans-serif;white-space:nowrap;cursor:pointer`;

const pictures = new Map<HTMLElement, LivePicture>();

/** Gives each marked picture one figure, and removes all others. */
export function updateLivePictures(): void {
  const links = new Set([...document.querySelectorAll<HTMLElement>(LIVE_LINK)].filter(isMarkedPicture));
  for (const [link, picture] of pictures) {
    if (links.has(link) && picture.isCurrent()) continue;
    picture.remove();
    pictures.delete(link);
  }
  for (const link of links) if (!pictures.has(link)) pictures.set(link, new LivePicture(link));
  // A page that restores its HTML makes copies, as reveal.js does after its scroll view.
  const own = new Set([...pictures.values()].flatMap(({ added }) => added));
  for (const element of document.querySelectorAll<HTMLElement>(`[${MARK}]`))
    if (!own.has(element)) element.remove();
}

const fragmentOf = (link: HTMLElement): string =>
  link instanceof HTMLAnchorElement ? link.hash.slice(1) : (link.dataset.raftLink ?? '');

const isMarkedPicture = (link: HTMLElement): boolean =>
  /\/live=1(\/|$)/.test(fragmentOf(link)) &&
  link.querySelector('img') !== null &&
  link.querySelector('figcaption') === null && // it would disappear with the link
  !link.isContentEditable;

/** An image without a source is complete too, while it waits for a script that loads it lazily. */
const hasFailed = (image: HTMLImageElement): boolean =>
  image.complete && image.naturalWidth === 0 && Boolean(image.getAttribute('src'));

/** The height of each box around a link, and its distance from the next one. In a column that is stretched, only the distances change. */
function layoutAround(link: Element): number[] {
  const lengths: number[] = [];
  for (const box of ancestorsOf(link)) {
    if (box === link || getComputedStyle(box).display === 'inline') continue;
    const { height, bottom } = box.getBoundingClientRect();
    lengths.push(height, (box.nextElementSibling?.getClientRects()[0]?.top ?? bottom) - bottom);
  }
  return lengths;
}

class LivePicture {
  readonly #link: HTMLElement;
  readonly #fragment: string;
  readonly #figure = document.createElement('raft-playground') as RaftPlaygroundElement;
  readonly #button = document.createElement('button');
  readonly added: readonly HTMLElement[] = [this.#figure, this.#button];
  readonly #changes = new MutationObserver(updateLivePictures);
  /** Resizing within the callback would raise an error event, which development servers show over the page. */
  readonly #sizes = new ResizeObserver(() => requestAnimationFrame(() => this.#replaceIfUnnoticed()));
  readonly #sight = new IntersectionObserver(() => this.#replaceIfUnnoticed());
  readonly #waiting = new AbortController();
  #plays = false;
  /** A story cannot shrink to the height of its picture. */
  #isStory = false;

  constructor(link: HTMLElement) {
    this.#link = link;
    this.#fragment = fragmentOf(link);
    for (const element of this.added) element.setAttribute(MARK, '');
    this.#changes.observe(link, { attributeFilter: ['href', 'data-raft-link'] });
    this.#load().catch((thrown) => {
      this.#figure.remove();
      console.warn('This picture stays, because its figure cannot be drawn.', link, thrown);
    });
  }

  isCurrent(): boolean {
    const { parentNode } = this.#link;
    return (
      fragmentOf(this.#link) === this.#fragment && (this.#figure.parentNode ?? parentNode) === parentNode
    );
  }

  remove(): void {
    this.#stopWaiting();
    this.#changes.disconnect();
    this.#figure.remove();
    this.#setLinkHidden(false);
  }

  async #load(): Promise<void> {
    const [link, figure, { signal }] = [this.#link, this.#figure, this.#waiting];
    const opened = await openLink(await engine(), `#${this.#fragment}`);
    if (!opened?.isWhole || opened.text === '') throw new Error('The link has no complete scenario.');
    parseScenario(opened.text); // given a link with errors, the element would run another scenario
    if (signal.aborted) return;
    const { playing, lang } = readScene(fieldsIn(new URLSearchParams(), opened.notes)).stated;
    this.#plays = playing === true;
    figure.setAttribute('figure', '');
    figure.setAttribute('link', this.#fragment);
    if (link.dataset.raftHome) figure.setAttribute('home', link.dataset.raftHome);
    this.#hideFigure();
    link.after(figure);
    await figure.pause(); // resolves when the run is open
    // It is drawn in one frame, and at its measured width in the next.
    for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
    const root = figure.shadowRoot;
    while (!signal.aborted && root?.querySelector('.story-body[aria-busy]'))
      await new Promise(requestAnimationFrame);
    if (signal.aborted) return;
    this.#isStory = Boolean(root?.querySelector('.story-page'));
    const problem = root?.querySelector('.figure-problem, .trouble');
    if (problem || !root?.querySelector('.figure, .story-page'))
      throw new Error(problem?.textContent ?? 'It is no figure.');
    this.#wait(lang === 'zh');
  }

  #wait(isChinese: boolean): void {
    const { signal } = this.#waiting;
    const button = this.#button;
    button.type = 'button';
    button.style.cssText = BUTTON_STYLE;
    button.lang = isChinese ? 'zh' : 'en';
    button.textContent = isChinese ? '切换为交互图' : 'Make interactive';
    button.addEventListener('click', this.#clicked, { signal });
    this.#link.addEventListener('click', this.#clicked, { signal });
    this.#figure.addEventListener(FIGURE_WANTED, () => this.#replace(), { signal });
    for (const type of ['load', 'error'])
      this.#link.addEventListener(type, () => this.#replaceIfUnnoticed(), { signal, capture: true });
    for (const image of this.#link.querySelectorAll('img')) {
      this.#sizes.observe(image);
      this.#sight.observe(image);
    }
  }

  #stopWaiting(): void {
    this.#waiting.abort();
    this.#sizes.disconnect();
    this.#sight.disconnect();
    this.#button.remove();
  }

  readonly #clicked = (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation(); // a theme may open images in a lightbox
    this.#replace();
  };

  /** A wrapper may have a placeholder before the picture. */
  get #image(): HTMLImageElement | undefined {
    return [...this.#link.querySelectorAll('img')].at(-1);
  }

  #replaceIfUnnoticed(): void {
    if (this.#waiting.signal.aborted) return;
    const image = this.#image;
    if (image && hasFailed(image)) this.#replace();
    else if (!image || image.offsetWidth === 0 || image.naturalWidth < NARROWEST_PICTURE)
      this.#button.remove();
    else if (!this.#isStory && this.#replaceInPlace(image)) return;
    else if (this.#canGrow(image)) this.#replace();
    else this.#offerButton(image);
  }

  /** A story is taller than most screens. While only its beginning is in sight, none of the page's text moves. */
  #canGrow(image: HTMLImageElement): boolean {
    const { top, bottom } = image.getBoundingClientRect();
    return this.#isStory ? top >= 0 && bottom >= innerHeight : top >= innerHeight;
  }

  /** Tries the figure at the size of its picture. If it does not fit, or the page moves, the picture is back before the next frame. */
  #replaceInPlace(image: HTMLImageElement): boolean {
    const figure = this.#figure;
    const leastWidth = LEAST_SCALE * image.naturalWidth;
    if (image.offsetWidth < leastWidth) return false;
    const [before, hadFocus] = [layoutAround(this.#link), this.#hasFocus()];
    this.#showFigure(`${image.offsetHeight}px`);
    const hasMoved = layoutAround(this.#link).some((px, i) => Math.abs(px - (before[i] ?? 0)) > UNNOTICED_PX);
    const width = figure.offsetWidth;
    if (hasMoved || width < leastWidth) {
      this.#hideFigure();
      return false;
    }
    // In another column, the picture's height means nothing.
    new ResizeObserver(() => {
      if (figure.offsetWidth > 0 && figure.offsetWidth !== width)
        requestAnimationFrame(() => figure.style.setProperty('height', 'auto'));
    }).observe(figure);
    this.#takeOver(hadFocus);
    return true;
  }

  #replace(): void {
    const hadFocus = this.#hasFocus();
    this.#showFigure('auto');
    if (this.#isStory) this.#figure.style.cssText = ''; // in an image's box, a page break would cut through a panel
    this.#takeOver(hadFocus);
  }

  #hasFocus(): boolean {
    return this.#link.matches(':focus') || this.#button.matches(':focus');
  }

  #takeOver(hadFocus: boolean): void {
    this.#stopWaiting();
    const root = this.#figure.shadowRoot;
    if (hadFocus) root?.querySelector<HTMLElement>('button, input, a[href]')?.focus({ preventScroll: true });
    if (this.#plays && !matchMedia('(prefers-reduced-motion: reduce)').matches) void this.#figure.play();
  }

  /** Gives the figure the box of its picture. An inline block that clips stands on the baseline, as an image does. */
  #showFigure(height: string): void {
    const image = this.#image;
    if (!image) return;
    const wrappers = ancestorsOf(image).filter((one) => this.#link.contains(one));
    const blocks = wrappers.filter((one) => !getComputedStyle(one).display.startsWith('inline'));
    const isBlock = blocks.length > 0;
    // Tailwind's typography gives the margins to the `picture` element. Nested margins collapse into the largest.
    const margin = (side: 'marginTop' | 'marginBottom') =>
      Math.max(...[image, ...blocks].map((one) => Number.parseFloat(getComputedStyle(one)[side]) || 0));
    const { verticalAlign, marginLeft, cssFloat } = getComputedStyle(image);
    // A picture that its column has scaled down may get its full width later.
    let width = Math.max(image.offsetWidth, image.hasAttribute('width') ? 0 : image.naturalWidth);
    if (hasFailed(image)) width = 0; // its box is that of the alt text
    const sides = isBlock && marginLeft !== '0px' ? 'auto' : '0';
    this.#figure.style.cssText = `display:${isBlock ? 'block' : 'inline-block'};overflow:hidden;box-sizing:border-box;
      width:${width < NARROWEST_PICTURE ? '100%' : `${width}px`};max-width:100%;height:${height};
      margin:${margin('marginTop')}px ${sides} ${margin('marginBottom')}px;vertical-align:${verticalAlign};float:${cssFloat}`;
    this.#setLinkHidden(true);
  }

  #hideFigure(): void {
    this.#setLinkHidden(false);
    const width = this.#image?.offsetWidth ?? 0;
    this.#figure.style.cssText = `${WAITING_STYLE};width:${Math.max(width, NARROWEST_PICTURE)}px`;
  }

  /** A theme's rules would win over the attribute `hidden`. */
  #setLinkHidden(isHidden: boolean): void {
    const { style } = this.#link;
    // Reader mode drops the figure, and would drop the picture too if its style said just `none`.
    if (isHidden) style.setProperty('display', 'var(--raft-unset, none)', 'important');
    else if (style.getPropertyPriority('display')) style.removeProperty('display');
  }

  /** The button lies over the corner that the picture has left for the controls, so it takes no room. */
  #offerButton(image: HTMLImageElement): void {
    const button = this.#button;
    if (!button.isConnected) this.#link.after(button);
    this.#hideFigure();
    button.style.translate = '';
    const [picture, own] = [image.getBoundingClientRect(), button.getBoundingClientRect()];
    button.style.translate = `${picture.right - own.right}px ${picture.bottom - own.bottom}px`;
  }
}
