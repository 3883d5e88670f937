// The element for other websites. It adds a caption, links to the playground and events for the surrounding page.

import { engine } from '../engine/engine.ts';
import { RaftPlayground } from '../pages/play/element.ts';
import { FIRST_PICTURE } from '../pages/play/element-content.ts';
import { belongsToFocus } from '../pages/play/shortcuts.ts';
import { PARTS } from '../panels/on-demand.ts';
import { WORKBENCH } from '../panels/page.ts';
import { DEFAULT_SCENARIO, scenarioText } from '../scenario/catalog.ts';
import { LinkMaker } from '../scenario/links.ts';
import type { LogsAddress } from '../state/ask/asking.ts';
import { isAboutRun, logsQuery } from '../state/ask/query.ts';
import { parseChrome, parseView } from '../state/layout.ts';
import type { State } from '../state/state.ts';
import type { ViewModel } from '../state/view-model.ts';
import { sheetOf } from '../style/sheets.ts';
import style from './embed.css?inline';
import articleStyle from './in-article.css?inline';
import unseenStyle from './unseen.css?inline';

/** These attributes choose another run, or another question. */
const CHOOSES_RUN = ['scenario', 'src', 'link', 'at', 'logs', 'ask'];
/** Keys that are typed into the element's fields send these events too. */
const TYPING = ['keypress', 'keyup'];

/** The largest number of events that are sent at a time. A jump far ahead skips the older ones. */
const MAX_EVENTS = 100;
/** The largest number of sent events that are remembered. */
const MAX_REMEMBERED = 10 * MAX_EVENTS;

/** Calls a function when the page has nothing else to do. Safari cannot tell. */
const whenIdle = globalThis.requestIdleCallback ?? ((callback: () => void) => setTimeout(callback, 1000));

const OPEN = 'Open in the playground';

const sheet = sheetOf(style);
const inArticle = sheetOf(articleStyle);
const unseen = sheetOf(unseenStyle);

