// The inspector for a log entry: which servers have it, where they store it, and since when it is committed or why it is not.

import { html, nothing, type TemplateResult } from 'lit-html';
import { termClass } from '../diagrams/types.ts';
import { whatBecomesOf } from '../explain/entry-fate.ts';
import { time } from '../explain/format.ts';
import { countText, currentConfiguration, majorities, membership, neededText } from '../explain/quorum.ts';
import { rulesOffIn } from '../explain/rules-off.ts';
import { whyNotCommitted } from '../explain/why-not.ts';
import type { LogCell, ServerFrame } from '../generated/engine.ts';
import type { Dispatch } from '../state/actions.ts';
import type { ViewModel } from '../state/view-model.ts';
import { answer, facts, notAvailable } from './facts.ts';

export function aboutEntry(
  { frame: now, entry, trace }: ViewModel,
  server: string,
  index: number,
  dispatch: Dispatch,
): TemplateResult {
  const frame = entry?.frame ?? now;
  const owner = frame.servers.find(({ id }) => id === server);
  const cell = owner?.log.find((one) => one.index === index);
  if (!owner || !cell) return notAvailable;
  const kept = storedWhere(owner, index);
  if (owner.twoPhase) {
    return facts([
      ['record', html`<span class="mono">${cell.text}</span>`],
      ['on disk', kept === 'on disk' ? 'yes' : `${kept}: it has no effect until it is on disk`],
    ]);
  }
  const holders = frame.servers.filter((s) => entryAt(s, cell) === 'here').map(({ id }) => id);
  const sets = majorities(currentConfiguration(frame), holders, rulesOffIn(frame));
  const committed = index <= owner.commitIndex;
  const word = { command: 'command', noop: 'no-op', configuration: 'voters' }[cell.kind];
  const when = (id: string): TemplateResult | string => {
    const seq = entry?.commits.get(id);
    const event = seq === undefined ? null : trace.event(seq);
    return event
      ? html`<button type="button" class="link" title="Go to this time" @click=${() => dispatch({ type: 'scrubbed', atUs: event.atUs })}>${time(event.atUs)}</button>`
      : 'yes';
  };
  return html`${facts([
    [
      word,
      html`<span class="mono">${cell.kind === 'noop' ? 'starts the term of its leader' : cell.text}</span>`,
    ],
    ['term', html`<span class="chip ${termClass(cell.term)}">${cell.term}</span>`],
    [
      'committed',
      committed
        ? html`yes, ${server} has known this since ${when(server)}`
        : `${server} does not know that it is committed`,
    ],
    ['applied', index <= owner.lastApplied ? 'yes' : committed ? 'not yet' : 'no'],
    ['held by', `${countText(sets, frame)}; ${neededText(sets)}`],
  ])}
  ${answer('What becomes of it?', whatBecomesOf(cell, entry?.fate ?? null, frame))}
  ${answer('Why is this not known to be committed?', whyNotCommitted(entry?.uncommitted ?? null, frame, owner, cell))}
  <table class="inspect-table">
    <thead><tr><th scope="col">server</th><th scope="col">entry ${index}</th><th scope="col">committed</th></tr></thead>
    <tbody>${frame.servers.map((s) => {
      const place = entryAt(s, cell);
      const outside = membership(s, frame);
      const knows = place !== 'no' && s.commitIndex >= index && s.up;
      return html`<tr><th scope="row">${s.id}${outside === 'learner' || outside === 'not a member' ? html` <span class="soft">${outside}</span>` : nothing}</th>
        <td>${place === 'here' ? storedWhere(s, index) : place}</td><td>${knows && place === 'here' ? when(s.id) : knows ? '' : '–'}</td></tr>`;
    })}</tbody>
  </table>`;
}

/** What a server has at the index of this entry: the entry (`here`), its snapshot, another entry, or nothing (`no`). */
function entryAt(s: ServerFrame, { index, term: t }: LogCell): string {
  if (s.snapshot !== null && s.snapshot.lastIndex >= index) return 'in its snapshot';
  const own = s.log.find((one) => one.index === index);
  if (!own) return 'no';
  return own.term === t ? 'here' : `another entry, term ${own.term}`;
}

const storedWhere = ({ syncedIndex, claimedIndex, writtenIndex, up }: ServerFrame, index: number): string => {
  if (index <= syncedIndex) return 'on disk';
  if (index <= (claimedIndex ?? 0)) return 'not on disk, although the server relies on it';
  if (index > writtenIndex) return 'in memory only: the program has not saved it';
  return up ? 'in the page cache only' : 'in the page cache: lost if the power fails';
};
