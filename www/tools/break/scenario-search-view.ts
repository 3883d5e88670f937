// The card *Your own scenario*.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { headline } from '../../run/explain/harm.ts';
import { pictures } from '../storyboard/view.ts';
import type { RunLinks } from './run-links.ts';
import type { Asked, SearchedScenario } from './scenario-search.ts';

export interface ScenarioActions {
  type(text: string): void;
  ask(asked: Asked): void;
  stop(): void;
}

/** How many random runs the search tries at most. */
const MOST_RUNS = 10_000;

export function scenarioCard(own: SearchedScenario, actions: ScenarioActions): TemplateResult {
  const { text, isSearching, asked, report, found } = own;
  const type = (event: Event) => actions.type((event.target as HTMLTextAreaElement).value);
  const runs = report?.worlds ?? 0;
  return html`<section class="card own" aria-labelledby="own">
    <div class="top">
      <div><h2 id="own">Your own scenario</h2><p class="soft">Does anything break it? Paste a scenario or a link.</p></div>
      <div class="buttons">
        <button type="button" class="button" title="Run it with other seeds and with up to three more faults" ?disabled=${isSearching} @click=${() => actions.ask('around')}>Try 10,000 seeds and faults</button>
        <button type="button" class="button" title="Remove everything that is not needed to reproduce the violation" ?disabled=${isSearching} @click=${() => actions.ask('shrink')}>Shrink this run</button>
      </div>
    </div>
    <textarea class="scenario" rows="7" spellcheck="false" autocapitalize="off" aria-label="Your scenario" .value=${live(text)} @input=${type}></textarea>
    ${
      isSearching
        ? html`<div class="running"><progress max=${MOST_RUNS} .value=${asked === 'around' ? runs : nothing} aria-label="Runs tried"></progress>
            <span>${asked === 'around' ? `${runs.toLocaleString('en')} runs` : 'Shortening…'}</span>
            <button type="button" class="link" @click=${actions.stop}>Stop</button></div>`
        : nothing
    }
    <div role="status">${answer(own)}</div>
    ${
      found === null
        ? nothing
        : html`<div class="buttons">${buttonsTo(found.links)}</div>${pictures(found.panels)}`
    }
  </section>`;
}

const buttonsTo = ({ play, edit }: RunLinks): TemplateResult =>
  html`<a class="button primary" href=${play}>▶ Play it</a><a class="button" href=${edit}>Edit this run</a>`;

/** The result in words. */
function answer({
  asked,
  isSearching,
  report,
  problem,
  found,
}: SearchedScenario): TemplateResult | typeof nothing {
  if (problem !== null) return html`<p class="problem">${problem}</p>`;
  if (found !== null) {
    const { run, before } = found;
    return html`<p><b class="bad">${headline(run)}.</b> ${asked === 'shrink' ? `${run.commands} of ${before} commands remain.` : howBroken(run.commands)}</p>`;
  }
  if (isSearching || report === null) return nothing;
  return asked === 'shrink'
    ? html`<p><b>This run has no violation.</b> So there is nothing to shrink.</p>`
    : html`<p><b class="good">Nothing broke it.</b> ${report.worlds.toLocaleString('en')} runs with other seeds and faults violated none of Raft’s guarantees.</p>`;
}

const howBroken = (added: number): string =>
  added === 0
    ? 'No extra commands are needed.'
    : added === 1
      ? 'One more command is enough.'
      : `${added} more commands are enough.`;
