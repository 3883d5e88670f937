// Runs before each file of unit tests.

import '../app/pages.ts';
import '../app/slots.ts';
import { afterAll, afterEach, vi } from 'vitest';
import { FIGURE_TEXT } from '../app/figure-text-code.ts';
import { NARRATOR } from '../run/explain/narrator.ts';
import { EVENT_ACTIONS } from '../stage/controller/event-actions-code.ts';
import { HISTORY } from '../stage/controller/history-code.ts';
import { setLanguage } from '../stage/state/language.ts';
import { VIEW_DETAILS } from '../stage/state/view-details-code.ts';

// The text editor needs a real browser.
vi.mock('../app/text-editor/editor.ts', () => ({}));
// Node has no style sheets, and these tests draw nothing.
globalThis.CSSStyleSheet ??= class {
  replaceSync(): void {}
} as unknown as typeof CSSStyleSheet;

// The page loads these before it opens a run.
await Promise.all([
  NARRATOR.load(),
  VIEW_DETAILS.load(),
  FIGURE_TEXT.load(),
  HISTORY.load(),
  EVENT_ACTIONS.load(),
]);

// A link's language lasts as long as its page.
afterEach(() => setLanguage('en'));

// The files share a process, because a new one for each would take a second longer. The next file gets new modules and the real globals.
afterAll(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.resetModules();
});
