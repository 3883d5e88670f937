// The table of *Compare reads*: a row for each read mode, and a column for the present moment and for each case. The last column has the
// messages of the chosen one.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { t } from '../../base/translations/t.ts';
import { clamp, round } from '../../diagrams/geometry.ts';
import { classes } from '../../diagrams/selectable.ts';
import { type ReadRow, readValue, roughly, tookUs, verdictOf } from '../../run/explain/five-reads.ts';
import { writtenValue } from '../../run/explain/operation.ts';
import { shortened } from '../../run/explain/operation-result.ts';
import type { Way } from '../../run/explain/ways-to-read.ts';
import { WAYS, WAYS_TO_READ } from '../../run/explain/ways-to-read.ts';
import { isNewClient } from '../../run/scenario/read-question.ts';
import { answerLink } from '../../stage/panels/answer-link.ts';
import { lines } from '../../stage/panels/icons.ts';
import { withServerNames } from '../../stage/panels/renamed.ts';
import { CASE_NAMES } from './cases.ts';
import { axisUs, laneNames, readCourse } from './course-diagram.ts';
import { chosenCase, columnOf } from './shown-reads.ts';
import type { CaseName, FiveReads, ReadColumn, ReadsProps } from './state.ts';
import { DESCRIPTIONS, HEADINGS, OBSTACLES, reasonIn } from './table-words.ts';

const SEQUENCE_ICON = lines('M2 4.5h12m-3-3 3 3-3 3M14 11.5H2m3-3-3 3 3 3');
/** A cell has room for two values of this many characters. */
const LONGEST_VALUE = 4;
const COLUMNS = [null, ...CASE_NAMES];

const headingOf = (name: CaseName | null): string => (name === null ? t('Now') : t(HEADINGS[name]));

export function readTable(reads: FiveReads, props: ReadsProps): TemplateResult {
  const { viewModel, state } = props;
  const chosen = chosenCase(state);
  const draw =
    () => html`<thead><tr><td></td>${COLUMNS.map((name) => columnHead(name, name === chosen, props))}
      <th scope="col" class="of-messages"><span>${t('Messages')}<span class="soft">${headingOf(chosen)}</span></span></th></tr></thead>
    <tbody>${WAYS.map((way) => withServerNames(modeRow(way, reads, props), viewModel.ui))}</tbody>`;
  return html`<table class="read-table" aria-label=${t('Read modes')} aria-busy=${!reads.areCasesCurrent && !state.scene.playing} .style=${playheadOf(reads, props)}>
    ${guard([reads, chosen, state.home, viewModel.frame.clients.length], draw)}</table>`;
}

/** Where the playhead is among the messages of the cell that the run plays. */
function playheadOf(reads: FiveReads, { viewModel }: ReadsProps): string {
  const rows = (reads.played && columnOf(reads, reads.played.readCase)?.rows) ?? [];
  const beganUs = rows.find(({ way }) => way === reads.played?.way)?.read.beganUs ?? Infinity;
  const share = (viewModel.frame.atUs - beganUs) / axisUs(rows.map(({ read }) => read));
  return `--now:${round(100 * clamp(share, 0, 1))}%`;
}

function columnHead(name: CaseName | null, isChosen: boolean, { dispatch }: ReadsProps): TemplateResult {
  return html`<th scope="col"><button type="button" class="read-case" aria-pressed=${isChosen} title=${name === null ? nothing : t(DESCRIPTIONS[name])}
    @click=${() => dispatch({ type: 'readCaseChosen', readCase: name })}>${pictogram(name)}<span>${headingOf(name)}</span></button></th>`;
}

