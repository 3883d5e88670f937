// The line below the program: the step that is marked in it, and the steps in which the line with the cursor ran.

import { html, nothing, type TemplateResult } from 'lit-html';
import { programOf } from '../../base/engine/engine.ts';
import type { Actions } from './page-view.ts';
import { callsAt, ownFields, shownCall, shownRun } from './selectors.ts';
import type { WriteState } from './state.ts';

/** It is always there, so that the program does not move. */
export const codeBar = (state: WriteState, actions: Actions): TemplateResult =>
  html`<div class="code-bar">${content(state, actions)}</div>`;

function content(state: WriteState, { dispatch }: Actions): TemplateResult | typeof nothing {
  const { calls, line, text } = state;
  const run = shownRun(state);
  // The lines of a program that has changed since are others.
  if (calls === null || run === null || calls.text !== run || programOf(run)?.trimEnd() !== text.trimEnd())
    return nothing;
  const call = shownCall(state);
  const fields = call === null ? [] : ownFields(calls.list, call);
  const here = callsAt(state);
  const next = here.find(({ seq }) => seq > (call?.seq ?? -1)) ?? here[0];
  const times = here.length === 1 ? 'once' : `${here.length} times`;
  const show = (atUs: number) => dispatch({ type: 'watched', watched: { text: run, program: 'mine', atUs } });
  if (fields.length === 0 && next === undefined && !isCode(text.split('\n')[line - 1])) return nothing;
  return html`${
    fields.length === 0
      ? nothing
      : html`<dl aria-label="Other fields of me on S${call?.server}">${fields.map(([name, value]) => html`<div><dt>me.${name}</dt><dd>${value}</dd></div>`)}</dl>`
  }
    <span class="spring"></span>
    ${
      next === undefined
        ? html`<span class="soft">Line ${line} did not run.</span>`
        : html`<span class="soft">Line ${line} ran ${times}.</span>
          <button type="button" class="link" @click=${() => show(next.atUs)}>${call?.lines.includes(line) && here.length > 1 ? 'Show next call' : 'Show when'}</button>`
    }`;
}

const isCode = (line = ''): boolean => !/^\s*(?:\/\/.*|[{})\];]*)$/.test(line);
