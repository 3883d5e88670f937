// The page *Editor*: a figure's text with the result of each line, and beside it the picture after the cursor's line.

import '../../features/share/styles.ts';
import { html, nothing, type TemplateResult } from 'lit-html';
import textStyle from '../../app/text-editor/editor.css?inline';
import { belongsToInputMethod } from '../../base/browser/input-method.ts';
import { shortcutKey } from '../../base/browser/shortcut-key.ts';
import { notStored } from '../../base/browser/storage.ts';
import { engine } from '../../base/engine/engine.ts';
import { whenIdle } from '../../base/engine/lazy.ts';
import { isPictureName } from '../../diagrams/show.ts';
import { USUAL_WIDTHS } from '../../features/figures/layout/height.ts';
import { NARROW } from '../../features/figures/state/outline.ts';
import { linkedFigure } from '../../features/figures/state/state.ts';
import { scenarioIn } from '../../features/share/scenario-file.ts';
import { createPage, Page } from '../../features/share/side-page.ts';
import { isLocalUrl, snippetText } from '../../features/share/snippets.ts';
import { caseSwitch } from '../../stage/panels/case-switch.ts';
import { copyText } from '../../stage/panels/copy-text.ts';
import { dialog } from '../../stage/panels/dialog.ts';
import { fillScreen } from '../../stage/panels/full-screen.ts';
import { icons } from '../../stage/panels/icons.ts';
import { figureSceneOf } from '../../stage/scene/figure-link.ts';
import { loadFailure } from '../../stage/shell/load-failure.ts';
import { falseCaptionNotice } from './false-captions.ts';
import { linkedText, storyFields } from './story-fields.ts';
import { variationOf } from './variation.ts';
import '../../stage/style/later-sheets.ts';
import { STOP_KEYS } from '../../app/keys.ts';
import type { AppProps } from '../../app/state.ts';
import { messageOf } from '../../base/browser/errors.ts';
import { LinkMaker } from '../../run/scenario/links.ts';
import { hasPuzzle } from '../../stage/scene/scene.ts';
import { urlOf } from '../../stage/scene/url.ts';
import { query } from '../../stage/shell/address.ts';
import { sheetOf, sheets } from '../../stage/style/sheets.ts';
import { fragmentIn } from './address.ts';
import { arrival, pastedEntry } from './arrival.ts';
import { CardKeeper } from './card-keeper.ts';
import { Composer } from './composer.ts';
import {
  type DialogHost,
  type EditorDialog,
  type ExportTab,
  examplesDialog,
  exportDialog,
  pictureDialog,
} from './dialogs.ts';
import { DraftKeeper } from './draft-keeper.ts';
import { type EditorEntry, editorHistory, reopened } from './drafts.ts';
import style from './editor-page.css?inline';
import { firstEntry } from './first-text.ts';
import insideStyle from './inside.css?inline';
import { LiveText } from './live-text.ts';
import narrowStyle from './narrow.css?inline';
import { kindLabel } from './options/kinds.ts';
import optionsStyle from './options/options.css?inline';
import { OptionsPanel } from './options/panel.ts';
import { PhoneBar } from './phone-bar.ts';
import { depart, departureOf } from './play-from-here.ts';
import { figureSnippet, hasOwnSolution, linkToPlayhead, puzzleLink } from './publish.ts';
import { formsBar, RunForms } from './run-forms.ts';
import type { TextChange } from './text-pane.ts';

/** The figure is enlarged only as long as it keeps this height, which suits the cluster with a sentence and its controls. */
const USUAL_HEIGHT = 430;

/** *Edit this run* disappears with its page, so the editor takes over its focus. */
let inheritsFocus = false;

