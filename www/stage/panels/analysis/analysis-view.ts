// Draws the analysis on the stage. Each line is a button that shows its reasons in place of the other lines, so nothing around it moves.
// The analysis is no live region, because it would talk over the narration. A key moves the focus to it instead.

import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { ref } from 'lit-html/directives/ref.js';
import { isMoveByMove } from '../../../base/engine/scenario.ts';
import { t } from '../../../base/translations/t.ts';
import { nameOf } from '../../../diagrams/appearance.ts';
import type { Mark } from '../../../diagrams/spotlight.ts';
import type { AnalysedWrite } from '../../../generated/analysis.ts';
import type { AnalysisLine } from '../../../run/explain/analysis/line.ts';
import { mainLine } from '../../../run/explain/analysis/lines.ts';
import { operationLabel } from '../../../run/explain/operation.ts';
import type { Action, Dispatch } from '../../state/actions.ts';
import type { ShownAnalysis } from '../../state/analyst.ts';
import { showsAnalysis } from '../../state/flow.ts';
import { isUntouched } from '../../state/opening.ts';
import { slots } from '../../state/slots.ts';
import type { State } from '../../state/state.ts';
import type { ViewModel } from '../../state/view-model.ts';
import styles from '../../style/analysis.css?inline';
import { analysisSheet } from '../../style/sheets.ts';
import type { PageProps } from '../card.ts';
import { icons } from '../icons.ts';
import { keepsFocus } from '../popup.ts';
import { focusExplain } from '../stage/explain-button.ts';
import { endingButtons, undecidedWrite } from './endings.ts';
import { fitsSentences } from './fit-sentences.ts';

analysisSheet.replaceSync(styles);

/** A main line of more characters than this is set in smaller type. */
const LONG = 66;

/** All four lines, the main line with a way to the others, or one line with its reasons. */
export function table(props: PageProps, form: 'table' | 'summary'): unknown {
  const analysis = props.viewModel.analysis();
  if (analysis === null) return nothing;
  const { state, dispatch } = props;
  const { lines } = analysis;
  const open = lines.find(({ id }) => id === state.scene.openLine);
  const verdict = openVerdict(lines, props);
  // A line must not vanish under the pointer or the focus.
  const main =
    form === 'summary'
      ? (lines.find(({ id }) => id === state.pointedLine) ?? leadingLine(lines, verdict))
      : undefined;
  // Before the first move, the other lines have nothing to tell.
  const isCalm = main !== undefined && isUntouched(props.viewModel, state);
  const hasToggle = !open && !isCalm;
  const inputs = [lines, main, open, hasToggle, state.focusesAnalysis, verdict?.write];
  return guard(inputs, () => {
    const only = open ?? main;
    const row = (line: AnalysisLine) => {
      const click = () => dispatch({ type: 'lineOpened', line: line === open ? null : line.id });
      return html`<div class="analysis-row ${line === open ? 'open' : ''}">${lineButton(line, line === open, click, dispatch)}${line === verdict?.line ? endingButtons(verdict.write, props) : nothing}</div>`;
    };
    const closeOnEscape = (event: KeyboardEvent) => {
      if (open && event.key === 'Escape') closeLine(event, dispatch);
    };
    return html`<section class="analysis ${main ? 'summary' : ''}" data-tone=${main?.tone ?? nothing} aria-label=${t('Analysis')} tabindex="-1"
      aria-describedby="analysis-lines" ${ref(state.focusesAnalysis ? takeFocus(dispatch) : undefined)} ${keepsFocus()} ${fitsSentences()} @keydown=${closeOnEscape}>
      <div id="analysis-lines">
        ${lines.map((line) => (only && line !== only ? nothing : row(line)))}
        ${open ? reasons(open, analysis, props) : nothing}
      </div>
      ${hasToggle ? toggle(main ? lines.filter((line) => line !== main) : [], props) : nothing}
    </section>`;
  });
}

