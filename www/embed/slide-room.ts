// Shrinks the figures of a slide to the room that its other content leaves. Unlike a page, a slide does not grow.

const SLIDE = '.reveal .slides section, [data-marpit-svg] section, .slidev-layout';
/** A lower figure would have no room for a picture above its sentence and controls. */
const LEAST_HEIGHT = 200;
/** A slide's text can be so large that a sentence takes more room than its picture, so it shrinks first. */
const SMALLER_TEXT = 'font-size:min(var(--raft-text-size),24px)';

/** The page's own rules win over these, so a figure keeps a height that its author has set. */
const sheets = new WeakMap<Element, CSSStyleSheet>();
const pending = new Set<HTMLElement>();

/** Call it when the size or the content of a figure has changed. It does nothing outside a deck. */
export function fitToSlide(figure: HTMLElement): void {
  const slide = figure.closest<HTMLElement>(SLIDE);
  if (!slide) return;
  if (!sheets.has(figure)) {
    const sheet = new CSSStyleSheet();
    sheets.set(figure, sheet);
    figure.shadowRoot?.adoptedStyleSheets.push(sheet);
  }
  if (pending.has(slide)) return;
  pending.add(slide);
  requestAnimationFrame(() => {
    pending.delete(slide);
    fit(slide, [...slide.querySelectorAll<HTMLElement>(figure.localName)]);
  });
}

function setStyle(figure: Element, declarations: string): void {
  sheets.get(figure)?.replaceSync(`:host(:defined){${declarations}}`);
}

function fit(slide: HTMLElement, figures: readonly HTMLElement[]): void {
  const room = roomOn(slide);
  if (slide.offsetWidth === 0 || room <= 0) return; // the deck hides it
  for (const declarations of ['', SMALLER_TEXT]) {
    for (const figure of figures) setStyle(figure, declarations);
    if (contentHeight(slide) <= room) return;
  }
  const heights = new Map(figures.map((figure) => [figure, figure.offsetHeight]));
  function limitTo(most: number): number {
    for (const [figure, height] of heights)
      setStyle(figure, height > most ? `${SMALLER_TEXT};flex:none;height:${most}px` : SMALLER_TEXT);
    return contentHeight(slide);
  }
  // Figures can stand in columns, or beside a text that is too long itself, so only trying tells what a limit saves.
  const goal = Math.max(room, limitTo(LEAST_HEIGHT));
  let [fitting, tooHigh] = [LEAST_HEIGHT, Math.max(...heights.values()) + 1];
  while (tooHigh - fitting > 1) {
    const middle = Math.floor((fitting + tooHigh) / 2);
    if (limitTo(middle) <= goal) fitting = middle;
    else tooHigh = middle;
  }
  limitTo(fitting);
}

function roomOn(slide: HTMLElement): number {
  const style = getComputedStyle(slide);
  if (/auto|scroll/.test(style.overflowY)) return Infinity;
  // A slide of reveal.js is as high as its content.
  let height = Number.parseFloat(style.getPropertyValue('--slide-height')) || slide.clientHeight;
  // For printing, it centres each slide once, perhaps before the figure is there.
  const paper = slide.closest('.pdf-page');
  if (paper) height = Math.min(height, paper.clientHeight - slide.offsetTop);
  return height - Number.parseFloat(style.paddingTop) - Number.parseFloat(style.paddingBottom);
}

/** In the slide's own pixels, which a deck scales to the window. `scrollHeight` would miss what a centred slide loses at its top. */
function contentHeight(slide: HTMLElement): number {
  const scale = slide.getBoundingClientRect().width / slide.offsetWidth;
  let [top, bottom] = [Infinity, -Infinity];
  for (const child of slide.children) {
    const box = child.getBoundingClientRect();
    const { position, marginTop, marginBottom } = getComputedStyle(child);
    if (box.height === 0 || position === 'absolute' || position === 'fixed') continue;
    top = Math.min(top, box.top / scale - Number.parseFloat(marginTop));
    bottom = Math.max(bottom, box.bottom / scale + Number.parseFloat(marginBottom));
  }
  return Math.round(bottom - top);
}
