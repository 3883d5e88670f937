// The page before a trace is open: where to put one, how to print one, and the traces that the reader has kept.

import { html, nothing, type TemplateResult } from 'lit-html';
import { opensHere } from '../../stage/shell/history.ts';
import type { Kept } from './kept.ts';

export interface StartActions {
  open(given: readonly File[] | string): void;
  openExample(): void;
  openKept(id: number): void;
  forget(id: number): void;
}

export const EXAMPLE_LINE =
  '{"s":1,"term":2,"role":"leader","vote":1,"commit":1,"log":[[1,"x=1"],[2,"x=2"]]}';

export function startPage(kept: readonly Kept[], actions: StartActions): TemplateResult {
  const chosen = ({ target }: { target: HTMLInputElement }) => {
    if (target.files?.length) actions.open([...target.files]);
    target.value = ''; // the reader may choose the same file after the next test
  };
  const typed = (event: SubmitEvent) => {
    event.preventDefault();
    actions.open(String(new FormData(event.target as HTMLFormElement).get('lines')));
  };
  return html`<div class="page opening">
    <main>
      <h1>Judge a trace. <span>Find the line where your own Raft breaks a rule.</span></h1>
      <form class="card drop" @submit=${typed}>
        <label for="lines"><b>Drop the output of your test here, or paste it.</b> <span class="soft">It stays on your machine.</span></label>
        <textarea id="lines" name="lines" class="field mono" rows="4" required spellcheck="false" autocapitalize="off" placeholder="Trace lines"></textarea>
        <div class="row wrap">
          <button class="button primary judge">Judge these lines</button>
          <label class="button primary">Choose a file<input class="visually-hidden" type="file" multiple @change=${chosen} /></label>
          <button type="button" class="button" @click=${actions.openExample}>Try a Raft with a bug</button>
        </div>
      </form>
      ${kept.length === 0 ? nothing : html`<section class="card"><h2>Kept in this browser</h2><ul class="kept">${kept.toReversed().map((one) => keptRow(one, actions))}</ul></section>`}
      <section class="card"><h2>How to get a trace</h2>
        <p>Have each server print its state after each step, as one line of JSON. Failures and panics in the other output are shown too.
          If each server has its own file, choose them all.</p>
        <code class="quoted">${EXAMPLE_LINE}</code>
        <p><a class="link" href="docs/traces.html">The format</a> comes with a file for the MIT 6.5840 labs, and with examples in Go, Rust, Java and Python. Traces from etcd/raft need no conversion.</p>
      </section>
    </main>
  </div>`;
}

function keptRow({ id, name, since }: Kept, actions: StartActions): TemplateResult {
  const open = (event: MouseEvent) => {
    if (!opensHere(event)) return;
    event.preventDefault();
    actions.openKept(id);
  };
  return html`<li class="row"><a class="link" href="?run=${id}" @click=${open}>${name}</a><span class="spring"></span>
    <span class="soft aside">${new Date(since).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' })}</span>
    <button type="button" class="button small" aria-label="Remove ${name}" @click=${() => actions.forget(id)}>Remove</button></li>`;
}

/** Shown above the page while a file is read. */
export const progressNote = (name: string, share: number, stop: () => void): TemplateResult =>
  html`<div class="card over" role="status"><div class="titled"><p>Reading “${name}”…</p><button type="button" class="button" @click=${stop}>Stop</button></div>
    <progress aria-label="Read so far" value=${share}></progress></div>`;

/** Shown above the page, so that an open trace stays open. */
export const problemNote = (problem: TemplateResult, close: () => void): TemplateResult =>
  html`<div class="card over problem" role="alert">${problem}<button type="button" class="button" @click=${close}>Close</button></div>`;
