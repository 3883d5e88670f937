// Prepares the unit tests: replaces the text editor, which needs a real browser.

import { vi } from 'vitest';

vi.mock('../editor/editor.ts', () => ({}));
// Node has no style sheets, and these tests draw nothing.
globalThis.CSSStyleSheet ??= class {
  replaceSync(): void {}
} as unknown as typeof CSSStyleSheet;
