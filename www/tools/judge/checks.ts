// What was checked in a recording and what was not, and how its test failed.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { RecordedSafeStep, Recording, Simulation } from '../../generated/recording.ts';
import { list } from '../../run/explain/format.ts';
import { propertiesOf } from '../../run/explain/properties.ts';
import { withSpaces } from '../../run/explain/violations.ts';
import { icons } from '../../stage/panels/icons.ts';
import { withCode } from '../../stage/panels/with-code.ts';
import { demandOf } from './explain.ts';
import { isViolation } from './gravity.ts';
import { brokenLines, failedOutput, lineCount, lineLink, named, type Props } from './parts.ts';

export function checks(props: Props): TemplateResult {
  const {
    file,
    replay: { run },
  } = props;
  const gravestFirst = [...run.findings.filter(isViolation), ...run.findings];
  const judged = new Set([...gravestFirst.map(({ property }) => property), ...run.judged]);
  const isPartial = file.brokenCount > 0 || run.gaps.length > 0 || run.question !== null;
  const skipped = run.skipped === 0 ? [] : [`Skipped: ${lineCount(run.skipped)} of killed servers.`];
  return html`<div class="panel" tabindex="0" role="region" aria-label="Whole-run checks">
    ${run.simulation ? simulated(props, run.simulation) : run.failedTest ? failedOutput(run.failedTest) : nothing}
    ${section('Observations', run.observations)}
    ${run.observations.length === 0 ? nothing : html`<p class="soft">The test may have cut links or stopped servers, and a trace does not show that.</p>`}
    ${file.otherFailedTests.map(failedOutput)}
    ${run.safeSteps.map((step) => named(props, note(props, step)))}
    ${file.brokenCount === 0 ? nothing : html`<h2>Only partly parsed</h2>${brokenLines(file)}`}
    ${section('Notes', [...run.notes, ...skipped])}
    <h2>Not judged</h2>
    ${run.gaps.map(paragraph)}${lacking(run)}
    <p>${run.simulation ? NOT_DRAWN : 'A trace does not show disks, timers or cut links. They are neither drawn nor judged.'}</p>
    <h2>Judged${isPartial ? `, as far as the ${props.replay.unit}s could be read` : ' in the whole run'}</h2>
    <ul class="verdict-properties">${[...judged].map((name) => result(props, name, isPartial))}</ul>
  </div>`;
}

const NOT_DRAWN =
  'The simulator does not parse messages, so only their labels are shown. Disks, timers and clients are not drawn. A server’s new state appears once its writes are on disk.';

/** What has ended a simulated run, and how to repeat it. The name of its file is the command of the adapter. */
function simulated({ file, replay }: Props, { scenario }: Simulation): TemplateResult {
  const { failedTest } = replay.run;
  return html`${failedTest ? html`<h2>${failedTest.test}</h2><pre class="quoted output">${failedTest.output.join('\n')}</pre>` : nothing}
    <h2>Repeat this run</h2>
    <p>Save this scenario as <code>run.raft</code>, and run the command below it.</p>
    <pre class="quoted output">${scenario.trimEnd()}</pre>
    <code class="quoted">raft run run.raft --program '${file.file.replaceAll("'", "'\\''")}'</code>`;
}

const paragraph = (text: string): TemplateResult => html`<p>${withCode(text)}</p>`;

const section = (title: string, texts: readonly string[]) =>
  texts.length === 0 ? nothing : html`<h2>${title}</h2>${texts.map(paragraph)}`;

const note = (props: Props, { step, text, reason, cost }: RecordedSafeStep): TemplateResult =>
  html`<h2>Note on ${lineLink(props, step)}</h2><p>${text}</p>
    <p><b>Why it is safe:</b> ${reason}</p><p><b>What it can cost:</b> ${cost}</p>`;

function lacking(run: Recording): TemplateResult[] {
  return [...new Set(run.lacking.map(([, needs]) => needs))].map((need) => {
    const names = run.lacking.filter(([, needs]) => needs === need).map(([name]) => withSpaces(name));
    return paragraph(`Without ${need}: ${list(names)}.`);
  });
}

function result({ replay, dispatch }: Props, name: string, isPartial: boolean): TemplateResult {
  const finding = replay.run.findings.find(({ property }) => property === name);
  const verdict = finding
    ? html`<span class="verdict-word">is ${isViolation(finding) ? 'violated' : 'broken'}</span> in <button type="button" class="link" @click=${() => dispatch({ type: 'findingShown', finding })}>${replay.place(finding.step)}</button>`
    : 'holds';
  const sentence = demandOf(replay, name) ?? new Map<string, string>(propertiesOf('raft')).get(name);
  return html`<li class=${finding ? 'bad' : isPartial ? '' : 'good'}>${finding ? icons.bad : icons.good}
    <span><b>${withSpaces(name)}</b> ${verdict}<br /><span class="soft">${sentence}</span></span></li>`;
}
