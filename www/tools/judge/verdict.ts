// The note at the top of a recording: the broken rule, or what stands between the run and a green verdict.

import { html, nothing, type TemplateResult } from 'lit-html';
import type {
  RecordedFinding,
  RecordedQuestion,
  Recording,
  Recordings,
  TraceVerdict,
} from '../../generated/recording.ts';
import { time } from '../../run/explain/format.ts';
import { shortened } from '../../run/explain/operation-result.ts';
import { icons, lines } from '../../stage/panels/icons.ts';
import { withCode } from '../../stage/panels/with-code.ts';
import { brokenCheck, demandOf, wrongVotes } from './explain.ts';
import { isViolation } from './gravity.ts';
import { capital, lineCount, lineLink, type Props } from './parts.ts';
import type { Replay } from './replay.ts';

/** The note quotes so many letters of a library. */
const LONGEST_REASON = 200;

const WARNING = lines('M8 3v6', [8, 12.5, 1.2]);

/** The built-in Raft continues without the clients and the disks of the trace, so it has no answer to these. */
const NOT_REPEATED = ['ReadFreshness', 'Durability'];

/** The verdict of a run, with what is wrong in the rest of its file. */
export function verdictIn(
  { brokenCount, otherFailedTests }: Recordings,
  { verdict }: Recording,
): TraceVerdict {
  if (verdict === 'broken' || verdict === 'failed') return verdict;
  if (otherFailedTests.length > 0) return 'failed';
  return brokenCount > 0 ? 'incomplete' : verdict;
}

/** How a simulated run fails without a step that breaks a rule. A panic or a flood ends it early. */
const endingOf = ({ run, endUs }: Replay): string =>
  `${run.simulation?.stuckUs ? 'Progress is violated' : 'The run aborts'} at ${time(run.simulation?.stuckUs ?? endUs)}`;

const toScenario = (props: Props) =>
  props.replay.run.simulation ? toChecks(props, 'Repeat this run') : nothing;

export function verdictNote(props: Props): TemplateResult {
  const { run, unit } = props.replay;
  if (props.state.finding) return findingNote(props, props.state.finding);
  if (run.simulation && run.failedTest)
    return html`<div class="fall"><p><b>${icons.bad} ${endingOf(props.replay)}:</b>
      ${shortened(run.failedTest.output[0] ?? '', LONGEST_REASON)} ${findingsToo(props)} ${toChecks(props, 'All details')}</p></div>`;
  if (verdictIn(props.file, run) !== 'holds') return openNote(props);
  const lacking = run.lacking.length === 0 ? '' : ` ${run.lacking.length} need more than the ${unit}s show.`;
  const notes = toChecks(props, `${run.notes.length} ${run.notes.length === 1 ? 'note' : 'notes'}`);
  return html`<div class="fall holds"><p><b>${icons.good} No rule broken in this run.</b>
    ${toChecks(props, `${run.judged.length} rules`)} were judged in ${lineCount(run.lines, unit)}.${lacking} Another run may still show a bug.
    ${safeStep(props)}
    ${run.notes.length === 0 ? nothing : html`See ${notes}.`} ${toScenario(props)}</p></div>`;
}

function safeStep(props: Props): TemplateResult | typeof nothing {
  const [first] = props.replay.run.safeSteps;
  if (first === undefined) return nothing;
  return html`Note on ${lineLink(props, first.step)}: ${first.text} ${toChecks(props, 'Why it is safe')}`;
}

const findingLink = ({ replay, dispatch }: Props, finding: RecordedFinding): TemplateResult =>
  html`<button type="button" class="link" @click=${() => dispatch({ type: 'findingShown', finding })}>${replay.place(finding.step)}</button>`;

/** The findings of a failed test, while the page shows its failure. */
function findingsToo(props: Props): TemplateResult | typeof nothing {
  const { findings } = props.replay.run;
  const finding = findings.find(isViolation) ?? findings[0];
  if (finding === undefined) return nothing;
  const other = isViolation(finding) ? '' : ' That may have nothing to do with the failure.';
  return html`${brokenCheck(props.replay, finding.property)} in ${findingLink(props, finding)}.${other}`;
}

