// The panel Compare reads: its question, and the table of the answers.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { t, tParts } from '../../base/translations/t.ts';
import { inLanguage } from '../../run/explain/in-language.ts';
import type { ReadQuestion } from '../../run/explain/read-reasons.ts';
import { isNewClient } from '../../run/scenario/read-question.ts';
import { panelFrame } from '../../stage/panels/stage/panel-frame.ts';
import { hasDrawer, screenOf } from '../../stage/scene/screen.ts';
import type { FiveReads } from './state.ts';

export { withOtherMode } from '../../run/explain/five-reads.ts';
export { shownRead } from './sequences.ts';
export { tableSentence } from './table-words.ts';

import { readsSheet } from '../../stage/style/sheets.ts';
import styles from './compare.css?inline';
import { chosenCase } from './shown-reads.ts';
import type { ReadsProps } from './state.ts';
import tableStyles from './table.css?inline';
import { readTable } from './table.ts';
import { tableSentence } from './table-words.ts';

readsSheet.replaceSync(styles + tableStyles);

export function fiveReadsPanel(props: ReadsProps): TemplateResult {
  const reads = props.state.fiveReads;
  const content = reads === null ? html`<h2>${t('Compare reads')}</h2>` : answers(reads, props);
  return panelFrame(props, { panel: 'reads', label: t('Compare reads'), look: 'five-reads' }, content);
}

function answers(reads: FiveReads, props: ReadsProps): TemplateResult {
  const { state } = props;
  const { text, aside } = inLanguage(tableSentence(reads, chosenCase(state)));
  if (reads.rows.length === 0) return html`<h2>${t('Compare reads')}</h2><p class="soft">${text}</p>`;
  return html`<div class="read-head">${heading(reads, props)}</div>
    ${readTable(reads, props)}
    <div class="read-tools"><span class="soft">${t(reads.played ? 'Undo returns to the table.' : 'Choose a result to play it.')}</span>${statisticsLink(props)}</div>
    <p class="visually-hidden" role="status">${state.scene.playing ? '' : `${text} ${aside ?? ''}`}</p>`;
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
  const ifWide = (words: string) => html`<span class="if-wide">${words}</span>`;
  const choice = list('client', t('Client'), clients);
  const client = isNewClient(frame, question.client)
    ? [ifWide(t('A |client')), tParts('# client', choice)]
    : [ifWide(t('Client |asker')), choice];
  return html`<h2>${tParts('# asks # for #', client, list('server', t('Server'), servers), list('key', t('Key'), keys))}${ifWide(t(' in five ways'))}</h2>`;
}

function statisticsLink({ state, dispatch }: ReadsProps): TemplateResult | typeof nothing {
  if (screenOf(state).bars !== 'all') return nothing;
  const open = () =>
    dispatch(
      hasDrawer(state) ? { type: 'drawerChosen', drawer: 'reads' } : { type: 'viewChosen', view: 'reads' },
    );
  return html`<button type="button" class="link" @click=${open}>${t('#|english', t('Read statistics'))}</button>`;
}
