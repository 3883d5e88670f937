// Shares a run or a lesson. By default the link, the image and the embed show the sender's moment.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { fileName, fileStemOf } from '../../base/browser/download.ts';
import { ENGINE } from '../../base/engine/engine.ts';
import { Lazy } from '../../base/engine/lazy.ts';
import { isMoveByMove, startUsOf } from '../../base/engine/scenario.ts';
import { t, translatable } from '../../base/translations/t.ts';
import type { Picture } from '../../diagrams/show.ts';
import { immediateLink } from '../../run/scenario/links.ts';
import { readersStartUs } from '../../run/scenario/readers-start.ts';
import { EDIT_RUN } from '../../stage/panels/edit-run.ts';
import { PANES } from '../../stage/scene/fields.ts';
import { isGuided, modeOf, type StatedScene, type View, withDefaults } from '../../stage/scene/scene.ts';
import { DEFAULT_SPEED, SPEEDS, speedLabel } from '../../stage/scene/speed.ts';
import { joinUrl, type SceneLink } from '../../stage/scene/url.ts';
import { hasRoomForFlow, hasMoves as offersMoves } from '../../stage/state/column.ts';
import { isFlowOpen, offersAnalysis, offersFlow, showsAnalysis } from '../../stage/state/flow.ts';
import { languageOf } from '../../stage/state/language.ts';
import { VIEW_NAMES } from '../../stage/state/layout.ts';
import { namesForFigure } from '../../stage/state/regions.ts';
import { hidesAnswers } from '../../stage/state/slots.ts';
import { stagePanelOf } from '../../stage/state/state.ts';
import { sharedText, sharedTitle } from '../../stage/state/your-run.ts';
import { type AnswerOptions, answerChoices, answerTexts } from './answer-options.ts';
import type { Chosen, Shareable, ShareTab } from './form.ts';
import { imageNotLoaded } from './image-box.ts';
import { checkbox, radioGroup, selectOption, withTranslations } from './inputs.ts';
import { snippetOf } from './link-snippet.ts';
import { blockTextOf, type RecapRequest, recapLink } from './recap.ts';
import {
  answerFields,
  answerOfferOf,
  answerOptionsOf,
  hasAnswer,
  isChineseFigure,
  NO_TEXTS,
} from './run-answer.ts';
import { readFile } from './scenario-file.ts';
import { isArticle, type Snippet } from './snippets.ts';
import type { ShareProps } from './state.ts';

export interface RunOptions extends AnswerOptions {
  readonly tab: ShareTab;
  /** `story` is just before the sender's first command. */
  readonly start: 'moment' | 'story' | 'start';
  /** The time of another moment than the playhead's, which the sender has chosen among the panels of the story. */
  readonly pointedUs?: number | undefined;
  readonly view: View;
  readonly theme: string;
  readonly speed: number | null;
  readonly plays: boolean;
  /** Whether an embedded stage has the five controls, instead of one button. */
  readonly explores: boolean;
  readonly presents: boolean;
  readonly hasMoves: boolean;
  readonly hasAnalysis: boolean;
  /** The look of the image. */
  readonly isNarrow: boolean;
  readonly isDark: boolean;
}

const VIEW_OPTIONS: readonly (readonly [View, string])[] = [
  ['stage', translatable('Stage: one picture, one sentence')],
  ['workbench', translatable('Stage with its drawer')],
  ...PANES.map((view) => [view, VIEW_NAMES[view]] as const),
];
export const THEMES = [
  ['', translatable('Match your page')],
  ['light', translatable('Light')],
  ['dark', translatable('Dark')],
] as const;

export const TOO_LONG = translatable(
  'This scenario is too long for a link. Save it as a file, or embed it as HTML.',
);

const ABOUT: Readonly<Record<ShareTab, string>> = {
  link: translatable('A link to this run, for a chat or an email. Nothing is uploaded.'),
  image: translatable('An image of this moment, for a comment or a slide.'),
  embed: translatable('Put this run into a blog or a course, where readers can play it.'),
};

const IMAGE = new Lazy(() => import('./stage-image.ts'));
const FIGURE = new Lazy(() => import('./figure-snippet.ts'));

