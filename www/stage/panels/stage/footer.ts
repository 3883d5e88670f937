// What the stage puts into the playback controls and the bottom bar: the way through a story, or the tools of free play.

import { html, nothing, type TemplateResult } from 'lit-html';
import { isMoveByMove, startUsOf } from '../../../base/engine/scenario.ts';
import { t, tParts } from '../../../base/translations/t.ts';
import { captionText, type Styled } from '../../../diagrams/appearance.ts';
import type { Frame } from '../../../generated/engine.ts';
import { disabledRules } from '../../../run/explain/disabled-rules.ts';
import { FRESH_RUN } from '../../../run/scenario/fresh-run.ts';
import { SEQUELS } from '../../../run/scenario/sequels.ts';
import { LEARN_URL } from '../../../run/scenario/topics.ts';
import { isPresenting, screenOf, stepsByEvent } from '../../scene/screen.ts';
import {
  continueNarration,
  hasEnded,
  isAtRest,
  isStop,
  type NarrationView,
  nextStep,
  rewindNarration,
} from '../../state/narration.ts';
import { hasUndone, showsOnlyOpening } from '../../state/opening.ts';
import { fitsStartOver } from '../../state/page-shape.ts';
import { runsOn } from '../../state/running.ts';
import { slots } from '../../state/slots.ts';
import { startOverHint } from '../../state/start-over.ts';
import type { State } from '../../state/state.ts';
import { isOwnRun, playsAnswer, stagePanelOf } from '../../state/state.ts';
import { BACK_TO_QUESTION } from '../ask-buttons.ts';
import { bottomBar, mainControls, moreButton } from '../bottom-bar.ts';
import { breakLink } from '../break-link.ts';
import type { PageProps } from '../card.ts';
import { icons } from '../icons.ts';
import { PARTS, withPart } from '../on-demand.ts';
import { playOf } from '../play-button.ts';
import { eventSteps, type Playback, playback, type StepButton, speedList } from '../playback.ts';
import { viewSlots } from '../slots.ts';
import { canRedo, undoButton } from '../undo-button.ts';
import { progressDots } from './parts.ts';

/** The rule that *Now break it* switches off: servers may vote twice, so two of them lead in one term. */
const FIRST_BROKEN = 'one-vote';

const FIRST_LESSON = '01-consensus';

export function footer(props: PageProps): TemplateResult | typeof nothing {
  const { viewModel, state } = props;
  const { narration, frame } = viewModel;
  if (narration === null) return nothing;
  const invites = isInvitation(props, narration);
  const { isFull, hasMainControls } = screenOf(state);
  const waits = offersMoves(props);
  const isFreePlay =
    waits ||
    isPresenting(state) ||
    stepsByEvent(state) ||
    (isFull &&
      !showsOnlyOpening(viewModel, state) &&
      (frame.scenarioEndUs === null || hasEnded(frame) || hasSeenOpening(props, narration)));
  const controls = narrationControls(props, narration, isFreePlay);
  if (!hasBottomBar(state)) return controls;
  // The opening adds one idea at a time.
  const hasTimeline = stepsByEvent(state) || (isFull && (isFreePlay || !isOpening(narration)));
  return bottomBar(props, {
    playback: controls,
    controls: waits
      ? withPart(PARTS.moveBar, ({ moveBar }) => moveBar(props, moreButton(props, 'story-button')))
      : !hasMainControls
        ? nothing
        : mainControls(props, invites && stagePanelOf(state) === null ? 'crash' : undefined),
    hasTimeline,
  });
}

/** A small embedded stage has only the buttons of its story. */
export const hasBottomBar = (state: State): boolean => screenOf(state).hasMainControls || stepsByEvent(state);

/** Whether the bottom bar is that of *Move by move*. */
export const offersMoves = ({ viewModel, state }: PageProps): boolean =>
  isMoveByMove(viewModel.scenario) && screenOf(state).hasMainControls;

