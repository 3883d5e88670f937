// A row of tabs for mouse, touch and arrow keys.

import { html, nothing, type TemplateResult } from 'lit-html';

export interface TabItem<T extends string> {
  readonly id: T;
  readonly label: string | TemplateResult;
  /** Whether the tab shows a warning sign. */
  readonly mark?: boolean;
}

/** Tabs that control the element with the id `panel`. */
export function tabs<T extends string>(
  label: string,
  items: readonly TabItem<T>[],
  chosen: T,
  panel: string,
  choose: (id: T) => void,
): TemplateResult {
  const onKey = (event: KeyboardEvent) => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const at = items.findIndex(({ id }) => id === chosen);
    const next = items[(at + step + items.length) % items.length];
    if (!next) return;
    choose(next.id);
    const row = event.currentTarget as HTMLElement;
    // The new tab can take the focus only after the next render.
    requestAnimationFrame(() => row.querySelector<HTMLElement>('[aria-selected=true]')?.focus());
  };
  const tabStop = items.some(({ id }) => id === chosen) ? chosen : items[0]?.id;
  return html`<div class="tabs" role="tablist" aria-label=${label} @keydown=${onKey}>
    ${items.map(
      ({ id, label: text, mark }) => html`<button
        type="button"
        role="tab"
        id="${panel}-${id}"
        aria-selected=${id === chosen}
        aria-controls=${panel}
        tabindex=${id === tabStop ? 0 : -1}
        @click=${() => choose(id)}
      >${text}${mark ? html`<span class="mark" title="This tab has a warning">!</span>` : nothing}</button>`,
    )}
  </div>`;
}
