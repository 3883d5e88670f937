// The page: the layout of the screen, and what is shown while loading and after errors.

import { html, type TemplateResult } from 'lit-html';
import { ENGINE } from '../base/engine/engine.ts';
import { Lazy } from '../base/engine/lazy.ts';
import { t } from '../base/translations/t.ts';
import { styled } from '../stage/panels/on-demand.ts';
import { placeholder } from '../stage/panels/placeholder.ts';
import { withServerNames } from '../stage/panels/renamed.ts';
import { screenOf } from '../stage/scene/screen.ts';
import type { Dispatch } from '../stage/state/actions.ts';
import { whenLanguageLoads } from '../stage/state/language.ts';
import type { State } from '../stage/state/state.ts';
import type { AppProps } from './state.ts';

export const FIGURE = new Lazy(() => import('./figure.ts'));

export const LAYOUTS = {
  // Most embeds are figures, and never need it. The page has it in its first script (scripts/site/chunks.ts).
  stage: new Lazy(() => import('../stage/panels/stage/stage.ts')),
  lesson: styled(() => import('../features/lessons/view/lessons.ts')),
  question: new Lazy(() => import('../features/ask/view/view.ts')),
  figure: FIGURE,
};

const waitingFor = (part: Lazy<unknown>): TemplateResult =>
  html`<div class="page centred">${placeholder(part)}</div>`;

/** Makes the function that draws the screens of one element. */
export function pageDrawer(): (props: AppProps) => TemplateResult {
  let drawFigure: ((props: AppProps) => TemplateResult) | undefined;
  return (props) => {
    const { viewModel, state, dispatch } = props;
    const { stage, question, figure } = LAYOUTS;
    switch (screenOf(state).layout) {
      case 'figure':
        drawFigure ??= figure.request()?.figureDrawer();
        return drawFigure?.(props) ?? waitingFor(figure);
      case 'lesson':
        return LAYOUTS.lesson.request()?.lessonStage(props) ?? waitingFor(LAYOUTS.lesson);
      case 'question': {
        const view = question.request();
        return view && state.asking ? view.askView(props, state.asking) : waitingFor(question);
      }
      default:
        return (
          withServerNames(stage.request()?.stage(viewModel, state, dispatch), viewModel.ui) ??
          waitingFor(stage)
        );
    }
  };
}

/** Shown while the engine loads. */
export const loadingPage = (): TemplateResult =>
  html`<div class="page centred"><p class="soft" role="status">${whenLanguageLoads() ? '' : t('Starting the cluster…')}</p></div>`;

const UNREADABLE = new Lazy(() => import('../stage/panels/unreadable.ts'));

export const unreadablePage = (state: State): TemplateResult =>
  UNREADABLE.request()?.unreadableScenario(state) ?? waitingFor(UNREADABLE);

/** Shown if the engine has failed or did not load. */
export function engineFailure(state: State, dispatch: Dispatch): TemplateResult {
  const isMissing = ENGINE.value === null && ENGINE.failures > 0;
  return html`<div class="page centred"><div class="card trouble" role="alert">
    <h2>${isMissing ? t('The simulation could not be loaded') : t('The engine stopped')}</h2>
    <p>${isMissing ? '' : t('This is a bug in the playground, not in your scenario. Your scenario is kept. ')}${t('The browser console has the details.')}</p>
    <pre class="mono">${state.failure}</pre>
    <button type="button" class="button primary" @click=${() => dispatch({ type: 'restartRequested' })}>${isMissing ? t('Try again') : t('Restart the scenario')}</button>
  </div></div>`;
}