export function shareableRun(props: ShareProps, shown: SceneLink): Shareable<RunOptions> {
  const title = sharedTitle(props.viewModel, props.state);
  const run: Shareable<RunOptions> = {
    embeds: ['tag', 'frame'],
    playgroundUrl: props.state.playgroundUrl,
    about: ({ tab }) => t(ABOUT[tab]),
    ifTooLong: TOO_LONG,
    async snippet(chosen, withFingerprint) {
      const options = withDefaultOptions(chosen, props);
      const { theme } = options;
      const answer = answerFields(options, props, namesRule(options, props));
      const { run, scene: stated } = linkWith(options, shown, props);
      const { isPointed: _, isBrief: __, ...unanswered } = stated;
      const scene = { ...unanswered, ...answer };
      const name = answer.asked ?? title;
      if (!run || !sharesRecap(options, props))
        return { ...(await snippetOf({ run, scene }, name, withFingerprint)), theme };
      const recap = await recapLink(recapRequest(run.text, scene, options, props), props.state.scene);
      const snippet = await snippetOf(recap, name, withFingerprint);
      // If the figure cannot be measured, it gets a default height, and scales its pictures to fit.
      const room = await FIGURE.load()
        .then(({ measuredRoom }) => measuredRoom(snippet))
        .catch(() => null);
      return { ...snippet, theme, blockText: blockTextOf(recap, theme), ...(room && { room }) };
    },
    image(chosen) {
      const options = withDefaultOptions(chosen, props);
      const look = {
        column: options.isNarrow ? 'narrow' : 'wide',
        theme: options.isDark ? 'dark' : 'light',
        parts: partsOf(options),
        answer: answerFields(options, props, namesRule(options, props)),
      } as const;
      return {
        key: JSON.stringify(look),
        stem: fileStemOf(title),
        draw: async (signal) =>
          (await IMAGE.load().catch(imageNotLoaded)).stageImage(props, { ...look, signal }),
      };
    },
    inputs(chosen, choose) {
      if (!offersAnswer(chosen, props)) return nothing;
      const options = withDefaultOptions(chosen, props);
      return answerTexts(answerOfferOf(options, props), options, choose);
    },
    options(chosen, choose) {
      const options = withDefaultOptions(chosen, props);
      return [
        chosen.tab === 'image' ? imageLooks(options, choose) : starts(options, choose, props),
        partChoices(options, choose, props),
        chosen.tab === 'image' ? nothing : looks(options, choose, props),
        offersAnswer(chosen, props) ? answerChoices(answerOfferOf(options, props), options, choose) : nothing,
      ];
    },
    preview: ({ tab }, snippet) => preview(snippet, tab),
    links: html`<div class="share-footer">${exportButton(props)}${editorButton(props, shown)}${asFile(title, shown, props)}</div>`,
  };
  // Only a figure can be a code block.
  const figure: Shareable<RunOptions> = { ...run, embeds: [...run.embeds, 'block'] };
  return {
    ...run,
    variant: (chosen) => (sharesRecap(withDefaultOptions(chosen, props), props) ? figure : run),
  };
}

function recapRequest(
  text: string,
  scene: StatedScene,
  options: RunOptions,
  props: ShareProps,
): RecapRequest {
  const { viewModel } = props;
  // The reader's buttons and their narration need the built-in Raft, as the moves do.
  const isPlayable = options.tab === 'embed' && offersMoves(viewModel.scenario);
  const names = namesForFigure(props.state, viewModel);
  const request = {
    text,
    opening: scene,
    storyUs: storyUsOf(props),
    parts: partsOf(options),
    isPlayable,
    names,
  };
  const { pointedUs } = options;
  if (!isPlayable || options.start !== 'moment' || pointedUs === undefined) return request;
  const history = { ...scene.history, seq: null };
  return {
    ...request,
    opening: { ...scene, isPointed: true, answeredUs: pointedUs, atUs: pointedUs, history },
  };
}

const exportButton = ({ dispatch }: ShareProps): TemplateResult =>
  html`<button type="button" class="link" aria-haspopup="dialog" title=${t('Single diagrams as SVG, PNG or Mermaid, an animation, the trace and the history (X)')}
    @click=${() => dispatch({ type: 'overlayToggled', overlay: 'export' })}>${t('#|english', t('Pictures and data'))}</button>`;

