// The panel Compare reads: one question, asked in five copies of the present moment. Each row is one way to read.

import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { live } from 'lit-html/directives/live.js';
import { t, tParts, translatable } from '../../base/translations/t.ts';
import { round } from '../../diagrams/geometry.ts';
import { answerText, isProven, type ReadRow, verdictOf } from '../../run/explain/five-reads.ts';
import { inLanguage } from '../../run/explain/in-language.ts';
import { type ReadQuestion, reasonText } from '../../run/explain/read-reasons.ts';
import { WAYS_TO_READ } from '../../run/explain/ways-to-read.ts';
import { isNewClient, READ_CASES, wordedQuestion } from '../../run/scenario/read-question.ts';
import { answerLink } from '../../stage/panels/answer-link.ts';
import { lines } from '../../stage/panels/icons.ts';
import { withServerNames } from '../../stage/panels/renamed.ts';
import { panelFrame } from '../../stage/panels/stage/panel-frame.ts';
import { menuItem, toolsMenu } from '../../stage/panels/tools-menu.ts';
import { hasDrawer, isFullStage, screenOf } from '../../stage/scene/screen.ts';
import type { Action, Dispatch } from '../../stage/state/actions.ts';
import { axisUs, laneNames, readCourse } from './course-diagram.ts';
import type { FiveReads, LeaseExperiment } from './state.ts';

export { withOtherMode } from '../../run/explain/five-reads.ts';
export { shownRead } from './sequences.ts';

import { readsSheet } from '../../stage/style/sheets.ts';
import styles from './compare.css?inline';
import type { ReadsAction, ReadsProps } from './state.ts';

readsSheet.replaceSync(styles);

const SEQUENCE_ICON = lines('M2 4.5h12m-3-3 3 3-3 3M14 11.5H2m3-3-3 3 3 3');

export function fiveReadsPanel(props: ReadsProps): TemplateResult {
  const reads = props.state.fiveReads;
  const content =
    reads === null
      ? html`<h2>${t('Compare reads')}</h2>`
      : html`${answers(reads, props)}${tools(reads, props)}`;
  return panelFrame(props, { panel: 'reads', label: t('Compare reads'), look: 'five-reads' }, content);
}

function answers(reads: FiveReads, props: ReadsProps): TemplateResult {
  if (reads.rows.length === 0)
    return html`<h2>${t('Compare reads')}</h2><p class="soft">${t('The built-in cases compare Raft’s five read modes.')}</p>`;
  const { viewModel, state } = props;
  const { text, aside } = inLanguage(reads.comparison);
  const lengthUs = axisUs(reads.rows.map(({ read }) => read));
  const beganUs = reads.rows.find(({ way }) => way === reads.played)?.read.beganUs ?? Infinity;
  const now = (100 * (viewModel.frame.atUs - beganUs)) / lengthUs;
  const isNew = isNewClient(viewModel.frame, reads.question.client);
  return html`<div class="read-head">${heading(reads, props)}<span class="soft if-wide">${t('Choose a row to play it.')}</span></div>
    <div class="read-rows" .style=${`--now:${round(Math.min(Math.max(now, 0), 100))}%`}>
      ${guard([reads, state.home, isNew], () => reads.rows.map((one) => withServerNames(row(one, reads, lengthUs, props), viewModel.ui)))}
    </div>
    <p class="visually-hidden" role="status">${state.scene.playing ? '' : `${text} ${aside}`}</p>`;
}

/** The question as a sentence, whose client, server and key the reader can change. */
function heading(
  { question, clients, keys }: FiveReads,
  { viewModel, dispatch }: ReadsProps,
): TemplateResult {
  const { frame } = viewModel;
  const list = (part: keyof ReadQuestion, label: string, all: readonly string[]) => {
    const wish = ({ target }: Event) =>
      dispatch({ type: 'readWished', wish: { ...question, [part]: (target as HTMLSelectElement).value } });
    const optionText = (name: string) =>
      part === 'client' && isNewClient(frame, name) ? t('new|client') : name;
    return html`<select aria-label=${label} @change=${wish}>${[...new Set([...all, question[part]])].map(
      (name) =>
        html`<option value=${name} .selected=${live(name === question[part])}>${optionText(name)}</option>`,
    )}</select>`;
  };
  const servers = frame.servers.map(({ id }) => id);
  const isNew = isNewClient(frame, question.client);
  const ifWide = (words: string) => html`<span class="if-wide">${words}</span>`;
  const choice = list('client', t('Client'), clients);
  const client = isNew
    ? [ifWide(t('A |client')), tParts('# client', choice)]
    : [ifWide(t('Client |asker')), choice];
  return html`<h2>${tParts('# asks # for #', client, list('server', t('Server'), servers), list('key', t('Key'), keys))}${ifWide(t(' in five ways'))}</h2>`;
}

