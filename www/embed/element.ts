// The element for other websites. It adds a caption, links to the playground and events for the surrounding page.

import { RaftPlayground } from '../app/element.ts';
import { FIRST_PICTURE } from '../app/element-content.ts';
import * as figureText from '../app/figure-text.ts';
import { FIGURE_TEXT } from '../app/figure-text-code.ts';
import { belongsToFocus, STOP_KEYS } from '../app/keys.ts';
import { openingOf } from '../app/opening.ts';
import { loadForOpening } from '../app/screen-code.ts';
import { engine } from '../base/engine/engine.ts';
import { whenIdle } from '../base/engine/lazy.ts';
import { labelOf } from '../diagrams/appearance.ts';
import { casesOf, timeInCase } from '../features/figures/state/forms.ts';
import { isTimeless, roughHeight } from '../features/figures/state/outline.ts';
import { openTab } from '../features/figures/state/state.ts';
import { neighbourUs } from '../features/figures/state/stops.ts';
import type { Surroundings } from '../features/figures/state/surroundings.ts';
import { LinkMaker } from '../run/scenario/links.ts';
import { helpers } from '../stage/controller/helpers.ts';
import { figureLinkOf } from '../stage/scene/figure-link.ts';
import { TIME } from '../stage/scene/formats.ts';
import { expectedScene } from '../stage/scene/request.ts';
import type { Scene } from '../stage/scene/scene.ts';
import { hasFigureFields, isFigure, modeOf } from '../stage/scene/scene.ts';
import { isFullStage, isInArticle, screenOf } from '../stage/scene/screen.ts';
import { joinUrl, type SceneLink, urlOf } from '../stage/scene/url.ts';
import { problem } from '../stage/state/actions.ts';
import { invalidField, noticeOf } from '../stage/state/problems.ts';
import type { State } from '../stage/state/state.ts';
import type { ViewModel } from '../stage/state/view-model.ts';
import { sheetOf } from '../stage/style/sheets.ts';
import figureStyle from './as-figure.css?inline';
import style from './embed.css?inline';
import articleStyle from './in-article.css?inline';
import { withFolderSlash } from './live-links.ts';
import { followPage, toggleSheet } from './page-theme.ts';
import type { RaftCommandResult } from './raft-playground.d.ts';
import { fitToSlide } from './slide-room.ts';
import { directionOf, hasTurn, isInDeck, releaseFocus, takeKey } from './slides.ts';
import { coveredTop } from './sticky-header.ts';
import { reportStranded } from './stranded.ts';
import unseenStyle from './unseen.css?inline';
import { warnAuthor } from './warn-author.ts';
import wholeStageStyle from './whole-stage.css?inline';

// An embed reads its fields as soon as it is connected, to reserve its height.
FIGURE_TEXT.value = figureText;

helpers.warnAuthor = warnAuthor;

/** Keys that are typed into the element's fields send these events too. */
const TYPING = ['keypress', 'keyup'];

/** The largest number of events that are sent at a time. A jump far ahead skips the older ones. */
const MAX_EVENTS = 100;
/** The largest number of sent events that are remembered. */
const MAX_REMEMBERED = 10 * MAX_EVENTS;

const OPEN = 'Open in Raft Playground';

const sheet = sheetOf(style);
const inArticle = sheetOf(articleStyle);
const asWholeStage = sheetOf(wholeStageStyle);
const asFigure = sheetOf(figureStyle);
/** Without controls, nothing may change the run. */
const withoutHeal = sheetOf('.heal{display:none}');
/** A story can fill several pages of paper. */
const asStory = sheetOf('@media print{:host{display:block;overflow:visible;break-inside:auto}}');
/** A prerendered picture keeps the scheme that it had before the element was defined. */
const unmeasured = sheetOf('@media screen{:host{color-scheme:inherit}}');
const unseen = sheetOf(unseenStyle);

/** Prerendered figures already have their height, so they prepare one at a time and do not delay the one in sight. */
let preparing = Promise.resolve();
/** Resolves when the first figure to be needed, usually the one in sight, has been drawn. The others prepare after it. */
let firstDrawn: Promise<unknown> | undefined;

export class EmbeddedPlayground extends RaftPlayground {
  static override readonly observedAttributes: readonly string[] = [
    ...RaftPlayground.observedAttributes,
    'home',
    'poster',
  ];
  /** The address of the playground. Empty if nobody knows it; then there are no links. */
  static home = '';

