// Finds text that is too small for a projector.

import type { Page } from '@playwright/test';

/** The visible texts of the playground that are shown at less than 16 px, each with its size. */
export const smallTexts = (page: Page): Promise<string[]> =>
  page.locator('.stage *').evaluateAll((elements) =>
    elements.flatMap((element) => {
      const hasText = [...element.childNodes].some((node) => node instanceof Text && node.data.trim() !== '');
      const isShown = element.getBoundingClientRect().width > 1;
      if (!isShown || !(hasText || element.matches('select, input'))) return [];
      const zoom = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 0) : 1;
      const size = Number.parseFloat(getComputedStyle(element).fontSize) * zoom;
      return size < 16 ? [`${element.textContent?.trim().slice(0, 30)}: ${size.toFixed(1)} px`] : [];
    }),
  );
