// The dialogs above the page: help, properties, export, sharing, scenarios, lessons and branches.

import '../features/share/styles.ts';
import { html, nothing, type TemplateResult } from 'lit-html';
import { Lazy } from '../base/engine/lazy.ts';
import { isMoveByMove } from '../base/engine/scenario.ts';
import { t, withLabels } from '../base/translations/t.ts';
import { lessonList } from '../features/lessons/view/list.ts';
import { draftsOf } from '../features/share/drafts.ts';
import { exportSheet } from '../features/share/export/dialog.ts';
import { SHARE_TITLE, shareForm } from '../features/share/form.ts';
import { shareableQuestion } from '../features/share/question.ts';
import { shareableRun } from '../features/share/run.ts';
import { branches } from '../stage/panels/branches.ts';
import { diagnosisOf } from '../stage/panels/diagnosis.ts';
import { dialog } from '../stage/panels/dialog.ts';
import { runFigures } from '../stage/panels/figures.ts';
import { gallery } from '../stage/panels/gallery/gallery.ts';
import { help } from '../stage/panels/help.ts';
import { placeholder } from '../stage/panels/placeholder.ts';
import { withServerNames } from '../stage/panels/renamed.ts';
import { whyAndWhatHelps } from '../stage/panels/stage/why.ts';
import { pauseSetting, propertyList } from '../stage/panels/violations.ts';
import { screenOf } from '../stage/scene/screen.ts';
import type { SceneLink } from '../stage/scene/url.ts';
import { offersAnalysis } from '../stage/state/flow.ts';
import { isSolving } from '../stage/state/slots.ts';
import type { AppProps } from './state.ts';

const FIGURE_SHARE = new Lazy(() => import('../features/share/figure.ts'));
const PUZZLE_SHARE = new Lazy(() => import('../features/puzzles/share.ts'));
const CASE_SHARE = new Lazy(() => import('../features/share/case.ts'));

/** For a dialog that has no translation. The wrapper takes no part in the layout. */
const inEnglish = (draw: () => unknown): TemplateResult =>
  html`<div lang="en" .style=${'display:contents'}>${withLabels(undefined, draw)}</div>`;

function shareContent(props: AppProps, shown: SceneLink): unknown {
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

export function overlay(props: AppProps): TemplateResult | typeof nothing {
  const { viewModel, state, dispatch } = props;
  const close = () => dispatch({ type: 'overlayClosed' });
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
