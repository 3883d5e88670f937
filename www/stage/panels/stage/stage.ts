// The stage: one large cluster, one sentence, and a way forward. It tells the story of a run, one step at a time.

import { t } from '../../../base/translations/t.ts';
import { isQuestion } from '../../state/problems.ts';
import { hasTask, hidesAnswers } from '../../state/slots.ts';
import { openDrawer, openSingleView } from '../drawer/load.ts';
import '../../style/bar-sheet.ts';
import { html, nothing, type TemplateResult } from 'lit-html';
import { hasSteps, isMoveByMove } from '../../../base/engine/scenario.ts';
import type { Mark } from '../../../diagrams/spotlight.ts';
import { drawerOf, isPresenting, screenOf } from '../../scene/screen.ts';
import type { Dispatch } from '../../state/actions.ts';
import { hasGrid } from '../../state/flow.ts';
import { isAtRest, isStop } from '../../state/narration.ts';
import { isUntouched, showsOnlyOpening } from '../../state/opening.ts';
import { isStacked } from '../../state/page-shape.ts';
import { chooseSentence, type Sentence, sentenceOf, showing } from '../../state/sentence.ts';
import { hasCard, playsAnswer, type State, stagePanelOf } from '../../state/state.ts';
import type { ViewModel } from '../../state/view-model.ts';
import { withPointedLine } from '../analysis/load.ts';
import { answerLink } from '../answer-link.ts';
import type { PageProps } from '../card.ts';
import { helpLink } from '../help-link.ts';
import { recapButton } from '../notice.ts';
import { drawChosen, PARTS } from '../on-demand.ts';
import { viewSlots } from '../slots.ts';
import { footer, hasBottomBar, lessonsOffer, offersMoves } from './footer.ts';
import { gridAttributes, stageGrid } from './grid.ts';
import { type GridPlan, planGrid } from './grid-plan.ts';
import { stagePanel } from './panel.ts';
import { problemText, type StageParts, stagePage } from './parts.ts';
import { stagePicture } from './picture.ts';
import { PRESENT } from './present-code.ts';
import { endingOf, liveRegion, stageText } from './sentence.ts';
import { TASK_PAGE } from './task-code.ts';
import { bar } from './toolbar.ts';

export function stage(viewModel: ViewModel, state: State, dispatch: Dispatch): TemplateResult {
  const props = { viewModel, state, dispatch };
  const present = presentViews(state);
  if (present) return present.presentPage(props, pictureAndSentence);
  const { isFull, bars } = screenOf(state);
  const said = saidAt(props);
  const plan = hasGrid(state) ? planGrid(props) : null;
  const shared: StageParts = {
    look: isFull ? `story ${calmLook(props)}` : '',
    grid: plan && gridAttributes(props, plan),
    picture: openSingleView(props) ?? picture(props, said, plan),
    drawer: plan?.isCompact && plan.view !== 'drawer' ? nothing : openDrawer(props),
  };
  const task = hasTask(state) ? TASK_PAGE.request() : null;
  if (task)
    return stagePage(props, {
      ...shared,
      ...task.taskParts(props, (own) => sentence(props, own ?? said, plan)),
    });
  const controls = bars !== 'none' ? footer(props) : nothing;
  const answer = viewSlots.aboveStage?.(props, plan?.isCompact ? plan.detail : null);
  return stagePage(props, {
    ...shared,
    bar: html`${bars === 'all' || playsAnswer(state) ? bar(props) : nothing}${answer}${viewSlots.task.value?.VIEWS.wayBack(props)}${isFull ? liveRegion(endingOf(props)) : nothing}`,
    first: hasBottomBar(state) ? controls : nothing,
    words: sentence(props, withoutRepetition(said, plan), plan),
    buttons: hasBottomBar(state) ? nothing : controls,
  });
}

/** Classes that hide controls until they are useful. A hidden control keeps its space, so the layout does not shift. */
function calmLook({ viewModel, state }: PageProps): string {
  if (!isUntouched(viewModel, state)) return '';
  return `untouched ${state.scene.playing ? 'runs' : ''} ${state.scene.speed === null ? 'auto-speed' : ''}`;
}

function saidAt(props: PageProps): Sentence {
  const moment = withoutStepLines(props.viewModel);
  const ofTrials = viewSlots.trials?.sentence(props.state);
  if (ofTrials) return sentenceOf(moment, ofTrials);
  const said = chooseSentence(moment);
  return sentenceOf(moment, viewSlots.trials?.reworded(said, props.state) ?? said);
}

function pictureAndSentence(props: PageProps): TemplateResult {
  const said = saidAt(props);
  return html`${picture(props, said, null)}${sentence(props, said, null)}`;
}

const presentViews = (state: State): typeof PRESENT.value => (isPresenting(state) ? PRESENT.request() : null);

/** The readers of a story with captions have not seen its text. So while a step runs, the last sentence stays in place of its line. */
function withoutStepLines(viewModel: ViewModel): ViewModel {
  const { narration, scenario } = viewModel;
  if (narration === null || isMoveByMove(scenario) || !scenario.steps.some(({ kind }) => kind === 'caption'))
    return viewModel;
  const at = narration.steps.findLastIndex((step, i) => i <= narration.at && isStop(step));
  return at < 0 ? viewModel : { ...viewModel, narration: { ...narration, at } };
}

