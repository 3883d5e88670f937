// The dialogs above the page: help, properties, export, sharing, scenarios, lessons and branches.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Dispatch } from '../state/actions.ts';
import type { State } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';
import { branches } from './branches.ts';
import { diagnosisOf } from './diagnosis.ts';
import { exportSheet } from './export.ts';
import { runFigures } from './figures.ts';
import { gallery } from './gallery/gallery.ts';
import { help } from './help.ts';
import { icons } from './icons.ts';
import { lessonList } from './lessons/list.ts';
import { SHARE_TITLE, shareForm } from './share/form.ts';
import { shareableQuestion } from './share/question.ts';
import { shareableRun } from './share/run.ts';
import { propertyList } from './violations.ts';

export function overlay(
  viewModel: ViewModel,
  state: State,
  dispatch: Dispatch,
): TemplateResult | typeof nothing {
  const close = () => dispatch({ type: 'overlayClosed' });
  const props = { viewModel, state, dispatch };
  if (state.sharing !== null) {
    const question = state.scene.mode.type === 'logs' ? state.asking : null;
    const form = question
      ? shareForm(shareableQuestion(props, question, state.sharing))
      : shareForm(shareableRun(props, state.sharing));
    return sheet(SHARE_TITLE, html`${form}`, close, 'share');
  }
  switch (state.scene.overlay) {
    case null:
      return nothing;
    case 'help':
      return sheet('Help', help(viewModel, dispatch), close);
    case 'verdict':
      return sheet(
        viewModel.frame.protocol === 'raft' ? 'Properties of Raft' : 'Properties of two-phase commit',
        html`${diagnosisOf(viewModel, state, dispatch)}${runFigures(viewModel)}${propertyList(viewModel, state, dispatch)}`,
        close,
      );
    case 'export':
      return sheet('Pictures and data', exportSheet(viewModel, state, dispatch), close);
    case 'scenarios':
      return sheet('Scenarios', gallery(props), close, 'scenarios');
    case 'lessons':
      return sheet('Lessons', lessonList(props), close, 'broadest');
    case 'branches':
      return sheet(
        'Branches',
        branches(viewModel, state, dispatch),
        close,
        state.branches.comparedWith === null ? 'broad' : 'broadest',
      );
  }
}

export function sheet(title: string, body: TemplateResult, close: () => void, look = ''): TemplateResult {
  return html`<div class="veil" @click=${close}></div>
    <div class="sheet ${look}" role="dialog" aria-modal="true" aria-label=${title} tabindex="-1">
      <div class="titled"><h2>${title}</h2>
        <button type="button" class="tool small" aria-label="Close" title="Close (Esc)" @click=${close}>${icons.close}</button></div>
      <div class="sheet-body" tabindex="0">${body}</div>
    </div>`;
}