/** The main line alone, beside a card or on a small page. */
export function headline(props: PageProps): unknown {
  const { viewModel, state, dispatch } = props;
  const lines = viewModel.analysis()?.lines;
  if (!lines) return nothing;
  const showAll = () => dispatch({ type: 'analysisChosen', extent: 'all', takesFocus: true });
  // An entry's card has the buttons of a verdict itself.
  const verdict = state.scene.selection?.type === 'entry' ? null : openVerdict(lines, props);
  const main = leadingLine(lines, verdict);
  const write = main === verdict?.line ? verdict.write : null;
  return guard([lines, write], () => {
    const line = write ? { ...main, sentences: [main.parts.slice(0, 1)] } : main;
    return html`<div class="analysis-headline ${write ? 'with-endings' : ''}" data-tone=${main.tone} tabindex="-1" ${keepsFocus()} ${fitsSentences()}>${lineButton(line, false, showAll, dispatch)}${write && endingButtons(write, props)}</div>`;
  });
}

/** The link that the stage's sentence offers while a write is in danger. */
export function lossLink(props: PageProps): TemplateResult | null {
  const { viewModel, dispatch } = props;
  const write = openVerdict(viewModel.analysis()?.lines ?? [], props)?.write;
  if (!write) return null;
  const show = ({ currentTarget }: Event) => {
    focusExplain(currentTarget);
    dispatch({ type: 'endingRequested', write: write.position, ending: 'lost' });
  };
  return html` <button type="button" class="link" @click=${show}>${t('Show how # can be lost', operationLabel(write.write.operation))}</button>`;
}

interface OpenVerdict {
  readonly line: AnalysisLine;
  readonly write: AnalysedWrite;
}

/** An open verdict comes first, unless the cluster is stuck. */
function leadingLine(lines: readonly AnalysisLine[], verdict: OpenVerdict | null): AnalysisLine {
  const main = mainLine(lines);
  return verdict && main.tone !== 'bad' ? verdict.line : main;
}

/** The line *Writes*, if it begins with an undecided write. A healthy write counts only while time waits. */
function openVerdict(lines: readonly AnalysisLine[], props: PageProps): OpenVerdict | null {
  const line = lines.find(({ id }) => id === 'writes');
  if (!line || (line.isQuiet && !isMoveByMove(props.viewModel.scenario))) return null;
  const write = undecidedWrite(line.entries[0], props);
  return write ? { line, write } : null;
}

export function withHighlights(viewModel: ViewModel, state: State): ViewModel {
  const wanted = state.pointedLine ?? state.scene.openLine;
  if (wanted === null || !showsAnalysis(viewModel, state)) return viewModel;
  const analysis = viewModel.analysis();
  const line = analysis?.lines.find(({ id }) => id === wanted);
  if (!analysis || !line) return viewModel;
  const { entries: _ofSentence, ...kept } = viewModel.ui.spotlight ?? {};
  const entries: Mark = (_, cell) =>
    line.entries.some(({ index, term }) => index === cell.index && term === cell.term);
  const key = line.id === 'reads' ? analysis.facts.reads.key : null;
  const spotlight = {
    ...kept,
    names: line.servers,
    links: [],
    ...(line.entries.length > 0 && { entries }),
    ...(key !== null && { key }),
  };
  return { ...viewModel, ui: { ...viewModel.ui, spotlight } };
}

function lineButton(
  line: AnalysisLine,
  isOpen: boolean,
  click: () => void,
  dispatch: Dispatch,
): TemplateResult {
  const point = () => dispatch({ type: 'linePointed', line: line.id });
  const leave = () => dispatch({ type: 'linePointed', line: null });
  // A tap leaves the focus on a line, which must not keep the highlights.
  const focus = ({ target }: Event) => (target as Element).matches(':focus-visible') && point();
  return html`<button type="button" class="analysis-line" data-line=${line.id} data-tone=${line.tone} ?data-quiet=${line.isQuiet} aria-expanded=${isOpen}
    @click=${click} @pointerenter=${point} @pointerleave=${leave} @focus=${focus} @blur=${leave}>
    <span class="analysis-text ${line.text.length > LONG ? 'long' : ''}"><span class="analysis-label">${line.label}</span> ${line.sentences.map(sentence)}</span>
  </button>`;
}