function picture(props: PageProps, said: Sentence, plan: GridPlan | null): TemplateResult {
  const { viewModel, state } = props;
  const panel = hasCard(state) ? null : stagePanel(props);
  // A reader who has selected something needs the whole picture. During a drag, nothing may move under the pointer.
  const isBusy = state.scene.selection !== null || state.site !== null;
  // The card of a message or entry points at what it explains.
  const told: Sentence = viewModel.inspection?.conclusion ?? said;
  const claims = [...(viewSlots.trials?.claims(props) ?? []), ...(told.claims ?? [])];
  const lit = showing(panel || isBusy ? { ...told, claims, unnamed: [] } : told, viewModel);
  const { pictures } = state.scene;
  if (pictures && !panel) return drawChosen({ ...props, viewModel: lit }, pictures);
  const isAtStop = viewModel.narration?.route?.isAtStop && !panel;
  const shown =
    (isAtStop && PARTS.stopPicture.request()?.withStopPicture({ ...props, viewModel: lit })) || lit;
  const present = presentViews(state);
  if (present) return present.presentPicture({ ...props, viewModel: withPointedLine(shown, state) }, panel);
  const pointed = { ...props, viewModel: withPointedRound(withPointedLine(shown, state), state) };
  return plan ? stageGrid(pointed, plan, panel) : stagePicture({ ...props, viewModel: shown }, { panel });
}

/** The row of the message flow under the pointer takes the highlights from the sentence. */
function withPointedRound(viewModel: ViewModel, state: State): ViewModel {
  if (state.pointedRound === null || state.scene.selection?.type === 'message') return viewModel;
  const { names, first, terms } = state.pointedRound;
  const entries: Mark = (server, { index, term }) => names.includes(server) && terms[index - first] === term;
  return { ...viewModel, ui: { ...viewModel.ui, spotlight: { ...viewModel.ui.spotlight, names, entries } } };
}

const loadingMoves = (): Sentence => ({
  text: t('Loading Move by move…'),
  aside: t('What you click now is played as soon as it has loaded.'),
});

/** The sentence leaves out what the analysis beside it says. */
const withoutRepetition = (said: Sentence, plan: GridPlan | null): Sentence =>
  said.repeatsAnalysis && plan?.analysis ? { ...said, aside: null } : said;

function sentence(props: PageProps, said: Sentence, plan: GridPlan | null): TemplateResult {
  const { viewModel, state, dispatch } = props;
  const isAskedInBar = isQuestion(state.problem) && offersMoves(props);
  if (state.problem !== null && !isAskedInBar) return problemText(state.problem, dispatch);
  if (state.isLoadingMoves) return stageText(loadingMoves());
  const ending =
    state.pausedBy === 'inactivity'
      ? t('Paused after two minutes without input.')
      : (presentViews(state)?.endingOfTalk ?? endingOf)(props);
  if (ending) {
    const lead = plan && PARTS.tools.value?.leadOn(props, plan, nothing);
    return stageText({ ...said, aside: null }, html` <b class="last-stop">${ending}</b>${lead}`);
  }
  // Links are of no use to an audience, and the help for an outage would tell what comes next.
  if (isPresenting(state)) return stageText(said);
  // On a phone, a third line would touch the logs.
  const hasRoom = !said.aside || !isStacked(state.page);
  const invites =
    screenOf(state).hasMainControls &&
    !state.hasSelected &&
    stagePanelOf(state) === null &&
    drawerOf(state) === 'none' &&
    !said.isBad &&
    hasRoom;
  const { narration, frame } = viewModel;
  const isIdle = narration !== null && isAtRest(narration, frame) && !showsOnlyOpening(viewModel, state);
  // An ordinary election needs no help, nor does a run that plays an answer.
  const isStuck =
    isIdle || narration?.steps[narration.at]?.kind === 'stalemate' || frame.scenarioEndUs !== null;
  const canBeHelped = !said.isBad || said.kind === 'stalemate';
  const help =
    isStuck &&
    canBeHelped &&
    stagePanelOf(state) !== 'reads' &&
    !hasSteps(viewModel.scenario) &&
    !playsAnswer(state)
      ? helpLink(frame, state, dispatch, isIdle || !state.scene.playing)
      : nothing;
  const lead = isIdle && plan ? PARTS.tools.value?.leadOn(props, plan, help) : null;
  const hint =
    lessonsOffer(props) ??
    whyLink(said, props) ??
    (invites && isIdle && !hasSteps(viewModel.scenario)
      ? html` ${t('Click a message, or drag a server.')}`
      : nothing);
  // The note stands at the beginning and at the end, so that it is not in the way of the story.
  const hasNote = narration?.at === 0 || ((isIdle || frame.ended) && help === nothing);
  const recap = state.scene.sinceUs === null ? undefined : recapButton(dispatch);
  if (hasNote && state.beginningNote !== null && !said.isBad)
    return stageText({ ...said, aside: state.beginningNote, colours: [] }, recap);
  return stageText(said, recap ?? lead ?? (help === nothing ? hint : help));
}

function whyLink({ explainedIn }: Sentence, { state }: PageProps): TemplateResult | null {
  if (explainedIn === undefined || hidesAnswers(state)) return null;
  const link = answerLink(state, explainedIn, explainedIn === 'no-op' ? t('Why a no-op?') : t('Why?'));
  return link === nothing ? null : html` ${link}`;
}
