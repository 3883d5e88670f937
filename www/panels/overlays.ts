// The dialogs above the page: help, properties, export, sharing, scenarios, lessons and branches.

import { html, nothing, type TemplateResult } from 'lit-html';
import { Lazy } from '../engine/lazy.ts';
import { isMoveByMove } from '../engine/scenario.ts';
import { screenOf } from '../scene/screen.ts';
import type { SceneLink } from '../scene/url.ts';
import type { Dispatch } from '../state/actions.ts';
import { offersAnalysis } from '../state/analysis.ts';
import { isSolving, type State } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';
import { t, withLabels } from '../translations/t.ts';
import { branches } from './branches.ts';
import type { PageProps } from './card.ts';
import { diagnosisOf } from './diagnosis.ts';
import { dialog } from './dialog.ts';
import { exportSheet } from './export.ts';
import { runFigures } from './figures.ts';
import { gallery } from './gallery/gallery.ts';
import { help } from './help.ts';
import { lessonList } from './lessons/list.ts';
import { placeholder } from './placeholder.ts';
import { withServerNames } from './renamed.ts';
import { draftsOf } from './share/drafts.ts';
import { SHARE_TITLE, shareForm } from './share/form.ts';
import { shareableQuestion } from './share/question.ts';
import { shareableRun } from './share/run.ts';
import { whyAndWhatHelps } from './stage/why.ts';
import { pauseSetting, propertyList } from './violations.ts';

const FIGURE_SHARE = new Lazy(() => import('./share/figure.ts'));
const PUZZLE_SHARE = new Lazy(() => import('./share/puzzle.ts'));
const CASE_SHARE = new Lazy(() => import('./share/case.ts'));

/** For a dialog that has no translation. The wrapper takes no part in the layout. */
const inEnglish = (draw: () => unknown): TemplateResult =>
  html`<div lang="en" .style=${'display:contents'}>${withLabels(undefined, draw)}</div>`;

function shareContent(props: PageProps, shown: SceneLink): unknown {
  const { scene, asking, playgroundUrl } = props.state;
  if (scene.mode.type === 'figure') {
    const code = FIGURE_SHARE.request();
    return code ? shareForm(code.shareableFigure(props), draftsOf(props)) : placeholder(FIGURE_SHARE);
  }
  if (scene.mode.type === 'logs' && asking)
    return shareForm({ ...shareableQuestion(asking, shown), playgroundUrl });
  if (isSolving(props.state)) {
    const shared = PUZZLE_SHARE.request()?.shareablePuzzle(props);
    return shared ? shareForm(shared) : placeholder(PUZZLE_SHARE);
  }
  const isCase = isMoveByMove(props.viewModel.scenario) && screenOf(props.state).layout === 'stage';
  if (isCase || offersAnalysis(props.viewModel, props.state)) {
    const code = CASE_SHARE.request();
    return code ? shareForm(code.shareableCase(props, shown), draftsOf(props)) : placeholder(CASE_SHARE);
  }
  return shareForm(shareableRun(props, shown), draftsOf(props));
}

export function overlay(
  viewModel: ViewModel,
  state: State,
  dispatch: Dispatch,
): TemplateResult | typeof nothing {
  const close = () => dispatch({ type: 'overlayClosed' });
  const props = { viewModel, state, dispatch };
  // The bar stays usable above these: its search finds scenarios, and the other two can be shared.
  const keepsBar = ['scenarios', 'branches', 'verdict'].includes(state.scene.overlay ?? '');
  const scope = keepsBar && state.sharing === null ? 'page' : 'window';
  const show = (title: string, body: TemplateResult, look = '') =>
    dialog(title, body, close, look, state.isEmbedded ? 'embed' : scope);
  const showOfRun: typeof show = (title, body, look) =>
    show(title, withServerNames(body, viewModel.ui), look);
  if (state.sharing !== null)
    return show(t(SHARE_TITLE), html`${shareContent(props, state.sharing)}`, 'share');
  switch (state.scene.overlay) {
    case null:
      return nothing;
    case 'help':
      return show(t('Help'), help(viewModel, dispatch));
    case 'verdict':
      return showOfRun(
        viewModel.frame.protocol === 'raft' ? t('Properties of Raft') : t('Properties of two-phase commit'),
        inEnglish(
          () =>
            html`${diagnosisOf(viewModel, state, dispatch)}${runFigures(viewModel)}${propertyList(viewModel, dispatch)}<p>${pauseSetting(state, dispatch)}</p>`,
        ),
      );
    case 'why':
      return showOfRun(
        t('Why, and what helps'),
        inEnglish(() => whyAndWhatHelps(props)),
      );
    case 'export':
      return show(
        t('Pictures and data'),
        inEnglish(() => exportSheet(viewModel, state, dispatch)),
      );
    case 'scenarios':
      return show(t('Scenarios'), gallery(props), 'scenarios');
    case 'lessons':
      if (state.home !== '') return nothing; // PlayPage opens *Learn*
      return show(
        t('Lessons'),
        inEnglish(() => lessonList(props)),
        'broad',
      );
    case 'branches':
      return showOfRun(
        t('Variations'),
        inEnglish(() => branches(viewModel, state, dispatch)),
        state.branches.comparedWith === null ? 'broad' : 'broadest',
      );
  }
}
