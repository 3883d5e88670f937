// What happened in a trace, beside what the built-in Raft does from the same state.

import { html, nothing, type TemplateResult } from 'lit-html';
import { logsDiagram } from '../../diagrams/logs/logs.ts';
import type { RecordedFinding } from '../../generated/recording.ts';
import type { Clipboard } from '../../stage/panels/clipboard.ts';
import { icons } from '../../stage/panels/icons.ts';
import type { Answer } from './answer.ts';
import { type Continuation, differences, findingAt } from './continuation.ts';
import { brokenCheck, demandOf, evidenceOf, sentenceOf } from './explain.ts';
import { type Moment, momentAt, stillFrame } from './frames.ts';
import { area, capital, lineLink, named, type Props, uiFor } from './parts.ts';
import { entriesOf, type Replay } from './replay.ts';

/** What has become of a continuation. */
export interface Continued {
  readonly continuation: Continuation;
  /** `null` in a file of `raft judge`, which has no engine. */
  readonly answer: Answer | null;
  /** The address at which the playground opens the scenario, if it is known. */
  readonly link: string | null;
}

/** Without a violation, the comparison follows the trace for so many changes. */
const NEXT_CHANGES = 6;
/** The votes of a larger election are not listed. */
const MOST_VOTES = 10;

/** `continued` is a sentence while there is nothing to show. */
export function comparison(
  props: Props,
  continued: Continued | string,
  clipboard: Clipboard,
): TemplateResult {
  const finding = findingAt(props.replay, props.at);
  return html`<div class="comparison ${props.replay.names.length <= 3 ? 'few' : ''}">
    <section class="card" aria-label="What happened">${named(props, happened(props, finding))}</section>
    <section class="card" aria-label="What the built-in Raft does">
      ${typeof continued === 'string' ? html`<p role="status">${named(props, continued)}</p>` : builtIn(props, continued, finding, clipboard)}
    </section>
  </div>`;
}

function happened(props: Props, finding: RecordedFinding | undefined): TemplateResult {
  const { replay, at } = props;
  const steps = finding
    ? stepsTo(replay, finding)
    : replay.changes.filter((step) => step > at).slice(0, NEXT_CHANGES);
  const last = steps.at(-1) ?? at;
  return html`<div class="told"><h2>What happened${finding ? '' : ' next'}</h2>
      <ol>${steps.map((step) => html`<li>${lineLink(props, step)} ${sentenceOf(replay, step)}</li>`)}</ol>
      ${steps.length === 0 ? html`<p class="soft">No later ${replay.unit} changes a server.</p>` : nothing}
      ${finding ? outcome(false, `${brokenCheck(replay, finding.property)}.`) : nothing}</div>
    ${replay.showsLogs(last) ? logs({ ...props, at: last }, 'happened', momentAt(replay, last)) : nothing}`;
}

/** The evidence of a finding, with all votes of its election. */
function stepsTo(replay: Replay, finding: RecordedFinding): number[] {
  const { election, step } = finding;
  const votes = election?.candidates.flatMap((name) => replay.votesFor(name, election.term, step)) ?? [];
  return [...new Set([...evidenceOf(replay, finding), ...(votes.length > MOST_VOTES ? [] : votes)])].sort(
    (a, b) => a - b,
  );
}

function builtIn(
  props: Props,
  { continuation, answer, link }: Continued,
  finding: RecordedFinding | undefined,
  clipboard: Clipboard,
): TemplateResult {
  const copy = {
    yes: 'Copied',
    no: 'The browser does not allow copying',
    idle: `Copy the ${link ? 'link' : 'scenario'}`,
  };
  return html`<div class="told"><h2>What the built-in Raft does</h2>
      <p class="soft">${named(props, continuation.start)}</p>
      ${
        answer
          ? named(
              props,
              html`<ol>${answer.story.map((sentence) => html`<li>${sentence}</li>`)}</ol>${finding ? outcome(...verdictOf(props.replay, finding, answer)) : nothing}`,
            )
          : html`<p>This file contains no simulation. Paste this scenario into the playground, or pass it to <code class="mono">raft run</code>.</p>`
      }</div>
    ${answer ? logs({ ...props, state: { ...props.state, finding: null } }, 'answer', answer) : html`<pre class="quoted">${continuation.text}</pre>`}
    <div class="row wrap">
      ${link ? html`<a class="button primary" href=${link} target="_blank" rel="noopener" title="Play this run, crash servers, cut links and write values">Take over in the playground</a>` : nothing}
      <button type="button" class="button" aria-live="polite" @click=${() => clipboard.copy(link ?? continuation.text)}>${copy[clipboard.copied ?? 'idle']}</button>
      <span class="soft aside">${differences(continuation, props.replay.printed)}</span>
    </div>`;
}

/** Whether the built-in Raft avoids what was found. It cannot if the cause is in the state that it takes over. */
export function verdictOf(
  replay: Replay,
  { property, contradicts, step, index, servers }: RecordedFinding,
  { cluster, entries }: Answer,
): [isAvoided: boolean, text: string] {
  const [name, leader] = [...cluster].find(([, { role }]) => role === 'leader') ?? [];
  if (leader === undefined) return [false, 'These servers elect no leader.'];
  const demand = demandOf(replay, property);
  if (demand) return [true, `The built-in Raft follows the rule. ${demand}`];
  const states = [contradicts ?? step - 1, step].flatMap((at) =>
    servers.map((server) => replay.stateOf(server, at)),
  );
  const owner = states.find(({ commit }) => index !== null && commit >= index);
  const entry = owner && replay.entryAt(owner, index ?? 0);
  if (entry === undefined) return [true, `${name} is the only leader of term ${leader.term}.`];
  return entriesOf(entries, leader.log, entry.index, entry.index)[0] === entry
    ? [true, `The leader ${name} has the committed entry ${entry.index}.`]
    : [
        false,
        `The leader lacks the committed entry ${entry.index} here too. ${whyLost(replay, step, entry.index)}`,
      ];
}

/** Where to look for the bug if the built-in Raft loses a committed entry too. */
function whyLost(replay: Replay, at: number, index: number): string {
  const earlier = replay.run.findings.find(({ step }) => step < at);
  if (earlier)
    return `${capital(replay.place(earlier.step))} has already broken a rule. Continue from there.`;
  const wasCommitted = replay.names.some((name) => replay.stateOf(name, at - 1).commit >= index);
  return `So ${wasCommitted ? 'the bug is earlier: ' : ''}the entry was committed too soon, or a server lost it.`;
}

const outcome = (isGood: boolean, text: string): TemplateResult =>
  html`<p class="outcome ${isGood ? 'good' : 'bad'}" role="status">${isGood ? icons.good : icons.bad}${text}</p>`;

const logs = (props: Props, name: string, moment: Moment): TemplateResult =>
  area(props, name, (size) => {
    const ui = { ...uiFor(props, moment, size), selection: null };
    return logsDiagram(
      stillFrame(moment, ui),
      ui,
      (action) => action.type === 'logScrolled' && props.dispatch(action),
    );
  });
