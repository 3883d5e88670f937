// The right half of the page: one thing at a time. Either the stage with the running cluster, or the shortest run that breaks a rule, or a
// run to watch, or a solution.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Stage } from '../../generated/own.ts';
import { frames } from '../storyboard/view.ts';
import type { Actions, PageView } from './page-view.ts';
import { type StageVerdict, shownStage, stageNumbered, verdictOf } from './selectors.ts';
import { solutionPane } from './solution-view.ts';
import type { Watched } from './state.ts';
import { words } from './verdict-view.ts';

export function runPane(page: PageView, actions: Actions): TemplateResult {
  return html`<section class="pane-run" aria-label="Run">${content(page, actions)}</section>`;
}

function content(page: PageView, actions: Actions): TemplateResult {
  const { state } = page;
  const stage = stageNumbered(state, shownStage(state));
  if (state.failure !== null) return html`<div class="own-words"><p class="bad">${state.failure}</p></div>`;
  if (stage === undefined) return html`<div class="own-words"><p class="sub">Loading…</p></div>`;
  if (state.watched !== null) return watchPane(page, state.watched, actions);
  if (state.showsSolution) return solutionPane(state, stage, actions);
  return state.refusal === null ? stagePane(page, stage, actions) : refusalPane(state.refusal, actions);
}

const refusalPane = (refusal: string, actions: Actions): TemplateResult =>
  html`<div class="own-words" role="alert"><h2>Your program was stopped</h2><p class="bad">${refusal}</p>
      <p class="sub">No stage was judged.</p></div>
    <div class="own-picture"></div>
    <div class="own-go"><button type="button" class="button primary" title="Ctrl+Enter" @click=${actions.run}>Run it again ▸</button></div>`;

function stagePane(page: PageView, stage: Stage, actions: Actions): TemplateResult {
  const { state } = page;
  const verdict = verdictOf(state);
  const { board } = state;
  const isTold = verdict.type === 'broken' && board !== null && board.text === verdict.report.run?.text;
  return html`${words(verdict, stage, state, actions)}
    ${
      isTold
        ? frames(board.panels, state.picture, (at) => actions.dispatch({ type: 'pictureChosen', at }))
        : cluster(page, actions, 'none')
    }
    ${isTold ? nothing : printed(verdict)}
    ${buttons(verdict, actions)}`;
}

/** The last lines that the program printed, if it failed. */
const MOST_PRINTED = 4;
function printed(verdict: StageVerdict): TemplateResult | typeof nothing {
  const lines = 'report' in verdict ? verdict.report.printed : [];
  if (lines.length === 0) return nothing;
  return html`<ol class="own-printed" aria-label="Printed by the program">${lines
    .slice(-MOST_PRINTED)
    .map(
      ({ text, server, atUs }) =>
        html`<li><span class="soft">S${server}, ${atUs / 1000} ms</span> <code>${text}</code></li>`,
    )}</ol>`;
}

const cluster = ({ shown }: PageView, { dispatch }: Actions, controls: 'none' | 'time'): TemplateResult =>
  shown === null
    ? html`<div class="own-picture"></div>`
    : html`<raft-own-run class="own-picture" view="stage" controls=${controls} .run=${shown}
        @moved=${({ detail }: CustomEvent<number>) => dispatch({ type: 'moved', seq: detail })}></raft-own-run>`;

function buttons(verdict: StageVerdict, actions: Actions): TemplateResult {
  const { dispatch } = actions;
  const isComplete = verdict.type === 'complete';
  const run = 'report' in verdict ? verdict.report.run : null;
  const watch = () =>
    run && dispatch({ type: 'watched', watched: { text: run.text, program: 'mine', atUs: 0 } });
  return html`<div class="own-go">
    ${
      isComplete
        ? html`<button type="button" class="button primary" @click=${actions.share}>Share your Raft</button>`
        : html`<button type="button" class="button primary" title="Ctrl+Enter" @click=${actions.run}>${verdict.type === 'begun' ? 'Run it ▸' : 'Run it again ▸'}</button>`
    }
    ${verdict.type === 'begun' ? html`<span class="soft keys"><kbd>Ctrl</kbd> <kbd>Enter</kbd></span>` : nothing}
    ${run === null ? nothing : html`<button type="button" class="button" @click=${watch}>Watch this run</button>`}
    ${isComplete ? nothing : html`<button type="button" class="button quiet" @click=${() => dispatch({ type: 'solutionToggled' })}>Show a solution</button>`}
  </div>`;
}

/** A run with time travel. The program shows what ran at each step. */
function watchPane(page: PageView, watched: Watched, actions: Actions): TemplateResult {
  const { dispatch } = actions;
  const choose = (program: Watched['program']) => () =>
    dispatch({ type: 'watched', watched: { ...watched, program } });
  const option = (program: Watched['program'], label: string) =>
    html`<button type="button" aria-pressed=${watched.program === program} @click=${choose(program)}>${label}</button>`;
  return html`<div class="own-watch">
      <button type="button" class="button quiet" @click=${() => dispatch({ type: 'watched', watched: null })}>◂ Stage ${shownStage(page.state)}</button>
      <div class="own-switch both" role="group" aria-label="The same run with">
        ${option(watched.other === undefined ? 'mine' : 'other', watched.other ?? 'Your Raft')}${option('built-in', 'Built-in Raft')}
      </div>
    </div>
    ${cluster(page, actions, 'time')}`;
}
