// The card of a log entry: which servers have it, where they store it, and since when it is committed or why it is not.

import { html, nothing, type TemplateResult } from 'lit-html';
import { whatBecomesOf } from '../../explain/entry-fate.ts';
import { time } from '../../explain/format.ts';
import { countText, currentConfiguration, majorities, membership, neededText } from '../../explain/quorum.ts';
import { whyNotCommitted } from '../../explain/why-not.ts';
import type { LogCell, ServerFrame } from '../../generated/engine.ts';
import type { InspectedEntry } from '../../state/inspection.ts';
import type { PageProps } from '../card.ts';
import { answer } from '../facts.ts';
import { type CardContent, checkList, tiles, timeLink } from './parts.ts';

export function entryCard(entry: InspectedEntry, conclusion: string, props: PageProps): CardContent {
  const { frame, owner, cell, facts, fate, uncommitted } = entry;
  const { index } = cell;
  const title = `Entry ${index} of ${owner.id}`;
  if (facts === null) {
    const kept = storedWhere(owner, index);
    const onDisk = kept === 'on disk' ? 'yes' : `${kept}: it has no effect until it is on disk`;
    return {
      title,
      body: tiles([
        ['record', cell.text],
        ['on disk', onDisk],
      ]),
      actions: [],
    };
  }
  const { committedUs, copies } = facts;
  const obstacle = committedUs === null && facts.checks.find(({ passed, isOff }) => !passed && !isOff);
  const checks = facts.checks.map((check) => ({ ...check, stops: check === obstacle }));
  const leader = facts.leader ?? '';
  const sets = uncommitted?.copies ?? majorities(currentConfiguration(frame), copies.holders, 'commit');
  const isKnown = index <= owner.commitIndex;
  const isForgotten = committedUs !== null && frame.servers.every(({ commitIndex }) => commitIndex < index);
  const why = isForgotten
    ? 'Every server that knew has since stopped, and commitIndex is not kept on disk (Figure 2).'
    : whyNotCommitted(uncommitted, frame, owner, cell);
  const heading =
    committedUs === null
      ? `${leader}, the leader, checks:`
      : `${leader} committed it at ${time(committedUs)}:`;
  const body = html`${tiles([
    ['term', cell.term],
    [cell.kind === 'configuration' ? 'voters' : 'command', cell.text],
    ['committed', isKnown || committedUs !== null ? 'yes' : 'no'],
    ['applied', index <= owner.lastApplied ? 'yes' : isKnown ? 'not yet' : 'no'],
  ])}
    ${cell.kind === 'noop' ? html`<p class="soft">A leader starts its term with a no-op.</p>` : nothing}
    ${checks.length > 0 ? html`<h3>${heading}</h3>` : nothing}
    ${checkList(checks, { from: owner.id, to: leader }, null, props.dispatch)}
    <p class="conclusion">${conclusion}</p>
    ${answer('Why is this not known to be committed?', why)}
    <h3>Held by ${countText(sets, frame)}; ${neededText(sets)}.</h3>
    ${holders(entry, props)}
    ${answer('What happens to it?', whatBecomesOf(cell, fate, frame))}`;
  return { title, body, actions: [] };
}

function holders(
  { frame, cell, commits }: InspectedEntry,
  { viewModel, dispatch }: PageProps,
): TemplateResult {
  const { index } = cell;
  const when = (id: string) => {
    const event = viewModel.trace.event(commits.get(id) ?? -1);
    return event ? timeLink(event.atUs, dispatch) : 'yes';
  };
  return html`<table class="inspect-table">
    <thead><tr><th scope="col">server</th><th scope="col">entry ${index}</th><th scope="col">knows of the commit</th></tr></thead>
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
