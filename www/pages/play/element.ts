// The element <raft-playground>: its life cycle, and the loop from an action over the new state to the next rendering.
//
// Attributes (docs/EMBEDDING.md has them all):
//   scenario, src, link   what to run: a built-in scenario, the address of a text, or a link; otherwise the text between the tags
//   linked                runs what the page's address links to, and keeps the address a link to the current run
//   at                    the time at which to begin, such as `600ms`
//   playing, speed        starts playback as soon as the element is visible, unless the reader prefers reduced motion
//   view, controls        shows one view alone; `all`, `explore`, `time`, `play` or `none` of the controls around it
//   lesson, edit          opens a lesson, or the editor
//   logs, ask             opens *Ask the logs* with these logs, and asks the reader first
//   theme                 `light` or `dark`; otherwise the system's setting
// The engine loads when the element becomes visible.

import { html, render, type TemplateResult } from 'lit-html';
import type { Size, Ui } from '../../diagrams/types.ts';
import { engine } from '../../engine/engine.ts';
import { lateLoads } from '../../engine/lazy.ts';
import { PARTS } from '../../panels/on-demand.ts';
import {
  engineFailure,
  LESSON_VIEW,
  loadingPage,
  page,
  unreadableScenario,
  WORKBENCH,
} from '../../panels/page.ts';
import {
  DEFAULT_SCENARIO,
  OPENING,
  SCENARIO_NOT_LOADED,
  scenarioText,
  unknownScenario,
} from '../../scenario/catalog.ts';
import { fetchText } from '../../scenario/fetch-text.ts';
import { hasReads } from '../../scenario/read-modes.ts';
import { Player } from '../../shell/playback.ts';
import type { Action } from '../../state/actions.ts';
import { layoutFor, parseChrome, parseView } from '../../state/layout.ts';
import { lessonPace } from '../../state/lesson.ts';
import { HINT_COUNT, INITIAL_STATE, SPEEDS, type State, speedOf } from '../../state/state.ts';
import { update } from '../../state/update.ts';
import { isCatchingUp, type ViewModel, ViewModelBuilder } from '../../state/view-model.ts';
import { sheets } from '../../style/sheets.ts';
import { helpers } from '../run/helpers.ts';
import { Announcer } from './announcer.ts';
import { earlyPresses } from './early-presses.ts';
import { Effects } from './effects.ts';
import { FIRST_PICTURE, microseconds, ownText } from './element-content.ts';
import { hasReadHints, prefersWorkbench, rememberWorkbench } from './memory.ts';
import { belongsToFocus, shortcut } from './shortcuts.ts';

/** Events that can bring a scenario from outside the page. */
const SCENARIO_EVENTS = ['dragover', 'drop', 'paste'];

/**
 * Before these events, the page renders the effects of earlier actions, because their listeners read what is on the page. For example, a
 * field sends its value when it loses the focus. `input` is not in the list, because the field already shows what was typed.
 */
const RENDER_BEFORE = ['keydown', 'pointerdown', 'click', 'blur', 'submit'];

/** Attributes that say what to show. Without them, a lesson and a link, a new visitor sees the stage. */
const NAMED = ['scenario', 'src', 'edit', 'view'];

export class RaftPlayground extends HTMLElement {
  static readonly observedAttributes: readonly string[] = ['view', 'controls', 'speed'];