/** Three servers, of which a leader is filled. The first one is asked. */
function pictogram(name: CaseName | null): TemplateResult {
  const server = (x: number, isLeader: boolean) =>
    svg`<circle class=${isLeader ? 'leads' : ''} cx=${x} cy="9" r="5.5" />`;
  if (name === null)
    return html`<svg viewBox="0 0 56 18" aria-hidden="true">${server(13, true)}${server(28, false)}${server(43, false)}</svg>`;
  return html`<svg viewBox="0 0 56 18" aria-hidden="true">${server(7, name !== 'follower')}<path class="split" d="M21 0l-3 6 4 6-3 6" />${server(34, true)}${server(49, false)}
    ${name === 'frozen' ? svg`<path class="frozen" d="M5.200 6.500v5M8.800 6.500v5" />` : nothing}</svg>`;
}

function modeRow(way: Way, reads: FiveReads, props: ReadsProps): TemplateResult {
  const { state } = props;
  const { name, how, explainedIn } = WAYS_TO_READ[way];
  const link = answerLink(state, explainedIn, t(name), t('Why? More about #', t(name)));
  return html`<tr><th scope="row"><b>${link === nothing ? t(name) : link}</b> <span class="how soft">${t(how)}</span></th>
    ${COLUMNS.map((column) => cell(way, column, reads, props))}
    <td class="of-messages">${messages(way, reads, props)}</td></tr>`;
}

function cell(way: Way, readCase: CaseName | null, reads: FiveReads, props: ReadsProps): unknown {
  const result = readCase === null ? reads : reads.cases[readCase];
  if (typeof result === 'string')
    return way === WAYS[0]
      ? html`<td class="obstacle soft" rowspan=${WAYS.length}>${t(OBSTACLES[result])}</td>`
      : nothing;
  const row = result?.rows.find((one) => one.way === way);
  if (!result || !row) return html`<td></td>`;
  const isPlayed = reads.played?.way === way && reads.played.readCase === readCase;
  return html`<td><button type="button" class="read-cell ${verdictOf(row.read)}" aria-pressed=${isPlayed} title=${reasonIn(result, row)}
    @click=${() => props.dispatch({ type: 'readPlayed', way, readCase })}>${answer(row, result)}</button></td>`;
}

function answer({ read }: ReadRow, { question }: ReadColumn): TemplateResult | string {
  if (read.beganUs === null) return t('not asked');
  if (verdictOf(read) === 'unanswered') return t(read.outcome?.type === 'Failed' ? 'refused' : 'waits');
  if (verdictOf(read) === 'stale')
    return html`<b>${t('stale')}</b> <span>${t('#, not #', ...staleValues(read))}</span>`;
  return html`<b>${readValue(read, question.key, t)}</b> <span>${roughly(tookUs(read))}</span>`;
}

/** What a stale read has returned, and what it should have. */
function staleValues({ outcome, missed }: ReadRow['read']): string[] {
  const values = [outcome?.type === 'Ok' ? outcome.value : null, missed && writtenValue(missed)];
  return values.map((value) => (value === null ? '–' : shortened(value, LONGEST_VALUE)));
}

/** A button over the lanes opens the sequence diagram. A narrow panel has only its icon. */
function messages(way: Way, reads: FiveReads, { viewModel, state, dispatch }: ReadsProps): unknown {
  const chosen = chosenCase(state);
  const column = columnOf(reads, chosen);
  const row = column?.rows.find((one) => one.way === way);
  if (!column || !row) return nothing;
  const { question, rows } = column;
  const isPlayed = reads.played?.way === way && reads.played.readCase === chosen;
  return html`<div class=${classes('read-messages', verdictOf(row.read), isPlayed && 'played')}>
    ${laneNames(row.read, question, isNewClient(viewModel.frame, question.client) ? t('client') : question.client)}<span class="course">${readCourse(row, question, axisUs(rows.map(({ read }) => read)))}</span>
    <button type="button" aria-label=${t('Show the messages: #', t(WAYS_TO_READ[way].name))} title=${t('Show its messages')}
      @click=${() => dispatch({ type: 'sceneChanged', changes: { messagesOf: way } })}>${SEQUENCE_ICON}</button></div>`;
}
