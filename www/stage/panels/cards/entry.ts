// The card of a log entry: which servers have it, where they store it, and since when it is committed or why it is not.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import type { LogCell, ServerFrame } from '../../../generated/engine.ts';
import { whatBecomesOf } from '../../../run/explain/entry-fate.ts';
import { time } from '../../../run/explain/format.ts';
import { sentences } from '../../../run/explain/in-language.ts';
import { isInitialEntry } from '../../../run/explain/operation.ts';
import { membership } from '../../../run/explain/quorum.ts';
import { whyNotCommitted } from '../../../run/explain/why-not.ts';
import { offersAnalysis } from '../../state/flow.ts';
import type { InspectedEntry } from '../../state/inspection.ts';
import { hidesAnswers } from '../../state/slots.ts';
import { endingButtons, undecidedWrite } from '../analysis/endings.ts';
import type { PageProps } from '../card.ts';
import { answer } from '../facts.ts';
import { type CardContent, checkList, tiles, timeLink } from './parts.ts';

const yes = (): string => t('yes|fact');
const no = (): string => t('no|fact');

export function entryCard(entry: InspectedEntry, conclusion: TemplateResult, props: PageProps): CardContent {
  const { frame, owner, cell, facts, uncommitted } = entry;
  const { index } = cell;
  const title = t('Entry # of #', index, owner.id);
  if (facts === null) {
    const kept = storedWhere(owner, index);
    const onDisk = index <= owner.syncedIndex ? yes() : t('#: it has no effect until it is on disk', kept);
    return {
      title,
      body: tiles([
        [t('record'), cell.text],
        [t('on disk'), onDisk],
      ]),
      actions: [],
    };
  }
  const { committedUs, copies } = facts;
  const isKnown = index <= owner.commitIndex;
  const isCommitted = isKnown || committedUs !== null || copies.informed.length > 0;
  // No leader of this run has checked an entry that was committed before it began.
  const made = isCommitted && committedUs === null ? [] : facts.checks;
  const obstacle = !isCommitted && made.find(({ passed, isOff }) => !passed && !isOff);
  const checks = made.map((check) => ({ ...check, stops: check === obstacle }));
  const leader = facts.leader ?? '';
  const isCounted = !isCommitted && checks.some(({ question }) => question.type === 'copies');
  const isForgotten = isCommitted && frame.servers.every(({ commitIndex }) => commitIndex < index);
  let why = whyNotCommitted(uncommitted, frame, owner, cell);
  if (isForgotten)
    why = t('Every server that knew has since stopped, and commitIndex is not kept on disk (Figure 2).');
  else if (isCommitted && entry.hasForgotten)
    why = t(
      'It knew, but commitIndex is not kept on disk (Figure 2). A restarted server learns it again from the leader.',
    );
  const column: Column | null = isCommitted
    ? [t('knows of the commit'), (s) => knowsSince(s, entry, props)]
    : isCounted
      ? [t('confirmed to #', leader), ({ id }) => (facts.confirmed.includes(id) ? yes() : '–')]
      : null;
  const heading =
    committedUs === null
      ? t('#, the leader, checks:', leader)
      : t('# committed it at #:', leader, time(committedUs));
  const content = [
    cell.kind === 'configuration' ? t('voters') : t('command'),
    cell.kind === 'noop' ? t('no-op') : cell.text,
  ] as const;
  const body = html`${conclusion}${tiles([
    [t('term'), cell.term],
    ...(isInitialEntry(cell) ? [] : [content]),
    [t('committed'), isCommitted ? yes() : no()],
    [t('applied'), index <= owner.lastApplied ? yes() : isKnown ? t('not yet|applied') : no()],
  ])}
    ${cell.kind === 'noop' ? html`<p class="soft">${t('A leader starts its term with a no-op.')}</p>` : nothing}
    ${checks.length > 0 ? html`<h3>${heading}</h3>` : nothing}
    ${checkList(checks, { from: owner.id, to: leader }, null, props)}
    ${answer(isCommitted ? t('Why does # not know that it is committed?', owner.id) : t('Why is it not committed?'), why)}
    ${holders(entry, column)}`;
  return { title, body: withFate(body, entry, props), actions: [] };
}

/** On the stage the fate comes first. A lesson asks for it last, and only if the entry is not committed. */
function withFate(body: TemplateResult, { fate, cell }: InspectedEntry, props: PageProps): TemplateResult {
  const said = whatBecomesOf(fate);
  if (said === null || hidesAnswers(props.state)) return body;
  const { verdict, why } = said;
  if (offersAnalysis(props.viewModel, props.state)) {
    const write = fate?.fate === 'CanBeLost' && undecidedWrite(cell, props);
    return html`<p class="entry-fate" data-fate=${fate?.fate ?? nothing}><b>${verdict}</b> ${why}</p>${write ? endingButtons(write, props) : nothing}${body}`;
  }
  return html`${body}${answer(t('What happens to it?'), fate?.reason === 'Committed' ? null : sentences(verdict, why))}`;
}

/** The heading of the table's last column, and its cell for a server. */
type Column = readonly [heading: string, cellOf: (server: ServerFrame) => unknown];

function holders({ frame, cell, facts }: InspectedEntry, column: Column | null): TemplateResult {
  return html`<table class="inspect-table">
    <thead><tr><th scope="col">${t('server')}</th><th scope="col">${t('has it now')}</th>${column && html`<th scope="col">${column[0]}</th>`}</tr></thead>
    <tbody>${frame.servers.map((s) => {
      const outside = membership(s, frame);
      return html`<tr><th scope="row">${s.id}${outside === 'learner' || outside === 'not a member' ? html` <span class="soft">${t(outside)}</span>` : nothing}</th>
        <td>${placeText(s, cell, facts?.copies.holders ?? [])}</td>${column && html`<td>${column[1](s)}</td>`}</tr>`;
    })}</tbody>
  </table>`;
}

function knowsSince(s: ServerFrame, { cell, commits }: InspectedEntry, props: PageProps): unknown {
  const own = ownEntry(s, cell);
  if (s.commitIndex < cell.index || !s.up) return '–';
  if (isInSnapshot(s, cell)) return '';
  if (!own) return '–';
  if (own.term !== cell.term) return '';
  const event = props.viewModel.trace.event(commits.get(s.id) ?? -1);
  return event ? timeLink(event.atUs, props.dispatch) : yes();
}

const isInSnapshot = ({ snapshot }: ServerFrame, { index }: LogCell): boolean =>
  snapshot !== null && snapshot.lastIndex >= index;

const ownEntry = ({ log }: ServerFrame, { index }: LogCell): LogCell | undefined =>
  log.find((one) => one.index === index);

/** What a server has at the index of this entry: the entry, its snapshot, another entry, or nothing. */
function placeText(s: ServerFrame, cell: LogCell, holders: readonly string[]): string {
  if (isInSnapshot(s, cell)) return holders.includes(s.id) ? t('in its snapshot') : no();
  const own = ownEntry(s, cell);
  if (!own) return no();
  return own.term === cell.term ? storedWhere(s, cell.index) : t('another entry, term #', own.term);
}

const storedWhere = ({ syncedIndex, claimedIndex, writtenIndex, up }: ServerFrame, index: number): string => {
  if (index <= syncedIndex) return t('on disk');
  if (index <= (claimedIndex ?? 0)) return t('not on disk, although the server relies on it');
  if (index > writtenIndex) return t('in memory only: the program has not saved it');
  return up ? t('in the page cache only') : t('in the page cache: lost if the power fails');
};
