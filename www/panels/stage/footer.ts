// The footer of the stage: the way through the story on the left, and the five controls on the right.

import { html, nothing, type TemplateResult } from 'lit-html';
import { SPEEDS, speedLabel } from '../../scene/speed.ts';
import { backToQuestion } from '../../state/actions.ts';
import { isOwnRun, playsAnswer, showsControls, stagePanelOf } from '../../state/state.ts';
import {
  continueStory,
  hasEnded,
  isAtRest,
  nextStep,
  rewindStory,
  type StoryView,
} from '../../state/story.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { BACK_TO_QUESTION } from '../ask-buttons.ts';
import { breakLink } from '../break-link.ts';
import type { PageProps } from '../card.ts';
import { icons, lines } from '../icons.ts';
import { actionOf, type Item, isPossible, type MainAction, mainActions } from '../selection-actions.ts';
import { isWholePage, playButton, progressDots } from './parts.ts';
import { type TimeSpan, timeSlider } from './time-slider.ts';

/** The rule that *Now break it* switches off: servers may vote twice, so two of them lead in one term. */
const FIRST_BROKEN = 'one-vote';

/** The scenarios that go on in another one. */
const SEQUELS: Readonly<Record<string, readonly [name: string, label: string]>> = {
  'figure-8-overwritten': ['figure-8-committed', 'Now part (e)'],
  'figure-8': ['figure-8-e', 'Now part (e)'],
};

const FIRST_LESSON = '01-consensus';

const BACK = lines('m10 3.5-4.5 4.5 4.5 4.5');
const NEXT = lines('m6 3.5 4.5 4.5-4.5 4.5');
const ICONS: Readonly<Record<MainAction, TemplateResult>> = {
  write: lines('M8 3v10M3 8h10'),
  crash: lines('M9 1.5 3 9h4.2l-.7 5.5L13 6.8H8.6z'),
  restart: lines('M13 8a5 5 0 1 1-1.6-3.7M12 1.5v3H9'),
  split: lines('M9 1.5 6.5 5.5l3 3.5L7 14.5M1.5 8H4M12 8h2.5'),
  timeouts: lines('M8 3.5a5.5 5.5 0 1 0 .01 0M8 6v3l2 1.5M6.5 1.2h3'),
  reads: lines('M2.5 4h5M2.5 8h11M2.5 12h8'),
};

export function footer(props: PageProps): TemplateResult | typeof nothing {
  const { story } = props.viewModel;
  if (story === null) return nothing;
  const { frame } = props.viewModel;
  const isFreePlay =
    isWholePage(props.state) &&
    (frame.scenarioEndUs === null || hasEnded(frame) || isInvitation(props, story));
  const controls = storyControls(props, story, isFreePlay);
  return showsControls(props.state) ? footerWith(controls, props) : controls;
}

/** The five controls next to those of the story. */
export function footerWith(story: TemplateResult, { viewModel, state, dispatch }: PageProps): TemplateResult {
  const control = ([name, item]: [string, Item]) => {
    if (name === 'restart' && !isPossible(item)) return nothing;
    const action = actionOf(item);
    const press = ({ currentTarget }: Event) => {
      // *Restart* is about to go, and would take the focus with it.
      if (name === 'restart') ((currentTarget as Element).previousElementSibling as HTMLElement).focus();
      if (isPossible(item)) dispatch(action);
    };
    const isOpen = action.type === 'stagePanelToggled' ? stagePanelOf(state) === action.panel : nothing;
    return html`<button type="button" class="control ${item.kind ?? ''}" data-control=${name} aria-label=${item.label} title="${item.label} (${item.key})"
      aria-expanded=${isOpen} aria-disabled=${isPossible(item) ? nothing : 'true'} @click=${press}>${ICONS[name as MainAction]}${label(name, item)}</button>`;
  };
  return html`<div class="stage-footer">${story}
    <div class="main-controls" role="group" aria-label="Main controls">${Object.entries(mainActions(viewModel.frame)).map(control)}</div>
  </div>`;
}

/** A label with the parts for which a small page has no room. */
function label(name: string, { label: text, parts }: Item): TemplateResult {
  if (name === 'reads') return html`<span class="long">${text}</span><span class="short">Reads</span>`;
  const [verb, detail] = parts ?? [text];
  return html`<span>${verb}${detail ? html`<span class="detail"> ${detail}</span>` : nothing}</span>`;
}

