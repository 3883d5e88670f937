// The lines around the playhead, one sentence each. The current one also has its text, its rule and its causes.

import { html, nothing, type TemplateResult } from 'lit-html';
import { repeat } from '../../diagrams/repeat.ts';
import { classes } from '../../diagrams/selectable.ts';
import type { RecordedFault } from '../../generated/recording.ts';
import { icons } from '../../stage/panels/icons.ts';
import { actionsOf, causesOf, evidenceOf, sentenceOf } from './explain.ts';
import { capital, lineLink, named, type Props } from './parts.ts';
import { countWhile } from './replay.ts';
import { faultSentence, faultSeq } from './world.ts';

/** So many rows are before the current one, and after it. */
const AROUND = 30;
const MOST_CAUSES = 5;

export function lines(props: Props): TemplateResult {
  const { replay, state } = props;
  const evidence = state.finding ? evidenceOf(replay, state.finding) : [];
  const rows = withFaults(props, rowsOf(props));
  return html`<div class="events" tabindex="0" role="region" aria-label="${capital(replay.unit)}s around the playhead">
    ${rows.length === 0 ? html`<p class="soft pad">No ${replay.unit} changes a server.</p>` : nothing}
    <ol>${repeat(rows, Number, (at) => (at < 0 ? faultRow(props, at) : row(props, at, evidence.includes(at))))}</ol></div>`;
}

function rowsOf({ replay: { changes, run }, state, at }: Props): number[] {
  const place = countWhile(changes, (change) => change < at);
  const near = state.listsMessages
    ? Array.from({ length: 2 * AROUND }, (_, i) => at - AROUND + i)
    : changes.slice(Math.max(0, place - AROUND), place + AROUND);
  return [...new Set([...near, at])]
    .filter((one) => one >= 0 && one < run.steps.length)
    .sort((a, b) => a - b);
}

/** Adds the faults between these steps, and those next to them. */
function withFaults({ replay }: Props, steps: readonly number[]): number[] {
  const [first = 0, last = 0] = [steps[0], steps.at(-1)];
  const fromUs = replay.timeOf(replay.changes.findLast((at) => at < first) ?? -1);
  const toUs = replay.timeOf(replay.changes.find((at) => at > last) ?? Infinity);
  const timeOf = (at: number) => replay.faults[faultSeq(at)]?.atUs ?? replay.timeOf(at);
  const faults = replay.faults.flatMap(({ atUs }, i) => (atUs >= fromUs && atUs <= toUs ? faultSeq(i) : []));
  return [...steps, ...faults].sort((a, b) => timeOf(a) - timeOf(b));
}

function faultRow(props: Props, seq: number): TemplateResult {
  const { replay, state, dispatch } = props;
  const fault = replay.faults[faultSeq(seq)] as RecordedFault;
  return html`<li class=${classes('event', fault.atUs > state.atUs && 'future')}>
    <button type="button" tabindex="-1" @click=${() => dispatch({ type: 'eventSelected', seq })}>
      <span class="when"></span><b class="what">${named(props, faultSentence(fault))}</b>
    </button>
  </li>`;
}

function row(props: Props, at: number, isEvidence: boolean): TemplateResult {
  const { replay, state, dispatch } = props;
  const isCurrent = at === props.at;
  return html`<li class=${classes('event', at > props.at && 'future', isCurrent && 'current', isEvidence && 'guilty')}>
    <button type="button" aria-pressed=${isCurrent} tabindex=${isCurrent ? 0 : -1} @click=${() => dispatch({ type: 'eventSelected', seq: at })}>
      <span class="when">${replay.step(at).line}</span>
      <span class="what">${isEvidence ? html`<b class="blame">${icons.bad}<span class="visually-hidden">evidence:</span></b> ` : nothing}${named(props, sentenceOf(replay, at))}</span>
    </button>
    ${isCurrent && !state.playing ? details(props) : nothing}
  </li>`;
}

function details(props: Props): TemplateResult {
  const { replay, at } = props;
  const causes = causesOf(replay, at).slice(0, MOST_CAUSES);
  return html`<div class="line-details">
    ${actionsOf(replay, at).map(({ why, isWrong }) => (why ? html`<p class=${isWrong ? 'wrong' : 'soft'}>${named(props, why)}</p>` : nothing))}
    <code class="quoted">${replay.step(at).text}</code>
    ${causes.length === 0 ? nothing : html`<b>What led to it</b><ul>${causes.map((cause) => html`<li>${lineLink(props, cause)} ${named(props, sentenceOf(replay, cause))}</li>`)}</ul>`}
  </div>`;
}