function sentence(parts: AnalysisLine['parts'], i: number, all: AnalysisLine['sentences']): TemplateResult {
  const space = i === 0 || all[i - 1]?.at(-1)?.text.endsWith('。') ? '' : ' ';
  return html`<span class="analysis-sentence">${space}${parts.map(({ text, isStrong }) => (isStrong ? html`<b>${text}</b>` : text))}</span>`;
}

/** Names the hidden lines and shows them, or hides them again. */
function toggle(hidden: readonly AnalysisLine[], { dispatch }: PageProps): TemplateResult {
  const isOpen = hidden.length === 0;
  const names = hidden.map(({ id, label }) => (id === 'reads' ? t('Reads') : label)).join(' · ');
  const label = isOpen
    ? t('Show less')
    : html`<span class="analysis-names">${t('More')}<span class="of-lines">: ${names}</span></span> <span class="visually-hidden">${t('Show the full analysis')}</span>`;
  return html`<button type="button" class="analysis-toggle" aria-expanded=${isOpen}
    @click=${() => dispatch({ type: 'analysisChosen', extent: isOpen ? 'auto' : 'all' })}>${label}${icons.down}</button>`;
}

function reasons(line: AnalysisLine, analysis: ShownAnalysis, props: PageProps): TemplateResult {
  const next = followUp(line, analysis, props);
  const follow = () => {
    for (const action of next?.actions ?? []) props.dispatch(action);
  };
  const [first = '', ...rest] = line.reasons;
  return html`<div class="analysis-reasons" role="group" aria-label=${t('Reasons')} tabindex="0">
      <p>${first} ${line.note}</p>${rest.map((reason) => html`<p>${reason}</p>`)}
    </div>
    <div class="analysis-links">
      ${next ? html`<button type="button" class="link analysis-next" @click=${follow}>${next.label}</button>` : nothing}
      <button type="button" class="link analysis-back" @click=${(event: Event) => closeLine(event, props.dispatch)}>${t('Hide the reasons')}</button>
    </div>`;
}

/** The tool that goes deeper into a line. */
function followUp(
  { id, tone, isQuiet, servers: [server] }: AnalysisLine,
  { facts }: ShownAnalysis,
  { viewModel, state }: PageProps,
): { label: string; actions: Action[] } | null {
  switch (id) {
    case 'cluster':
      if (isQuiet || tone === 'good' || state.home === '') return null;
      // The diagnosis explains the past, but this leader has only failed in the trial.
      if (facts.cluster.trial === 'Vetoes' && facts.cluster.leader !== null) return null;
      return { label: t('Why, and what helps'), actions: [{ type: 'overlayToggled', overlay: 'why' }] };
    case 'leader':
      return { label: t('Ask the logs'), actions: [slots.exits.askLogs] };
    case 'writes':
      return null;
    case 'reads': {
      const { key } = facts.reads;
      if (server === undefined || key === null) return null;
      return {
        label: t('Compare reads at #', nameOf(viewModel.ui, server)),
        actions: [{ type: 'stagePanelToggled', panel: 'reads' }, slots.exits.compareReads({ server, key })],
      };
    }
  }
}

/** A new element is not in the page until the rendering has ended. */
const takeFocus = (dispatch: Dispatch) => (section?: Element) => {
  if (!(section instanceof HTMLElement)) return;
  queueMicrotask(() => {
    section.focus();
    dispatch({ type: 'analysisFocused' });
  });
};

/** The focus returns to the line, because the reasons disappear. */
function closeLine(event: Event, dispatch: Dispatch): void {
  event.preventDefault();
  (event.target as Element).closest('.analysis')?.querySelector('button')?.focus();
  dispatch({ type: 'lineOpened', line: null });
}
