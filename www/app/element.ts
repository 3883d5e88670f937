// The element <raft-playground>: its life cycle, and the loop from an action over the new state to the next rendering.
//
// Each field of the scene is an attribute (stage/scene/fields.ts). docs/ELEMENT.md has the others. `linked` is for the playground's own page:
// it opens the page's URL, and keeps that a link to what it shows.
// The engine loads when the element becomes visible.

import { html, render, type TemplateResult } from 'lit-html';
import { Inactivity } from '../base/browser/inactivity.ts';
import { shortcutKey } from '../base/browser/shortcut-key.ts';
import { keepTranslatable } from '../base/browser/translation.ts';
import { engine } from '../base/engine/engine.ts';
import { lateLoads } from '../base/engine/lazy.ts';
import { t, withLabels } from '../base/translations/t.ts';
import type { Size } from '../diagrams/types.ts';
import { QuestionFocus } from '../features/ask/question-focus.ts';
import { FieldError } from '../features/figures/state/field-error.ts';
import { PUZZLE_VIEWS } from '../features/puzzles/view/stage-code.ts';
import { hasReads } from '../run/scenario/read-modes.ts';
import { Announcer } from '../stage/controller/announcer.ts';
import { EventScroll } from '../stage/controller/event-scroll.ts';
import { helpers } from '../stage/controller/helpers.ts';
import type { Scene } from '../stage/scene/scene.ts';
import { ALL_FIELDS, isGuided } from '../stage/scene/scene.ts';
import { isFullStage, isInArticle, screenOf } from '../stage/scene/screen.ts';
import { speedAt } from '../stage/scene/speed.ts';
import type { SceneLink } from '../stage/scene/url.ts';
import { Player } from '../stage/shell/playback.ts';
import { problem } from '../stage/state/actions.ts';
import { labelsOf } from '../stage/state/language.ts';
import { layoutFor } from '../stage/state/layout.ts';
import { slots } from '../stage/state/slots.ts';
import { isCatchingUp, type ViewModel, ViewModelBuilder } from '../stage/state/view-model.ts';
import { sheets } from '../stage/style/sheets.ts';
import { guardDoubleClicks } from './double-click.ts';
import { earlyPresses } from './early-presses.ts';
import { Effects } from './effects.ts';
import { FIRST_PICTURE } from './element-content.ts';
import { FIGURE_TEXT } from './figure-text-code.ts';
import { droppedOrPasted, openPasted, SCENARIO_EVENTS } from './files.ts';
import { belongsToFocus, figureKey, STOP_KEYS } from './keys.ts';
import { invalidAttributes, type Opening } from './link-opener.ts';
import { openingOf, sceneAttributes } from './opening.ts';
import { engineFailure, loadingPage, pageDrawer, unreadablePage } from './page.ts';
import type { Places } from './places.ts';
import {
  loadForFirstClick,
  loadForFirstPicture,
  loadForOpening,
  loadRestWhenIdle,
  SHORTCUTS,
} from './screen-code.ts';
import type { AppAction, AppHost, AppReport, AppState } from './state.ts';
import { AppStore } from './store.ts';

/**
 * Before these events, the page renders the effects of earlier actions, because their listeners read what is on the page. For example, a
 * field sends its value when it loses the focus. `input` is not in the list, because the field already shows what was typed.
 */
const RENDER_BEFORE = ['keydown', 'pointerdown', 'click', 'blur', 'submit'];

/** How long a slow picture, such as a chart, computes in each frame. This leaves time for the article to scroll. */
const PAINTING_SLICE_MS = 10;

export class RaftPlayground extends HTMLElement {
  static readonly observedAttributes: readonly string[] = [
    ...ALL_FIELDS.map(({ name }) => name),
    'scenario',
    'src',
    'link',
  ];

