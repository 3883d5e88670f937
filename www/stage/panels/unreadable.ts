// What the page shows if the first scenario has errors or its link is damaged, so that there is no run to show.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import { noticeOf } from '../state/problems.ts';
import type { State } from '../state/state.ts';

/** How many characters of a line with an error are shown. */
const LONGEST_LINE = 200;

export function unreadableScenario({ errors, draft, problem, home }: State): TemplateResult {
  const isCut = problem?.type === 'linkCutOff';
  const isDamaged = isCut || problem?.type === 'linkInvalid' || problem?.type === 'linkUnreadable';
  return html`<div class="page centred"><div class="card trouble" role="alert">
    <h2>${isDamaged ? t(isCut ? 'This link is incomplete' : 'This link looks incomplete') : t('This scenario has errors')}</h2>
    ${isDamaged ? html`<p>${t('# Copy the whole link, or ask its sender for it.', isCut ? t('It was cut off or changed on its way.') : noticeOf(problem))}</p>` : nothing}
    ${(isCut ? [] : errors).map(({ line, message }) => html`<p lang="en">${message}</p><pre class="mono">${(draft ?? '').split('\n')[line - 1]?.slice(0, LONGEST_LINE)}</pre>`)}
    ${home && draft && location.hash ? html`<a class="button" href="?editor${location.hash}">${t('Open it in the editor')}</a>` : nothing}
  </div></div>`;
}
