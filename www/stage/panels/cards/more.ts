// The button *More* of a card, and its menu of the less common actions.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import type { Dispatch } from '../../state/actions.ts';
import { actionOf, isPossible } from '../selection-actions.ts';
import { menuItem, toolsMenu } from '../tools-menu.ts';
import type { ExplainedItem } from './parts.ts';

export function moreMenu(
  items: readonly ExplainedItem[],
  dispatch: Dispatch,
): TemplateResult | typeof nothing {
  if (!items.some(([item]) => isPossible(item))) return nothing;
  const row = ([item, detail]: ExplainedItem, i: number) =>
    isPossible(item)
      ? menuItem({ id: `action-${i}`, label: item.label, detail, press: () => dispatch(actionOf(item)) })
      : nothing;
  return moreList(items.map(row));
}

export const moreList = (rows: unknown): TemplateResult =>
  toolsMenu({ id: 'card', label: t('More') }, html`${rows}`, t('More actions'));