/** An embed has no editor, so it links to that of its playground. */
function editorButton({ state, dispatch }: ShareProps, { run }: SceneLink): TemplateResult | typeof nothing {
  const { scene, isEmbedded, playgroundUrl } = state;
  if (scene.mode.type === 'logs') return nothing;
  if (!isEmbedded)
    return html`<button type="button" class="link" @click=${() => dispatch({ type: 'editorRequested' })}>${t(EDIT_RUN)}</button>`;
  if (!playgroundUrl || run === null || !ENGINE.value) return nothing;
  const href = joinUrl(playgroundUrl, {
    query: 'editor&steps',
    fragment: immediateLink(ENGINE.value, run.text),
  });
  return html`<a class="link" target="_blank" rel="noopener" href=${href}>${t(EDIT_RUN)}</a>`;
}

/** When the sender's own part of the run begins. A link that is passed on keeps the time that it came with. */
export function storyUsOf({ viewModel, state }: ShareProps): number {
  if (isGuided(state.scene.mode)) return 0;
  return state.scene.sinceUs ?? readersStartUs(viewModel.scenario, state.written.opened) ?? 0;
}

function withDefaultOptions(chosen: Chosen<RunOptions>, props: ShareProps): RunOptions {
  const { viewModel, state } = props;
  const { view, speed, mode } = state.scene;
  const panel = stagePanelOf(props.state);
  const embeds = chosen.tab === 'embed';
  const { presents = state.scene.isPresenting } = chosen;
  // A talk begins before its first move.
  const beginsTalk = presents && chosen.tab === 'link' && !state.scene.isPresenting;
  const firstStart = storyUsOf(props) > 0 ? 'story' : 'start';
  const { start = beginsTalk ? firstStart : 'moment' } = chosen;
  // In an image, an open panel takes the place of these parts.
  const hasParts = offersFlow(viewModel, state) && (chosen.tab !== 'image' || panel === null);
  const isChineseLink = chosen.tab === 'link' && languageOf(state) !== null;
  const answer = offersAnswer(chosen, props)
    ? answerOptionsOf(chosen, props)
    : { ...NO_TEXTS, isChinese: isChineseLink };
  // An embed has room for either the moves or the sentence, and only the moves speak Chinese.
  const needsSentence = embeds && !answer.isChinese;
  return {
    start,
    view: (embeds && view === 'workbench') || hasAnswer(answer) || answer.isChinese ? 'stage' : view,
    theme: '',
    speed,
    plays: start === 'start' && !embeds && !presents && mode.type === 'play',
    explores: panel !== null,
    presents,
    // On a phone the moves have a tab, which counts as seen.
    hasMoves:
      hasParts && !needsSentence && (embeds || isFlowOpen(viewModel, state) || !hasRoomForFlow(state)),
    hasAnalysis: hasParts && chosen.tab === 'image' && !hasAnswer(answer) && showsAnalysis(viewModel, state),
    isNarrow: props.state.layout === 'narrow',
    isDark: false,
    ...chosen,
    ...answer,
  };
}

/** An answer is about the sender's moment, and only the stage and figures have a place for it. */
function offersAnswer(chosen: Chosen<RunOptions>, { viewModel, state }: ShareProps): boolean {
  if (!offersAnalysis(viewModel, state) || viewModel.scenario.cases) return false;
  const beginsTalk = chosen.presents && chosen.tab === 'link' && !state.scene.isPresenting;
  const { tab, start = beginsTalk ? 'start' : 'moment', view = 'stage' } = chosen;
  return tab === 'image' || (start === 'moment' && view === 'stage');
}

/** Without a question, a rule stands only above a plain stage or figure. A card or a panel has its own explanation, and a talk keeps it back. */
function namesRule(options: RunOptions, props: ShareProps): boolean {
  const { state } = props;
  const isPlain = state.scene.selection === null && (stagePanelOf(state) ?? 'more') === 'more';
  return (
    isPlain &&
    options.view === 'stage' &&
    !options.presents &&
    !hidesAnswers(state) &&
    offersAnswer(options, props)
  );
}

