// Copies texts and images, and remembers for a moment whether that worked.

import { translatable } from '../../base/translations/t.ts';
import { copyText } from './copy-text.ts';

/** Returns whether the browser allows it. Safari does so only within the click, so the image may still be in the making. */
export async function copyImage(png: Promise<Blob>): Promise<boolean> {
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': png })]);
    return true;
  } catch {
    return false;
  }
}

export const COPIED = translatable('Copied');

/** Copies the text of a field, and returns what to tell the reader. If the browser does not allow that, the text is selected instead. */
export async function copyField(field: HTMLInputElement | HTMLTextAreaElement): Promise<string> {
  if (await copyText(field.value)) return COPIED;
  field.focus();
  field.select();
  return translatable(
    'The browser does not allow the page to copy. The text is selected: press Ctrl+C, or ⌘C on a Mac.',
  );
}

/** How long a button says that the link was copied. */
const COPIED_MS = 2_000;

export class Clipboard {
  /** Whether a link has just been copied, or could not be. */
  copied: 'yes' | 'no' | null = null;
  readonly #changed: () => void;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  async copy(link: string): Promise<void> {
    this.copied = (await copyText(link)) ? 'yes' : 'no';
    this.#changed();
    setTimeout(() => {
      if (this.copied === 'yes') this.copied = null;
      this.#changed();
    }, COPIED_MS);
  }
}
