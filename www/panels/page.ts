// The page: the stage or the workbench, and what is shown while loading and after errors.

import { html, nothing, type TemplateResult } from 'lit-html';
import { ENGINE } from '../engine/engine.ts';
import { Lazy } from '../engine/lazy.ts';
import { isFigure } from '../scene/scene.ts';
import type { Dispatch } from '../state/actions.ts';
import { isLessonOnStage } from '../state/lesson.ts';
import type { State } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';
import { styled, withPart } from './on-demand.ts';
import { placeholder } from './placeholder.ts';
import { stage } from './stage/stage.ts';

/** The workbench is half of the page's script, and the stage does not need it. */
export const WORKBENCH = styled(() => import('./workbench.ts'));
export const LESSON_VIEW = styled(() => import('./lessons/lessons.ts'));
export const ASK_VIEW = new Lazy(() => import('./ask/view.ts'));
export const FIGURE_VIEW = new Lazy(() => import('./figure/live.ts'));

const waitingFor = (part: Lazy<unknown>): TemplateResult =>
  html`<div class="page centred">${placeholder(part)}</div>`;

export function page(viewModel: ViewModel, state: State, dispatch: Dispatch): TemplateResult {
  const props = { viewModel, state, dispatch };
  if (state.scene.mode.type === 'logs') {
    const view = ASK_VIEW.request();
    return view && state.asking ? view.askView(props, state.asking) : waitingFor(ASK_VIEW);
  }
  if (isLessonOnStage(state)) return LESSON_VIEW.request()?.lessonStage(props) ?? waitingFor(LESSON_VIEW);
  if (isFigure(state.scene)) return FIGURE_VIEW.request()?.liveFigure(props) ?? waitingFor(FIGURE_VIEW);
  if (state.scene.view === 'stage') return stage(viewModel, state, dispatch);
  const line =
    state.scene.mode.type !== 'lesson'
      ? nothing
      : withPart(LESSON_VIEW, ({ lessonLine }) => lessonLine(props));
  return WORKBENCH.request()?.workbench(viewModel, state, dispatch, line) ?? waitingFor(WORKBENCH);
}

/** Shown while the engine loads. */
export const loadingPage = (): TemplateResult =>
  html`<div class="page centred"><p class="soft" role="status">Starting the cluster…</p></div>`;

/** Shown if the first scenario has errors, so that there is no run to show. */
export const unreadableScenario = ({ errors, draft }: State): TemplateResult =>
  html`<div class="page centred"><div class="card trouble" role="alert">
    <h2>This scenario has errors</h2>
    ${errors.map(({ line, message }) => html`<p>${message}</p><pre class="mono">${(draft ?? '').split('\n')[line - 1]?.slice(0, LONGEST_LINE)}</pre>`)}
  </div></div>`;

/** Shown if the engine has failed or did not load. */
export function engineFailure(state: State, dispatch: Dispatch): TemplateResult {
  const isMissing = ENGINE.value === null && ENGINE.failures > 0;
  return html`<div class="page centred"><div class="card trouble" role="alert">
    <h2>${isMissing ? 'The simulation could not be loaded' : 'The engine stopped'}</h2>
    <p>${isMissing ? 'Check your connection.' : 'This is a bug in the playground, not in your scenario. Your scenario is kept.'} The browser console has the details.</p>
    <pre class="mono">${state.failure}</pre>
    <button type="button" class="button primary" @click=${() => dispatch({ type: 'restartRequested' })}>${isMissing ? 'Try again' : 'Restart the scenario'}</button>
  </div></div>`;
}

/** How many characters of a line with an error are shown. */
const LONGEST_LINE = 200;
