// The search field in the bar (scripts/site/bar.mjs). Every page loads this file, and the rest on first use. Until that has arrived, or if
// it fails, the field is a plain form that leads to the questions.

import { belongsToInputMethod } from '../../base/browser/input-method.ts';

export function connectSearchField(): void {
  const field = document.querySelector('.site-search input') as HTMLInputElement;
  const linked = document.getElementById('search-results') && new URLSearchParams(location.search).get('q');
  if (linked) field.value ||= linked.slice(0, field.maxLength);
  if (linked || document.activeElement === field) void load(field);
  else field.addEventListener('focus', () => load(field), { once: true });
  connectKeys(field);
}

async function load(field: HTMLInputElement): Promise<void> {
  try {
    const { start } = await import('./combobox.ts');
    start(field);
  } catch (thrown) {
    console.warn(thrown);
    // A page may remember that a module has failed, so the second try is the page that the form opens.
    const notice = document.createElement('p');
    notice.role = 'alert';
    notice.textContent = 'The search could not be loaded. Press Enter to try again.';
    field.form?.append(notice);
    if (field.value !== '') field.focus();
  }
}

/** The slash leads to the field, and Escape back to where the reader was. */
function connectKeys(field: HTMLInputElement): void {
  let origin: { readonly focused: HTMLElement | undefined; readonly top: number } | null = null;
  addEventListener('keydown', (event) => {
    if (event.key !== '/' || event.ctrlKey || event.metaKey) return;
    const [target] = event.composedPath() as HTMLElement[];
    if (target?.matches(':read-write')) return;
    event.preventDefault();
    origin = { focused: target, top: scrollY };
    field.focus();
    field.select();
  });
  field.addEventListener('blur', () => {
    origin = null;
  });
  field.addEventListener('keydown', (event) => {
    event.stopPropagation(); // pages have shortcuts
    if (event.key !== 'Escape' || field.ariaExpanded === 'true' || belongsToInputMethod(event)) return;
    event.preventDefault();
    const { focused, top = scrollY } = origin ?? {};
    field.blur();
    focused?.focus({ preventScroll: true });
    scrollTo({ top, behavior: 'instant' });
  });
}