function tools(reads: FiveReads, props: ReadsProps): TemplateResult {
  const { state, dispatch } = props;
  const openTable = () =>
    dispatch(
      hasDrawer(state) ? { type: 'drawerChosen', drawer: 'reads' } : { type: 'viewChosen', view: 'reads' },
    );
  return html`<div class="read-tools">
    ${experiments(reads, props)}
    ${cases(reads, dispatch)}
    ${screenOf(state).bars === 'all' ? html`<button type="button" class="link" @click=${openTable}>${t('#|english', t('Read statistics'))}</button>` : nothing}
  </div>`;
}

const LEASE_BUTTONS: Readonly<Record<LeaseExperiment, readonly [label: string, effect: string]>> = {
  replay: [translatable('Replay with leases'), translatable('Replays the same moves with leases on')],
  rewind: [
    translatable('Rewind to the lease'),
    translatable('Goes back to when the leader lost its majority, and still had its lease'),
  ],
  break: [
    translatable('Break the lease'),
    translatable('Freezes the leader and cuts it off, writes to its successor, and resumes it'),
  ],
};

/** First a value to read, then a stale one. */
function experiments(
  { firstWrite, canDiffer, leaseExperiments, question }: FiveReads,
  { state, dispatch }: ReadsProps,
): TemplateResult {
  const button = (label: string, effect: string, action: Action | ReadsAction) => {
    const press = ({ target }: Event) => {
      // The button may disappear, so the focus goes to the new answers.
      (target as Element).closest('section')?.querySelector<HTMLElement>('.read-row')?.focus();
      dispatch(action);
    };
    return html`<button type="button" class="choice differ" title=${effect} @click=${press}>${label}</button>`;
  };
  if (firstWrite)
    return button(t('Write # first', firstWrite), t('Commits the write, and reads again'), {
      type: 'firstWriteRequested',
    });
  const effect = t('Cuts a server off, and writes a new # on the other side', question.key);
  function leaseButton(experiment: LeaseExperiment): TemplateResult {
    const [label, effect] = LEASE_BUTTONS[experiment];
    return button(t(label), t(effect), { type: 'leaseExperimentChosen', experiment });
  }
  return html`${canDiffer ? button(t('Make a read stale'), effect, { type: 'readsMadeToDiffer' }) : nothing}
    ${isFullStage(state) ? leaseExperiments?.map(leaseButton) : nothing}`;
}

/** The way to the prepared cases, and back. */
function cases({ readCase, canReturn }: FiveReads, dispatch: Dispatch<ReadsAction>): TemplateResult {
  const item = (label: string, name: string | null) =>
    menuItem({ id: `case-${name}`, label, press: () => dispatch({ type: 'readCaseChosen', name }) });
  const back = readCase !== null && canReturn ? item(t('Back to your run'), null) : nothing;
  return toolsMenu(
    {
      id: 'cases',
      label: t(readCase ?? translatable('More cases')),
      look: readCase === null ? 'choice' : 'choice chosen',
    },
    html`${back}${READ_CASES.map(({ name }) => item(t(name), name))}`,
  );
}

function row(
  one: ReadRow,
  reads: FiveReads,
  lengthUs: number,
  { viewModel: { frame }, state, dispatch }: ReadsProps,
): TemplateResult {
  const { way, read, reason } = one;
  const { question, rows, played } = reads;
  const { how, explainedIn } = WAYS_TO_READ[way];
  const name = t(WAYS_TO_READ[way].name);
  const verdict = isProven(one, rows) ? 'proven' : verdictOf(read);
  const clientLabel = isNewClient(frame, question.client) ? t('client') : question.client;
  const mark =
    verdict === 'stale' || verdict === 'proven'
      ? html`<span role="img" aria-label=${verdict === 'stale' ? t('stale:') : t('right:')}>${verdict === 'stale' ? '✗' : '✓'}</span> `
      : nothing;
  return html`<button type="button" class="read-row ${verdict}" aria-pressed=${way === played}
    @click=${() => dispatch({ type: 'readPlayed', way })}>
    <b class="way-name">${name}</b> <span class="how soft">${t(how)}</span>
    ${laneNames(read, question, clientLabel)}<span class="course">${readCourse(one, question, lengthUs)}</span>
    <b class="result">${mark}${answerText(one, question, (label) => t(label))}</b> <span class="reason soft">${reasonText(reason, way, wordedQuestion(frame, question))}</span>
  </button>
  <span class="read-more">${answerLink(state, explainedIn, t('Why?'), t('Why? More about #', name))}<button type="button" class="read-messages" aria-label=${t('Show the messages: #', name)} title=${t('Show its messages')}
    @click=${() => dispatch({ type: 'sceneChanged', changes: { messagesOf: way } })}>${SEQUENCE_ICON}</button></span>`;
}
