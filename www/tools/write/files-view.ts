// The panel *Versions*: earlier versions of the program, and files.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Actions } from './page-view.ts';
import type { Version, WriteState } from './state.ts';

export function filesPanel(state: WriteState, actions: Actions): TemplateResult {
  const { versions, course, text } = state;
  const close = () => actions.dispatch({ type: 'filesToggled' });
  const open = (event: Event) => {
    const [file] = (event.target as HTMLInputElement).files ?? [];
    if (file) actions.openFile(file);
  };
  const earlier = versions.filter((version) => version.text !== text);
  return html`<div class="own-files" role="dialog" aria-label="Versions of your program">
    <div class="own-files-top"><h2>Your program</h2><button type="button" class="button quiet" @click=${close}>Close</button></div>
    <div class="own-files-do">
      <button type="button" class="button" @click=${actions.saveFile}>Save as a file</button>
      <label class="button">Open a file<input class="visually-hidden" type="file" accept=".js,.mjs,.txt,.raft,text/*" @change=${open}></label>
      <button type="button" class="button" @click=${() => course && actions.replace(course.starter)}>Start over</button>
    </div>
    <p class="soft">A browser can clear its storage, so save important work as a file.</p>
    <h2>Earlier versions</h2>
    ${
      earlier.length === 0
        ? html`<p class="soft">None yet.</p>`
        : html`<ol>${earlier.map((version) => html`<li><button type="button" @click=${() => actions.replace(version.text)}>${named(version)}</button></li>`)}</ol>`
    }
  </div>`;
}

/** `Today, 10:45 · 3 stages passed · 82 lines` */
const named = ({ at, passed, text }: Version): TemplateResult =>
  html`<b>${timeOf(at)}</b> <span class="soft">${passed === 0 ? nothing : `${passed} ${passed === 1 ? 'stage' : 'stages'} passed · `}${text.trimEnd().split('\n').length} lines</span>`;

function timeOf(at: number): string {
  const isToday = new Date(at).toDateString() === new Date().toDateString();
  return new Intl.DateTimeFormat('en', {
    ...(isToday ? {} : { day: 'numeric', month: 'short' }),
    hour: '2-digit',
    minute: '2-digit',
    hourCycle: 'h23',
  }).format(at);
}
