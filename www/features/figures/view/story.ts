// A story in an element: its header, and below it all panels or the player.

import { html, nothing, type TemplateResult } from 'lit-html';
import { Lazy } from '../../../base/engine/lazy.ts';
import { labelOf } from '../../../diagrams/appearance.ts';
import { classes } from '../../../diagrams/selectable.ts';
import { isAnswer } from '../../../run/scenario/answer-list.ts';
import { openDialog } from '../../../stage/panels/on-demand.ts';
import { isOwnPage } from '../../../stage/panels/website.ts';
import { screenOf } from '../../../stage/scene/screen.ts';
import type { FigurePanel } from '../layout/panels.ts';
import { storyHeader, withAnswerLink } from '../layout/story.ts';
import { headingOf, UNTITLED } from '../layout/story-text.ts';
import { whatIfButton } from '../layout/what-if-button.ts';
import { type FigureProps, figureSlots } from '../slots.ts';
import { showsWholeStory } from '../state/outline.ts';
import type { FigurePlan } from '../state/plan.ts';
import type { StateWithFigure } from '../state/state.ts';
import { PLAIN_PAGE } from '../state/surroundings.ts';
import { problemNotice } from './figure.ts';
import { livePanels } from './story-panels.ts';

const TITLES = new Lazy(() => import('../../../run/scenario/answer-titles.ts'));

/** Beside a story that is a page or on a card, as in features/figures/view/story.css. */
const MARGIN = 16;

/** The URL of the website. The playground as one file has no other pages. */
const homeOf = ({ isEmbedded, playgroundUrl, home }: StateWithFigure): string =>
  playgroundUrl ?? (isEmbedded || home ? './' : '');

/** `player` draws the figure at one moment, with this margin on each side. */
export function liveStory(
  props: FigureProps,
  plan: FigurePlan,
  player: (props: FigureProps, margin: number) => TemplateResult,
): TemplateResult {
  const { viewModel, state, dispatch, continuations } = props;
  const { scene, surroundings = PLAIN_PAGE } = state;
  const { isWholePage } = screenOf(state);
  const margin = isWholePage || surroundings.hasCard ? MARGIN : 0;
  const page = (
    parts: unknown[],
  ) => html`<div class=${classes('story-page', isWholePage && 'whole-page', surroundings.hasCard && 'on-card')}
    role=${isWholePage ? 'main' : nothing} lang=${scene.lang || nothing} data-theme=${(isWholePage && scene.theme) || nothing}>
    ${parts}${isWholePage ? openDialog(props) : nothing}
  </div>`;
  // In somebody else's post, a story has one *What if…?*, and its source in small print at the end.
  const isGuest = !isOwnPage(state);
  let content: unknown[];
  let deciding: unknown;
  if (plan.form.kind === 'stills') {
    const width = state.page.width - 2 * margin;
    const redraw = () => dispatch({ type: 'sliceDone' });
    const last = plan.form.stills.findLast(({ caseIndex }) => !caseIndex);
    function action({ caseIndex, frame: { atUs } }: FigurePanel): unknown {
      if (isGuest && (caseIndex !== last?.caseIndex || atUs !== last.frame.atUs)) return nothing;
      return whatIfButton(plan, 'story-button', (event) =>
        continuations.press(event, props, { caseIndex: caseIndex ?? 0, atUs }),
      );
    }
    const whatIf = continuations.isOffered(props) ? { action, ...continuations.shown(props, width) } : null;
    if (whatIf?.isPage) return page([problemNotice(props), whatIf.sequel]);
    const panels = livePanels({
      plan,
      scene,
      moment: viewModel,
      width,
      home: homeOf(state),
      redraw,
      ...whatIf,
    });
    content = [problemNotice(props), panels.body];
    deciding = panels.deciding;
  } else {
    const tooMany = 'This story has # stops, too many for one page. It shows one at a time.';
    content = [
      plan.story?.isTooLong
        ? html`<p class="story-warning">${labelOf(plan, tooMany, plan.story.stops)}</p>`
        : nothing,
      player({ ...props, state: { ...state, surroundings: { ...surroundings, hasCard: false } } }, margin),
      isWholePage ? exploreButton(props) : nothing,
    ];
  }
  const credit = isGuest && origin(state, plan, headingOf(scene, viewModel.frame));
  return page([
    header(props, plan, deciding),
    content,
    credit ? html`<p class="story-credit">${credit}</p>` : nothing,
  ]);
}

const exploreButton = ({ dispatch }: FigureProps): TemplateResult =>
  html`<div class="story-buttons"><button type="button" class="link" lang="en" @click=${() => dispatch({ type: 'modeLeft' })}>Explore this run</button></div>`;

function header(props: FigureProps, plan: FigurePlan, deciding: unknown): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const { scene } = state;
  const { isWholePage: isPage, bars } = screenOf(state);
  const title = isPage ? scene.asked || viewModel.frame.title || UNTITLED : headingOf(scene, viewModel.frame);
  const isPlayerOpen = plan.form.kind !== 'stills';
  const hasBothForms =
    plan.story?.stops && !plan.story.isTooLong && showsWholeStory({ ...scene, statedControls: undefined });
  function play({ currentTarget }: Event): void {
    const statedControls = isPlayerOpen ? undefined : 'steps';
    dispatch({ type: 'sceneChanged', changes: { statedControls, playing: false } });
    // The player fills the screen below these buttons.
    if (!isPlayerOpen) (currentTarget as Element).parentElement?.scrollIntoView();
  }
  // An answer hides this header, and passes on the presses of its own *Share*.
  const hasShare = state.isEmbedded ? isOwnPage(state) : isPage;
  return storyHeader({
    ui: plan,
    isPage,
    origin: isOwnPage(state) ? origin(state, plan, title) : null,
    title,
    answer: plan.answer?.header(scene.variations !== null, homeOf(state)),
    deciding,
    paragraph: scene.caption,
    isPlayerOpen,
    play: hasBothForms && bars !== 'none' ? play : undefined,
    extra: isPage && scene.whatIfAfter !== null ? props.continuations.stageButton(props, plan) : undefined,
    ...(hasShare && { share: () => figureSlots.share?.(props) }),
    ...(isPage && { edit: () => dispatch({ type: 'editorRequested' }) }),
  });
}

/** On our own page, a stranger's words must not pass for an answer. So `labels` cannot reword this line there. */
function origin(state: StateWithFigure, plan: FigurePlan, title: string): unknown {
  const { source, labels } = state.scene;
  const { isWholePage } = screenOf(state);
  const ui = isWholePage && labels ? {} : plan;
  if (source === null || !isAnswer(source)) return isWholePage ? labelOf(ui, 'A shared story') : null;
  const question = TITLES.request()?.answerTitle(source);
  const text = question && question !== title ? question : labelOf(ui, 'an answer in Raft Playground');
  const label = isWholePage ? 'A shared story, based on #' : 'Based on #';
  return withAnswerLink(ui, label, text, homeOf(state), source);
}
