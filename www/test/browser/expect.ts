// Playwright's `expect`, with a cheaper way to wait for an element.

import { expect as base, type Locator } from '@playwright/test';

export const expect = base.extend({
  /**
   * After each unsuccessful poll, the built-in matcher computes an ARIA snapshot of the whole page, in case it has to report a failure.
   * `waitFor` checks the same condition without one.
   */
  async toBeVisible(locator: Locator, options?: { timeout: number }) {
    const state = this.isNot ? 'hidden' : 'visible';
    try {
      await locator.waitFor({ state, timeout: options?.timeout ?? this.timeout });
      return { pass: !this.isNot, message: () => '' };
    } catch (error) {
      return { pass: this.isNot, message: () => String(error) };
    }
  },
});
