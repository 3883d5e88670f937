// A drawn page whose controls are found by their names, as in the browser tests.

import { drawnPage } from './drawn-page.ts';

type Name = string | RegExp;

const CONTROLS = 'button, input, select, [role=button]';

const textOf = (element: Element): string => element.textContent.replace(/\s+/g, ' ').trim();
const nameOf = (element: Element): string => element.getAttribute('aria-label') ?? textOf(element);

export async function usedPage(link: string, isEmbedded = false) {
  const page = await drawnPage(link, { width: 1280, height: 720 }, isEmbedded);
  // As in the browser tests, nothing plays by itself.
  page.store.apply({ type: 'hostChanged', host: { prefersStill: true } });
  page.dispatch({ type: 'sceneChanged', changes: { playing: false } });
  await page.settle();

  function controls(name: Name, selector = CONTROLS): Element[] {
    return [...page.root.querySelectorAll(selector)].filter((one) =>
      typeof name === 'string' ? nameOf(one) === name : name.test(nameOf(one)),
    );
  }

  function control(name: Name, selector = CONTROLS): Element {
    const [found] = controls(name, selector);
    if (found && !found.matches(':disabled, [aria-disabled=true]')) return found;
    throw new Error(
      `“${name}” is disabled, or not among: ${controls(/./, selector).map(nameOf).join(' | ')}`,
    );
  }

  return {
    /** For what no control does, such as a frame of playback. */
    drawn: page,
    press: page.press,
    atUs: () => page.scene().atUs,
    /** Lets simulated time pass. */
    async wait(ms: number) {
      page.dispatch({ type: 'scrubbed', atUs: page.scene().atUs + 1000 * ms });
      await page.settle();
    },
    scenario: () => page.text(),
    /** The names of the controls that match. */
    names: (name: Name) => controls(name).map(nameOf),
    texts: (selector: string) => Array.from(page.root.querySelectorAll(selector), textOf),
    async click(name: Name, selector?: string) {
      control(name, selector).dispatchEvent(new MouseEvent('click', { bubbles: true }));
      await page.settle();
    },
    async fill(name: Name, value: string, selector = 'input, select') {
      const field = Object.assign(control(name, selector), { value });
      for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
      await page.settle();
    },
    /** Presses a key until at least `count` controls have this name. */
    async pressUntil(key: string, name: Name, count = 1) {
      for (let presses = 0; controls(name).length < count; presses++) {
        if (presses === 200) throw new Error(`“${name}” does not appear.`);
        await page.press(key);
      }
    },
  };
}
