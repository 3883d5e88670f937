// The menu of a move or of another variation in the list. All rows share one, because the rows are drawings, and only those in view are in
// the document.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import type { ListedMove } from '../../../diagrams/moves/types.ts';
import type { RuleFact } from '../../../run/explain/rule-fact.ts';
import type { Action } from '../../state/actions.ts';
import type { PageProps } from '../card.ts';
import { menuItem, menuPopover, placeMenu } from '../tools-menu.ts';
import { RULE_POPOVER } from './known-rules.ts';
import type { AlternativeRow, MoveRow } from './rows.ts';

/** A row's menu, or the rules behind a move's outcome. */
export type MenuSubject =
  MoveRow | AlternativeRow | { readonly type: 'rules'; readonly rules: readonly RuleFact[] };

interface MenuActions {
  act(action: Action): void;
  replace(move: ListedMove): void;
}

/** Must follow the list in the document, which gets the focus back. `row` is the one whose menu was opened last. */
export function moveMenu(
  row: MenuSubject | null,
  { act, replace }: MenuActions,
  props: PageProps,
): TemplateResult {
  if (row === null) return menuPopover('move', t('Move'), html``);
  if (row.type === 'rules')
    return menuPopover('move', t('Why?'), RULE_POPOVER.value?.ruleParagraphs(row.rules, props) ?? html``);
  if (row.type === 'alternative') {
    const press = () => act({ type: 'branchRemoved', id: row.id });
    const item = menuItem({
      id: 'delete-variation',
      label: t('Delete this variation'),
      detail: t('Undo brings it back'),
      press,
    });
    return menuPopover('move', t('Variation'), item);
  }
  const { move } = row.heading;
  const instead = menuItem({
    id: 'instead',
    label: t('Instead…'),
    detail: t('Try another move here, and keep this one as a variation'),
    press: () => replace(move),
  });
  const leaveOut = menuItem({
    id: 'leave-out',
    label: t('Leave out'),
    detail: t('Replay the run without this move'),
    press: () => act({ type: 'runEdited', edit: { type: 'leaveOut', atUs: move.atUs } }),
  });
  return menuPopover('move', t('Move #', move.number), html`${instead}${leaveOut}`);
}

export function openMoveMenu(list: Element, button: Element, anchor = button): void {
  const menu = list.nextElementSibling as HTMLElement;
  menu.showPopover();
  // The browser reports this only for a `<button>`.
  button.setAttribute('aria-expanded', 'true');
  menu.addEventListener('beforetoggle', () => button.setAttribute('aria-expanded', 'false'), { once: true });
  placeMenu(menu, anchor);
  menu.querySelector<HTMLElement>('button, [tabindex]')?.focus();
}

export function closeMoveMenu(list: Element | undefined): void {
  const menu = list?.nextElementSibling as HTMLElement | undefined;
  if (menu?.isConnected) menu.togglePopover?.(false);
}
