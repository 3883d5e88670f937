// Who votes, why there was no leader or no progress, and what helps.

import { html, nothing, type TemplateResult } from 'lit-html';
import { parseCommands } from '../engine/engine.ts';
import { capitalized, duration } from '../explain/format.ts';
import type { RemedyFrame, TroubleFrame } from '../generated/engine.ts';
import { withSettings } from '../scenario/with-settings.ts';
import type { Dispatch } from '../state/actions.ts';
import type { State } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';

/** More troubles than this are not worth reading. */
const MOST_TROUBLES = 4;

export function diagnosisOf(
  viewModel: ViewModel,
  state: State,
  dispatch: Dispatch,
): TemplateResult | typeof nothing {
  const { diagnosis } = state;
  if (diagnosis === null) return nothing;
  const { result } = diagnosis;
  if (result === undefined || diagnosis.moves !== state.moves)
    return html`<h3>Leaders and voters</h3><p class="soft" role="status">${state.playing ? 'Pause to see what goes wrong and what helps.' : 'Looking for causes …'}</p>`;
  if (result === null)
    return viewModel.scenario.protocol !== 'raft' || viewModel.scenario.program !== null
      ? nothing
      : html`<h3>Leaders and voters</h3><p class="soft">No causes were looked for. Either the run has more than 2 million events until here, or this part of the page could not be loaded.</p>`;
  const { voters, troubles, remedies, longestChangeUs } = result;
  return html`<h3>Leaders and voters</h3>
    <p>${voters}.</p>
    ${
      troubles.length === 0
        ? nothing
        : html`<ul class="verdict-properties">${troubles.slice(0, MOST_TROUBLES).map((one) => trouble(one, dispatch))}</ul>`
    }
    ${remedies.length === 0 ? nothing : html`<h3>What helps</h3><ul class="remedies">${remedies.map((one) => remedy(one, viewModel, dispatch))}</ul>`}
    ${
      troubles.length === 0 || longestChangeUs === null
        ? nothing
        : html`<p class="soft">The longest change of leader took ${duration(longestChangeUs)}. A client with a shorter timeout gives up.</p>`
    }`;
}

const trouble = ({ effect, cause, firstUs, lasts }: TroubleFrame, dispatch: Dispatch): TemplateResult =>
  html`<li class=${lasts ? 'bad' : ''}><span><b class=${lasts ? 'verdict-word' : ''}>${lasts ? 'Now: ' : ''}${lasts ? effect : capitalized(effect)}</b><br />${cause}
    <button type="button" class="link" @click=${() => dispatch({ type: 'stepChosen', atUs: firstUs, playing: false })}>Go to the beginning</button></span></li>`;

/** A setting opens the run again from its start. An action is taken now. */
function remedy(
  { commands, isSetting, result, risk }: RemedyFrame,
  { text, scenario }: ViewModel,
  dispatch: Dispatch,
): TemplateResult {
  const apply = () => {
    const given = parseCommands(text, commands);
    const settings = given.flatMap((command) => (command.type === 'set' ? [command.setting] : []));
    dispatch({ type: 'overlayClosed' });
    dispatch(
      isSetting
        ? { type: 'startChanged', changes: withSettings(scenario, settings) }
        : { type: 'commandGiven', commands: given },
    );
  };
  return html`<li><code>${commands}</code>
    <button type="button" class="button" @click=${apply}>${isSetting ? 'Run again with it' : 'Do it now'}</button>
    <span class="soft">${capitalized(result)}.${risk ? html` <b>Risk:</b> ${risk}` : nothing}</span></li>`;
}
