// The drawer's tab *Checks*: the evidence of a violation, the run in figures, the diagnosis on request, and all properties.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Frame } from '../../../generated/engine.ts';
import { type PageProps, renderIfChanged } from '../card.ts';
import { diagnosisOf } from '../diagnosis.ts';
import { runFigures } from '../figures.ts';
import { icons } from '../icons.ts';
import { linearizabilityText, propertiesText, propertyList, violationNote } from '../violations.ts';
import { failsCheck } from './opener.ts';

interface ChecksMark {
  readonly tone: 'good' | 'bad' | 'open';
  readonly icon: TemplateResult | string;
  /** Stands for the icon in a list, which has only text. */
  readonly sign: string;
  readonly text: string;
}

/** The worse of the two results: whether the properties hold, and whether the client history is linearizable. */
export function checksMark(frame: Frame): ChecksMark {
  const { verdict } = frame.linearizable;
  const text = `${propertiesText(frame)}. ${linearizabilityText(verdict)}`;
  if (failsCheck(frame)) return { tone: 'bad', icon: '!', sign: '(!)', text };
  if (verdict === 'unknown') return { tone: 'open', icon: '?', sign: '(?)', text };
  return { tone: 'good', icon: icons.good, sign: '✓', text };
}

export function checks(props: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const draw = () => html`${violationNote(viewModel, state, dispatch, false)}
    <div class="checks-report">
      <div><h3>${checksMark(viewModel.frame).text}.</h3>${propertyList(viewModel, dispatch)}</div>
      <div>${diagnosis(props)}${runFigures(viewModel)}</div>
    </div>`;
  return html`<div class="checks scroll" tabindex="0" role="group" aria-label="Results of the checks">${renderIfChanged('events', viewModel, draw)}</div>`;
}

/** The diagnosis is a large download, so it waits for a click. */
function diagnosis({ viewModel, state, dispatch }: PageProps): TemplateResult | typeof nothing {
  const { protocol, program } = viewModel.scenario;
  if (protocol !== 'raft' || program !== null) return nothing;
  if (state.diagnosis?.revision === state.revision) return diagnosisOf(viewModel, state, dispatch);
  const start = ({ currentTarget }: Event) => {
    // The button is about to go, and would take the focus with it.
    (currentTarget as Element).closest<HTMLElement>('.checks')?.focus({ preventScroll: true });
    dispatch({ type: 'paused' });
    dispatch({ type: 'diagnosisRequested' });
  };
  return html`<p><button type="button" class="button" @click=${start}>Look for problems and causes</button></p>`;
}