/** A story has steps and *Continue*. Free play has a time slider and a speed. Both are one template, so the focus survives the end of a story. */
function storyControls(props: PageProps, story: StoryView, isFreePlay: boolean): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { frame, undoable } = viewModel;
  // The reader's own run has no last step, so it has no dots either.
  const isOwn = showsControls(state) && isOwnRun(undoable);
  const invites = isInvitation(props, story);
  const undo = () => dispatch({ type: 'undoRequested' });
  const pauseAt = (atUs: number) => dispatch({ type: 'stepChosen', atUs, playing: false });
  const restart = isOwn ? null : restartLink(props, story);
  const hasSpeed = isFreePlay || (restart === null && (state.scene.speed !== null || state.isEmbedded));
  return html`<div class="stage-controls" role="group" aria-label="Story">
    <button type="button" class=${isFreePlay ? 'tool' : 'button'} aria-label="Back" title="Back (←)" aria-disabled=${frame.atUs === 0} @click=${() => dispatch(rewindStory(state, story))}>${isFreePlay ? BACK : 'Back'}</button>
    ${mainButton(props, story, isFreePlay)}
    ${invites ? readMoreLink(props) : nothing}
    ${invites && !isFreePlay ? nothing : playButton(props)}
    ${isFreePlay || isOwn || invites ? nothing : progressDots(story, ({ atUs }) => pauseAt(atUs))}
    ${isOwn ? html`<button type="button" class="button undo" aria-label="Undo ${undoable}" title="Undo ${undoable} (Z)" @click=${undo}>${icons.undo}Undo</button>` : nothing}
    ${restart}${hasSpeed ? speedList(props) : nothing}
    ${isFreePlay ? timeSlider(spanOf(viewModel, story), pauseAt) : nothing}
  </div>`;
}

/** The story of a long run knows only its latest steps. Before them, the commands are marked. */
function spanOf({ frame, scenario, ui }: ViewModel, { steps, horizonUs }: StoryView): TimeSpan {
  const earlier = scenario.script.filter(({ atUs }) => atUs < (steps[0]?.atUs ?? 0));
  return {
    fromUs: 0,
    toUs: horizonUs,
    atUs: frame.atUs,
    motion: ui.motion,
    marksUs: [...earlier, ...steps].map(({ atUs }) => atUs),
  };
}

/** Whether the opening has come to its end, which invites the reader to crash the leader. */
const isInvitation = ({ state, viewModel }: PageProps, story: StoryView): boolean =>
  showsControls(state) && story.steps[story.at]?.kind === 'opening' && isAtRest(story, viewModel.frame);

/** An embed and the single file have no article, so they offer the first lesson. */
function readMoreLink({ state: { home }, dispatch }: PageProps): TemplateResult {
  if (home !== '') return html`<a class="button link" href=${home} title="How Raft works">Intro</a>`;
  const open = () => dispatch({ type: 'lessonCommanded', command: { type: 'open', name: FIRST_LESSON } });
  return html`<button type="button" class="button link" @click=${open}>Lesson 1</button>`;
}

/** *Continue*, or what follows the end of the story. */
function mainButton(props: PageProps, story: StoryView, isFreePlay: boolean) {
  const { viewModel, state, dispatch } = props;
  const button = (label: string, key: string, press: () => void, icon?: TemplateResult) =>
    html`<button type="button" class=${icon ? 'tool' : 'button primary'} aria-label=${label} title=${key ? `${label} (${key})` : nothing} @click=${press}>${icon ?? label}</button>`;
  if (isInvitation(props, story))
    return button('Crash the leader', 'C', () => dispatch(actionOf(mainActions(viewModel.frame).crash)));
  if (isFreePlay && !hasEnded(viewModel.frame))
    return button('Next step', '→', () => dispatch(nextStep(state, story)), NEXT);
  if (!hasEnded(viewModel.frame)) return button('Continue', '→', () => dispatch(continueStory(state, story)));
  if (playsAnswer(state)) return button(BACK_TO_QUESTION, '', () => dispatch(backToQuestion(state)));
  if (state.preset === null)
    return button('Play again', '', () => dispatch({ type: 'stepChosen', atUs: 0, playing: true }));
  const sequel = SEQUELS[state.preset];
  if (!sequel && state.home !== '')
    return breakLink(state, 'Now break it', { rule: FIRST_BROKEN, look: 'button primary' });
  const [name, label] = sequel ?? [`broken/${FIRST_BROKEN}`, 'Now break it'];
  return button(label, '', () => {
    dispatch({ type: 'presetChosen', name });
    dispatch({ type: 'sceneChanged', changes: { playing: !state.prefersStill } });
  });
}

/** The way back to the start, where the story has ended. */
function restartLink(
  { viewModel, state, dispatch }: PageProps,
  { at, steps }: StoryView,
): TemplateResult | null {
  const isAtLastStep = !state.scene.playing && (at === steps.length - 1 || viewModel.violation !== null);
  if (!showsControls(state) || viewModel.frame.atUs === 0 || !(isAtLastStep || hasEnded(viewModel.frame)))
    return null;
  const restart = () => dispatch({ type: 'stepChosen', atUs: 0, playing: !state.prefersStill });
  return html`<button type="button" class="tool restart" aria-label="From the start" title="From the start" @click=${restart}>${icons.again}</button>`;
}

/** The speed: chosen by the stage, or by the reader. During a story on the playground's own page, it appears once a key or a link has set it. */
function speedList({ state, dispatch }: PageProps): TemplateResult {
  const choose = (event: Event) => {
    const { value } = event.target as HTMLSelectElement;
    dispatch({ type: 'speedChanged', speed: value === '' ? null : Number(value) });
  };
  return html`<select class="speed-list stage-speed" aria-label="Speed" title="Speed (+ and −): simulated time over real time" @change=${choose}>
    <option value="" .selected=${state.scene.speed === null}>${state.layout === 'wide' || state.isEmbedded ? 'Auto speed' : 'Auto'}</option>
    ${SPEEDS.map((_, at) => html`<option value=${at} .selected=${at === state.scene.speed}>${speedLabel(at)}</option>`)}
  </select>`;
}
