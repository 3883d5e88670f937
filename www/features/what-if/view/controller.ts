// *What if…?* in one element. The reader's moves are in the scene's `variations`; the rest is in the state. This keeps what it has drawn.

import { shortcutKey } from '../../../base/browser/shortcut-key.ts';
import { isRefusal } from '../../../base/engine/engine.ts';
import { hasSteps } from '../../../base/engine/scenario.ts';
import { isChinese } from '../../../base/translations/language.ts';
import { isAllWell } from '../../../run/explain/analysis/lines.ts';
import { OWN_CASE_URL } from '../../../run/scenario/own-case-url.mjs';
import type { Move } from '../../../stage/moves/typed/kinds.ts';
import { type MoveMenu, SUGGESTED } from '../../../stage/moves/typed/menu.ts';
import { type MenuActions, menuActions } from '../../../stage/panels/stage/move-menus.ts';
import { isOwnPage, websiteOf } from '../../../stage/panels/website.ts';
import { figureLinkOf } from '../../../stage/scene/figure-link.ts';
import { modeOf } from '../../../stage/scene/scene.ts';
import { screenOf } from '../../../stage/scene/screen.ts';
import type { SceneLink } from '../../../stage/scene/url.ts';
import { problem } from '../../../stage/state/actions.ts';
import { PRESETS } from '../../../stage/state/presets.ts';
import type { PlacedPicture } from '../../figures/layout/draw.ts';
import { columnsFor, panelWidthFor } from '../../figures/layout/story-pictures.ts';
import { verdictBox } from '../../figures/layout/verdict.ts';
import { figureSlots, type ShownVariation } from '../../figures/slots.ts';
import type { FigurePlan } from '../../figures/state/plan.ts';
import type { WritesVerdict } from '../../figures/state/verdict.ts';
import {
  type Attempt,
  type Attempts,
  type ForkPoint,
  readAttempts,
  readVariations,
  shortened,
  undone,
  withFork,
  withMove,
  withSetup,
  writeAttempts,
} from '../attempts.ts';
import { type Continuation, continuationOf } from '../continuation.ts';
import { cutFor, cutStory, runsOf, variationText } from '../cut-story.ts';
import { FIRST_SETUP, leavePaper, RULE_SETS } from '../own-case.ts';
import { playableMoves } from '../playable-moves.ts';
import type { WhatIfProps } from '../state.ts';
import { foldOf, stillAt } from './fold.ts';
import { editorLink, linkTo, stageLink, visit } from './links.ts';
import { revealMenu, revealOpener, revealPanel } from './reveal.ts';
import { ShowHowButtons } from './show-how.ts';
import {
  damageNotice,
  serverButtons,
  type VariationActions,
  type VariationProps,
  variationSection,
} from './view.ts';

/** A slide cannot grow. */
const SLIDE = '.reveal .slides, [data-marpit-svg], .slidev-page';

interface PlayedAttempt {
  readonly forkKey: string;
  readonly movesKey: string;
  readonly continuation: Continuation;
  /** Says why not all moves were played. */
  readonly notice: string | null;
  /** Once a line of the analysis has reported trouble, all four stay, so that the reader sees how it ends. */
  readonly hasSeenTrouble: boolean;
}

export class WhatIfController {
  props: WhatIfProps;
  /** A second click can come before the next rendering, so `props` may be behind this. */
  #attempts: Attempts = [];
  /** `#attempts` without the moves that cannot be read or played. The next move follows these. */
  #playable: Attempts = [];
  #notice: VariationProps['notice'] = null;
  #latest: PlayedAttempt | undefined;
  #keyListeners: AbortController | undefined;
  #pressed: HTMLElement | undefined;
  #section: Element | undefined;
  readonly #showHow = new ShowHowButtons(() => this.props.dispatch({ type: 'sliceDone' }));

  constructor(props: WhatIfProps) {
    this.props = props;
  }

