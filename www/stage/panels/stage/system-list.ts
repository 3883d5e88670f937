// The presets of real systems in the menu *Rules*. A preset changes the time scale, so it can be replayed only move by move.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { PRESETS } from '../../state/presets.ts';
import type { PageProps } from '../card.ts';
import { placeholder } from '../placeholder.ts';
import { menuChoices } from '../tools-menu.ts';

/** The name of the system whose settings the cluster has, or `null`. `undefined` until the presets have loaded. */
export function systemOf({ viewModel }: PageProps): string | null | undefined {
  return PRESETS.request()?.systemLike(viewModel.frame.settings);
}

export function systemList(props: PageProps): TemplateResult {
  const systems = PRESETS.request()?.systemPresets();
  if (!systems) return placeholder(PRESETS);
  const current = systemOf(props);
  const choices = [{ id: null, name: null }, ...systems].map(({ id, name }) => ({
    label: t(name ?? 'none'),
    isCurrent: name === current,
    press: () => props.dispatch({ type: 'runEdited', edit: { type: 'system', id } }),
  }));
  return html`<hr />${menuChoices(t('Presets of real systems'), choices)}`;
}
