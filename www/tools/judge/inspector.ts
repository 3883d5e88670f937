// What a recording says about the selected server, entry or message.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Name, Selection } from '../../diagrams/types.ts';
import type { RecordedMessage } from '../../generated/recording.ts';
import { list } from '../../run/explain/format.ts';
import { answer, type Fact, facts, notAvailable } from '../../stage/panels/facts.ts';
import { icons } from '../../stage/panels/icons.ts';
import { fateOf, logEnd, titleOf, whyNotCommitted } from './explain.ts';
import { lineLink, named, type Props } from './parts.ts';
import { conditionOf } from './world.ts';

export function inspector(props: Props): TemplateResult | typeof nothing {
  const [title, body] = about(props, props.state.selection) ?? [];
  if (title === undefined) return nothing;
  return html`<section class="card selection" aria-label="Inspector"><div class="panel" tabindex="0">
    <div class="titled"><h2 class="inspect-title">${named(props, title)}</h2>
      <button type="button" class="tool small" aria-label="Close the inspector" title="Close (Esc)" @click=${() => props.dispatch({ type: 'selectionCleared' })}>${icons.close}</button></div>
    ${body}</div></section>`;
}

function about(props: Props, selection: Selection | null): [title: string, body: TemplateResult] | null {
  const { messages } = props.replay.run;
  switch (selection?.type) {
    case 'server':
      return [`Server ${selection.id}`, aboutServer(props, selection.id)];
    case 'entry':
      return [
        `Entry ${selection.index} of ${selection.server}`,
        aboutEntry(props, selection.server, selection.index),
      ];
    case 'message': {
      const message = messages[selection.id] as RecordedMessage;
      return [`${titleOf(message)} from ${message.from} to ${message.to}`, aboutMessage(props, message)];
    }
    default:
      return null;
  }
}

/** The rows about which the trace says something. */
const known = (rows: readonly (readonly [string, Fact[1] | false | null])[]): TemplateResult =>
  facts(rows.filter((row): row is Fact => row[1] !== false && row[1] !== null));

function aboutServer(props: Props, name: Name): TemplateResult {
  const { replay, at } = props;
  const [state, changed] = [replay.stateOf(name, at), replay.lastChange(name, at)];
  if (changed === undefined) return html`<p class="soft">No ${replay.unit} has changed this server yet.</p>`;
  const { role, up, unpowered, paused } = conditionOf(replay, name, props.state.atUs);
  return html`${known([
    ['condition', unpowered ? 'no power' : up ? paused && 'paused' : 'crashed'],
    ['role', up && (role === 'preCandidate' ? 'pre-candidate' : role)],
    ['currentTerm', state.term],
    ['votedFor', named(props, state.vote)],
    ['log', replay.showsLogs(at) && logEnd(replay.lastEntry(state))],
    ['snapshot', state.base && `up to entry ${state.base[0]}, term ${state.base[1]}`],
    ['commitIndex', replay.run.judged.includes('MonotonicCommit') && state.commit],
    ['voters', state.voters && named(props, list(state.voters))],
    ['last change', lineLink(props, changed)],
  ])}<code class="quoted">${replay.step(changed).text}</code>`;
}

function aboutEntry(props: Props, name: Name, index: number): TemplateResult {
  const { replay, at } = props;
  const entry = replay.entryAt(replay.stateOf(name, at), index);
  if (entry === undefined) return notAvailable();
  const why = whyNotCommitted(replay, at, name, entry);
  const commits = (step: number) => replay.stateOf(name, step).commit >= index;
  const committed = replay
    .changesOf(name)
    .findLast((step) => step <= at && commits(step) && !commits(step - 1));
  return html`${known([
    ['command', entry.text !== '' && html`<span class="mono">${entry.text}</span>`],
    ['term', entry.term],
    ['held by', named(props, list(replay.holders(entry, at)))],
    ['committed in', why === null && committed !== undefined && lineLink(props, committed)],
  ])}${answer('Why is this not known to be committed?', named(props, why))}`;
}

function aboutMessage(props: Props, message: RecordedMessage): TemplateResult {
  const { kind, term, entries, success, sent, received, isGuessed, original } = message;
  return html`${known([
    [kind ? 'term' : 'sender’s term', term],
    ['copy', original !== undefined && 'created by the network'],
    ['entries', entries > 0 && entries],
    ['answer', success !== null && (success ? 'yes' : 'no')],
    ['sent in', lineLink(props, sent)],
    ['received in', received === null ? `no ${props.replay.unit}` : lineLink(props, received)],
  ])}${answer('Why does it not arrive?', named(props, fateOf(message)))}${answer('Why is this a guess?', isGuessed ? 'Several identical messages were sent, and no id tells them apart. Each arrival is paired with the newest one.' : null)}
    <code class="quoted">${props.replay.step(sent).text}</code>`;
}
