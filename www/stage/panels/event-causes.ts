// Lists the causes of the selected event, on its card or below it in the list of events.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { TraceEvent } from '../../generated/engine.ts';
import { describeEvent } from '../../run/explain/events.ts';
import { time } from '../../run/explain/format.ts';
import type { Dispatch } from '../state/actions.ts';
import type { ViewModel } from '../state/view-model.ts';

/** Up to five causes: the event that caused this one, the event that caused that one, and so on. */
export function eventCauses(
  event: TraceEvent,
  { trace }: ViewModel,
  dispatch: Dispatch,
): TemplateResult | typeof nothing {
  const chain: TraceEvent[] = [];
  for (let seq = event.cause; seq !== null && chain.length < 5;) {
    const earlier = trace.event(seq);
    if (earlier === null) break;
    chain.push(earlier);
    seq = earlier.cause;
  }
  if (chain.length === 0) return nothing;
  return html`<div class="because"><p class="soft">Caused by</p><ul>${chain.map(
    (earlier) => html`<li><span class="when">${time(earlier.atUs)}</span>
      <button type="button" class="link" title="Go to this event" @click=${() => dispatch({ type: 'eventSelected', seq: earlier.seq })}>${describeEvent(earlier, trace).what}</button></li>`,
  )}</ul></div>`;
}
