// The panel Compare reads: one question, asked in five copies of the present moment. Each row is one way to read.

import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { live } from 'lit-html/directives/live.js';
import { round } from '../../diagrams/geometry.ts';
import { axisUs, readCourse } from '../../diagrams/read-course.ts';
import {
  answerText,
  type ReadQuestion,
  type ReadRow,
  roughly,
  tookUs,
  verdictOf,
  WAYS,
} from '../../explain/five-reads.ts';
import { READ_CASES } from '../../scenario/read-question.ts';
import type { Dispatch } from '../../state/actions.ts';
import type { FiveReads } from '../../state/stage-panels.ts';
import type { PageProps } from '../card.ts';
import { choiceButton } from './choice.ts';

const MARKS = { fresh: '✓', stale: '✗', unanswered: '' };

export function fiveReadsPanel(props: PageProps): TemplateResult {
  const { state, dispatch } = props;
  const reads = state.stagePanels.fiveReads;
  return html`<section class="stage-panel five-reads" aria-label="Compare reads">
    ${reads === null ? html`<h2>Compare reads</h2>` : html`${heading(reads, props)}${cases(reads, dispatch)}${rows(reads, props)}`}
  </section>`;
}

/** The question as a sentence, whose client, server and key the reader can change. */
function heading(reads: FiveReads, { viewModel, dispatch }: PageProps): TemplateResult {
  if (reads.rows.length === 0) return html`<h2>Compare reads</h2>`;
  const { question, clients, keys } = reads;
  const { frame } = viewModel;
  const list = (part: keyof ReadQuestion, label: string, all: readonly string[]) => {
    const wish = ({ target }: Event) =>
      dispatch({ type: 'readWished', wish: { ...question, [part]: (target as HTMLSelectElement).value } });
    const isNew = (name: string) => part === 'client' && !frame.clients.some(({ id }) => id === name);
    return html`<select aria-label=${label} @change=${wish}>${[...new Set([...all, question[part]])].map(
      (name) =>
        html`<option value=${name} .selected=${live(name === question[part])}>${isNew(name) ? `New ${name}` : name}</option>`,
    )}</select>`;
  };
  const servers = frame.servers.map(({ id }) => id);
  return html`<h2>${list('client', 'Client', clients)} asks ${list('server', 'Server', servers)} for
    ${list('key', 'Key', keys)}<span class="if-wide"> in five copies of this moment</span></h2>`;
}

function cases({ readCase, canReturn }: FiveReads, dispatch: Dispatch): TemplateResult {
  const button = (words: string, name: string | null) =>
    choiceButton(words, name === readCase, () => dispatch({ type: 'readCaseChosen', name }));
  return html`<div class="choices" role="group" aria-label="Case">
    ${readCase === null || canReturn ? button('Your run', null) : nothing}
    ${READ_CASES.map(({ name }) => button(name, name))}
  </div>`;
}

function rows(reads: FiveReads, props: PageProps): TemplateResult | typeof nothing {
  if (reads.rows.length === 0)
    return html`<p class="soft">The prepared cases run Raft’s five ways to read.</p>`;
  const { viewModel, state, dispatch } = props;
  const { client, server } = reads.question;
  const lengthUs = axisUs(reads.rows.map(({ read }) => read));
  const beganUs = reads.rows.find(({ way }) => way === reads.played)?.read.beganUs ?? Infinity;
  const now = (100 * (viewModel.frame.atUs - beganUs)) / lengthUs;
  const openTable = () => dispatch({ type: 'viewChosen', view: 'reads' });
  return html`<div class="read-rows" .style=${`--now:${round(Math.min(Math.max(now, 0), 100))}%`}>
      ${guard([reads], () => reads.rows.map((one) => row(one, reads, lengthUs, dispatch)))}
    </div>
    <p class="read-key soft"><span>Choose a row to play it.<span class="if-wide"> Lanes from below: ${client}, ${server}, other servers.</span></span>
      ${state.chrome === 'all' ? html`<button type="button" class="link" @click=${openTable}>Table of many reads</button>` : nothing}</p>
    <p class="visually-hidden" role="status">${state.playing ? '' : reads.text}</p>`;
}

function row(
  { way, lines, read }: ReadRow,
  reads: FiveReads,
  lengthUs: number,
  dispatch: Dispatch,
): TemplateResult {
  const { name, how } = WAYS.find((one) => one.way === way) ?? { name: way, how: '' };
  const verdict = verdictOf(read);
  const [answer, remark] = answerText(read, reads.question);
  const isAnswered = verdict !== 'unanswered';
  const isMadeSticky = lines.includes('set stickiness on');
  const waitMs = /^\+(\d+)ms/m.exec(lines)?.[1];
  const title = isMadeSticky
    ? `A lease needs stickiness. This copy switches it on${waitMs ? `, and asks ${waitMs} ms later, after a round of heartbeats` : ''}.`
    : nothing;
  const end = isAnswered ? (100 * tookUs(read)) / lengthUs : 100;
  return html`<button type="button" class="read-row ${verdict}" aria-pressed=${way === reads.played} title=${title}
    @click=${() => dispatch({ type: 'readPlayed', way })}>
    <span class="way-name"><b>${name}</b> <span class="soft ${isMadeSticky ? 'condition' : ''}">${isMadeSticky ? 'with stickiness on' : how}</span></span>
    <span class="course" .style=${`--end:${round(end)}%`}>${readCourse(read, reads.question, lengthUs)}
      <span class=${isAnswered ? 'took' : 'obstacle'}>${isAnswered ? roughly(tookUs(read)) : reads.obstacle}</span></span>
    <span class="result"><b><span aria-hidden="true">${MARKS[verdict]}</span> ${answer}</b> <span class="soft">${remark}</span></span>
  </button>`;
}
