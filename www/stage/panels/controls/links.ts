// Chooses the links to which the controls apply: all links, or those between the chosen servers and clients.

import { html, type TemplateResult } from 'lit-html';
import type { Link } from '../../../base/engine/settings.ts';
import { t, translatable } from '../../../base/translations/t.ts';
import { type ControlsProps, field, selectField } from './panel.ts';

const ANY = translatable('any');
export const BOTH = '↔';

export function targetLink({ from, to }: Link, { dispatch }: ControlsProps): void {
  for (const [name, value] of Object.entries({ from, to, ways: '→' }))
    dispatch({ type: 'fieldEdited', name, value });
}

/** The chosen links, one per direction. `null` means all links. */
export function linksOf(panel: ControlsProps): readonly Link[] | null {
  const { frame } = panel.viewModel;
  const names = [...frame.servers, ...frame.clients].map(({ id }) => id);
  // The form shows "any" for a name that the run lacks.
  const chosen = (end: string) => names.find((name) => name === field(panel, end, ANY)) ?? ANY;
  const [from, to] = [chosen('from'), chosen('to')];
  if (from === ANY && to === ANY) return null;
  const ends = (end: string) => (end === ANY ? names : [end]);
  const there = ends(from).flatMap((a) => ends(to).map((b) => [a, b] as const));
  const back = field(panel, 'ways', '→') === BOTH ? there.map(([a, b]) => [b, a] as const) : [];
  const links = [...there, ...back].filter(([a, b]) => a !== b && !(a.startsWith('C') && b.startsWith('C')));
  return [...new Map(links.map(([a, b]) => [`${a} ${b}`, { from: a, to: b }])).values()];
}

export function linkRow(panel: ControlsProps): TemplateResult {
  const { frame } = panel.viewModel;
  const names = [ANY, ...[...frame.servers, ...frame.clients].map(({ id }) => id)];
  return html`<div class="form three" role="group" aria-label=${t('Links')}>
    ${selectField(panel, 'from', t('From'), names)}
    ${selectField(panel, 'ways', t('Direction'), ['→', BOTH], { '→': t('→ one way'), [BOTH]: t('↔ both ways') })}
    ${selectField(panel, 'to', t('To'), names)}
  </div>`;
}
