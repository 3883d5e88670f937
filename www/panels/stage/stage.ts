// The stage: one large cluster, one sentence, and a way forward. It tells the story of a run, one step at a time.

import { html, nothing, type TemplateResult } from 'lit-html';
import { summary } from '../../explain/summary.ts';
import type { Dispatch } from '../../state/actions.ts';
import { paceAt } from '../../state/pace.ts';
import { SPEEDS, type State, speedLabel } from '../../state/state.ts';
import { continueStory, isLatest, rewindStory, type StoryView } from '../../state/story.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { breakLink } from '../break-link.ts';
import type { PageProps } from '../card.ts';
import { helpLink } from '../help-link.ts';
import { ownLink } from '../own-link.ts';
import { scenarioPicker, undoButton } from '../shared-tools.ts';
import { isRoomy, playButton, progressDots, refusalText, stageBar, stagePage } from './parts.ts';
import { stagePicture } from './picture.ts';
import { systemPicker } from './system.ts';

/** The rule that *Now break it* switches off: servers may vote twice, so two of them lead in one term. */
const FIRST_BROKEN = 'one-vote';
/** From this width on, the toolbar has room for every link. */
const SPACIOUS = 1100;

export function stage(viewModel: ViewModel, state: State, dispatch: Dispatch): TemplateResult {
  const props = { viewModel, state, dispatch };
  return stagePage(props, {
    bar: state.chrome === 'all' ? bar(props) : nothing,
    main: html`${stagePicture(props)}${sentence(props)}${state.chrome === 'none' ? nothing : controls(props)}`,
  });
}

function bar(props: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const subject = html`${scenarioPicker(state, viewModel.frame.title, dispatch)}
    ${isRoomy(state) ? systemPicker(props) : nothing}`;
  const links = html`${viewModel.undoable === null ? nothing : undoButton(viewModel, dispatch)}
    ${isRoomy(state) ? breakLink(state, viewModel, 'Break Raft', { look: 'button quiet' }) : nothing}
    ${state.page.width < SPACIOUS ? nothing : ownLink(state, 'Write Raft', 'button quiet')}
    ${state.home === '' || state.page.width < SPACIOUS ? nothing : html`<a class="button quiet" href="?experiments" title="Ask a question about Raft and run thousands of simulations to answer it">Experiments</a>`}
    <button type="button" class="button quiet" @click=${() => dispatch({ type: 'lessonsToggled' })}>Lessons</button>
    <button type="button" class="button quiet" aria-haspopup="dialog" @click=${() => dispatch({ type: 'overlayToggled', overlay: 'share' })}>Share</button>`;
  return stageBar(props, subject, links);
}

/** What happens at the playhead. A refusal or a new violation comes first. */
function sentence({ viewModel, state, dispatch }: PageProps): TemplateResult {
  const { story, violation, frame } = viewModel;
  const step = story?.steps[story.at];
  if (state.refusal !== null) return refusalText({ viewModel, state, dispatch });
  const isCaption = step?.kind === 'caption';
  if (violation !== null && (story === null || isLatest(violation.seq, story)))
    return html`<p class="stage-text bad">${violation.text} ${isCaption ? html`<span class="aside">${step.text}</span>` : nothing}</p>`;
  // A caption can have a condition, which may not hold here.
  if (isCaption && frame.said === step.text && frame.saidHolds === false)
    return html`<p class="stage-text">${summary(frame)}${helpLink(frame, state, dispatch)}</p>`;
  return html`<p class="stage-text">${step?.text} ${step?.aside ? html`<span class="aside">${step.aside}</span>` : nothing}${helpLink(frame, state, dispatch)}</p>`;
}

function controls({ viewModel, state, dispatch }: PageProps): TemplateResult {
  const { story, frame } = viewModel;
  if (story === null) return html``;
  const isOver = frame.ended && frame.live;
  const breakIt = () => {
    dispatch({ type: 'presetChosen', name: `broken/${FIRST_BROKEN}` });
    if (!state.playing && !state.prefersStill) dispatch({ type: 'playToggled' });
  };
  const main = isOver
    ? state.preset === null
      ? html`<button type="button" class="button primary" title="Space" @click=${() => dispatch({ type: 'playToggled' })}>Play again</button>`
      : state.home === ''
        ? html`<button type="button" class="button primary" @click=${breakIt}>Now break it ▸</button>`
        : breakLink(state, viewModel, 'Now break it ▸', { rule: FIRST_BROKEN, look: 'button primary' })
    : html`<button type="button" class="button primary" title="Continue (→)" @click=${() => dispatch(continueStory(state, story))}>Continue ▸</button>`;
  return html`<div class="stage-controls" role="group" aria-label="Story">
    <button type="button" class="button" title="Back (←)" aria-disabled=${frame.atUs === 0} @click=${() => dispatch(rewindStory(state, story))}>◂ Back</button>
    ${main}
    ${playButton({ viewModel, state, dispatch })}
    ${progressDots(story, ({ atUs }) => dispatch({ type: 'stepChosen', atUs, playing: false }))}
    ${!isRoomy(state) && state.chrome === 'all' ? systemPicker({ viewModel, state, dispatch }) : nothing}
    ${speed(state, story, frame.atUs, dispatch)}
  </div>`;
}

/** The speed: chosen by the stage, or by the reader. */
function speed(state: State, { pace }: StoryView, atUs: number, dispatch: Dispatch): TemplateResult {
  const { speed: simulated, isRepetition } = paceAt(pace, atUs);
  const current = simulated < 1 ? `1/${roundNicely(1 / simulated)}×` : `${Math.round(simulated)}×`;
  const choose = (event: Event) => {
    const { value } = event.target as HTMLSelectElement;
    dispatch({ type: 'speedChanged', speed: value === '' ? null : Number(value) });
  };
  const why = isRepetition ? 'fast-forward, nothing new' : 'slowed down for the messages';
  return html`<label class="stage-speed"><span class="soft">${state.hasOwnSpeed ? '' : `${current} · ${why}`}</span>
    <select class="speed-list" aria-label="Speed" title="Speed (+ and −): simulated time over real time" @change=${choose}>
      <option value="" .selected=${!state.hasOwnSpeed}>Auto</option>
      ${SPEEDS.map((_, at) => html`<option value=${at} .selected=${state.hasOwnSpeed && at === state.speed}>${speedLabel(at)}</option>`)}
    </select></label>`;
}

/** Rounds to one digit, so that the label does not flicker. */
function roundNicely(n: number): number {
  const unit = 10 ** Math.floor(Math.log10(Math.max(1, n)));
  return Math.round(n / unit) * unit;
}
