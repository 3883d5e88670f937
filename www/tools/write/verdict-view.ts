// What the page says above the cluster: what the stage asks for, or what the program did.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Stage, StageReport, StepNote, WrongStep } from '../../generated/own.ts';
import type { Actions } from './page-view.ts';
import { failedCall, isOutdated, openStage, type StageVerdict, shownNotes } from './selectors.ts';
import type { WriteState } from './state.ts';

/** The gravest comes first: a violation, a wrong step, and the notes. */
export function words(
  verdict: StageVerdict,
  stage: Stage,
  state: WriteState,
  actions: Actions,
): TemplateResult {
  // What a stage asks for does not grow old.
  const isOld = isOutdated(state) && verdict.type !== 'begun';
  const notes = verdict.type === 'error' ? [] : shownNotes(state);
  const isOpen = notes.length === 1 && verdict.type !== 'broken';
  const showsNeeds =
    verdict.type === 'error' ? !state.isByHand : ['begun', 'passed', 'missed'].includes(verdict.type);
  return html`<div class="own-words">
    ${isOld ? html`<h2 class="judging">Judging your change… Previous verdict:</h2>` : nothing}
    ${wordsAbout(verdict, stage, state)}
    ${notes.length === 0 ? nothing : html`<div class="own-safe">${notes.map((one) => note(one, isOpen, actions))}</div>`}
    ${showsNeeds ? needs(stage) : nothing}
  </div>`;
}

function wordsAbout(verdict: StageVerdict, stage: Stage, state: WriteState): TemplateResult {
  const { number, title } = stage;
  const name = html`<h2>Stage ${number} · ${title}</h2>`;
  const task = html`<h2>Stage ${number}</h2><p class="ask">${title}</p>`;
  const stages = state.course?.stages.length ?? 0;
  switch (verdict.type) {
    case 'begun':
      return html`${state.reports.get(number - 1)?.state === 'passed' ? html`<h2 class="good">✓ Stage ${number - 1} passed. Next:</h2><p class="ask">${title}</p>` : task}
        ${goal(stage)}
        ${state.reports.size > 0 && number > openStage(state) ? html`<p class="sub">This stage is judged when stage ${openStage(state)} has passed.</p>` : nothing}`;
    case 'searching':
      return html`<h2>Random runs of stage ${verdict.report.stage}</h2><p class="ask">No wrong step so far.</p>
        <p class="sub">${runs(verdict.attempts)}</p>
        <progress aria-label="Stages passed" max=${Math.min(openStage(state) - 1, stages)} value=${verdict.report.stage - 1}></progress>`;
    case 'passed':
      return html`<h2 class="good">✓ Stage ${number}</h2><p class="ask">${title}</p>${goal(stage)}`;
    case 'error':
      // While the reader types, an error is shown calmly: the line will go on.
      return state.isByHand
        ? html`${name}<p class="bad">${errorSentence(verdict.report)}</p>${aboutPicture(state)}`
        : html`${task}<p class="why">${errorSentence(verdict.report)}</p>${aboutPicture(state)}`;
    case 'missed':
      return html`${task}<p class="why">${verdict.report.sentence}</p>${goal(stage)}`;
    case 'broken':
      return html`${name}<p class="bad">${verdict.report.sentence}</p>
        ${verdict.report.wrongStep === null ? nothing : reasons(verdict.report.wrongStep, verdict.report)}`;
    case 'complete':
      return html`<h2 class="good">✓ All ${stages} stages</h2><p class="ask">No wrong step in ${runs(verdict.attempts)}.</p>
        <p class="sub">The referee has judged every call in them.
          <a class="link" href="docs/own.html#what-passing-does-not-prove">What that does not prove</a></p>`;
  }
}

const runs = (attempts: number): string =>
  `${attempts.toLocaleString('en')} ${attempts === 1 ? 'run' : 'runs'}`;

const goal = ({ goal, section }: Stage): TemplateResult =>
  html`<p class="sub">${goal} <span class="section">${section}</span></p>`;

/** The parts of the interface that are new in this stage. */
const needs = ({ needs }: Stage): TemplateResult =>
  html`<div class="own-needs"><dl aria-label="What this stage needs">${needs.map(
    ({ code, meaning }) => html`<div><dt><code>${code}</code></dt><dd>${meaning}</dd></div>`,
  )}</dl><a class="link" href="docs/own.html#the-interface" target="_blank">The whole interface</a></div>`;

/** Which program the cluster shows after an error. */
function aboutPicture(state: WriteState): TemplateResult | typeof nothing {
  const error = failedCall(state)?.error;
  if (error)
    return html`<p class="sub">This crashed S${error.server} at ${Math.round(error.atUs / 1000)} ms.</p>`;
  return state.running === null || state.running === state.judged
    ? nothing
    : html`<p class="sub">Your last working program is still running.</p>`;
}

/** What the paper demands, and what the step leads to: in this run, or else in one of the built-in Raft. */
const reasons = (
  { sentence, section, demand, risk, breakRaft }: WrongStep,
  { violation, violationFollows }: StageReport,
): TemplateResult =>
  html`<dl class="own-reasons">
    ${violation === null ? nothing : html`<dt>First wrong step</dt><dd>${sentence}</dd>`}
    <dt>The rule</dt><dd>${demand} <span class="section">${section}</span></dd>
    ${
      violationFollows
        ? html`<dt>Consequence</dt><dd>The violation above.</dd>`
        : html`<dt>Risk</dt><dd>${risk}
            ${breakRaft === null ? nothing : html`<a class="link" href="?break=${breakRaft}">See it in Break Raft</a>`}</dd>`
    }
  </dl>`;

/** A step that departs from Figure 2, and is safe in this form. */
const note = (
  { sentence, line, demand, section, reason, cost }: StepNote,
  isOpen: boolean,
  { goToLine }: Actions,
): TemplateResult =>
  html`<details ?open=${isOpen}>
    <summary><b>Note${line === null ? '' : ` on line ${line}`}:</b> ${sentence}</summary>
    <dl class="own-reasons">
      <dt>The rule</dt><dd>${demand} <span class="section">${section}</span></dd>
      <dt>Why it is safe</dt><dd>${reason}</dd>
      <dt>What it can cost</dt><dd>${cost}
        ${line === null ? nothing : html`<button type="button" class="link" @click=${() => goToLine(line)}>Go to line ${line}</button>`}</dd>
    </dl>
  </details>`;

/** An error begins with its line, because the function is in view there. */
export const errorSentence = ({ error, sentence }: StageReport): string =>
  error === null
    ? (sentence ?? '')
    : `${error.line === null ? '' : `Line ${error.line}: `}${error.reason ?? error.text}`;
