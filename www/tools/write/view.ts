// The page *Write Raft*: the program on the left, what it does on the right, the stages below.

import { html, nothing, type TemplateResult } from 'lit-html';
import { notStored } from '../../base/browser/storage.ts';
import { codeBar } from './code-bar.ts';
import { filesPanel } from './files-view.ts';
import type { Actions, PageView } from './page-view.ts';
import { runPane } from './run-view.ts';
import { isOutdated, shownStage, verdictOf } from './selectors.ts';
import type { View, WriteDispatch, WriteState } from './state.ts';

/** The paper. Its second figure has all of Raft on one page. */
const PAPER = 'https://raft.github.io/raft.pdf#page=4';

const VIEWS: readonly (readonly [View, string])[] = [
  ['code', 'Code'],
  ['run', 'Run'],
  ['stages', 'Stages'],
];

export function writePage(page: PageView, actions: Actions): TemplateResult {
  const { state } = page;
  return html`<div class="page stage own show-${state.view} ${isOutdated(state) ? 'outdated' : ''}">
    ${bar(page, actions)}
    ${unsavedNotice(state, actions)}
    <main class="own-main">
      <section class="pane-code" aria-label="Program">
        ${guest(state, actions)}
        <div class="own-editor"></div>
        ${codeBar(state, actions)}
      </section>
      ${runPane(page, actions)}
    </main>
    ${ladder(state, actions.dispatch)}
    ${foot(page, actions)}
    ${state.showsFiles ? filesPanel(state, actions) : nothing}
    <p class="visually-hidden" role="status">${page.announcement}</p>
  </div>`;
}

const bar = ({ state }: PageView, actions: Actions): TemplateResult => html`
  <section class="bar" aria-label="Tools">
    <h1 class="name">Write Raft</h1>
    <div class="own-switch" role="group" aria-label="View">${VIEWS.map(
      ([view, label]) =>
        html`<button type="button" aria-pressed=${state.view === view} @click=${() => actions.dispatch({ type: 'viewChosen', view })}>${label}</button>`,
    )}</div>
    <span class="spring wide-only"></span>
    <a class="button quiet wide-only" href=${PAPER} target="_blank" rel="noopener" title="The Raft paper, opened at Figure 2">Figure 2</a>
    <button type="button" class="button quiet to-files" aria-haspopup="dialog" aria-expanded=${state.showsFiles} @click=${() => actions.dispatch({ type: 'filesToggled' })}>Versions</button>
    <button type="button" class="button to-playground wide-only" title="This run with all views and controls" ?disabled=${hasNoRun(state)} @click=${actions.openInPlayground}>Open in the playground</button>
  </section>`;

const hasNoRun = ({ running, watched }: WriteState): boolean => running === null && watched === null;

const unsavedNotice = ({ unsaved }: WriteState, actions: Actions): TemplateResult | typeof nothing =>
  unsaved === null
    ? nothing
    : html`<p class="own-notice" role="alert">${notStored(unsaved, 'your program')} Your changes may be lost when you close this page.
        <button type="button" class="link" @click=${actions.saveFile}>Save as a file</button></p>`;

/** A program from a link is shown, but the reader's own is not lost. */
const guest = ({ guest, notice }: WriteState, actions: Actions): TemplateResult | typeof nothing =>
  notice !== null
    ? html`<p class="own-notice" role="alert">${notice} <button type="button" class="link" @click=${() => actions.dispatch({ type: 'noticed', notice: null })}>Close</button></p>`
    : guest === null
      ? nothing
      : html`<p class="own-notice">This program came from a link. Yours is safe.
          <button type="button" class="link" @click=${() => actions.replace(guest.mine)}>Back to mine</button>
          <button type="button" class="link" @click=${actions.keepGuest}>Continue with this one</button></p>`;

function ladder(state: WriteState, dispatch: WriteDispatch): TemplateResult {
  const { course, reports, ticks } = state;
  const here = shownStage(state);
  const isBroken = !isOutdated(state) && ['broken', 'error'].includes(verdictOf(state).type);
  return html`<nav class="pane-stages" aria-label="Stages"><ol class="ladder">${(course?.stages ?? []).map(
    ({ number, title }) => {
      const isHere = number === here;
      const [tick, standing] =
        reports.get(number)?.state === 'passed' && !isOutdated(state)
          ? ['past', ', passed']
          : number <= ticks
            ? ['earlier', ', passed by an earlier version']
            : ['', isHere && isBroken ? ', broken' : ''];
      const look = `${tick} ${isHere ? 'here' : ''} ${isHere && isBroken ? 'broken' : ''}`;
      return html`<li class=${look}><button type="button" aria-current=${isHere ? 'step' : nothing} title=${title + standing}
        @click=${() => dispatch({ type: 'stageChosen', stage: number })}><b aria-hidden="true">${tick !== '' && !isHere ? '✓' : number}</b><span class="title">${title}<span class="visually-hidden">${standing}</span></span></button></li>`;
    },
  )}</ol></nav>`;
}

/** On a phone, one large button: the next thing to do. */
function foot({ state }: PageView, actions: Actions): TemplateResult {
  const verdict = verdictOf(state).type;
  const [label, act] =
    verdict === 'complete' && state.view !== 'code'
      ? ['Share your Raft', actions.share]
      : state.view === 'run' && ['broken', 'error', 'missed', 'begun'].includes(verdict)
        ? ['Show the code', actions.showCode]
        : ['Run it ▸', actions.run];
  return html`<div class="own-foot"><button type="button" class="button primary" @click=${act}>${label}</button></div>`;
}
