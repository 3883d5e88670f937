// A puzzle or a challenge on the stage: below the picture, the task and its buttons replace the sentence. The list of moves, the timeline and
// the drawer wait behind two buttons of the title row.

import '../../style/later-sheets.ts';
import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../../base/translations/t.ts';
import { isFlowOpen, offersFlow } from '../../state/flow.ts';
import { taskPageSheet } from '../../style/sheets.ts';
import styles from '../../style/task-page.css?inline';
import { bottomBar } from '../bottom-bar.ts';
import type { PageProps } from '../card.ts';
import { drawerButton } from '../drawer/opener.ts';
import { icons } from '../icons.ts';
import { PARTS } from '../on-demand.ts';
import { playback } from '../playback.ts';
import { type DrawSentence, taskViews } from '../slots.ts';
import { plainTitleRow, runTitle } from '../title-row.ts';
import { footer, stepButtons } from './footer.ts';
import type { StageParts } from './parts.ts';
import { endingOf, liveRegion } from './sentence.ts';

taskPageSheet.replaceSync(styles);

/** What a task puts around the stage's picture. */
export function taskParts(props: PageProps, sentence: DrawSentence): Omit<StageParts, 'picture'> {
  const { viewModel, state } = props;
  const isListOpen = isFlowOpen(viewModel, state);
  const task = state.drawTask?.(viewModel, sentence()) ?? taskViews(state)?.card(props, sentence);
  // In a challenge time runs, and any command is allowed.
  let controls = state.drawTask ? footer(props) : nothing;
  if (!state.drawTask && isListOpen) controls = timeControls(props);
  const openers = html`${taskViews(state)?.links(props)}${listButton(props, isListOpen)}${drawerButton(props)}`;
  return {
    look: 'story task',
    bar: html`${plainTitleRow(props, runTitle(props), html`${PARTS.tools.request()?.rowTools(props, openers)}`)}${liveRegion(endingOf(props))}`,
    first: html`<div class="guided-below">${task}</div>${controls}`,
  };
}

function listButton({ viewModel, state, dispatch }: PageProps, isOpen: boolean): unknown {
  if (!offersFlow(viewModel, state)) return nothing;
  return html`<button type="button" class="opens-drawer" title=${t('The moves, their messages and the timeline')} aria-expanded=${isOpen}
    @click=${() => dispatch({ type: 'flowToggled', isOpen: !isOpen })}>${t('Moves')}${icons.down}</button>`;
}

function timeControls(props: PageProps): TemplateResult | typeof nothing {
  const { narration } = props.viewModel;
  if (narration === null) return nothing;
  const buttons = playback(stepButtons(props, narration));
  return bottomBar(props, { playback: buttons, controls: nothing, hasTimeline: true });
}
