// A student's browser tab in happy-dom. As in a browser, each link loads a new page, and only storage and the window's name outlast it.

import { vi } from 'vitest';
import { type HandIn, readFragment } from '../features/homework/links.ts';
import { create } from '../features/homework/page/homework-page.ts';
import { addressedPage } from '../stage/shell/address.ts';
import { restoreFragment } from '../stage/shell/history.ts';
import type { Pick } from './sample.ts';
import { usedPage } from './used-page.ts';

type Name = string | RegExp;

let pageClass: CustomElementConstructor | undefined;

const textOf = (element: Element | null): string => element?.textContent.replace(/\s+/g, ' ').trim() ?? '';
const matches = (name: Name, text: string): boolean =>
  typeof name === 'string' ? text === name : name.test(text);
const nextFrame = () => new Promise(requestAnimationFrame);

/** The test files share one registry of elements, but each has its own copy of the page's class. So that gets a name of its own. */
function createdPage(): HTMLElement {
  const define = customElements.define.bind(customElements);
  const spies = [
    vi.spyOn(customElements, 'get').mockReturnValue(pageClass),
    vi.spyOn(customElements, 'define').mockImplementation((tag, page) => {
      pageClass = page;
      define(`${tag}-${crypto.randomUUID()}`, page);
    }),
  ];
  const page = create();
  for (const spy of spies) spy.mockRestore();
  return page;
}

export class StudentTab {
  /** `null` on the pages of homework. */
  stage: Awaited<ReturnType<typeof usedPage>> | null = null;
  /** The addresses that *Back* returns to, as the tab left them. */
  readonly earlier: string[] = [];
  #element: HTMLElement | null = null;
  #address = '';
  #name = '';
  #storageListeners: (() => void)[] = [];

  static async open(address: string): Promise<StudentTab> {
    const tab = new StudentTab();
    await tab.go(address);
    return tab;
  }

  /** Lends this tab the one window that all tabs of a test share. */
  async #inFront(use: () => unknown): Promise<void> {
    history.replaceState(null, '', `/${this.#address}`);
    window.name = this.#name;
    const listening = vi.spyOn(window, 'addEventListener').mockImplementation((type, listener) => {
      if (type === 'storage') this.#storageListeners.push(listener as () => void);
    });
    try {
      await use();
      await (this.stage?.drawn.settle() ?? nextFrame());
    } finally {
      listening.mockRestore();
      this.#name = window.name;
      window.name = '';
    }
  }

  /** What the address bar has now. */
  async address(): Promise<string> {
    if (!this.stage) return this.#address;
    return this.#address.replace(/#.*/, '') + (await this.stage.drawn.url());
  }

  async go(address: string): Promise<void> {
    if (this.#address) this.earlier.push(await this.address());
    this.close();
    this.#address = address;
    await this.#inFront(async () => {
      restoreFragment();
      if (addressedPage() === 'play') {
        this.stage = await usedPage(address);
        return;
      }
      this.#element = document.body.appendChild(createdPage());
      await vi.waitUntil(() => this.#root.querySelector('h1'), { interval: 1, timeout: 60_000 });
    });
  }

  close(): void {
    this.#element?.remove();
    this.#element = null;
    this.stage = null;
    this.#storageListeners = [];
  }

  /** Delivers the events of what other tabs have stored. */
  look(): Promise<void> {
    return this.#inFront(() => {
      for (const listener of this.#storageListeners) listener();
    });
  }

  get #root(): ParentNode {
    return this.stage?.drawn.root ?? (this.#element?.shadowRoot as ShadowRoot);
  }

  text = (selector = this.stage ? '.task-card' : 'main'): string =>
    textOf(this.#root.querySelector(selector));
  texts = (selector: string): string[] => Array.from(this.#root.querySelectorAll(selector), textOf);

  find(name: Name, selector = 'a, button'): Element | undefined {
    const usable = [...this.#root.querySelectorAll(selector)].filter(
      (one) => !one.matches(':disabled, [aria-disabled=true]'),
    );
    return usable.find((one) => matches(name, textOf(one)));
  }

  /** Presses buttons and follows links. */
  async click(...names: Name[]): Promise<void> {
    for (const name of names) await this.#click(name);
  }

  async #click(name: Name, selector?: string): Promise<void> {
    const control = this.find(name, selector);
    if (!control)
      throw new Error(`There is no “${name}” among: ${this.texts(selector ?? 'a, button').join(' | ')}`);
    const address = control.getAttribute('href');
    if (address) await this.go(address);
    else await this.#inFront(() => control.dispatchEvent(new MouseEvent('click', { bubbles: true })));
  }

  /** Lets a server run for leader and ask one other. */
  async elect(candidate: string, voter: string): Promise<void> {
    await this.#click(/^Run for leader/, '.move-kinds button');
    for (const name of [candidate, voter, new RegExp(`^${candidate} runs for leader and asks only`)])
      await this.#click(name, '.move-menu button');
  }

  /** Holds an election between any two servers that the menu offers. */
  async electAny(pick: Pick): Promise<void> {
    await this.#click(/^Run for leader/, '.move-kinds button');
    for (const _ of ['candidate', 'voter'])
      await this.#click(pick(this.texts('.move-menu .moves-server')), '.move-menu button');
    await this.#click(/./, '.move-menu .primary');
  }

  /** Chooses a rule under *It cannot be done*. */
  claim = (rule: Name): Promise<void> => this.click(/^(It cannot be done|Another rule)$/, rule);

  get #nameField(): HTMLInputElement {
    return this.#root.querySelector('[autocomplete=name]') as HTMLInputElement;
  }

  name = (): string => this.#nameField.value;

  typeName(name: string): Promise<void> {
    return this.#inFront(() =>
      Object.assign(this.#nameField, { value: name }).dispatchEvent(new Event('input')),
    );
  }

  /** The link that *Copy my link* copies, and its content. */
  async handIn(): Promise<HandIn & { link: string }> {
    const written = () => this.#root.querySelector<HTMLInputElement>('.homework-link input')?.value;
    const { search, hash } = new URL(String(await vi.waitUntil(written, { interval: 1, timeout: 60_000 })));
    return { ...((await readFragment(hash.slice(1))).content as HandIn), link: search + hash };
  }
}
