// Finds text that is too small.

import type { Page } from '@playwright/test';

/** The stage must be readable on a projector. */
export const smallTexts = (page: Page): Promise<string[]> => textsBelow(page, '.stage', 16);

/** A figure has 11 px on a phone. The size of a drawing is rounded to whole pixels, which scales it by a fraction of a percent. */
export const smallFigureTexts = (page: Page): Promise<string[]> => textsBelow(page, '.figure', 10.9);

/** The visible texts within these parts that are shown smaller than this, each with its size. */
const textsBelow = (page: Page, selector: string, pixels: number): Promise<string[]> =>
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
