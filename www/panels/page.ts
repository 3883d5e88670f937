// The page: the stage or the workbench, and what is shown while loading and after errors.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Dispatch } from '../state/actions.ts';
import { isLessonOnStage } from '../state/lesson.ts';
import type { State } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';
import { loading } from './on-demand.ts';
import { stage } from './stage/stage.ts';

let workbench: typeof import('./workbench.ts') | null = null;

/** Loads the workbench. It is half of the page's script, and the stage does not need it. Returns false if it was loaded before. */
export async function loadWorkbench(): Promise<boolean> {
  if (workbench !== null) return false;
  [workbench] = await Promise.all([import('./workbench.ts'), import('../style/later-sheets.ts')]);
  return true;
}

let lessons: typeof import('./lessons/lessons.ts') | null = null;

/** Loads the stage of the lessons. Returns false if it was loaded before. */
export async function loadLessons(): Promise<boolean> {
  if (lessons !== null) return false;
  [lessons] = await Promise.all([import('./lessons/lessons.ts'), import('../style/later-sheets.ts')]);
  return true;
}

let ask: typeof import('./ask/view.ts') | null = null;

/** Loads the view *Ask the logs*. */
export async function loadAskView(): Promise<void> {
  ask ??= await import('./ask/view.ts');
}

const LOADING_PART = html`<div class="page centred">${loading}</div>`;

export function page(viewModel: ViewModel, state: State, dispatch: Dispatch): TemplateResult {
  if (state.logsView === 'open')
    return (state.asking && ask?.askView({ viewModel, state, dispatch }, state.asking)) ?? LOADING_PART;
  if (isLessonOnStage(state)) return lessons?.lessonStage({ viewModel, state, dispatch }) ?? LOADING_PART;
  if (state.soloView === 'stage') return stage(viewModel, state, dispatch);
  const line =
    state.lesson === null ? nothing : (lessons?.lessonLine({ viewModel, state, dispatch }) ?? loading);
  return workbench?.workbench(viewModel, state, dispatch, line) ?? LOADING_PART;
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
  return html`<div class="page centred"><div class="card trouble" role="alert">
    <h2>The engine stopped</h2>
    <p>This is an error in the playground, not in your scenario. Your scenario is kept. The browser’s console has the details.</p>
    <pre class="mono">${state.failure}</pre>
    <button type="button" class="button primary" @click=${() => dispatch({ type: 'restartRequested' })}>Restart the scenario</button>
  </div></div>`;
}

/** How many characters of a line with an error are shown. */
const LONGEST_LINE = 200;