/** An answer takes the place of the analysis. An image has all the rows of the moves, which is too high for the analysis to stand beside them. */
function partsOf({ tab, hasMoves, hasAnalysis, answers }: RunOptions): Picture[] {
  const analysis: Picture[] = hasAnalysis && answers.length === 0 ? ['analysis'] : [];
  if (!hasMoves) return analysis;
  return tab === 'image' ? [...analysis, 'moves', 'messages'] : ['moves', ...analysis];
}

/** A scenario with cases becomes a figure of all its cases by itself, and one clip would not fit them. */
function sharesRecap(options: RunOptions, { state, viewModel }: ShareProps): boolean {
  const { tab, view, explores } = options;
  if (isChineseFigure(options)) return true; // an embedded stage is English
  const isPlainStage = tab === 'embed' && view === 'stage' && !explores;
  return isPlainStage && !isGuided(state.scene.mode) && !viewModel.scenario.cases;
}

/** A link to the workbench opens the stage with its drawer. */
const opensStage = (view: RunOptions['view']): boolean => view === 'stage' || view === 'workbench';

function linkWith(options: RunOptions, shown: SceneLink, props: ShareProps): SceneLink {
  const { tab, start, view, speed, plays } = options;
  const { mode, atUs, watchedUs } = props.state.scene;
  const embeds = tab === 'embed';
  const explores = options.explores && !isChineseFigure(options);
  const storyUs = storyUsOf(props);
  const { view: _, isPresenting: __, ...moment } = shown.scene;
  // More… stays open after a move. Without a group, it would only hide the moves from the recipient.
  const hidesMoves = stagePanelOf(props.state) === 'more' && props.state.scene.group === null;
  if (hidesMoves) moment.mode = modeOf('play');
  if (!opensStage(view)) delete moment.hasFlow;
  const look: StatedScene = {
    ...(view !== withDefaults({ mode }).view && { view }),
    ...(embeds && explores && view === 'stage' && { controls: 'explore' }),
    ...(options.presents && !embeds && opensStage(view) && { isPresenting: true }),
    speed,
    playing: plays,
  };
  if (mode.type === 'lesson' && start !== 'moment')
    return { run: null, scene: { ...look, mode: modeOf('lesson', { name: mode.name }) } };
  if (mode.type === 'lesson' || shown.run === null) return { run: shown.run, scene: { ...moment, ...look } };

  // An embed has the whole text, so that an article stays the same when a built-in scenario changes.
  const builtIn = embeds ? null : (shown.run.builtIn ?? null);
  const others = embeds ? [] : (shown.run.others ?? []);
  const panel = hidesMoves || (embeds && isArticle(look)) ? null : stagePanelOf(props.state);
  if (start !== 'moment') {
    const { scenario } = props.viewModel;
    // Without a time, a run that is played move by move would open after its last move.
    const statesTime = start === 'story' || isMoveByMove(scenario);
    const fromUs = start === 'story' ? storyUs : startUsOf(scenario);
    const untilUs = Math.max(atUs, watchedUs ?? 0);
    const hasOffer = start === 'story' && !embeds && !plays && fromUs < untilUs;
    const branchName = embeds ? null : moment.history?.branchName;
    const scene = {
      ...look,
      ...(branchName && { history: { branchName } }),
      mode: modeOf('play', { panel }),
      ...(statesTime && { atUs: fromUs }),
      ...(hasOffer && { sinceUs: fromUs, watchedUs: untilUs }),
    };
    return { run: { text: sharedText(props.viewModel, props.state), builtIn, others }, scene };
  }
  const run = { text: shown.run.text, builtIn, others };
  if (embeds && isArticle(look)) {
    const { seq = null, isPastEnd = null } = moment.history ?? {};
    return { run, scene: { ...look, atUs, history: { seq, isPastEnd } } };
  }
  const offersRecap = (!embeds || view === 'stage') && !plays && atUs > 0;
  return { run, scene: { ...moment, ...look, sinceUs: !offersRecap ? null : storyUs < atUs ? storyUs : 0 } };
}

type Choose = (change: Partial<RunOptions>) => void;

function starts(options: RunOptions, choose: Choose, props: ShareProps): TemplateResult {
  const { mode } = props.state.scene;
  const all: [RunOptions['start'], string][] = [
    ['moment', mode.type === 'lesson' ? t('This step') : t('This moment')],
  ];
  if (storyUsOf(props) > 0) all.push(['story', t('From your first command')]);
  all.push(['start', t('From the start|link')]);
  return radioGroup(t('Where it opens'), options.start, all, (start) => choose({ start }));
}

