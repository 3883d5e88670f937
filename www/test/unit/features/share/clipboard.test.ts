// Copying works, also for texts that are still being made.

import { afterEach, expect, test, vi } from 'vitest';
import { copyText } from '../../../../stage/panels/copy-text.ts';

afterEach(() => vi.unstubAllGlobals());

/** A browser that lets a page copy only within a click, as Safari does. Returns what was copied. */
function browser() {
  const copied: string[] = [];
  const click = { lasts: true };
  const allow = () => {
    if (!click.lasts) throw new Error('not allowed');
  };
  class ClipboardItem {
    readonly content: Record<string, Promise<Blob>>;
    constructor(content: Record<string, Promise<Blob>>) {
      this.content = content;
    }
  }
  vi.stubGlobal('ClipboardItem', ClipboardItem);
  vi.stubGlobal('navigator', {
    clipboard: {
      writeText: async (text: string) => {
        allow();
        copied.push(text);
      },
      write: async ([item]: ClipboardItem[]) => {
        allow();
        copied.push((await (await item?.content['text/plain'])?.text()) ?? '');
      },
    },
  });
  return { copied, click };
}

const later = (text: string): Promise<Blob> =>
  new Promise((resolve) => setTimeout(() => resolve(new Blob([text])), 5));

test('a text that is ready only after the click is copied', async () => {
  const { copied, click } = browser();
  const isCopied = copyText(later('sequenceDiagram'));
  click.lasts = false;
  expect(await isCopied).toBe(true);
  expect(copied).toEqual(['sequenceDiagram']);
});

test('a refusal, a failure and a page without a clipboard are reported', async () => {
  const { click } = browser();
  expect(await copyText(Promise.reject(new Error('too large')))).toBe(false);
  click.lasts = false;
  expect(await copyText('a link')).toBe(false);
  vi.stubGlobal('navigator', {});
  expect(await copyText('a link')).toBe(false);
});
