// What the stage tells the reader beside the run: a problem, or the offer to play how a link's moment came about.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../base/translations/t.ts';
import type { Action, Dispatch } from '../state/actions.ts';
import type { Problem } from '../state/problems.ts';
import { slots } from '../state/slots.ts';

export function problemButtons(problem: Problem, dispatch: Dispatch): TemplateResult {
  const button = (label: string, action: Action) =>
    html`<button type="button" class="link" @click=${() => dispatch(action)}>${label}</button>`;
  if (problem.type === 'timeWillRun')
    return html`${button(t('Let time run'), { type: 'timeReleased' })} ${button(t('Cancel'), { type: 'problemDismissed' })}`;
  return html`${problem.type === 'endingNotFound' ? button(t('Ask the logs'), slots.exits.askLogs) : nothing}
    ${button(t('Close'), { type: 'problemDismissed' })}`;
}

export const recapButton = (dispatch: Dispatch): TemplateResult =>
  html` <button type="button" class="link replays" @click=${() => dispatch({ type: 'recapRequested' })}>${t('Replay what happened')}</button>`;
