// The visitor's earlier runs in this tab, at the top of the gallery.

import { html, nothing, type TemplateResult } from 'lit-html';
import { currentLabels, t, tIfLabel } from '../../../base/translations/t.ts';
import { capitalized } from '../../../run/explain/format.ts';
import { publicTitle } from '../../../run/scenario/public-title.ts';
import { movesOf } from '../../moves/run-moves.ts';
import { titleOfMoves } from '../../moves/run-title.ts';
import { isOwnRun, type RecentRun } from '../../state/state.ts';
import type { PageProps } from '../card.ts';

/** The other runs are folded, so that the scenarios stay in view. */
const MOST_SHOWN = { narrow: 2, wide: 4 };

export function recentRunList({ state, dispatch }: PageProps): TemplateResult | typeof nothing {
  const { recentRuns, layout } = state;
  if (recentRuns.length === 0) return nothing;
  const card = (recent: RecentRun): TemplateResult =>
    html`<li><button type="button" @click=${() => dispatch({ type: 'recentRunChosen', recent })}>
      <span class="soft origin">${tIfLabel(publicTitle(recent.opened.title)) || t('Your run')}</span>
      <b>${capitalized(titleOfMoves(recent.scenario, recent.opened, true, currentLabels()))}</b>
      <span class="soft">${countsOf(recent)}</span></button></li>`;
  const count = layout === 'narrow' ? MOST_SHOWN.narrow : MOST_SHOWN.wide;
  const [first, rest] = [recentRuns.slice(0, count), recentRuns.slice(count)];
  return html`<section class="recent" aria-labelledby="recent-runs"><h3 id="recent-runs">${t('Your recent runs')} <span class="soft">${t('in this tab')}</span></h3>
    <ul>${first.map(card)}</ul>
    ${rest.length > 0 ? html`<details><summary>${t('# more', rest.length)}</summary><ul>${rest.map(card)}</ul></details>` : nothing}</section>`;
}

/** Such as “3 moves · 2 variations”. */
function countsOf({ history: { present, redo }, scenario }: RecentRun): string {
  const { length } = movesOf(scenario).moves;
  const parts = [length === 1 ? t('1 move') : t('# moves', length)];
  if (present.others.length > 0) parts.push(t('# variations', present.others.length + 1));
  const undone = redo.filter(({ change }) => isOwnRun(change)).length;
  if (undone > 0) parts.push(t('# to redo', undone));
  return parts.join(' · ');
}