function toChecks({ dispatch }: Props, words: string): TemplateResult {
  const show = () => {
    dispatch({ type: 'selectionCleared' });
    dispatch({ type: 'tabChosen', tab: 'checks' });
  };
  return html`<button type="button" class="link" @click=${show}>${words}</button>`;
}

/** A test failed, or not all was judged. */
function openNote(props: Props): TemplateResult {
  const { file, replay } = props;
  const { failedTest, findings, observations, gaps, question } = replay.run;
  const [other] = file.otherFailedTests;
  const [firstBroken] = file.brokenLines;
  const but = failedTest
    ? `the ${failedTest.test ? 'test' : 'program'} failed in line ${failedTest.line}`
    : other
      ? `${other.test ?? 'the program'} failed in line ${other.line}`
      : 'some checks were skipped';
  return html`<div class="fall open">
    <p><b>${WARNING} ${findings.length === 0 ? `No rule broken, but ${but}` : capital(but)}.</b>
      ${observations[0] === undefined ? nothing : withCode(observations[0])}
      ${findingsToo(props)}
      ${withCode(gaps[0] ?? '')}
      ${firstBroken ? withCode(`${lineCount(file.brokenCount)} could not be fully parsed. Line ${firstBroken[0]}: ${firstBroken[1]}.`) : nothing}
      ${toChecks(props, 'All details')}</p>
    ${question ? asked(props, question) : nothing}</div>`;
}

function asked({ answer }: Props, { text, answers }: RecordedQuestion): TemplateResult {
  if (answer === null)
    return html`<p class="question">${withCode(text)} Answer with <code>raft judge --read ${answers.map(([one]) => one).join(' | ')}</code>.</p>`;
  return html`<div class="question row wrap" role="group" aria-label=${text}><span>${withCode(text)}</span>
    ${answers.map(([one, number]) => html`<button type="button" class="button" @click=${() => answer(one)}>${number}</button>`)}</div>`;
}

function findingNote(props: Props, finding: RecordedFinding): TemplateResult {
  const { file, replay, state, dispatch } = props;
  const { findings, failedTest, gaps, question, simulation } = replay.run;
  const ask = () => {
    dispatch({ type: 'findingShown', finding });
    dispatch({ type: 'continueToggled' });
  };
  const [vote] = wrongVotes(replay, finding);
  const demand = demandOf(replay, finding.property);
  const consequence = findings[finding.leadsTo ?? -1];
  const cause = findings.find(({ leadsTo }) => findings[leadsTo ?? -1] === finding);
  const limits = [
    file.brokenCount > 0 && `${lineCount(file.brokenCount)} could not be fully parsed.`,
    (gaps.length > 0 || question) && 'Some checks were skipped.',
  ].filter(Boolean);
  return html`<div class="fall">
    <p><b>${icons.bad} ${isViolation(finding) ? '' : 'Wrong step. '}${brokenCheck(replay, finding.property)} in ${findingLink(props, finding)}${simulation ? `, at ${time(replay.timeOf(finding.step))}` : ''}:</b>
      ${withCode(finding.text)} ${withCode(finding.conflict ?? '')} ${demand}
      ${finding.contradicts === null ? nothing : html`This contradicts ${lineLink(props, finding.contradicts)}.`}
      ${vote === undefined ? nothing : html`Raft forbids the vote in ${lineLink(props, vote)}.`}
      ${cause ? html`It follows from the wrong step in ${findingLink(props, cause)}.` : nothing}
      ${consequence ? html`Consequence: ${brokenCheck(replay, consequence.property)} in ${findingLink(props, consequence)}.` : finding.risk && `Possible consequence: ${finding.risk}`}
      ${failedTest ? html`<button type="button" class="link" @click=${() => dispatch({ type: 'failureShown' })}>${simulation ? endingOf(replay) : 'The test failed'}.</button>` : nothing}
      ${limits.length === 0 ? nothing : toChecks(props, limits.join(' '))} ${toScenario(props)}</p>
    ${NOT_REPEATED.includes(finding.property) ? nothing : html`<button type="button" class="button primary" aria-expanded=${state.continues && props.at === finding.step} @click=${ask}>What should have happened?</button>`}
    ${question ? asked(props, question) : nothing}
  </div>`;
}
