// The stage: one large cluster, one sentence, and a way forward. It tells the story of a run, one step at a time.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Dispatch } from '../../state/actions.ts';
import { paceAt } from '../../state/pace.ts';
import { SPEEDS, type State, speedLabel } from '../../state/state.ts';
import { continueStory, rewindStory, type StoryView } from '../../state/story.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { breakLink } from '../break-link.ts';
import type { PageProps } from '../card.ts';
import { helpLink } from '../help-link.ts';
import { undoButton } from '../shared-tools.ts';
import { scenarioTitle, titleRow } from '../title-row.ts';
import { article } from './article.ts';
import { isRoomy, isWholePage, playButton, progressDots, refusalText, stagePage } from './parts.ts';
import { stagePicture } from './picture.ts';
import { sentenceOf, stageText } from './sentence.ts';
import { STORY_SHAPES } from './shapes.ts';
import { systemPicker } from './system.ts';

/** The rule that *Now break it* switches off: servers may vote twice, so two of them lead in one term. */
const FIRST_BROKEN = 'one-vote';

export function stage(viewModel: ViewModel, state: State, dispatch: Dispatch): TemplateResult {
  const props = { viewModel, state, dispatch };
  if (state.chrome === 'play') return article(props);
  return stagePage(props, {
    look: isWholePage(state) ? 'story' : '',
    bar: state.chrome === 'all' ? bar(props) : nothing,
    main: html`${picture(props)}${sentence(props)}${state.chrome === 'none' ? nothing : controls(props)}`,
  });
}

function bar(props: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const undo = viewModel.undoable === null ? nothing : undoButton(viewModel, dispatch);
  return titleRow(
    props,
    scenarioTitle(props),
    html`<span class="spring"></span>${isRoomy(state) ? systemPicker(props) : nothing}${undo}`,
  );
}

function picture(props: PageProps): TemplateResult {
  if (!isWholePage(props.state)) return stagePicture(props);
  // The bar of a phone has no room for the list of systems.
  return stagePicture(props, {
    shapes: STORY_SHAPES,
    forServers: isRoomy(props.state) ? nothing : systemPicker(props),
  });
}

function sentence(props: PageProps): TemplateResult {
  const { viewModel, state, dispatch } = props;
  if (state.refusal !== null) return refusalText(props);
  const said = sentenceOf(viewModel);
  return stageText(said, said.isBad ? nothing : helpLink(viewModel.frame, state, dispatch));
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
        : breakLink(state, 'Now break it ▸', { rule: FIRST_BROKEN, look: 'button primary' })
    : html`<button type="button" class="button primary" title="Continue (→)" @click=${() => dispatch(continueStory(state, story))}>Continue ▸</button>`;
  return html`<div class="stage-controls" role="group" aria-label="Story">
    <button type="button" class="button" title="Back (←)" aria-disabled=${frame.atUs === 0} @click=${() => dispatch(rewindStory(state, story))}>◂ Back</button>
    ${main}
    ${playButton({ viewModel, state, dispatch })}
    ${progressDots(story, ({ atUs }) => dispatch({ type: 'stepChosen', atUs, playing: false }))}
    ${extras({ viewModel, state, dispatch }, story)}
  </div>`;
}

/** What follows the dots: the way back to the start where the story has ended, otherwise the speed. A phone has no lists here. */
function extras(props: PageProps, story: StoryView): TemplateResult | typeof nothing {
  const { viewModel, state, dispatch } = props;
  const { atUs } = viewModel.frame;
  if (!isWholePage(state))
    return html`${!isRoomy(state) && state.chrome === 'all' ? systemPicker(props) : nothing}${speed(state, story, atUs, dispatch)}`;
  const isLastStep = story.at === story.steps.length - 1;
  const restart = () => dispatch({ type: 'stepChosen', atUs: 0, playing: !state.prefersStill });
  if (!state.playing && atUs > 0 && (isLastStep || viewModel.violation !== null))
    return html`<span class="stage-restart"><button type="button" class="link" @click=${restart}>From the start</button></span>`;
  return isRoomy(state) ? speed(state, story, atUs, dispatch) : nothing;
}

/** The speed: chosen by the stage, or by the reader. */
function speed(state: State, { pace }: StoryView, atUs: number, dispatch: Dispatch): TemplateResult {
  const { speed: simulated, isRepetition } = paceAt(pace, atUs);
  const current = simulated < 1 ? `1/${roundNicely(1 / simulated)}×` : `${Math.round(simulated)}×`;
  const choose = (event: Event) => {
    const { value } = event.target as HTMLSelectElement;
    dispatch({ type: 'speedChanged', speed: value === '' ? null : Number(value) });
  };
  const why = isRepetition ? 'fast-forward' : 'slow motion';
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
