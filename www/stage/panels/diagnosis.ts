// Who votes, what went wrong, which lines are the cause, and what helps.

import { html, nothing, type TemplateResult } from 'lit-html';
import { parseCommands, parseScenario } from '../../base/engine/engine.ts';
import type { RemedyFrame, TroubleFrame } from '../../generated/diagnosis.ts';
import { capitalized, duration } from '../../run/explain/format.ts';
import type { Dispatch } from '../state/actions.ts';
import type { State } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';
import { withCode } from './with-code.ts';

export function diagnosisOf(
  viewModel: ViewModel,
  state: State,
  dispatch: Dispatch,
): TemplateResult | typeof nothing {
  const { diagnosis } = state;
  if (diagnosis === null) return nothing;
  const { result } = diagnosis;
  if (result === undefined || diagnosis.revision !== state.revision)
    return html`<h3>Leaders and voters</h3><p class="soft" role="status">${state.scene.playing ? 'Pause to see what goes wrong and what helps.' : 'Looking for causes …'}</p>`;
  if (result === null)
    return viewModel.scenario.protocol !== 'raft' || viewModel.scenario.program !== null
      ? nothing
      : html`<h3>Leaders and voters</h3><p class="soft">No diagnosis is available. Either the run has more than 2 million events up to this point, or this part of the page could not be loaded.</p>`;
  const { voters, remarks, troubles, remedies, longestChangeUs } = result;
  return html`<h3>Leaders and voters</h3>
    <p>${voters}.</p>
    ${
      troubles.length === 0
        ? nothing
        : html`<ul class="verdict-properties troubles">${troubles.map((one) => trouble(one, dispatch))}</ul>`
    }
    ${remarks.map((remark) => html`<p>${withCode(remark)}</p>`)}
    ${remedies.length === 0 ? nothing : html`<h3>What helps</h3><ul class="remedies">${remedies.map((one) => remedy(one, viewModel, dispatch))}</ul>`}
    ${
      troubles.length === 0 || longestChangeUs === null
        ? nothing
        : html`<p class="soft">The longest failover took ${duration(longestChangeUs)}.</p>`
    }`;
}

function trouble(frame: TroubleFrame, dispatch: Dispatch): TemplateResult {
  const { effect, cause, mechanism, without, lines, firstUs, lasts } = frame;
  const goThere = (playing: boolean) => dispatch({ type: 'stepChosen', atUs: firstUs, playing });
  const playWithout = (text: string) => {
    runAgain(text, dispatch);
    goThere(true);
  };
  return html`<li class=${lasts ? 'bad' : ''}>
    <p><b class=${lasts ? 'verdict-word' : ''}>${lasts ? `Now: ${effect}` : capitalized(effect)}</b>${cause === '' ? nothing : html`<br />${withCode(cause)}`}${mechanism === null ? nothing : html`<br />${mechanism}`}</p>
    <p class="row">
      ${without === null ? nothing : html`<button type="button" class="button" @click=${() => playWithout(without)}>Play without ${lines === 1 ? 'this line' : 'these lines'}</button>`}
      <button type="button" class="link" @click=${() => goThere(false)}>Go to the beginning</button>
    </p></li>`;
}

/** What would have helped earlier opens the run again from its start. An action is taken now. */
function remedy(
  { commands, when, scenario, result, risk }: RemedyFrame,
  { text }: ViewModel,
  dispatch: Dispatch,
): TemplateResult {
  const apply = () => {
    if (scenario !== null) return runAgain(scenario, dispatch);
    dispatch({ type: 'overlayClosed' });
    dispatch({ type: 'commandGiven', commands: parseCommands(text, commands) });
  };
  return html`<li><p><code>${commands}</code> ${withCode(when)}</p>
    <button type="button" class="button" @click=${apply}>${scenario === null ? 'Do it now' : 'Run again with it'}</button>
    <span class="soft">${withCode(capitalized(result))}.${risk ? html` <b>Risk:</b> ${risk}` : nothing}</span></li>`;
}

/** Opens the same cluster with the lines of a trial. What the author expected was expected of other lines, so it goes. */
export function runAgain(trial: string, dispatch: Dispatch): void {
  const { settings, script } = parseScenario(trial);
  dispatch({ type: 'overlayClosed' });
  dispatch({ type: 'startChanged', changes: { settings, script, expects: [], experiment: null } });
}
