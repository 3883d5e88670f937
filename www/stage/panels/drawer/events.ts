// The list of events around the playhead, with one sentence per event.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { EventLevel } from '../../../base/engine/trace-reader.ts';
import { repeat } from '../../../diagrams/repeat.ts';
import { classes } from '../../../diagrams/selectable.ts';
import type { TraceEvent } from '../../../generated/engine.ts';
import { describeEvent } from '../../../run/explain/events.ts';
import { time } from '../../../run/explain/format.ts';
import type { Dispatch } from '../../state/actions.ts';
import { hasCard, type State } from '../../state/state.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { eventCauses } from '../event-causes.ts';
import { icons } from '../icons.ts';
import { withServerNames } from '../renamed.ts';

const LEVELS: readonly { id: EventLevel; label: string; title: string }[] = [
  { id: 'story', label: 'Story', title: 'Elections, faults, commits and client operations' },
  { id: 'messages', label: 'Messages', title: 'Also messages that are sent, received or lost' },
  { id: 'everything', label: 'All', title: 'All events, including timers and disks' },
];

/** Buttons that choose which events the list shows. */
export function levels(state: State, dispatch: Dispatch): TemplateResult {
  return html`<div class="segments" role="group" aria-label="Events shown">${LEVELS.map(
    ({
      id,
      label,
      title,
    }) => html`<button type="button" aria-pressed=${id === state.scene.level} title=${title}
      @click=${() => dispatch({ type: 'levelChosen', level: id })}>${label}</button>`,
  )}</div>`;
}

/** The same choice as a drop-down list, for less room. */
export function levelList(state: State, dispatch: Dispatch): TemplateResult {
  const choose = (event: Event) =>
    dispatch({ type: 'levelChosen', level: (event.target as HTMLSelectElement).value as EventLevel });
  return html`<select class="speed-list" aria-label="Events shown" @change=${choose}>${LEVELS.map(
    ({ id, label }) => html`<option value=${id} .selected=${id === state.scene.level}>${label}</option>`,
  )}</select>`;
}

export function events(viewModel: ViewModel, state: State, dispatch: Dispatch): TemplateResult {
  const { past, future, more } = viewModel;
  const current = past[past.length - 1];
  const all = [...past, ...future];
  return html`<div class="events ${state.scene.playing ? 'playing' : 'scroll'}" id="events" tabindex="0" role="region" aria-label="Events around the playhead" data-current=${(state.scene.playing ? null : viewModel.violation?.seq) ?? current?.seq ?? -1}>
    ${more.before ? extendButton('Earlier', 'before', dispatch) : nothing}
    <ol>${repeat(
      all,
      ({ seq }, at) => (state.scene.playing ? at : seq), // while time runs, rows are reused for other events, which is faster
      (event, at) =>
        withServerNames(
          row(event, all[at - 1], at >= past.length, event === current, viewModel, state, dispatch),
          viewModel.ui,
        ),
    )}</ol>
    ${more.after ? extendButton('Later', 'after', dispatch) : nothing}
  </div>`;
}

function row(
  event: TraceEvent,
  previous: TraceEvent | undefined,
  future: boolean,
  current: boolean,
  viewModel: ViewModel,
  state: State,
  dispatch: Dispatch,
) {
  const isSelected = state.scene.selection?.type === 'event' && state.scene.selection.seq === event.seq;
  const { what, why } = describeEvent(event, viewModel.trace);
  // The list does not repeat a reason that the row above has just given.
  const repeatsReason =
    previous !== undefined && !current && !isSelected && describeEvent(previous, viewModel.trace).why === why;
  const repeatsTime = previous?.atUs === event.atUs && !current && !isSelected;
  const isEvidence = viewModel.ui.highlight.events.has(event.seq);
  return html`<li class=${classes('event', future && 'future', current && 'current', isEvidence && 'guilty')} data-seq=${event.seq}>
    <button type="button" aria-pressed=${isSelected} aria-current=${current ? 'time' : nothing} title="Go to this event"
      @click=${() => dispatch({ type: 'eventSelected', seq: event.seq })}>
      <span class="when">${repeatsTime ? nothing : time(event.atUs)}</span>
      <span class="what">${isEvidence ? html`<b class="blame">${icons.bad}<span class="visually-hidden">evidence:</span></b> ` : nothing}${what}${why === null || repeatsReason ? nothing : html` <span class="why">${why}</span>`}</span>
    </button>
    ${isSelected && !hasCard(state) ? eventCauses(event, viewModel, dispatch) : nothing}
  </li>`;
}

function extendButton(words: string, where: 'before' | 'after', dispatch: Dispatch): TemplateResult {
  return html`<button type="button" class="link extend" @click=${() => dispatch({ type: 'listExtended', where })}>${words}</button>`;
}
