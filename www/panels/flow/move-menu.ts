// The menu of a move in the list. All rows share one, because the rows are drawings, and only those in view are in the document.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { ListedMove } from '../../diagrams/moves/types.ts';
import type { Action } from '../../state/actions.ts';
import { menuItem, menuPopover, placeMenu } from '../tools-menu.ts';

/** Must follow the list in the document, which gets the focus back. `move` is the one whose menu was opened last. */
export function moveMenu(move: ListedMove | null, act: (action: Action) => void): TemplateResult {
  const leaveOut =
    move &&
    menuItem({
      id: 'leave-out',
      label: 'Leave out',
      detail: 'Replay the run without this move',
      press: () => act({ type: 'runEdited', edit: { type: 'leaveOut', atUs: move.atUs } }),
    });
  return menuPopover('move', `Move ${move?.number ?? ''}`, html`${leaveOut ?? nothing}`);
}

export function openMoveMenu(list: Element, button: Element): void {
  const menu = list.nextElementSibling as HTMLElement;
  menu.showPopover();
  placeMenu(menu, button);
  menu.querySelector('button')?.focus();
}

export function closeMoveMenu(list: Element | undefined): void {
  const menu = list?.nextElementSibling as HTMLElement | undefined;
  if (menu?.isConnected) menu.togglePopover?.(false);
}
