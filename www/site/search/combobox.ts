// The list of results below the bar's field. The focus stays in the field, and the arrow keys select a result.

import { belongsToInputMethod } from '../../base/browser/input-method.ts';
import { SearchLoader } from './loader.ts';
import styles from './results.css?inline';
import { element, followLoader, HEADINGS, ownCaseLink, resultLink, showOnPage, statusOf } from './results.ts';

/** The first kind fills half of a laptop's screen, so that the others can be seen too. */
const [MOST_OF_FIRST_KIND, MOST_OF_OTHERS] = [4, 2];

export function start(field: HTMLInputElement): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(styles);
  document.adoptedStyleSheets.push(sheet);

  const form = field.form as HTMLFormElement;
  const { origin, pathname } = new URL('..', form.action); // `fetch` refuses a URL with a user name
  const loader = new SearchLoader(new URL(origin + pathname));
  void loader.load();

  const section = document.getElementById('search-results');
  const linked = new URLSearchParams(location.search).get('q')?.slice(0, field.maxLength);
  if (section && linked?.trim()) showOnPage(section, linked, loader);
  new Combobox(field, loader).connect(form);
}

class Combobox {
  readonly #field: HTMLInputElement;
  readonly #loader: SearchLoader;
  readonly #status = element('p', { role: 'status' });
  readonly #list = element('div', {
    id: 'search-list',
    role: 'listbox',
    'aria-label': 'Results',
    tabindex: '-1',
  });
  readonly #popup = element('div', { id: 'search-popup', hidden: '' }, this.#status, this.#list);
  #options: HTMLAnchorElement[] = [];
  #selected = 0;

  constructor(field: HTMLInputElement, loader: SearchLoader) {
    this.#field = field;
    this.#loader = loader;
  }

  connect(form: HTMLFormElement): void {
    const field = this.#field;
    form.append(this.#popup);
    field.setAttribute('aria-controls', this.#list.id);
    for (const type of ['focus', 'input'])
      field.addEventListener(type, () => {
        void this.#loader.load();
        this.#show();
      });
    field.addEventListener('blur', () => this.#setOpen(false));
    field.addEventListener('keydown', (event) => this.#keyPressed(event));
    this.#popup.addEventListener('mousedown', (event) => event.preventDefault()); // keeps the focus in the field
    this.#list.addEventListener('click', ({ target, ctrlKey, metaKey }) => {
      // A result on this page only scrolls.
      if ((target as Element).closest('a') && !ctrlKey && !metaKey) field.blur();
    });
    followLoader(this.#loader, this.#list, () => {
      if (!this.#popup.hidden)
        this.#show(this.#selected > 0 ? this.#options[this.#selected]?.href : undefined);
    });
    if (document.activeElement === field) this.#show();
  }

  #setOpen(isOpen: boolean): void {
    this.#popup.hidden = !isOpen;
    this.#field.setAttribute('aria-expanded', String(isOpen));
    if (!isOpen) this.#field.removeAttribute('aria-activedescendant');
  }

  /** Selects the result with this URL, or else the first. */
  #show(selectedUrl?: string): void {
    const query = this.#field.value;
    this.#setOpen(query.trim() !== '');
    if (this.#popup.hidden) return;
    const { search, site, state } = this.#loader;
    const found = search.find(query, { isInManual: location.pathname.startsWith(`${site.pathname}docs/`) });
    this.#status.textContent = statusOf(query, found, this.#loader);
    const groups = found.groups.map(({ kind, results }, at) =>
      element(
        'div',
        { role: 'group', 'aria-label': HEADINGS[kind] },
        element('h2', { 'aria-hidden': 'true' }, HEADINGS[kind]),
        ...results
          .slice(0, at === 0 ? MOST_OF_FIRST_KIND : MOST_OF_OTHERS)
          .map((one) => resultLink(one, site)),
      ),
    );
    const ownCase = ownCaseLink(found, this.#loader);
    if (found.ownCase === 'described' && groups[0]) groups[0].append(ownCase);
    else if (ownCase)
      groups.unshift(element('div', { role: 'group', 'aria-label': 'Your own case' }, ownCase));
    const last =
      groups.length > 0 || state === 'loading'
        ? element(
            'a',
            { href: `${site}questions/?${new URLSearchParams({ q: query })}` },
            'Show more results',
          )
        : element('a', { href: `${site}questions/` }, 'Browse all questions');
    this.#list.replaceChildren(...groups, last);
    this.#options = [...this.#list.querySelectorAll('a')];
    for (const [at, option] of this.#options.entries())
      Object.assign(option, { id: `search-option-${at}`, role: 'option', tabIndex: -1 });
    const kept = this.#options.findIndex(({ href }) => href === selectedUrl);
    this.#select(Math.max(0, kept));
  }

  #select(at: number): void {
    this.#selected = at;
    for (const [n, option] of this.#options.entries()) option.setAttribute('aria-selected', String(n === at));
    this.#field.setAttribute('aria-activedescendant', `search-option-${at}`);
    this.#options[at]?.scrollIntoView({ block: 'nearest' });
  }

  #keyPressed(event: KeyboardEvent): void {
    if (belongsToInputMethod(event)) return;
    const isOpen = !this.#popup.hidden;
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const count = this.#options.length;
    if (step && isOpen) this.#select((this.#selected + step + count) % count);
    else if (step) this.#show();
    else if (event.key === 'Enter' && isOpen) this.#options[this.#selected]?.click();
    else if (event.key === 'Escape' && isOpen) this.#setOpen(false);
    else return;
    event.preventDefault();
  }
}