  /** Whether the element is part of another page, which has its own title and landmarks. */
  protected readonly guest: boolean = false;
  /** While this is set, the last rendering stays. */
  protected keepsPicture = false;
  protected readonly drawPage = pageDrawer();
  readonly #root = document.createElement('div');
  readonly #live = document.createElement('div');
  /** Not part of the template, which is not rendered during sliced work. */
  readonly #progress = document.createElement('progress');
  readonly #player: Player;
  readonly #announcer = new Announcer((words) => {
    this.#live.textContent = words;
  });
  readonly #sizes = new ResizeObserver((entries) => this.#resized(entries));
  readonly #sight = new IntersectionObserver((entries) =>
    this.#visibilityChanged(entries.some(({ isIntersecting }) => isIntersecting)),
  );

  readonly #inactivity = new Inactivity();
  readonly #eventScroll = new EventScroll();
  readonly #questionFocus = new QuestionFocus();
  readonly #store = new AppStore();
  #places: Places | null = null;
  #isReopening = false;
  #effects: Effects | null = null;
  #builder: ViewModelBuilder | null = null;
  #viewModel: ViewModel | null = null;
  #requestedFrame: number | null = null;
  #isRendering = false;
  #isVisible = false;
  /** Resolves when the engine has loaded and the first scenario is open. `null` until the element becomes visible. */
  #loading: Promise<void> | null = null;
  #loadingRest: Promise<void> | null = null;
  /** Whether the reader did anything since the last rendering. Otherwise only time has passed, and little has to be rendered. */
  #acted = true;

  constructor() {
    super();
    const shadow = this.attachShadow({ mode: 'open' });
    shadow.adoptedStyleSheets = sheets;
    this.#root.className = 'root';
    // The playground does not inherit the language of the page around it.
    this.#root.lang = this.#live.lang = 'en';
    this.#root.dir = 'ltr';
    this.#live.className = 'visually-hidden';
    this.#live.setAttribute('role', 'status');
    this.#progress.className = 'work-progress';
    this.#progress.setAttribute('aria-label', t('Simulating'));
    shadow.append(this.#root, this.#live);
    for (const type of RENDER_BEFORE)
      this.#root.addEventListener(type, this.#renderActions, { capture: true });
    guardDoubleClicks(this.#root);
    this.addEventListener('keydown', this.#keyPressed);
    // Safari does not focus a clicked button, but the nearest element that can take the focus. The keys need it inside.
    this.#root.tabIndex = -1;
    this.#store.subscribe((change) => this.#changed(change));
    this.#player = new Player({
      tick: (atUs) => {
        if (this.#isForgotten()) return this.act({ type: 'paused', by: 'inactivity' });
        this.#requestedFrame ??= 0; // renders in this frame, because a new request would wait for the next one
        // A reader who has chosen a speed wants to see time pass.
        const restUs = this.#followsStory() ? (this.#viewModel?.narration?.restUs ?? null) : null;
        this.act({ type: 'ticked', atUs, restUs });
        if (this.state.scene.atUs !== atUs || !this.#moveOnly()) this.#render();
      },
      requestFrame: (callback) =>
        requestAnimationFrame((now) => {
          this.#player.continueFrom(this.state.scene.atUs); // a seek may not have been rendered yet
          callback(now);
        }),
      cancelFrame: (handle) => cancelAnimationFrame(handle),
    });
  }

  connectedCallback(): void {
    this.#sizes.observe(this);
    this.#sight.observe(this);
    if (!this.guest) this.#inactivity.connect();
    lateLoads.addEventListener('settled', this.#partSettled);
    document.addEventListener('visibilitychange', this.#render);
    window.addEventListener('keydown', this.#keyPressed);
    for (const type of ['pointerdown', 'click', 'dragenter'])
      this.addEventListener(type, this.#readerActed, { capture: true });
    if (this.hasAttribute('linked'))
      for (const type of SCENARIO_EVENTS) window.addEventListener(type, this.#scenarioReceived);
    const { guest } = this;
    const home = guest ? '' : (this.getAttribute('home') ?? ''); // a guest has no pages of its own
    const prefersStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
    this.#store.apply({ type: 'hostChanged', host: { isEmbedded: guest, home, prefersStill } });
    if (this.#effects?.run.isSuspended) void this.ready();
    this.#render();
  }

  attributeChangedCallback(name: string, before: string | null, value: string | null): void {
    if (this.#effects === null) return; // loading reads all attributes
    const invalid = invalidAttributes(sceneAttributes(this), this.state.written.opened.names);
    const hasErrors = this.state.problem?.type === 'fieldsInvalid' || invalid !== '';
    if (FIGURE_TEXT.value?.isLiveField(name) && !hasErrors) void this.#changeField(name);
    else if (before !== value) this.reopen();
  }

  async #changeField(name: string): Promise<void> {
    await this.ready();
    FIGURE_TEXT.value?.changeField(this.#store, this, name, sceneAttributes(this));
  }

  disconnectedCallback(): void {
    this.#sizes.disconnect();
    this.#sight.disconnect();
    this.#inactivity.disconnect();
    lateLoads.removeEventListener('settled', this.#partSettled);
    document.removeEventListener('visibilitychange', this.#render);
    window.removeEventListener('keydown', this.#keyPressed);
    for (const type of SCENARIO_EVENTS) window.removeEventListener(type, this.#scenarioReceived);
    this.#player.stop();
    this.#effects?.latencies.follow(null);
    if (this.#requestedFrame !== null) cancelAnimationFrame(this.#requestedFrame);
    this.#requestedFrame = null;
    void this.#suspendIfRemoved();
  }

  async #suspendIfRemoved(): Promise<void> {
    await this.#loading;
    while (this.#effects?.run.pending) await this.#effects.run.pending;
    // By the next task, an element that only moves is back, and the calls that waited for the run are done.
    await new Promise((resolve) => setTimeout(resolve));
    if (!this.isConnected) this.#effects?.suspend();
  }

  async #load(): Promise<void> {
    try {
      const opening = this.opening();
      const [loaded, places] = await Promise.all([
        engine(),
        this.hasAttribute('linked') ? import('./places.ts') : null,
        loadForOpening(opening, this.guest),
      ]);
      this.#effects = new Effects(loaded, this.#store);
      if (places) this.#places = new places.Places(this.#store, this.#effects);
      await this.#open({});
      if (opening.url.fragment !== '') this.#places?.follow();
      await loadForFirstPicture(screenOf(this.state)); // a damaged link may open another screen
      // Starting these requests would delay the first frame. A whole stage in a post has much to load, and most readers never click it.
      if (!this.state.isEmbedded || !isFullStage(this.state))
        requestAnimationFrame(() => setTimeout(() => loadForFirstClick(this.state)));
    } catch (thrown) {
      console.error(thrown);
      this.#store.apply({ type: 'engineBroke', message: String(thrown) });
    }
  }

  async #open(kept: Partial<Scene>): Promise<void> {
    this.#store.apply({
      type: 'hostChanged',
      host: { isPinned: this.guest && this.hasAttribute('logs') },
    });
    await (this.#places ?? this.#effects?.opener)?.open({ ...this.opening(), kept });
  }

  /** What the element opens. */
  protected opening(): Opening {
    return openingOf(this, this.#places?.beforeReload);
  }

  protected setHost(host: Partial<AppHost>): void {
    this.#store.apply({ type: 'hostChanged', host });
  }

  #changed(change: AppAction | AppReport): void {
    if (change.type === 'editorRequested' && this.#viewModel) {
      const shown = { viewModel: this.#viewModel, state: this.state, dispatch: this.act };
      void helpers.openEditor?.(shown, () => this.leave());
    }
    if (change.type === 'sceneChanged' && 'variations' in change.changes) {
      // The URL follows at once, because the next click may leave the page. An answer writes its own (features/what-if/view/answer-page.ts).
      void this.leave();
      this.dispatchEvent(new CustomEvent('variations-change', { detail: change.changes.variations }));
    }
    if (change.type === 'restartRequested' && this.#effects === null) void this.#load();
    if (change.type !== 'ticked' && change.type !== 'playheadMoved') this.#acted = true;
    this.#requestRender();
  }

  /** The playhead, in milliseconds of simulated time. */
  get currentTime(): number {
    return this.state.scene.atUs / 1000;
  }

  set currentTime(ms: number) {
    void this.seek(ms);
  }

  get paused(): boolean {
    return !this.state.scene.playing;
  }

  /** Plays the run from the playhead on, or from the start if it has ended. */
  async play(): Promise<void> {
    await this.inOrder(() => this.paused && this.act({ type: 'playToggled' }));
  }

  pause(): Promise<void> {
    return this.inOrder(() => this.act({ type: 'paused' }));
  }

  /** Moves the playhead to a time in milliseconds. */
  seek(ms: number): Promise<void> {
    return this.inOrder(() => this.act({ type: 'scrubbed', atUs: Math.round(ms * 1000) || 0 }));
  }

  /** Makes a call after the earlier ones have taken effect, and resolves when it has too. */
  protected async inOrder<Result>(call: () => Result): Promise<Result> {
    await this.ready();
    const run = this.#effects?.run;
    while (run?.pending) await run.pending;
    const result = call();
    await run?.pending;
    return result;
  }

  protected get state(): AppState {
    return this.#store.state;
  }

  /** The link to what the playground shows; `null` while it loads. */
  protected currentLink(): SceneLink | null {
    return this.#effects?.link()?.() ?? null;
  }

  /** Changes the playground as a reader would. */
  protected readonly act = this.#store.dispatch;

  /** Like {@link act}, for what the reader does outside the element. */
  protected async actForReader(action: AppAction): Promise<void> {
    await this.ready();
    this.#readerActed();
    this.act(action);
  }

  /** Writes the run and its moment into the address, so that *Back* returns here. */
  protected async leave(): Promise<void> {
    await this.#places?.leave();
  }

  /** Leaves a lesson or another borrowed run for the visitor's own. Returns false if there is none to return to. */
  protected returnToOwnRun(): boolean {
    return this.#places?.returnToOwnRun() ?? false;
  }

  /** Loads the playground even if it is out of sight. Resolves when its scenario is open. */
  protected ready(): Promise<void> {
    const effects = this.#effects;
    if (effects?.run.isSuspended && !this.#isReopening && !effects.opener.isBusy)
      this.#loading = effects.wake().catch(effects.run.failed);
    this.#loading ??= this.#load();
    return this.#loading;
  }

  /** Opens what the attributes name, after they have changed. */
  protected reopen(): void {
    if (this.#isReopening) return;
    this.#isReopening = true;
    // A script often changes several attributes in a row.
    this.#loading = Promise.resolve().then(() => {
      const { mode, view, speed, playing } = this.state.scene;
      this.#isReopening = false;
      return this.#open(isGuided(mode) ? {} : { view, speed, playing });
    });
  }

  readonly #partSettled = (): void => {
    this.#acted = true;
    this.#requestRender();
  };

  #requestRender(): void {
    if (!this.isConnected) return;
    this.#requestedFrame ??= requestAnimationFrame(this.#render);
  }

  /** Renders the effects of the latest actions at once, before the next event reaches the page. */
  readonly #renderActions = (): void => {
    // Rendering may itself cause such an event: a removed field loses the focus.
    if (this.#acted && this.#requestedFrame !== null && !this.#isRendering) this.#render();
  };

  /** Between two events only positions change. Returns false if more has changed, or if a render was requested anyway. */
  #moveOnly(): boolean {
    if (this.#acted || this.#requestedFrame !== 0) return false;
    if (this.#effects?.run.work || !this.#builder?.move(this.state)) return false;
    this.#requestedFrame = null;
    this.#announce();
    return true;
  }

  #followsStory(): boolean {
    return this.state.scene.speed === null && screenOf(this.state).pace !== 'fixed';
  }

  #isForgotten(): boolean {
    return screenOf(this.state).pace === 'live' && this.#inactivity.isInactive;
  }

  #announce(): void {
    const { layout } = screenOf(this.state);
    // A question and a figure have their own live regions.
    if (!this.#viewModel || layout === 'question' || layout === 'figure') return;
    // So has a lesson, and its events have words only in English.
    if (layout === 'lesson' && labelsOf(this.state)) return;
    const task = PUZZLE_VIEWS.value?.spokenTask({ viewModel: this.#viewModel, state: this.state });
    this.#announcer.tell(this.#viewModel, this.state.scene.playing, performance.now(), task);
  }

  readonly #render = (): void => {
    if (this.#requestedFrame !== null) cancelAnimationFrame(this.#requestedFrame);
    this.#requestedFrame = null;
    this.#showProgress();
    if (this.#effects?.run.work || this.keepsPicture) return;
    this.#isRendering = true;
    try {
      const labels = labelsOf(this.state);
      const lang = labels ? 'zh-Hans' : 'en';
      if (this.#root.lang !== lang) this.#root.lang = this.#live.lang = lang;
      withLabels(labels, () => {
        this.#viewModel = this.#buildViewModel();
        render(this.#template(), this.#root);
        keepTranslatable(this.#root);
        this.#rendered();
      });
    } catch (thrown) {
      this.#effects?.run.broke(thrown);
    }
    this.#isRendering = false;
    this.#replaceFirstPicture();
  };

  #showProgress(): void {
    const { progress } = this.state;
    if (progress === null) this.#progress.remove();
    else if (!this.#progress.isConnected) this.#root.before(this.#progress);
    if (progress) this.#progress.value = progress;
    else this.#progress.removeAttribute('value');
  }

  /** Measures and draws the first run within one frame, so that no empty frame follows the picture that was drawn ahead. */
  #replaceFirstPicture(): void {
    const picture = this.#viewModel && this.querySelector(FIRST_PICTURE);
    if (!picture) return;
    const replay = earlyPresses(picture);
    picture.remove();
    this.#measureAndRender();
    if (replay(this.#root)) this.#readerActed();
  }

  #buildViewModel(): ViewModel | null {
    const run = this.#effects?.run;
    const session = run?.session;
    if (!session || (screenOf(this.state).layout === 'figure' && this.state.figure === null)) {
      this.#builder = null;
      return null;
    }
    if (this.#builder?.session !== session) this.#builder = new ViewModelBuilder(session);
    if (this.#acted) {
      this.#builder.invalidateAll();
      run.followComparison();
    }
    return this.#builder.build(this.state, run.compared);
  }

  #template(): TemplateResult {
    if (this.state.phase === 'broken') return engineFailure(this.state, this.act);
    if (this.#viewModel === null)
      return this.state.errors.length > 0 || this.state.problem?.type === 'linkUnreadable'
        ? unreadablePage(this.state)
        : html`<slot name="first-picture">${loadingPage()}</slot>`;
    return this.draw(this.#viewModel);
  }

  protected draw(viewModel: ViewModel): TemplateResult {
    return this.drawPage({ viewModel, state: this.state, dispatch: this.act });
  }

  /** Called after each rendering. Does the work that depends on it, such as measuring and scrolling. */
  #rendered(): void {
    const { playing, atUs, speed } = this.state.scene;
    const isSeen = this.#isVisible && document.visibilityState === 'visible';
    const running = playing && isSeen;
    const told = this.#viewModel?.narration;
    const isToldPace = this.#followsStory() || (told?.isPaceFixed && screenOf(this.state).pace !== 'fixed');
    const pace = isToldPace ? (told?.pace ?? slots.guide?.pace(this.state)) : undefined;
    const { figure, scene } = this.state;
    this.#player.follow(
      atUs,
      running,
      figure?.plan.pace(scene, figure.isAdvancing) ?? pace ?? speedAt(speed),
    );
    // Elements appear and disappear through actions, not through time. Searching for them in every frame would take a tenth of its time.
    const acted = !playing || this.#acted;
    this.#acted = false;
    if (acted) this.#observeSizes();
    if (this.#viewModel === null) return;
    if (acted && screenOf(this.state).layout !== 'figure') SHORTCUTS.request(); // it may have opened as a figure
    if (this.#effects) this.shown(this.#viewModel, this.state, this.#effects.run.identity);
    if (acted || !running) this.#compareReads(this.#viewModel);
    const { branchComparison, frame, narration } = this.#viewModel;
    if (isSeen) this.#continuePaintings();
    if (narration?.isReading && !running) this.#requestRender();
    if (branchComparison !== null && isCatchingUp(branchComparison.frame, frame.atUs)) this.#requestRender();
    this.#announce();
    this.#eventScroll.follow(this.#root, this.state.scene);
    this.#questionFocus.follow(this.#root, this.state);
  }

  #continuePaintings(): void {
    try {
      if (this.state.figure?.plan.paintings.some((one) => one.work?.(PAINTING_SLICE_MS)))
        this.#requestRender();
    } catch (thrown) {
      if (!(thrown instanceof FieldError)) throw thrown;
      this.#store.apply(problem({ type: 'fieldsInvalid', reason: thrown.message }));
    }
  }

  /** Called after each rendering of a run. The embedded element overrides it to send events to its page. */
  protected shown(_viewModel: ViewModel, _state: AppState, _run: object): void {}

  /** Compares the read modes only while the result is visible. */
  #compareReads({ scenario, text }: ViewModel): void {
    const seen =
      this.#isVisible && document.visibilityState === 'visible' && this.#root.querySelector('.reads-card');
    this.#effects?.latencies.follow(seen && hasReads(scenario) ? text : null);
  }

  /** Measures the areas of the diagrams, which exist only after the first rendering. Each diagram is drawn at the size of its area. */
  #observeSizes(): void {
    for (const place of this.#root.querySelectorAll('[data-picture]')) this.#sizes.observe(place);
  }

  /** Renders at once, at the size that was measured last. That forces no layout. */
  protected renderUnmeasured(): void {
    this.#render();
  }

  /** Renders at once and at the present size. Printing does not wait for the next frame. */
  protected renderNow(): void {
    this.#render(); // creates the areas of the diagrams
    this.#measureAndRender();
  }

  #measureAndRender(): void {
    const areas = this.#root.querySelectorAll('[data-picture]');
    const measured = (target: Element) => ({ target, contentRect: target.getBoundingClientRect() });
    this.#resized(Array.from(areas, measured));
    this.#render();
  }

  #resized(entries: readonly Pick<ResizeObserverEntry, 'target' | 'contentRect'>[]): void {
    const size: Partial<Record<keyof AppState['size'], Size>> = {};
    for (const { target, contentRect } of entries) {
      const name = (target as HTMLElement).dataset.picture as keyof AppState['size'] | undefined;
      if (name) size[name] = { width: Math.floor(contentRect.width), height: Math.floor(contentRect.height) };
    }
    const page = { width: this.clientWidth, height: this.clientHeight };
    this.act({ type: 'resized', layout: layoutFor(page), page, size });
  }

  #visibilityChanged(inSight: boolean): void {
    this.#isVisible = inSight;
    if (inSight) void this.ready();
    this.#requestRender();
  }

  /** Opens a scenario or logs that are dropped or pasted, as a file or as text. */
  readonly #scenarioReceived = async (event: Event): Promise<void> => {
    const given = droppedOrPasted(event);
    if (!given || (await helpers.openTrace?.(given, () => this.leave()))) return;
    await this.#loading;
    this.#places?.follow();
    await openPasted(given, this.#store);
  };

  /** After the reader's first action, the page's URL becomes a link to the run. */
  readonly #readerActed = (): void => {
    this.#places?.follow();
    if (this.#viewModel && !isInArticle(this.state)) this.#loadingRest ??= loadRestWhenIdle(this.state);
  };

  /** The element hears its own keys first, so that those of a guest do not reach the page around it. */
  readonly #keyPressed = (event: KeyboardEvent): void => {
    // If nothing has the focus, keys are shortcuts only for a playground that fills the page, not for one within an article.
    // A closed dialog returns the focus to the bar's Share button.
    const isOutside = event.target instanceof Element && event.target.matches('body, .site-share');
    const wholePage = isOutside && this.clientHeight >= window.innerHeight * 0.8;
    if (event.currentTarget !== this && !wholePage) return;
    if (isInArticle(this.state) && !this.takesKeyInArticle(event)) return;
    this.#readerActed();
    const isUsed = belongsToFocus(event) || this.#useShortcut(event);
    if (isUsed && this.guest) event.stopPropagation();
  };

  /** All other keys belong to the article. */
  protected takesKeyInArticle({ key, shiftKey, currentTarget }: KeyboardEvent): boolean {
    if (!this.state.figure?.plan.hasStopButtons) return key === ' ' && !this.state.scene.story;
    const hasFocus = currentTarget === this || !this.guest;
    return hasFocus && !shiftKey && (key === ' ' || key in STOP_KEYS);
  }

  #useShortcut(event: KeyboardEvent): boolean {
    this.#renderActions();
    if (this.#viewModel === null) return false;
    const { frame, violation, narration, reachedUs, ui } = this.#viewModel;
    // Zooming begins with the window that the diagram shows.
    const state = { ...this.state, scene: { ...this.state.scene, window: ui.window } };
    const shortcut = SHORTCUTS.value?.shortcut ?? figureKey;
    const action = shortcut(shortcutKey(event), state, frame, violation, narration, reachedUs);
    if (!action) return false;
    event.preventDefault();
    // A key that is held down must not skip a lesson's text, or end a talk.
    const isHeld = event.repeat && (action.type === 'lessonCommanded' || event.key === 'Escape');
    if (!isHeld) this.act(action);
    return true;
  }
}
