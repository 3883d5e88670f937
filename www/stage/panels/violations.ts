// Explains violations: the note about a violated property with its evidence, and the dialog with all properties and their results.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Frame } from '../../generated/engine.ts';
import { describeEvent } from '../../run/explain/events.ts';
import { time } from '../../run/explain/format.ts';
import { propertiesOf } from '../../run/explain/properties.ts';
import { violationAt, withSpaces } from '../../run/explain/violations.ts';
import type { Dispatch } from '../state/actions.ts';
import { stepEvidence } from '../state/evidence.ts';
import type { State } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';
import { icons } from './icons.ts';

export function violationNote(
  { violation, trace, frame }: ViewModel,
  state: State,
  dispatch: Dispatch,
  hasSetting = true,
): TemplateResult {
  if (violation === null) return html``;
  const { names, text, events, at, seq } = violation;
  const [name, ...others] = names;
  const headline = name === 'Linearizability' ? 'Not linearizable' : `${name} is violated`;
  const also = others.length > 0 ? `, and also ${others.join(', ')}` : '';
  const guarantee = propertiesOf(frame.protocol).find(([property]) => withSpaces(property) === name)?.[1];
  const hasEnded = frame.live && (frame.ended || frame.limit !== null);
  const evidence = violation.isSteppedThrough ? trace.event(events[at] as number) : null;
  return html`<div class="fall" role="alert">
    <p><b>${icons.bad} ${headline}${also}:</b> ${text}
      ${evidence === null ? html`<span class="when">The property says: ${guarantee}</span>` : html`<b>${time(evidence.atUs)}</b> ${describeEvent(evidence, trace).what}`}</p>
    <div class="row">
      ${
        events.length < 2
          ? nothing
          : html`<button type="button" class="tool small" aria-label="Previous evidence" title="Previous evidence (Shift+W)"
          @click=${() => dispatch(stepEvidence(violation, -1))}>${icons.earlier}</button>
        <span class="count">Evidence ${at + 1} of ${events.length}</span>
        <button type="button" class="tool small" aria-label="Next evidence" title="Next evidence (W)"
          @click=${() => dispatch(stepEvidence(violation, 1))}>${icons.later}</button>`
      }
      ${state.scene.playing || hasEnded ? nothing : html`<button type="button" class="button" @click=${() => dispatch({ type: 'playToggled' })}>Continue</button>`}
      ${hasSetting ? pauseSetting(state, dispatch) : nothing}
      <button type="button" class="tool small" aria-label="Close and remove the highlight" title="Close and remove the highlight"
        @click=${() => dispatch({ type: 'violationDismissed', seq })}>${icons.close}</button>
    </div>
  </div>`;
}

/** The setting that pauses playback at violations. */
export const pauseSetting = ({ pausesAtViolation }: State, dispatch: Dispatch): TemplateResult =>
  html`<label class="check" title="F"><input type="checkbox" .checked=${pausesAtViolation}
    @change=${() => dispatch({ type: 'pauseAtViolationToggled' })} /> Pause at violations</label>`;

/** All properties of the protocol and whether they hold. */
export function propertyList({ frame, fingerprint }: ViewModel, dispatch: Dispatch): TemplateResult {
  const show = (at: { seq: number; atUs: number }) => {
    const violation = violationAt(frame, at.seq);
    return html`<button type="button" class="link" title="Go to the violation and highlight its evidence"
      @click=${() => violation && dispatch({ type: 'evidenceShown', violation, at: -1, seq: at.seq })}>${time(at.atUs)}</button>`;
  };
  return html`<p class="soft">The playground checks these properties after every event, up to the current time.</p>
    <ul class="verdict-properties">${propertiesOf(frame.protocol).map(([name, description]) => {
      const violation = frame.violations.find(({ property }) => property === name);
      return html`<li class=${violation ? 'bad' : 'good'}>${violation ? icons.bad : icons.good}
        <span><b>${withSpaces(name)}</b>${violation ? html` <span class="verdict-word">violated</span>` : nothing}<br />${description}
        ${violation ? html`<br />${violation.text} ${show(violation)}` : nothing}</span></li>`;
    })}</ul>
    ${clientHistory(frame.linearizable, show)}
    ${fingerprint === null ? nothing : html`<p class="soft">${frame.seq} events with the fingerprint <span class="mono">${fingerprint}</span>. The command <span class="mono">raft run</span> gives the same fingerprint for the same scenario.</p>`}`;
}

/** Whether the client history is linearizable. All read modes count, including those that do not guarantee it. */
function clientHistory(
  linearizable: Frame['linearizable'],
  show: (at: { seq: number; atUs: number }) => TemplateResult,
): TemplateResult {
  const { verdict } = linearizable;
  return html`<ul class="verdict-properties"><li class=${verdict === 'no' ? 'bad' : verdict === 'yes' ? 'good' : ''}>${verdict === 'no' ? icons.bad : icons.clients}
    <span><b>${linearizabilityText(verdict)}</b><br />${CLIENT_HISTORY_TEXTS[verdict]}
    ${verdict === 'no' ? html`<br />${linearizable.text} ${show(linearizable)}` : nothing}</span></li></ul>`;
}

const CLIENT_HISTORY_TEXTS: Readonly<Record<Frame['linearizable']['verdict'], string>> = {
  yes: 'All results that clients received are possible with a single copy of the data.',
  no: 'The results that clients received are impossible with a single copy of the data. Some read modes allow this. The space-time diagram marks the operations involved.',
  unknown:
    'Too many writes got no reply, or too many deletions could explain what was read. So the playground cannot decide whether the results are possible with a single copy of the data.',
};

/** The number of checked properties. They are listed in run/explain/properties.ts. */
export const PROPERTY_COUNTS = { raft: 15, twoPhaseCommit: 3 };

export function propertiesText({ violations, protocol }: Frame): string {
  const n = new Set(violations.map(({ property }) => property)).size;
  if (n === 0) return `${PROPERTY_COUNTS[protocol]} properties hold`;
  return `${n} ${n > 1 ? 'properties' : 'property'} violated`;
}

export const linearizabilityText = (verdict: Frame['linearizable']['verdict']): string =>
  ({ yes: 'Linearizable', no: 'Not linearizable', unknown: 'Linearizability unknown' })[verdict];