const imageLooks = ({ isNarrow, isDark }: RunOptions, choose: Choose): TemplateResult =>
  html`<div class="share-choices">
    ${checkbox(t('One column, for phones'), isNarrow, (isNarrow) => choose({ isNarrow }))}
    ${checkbox(t('Dark'), isDark, (isDark) => choose({ isDark }))}
  </div>`;

function partChoices(options: RunOptions, choose: Choose, props: ShareProps): unknown {
  const isFigure = options.tab === 'image' || sharesRecap(options, props);
  if (!isFigure || !offersFlow(props.viewModel, props.state)) return nothing;
  return html`<div class="share-choices">
    ${checkbox(options.tab === 'image' ? t('With moves and messages') : t('With the moves'), options.hasMoves, (hasMoves) => choose({ hasMoves }))}
    ${options.answers.length > 0 ? nothing : checkbox(t('With the analysis'), options.hasAnalysis, (hasAnalysis) => choose({ hasAnalysis }))}
  </div>`;
}

function looks(options: RunOptions, choose: Choose, props: ShareProps): TemplateResult {
  const { tab, view, theme, speed, plays, explores } = options;
  const { state } = props;
  const embeds = tab === 'embed';
  const isFreePlay = !isGuided(state.scene.mode);
  const fixed = SPEEDS.map((_, at) => [at, speedLabel(at)] as const);
  const speeds = view === 'stage' ? [[null, t('Auto speed')] as const, ...fixed] : fixed;
  return html`<div class="share-choices">
    ${selectOption(t('View'), view, withTranslations(VIEW_OPTIONS), (view) => choose({ view }))}
    ${embeds ? selectOption<string>(t('Colours'), theme, withTranslations(THEMES), (theme) => choose({ theme })) : nothing}
    ${selectOption(t('Speed'), view === 'stage' ? speed : (speed ?? DEFAULT_SPEED), speeds, (speed) => choose({ speed }))}
    ${isFreePlay ? checkbox(t('Play automatically'), plays, (plays) => choose({ plays })) : nothing}
    ${isFreePlay && !embeds && opensStage(view) ? checkbox(t('Open in Present'), options.presents, (presents) => choose({ presents })) : nothing}
    ${isFreePlay && embeds && view === 'stage' ? checkbox(t('With the five controls'), explores, (explores) => choose({ explores })) : nothing}
  </div>`;
}

/** A live playground that shows what others will see. */
function preview({ url, scene, theme }: Snippet, tab: ShareTab): TemplateResult | typeof nothing {
  if (url === null) return nothing;
  const link = joinUrl('', url);
  const hasPanel = scene.view === 'stage' && scene.mode?.type === 'play' && scene.mode.panel !== null;
  const controls = hasPanel
    ? 'explore'
    : tab === 'embed' && (scene.isRecap || isArticle(scene))
      ? 'play'
      : 'none';
  return html`${keyed(
    `${link} ${theme} ${controls}`,
    html`<raft-playground class="share-preview ${hasPanel || scene.isRecap || scene.mode?.type === 'lesson' ? 'tall' : ''} ${scene.isRecap ? 'of-replay' : ''}" controls=${controls} inert link=${link} theme=${theme || nothing} ?playing=${scene.playing}></raft-playground>`,
  )}`;
}

function asFile(
  title: string,
  { run }: SceneLink,
  { viewModel, state, dispatch }: ShareProps,
): TemplateResult {
  const open = async (event: Event) => {
    const [file] = (event.target as HTMLInputElement).files ?? [];
    if (file) dispatch(await readFile(file));
  };
  return html`<a class="link" download=${fileName(title)} title=${fileName(title)} href="data:text/plain;charset=utf-8,${encodeURIComponent(sharedText(viewModel, state))}">${run?.others?.length ? t('Save this variation as a file') : t('Save as a file')}</a>
      <label class="link share-file" title=${t('You can also drop or paste a file anywhere on the page')}>${t('Open a file')}<input type="file" class="visually-hidden" accept=".raft,.svg,.txt,text/plain" @change=${open} /></label>`;
}
