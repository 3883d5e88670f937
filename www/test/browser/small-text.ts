// Finds text that is too small.

import type { Frame, Page } from '@playwright/test';

/** The stage must be readable on a projector. */
export const smallTexts = (page: Page): Promise<string[]> => textsBelow(page, '.stage', 16);

/** A figure has 11 px on a phone. The size of a drawing is rounded to whole pixels, which scales it by a fraction of a percent. */
export const smallFigureTexts = (page: Page): Promise<string[]> => textsBelow(page, '.figure', 10.9);

/** A `playable` figure promises 12 px. */
export const smallPlayableTexts = (page: Page | Frame): Promise<string[]> => textsBelow(page, '.figure', 12);

/** The visible texts within these parts that are shown smaller than this, each with its size. */
const textsBelow = (page: Page | Frame, selector: string, pixels: number): Promise<string[]> =>
  page.locator(selector).evaluateAll(
    (parts, least) =>
      parts
        .flatMap((part) => [...part.querySelectorAll('*')])
        .flatMap((element) => {
          const hasText = [...element.childNodes].some(
            (node) => node instanceof Text && node.data.trim() !== '',
          );
          if (!hasText && !element.matches('select, input')) return [];
          if (element.getBoundingClientRect().width <= 1) return [];
          const zoom = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 0) : 1;
          const size = Number.parseFloat(getComputedStyle(element).fontSize) * zoom;
          return size < least ? [`${element.textContent?.trim().slice(0, 30)}: ${size.toFixed(1)} px`] : [];
        }),
    pixels,
  );

interface VisibleText {
  readonly text: string;
  /** In pixels on the screen. */
  readonly size: number;
}

/** The texts that the window shows, including those of diagrams and of the website's bar. */
export const visibleTexts = (page: Page): Promise<VisibleText[]> =>
  page.evaluate(() => {
    function isShown(node: Text, element: Element): boolean {
      if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return false;
      const range = document.createRange();
      range.selectNode(node);
      const box = range.getBoundingClientRect();
      if (box.width < 2 || box.bottom < 0 || box.top > innerHeight || box.left > innerWidth) return false;
      for (let outer: Element | null = element; outer; outer = outer.parentElement) {
        const { clipPath, overflowY, display } = getComputedStyle(outer);
        if (clipPath !== 'none' && outer instanceof HTMLElement) return false; // only for screen readers
        if (overflowY === 'visible' || display === 'contents') continue;
        const { width, top, bottom } = outer.getBoundingClientRect();
        if (width < 3 || box.top > bottom || box.bottom < top) return false;
      }
      return true;
    }
    function textsIn(node: Node): VisibleText[] {
      if (node instanceof Element) return [...(node.shadowRoot ?? node).childNodes].flatMap(textsIn);
      const element = node.parentElement;
      if (!(node instanceof Text) || node.data.trim() === '' || !element || !isShown(node, element))
        return [];
      const zoom = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 0) : 1;
      return [{ text: node.data.trim(), size: Number.parseFloat(getComputedStyle(element).fontSize) * zoom }];
    }
    return textsIn(document.body);
  });

/** The visible texts below this size. A drawing's size is rounded to whole pixels, which scales its text by a fraction of a percent. */
export const visibleTextsBelow = async (page: Page, pixels: number): Promise<VisibleText[]> =>
  (await visibleTexts(page)).filter(({ size }) => size < pixels - 0.05);
