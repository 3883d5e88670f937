// The menus of the stage and of its cards. They are popovers, so the browser opens and closes them. Unlike a `<select>`, a menu does nothing on an arrow key.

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
  menuName = name ?? label,
): TemplateResult =>
  html`<button type="button" class="${look} opens-menu opens-${id}" popovertarget="${id}-menu" aria-label=${name ?? nothing} @keydown=${onKey}><span>${label}</span>${icons.down}</button>
    ${menuPopover(id, menuName, items)}`;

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

/** The detail lies over the button and is not part of it, because a button's name must contain all its text. */
export function menuItem({ id, label, detail, key, isOn, press }: MenuItem): TemplateResult {
  const button = html`<button type="button" role=${isOn === undefined ? nothing : 'switch'} aria-checked=${isOn ?? nothing} aria-label=${label}
    aria-describedby=${detail ? `about-${id}` : nothing} aria-keyshortcuts=${key ?? nothing} @click=${press}><b>${label}</b></button>`;
  return html`<div class="menu-item">${button}${detail ? html`<span class="soft" id="about-${id}" aria-hidden="true">${detail}</span>` : nothing}</div>`;
}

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

/** The item that a key focuses. `at` is -1 while the focus is still on the menu's button. */
function itemFor(key: string, items: readonly HTMLElement[], at: number): HTMLElement | undefined {
  switch (key) {
    case 'ArrowDown':
    case 'ArrowRight':
      return items[(at + 1) % items.length];
    case 'ArrowUp':
    case 'ArrowLeft':
      return items.at(Math.max(at, 0) - 1);
    case 'Home':
      return items[0];
    case 'End':
      return items.at(-1);
    default:
      return undefined;
  }
}

function onKey(event: KeyboardEvent): void {
  keepEscape(event);
  const menu = (event.currentTarget as Element).parentElement?.querySelector(':popover-open');
  const items = [...(menu?.querySelectorAll('button') ?? [])];
  const item = itemFor(event.key, items, items.indexOf(event.target as HTMLButtonElement));
  if (!item) return;
  event.preventDefault();
  item.focus();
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

/** A menu of a few items needs this much room, and a longer one this much for each item. */
const ROOM_BELOW = 220;
const ITEM_HEIGHT = 48;

/** Puts a menu below an element, or above it if that is near the bottom of the window. */
export function placeMenu(menu: HTMLElement, anchor: Element): void {
  const { left, top, bottom } = anchor.getBoundingClientRect();
  const needed = Math.max(
    ROOM_BELOW,
    ITEM_HEIGHT * menu.querySelectorAll(':scope > :is(.menu-item, button)').length,
  );
  const opensUp = innerHeight - bottom < Math.min(top, needed);
  menu.classList.toggle('opens-up', opensUp);
  menu.style.setProperty('--left', `${left}px`);
  menu.style.setProperty('--from-edge', `${4 + (opensUp ? innerHeight - top : bottom)}px`);
}