/** A story has *Continue* and its steps. Free play has a small button instead, *Undo* and a speed. */
function narrationControls(props: PageProps, narration: NarrationView, isFreePlay: boolean): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { frame, undoable } = viewModel;
  // The reader's own run has no last step, so it has no dots either.
  const isOwn = screenOf(state).hasMainControls && isOwnRun(undoable);
  const invites = isInvitation(props, narration);
  // In a talk, the buttons are the same at each stop.
  const goesOn =
    offersMoves(props) ||
    stepsByEvent(state) ||
    isPresenting(state) ||
    (isFreePlay && (invites || !hasEnded(frame)));
  const pauseAt = (atUs: number) => dispatch({ type: 'stepChosen', atUs, playing: false });
  const startUs = startUsOf(viewModel.scenario);
  const restart =
    isOwn || goesOn || showsOnlyOpening(viewModel, state) ? nothing : restartButton(props, narration);
  // Choosing a case drops the reader's commands.
  const offersCases = screenOf(state).hasMainControls && Boolean(viewModel.scenario.cases);
  const hasUndo = isOwn || goesOn || canRedo(state) || ((isFreePlay || offersCases) && undoable !== null);
  const isSkippable = showsOnlyOpening(viewModel, state) || !isAtRest(narration, frame);
  const isAfterOpening = screenOf(state).isFull && !showsOnlyOpening(viewModel, state);
  const hasSpeed =
    isFreePlay || isAfterOpening || (restart === nothing && (state.scene.speed !== null || state.isEmbedded));
  return playback({
    ...stepButtons(props, narration),
    ...(!goesOn && { forward: mainButton(props, narration) }),
    ...(stepsByEvent(state) && eventSteps(props)),
    undo:
      hasUndo && (screenOf(state).bars === 'all' || screenOf(state).hasMainControls)
        ? html`${undoButton(props)}${isOwn || goesOn ? startOverButton(props) : nothing}`
        : nothing,
    speed: hasSpeed && (!offersMoves(props) || stepsByEvent(state)) ? speedList(props) : nothing,
    rest: html`${isFreePlay || isOwn || invites ? nothing : progressDots(stopsOf(atStops(narration, frame), startUs, viewModel.ui), ({ atUs }) => pauseAt(atUs))}
      ${restart}${isOpening(narration) && !isFreePlay && isSkippable ? skipButton(props) : nothing}`,
  });
}

/** *Play*, and the buttons that go from stop to stop. */
export function stepButtons(props: PageProps, narration: NarrationView): Playback & { forward: StepButton } {
  const { viewModel, state, dispatch } = props;
  const { atUs } = viewModel.frame;
  return {
    name: t('Story|controls'),
    play: playOf(props),
    back: {
      label: t('Back'),
      key: '←',
      press: () => dispatch(narration.route?.toStop(-1) ?? rewindNarration(state, narration)),
      // A talk can announce its first move at the start.
      isDisabled: (atUs === 0 || atUs === startUsOf(viewModel.scenario)) && state.talk.announcedUs === null,
    },
    forward: {
      label: t('Next step'),
      key: '→',
      press: () => dispatch(narration.route?.toStop(1) ?? nextStep(state, narration)),
    },
  };
}

function startOverButton({ state, dispatch }: PageProps): TemplateResult | typeof nothing {
  const hasRoom = fitsStartOver(state.page);
  if (!screenOf(state).isFull || playsAnswer(state) || !hasRoom) return nothing;
  return html`<button type="button" class="tool start-over" title=${t(startOverHint(state))}
    @click=${() => dispatch({ type: 'runEdited', edit: { type: 'startOver' } })}>${t('Start over')}</button>`;
}

/** On the playground's own stage, the dots are the stops of the arrow keys. */
function atStops(narration: NarrationView, frame: Frame): NarrationView {
  const steps = narration.route?.all();
  return steps
    ? { ...narration, steps, at: steps.findLastIndex(({ atUs }) => atUs <= frame.atUs) }
    : narration;
}

/** The part of the story that gets dots. */
function stopsOf(narration: NarrationView, startUs: number, ui: Styled): NarrationView {
  const stops = (steps: NarrationView['steps']) =>
    steps.filter((step) => isStop(step) && step.atUs >= startUs);
  return {
    ...narration,
    steps: stops(narration.steps).map((step) => ({
      ...step,
      text: captionText(ui, { text: step.text, phrases: step.phrases }),
    })),
    at: Math.max(0, stops(narration.steps.slice(0, narration.at + 1)).length - 1),
  };
}

const isOpening = ({ steps, at }: NarrationView): boolean => steps[at]?.kind === 'opening';

/** Whether the user has reached the opening's last step, or has given a command and undone it. The controls then stay when they go back. */
const hasSeenOpening = ({ state, viewModel }: PageProps, narration: NarrationView): boolean =>
  screenOf(state).hasMainControls &&
  isOpening(narration) &&
  (viewModel.reachedUs >= (narration.steps.at(-1)?.atUs ?? 0) || hasUndone(state));

