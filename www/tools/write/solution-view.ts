// A solution of a stage: the lines that it adds, and why. The reader can take each part away and see what then breaks.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { SolutionPart, Stage } from '../../generated/own.ts';
import type { Actions } from './page-view.ts';
import type { Removal, WriteState } from './state.ts';

/** The lines of a part before the parts within it. */
export function ownLines({ program, parts }: Stage['solution'], part: SolutionPart): readonly string[] {
  const inner = parts.filter(
    (other) => other !== part && other.first > part.first && other.last <= part.last,
  );
  const end = Math.min(part.last, ...inner.map(({ first }) => first - 1));
  return program.split('\n').slice(part.first - 1, end);
}

export function solutionPane(state: WriteState, stage: Stage, actions: Actions): TemplateResult {
  const { removal } = state;
  const { solution } = stage;
  return html`<div class="own-words"><h2>Stage ${stage.number} · ${stage.title}</h2><p class="ask">One solution</p>
      <p class="sub">What this stage adds. Remove a part to see what it is for.</p></div>
    <ol class="own-solution" tabindex="0" aria-label="What the solution adds">${solution.parts.map((part) => {
      const isRemoved = removal?.first === part.first;
      return html`<li class=${isRemoved ? 'removed' : ''}>
        <pre>${ownLines(solution, part).join('\n')}</pre>
        <p>${part.why} <button type="button" class="link" aria-label="What breaks without this? ${part.why}" @click=${() => actions.remove(part)}>What breaks without this?</button></p>
        ${isRemoved ? answer(removal, stage.number, actions) : nothing}
      </li>`;
    })}</ol>
    <div class="own-go">
      <button type="button" class="button primary" @click=${() => actions.dispatch({ type: 'solutionToggled' })}>Back to my program</button>
      <button type="button" class="button quiet" title="Your program is kept under Earlier versions" @click=${() => actions.replace(solution.program)}>Continue with this solution</button>
    </div>`;
}

function answer({ report }: Removal, last: number, { dispatch }: Actions): TemplateResult {
  if (report === null || (report.state !== 'failed' && (report.state !== 'passed' || report.stage < last)))
    return html`<p class="answer" role="status">Looking for a run that breaks without it…</p>`;
  if (report.state === 'passed')
    return html`<p class="answer" role="status">The stages up to this one pass without it.</p>`;
  const { run } = report;
  const watch = () =>
    run &&
    dispatch({
      type: 'watched',
      watched: { text: run.text, program: 'other', other: 'Without this part', atUs: 0 },
    });
  return html`<p class="answer bad" role="status">${report.sentence}
    ${run === null ? nothing : html`<button type="button" class="link" @click=${watch}>Watch this run</button>`}</p>`;
}