  /** Whether the element is part of another page, which has its own title and landmarks. */
  protected readonly guest: boolean = false;
  readonly #root = document.createElement('div');
  readonly #live = document.createElement('div');
  readonly #player: Player;
  readonly #announcer = new Announcer((words) => {
    this.#live.textContent = words;
  });
  readonly #sizes = new ResizeObserver((entries) => this.#resized(entries));
  readonly #sight = new IntersectionObserver((entries) =>
    this.#visibilityChanged(entries.some(({ isIntersecting }) => isIntersecting)),
  );

  #state: State = INITIAL_STATE;
  #effects: Effects | null = null;
  #builder: ViewModelBuilder | null = null;
  #viewModel: ViewModel | null = null;
  #requestedFrame: number | null = null;
  #isRendering = false;
  #isVisible = false;
  /** Whether the first scenario is open. */
  #isOpen = false;
  /** Resolves when the engine has loaded and the first scenario is open. `null` until the element becomes visible. */
  #loading: Promise<void> | null = null;
  /** Whether the reader did anything since the last rendering. Otherwise only time has passed, and little has to be rendered. */
  #acted = true;
  #scrolledToEvent = '';
  /** What had the focus before the open menu of the stage. */
  #menuOpener: Element | null = null;
  #wasAsking = false;

  constructor() {
    super();
    const shadow = this.attachShadow({ mode: 'open' });
    shadow.adoptedStyleSheets = sheets;
    this.#root.className = 'root';
    // The playground speaks English, whatever the language of the page around it.
    this.#root.lang = this.#live.lang = 'en';
    this.#root.dir = 'ltr';
    this.#live.className = 'visually-hidden';
    this.#live.setAttribute('role', 'status');
    shadow.append(this.#root, this.#live);
    for (const type of RENDER_BEFORE)
      this.#root.addEventListener(type, this.#renderActions, { capture: true });
    this.addEventListener('keydown', this.#keyPressed);
    this.#player = new Player({
      tick: (atUs) => {
        this.#requestedFrame ??= 0; // renders in this frame, because a new request would wait for the next one
        // A reader who has chosen a speed wants to see time pass.
        const restUs = (this.#state.hasOwnSpeed ? null : this.#viewModel?.story?.restUs) ?? Infinity;
        this.#dispatch({ type: 'ticked', atUs: Math.min(atUs, restUs), rests: atUs >= restUs });
        this.#render();
      },
      requestFrame: (callback) => requestAnimationFrame(callback),
      cancelFrame: (handle) => cancelAnimationFrame(handle),
    });
  }

  connectedCallback(): void {
    this.#sizes.observe(this);
    this.#sight.observe(this);
    lateLoads.addEventListener('settled', this.#partSettled);
    document.addEventListener('visibilitychange', this.#render);
    window.addEventListener('keydown', this.#keyPressed);
    for (const type of ['pointerdown', 'click', 'dragenter'])
      this.addEventListener(type, this.#readerActed, { capture: true });
    if (this.hasAttribute('linked'))
      for (const type of SCENARIO_EVENTS) window.addEventListener(type, this.#scenarioReceived);
    const { guest } = this;
    const nextHint = guest || this.inert || hasReadHints() ? HINT_COUNT : this.#state.nextHint;
    this.#state = {
      ...this.#state,
      nextHint,
      isEmbedded: guest,
      home: guest ? '' : (this.getAttribute('home') ?? ''), // a guest has no pages of its own
      prefersStill: matchMedia('(prefers-reduced-motion: reduce)').matches,
    };
    this.#render();
  }

  attributeChangedCallback(name: string, _: string | null, value: string | null): void {
    if (name === 'view') this.#dispatch({ type: 'viewChosen', view: parseView(value) });
    else if (name === 'controls') this.#dispatch({ type: 'chromeChosen', chrome: parseChrome(value) });
    else if (name === 'speed')
      this.#dispatch({ type: 'speedChanged', speed: value === null ? null : speedOf(value) });
  }

  disconnectedCallback(): void {
    this.#sizes.disconnect();
    this.#sight.disconnect();
    lateLoads.removeEventListener('settled', this.#partSettled);
    document.removeEventListener('visibilitychange', this.#render);
    window.removeEventListener('keydown', this.#keyPressed);
    for (const type of SCENARIO_EVENTS) window.removeEventListener(type, this.#scenarioReceived);
    this.#player.stop();
    this.#effects?.reads.stop();
    if (this.#requestedFrame !== null) cancelAnimationFrame(this.#requestedFrame);
    this.#requestedFrame = null;
  }

  async #load(): Promise<void> {
    try {
      const asksOnStage = this.hasAttribute('logs') && !this.hasAttribute('view');
      if (asksOnStage || this.#isFirstVisit()) this.#dispatch({ type: 'viewChosen', view: 'stage' });
      const isOnStage = this.#state.soloView === 'stage';
      const [loaded] = await Promise.all([engine(), isOnStage ? null : WORKBENCH.load()]);
      this.#effects = new Effects(loaded, this.#dispatch);
      this.#dispatch({ type: 'engineLoaded' });
      await this.#openFirst();
      this.#isOpen = true;
      if (this.hasAttribute('linked')) this.#effects.places.listen();
      if (this.#link() !== '') this.#follow();
      if (this.#state.soloView === 'stage' && this.#state.chrome !== 'play') PARTS.menu.request();
    } catch (thrown) {
      console.error(thrown);
      this.#dispatch({ type: 'engineBroke', message: String(thrown) });
    }
  }

  /** The link to open first: the attribute `link`, or the page's address. */
  #link(): string {
    const follows = this.hasAttribute('linked') && !this.getAttribute('lesson');
    return this.getAttribute('link') ?? (follows ? location.hash.slice(1) : '');
  }

  /** Whether a visitor opens the playground itself, without a link, and did not use the workbench last time. */
  #isFirstVisit(): boolean {
    const isNamed =
      this.#link() !== '' || this.getAttribute('lesson') || NAMED.some((name) => this.hasAttribute(name));
    return this.hasAttribute('linked') && !isNamed && !prefersWorkbench();
  }

  async #openFirst(): Promise<void> {
    const link = this.#link();
    const restsAtLink = link !== '' && (await this.#effects?.places.open(link));
    if (link === '') await this.#openUnlinked();
    const atUs = microseconds(this.getAttribute('at') ?? '');
    if (atUs !== null) this.#dispatch({ type: 'scrubbed', atUs });
    if (this.hasAttribute('edit')) this.#dispatch({ type: 'editorToggled' });
    const lesson = this.getAttribute('lesson');
    if (lesson) this.#dispatch({ type: 'lessonCommanded', command: { type: 'open', name: lesson } });
    else if (lesson === '') this.#dispatch({ type: 'lessonsToggled' });
    const logs = this.getAttribute('logs');
    this.#state = { ...this.#state, isQuestionSet: this.guest && logs !== null };
    if (logs !== null) this.#dispatch({ type: 'logsAsked', logs, ask: this.getAttribute('ask') });
    const isStill = restsAtLink || lesson !== null || logs !== null || this.#state.prefersStill;
    if (this.hasAttribute('playing') && !isStill) this.#dispatch({ type: 'playToggled' });
  }

  async #openUnlinked(): Promise<void> {
    const own = ownText(this);
    const src = this.getAttribute('src');
    if (own !== '') this.#dispatch({ type: 'scenarioApplied', text: own });
    else if (src !== null) await this.#openFrom(src);
    else
      await this.#openNamed(
        this.getAttribute('scenario') || (this.#isFirstVisit() ? OPENING : DEFAULT_SCENARIO),
      );
  }

  /** Opens the scenario at an address. If it cannot be fetched, opens the first built-in scenario and says why. */
  async #openFrom(address: string): Promise<void> {
    try {
      this.#dispatch({
        type: 'scenarioApplied',
        text: await fetchText(address),
      });
    } catch (thrown) {
      await this.#openNamed(DEFAULT_SCENARIO);
      this.#dispatch({ type: 'commandRefused', message: (thrown as Error).message });
    }
  }

  /** Opens a built-in scenario. If it does not exist or cannot be fetched, opens the first one and says why. */
  async #openNamed(name: string): Promise<void> {
    const text = await scenarioText(name).catch(() => undefined);
    this.#dispatch({ type: 'presetChosen', name: text ? name : DEFAULT_SCENARIO });
    if (!text)
      this.#dispatch({
        type: 'commandRefused',
        message: text === null ? unknownScenario(name) : SCENARIO_NOT_LOADED,
      });
  }

  readonly #dispatch = (action: Action): void => {
    this.#state = update(this.#state, action);
    if (action.type === 'viewChosen' && this.hasAttribute('linked'))
      rememberWorkbench(action.view !== 'stage');
    if (action.type === 'restartRequested' && this.#effects === null) void this.#load();
    this.#effects?.perform(action, this.#state);
    if (action.type !== 'ticked' && action.type !== 'playheadMoved') this.#acted = true;
    this.#requestRender();
  };

  /** Changes the playground as a reader would. The embedded element uses it for its page. */
  protected act(action: Action): void {
    this.#dispatch(action);
  }

  /** Like {@link act}, for what the reader does outside the element. */
  protected async actForReader(action: Action): Promise<void> {
    await this.ready();
    this.#readerActed();
    this.#dispatch(action);
  }

  /** Writes the run and its moment into the address, so that *Back* returns here. */
  protected async leave(): Promise<void> {
    await this.#effects?.places.leave();
  }

  /** Loads the playground even if it is out of sight. Resolves when its scenario is open. */
  protected ready(): Promise<void> {
    this.#loading ??= this.#load();
    return this.#loading;
  }

  /** Opens what the attributes name, after they have changed. */
  protected async reopen(): Promise<void> {
    if (this.#loading === null) return;
    await this.#loading;
    await this.#openFirst();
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

  readonly #render = (): void => {
    if (this.#requestedFrame !== null) cancelAnimationFrame(this.#requestedFrame);
    this.#requestedFrame = null;
    this.#isRendering = true;
    try {
      this.#viewModel = this.#buildViewModel();
      render(this.#template(), this.#root);
      this.#rendered();
    } catch (thrown) {
      this.#effects?.broke(thrown);
    }
    this.#isRendering = false;
    this.#replaceFirstPicture();
  };

  /** Measures and draws the first run within one frame, so that no empty frame follows the picture that was drawn ahead. */
  #replaceFirstPicture(): void {
    const picture = this.#viewModel && this.querySelector(FIRST_PICTURE);
    if (!picture) return;
    const replay = earlyPresses(picture);
    picture.remove();
    this.renderNow();
    if (replay(this.#root)) this.#readerActed();
  }

  #buildViewModel(): ViewModel | null {
    const session = this.#effects?.session ?? null;
    if (session === null) {
      this.#builder = null;
      return null;
    }
    if (this.#builder?.session !== session) this.#builder = new ViewModelBuilder(session);
    if (this.#acted) this.#builder.invalidateAll();
    return this.#builder.build(this.#state, this.#effects?.undoable ?? null);
  }

  #template(): TemplateResult {
    if (this.#state.phase === 'broken') return engineFailure(this.#state, this.#dispatch);
    if (this.#viewModel === null)
      return this.#state.errors.length > 0
        ? unreadableScenario(this.#state)
        : html`<slot name="first-picture">${loadingPage()}</slot>`;
    return page(this.#viewModel, this.#state, this.#dispatch);
  }

  /** Called after each rendering. Does the work that depends on it, such as measuring and scrolling. */
  #rendered(): void {
    const { playing, atUs, speed, hasOwnSpeed } = this.#state;
    const running = playing && this.#isVisible && document.visibilityState === 'visible';
    const pace = hasOwnSpeed ? undefined : (this.#viewModel?.story?.pace ?? lessonPace(this.#state));
    this.#player.follow(atUs, running, pace ?? SPEEDS[speed] ?? 1);
    // Elements appear and disappear through actions, not through time. Searching for them in every frame would take a tenth of its time.
    const acted = !playing || this.#acted;
    this.#acted = false;
    if (acted) this.#observeSizes();
    if (this.#viewModel === null) return;
    if (this.#builder) this.shown(this.#viewModel, this.#state, this.#builder);
    if (acted || !running) this.#compareReads(this.#viewModel);
    const { branchComparison, frame, story } = this.#viewModel;
    if (story?.isReading && !running) this.#requestRender();
    if (branchComparison !== null && isCatchingUp(branchComparison.frame, frame.atUs)) this.#requestRender();
    if (this.#state.logsView !== 'open') this.#announcer.tell(this.#viewModel, playing, performance.now());
    this.#scrollEvents();
    const sheet = acted ? this.#root.querySelector<HTMLElement>('.sheet') : null;
    if (sheet && !sheet.contains(this.shadowRoot?.activeElement ?? null))
      focusFirst(sheet, 'input[type=search]');
    if (acted) this.#focusMenu();
    this.#focusAfterQuestion();
  }

  /** The focus was in *Ask the logs*. It goes on to the story that plays an answer, or back to the button that opened the view. */
  #focusAfterQuestion(): void {
    const { logsView } = this.#state;
    const next = logsView === 'left' ? '.stage-controls .primary' : '.ask-logs';
    if (this.#wasAsking && logsView !== 'open')
      this.#root.querySelector<HTMLElement>(next)?.focus({ preventScroll: true });
    this.#wasAsking = logsView === 'open';
  }

  /** Moves the focus into a menu that has just opened, and back after it has closed. */
  #focusMenu(): void {
    const menu = this.#root.querySelector<HTMLElement>('.stage-menu');
    const focused = this.shadowRoot?.activeElement ?? null;
    const isNew = this.#menuOpener === null || focused === null; // another menu can replace the one with the focus
    if (menu !== null && isNew) {
      this.#menuOpener ??= focused ?? this.#root;
      focusFirst(menu, 'input');
    } else if (menu === null && this.#menuOpener !== null) {
      if (focused === null) (this.#menuOpener as HTMLElement | SVGElement).focus({ preventScroll: true });
      this.#menuOpener = null;
    }
  }

  /** Called after each rendering of a run. The embedded element overrides it to send events to its page. */
  protected shown(_viewModel: ViewModel, _state: State, _run: object): void {}

  /** Compares the read modes only while the result is visible. */
  #compareReads({ scenario, text }: ViewModel): void {
    const seen =
      this.#isVisible && document.visibilityState === 'visible' && this.#root.querySelector('.reads-card');
    this.#effects?.reads.follow(seen && hasReads(scenario) ? text : null);
  }

  /** Measures the areas of the diagrams, which exist only after the first rendering. Each diagram is drawn at the size of its area. */
  #observeSizes(): void {
    for (const place of this.#root.querySelectorAll('[data-picture]')) this.#sizes.observe(place);
  }

  /** Scrolls the event list to the selected event or to the playhead, but only once, so that the reader can scroll away. */
  #scrollEvents(): void {
    const { selection, level, playing } = this.#state;
    // During playback the list follows its own end. Measuring it in every frame would cost more than the rest of the rendering.
    const box = playing ? null : this.#root.querySelector<HTMLElement>('#events');
    const seq = selection?.type === 'event' ? selection.seq : box?.dataset.current;
    const row = box?.querySelector<HTMLElement>(`[data-seq="${seq}"]`);
    const key = `${seq} ${selection?.type} ${level}`;
    if (playing) this.#scrolledToEvent = '';
    if (box && row && key !== this.#scrolledToEvent) {
      this.#scrolledToEvent = key;
      const top = row.getBoundingClientRect().top - box.getBoundingClientRect().top + box.scrollTop;
      const above = top < box.scrollTop;
      const below = top + row.offsetHeight > box.scrollTop + box.clientHeight * 0.85;
      if (above || below)
        box.scrollTop =
          top - Math.max(0, Math.min(box.clientHeight * 0.6, box.clientHeight - row.offsetHeight - 8));
    }
  }

  /** Renders at once and at the present size. Printing does not wait for the next frame. */
  protected renderNow(): void {
    this.#render(); // creates the areas of the diagrams
    const areas = this.#root.querySelectorAll('[data-picture]');
    const measured = (target: Element) => ({ target, contentRect: target.getBoundingClientRect() });
    this.#resized(Array.from(areas, measured));
    this.#render();
  }

  #resized(entries: readonly Pick<ResizeObserverEntry, 'target' | 'contentRect'>[]): void {
    const size: Partial<Record<keyof Ui['size'], Size>> = {};
    for (const { target, contentRect } of entries) {
      const name = (target as HTMLElement).dataset.picture as keyof Ui['size'] | undefined;
      if (name) size[name] = { width: Math.floor(contentRect.width), height: Math.floor(contentRect.height) };
    }
    const page = { width: this.clientWidth, height: this.clientHeight };
    this.#dispatch({ type: 'resized', layout: layoutFor(page), page, size });
  }

  #visibilityChanged(inSight: boolean): void {
    this.#isVisible = inSight;
    if (inSight) void this.ready();
    this.#requestRender();
  }

  /** Opens a scenario or logs that are dropped or pasted, as a file or as text. Text that is pasted into a field stays there. */
  readonly #scenarioReceived = async (event: Event): Promise<void> => {
    const { dataTransfer, clipboardData } = event as DragEvent & ClipboardEvent;
    if (dataTransfer) event.preventDefault();
    else if (belongsToFocus(event as KeyboardEvent)) return;
    const data = dataTransfer ?? clipboardData;
    const given = data?.files[0] ?? data?.getData('text'); // empty while it is still dragged
    if (!given || (await helpers.openTrace?.(given, () => this.leave()))) return;
    await this.#loading;
    this.#follow();
    await this.#effects?.openPasted(given);
  };

  /** After the reader's first action, the page's address becomes a link to the run. */
  readonly #follow = (): void => {
    if (this.#isOpen && this.hasAttribute('linked')) this.#effects?.places.follow();
  };

  readonly #readerActed = (): void => {
    this.#follow();
    if (this.#state.chrome !== 'play')
      for (const part of [WORKBENCH, LESSON_VIEW, ...Object.values(PARTS)]) part.request();
  };

  /** The element hears its own keys first, so that those of a guest do not reach the page around it. */
  readonly #keyPressed = (event: KeyboardEvent): void => {
    // If nothing has the focus, keys are shortcuts only for a playground that fills the page, not for one within an article.
    const wholePage = event.target === document.body && this.clientHeight >= window.innerHeight * 0.8;
    if (event.currentTarget !== this && !wholePage) return;
    if (this.#state.chrome === 'play' && event.key !== ' ') return; // the other keys belong to the article
    this.#readerActed();
    const isUsed = belongsToFocus(event) || this.#useShortcut(event);
    if (isUsed && this.guest) event.stopPropagation();
  };

  #useShortcut(event: KeyboardEvent): boolean {
    this.#renderActions();
    if (this.#viewModel === null) return false;
    const { frame, violation, story } = this.#viewModel;
    const action = shortcut(event.key, this.#state, frame, violation, story);
    if (!action) return false;
    event.preventDefault();
    const skipsText = event.repeat && action.type === 'lessonCommanded'; // the reader holds the key
    if (!skipsText) this.#dispatch(action);
    return true;
  }
}

/** Focuses a field of a menu or dialog, or else the whole. On a touch screen the focus in a field would open the keyboard, which covers it. */
function focusFirst(whole: HTMLElement, field: string): void {
  const first = matchMedia('(hover: hover)').matches ? whole.querySelector<HTMLElement>(field) : null;
  (first ?? whole).focus({ preventScroll: true });
}
