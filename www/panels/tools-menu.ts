// The menus of the stage. They are popovers, so the browser opens and closes them. Unlike a `<select>`, a menu does nothing on an arrow key.

import { html, nothing, type TemplateResult } from 'lit-html';
import { toolsSheet } from '../style/sheets.ts';
import styles from '../style/tools-menu.css?inline';
import { icons } from './icons.ts';
import { keepEscape } from './popup.ts';

toolsSheet.replaceSync(styles);

interface MenuButton {
  readonly id: string;
  readonly label: string;
  /** The accessible name, if the label alone is ambiguous. */
  readonly name?: string;
  /** The classes of the button. */
  readonly look?: string;
}

export const toolsMenu = (
  { id, label, name, look = 'button' }: MenuButton,
  items: TemplateResult,
): TemplateResult =>
  html`<button type="button" class="${look} opens-menu opens-${id}" popovertarget="${id}-menu" aria-label=${name ?? nothing} @keydown=${onKey}><span>${label}</span>${icons.down}</button>
    ${menuPopover(id, name ?? label, items)}`;

/** A menu belongs to the element before it, which gets the focus back. */
export const menuPopover = (id: string, name: string, items: TemplateResult): TemplateResult =>
  html`<div class="tools-menu" id="${id}-menu" popover role="group" aria-label=${name}
    @click=${closeAfterChoice} @beforetoggle=${beforeToggle} @keydown=${onKey}>${items}</div>`;

interface MenuItem {
  readonly id: string;
  readonly label: string;
  readonly detail?: string;
  readonly key?: string;
  /** Makes the item a switch. */
  readonly isOn?: boolean;
  readonly press: () => void;
}

export const menuItem = ({ id, label, detail, key, isOn, press }: MenuItem): TemplateResult =>
  html`<button type="button" role=${isOn === undefined ? nothing : 'switch'} aria-checked=${isOn ?? nothing} aria-label=${label}
    aria-describedby=${detail ? `about-${id}` : nothing} aria-keyshortcuts=${key ?? nothing} @click=${press}>
    <b>${label}</b>${detail ? html`<span class="soft" id="about-${id}" aria-hidden="true">${detail}</span>` : nothing}</button>`;

export interface MenuChoice {
  readonly label: string;
  readonly name?: string;
  readonly isCurrent: boolean;
  readonly press: () => void;
}

/** A heading, and below it short alternatives side by side. */
export const menuChoices = (heading: string, choices: readonly MenuChoice[]): TemplateResult =>
  html`<div class="menu-choices" role="group" aria-label=${heading}><p aria-hidden="true">${heading}</p>${choices.map(
    ({ label, name, isCurrent, press }) =>
      html`<button type="button" aria-label=${name ?? nothing} aria-current=${isCurrent || nothing} @click=${press}>${label}</button>`,
  )}</div>`;

const KEY_STEPS: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowRight: 1,
  ArrowUp: -1,
  ArrowLeft: -1,
};

/** The arrow keys move through an open menu. */
function onKey(event: KeyboardEvent): void {
  keepEscape(event);
  const step = KEY_STEPS[event.key];
  const menu = (event.currentTarget as Element).parentElement?.querySelector(':popover-open');
  if (!step || !menu) return;
  event.preventDefault();
  const items = [...menu.querySelectorAll('button')];
  const at = items.indexOf(event.target as HTMLButtonElement);
  items.at(step > 0 ? (at + 1) % items.length : Math.max(at, 0) - 1)?.focus();
}

function closeAfterChoice({ target, currentTarget }: Event): void {
  const menu = currentTarget as HTMLElement;
  if (!menu.isConnected) return; // the choice has opened another page
  if ((target as Element).closest('button')) menu.togglePopover?.(false);
}

function beforeToggle({ target, newState }: ToggleEvent): void {
  const menu = target as HTMLElement;
  const button = menu.previousElementSibling as HTMLElement;
  if (newState === 'open') placeMenu(menu, button);
  else if (menu.matches(':focus-within')) button.focus(); // Chromium does not restore the focus inside a shadow tree
}

/** Puts a menu below an element, or above it if that is in the lower half of the window. */
export function placeMenu(menu: HTMLElement, anchor: Element): void {
  const { left, top, bottom } = anchor.getBoundingClientRect();
  const opensUp = top > innerHeight / 2;
  menu.classList.toggle('opens-up', opensUp);
  menu.style.setProperty('--left', `${left}px`);
  menu.style.setProperty('--from-edge', `${4 + (opensUp ? innerHeight - top : bottom)}px`);
}