class EditorPage extends Page {
  readonly #live = new LiveText(
    this.shadowRoot as ShadowRoot,
    (change) => this.#edited(change),
    () => this.#changed(),
  );
  readonly #phoneBar = new PhoneBar(this.#live.pane, () => this.render());
  readonly #composer = new Composer(
    this.#live,
    this.root,
    () => this.render(),
    () => this.#phoneBar.show('text'),
  );
  readonly #cards = new CardKeeper(
    this.#live,
    this.#composer,
    this.root,
    () => this.render(),
    (text) => {
      this.#notice = text;
      this.render();
    },
  );
  readonly #keeper = new DraftKeeper(this.#live.pane);
  readonly #forms = new RunForms(this.requestRender);
  #arrivals = 0;
  #options: OptionsPanel | null = null;
  #dialog: (EditorDialog & { readonly close: () => void }) | null = null;
  #notice: string | TemplateResult | null = null;
  #isPresenting = false;
  readonly #frameSize = new ResizeObserver(([entry]) => entry && this.#fit(entry.contentRect));

  constructor() {
    super([...sheets, ...[textStyle, optionsStyle, style, narrowStyle, insideStyle].map(sheetOf)]);
    this.#live.preview.listener = {
      played: () => this.#live.followPlayhead(),
      nameClicked: (id, box, position) => void this.#cards.nameClicked(id, box, position),
      entryClicked: (entry, box) => void this.#cards.entryClicked(entry, box),
      sentenceClicked: (text) => void this.#composer.sentenceClicked(text),
    };
  }

  protected begin(signal: AbortSignal): void {
    const { pane } = this.#live;
    const arrive = () => this.#arrive().catch(() => this.root.replaceWith(loadFailure()));
    editorHistory.listen(arrive, signal);
    window.addEventListener('storage', (event) => this.#keeper.storageChanged(event), { signal });
    window.addEventListener('beforeunload', (event) => this.#keeper.leave() || event.preventDefault(), {
      signal,
    });
    window.addEventListener('pagehide', () => this.#keeper.storeForTab(), { signal });
    window.addEventListener('keydown', (event) => this.#keyPressed(event), { signal });
    // CodeMirror would insert a dropped file or a pasted link, so these come first.
    for (const type of ['dragover', 'drop'] as const)
      window.addEventListener(type, (event) => this.#dragged(event), { signal, capture: true });
    window.addEventListener('paste', (event) => this.#pasted(event), { signal, capture: true });
    document.addEventListener('fullscreenchange', () => document.fullscreenElement || this.#present(false), {
      signal,
    });
    signal.addEventListener('abort', () => {
      fillScreen(false);
      this.#keeper.close();
      this.#dialog?.close();
      this.#forms.cancel();
      this.#live.stop();
      this.#frameSize.disconnect();
      this.#keeper.storeForTab();
      pane.destroy();
    });
    void arrive();
  }

  async #arrive(): Promise<void> {
    this.#keeper.close();
    this.#dialog?.close();
    this.#forms.cancel();
    const turn = ++this.#arrivals;
    // The answers' *Embed* led here in 0.9.0. Back and a reload must not open the dialog again.
    const opensEmbed = query().get('export') === 'embed' && !editorHistory.state;
    await engine();
    const found = await arrival(!this.#keeper.isOpen);
    const { atUs, notice = null, newLines = [], ...entry } = await this.#forms.settled(found);
    if (!this.isConnected || turn !== this.#arrivals) return;
    this.#keeper.open(entry);
    this.#live.pane.showNewLines(newLines);
    this.#notice = notice;
    this.render();
    this.#frameSize.observe(this.root.querySelector('.preview-frame') as Element);
    if (entry.line) this.#live.pane.mark(entry.line);
    this.#live.start(entry.line ? 'cursor' : (atUs ?? 'fullest'));
    if (inheritsFocus) this.#takeFocus();
    if (opensEmbed && (await this.#live.settled())) await this.#export('embed');
  }

  /** The text gets it, unless it is hidden, would scroll the page, or would open a keyboard on the screen. */
  #takeFocus(): void {
    inheritsFocus = false;
    this.root.querySelector<HTMLElement>('.picture-card')?.focus({ preventScroll: true });
    const fits = document.documentElement.scrollHeight <= innerHeight;
    if (fits && matchMedia('(hover: hover)').matches) this.#live.pane.focus();
  }

  /** Another text gets another history entry and another draft. So *Back* and *Undo* both return to this one. */
  readonly #open = (entry: EditorEntry, example?: string): void => {
    this.#keeper.flush();
    editorHistory.push(example ? `?editor=${example}` : '?editor', entry);
    void this.#arrive();
  };

  #dragged(event: DragEvent): void {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    event.stopPropagation();
    const [file] = event.dataTransfer.files; // empty until it is dropped
    if (file && this.#keeper.isOpen) void this.#openFile(file);
  }

  /** A link opens, unless it is pasted into a field or into a line, such as a comment. */
  async #pasted(event: ClipboardEvent): Promise<void> {
    const { pane } = this.#live;
    const path = event.composedPath();
    const isText = path.includes(pane.element) ? !pane.pastesWholeLine : path[0] instanceof HTMLInputElement;
    const fragment = fragmentIn(event.clipboardData?.getData('text') ?? '');
    if (!fragment || isText || this.#dialog || !this.#keeper.isOpen) return;
    event.preventDefault();
    event.stopPropagation();
    try {
      const entry = await pastedEntry(fragment);
      if (this.isConnected) this.#open(entry);
    } catch (thrown) {
      this.#notice = messageOf(thrown);
      this.render();
    }
  }

  readonly #openFile = async (file: File): Promise<void> => {
    const found = await scenarioIn(file);
    if (!this.isConnected) return;
    if ('text' in found) return this.#open({ text: found.text.replace(/\r\n?/g, '\n') });
    this.#dialog?.close();
    this.#notice = found.reason;
    this.render();
  };

  #edited(change: TextChange): void {
    this.#keeper.edited(change);
    this.#composer.reset();
    this.#notice = null;
  }

  #changed(): void {
    void whenIdle().then(this.#link); // the picture and the results come first
    this.#keeper.flushSoon();
    this.requestRender();
  }

  readonly #link = (): void => {
    if (this.isConnected && this.#live.current) void this.#keeper.link();
  };

  #fit({ width, height }: DOMRectReadOnly): void {
    // A low window has no room for the logs below the cluster, so the wide layout shrinks instead.
    const isLow = width > height && height < USUAL_HEIGHT && innerWidth > innerHeight;
    const least = isLow ? Math.min(1, width / (NARROW + 1)) : 1;
    const scale = Math.max(least, Math.min(width / USUAL_WIDTHS.wide, height / USUAL_HEIGHT));
    this.#live.preview.style.setProperty('--scale', String(scale));
  }

  #keyPressed(event: KeyboardEvent): void {
    const { key, ctrlKey, metaKey, shiftKey, defaultPrevented } = event;
    const { pane, preview } = this.#live;
    if (defaultPrevented || belongsToInputMethod(event) || this.#dialog) return;
    if (key === 'Escape') {
      this.#cards.close();
      this.#composer.cancel();
      this.#present(false);
    }
    const [target] = event.composedPath();
    if (target instanceof HTMLInputElement) return; // it has its own undo and arrow keys
    const by = key === ' ' && !(target instanceof HTMLButtonElement) ? 1 : STOP_KEYS[key];
    const letter = ctrlKey || metaKey ? shortcutKey(event).toLowerCase() : '';
    if (letter === 'y' || (letter === 'z' && shiftKey)) pane.redo();
    else if (letter === 'z') pane.undo();
    else if (this.#isPresenting && by) preview.step(by);
    else return;
    event.preventDefault();
  }

  /** Where a page cannot fill the screen, as on an iPhone, the figure fills the window. */
  #present(isPresenting: boolean): void {
    if (isPresenting === this.#isPresenting) return;
    this.#isPresenting = isPresenting;
    this.#cards.close();
    this.#composer.reset();
    this.#notice = null;
    if (isPresenting) this.#live.goTo('first');
    this.classList.toggle('presenting', isPresenting);
    this.render();
    this.root.querySelector<HTMLElement>(isPresenting ? '.picture-card' : '.present')?.focus();
    fillScreen(isPresenting);
  }

  #showDialog(create: (host: DialogHost) => EditorDialog): void {
    const open = new AbortController();
    const close = () => {
      open.abort();
      this.#dialog = null;
      this.render();
    };
    this.#notice = null;
    this.#dialog = {
      ...create({ live: this.#live, signal: open.signal, redraw: this.requestRender, close }),
      close,
    };
    this.render();
  }

  async #choosePicture(): Promise<void> {
    const reading = await this.#live.settled();
    if (reading) this.#showDialog((host) => pictureDialog(host, reading));
  }

  async #export(tab: ExportTab): Promise<void> {
    await this.#live.preview.pause();
    const reading = await this.#live.settled();
    if (this.#live.showsOneCase) await this.#live.showAllCases();
    if (reading) this.#showDialog((host) => exportDialog(host, reading, tab, (tab) => this.#export(tab)));
  }

  async #playFromHere(): Promise<void> {
    const { pane, preview } = this.#live;
    await preview.pause();
    const reading = await this.#live.settled();
    const { entry } = this.#keeper;
    if (!reading || !entry) return;
    const { line } = pane;
    const loaded = await engine();
    const puzzle = puzzleLink(reading.text, true);
    const url = puzzle && (await urlOf(puzzle, new LinkMaker(loaded), true));
    const fragment =
      url?.fragment ?? depart(loaded, departureOf(reading, line, preview.atUs), { ...entry, line });
    this.#keeper.flush();
    location.assign(`${location.pathname}#${fragment}`);
  }

  #toggleOptions(): void {
    this.#cards.close();
    this.#options = this.#options ? null : new OptionsPanel(this.#live, this.requestRender);
    if (this.#options && this.#live.showsOneCase) void this.#live.showAllCases();
    this.render();
  }

  async #copy(format: 'link' | 'block', seenUs?: number): Promise<void> {
    const page = location.href.replace(/[?#].*$/s, '');
    const making = this.#live.settled().then(async (reading) => {
      const moment = seenUs === undefined ? undefined : { seenUs };
      const text =
        reading &&
        snippetText(
          format,
          await figureSnippet(reading.text, format === 'block', format === 'link', moment),
          page,
        );
      if (!text) throw new Error('There is nothing to copy.');
      return new Blob([text], { type: 'text/plain' });
    });
    making.catch(() => {});
    // The dialog has the text to copy by hand, or says why there is none.
    if (!(await copyText(making))) return this.#export(format === 'link' ? 'link' : 'embed');
    if (format === 'block')
      this.#notice = html`Copied. Paste it into a post. Your site needs <button type="button" class="link" @click=${() => this.#export('embed')}>one script</button>.`;
    else this.#notice = this.#linkNotice(page, seenUs !== undefined);
    const { current, pane } = this.#live;
    const copyRepaired = (text: string) => {
      pane.replace(text);
      void this.#copy(format, seenUs);
    };
    this.#notice = html`${this.#notice} ${current && falseCaptionNotice(current.text, copyRepaired)}`;
    this.render();
  }

  #linkNotice(page: string, isAtPlayhead: boolean): TemplateResult {
    const here = linkToPlayhead(this.#live);
    let opens = here ? `at ${isAtPlayhead ? here.label : 'the beginning'}` : 'this figure';
    if (!isAtPlayhead && figureSceneOf(linkedText(this.#live.reading?.text ?? '')).story)
      opens = 'the whole story';
    const scene = this.#live.reading?.scene ?? {};
    if (hasPuzzle(scene)) opens = 'this puzzle on the stage';
    if (hasOwnSolution(scene)) opens += ', without its solution';
    return html`Copied. The link opens ${opens}.
      ${isLocalUrl(page) ? 'It works only on this computer, where the playground is running.' : nothing}
      ${here && !isAtPlayhead ? html`<button type="button" class="link" @click=${() => this.#copy('link', linkToPlayhead(this.#live)?.seenUs)}>Copy a link to ${here.label}</button>` : nothing}`;
  }

  protected view(): unknown {
    const progress = this.#forms.progressView();
    if (progress) return progress;
    if (!this.#keeper.isOpen)
      return html`<div class="page centred"><p class="soft" role="status">Starting the editor…</p></div>`;
    const { pane, preview, reading, error } = this.#live;
    const { failure } = this.#keeper;
    const { theme, caption } = reading?.scene ?? {};
    const shown = this.#dialog;
    preview.picked = this.#composer.picked;
    preview.isPresenting = this.#isPresenting;
    preview.setAttribute('theme', theme ?? '');
    const dismiss = () => {
      this.#notice = null;
      this.render();
    };
    return html`<main class="editor-page ${error ? 'invalid' : ''} ${reading?.isTimed ? 'timed' : ''} ${this.#options ? 'with-options' : ''} ${this.#phoneBar.classes}">
      <h1 class="visually-hidden">Editor</h1>
      ${this.#textTools()}
      ${this.#originalBar('above-figure')}
      <div class="text-card">
        ${failure && html`<p class="share-warning" role="alert">${notStored(failure, 'your draft')} Copy the text before you close this tab.</p>`}
        ${this.#originalBar('above-text')}
        ${formsBar(this.#keeper.entry, this.#open)}
        <div class="editor">${pane.element}</div>
        <p class="visually-hidden" role="status">${pane.result && preview.paused ? `Line ${pane.line}: ${pane.result.text}` : nothing}</p>
      </div>
      ${this.#cards.view()}
      ${this.#pictureTools()}${reading && this.#options?.view(reading)}${this.#outputTools()}
      <section class="picture-card" aria-label="Figure" tabindex="-1">
        ${this.#isPresenting ? nothing : storyFields(this.#live)}
        ${this.#caseSwitch()}
        <div class="preview-frame">${reading && preview}</div>
        ${caption && !reading?.scene.story ? html`<p class="soft" dir="auto">${caption}</p>` : nothing}
        ${this.#isPresenting ? closeButton('Stop presenting', () => this.#present(false)) : nothing}
        <div class="editor-notice" role="status">${this.#notice && html`<p><span>${this.#notice}</span>${closeButton('Dismiss', dismiss)}</p>`}</div>
      </section>
      ${this.#composer.view()}
    </main>${shown && dialog(shown.title, shown.view(), shown.close, `for-${shown.title.toLowerCase()}`)}`;
  }

  #caseSwitch(): TemplateResult | typeof nothing {
    const live = this.#live;
    const cases = live.reading?.scenario.cases;
    const isShown = cases && !this.#isPresenting;
    live.preview.classList.toggle('below-switch', Boolean(isShown));
    if (!isShown) return nothing;
    const { labels, shown } = cases;
    return caseSwitch([...labels, 'All cases'], live.showsAllCases ? labels.length : shown, (position) =>
      position < labels.length ? live.goToCase(position) : void live.showAllCases(),
    );
  }

  /** It appears twice, because a phone shows either the text or the figure. */
  #originalBar(place: 'above-text' | 'above-figure'): TemplateResult | typeof nothing {
    const original = this.#keeper.entry?.original;
    if (!original) return nothing;
    return html`<p class="copy-note ${place}" role="status">This is a copy with your changes from the stage.
      <button type="button" class="link" @click=${() => this.#open(reopened(original))}>Open the original</button></p>`;
  }

  #textTools(): TemplateResult {
    const { pane } = this.#live;
    return html`<div class="editor-tools for-text">
      ${this.#phoneBar.switchView()}
      <button type="button" class="share-button" aria-haspopup="dialog" @click=${() => this.#showDialog((host) => examplesDialog(host, this.#open, this.#openFile))}>Examples</button>
      <button type="button" class="share-button" aria-disabled=${!pane.canUndo} @click=${pane.undo}>Undo</button>
      <button type="button" class="share-button" aria-disabled=${!pane.canRedo} @click=${pane.redo}>Redo</button>
      ${this.#phoneBar.moreView()}
    </div>`;
  }

  #pictureTools(): TemplateResult {
    const { preview, reading, error } = this.#live;
    const kinds = reading?.scene.storyboard
      ? (['storyboard'] as const)
      : (preview.figure?.plan.pictures.filter(isPictureName) ?? []);
    const [first = 'Chart', second, third] = kinds.map(kindLabel);
    const name = second ? `${first} and ${third ? 'more' : second.toLowerCase()}` : first;
    return html`<div class="editor-tools for-look">
      <button type="button" class="share-button" aria-haspopup="dialog" ?disabled=${error !== null} @click=${() => this.#choosePicture()}>Picture${preview.figure && html`<span class="picture-name">: ${name}</span>`}</button>
      <button type="button" class="share-button" aria-expanded=${this.#options !== null} @click=${() => this.#toggleOptions()}>Options</button>
      <button type="button" class="share-button" aria-label="Play from here" title="Go on from the cursor’s line on the stage" ?disabled=${!reading || error !== null} @click=${() => this.#playFromHere()}>▶ Play<span class="roomy"> from here</span></button>
    </div>`;
  }

  #outputTools(): TemplateResult {
    const { reading, error, mistakes, preview } = this.#live;
    const isOff = !reading || error !== null || preview.fieldErrors !== '' || mistakes.length > 0;
    return html`<div class="editor-tools for-output">
      <button type="button" class="share-button present" ?disabled=${!reading} @click=${() => this.#present(true)}>Present</button>
      <button type="button" class="share-button" aria-haspopup="dialog" ?disabled=${isOff} @click=${() => this.#export('picture')}>Export</button>
      <button type="button" class="share-button" ?disabled=${isOff} @click=${() => this.#copy('link')}>Copy link</button>
      <button type="button" class="share-button primary" ?disabled=${isOff} @click=${() => this.#copy('block')}>Copy Markdown</button>
    </div>`;
  }
}

const closeButton = (label: string, close: () => void): TemplateResult =>
  html`<button type="button" class="tool small" aria-label=${label} title=${label} @click=${close}>${icons.close}</button>`;

export const create = (): HTMLElement => createPage('raft-editor', EditorPage);

/** Adds the history entry in which the editor has what a playground shows. */
export async function enterFrom(props: AppProps, leave: () => Promise<void>): Promise<void> {
  const variation = await variationOf(linkedFigure(props.state), props.state.scene.variations);
  await leave();
  inheritsFocus = true;
  if (!editorHistory.isCurrent)
    editorHistory.push('?editor', variation ? { text: variation } : firstEntry(props));
}