function skipButton({ viewModel: { frame }, state, dispatch }: PageProps): TemplateResult {
  const skip = ({ currentTarget }: Event) => {
    // The button is about to go, and would take the focus with it.
    (currentTarget as Element).parentElement?.querySelector('button')?.focus();
    dispatch({
      type: 'stepChosen',
      atUs: frame.scenarioEndUs ?? 0,
      playing: state.scene.playing && runsOn(state),
    });
  };
  return html`<button type="button" class="tool" data-control="skip" title=${t('Skip the introduction')} @click=${skip}>${t('Skip')}</button>`;
}

/** Whether the opening is over, and the stage invites the reader to crash the leader. */
function isInvitation({ state, viewModel }: PageProps, narration: NarrationView): boolean {
  if (
    isMoveByMove(viewModel.scenario) ||
    !screenOf(state).hasMainControls ||
    stepsByEvent(state) ||
    !isAtRest(narration, viewModel.frame)
  )
    return false;
  return viewModel.text === FRESH_RUN || (isOpening(narration) && !showsOnlyOpening(viewModel, state));
}

/** What follows that invitation. `null` at other times. */
export function lessonsOffer(props: PageProps): TemplateResult | null {
  const {
    viewModel: { narration },
    state,
    dispatch,
  } = props;
  if (narration === null || !isInvitation(props, narration) || stagePanelOf(state) !== null) return null;
  const open = () => {
    for (const action of slots.exits.openLesson(FIRST_LESSON)) dispatch(action);
  };
  const place = viewSlots.nextChapter?.(state);
  const label = place ? t('continue with “#”', t(place.title)) : t('learn Raft in one evening');
  const offer =
    state.home === ''
      ? html`<button type="button" class="link" @click=${open}>${t('start the lessons')}</button>`
      : html`<a class="link" href=${place?.url ?? LEARN_URL}>${label}</a>`;
  return html` ${tParts('Crash the leader, or #.', offer)}`;
}

/** *Continue*, or what follows the end of the story. */
function mainButton({ viewModel, state, dispatch }: PageProps, narration: NarrationView) {
  const button = (label: string, press: () => void): StepButton => ({ label, press, isMain: true });
  if (!hasEnded(viewModel.frame)) {
    const { route } = narration;
    const goOn = () => (state.prefersStill && route?.toStop(1)) || continueNarration(state, narration);
    return { ...button(t('Continue'), () => dispatch(goOn())), ...(!route && { key: '→' }) };
  }
  if (playsAnswer(state))
    return button(t(BACK_TO_QUESTION), () => dispatch(slots.exits.backToQuestion(state)));
  const [broken] = disabledRules(viewModel.scenario);
  if (broken && state.preset !== null && state.home !== '')
    return breakLink(state, t('Try another rule'), { rule: broken.name, look: 'button primary' });
  if (broken || state.preset === null)
    return button(t('Play again'), () =>
      dispatch({ type: 'stepChosen', atUs: startUsOf(viewModel.scenario), playing: true }),
    );
  const sequel = SEQUELS[state.preset];
  if (!sequel && state.home !== '')
    return breakLink(state, t('Now break it'), { rule: FIRST_BROKEN, look: 'button primary' });
  const [name, label] = sequel ?? [`broken/${FIRST_BROKEN}`, 'Now break it'];
  return button(t(label), () => {
    dispatch({ type: 'presetChosen', name });
    dispatch({ type: 'sceneChanged', changes: { playing: !state.prefersStill } });
  });
}

/** The way back to the start, where the story has ended. */
function restartButton(
  { viewModel, state, dispatch }: PageProps,
  { at, steps }: NarrationView,
): TemplateResult | typeof nothing {
  const isAtLastStep = !state.scene.playing && (at === steps.length - 1 || viewModel.violation !== null);
  if (
    !screenOf(state).hasMainControls ||
    viewModel.frame.atUs === 0 ||
    !(isAtLastStep || hasEnded(viewModel.frame))
  )
    return nothing;
  const restart = () =>
    dispatch({ type: 'stepChosen', atUs: startUsOf(viewModel.scenario), playing: !state.prefersStill });
  return html`<button type="button" class="tool restart" aria-label=${t('From the start')} title=${t('From the start')} @click=${restart}>${icons.again}</button>`;
}
