// What the page says above the cluster: what the stage asks for, or what the program did.

import { html, nothing, type TemplateResult } from 'lit-html';
import { withoutPlace } from './call-marks.ts';
import type { Stage, StageReport, WrongStep } from './exam.ts';
import { openStage, type StageVerdict } from './selectors.ts';
import type { WriteState } from './state.ts';

export const words = (verdict: StageVerdict, stage: Stage, state: WriteState): TemplateResult =>
  html`<div class="own-words">${wordsAbout(verdict, stage, state)}</div>`;

function wordsAbout(verdict: StageVerdict, stage: Stage, state: WriteState): TemplateResult {
  const { number, title } = stage;
  const name = html`<h2>Stage ${number} · ${title}</h2>`;
  const task = html`<h2>Stage ${number}</h2><p class="ask">${title}</p>`;
  const stages = state.course?.stages.length ?? 0;
  switch (verdict.type) {
    case 'begun':
      return html`${state.reports.get(number - 1)?.state === 'passed' ? html`<h2 class="good">✓ Stage ${number - 1} passed. Next:</h2><p class="ask">${title}</p>` : task}
        ${goal(stage)}
        ${state.reports.size > 0 && number > openStage(state) ? html`<p class="sub">This stage is judged when stage ${openStage(state)} has passed.</p>` : nothing}
        ${needs(stage)}`;
    case 'searching':
      return html`<h2>Random runs of stage ${verdict.report.stage}</h2><p class="ask">No wrong step so far.</p>
        <p class="sub">${runs(verdict.attempts)}</p>
        <progress aria-label="Stages passed" max=${Math.min(openStage(state) - 1, stages)} value=${verdict.report.stage - 1}></progress>`;
    case 'passed':
      return html`<h2 class="good">✓ Stage ${number}</h2><p class="ask">${title}</p>${goal(stage)}${needs(stage)}`;
    case 'error':
      // While the reader types, an error is shown calmly: the line will go on.
      return state.isByHand
        ? html`${name}<p class="bad">${errorSentence(verdict.report)}</p>
            ${state.running === null || state.running === state.judged ? nothing : html`<p class="sub">Your last program that worked still runs.</p>`}`
        : html`${task}<p class="why">${errorSentence(verdict.report)}</p>${needs(stage)}`;
    case 'missed':
      return html`${task}<p class="why">${verdict.report.sentence}</p>${goal(stage)}${needs(stage)}`;
    case 'broken':
      return html`${name}<p class="bad">${verdict.report.sentence}</p>
        ${verdict.report.wrongStep === null ? nothing : reasons(verdict.report.wrongStep, verdict.report.violation)}`;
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

/** What the paper demands, and what the step leads to: in this run, or else in one of the built-in Raft. */
const reasons = ({ section, demand, risk, breakRaft }: WrongStep, violation: string | null): TemplateResult =>
  html`<dl class="own-reasons">
    <dt>The rule</dt><dd>${demand} <span class="section">${section}</span></dd>
    ${
      violation === null
        ? html`<dt>What can follow</dt><dd>${risk}
            ${breakRaft === null ? nothing : html`<a class="link" href="?break=${breakRaft}">See it in Break Raft</a>`}</dd>`
        : html`<dt>What follows</dt><dd>${violation}</dd>`
    }
  </dl>`;

/** An error begins with its line, because the function is in view there. */
export const errorSentence = ({ error, sentence }: StageReport): string =>
  error === null
    ? (sentence ?? '')
    : `${error.line === null ? '' : `Line ${error.line}: `}${withoutPlace(error.text)}`;