  protected override readonly guest = true;
  readonly #caption = document.createElement('span');
  readonly #poster = document.createElement('img');
  readonly #content = document.createElement('slot');
  readonly #open = createLink(OPEN);
  readonly #remix = createLink('Remix');
  #links: Record<'open' | 'remix', LinkMaker> | null = null;
  /** The scene that the links lead to. */
  #linked: Scene | null = null;
  #isFigure = false;
  /** The fields that a link or a text can change after the element has chosen its look. */
  #look = '';
  #isStranded = false;
  #isNeeded = false;
  #isPastEnd = false;
  #isPrinting = false;
  /** Where the playhead returns to after printing. */
  #beforePrintUs: number | null = null;
  #prerenderedSize: number | undefined;
  readonly #footer = document.createElement('div');
  readonly #sent = new Set<string>();
  #reported = { run: {}, opened: {}, text: '', branch: 0, traceBranch: 0, playing: false, atUs: -1, seq: 0 };

  constructor() {
    super();
    const footer = this.#footer;
    footer.className = 'about';
    footer.part = 'caption';
    this.#remix.className = 'remix';
    footer.append(this.#caption, this.#open, this.#remix);
    for (const type of ['pointerover', 'pointerdown', 'focusin', 'click'])
      for (const link of [this.#open, this.#remix]) link.addEventListener(type, this.#setLinks);
    // A caption can wrap.
    new ResizeObserver(
      () => this.#isFigure && this.#setLength('--about-height', footer.offsetHeight),
    ).observe(footer);
    new ResizeObserver(this.#fit).observe(this);
    this.addEventListener('click', this.#avoidHeader, { capture: true });
    this.#content.translate = false; // it has the scenario
    this.#poster.className = 'poster';
    this.#poster.alt = '';
    this.#poster.hidden = true;
    this.shadowRoot?.append(this.#poster, this.#content, footer);
    for (const type of TYPING)
      this.addEventListener(type, (event) => {
        if (belongsToFocus(event as KeyboardEvent) && !this.#isForDeck(event as KeyboardEvent))
          event.stopPropagation();
      });
    this.shadowRoot?.adoptedStyleSheets.push(sheet, unseen);
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#followHome();
    this.querySelector('pre')?.setAttribute('translate', 'no');
    window.addEventListener('beforeprint', this.#print);
    window.addEventListener('afterprint', this.#printed);
    window.addEventListener('load', this.#fit); // images take room too
    window.addEventListener('keydown', this.#presenterKey, { capture: true });
    this.#caption.hidden = this.querySelector(FIRST_PICTURE) !== null; // which has the caption too
    this.#chooseLook();
    if (this.querySelector(FIRST_PICTURE))
      preparing = preparing.then(whenIdle).then(this.#prepare).catch(console.error);
    else void whenIdle().then(this.#prepare);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    window.removeEventListener('beforeprint', this.#print);
    window.removeEventListener('afterprint', this.#printed);
    window.removeEventListener('load', this.#fit);
    window.removeEventListener('keydown', this.#presenterKey, { capture: true });
    followPage(this, { theme: null });
  }

  protected override ready(): Promise<void> {
    if (this.#reported.text === '') this.#isStranded = reportStranded(this);
    if (this.#isStranded) return Promise.resolve();
    if (!this.#isNeeded) {
      this.#isNeeded = true;
      if (this.#prerenderedSize) this.#chooseLook();
    }
    const opened = super.ready();
    if (!this.hasAttribute('src')) firstDrawn ??= opened.then(whenIdle); // a download may hang
    return opened;
  }

  /** Loads early what the playground needs, because a browser that prints does not wait for it. If this fails, the playground says so later. */
  readonly #prepare = async (): Promise<void> => {
    engine().catch(() => {});
    await firstDrawn;
    if (!this.hasAttribute('src')) void loadForOpening(openingOf(this), true);
    else if (this.isConnected) void this.ready();
    // A figure finds its height now, so that the text does not move when it scrolls into view.
    if (this.#isFigure && this.isConnected && !this.hasAttribute('chart')) await this.ready();
  };

  /** Opens a playground that nobody has scrolled to. */
  readonly #print = async (): Promise<void> => {
    this.#isPrinting = true;
    await this.ready();
    this.renderNow();
    if (this.#isPrinting) this.#showEndOnPaper();
  };

  /** A player that is still at its beginning shows nothing of its story. */
  #showEndOnPaper(): void {
    const { figure, scene } = this.state;
    if (!figure?.plan.hasStopButtons || figure.isChanged || scene.playing) return;
    const endUs = figure.plan.stops.at(-1)?.atUs;
    if (endUs === undefined || scene.atUs !== figure.plan.atUs) return;
    this.#beforePrintUs = scene.atUs;
    this.act({ type: 'scrubbed', atUs: endUs });
    this.renderNow();
  }

  readonly #printed = (): void => {
    this.#isPrinting = false;
    if (this.#beforePrintUs !== null) this.act({ type: 'scrubbed', atUs: this.#beforePrintUs });
    this.#beforePrintUs = null;
  };

  override attributeChangedCallback(name: string, before: string | null, value: string | null): void {
    if (name === 'home') this.#followHome();
    else if (name === 'poster') {
      this.#poster.src = value ?? '';
      this.#poster.hidden = value === null || this.#reported.text !== '';
    } else {
      if (name === 'scenario') this.#content.textContent = value; // on paper, if the element has no content
      this.#chooseLook();
      super.attributeChangedCallback(name, before, value);
      if (this.#isStranded) void this.ready(); // the attribute may name a scenario
    }
  }

  #chooseLook(): void {
    const scene = this.#reported.text === '' ? expectedScene(openingOf(this), true) : this.state.scene;
    const hosted = { scene, isEmbedded: true };
    this.#isFigure = isFigure(scene);
    toggleSheet(this, inArticle, isInArticle(hosted));
    toggleSheet(this, asFigure, this.#isFigure);
    toggleSheet(this, asWholeStage, isFullStage(hosted));
    toggleSheet(this, asStory, scene.story);
    toggleSheet(this, withoutHeal, screenOf(hosted).bars === 'none');
    this.#look = lookOf(scene);
    this.#caption.textContent = scene.story ? '' : (this.getAttribute('caption') ?? scene.caption);
    const theme = this.getAttribute('theme') ?? scene.theme ?? (this.#isFigure ? 'page' : null);
    const picture = this.querySelector<HTMLElement>(FIRST_PICTURE);
    if (picture) this.#prerenderedSize = Number(picture.dataset.textSize) || undefined;
    const measured = isInArticle(hosted) ? this.#pageMeasured : undefined;
    // Measuring the page restyles the picture several times, so a prerendered figure does that only when its turn comes.
    const waits = this.#isFigure && this.#prerenderedSize !== undefined && !this.#isNeeded;
    toggleSheet(this, unmeasured, waits);
    if (this.isConnected && !waits)
      followPage(this, { theme, measured, prerenderedSize: this.#prerenderedSize });
    this.#footer.classList.toggle('covered', this.#isFigure && picture !== null);
    if (this.#isFigure && !waits) this.#setLength('--rough-height', roughHeight(scene, innerWidth));
  }

  /** The buttons of a story and of *What if…?* scroll the page. */
  readonly #avoidHeader = (): void => {
    if (this.#isFigure) this.#setLength('--covered-top', coveredTop(this));
  };

  readonly #fit = (): void => {
    if (this.#isFigure) fitToSlide(this);
  };

  readonly #pageMeasured = (surroundings: Surroundings): void => {
    const known = this.state.surroundings;
    if (known?.textSize !== surroundings.textSize || known.hasCard !== surroundings.hasCard)
      this.setHost({ surroundings });
  };

  /** The link stands in the row of a figure's controls, or else beside the caption. */
  #placeLink(label: string, lang: string): void {
    const link = this.#open;
    const isInRow = link.isConnected && link.parentElement !== this.#footer;
    const place = isInRow ? link.parentElement : this.shadowRoot?.querySelector<HTMLElement>('.figure-link');
    if (place && !isInRow) place.append(link);
    else if (!link.isConnected) this.#caption.after(link);
    const text = place?.dataset.label ?? label;
    // A browser that translates the page changes the text, so it cannot be compared.
    if (link.dataset.label === text && link.ariaLabel === label) return;
    link.dataset.label = text;
    Object.assign(link, { textContent: text, ariaLabel: label, lang });
  }

  #setLength(name: string, pixels: number): void {
    this.shadowRoot?.querySelector<HTMLElement>('.root')?.style.setProperty(name, `${pixels}px`);
  }

  /** Does what the `data-` attributes of a link or button in the page's text ask for. */
  async obey({ raftAt, raftCommand, raftPlay }: DOMStringMap): Promise<void> {
    await this.ready();
    const refuse = (reason: string) => this.act(problem({ type: 'fieldsInvalid', reason }));
    if (raftAt !== undefined) {
      const atUs = TIME.read(raftAt);
      if (atUs === undefined) return refuse(invalidField({ name: 'data-raft-at', format: TIME }));
      await this.seek(atUs / 1000);
    }
    if (raftCommand !== undefined) {
      const result = await this.command(raftCommand);
      if (!result.ok)
        return refuse(`“data-raft-command” takes a command such as “crash leader”. ${result.error}`);
    }
    if (raftPlay !== undefined || (raftCommand !== undefined && !this.state.prefersStill)) await this.play();
  }

  /** Like the button Next. Resolves to false if there is no later stop. */
  next(): Promise<boolean> {
    return this.inOrder(() => this.#step(1));
  }

  /** Like the button Back. Resolves to false if there is no earlier stop. */
  previous(): Promise<boolean> {
    return this.inOrder(() => this.#step(-1));
  }

  #canStep(by: 1 | -1): boolean {
    const { figure, scene } = this.state;
    return (
      figure !== null &&
      isFigure(scene) &&
      !isTimeless(scene) &&
      neighbourUs(figure.plan, scene.atUs, by) !== null
    );
  }

  #step(by: 1 | -1): boolean {
    if (!this.#canStep(by)) return false;
    this.act({ type: 'figureStepped', by });
    return true;
  }

  /** On a slide, the figure hears a key before the deck does, and keeps it unless it has run out of stops. */
  readonly #presenterKey = (event: KeyboardEvent): void => {
    const by = directionOf(event, this);
    if (!by || !isInDeck(this) || (belongsToFocus(event) && !this.#isForDeck(event))) return;
    const canMove = (one: Element) =>
      one instanceof EmbeddedPlayground && one.state.figure?.plan.hasStopButtons === true && one.#canStep(by);
    if (canMove(this) && hasTurn(this, by, canMove)) takeKey(event, this, () => this.#step(by));
    else releaseFocus(this);
  };

  /** The remote must still work after the presenter has touched the figure's slider or one of its buttons. */
  #isForDeck({ target, key, shiftKey }: KeyboardEvent): boolean {
    return target === this && isInDeck(this) && (key.startsWith('Page') || (key === ' ' && shiftKey));
  }

  protected override takesKeyInArticle(event: KeyboardEvent): boolean {
    if (!super.takesKeyInArticle(event) || this.#isForDeck(event)) return false;
    if (!this.state.figure?.plan.hasStopButtons || belongsToFocus(event)) return true;
    // At either end, the key goes on to the page, which may be a deck of another kind.
    const by = STOP_KEYS[event.key];
    return !isInDeck(this) && (by === undefined || this.#canStep(by));
  }

  /** Gives a command at the playhead, such as `crash S1`. If it is wrong, the playground and the result say why. */
  command(line: string): Promise<RaftCommandResult> {
    return this.inOrder(() => this.#give(line));
  }

  #give(line: string): RaftCommandResult {
    this.act({ type: 'commandsWritten', lines: line });
    const { problem, failure } = this.state;
    const error =
      this.currentLink() === null && this.state.errors.length > 0
        ? 'The scenario has errors.'
        : (failure ?? (problem && noticeOf(problem)));
    return error === null ? { ok: true } : { ok: false, error };
  }

  protected override shown(viewModel: ViewModel, state: State, run: object): void {
    if (this.#beforePrintUs !== null) return; // printing sends no events
    const { frame, text, trace } = viewModel;
    const { playing } = state.scene;
    const { atUs, seq, branch: traceBranch, violations } = frame;
    const branch = state.history.present.current.id;
    const { opened } = state.written;
    this.#poster.hidden = true;
    this.#isPastEnd = atUs > (frame.scenarioEndUs ?? Infinity);
    const previous = this.#reported;
    if (previous.text === '') toggleSheet(this, unseen, false);
    this.#caption.hidden = false;
    const isOtherText = previous.text !== text || previous.branch !== branch;
    this.#reported = { run, opened, text, branch, traceBranch, playing, atUs, seq };
    if (lookOf(state.scene) !== this.#look) this.#chooseLook();
    if (isOtherText) this.#fit();
    this.#footer.classList.toggle('covered', false);
    this.#placeLink(
      this.#isFigure ? labelOf(viewModel.ui, OPEN) : OPEN,
      (this.#isFigure && state.scene.lang) || 'en',
    );
    if (isOtherText || state.scene.mode !== this.#linked?.mode || (isInArticle(state) && !playing))
      void this.#setLinks();
    if (isOtherText || previous.playing !== playing || (!playing && previous.atUs !== atUs))
      this.#send('raft-change', { scenario: text, atUs, playing, branch });
    // A change of the text can cause new events at once. A new scenario starts a new run. After a command in the past, *Undo*
    // or a switch to another variation, the shared past has already been sent.
    if (previous.opened !== opened) this.#sent.clear();
    const isContinuation = previous.run === run && previous.traceBranch === traceBranch;
    const from = isContinuation ? previous.seq : 0;
    if (seq <= from) return; // the playhead moved back
    const sendOnce = (type: string, detail: object) => {
      const key = JSON.stringify(detail);
      if (isContinuation || !this.#sent.has(key)) this.#send(type, detail);
      if (this.#sent.size >= MAX_REMEMBERED) this.#sent.clear();
      this.#sent.add(key);
    };
    for (const event of trace.before(seq, 'story', MAX_EVENTS, from)) sendOnce('raft-event', event);
    for (const { seq, atUs, property, text } of violations)
      if (seq >= from) sendOnce('raft-violation', { seq, atUs, property, sentence: text });
  }

  #followHome(): void {
    // A link resolves a relative URL, and has no protocol if the URL is invalid.
    const home = this.getAttribute('home') ?? EmbeddedPlayground.home;
    const { href, protocol } = Object.assign(document.createElement('a'), { href: home });
    const isValid = home !== '' && /^(https?|file):/.test(protocol);
    this.setHost({ playgroundUrl: isValid ? withFolderSlash(href.replace(/[?#].*$/s, '')) : '' });
    void this.#setLinks();
  }

  /** Points the links at what the element shows. Most changes wait until the reader is about to use one. */
  readonly #setLinks = async (approach?: Event): Promise<void> => {
    const { scene } = this.state;
    const home = this.state.playgroundUrl ?? '';
    const link = home === '' ? null : this.currentLink();
    this.#linked = link && scene;
    if (home === '') this.#open.hidden = this.#remix.hidden = true;
    if (link === null || this.#reported.text === '') return;
    const loaded = await engine();
    this.#links ??= { open: new LinkMaker(loaded), remix: new LinkMaker(loaded) };
    // The playground may be another release than this script, so it gets the whole text.
    const run = link.run && { text: link.run.text };
    const whole = this.#links.remix.uncompressed(run ?? { text: this.#reported.text });
    // A single view opens as part of the stage. The playground has its own speed, and plays a run that has not begun.
    const { view, speed: _, playing: __, ...shown } = link.scene;
    const stage = view === 'stage' ? { view, ...shown } : shown;
    const hasAuthor = isFigure(scene) || (scene.mode.type === 'play' && hasFigureFields(scene));
    let opened: SceneLink = { run, scene: stage };
    if (hasAuthor) opened = scene.variations ? link : this.#onStage();
    // A fingerprint needs the whole run, so only a link that is about to be used gets one.
    for (const withFingerprint of approach ? [false, true] : [false]) {
      const url = await urlOf(opened, this.#links.open, withFingerprint);
      const remixed = run && (await this.#links.remix.make(run, {}, withFingerprint));
      if (this.#linked !== scene) return;
      this.#open.href = scene.chart
        ? `${home}?experiments=${encodeURIComponent(scene.chart)}`
        : joinUrl(home, url ?? { query: '', fragment: whole });
      this.#remix.href = `${home}?edit#${remixed ?? whole}`;
      this.#open.hidden = false;
      this.#remix.hidden = scene.mode.type === 'logs';
    }
  };

  /** The run that the reader of a figure sees, with their changes. Of several cases, that is the one whose tab is open. A whole story opens as one. */
  #onStage(): SceneLink {
    const { scene, figure, figureCase, figureText } = this.state;
    const form = figure?.plan.form;
    if (scene.story && form?.kind === 'stills' && figureText) return figureLinkOf(figureText);
    const index = figure ? openTab(figure.plan, figureCase) : 0;
    const shown = form && casesOf(form)[index];
    const text = shown?.session.text() ?? this.#reported.text;
    const atUs = form ? timeInCase(form, index, scene.atUs) : scene.atUs;
    const history = { isPastEnd: this.#isPastEnd || null };
    const mode = modeOf('play', { clientNames: scene.names });
    return { run: { text }, scene: { mode, view: 'stage', atUs, hasFlow: false, history } };
  }

  #send(type: string, detail: unknown): void {
    this.dispatchEvent(new CustomEvent(type, { detail, bubbles: true, composed: true }));
  }
}

const lookOf = ({ mode, view, controls, theme, caption, story }: Scene): string =>
  `${mode.type} ${view} ${controls} ${theme} ${caption} ${story}`;

function createLink(text: string): HTMLAnchorElement {
  const element = document.createElement('a');
  element.textContent = text;
  element.lang = 'en';
  element.target = '_blank';
  element.rel = 'noopener';
  element.hidden = true; // until there is a scenario to open
  return element;
}
