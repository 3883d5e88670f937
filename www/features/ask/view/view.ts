// The view *Ask the logs*: a table of terms or its story, one sentence, and the buttons that play what it says.

import { renamed } from '../../../stage/panels/renamed.ts';
import { tableNames } from '../log-table/names.ts';
import '../../../stage/style/bar-sheet.ts';
import { html, nothing, type TemplateResult } from 'lit-html';
import { ref } from 'lit-html/directives/ref.js';
import { diagramArea } from '../../../diagrams/area.ts';
import { classes } from '../../../diagrams/selectable.ts';
import type { Reign } from '../../../generated/outlook.ts';
import { problemButtons } from '../../../stage/panels/notice.ts';
import { openDialog } from '../../../stage/panels/on-demand.ts';
import { shareButton } from '../../../stage/panels/share-button.ts';
import { choiceButton } from '../../../stage/panels/stage/choice.ts';
import { screenOf } from '../../../stage/scene/screen.ts';
import { isLow } from '../../../stage/state/page-shape.ts';
import { noticeOf } from '../../../stage/state/problems.ts';
import { askSheet } from '../../../stage/style/sheets.ts';
import { hidesRows } from '../log-table/layout.ts';
import { logTable, tableLayout } from '../log-table/table.ts';
import type { Answered, AskCommand } from '../state/asking.ts';
import { isOutdated } from '../state/exercise.ts';
import type { AskPageProps } from '../state/state.ts';
import { tableOf } from '../state/table.ts';
import { type AskWords, askWords, type Offer } from '../state/words.ts';
import askStyle from './ask.css?inline';
import { textField, tools } from './editing.ts';
import tableStyle from './log-table.css?inline';
import type { AskProps } from './props.ts';
import { storyCards } from './story.ts';

/** On a phone that is lower than this, the words give way to the table. */
const SHORT = 660;

askSheet.replaceSync(tableStyle + askStyle);

export function askView(page: AskPageProps, answered: Answered): TemplateResult {
  const { state, dispatch } = page;
  const props: AskProps = {
    ...page,
    answered,
    command: (command) => dispatch({ type: 'askCommanded', command }),
  };
  const words: AskWords =
    state.problem === null
      ? askWords(answered)
      : { ...askWords(answered), text: noticeOf(state.problem), aside: '', tone: 'bad' };
  const named = <Part>(part: Part) => renamed(part, tableNames(answered.asked));
  return html`<div class=${classes('page ask', isLow(state.page) && 'low', state.page.height < SHORT && 'short', answered.field && 'typing')}>
    ${screenOf(state).bars === 'all' ? head(props) : nothing}
    <div class="ask-main" role=${state.isEmbedded ? 'group' : 'main'} aria-label="Ask the logs" tabindex="-1" ${ref(state.isPinned ? undefined : takeFocus)}>
      <div class="ask-picture">${textField(props)}${picture(props)}</div>
      ${storyOf(answered) ? nothing : html`<div class="ask-tools">${named(tools(props))}</div>`}
      <p class=${classes('ask-text', words.tone)} role="status"><span>${named(words.text)}</span> <span class="aside">${state.problem?.type === 'runDiffers' ? problemButtons(state.problem, dispatch) : named(words.aside)}</span></p>
      ${screenOf(state).bars !== 'none' ? named(footer(props, words)) : nothing}
    </div>
    ${openDialog(props)}
  </div>`;
}

/** The button that opened the view is gone, and would leave the focus nowhere. */
const takeFocus = (main?: Element): void =>
  queueMicrotask(() => (main as HTMLElement | undefined)?.focus({ preventScroll: true }));

function head(props: AskProps): TemplateResult {
  const { state } = props;
  return html`<div class="ask-head" role=${state.isEmbedded ? nothing : 'region'} aria-label=${state.isEmbedded ? nothing : 'Tools'}>
    ${state.isEmbedded ? html`<b class="ask-title">Ask the logs</b>` : html`<h1 class="ask-title">Ask the logs</h1>`}
    ${state.isPinned ? nothing : sources(props)}
    ${state.isPinned ? nothing : shareButton(props)}
  </div>`;
}

function sources({ answered: { source, field, puzzle }, command, state }: AskProps): TemplateResult {
  const isNarrow = state.page.width < 440;
  const choice = (label: string, isChosen: boolean, chosen: AskCommand) =>
    choiceButton(label, isChosen, () => command(chosen));
  const is = (one: Answered['source']) => field === null && source === one;
  return html`<div class="ask-sources" role="group" aria-label="Which logs">
    ${choice('Your run', is('run'), { type: 'runChosen' })}
    ${choice(isNarrow ? 'Fig. 7' : 'Figure 7', is('figure-7'), { type: 'figureChosen', figure: 'figure-7' })}
    ${choice(isNarrow ? 'Fig. 8' : 'Figure 8', is('figure-8'), { type: 'figureChosen', figure: 'figure-8' })}
    ${choice(isNarrow ? 'Puzzle' : 'A puzzle', is('puzzle'), { type: 'puzzleChosen', puzzle })}
    ${choice(isNarrow ? 'Paste…' : 'Type or paste…', field !== null, { type: 'fieldToggled' })}
  </div>`;
}

/** The story to show in place of the table. */
const storyOf = ({ showsStory, origin }: Answered): Reign[] | null =>
  showsStory && origin?.type === 'Story' && origin.reigns.length > 0 ? origin.reigns : null;

function picture(props: AskProps): TemplateResult {
  const { answered, viewModel, command } = props;
  const [area, reigns] = [viewModel.ui.size.logs, storyOf(answered)];
  const table = tableOf(answered);
  const rows = table.asked.logs.length;
  // Phones show no scrollbar.
  const isCutOff = !reigns && area.height > 0 && hidesRows(tableLayout(table, area), rows, area);
  const draw = () =>
    reigns
      ? renamed(storyCards(reigns, area, props), tableNames(table.asked))
      : logTable(table, area, command);
  return html`<div class="ask-table" ?inert=${isOutdated(answered)}>${diagramArea('logs', viewModel.ui, draw)}
    ${isCutOff ? html`<p class="ask-more">↓ Scroll to see all ${rows} logs</p>` : nothing}</div>`;
}

function footer({ state, dispatch, command }: AskProps, { main, others }: AskWords): TemplateResult {
  const press = (event: Event, offer: Offer) => {
    const view = (event.currentTarget as Element).closest<HTMLElement>('.ask-main');
    // The next sentence may have no such button.
    if (offer !== main) view?.focus({ preventScroll: true });
    command(offer.command);
  };
  const button = (offer: Offer) =>
    html`<button type="button" class=${classes('button', offer === main && 'primary', offer.command.type === 'told' && 'bare')} @click=${(event: Event) => press(event, offer)}>${offer.label}</button>`;
  const close = () => dispatch({ type: 'modeLeft' });
  const [quiet, loud] = [others.filter(isTelling), others.filter((offer) => !isTelling(offer))];
  return html`<div class="ask-footer">
    <div class="ask-first">${state.isPinned ? nothing : html`<button type="button" class="button bare" title="Close (Q)" @click=${close}>Close</button>`}
      ${main ? button(main) : nothing}${quiet.map(button)}</div>
    <div class=${classes('ask-others', quiet.length > 0 && 'guesses')}>${loud.map(button)}</div>
  </div>`;
}

const isTelling = ({ command }: Offer): boolean => command.type === 'told';