  get #story(): string {
    return this.props.state.figureText ?? this.props.viewModel.text;
  }

  press(button: HTMLElement, point: ForkPoint): Promise<void> {
    return this.#open(button, point, withFork(readAttempts(this.props.state.scene.variations ?? ''), point));
  }

  /** Shows a variation that forks at `point`, here or on another page. */
  async #open(button: HTMLElement, point: ForkPoint, attempts: Attempts): Promise<void> {
    const { state, dispatch } = this.props;
    const host = (button.getRootNode() as Partial<ShadowRoot>).host as HTMLElement | undefined;
    const isConfined = state.isEmbedded && (window.parent !== window || Boolean(host?.closest(SLIDE)));
    const elsewhere = this.#elsewhere(point, attempts, isConfined);
    const url = elsewhere && websiteOf(state) && (await linkTo(state, elsewhere));
    if (url) return visit(state, url);
    // The page has reserved a height for the figure alone.
    if (state.isEmbedded) host?.style.setProperty('height', 'auto', 'important');
    this.#pressed = button;
    dispatch({ type: 'whatIfChanged', changes: { showsOriginal: false } });
    dispatch({ type: 'paused' });
    this.#change(attempts);
  }

  /** A story with times continues on the stage, and one without room on the story page. */
  #elsewhere(point: ForkPoint, attempts: Attempts, isConfined: boolean): SceneLink | null {
    const { scene: shown } = this.props.state;
    const played = runsOf(this.#story, shown)[point.caseIndex];
    const { fork } = played?.scenario ?? {};
    // A fork comes 1 µs after the event at which the sender has stopped, so the panel of that event counts as the fork's.
    if (played && (!hasSteps(played.scenario) || (fork?.isTimed && point.atUs + 1 < fork.atUs))) {
      const mode = modeOf('play', { clientNames: shown.names });
      return {
        run: { text: played.text },
        scene: { mode, view: 'stage', atUs: point.atUs, playing: false, hasFlow: false },
      };
    }
    if (!isConfined) return null;
    const { run, scene } = figureLinkOf(this.#story);
    const { controls: _, loop: __, ...rest } = scene;
    return { run, scene: { ...rest, story: true, variations: writeAttempts(attempts.slice(-1)) } };
  }

  /** Opens the stage after the reader's own moves, or else at the moment that the sender has shared. */
  async continueOnStage(): Promise<void> {
    const { state, dispatch } = this.props;
    const { variations, isPointed, deciding } = state.scene;
    const shown = variations ? this.#latest?.continuation : undefined;
    const panel = !shown && isPointed && deciding ? deciding : undefined;
    try {
      const cut = shown?.cut ?? cutStory(this.#story, { caseIndex: 0, atUs: Infinity });
      visit(state, await stageLink(state, cut, shown?.moves ?? [], panel));
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      dispatch(problem({ type: 'commandRefused', reason: thrown.message }));
    }
  }

  shown(width: number): ShownVariation | undefined {
    const { state } = this.props;
    const plan = state.figure?.plan;
    const { attempts, damage } = readVariations(state.scene.variations ?? '');
    this.#attempts = attempts;
    this.#notice = null;
    const attempt = attempts.at(-1);
    if (!attempt && damage)
      return { sequel: damageNotice(`This link is damaged at “${damage}”.`, this.#actions) };
    if (!attempt || !plan) return undefined;
    const { setup, inherited = 0 } = attempt;
    // The menu of rules lists the presets, but only a case that uses one has to wait for them.
    if (setup && !PRESETS.request() && !RULE_SETS.has(setup.rules)) {
      const failure = 'The presets could not be loaded. Are you offline?';
      return PRESETS.failures > 0 ? { sequel: damageNotice(failure, this.#actions) } : undefined;
    }
    try {
      const { continuation, notice, hasSeenTrouble } = this.#play(attempt, panelWidthFor(width));
      const { cut, moves } = continuation;
      const text =
        notice ??
        (damage &&
          cut.wording.label('This link is damaged at “#”. The moves before that are shown.', damage));
      if (text) this.#notice = { text, at: moves.length < inherited ? 'setup' : 'moves' };
      this.#playable = shortened(attempts, moves.length);
      this.#showHow.prepare(continuation.verdict, () => cut, moves);
      const lastShared = setup ? undefined : stillAt(plan, attempt);
      const props: VariationProps = {
        ...continuation,
        plan,
        lastShared,
        lang: state.scene.lang,
        menu: state.moveMenu,
        showsOriginal: state.whatIf.showsOriginal,
        setup,
        isPage:
          setup !== undefined &&
          state.scene.story &&
          plan.form.kind === 'stills' &&
          screenOf(state).isWholePage,
        notice: this.#notice,
        buttonsOf: this.#verdictButtons(plan, this.#playable),
        isQuiet: !hasSeenTrouble,
        canUndo: this.#canUndo,
        hasWebsite: websiteOf(state) !== '',
        actions: this.#actions,
      };
      const isLatest = ([first]: readonly PlacedPicture[]) =>
        moves.length === 0 &&
        first?.panel.caseIndex === lastShared?.caseIndex &&
        first?.panel.caption?.mark === lastShared?.mark;
      return {
        sequel: variationSection(props),
        isPage: props.isPage,
        foldOf: (panel) => (props.showsOriginal ? undefined : foldOf(panel, lastShared, columnsFor(width))),
        overPictures: (pictures) => isLatest(pictures) && serverButtons(props, pictures),
      };
    } catch (thrown) {
      if (!isRefusal(thrown)) throw thrown;
      return { sequel: damageNotice(thrown.message, this.#actions) };
    }
  }

  /** The verdict of a variation that somebody has shared. Its buttons continue from the last panel. */
  sharedVerdict(plan: FigurePlan, verdict: WritesVerdict): ShownVariation {
    const last = stillAt(plan, { caseIndex: 0, atUs: Infinity });
    const point = { caseIndex: 0, atUs: last?.frame.atUs ?? 0 };
    this.#showHow.prepare(verdict, () => cutStory(this.#story, point), []);
    const buttonsOf = this.#verdictButtons(plan, withFork([], point));
    return { sequel: plan.answer?.box(buttonsOf) ?? verdictBox(plan, verdict, buttonsOf) };
  }

  #verdictButtons(plan: FigurePlan, attempts: Attempts): VariationProps['buttonsOf'] {
    const { state, dispatch } = this.props;
    const askLogs = (logs: string) => visit(state, `${websiteOf(state)}?logs=${logs}`);
    const play = (moves: readonly Move[], button: HTMLElement) => {
      const after = moves.reduce(withMove, attempts);
      const last = attempts.at(-1);
      const beforeShowHow = new Map(state.whatIf.beforeShowHow).set(
        writeAttempts(after),
        writeAttempts(attempts),
      );
      dispatch({ type: 'whatIfChanged', changes: { beforeShowHow } });
      if (last && !state.scene.variations) void this.#open(button, last, after);
      else this.#change(after);
    };
    return (row) => this.#showHow.of(row, plan, { play, askLogs: websiteOf(state) ? askLogs : undefined });
  }

  #undo(): void {
    const { state, dispatch } = this.props;
    const key = writeAttempts(this.#attempts);
    const beforeShowHow = new Map(state.whatIf.beforeShowHow);
    const kept = beforeShowHow.get(key);
    const before = this.#notice?.at === 'moves' ? this.#playable : undone(this.#attempts);
    if (beforeShowHow.delete(key)) dispatch({ type: 'whatIfChanged', changes: { beforeShowHow } });
    this.#change(kept === undefined ? before : readAttempts(kept), '[data-action=undo]');
  }

  get #canUndo(): boolean {
    return this.#attempts.length > 1 || this.#attempts.some(({ moves }) => moves.length > 0);
  }

  #play(attempt: Attempt, width: number): PlayedAttempt {
    const opening = attempt.setup && [attempt.setup, leavePaper(attempt.moves)];
    const forkKey = JSON.stringify([attempt.caseIndex, attempt.atUs, opening, this.#story]);
    const movesKey = `${width} ${attempt.moves.join()}`;
    const before = this.#latest?.forkKey === forkKey ? this.#latest : undefined;
    if (before?.movesKey === movesKey) return before;
    const cut = before?.continuation.cut ?? cutFor(this.#story, attempt);
    const { moves, notice } = playableMoves(cut, attempt);
    const continuation = continuationOf(
      cut,
      moves,
      { moment: this.props.viewModel, width },
      before?.continuation,
    );
    // A reload returns to where the reader was. A new case begins with its setup.
    const isNewCase = attempt.setup && attempt.moves.length === 0;
    if (!this.#latest && !isNewCase && isOwnPage(this.props.state)) this.#afterRendering(revealPanel);
    const isUndecided = continuation.verdict?.rows.some(({ fate }) => fate === 'CanBeLost');
    // *Show how* on a shared verdict makes the first moves at once.
    const wasInTrouble = this.#latest?.hasSeenTrouble ?? this.props.state.whatIf.beforeShowHow.size > 0;
    const hasSeenTrouble =
      isUndecided || !isAllWell(continuation.lines) || (wasInTrouble && moves.length > 0);
    this.#latest = { forkKey, movesKey, continuation, notice, hasSeenTrouble };
    return this.#latest;
  }

  get #actions(): VariationActions {
    const move = (made: Move) => this.#change(withMove(this.#playable, made));
    const openMenu = (menu: MoveMenu) => this.#showMenu(menu);
    return { ...this.#ownActions, ...menuActions(this.props.state.moveMenu, { move, openMenu }) };
  }

  readonly #ownActions: Omit<VariationActions, keyof MenuActions> = {
    attach: (section) => {
      this.#section = section;
      this.#keyListeners?.abort();
      if (section) queueMicrotask(() => this.#listenAround(section)); // lit-html has not inserted it yet
    },
    keyPressed: (event) => this.#keyPressed(event),
    undo: () => this.#undo(),
    startOwnCase: () => {
      const { state } = this.props;
      const lang = isChinese(state.scene.lang ?? '') ? '/lang=zh' : '';
      if (websiteOf(state)) visit(state, websiteOf(state) + OWN_CASE_URL + lang);
      else this.#change(withSetup(this.#attempts, FIRST_SETUP, 0));
    },
    changeSetup: (part) => {
      // It keeps the moves that this setup cannot play, because the next one may.
      const { setup = FIRST_SETUP, moves = [] } = this.#attempts.at(-1) ?? {};
      this.#store(withSetup(this.#attempts, { ...setup, ...part }, moves.length));
    },
    toggleOriginal: () => {
      const root = this.#section?.getRootNode() as ParentNode | undefined;
      const first = root?.querySelector('[data-fold=gone], [data-fold=blank]');
      const { state, dispatch } = this.props;
      dispatch({ type: 'whatIfChanged', changes: { showsOriginal: !state.whatIf.showsOriginal } });
      requestAnimationFrame(() =>
        (first ?? this.#section?.firstElementChild)?.scrollIntoView({ block: 'nearest' }),
      );
    },
    continueOnStage: () => this.continueOnStage(),
    share: () => figureSlots.share?.(this.props),
    edit: async ({ cut, moves }) =>
      visit(this.props.state, await editorLink(this.props.state, variationText(cut, moves))),
  };

  /** The focus can also be in the story's picture, or nowhere. In somebody else's page, keys outside the element are not ours. */
  #listenAround(section: Element): void {
    this.#keyListeners?.abort();
    this.#keyListeners = new AbortController();
    const listener = (event: Event) => {
      const target = event.target as Element;
      const isOurs = target === document.body || target.getRootNode() === section.getRootNode();
      if (section.isConnected && isOurs && !target.closest('dialog, input, textarea'))
        this.#keyPressed(event as KeyboardEvent);
    };
    const { signal } = this.#keyListeners;
    section.getRootNode().addEventListener('keydown', listener, { signal });
    if (isOwnPage(this.props.state)) document.addEventListener('keydown', listener, { signal });
  }

  #keyPressed(event: KeyboardEvent): void {
    const { key, ctrlKey, metaKey, altKey } = event;
    const isUndo = (ctrlKey || metaKey) && !altKey && shortcutKey(event) === 'z';
    if (isUndo && this.#canUndo) this.#undo();
    else if (key === 'Escape' && this.props.state.moveMenu !== SUGGESTED) this.#showMenu(SUGGESTED);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  #showMenu(menu: MoveMenu): void {
    const { state, dispatch } = this.props;
    const closed = state.moveMenu;
    dispatch({ type: 'menuOpened', menu });
    if (menu.type !== 'choice' || closed.type !== 'choice' || menu.choice !== closed.choice)
      this.#afterRendering(menu === SUGGESTED ? (section) => revealOpener(section, closed) : revealMenu);
    // Scrolling any earlier would move the servers under the reader's finger.
    else if (menu.chosen.length === menu.choice.most)
      this.#afterRendering((section) =>
        section.querySelector('.moves')?.scrollIntoView({ block: 'nearest' }),
      );
  }

  #store(attempts: Attempts): void {
    this.#attempts = attempts;
    this.#playable = attempts;
    this.#notice = null;
    this.props.dispatch({ type: 'sceneChanged', changes: { variations: writeAttempts(attempts) || null } });
  }

  #change(attempts: Attempts, focused?: string): void {
    this.#store(attempts);
    if (attempts.length > 0) this.#afterRendering((section) => revealPanel(section, focused));
    else requestAnimationFrame(() => this.#pressed?.focus());
  }

  #afterRendering(reveal: (section: Element) => void): void {
    requestAnimationFrame(() => this.#section && reveal(this.#section));
  }
}
