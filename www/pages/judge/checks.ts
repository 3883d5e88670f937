// The properties that a recording keeps or violates, and what its trace does not show.

import { html, nothing, type TemplateResult } from 'lit-html';
import { list } from '../../explain/format.ts';
import { propertiesOf } from '../../explain/properties.ts';
import { withSpaces } from '../../explain/violations.ts';
import type { Property } from '../../generated/engine.ts';
import { icons } from '../../panels/icons.ts';
import { brokenLines, type Props } from './parts.ts';

/** What a trace must show for a property to be judged. */
const NEEDS: readonly (readonly [Property, string])[] = [
  ['OneVotePerTerm', 'votes'],
  ['MonotonicCommit', 'commits'],
  ['LeaderAppendOnly', 'logs'],
  ['LogMatching', 'logs'],
  ['LeaderCompleteness', 'commits and all logs'],
  ['StateMachineSafety', 'commits and all logs'],
];

export function checks(props: Props): TemplateResult {
  const {
    file,
    replay: { run },
  } = props;
  const open = NEEDS.filter(([property]) => !run.judged.includes(property));
  const renamed = run.servers.filter(({ id, printed }) => id !== printed);
  const properties = new Set([...run.failures.map(({ property }) => property), ...run.judged]);
  return html`<div class="panel" tabindex="0" role="region" aria-label="Checks of the whole run">
    ${file.brokenCount === 0 ? nothing : html`<h2>Skipped</h2>${brokenLines(file)}`}
    <h2>Not in the trace</h2>
    <p>A trace does not show disks, timers, clients and cut links. They are neither drawn nor judged.</p>
    ${run.notes.map((note) => html`<p>${note}</p>`)}
    ${open.length === 0 ? nothing : html`<ul>${open.map(([property, needs]) => html`<li>${withSpaces(property)} is not judged: it needs ${needs}.</li>`)}</ul>`}
    <h2>Judged in the whole run</h2>
    <ul class="verdict-properties">${[...properties].map((property) => result(props, property))}</ul>
    ${renamed.length === 0 ? nothing : html`<h2>Names</h2><p>${list(renamed.map(({ id, printed }) => `${id} is ${printed}`))}.</p>`}
  </div>`;
}

function result({ replay, dispatch }: Props, property: Property): TemplateResult {
  const failure = replay.run.failures.find((one) => one.property === property);
  const verdict = failure
    ? html`<span class="verdict-word">is violated</span> in <button type="button" class="link" @click=${() => dispatch({ type: 'failureShown', failure })}>line ${replay.step(failure.step).line}</button>`
    : 'holds';
  return html`<li class=${failure ? 'bad' : 'good'}>${failure ? icons.bad : icons.good}
    <span><b>${withSpaces(property)}</b> ${verdict}<br /><span class="soft">${new Map(propertiesOf('raft')).get(property)}</span></span></li>`;
}