export class EmbeddedPlayground extends RaftPlayground {
  static override readonly observedAttributes: readonly string[] = [
    ...RaftPlayground.observedAttributes,
    ...CHOOSES_RUN,
    'caption',
    'home',
    'playing',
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
  /** The short form of the links; `null` until it is known. */
  #shortLink: string | null = null;
  /** The scenario that the short links contain. */
  #linkedText = (): string => '';
  /** The open question about logs, which the links then lead to. */
  #question: LogsAddress | null = null;
  #isArticle = false;
  readonly #sent = new Set<string>();
  #reported = { run: {}, text: '', branch: 0, playing: false, atUs: -1, seq: 0 };

  constructor() {
    super();
    const footer = document.createElement('div');
    footer.className = 'about';
    footer.part = 'caption';
    footer.append(this.#caption, this.#open, this.#remix);
    for (const type of ['pointerover', 'pointerdown', 'focusin', 'click'])
      footer.addEventListener(type, this.#shortenLinks);
    this.#poster.className = 'poster';
    this.#poster.alt = '';
    this.#poster.hidden = true;
    this.shadowRoot?.append(this.#poster, this.#content, footer);
    for (const type of TYPING)
      this.addEventListener(type, (event) => {
        if (belongsToFocus(event as KeyboardEvent)) event.stopPropagation();
      });
    this.shadowRoot?.adoptedStyleSheets.push(sheet, unseen);
  }

  override connectedCallback(): void {
    super.connectedCallback();
    window.addEventListener('beforeprint', this.#print);
    this.#caption.hidden = this.querySelector(FIRST_PICTURE) !== null; // which has the caption too
    whenIdle(this.#prepare);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    window.removeEventListener('beforeprint', this.#print);
  }

  /** Loads early what the playground needs, because a browser that prints does not wait for it. If this fails, the playground says so later. */
  readonly #prepare = (): void => {
    const name = this.getAttribute('scenario') || DEFAULT_SCENARIO;
    Promise.all([engine(), this.#isArticle || WORKBENCH.load(), scenarioText(name)]).catch(() => {});
  };

  /** Loads a playground that nobody has scrolled to. It is ready in time unless its scenario has an address and must be fetched first. */
  readonly #print = async (): Promise<void> => {
    await this.ready();
    this.renderNow();
  };

  override attributeChangedCallback(name: string, before: string | null, value: string | null): void {
    if (name === 'caption') this.#caption.textContent = value;
    else if (name === 'home') this.#setLinks();
    else if (name === 'poster') {
      this.#poster.src = value ?? '';
      this.#poster.hidden = value === null || this.#reported.text !== '';
    } else if (name === 'playing') {
      if (this.#reported.text !== '' && (value !== null) !== this.#reported.playing)
        void (value === null ? this.pause() : this.play());
    } else if (CHOOSES_RUN.includes(name)) {
      if (name === 'scenario') this.#content.textContent = value; // on paper, if the element has no content
      if (before !== value) void this.reopen();
    } else super.attributeChangedCallback(name, before, value);
    if (name === 'view' || name === 'controls' || name === 'logs') this.#chooseLook();
  }

  /** A stage for which the page has asked for nothing more is part of an article. Other views have neither its one button nor its footer, but their controls for time. */
  #chooseLook(): void {
    const isStage =
      parseView(this.getAttribute('view')) === 'stage' && !this.matches('[lesson], [edit], [logs]');
    const chrome = parseChrome(this.getAttribute('controls') ?? (isStage ? 'play' : null));
    this.#isArticle = isStage && chrome === 'play';
    this.act({
      type: 'chromeChosen',
      chrome: (chrome === 'play' || chrome === 'explore') && !isStage ? 'time' : chrome,
    });
    this.#removeSheet(inArticle);
    if (this.#isArticle) this.shadowRoot?.adoptedStyleSheets.push(inArticle);
    this.#open.textContent = this.#isArticle ? 'Open in Raft Playground' : OPEN;
  }

  /** The playhead, in milliseconds of simulated time. */
  get currentTime(): number {
    return Math.max(0, this.#reported.atUs) / 1000;
  }

  set currentTime(ms: number) {
    void this.seek(ms);
  }

  get paused(): boolean {
    return !this.#reported.playing;
  }

  /** Plays the run from the playhead on, or from the start if it has ended. */
  async play(): Promise<void> {
    await this.ready();
    if (this.paused) this.act({ type: 'playToggled' });
  }

  async pause(): Promise<void> {
    await this.ready();
    this.act({ type: 'paused' });
  }

  /** Moves the playhead to a time in milliseconds. */
  async seek(ms: number): Promise<void> {
    await this.ready();
    this.act({ type: 'scrubbed', atUs: Math.round(ms * 1000) });
  }

  /** Gives a command at the playhead, such as `crash S1`. If it is wrong, the playground says why. */
  async command(line: string): Promise<void> {
    await this.ready();
    this.act({ type: 'commandsWritten', lines: line });
  }

  protected override shown(viewModel: ViewModel, state: State, run: object): void {
    const { frame, text, trace } = viewModel;
    const { playing } = state;
    this.#linkedText = () => PARTS.yourRun.value?.sharedText(viewModel, state) ?? text;
    const { atUs, seq, branch, violations } = frame;
    this.#poster.hidden = true;
    const previous = this.#reported;
    if (previous.text === '') this.#removeSheet(unseen);
    this.#caption.hidden = false;
    const isOtherText = previous.text !== text || previous.branch !== branch;
    this.#reported = { run, text, branch, playing, atUs, seq };
    if (previous.text !== text) this.#shortLink = null;
    const asked = this.#question;
    this.#question = state.logsView === 'open' ? (state.asking?.address ?? null) : null;
    if (previous.text !== text || asked !== this.#question || (this.#isArticle && !playing)) this.#setLinks();
    if (previous.text !== text && this.#isArticle) void this.#shortenLinks(); // only a short link can name the moment
    if (isOtherText || previous.playing !== playing || (!playing && previous.atUs !== atUs))
      this.#send('raft-change', { scenario: text, atUs, playing, branch });
    // A change of the text can cause new events at once. A new scenario starts a new run. A command in the past starts
    // a branch, whose past events have already been sent.
    if (previous.run !== run) this.#sent.clear();
    const isContinuation = previous.run === run && previous.branch === branch;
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

  #removeSheet(sheet: CSSStyleSheet): void {
    const { shadowRoot } = this;
    if (shadowRoot)
      shadowRoot.adoptedStyleSheets = shadowRoot.adoptedStyleSheets.filter((other) => other !== sheet);
  }

  /** Points the links at the scenario that is running. The link of an article opens it on the stage, at the same moment. */
  #setLinks(): void {
    const fragment = this.#shortLink ?? encodeURIComponent(this.#reported.text);
    const namesMoment = (this.#isArticle || this.#question !== null) && this.#shortLink !== null;
    const moment = namesMoment ? `/view=stage/at=${this.currentTime}ms` : '';
    const home = this.getAttribute('home') ?? EmbeddedPlayground.home;
    this.#open.hidden = this.#remix.hidden = home === '';
    this.#open.href = `${home}#${fragment}${moment}`;
    this.#remix.href = `${home}?edit#${fragment}`;
    if (this.#question === null) return;
    const run = isAboutRun(this.#question) ? `#${fragment}${moment}` : '';
    this.#open.href = `${home}?${logsQuery(this.#question)}${run}`;
    this.#remix.hidden = true;
  }

  /**
   * Shortens the links as in the share dialog. This loads more code, so it happens only when the reader is about to use
   * a link.
   */
  readonly #shortenLinks = async (): Promise<void> => {
    const { text } = this.#reported;
    if (text === '') return;
    try {
      const link =
        this.#shortLink ?? (await new LinkMaker(await engine()).make(this.#linkedText(), {}, false));
      if (text === this.#reported.text) this.#shortLink = link;
    } catch {
      // The long link works as well.
    }
    this.#setLinks();
  };

  #send(type: string, detail: unknown): void {
    this.dispatchEvent(new CustomEvent(type, { detail, bubbles: true, composed: true }));
  }
}

function createLink(text: string): HTMLAnchorElement {
  const element = document.createElement('a');
  element.textContent = text;
  element.lang = 'en';
  element.target = '_blank';
  element.rel = 'noopener';
  element.hidden = true; // until there is a scenario to open
  return element;
}
