// The element <raft-experiments>: the page "Experiments". `?experiments` opens it, `?experiments=NAME` opens a built-in experiment, and
// `?experiments#LINK` one of the reader's own.

import { render } from 'lit-html';
import { type Engine, engine, isParseError, isRefusal } from '../../engine/engine.ts';
import { prepareWorkers } from '../../engine/worker-module.ts';
import type { ParseErrorFrame } from '../../generated/engine.ts';
import { Clipboard } from '../../panels/clipboard.ts';
import { LinkMaker, openLink } from '../../scenario/links.ts';
import panelSheet from '../../style/panels.css?inline';
import { sheetOf, sheets } from '../../style/sheets.ts';
import sidePageSheet from '../../style/side-page.css?inline';
import { BUILT_IN, type BuiltIn } from './catalog.ts';
import chartSheet from './chart/chart.css?inline';
import type { Form, Mark } from './chart/types.ts';
import { draftOf } from './editor.ts';
import experimentsSheet from './experiments.css?inline';
import type { Format } from './files.ts';
import { OutcomeBuilder } from './outcome.ts';
import { whole } from './quantities.ts';
import { Results } from './results.ts';
import { lineCount } from './text.ts';
import { type ExperimentsActions, type ExperimentsView, experimentsPage } from './view.ts';

/** The shortest time between two pictures of a running experiment. */
const REDRAW_MS = 120;
/** How long the page may merge results before it does something else. */
const MERGE_MS = 20;

/** Replaces the playground by the page "Experiments". */
export function showExperiments(playground: Element, name: string): void {
  customElements.define('raft-experiments', RaftExperiments);
  const page = document.createElement('raft-experiments');
  page.setAttribute('home', playground.getAttribute('home') ?? './');
  page.setAttribute('name', name);
  playground.replaceWith(page);
  document.title = 'Experiments · Raft Playground';
}

class RaftExperiments extends HTMLElement {
  readonly #root = document.createElement('div');
  #engine: Engine | null = null;
  #chosen: BuiltIn | null = null;
  #draft = draftOf('');
  #error: ParseErrorFrame | null = null;
  #failure: string | null = null;
  #results: Results | null = null;
  #outcome: OutcomeBuilder | null = null;
  #form: Form | null = null;
  #mark: Mark | null = null;
  readonly #clipboard = new Clipboard(() => this.#requestRender());
  #width = 0;
  /** Whether the experiment is too long for a link. */
  #isTooLong = false;
  /** The number of the latest run of a text. */
  #latest = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #frame = 0;
  readonly #resizing = new ResizeObserver(() => this.#measure());

  constructor() {
    super();
    const shadow = this.attachShadow({ mode: 'open' });
    shadow.adoptedStyleSheets = [
      ...sheets,
      ...[panelSheet, sidePageSheet, chartSheet, experimentsSheet].map(sheetOf),
    ];
    this.#root.className = 'root';
    shadow.append(this.#root);
  }

  connectedCallback(): void {
    const name = this.getAttribute('name');
    const linked = location.hash.length > 1;
    this.#chosen = linked ? null : (BUILT_IN.find((one) => one.name === name) ?? BUILT_IN[0] ?? null);
    this.#draft = draftOf(this.#chosen?.text ?? '');
    this.#render();
    this.#resizing.observe(this.#root);
    window.addEventListener('hashchange', this.#follow);
    void this.#start();
  }

  disconnectedCallback(): void {
    this.#resizing.disconnect();
    window.removeEventListener('hashchange', this.#follow);
    this.#results?.close();
  }

  async #start(): Promise<void> {
    prepareWorkers();
    try {
      this.#engine = await engine();
    } catch (thrown) {
      this.#fail(thrown);
      return;
    }
    await (this.#chosen === null ? this.#follow() : this.#run());
  }

  /** Opens the link in the address. */
  readonly #follow = async (): Promise<void> => {
    const { hash } = location;
    if (this.#engine === null || hash.length < 2) return;
    try {
      const link = await openLink(this.#engine, hash);
      if (link === null)
        throw new Error('This address links to no experiment: after the #, a link begins with “raft+1”.');
      this.#chosen = null;
      this.#draft = draftOf(link.text);
      await this.#run();
    } catch (thrown) {
      this.#fail(thrown);
    }
  };

  #fail(thrown: unknown): void {
    console.error(thrown);
    this.#failure =
      thrown instanceof Error ? thrown.message : String((thrown as { message?: string }).message);
    this.#requestRender();
  }

  /** Runs the text in the editor. If it has a mistake, shows where, and keeps the results so far. */
  async #run(): Promise<void> {
    const { text } = this.#draft;
    this.#latest += 1;
    const number = this.#latest;
    this.#failure = this.#error = null;
    this.#requestRender();
    if (this.#engine === null) {
      location.reload(); // the engine loads only once
      return;
    }
    try {
      this.#engine.formatScenario(text); // throws an error with its place in the text
      this.#results?.close();
      this.#results = this.#outcome = null;
      const results = await Results.begin(text, () => this.#progress());
      if (number !== this.#latest) {
        results.close(); // another experiment began meanwhile
        return;
      }
      this.#results = results;
      this.#form = this.#mark = null;
      this.#outcome = new OutcomeBuilder(results, this.#engine);
      await this.#writeAddress(this.#engine);
    } catch (thrown) {
      if (isRefusal(thrown) && isParseError(thrown)) this.#refuse(thrown);
      else this.#fail(thrown);
    }
    this.#requestRender();
  }

  /** Shows an error in its line, which may be in the part of the text that is hidden. */
  #refuse(error: ParseErrorFrame): void {
    this.#error = error;
    const { text, folded } = this.#draft;
    if (folded === null) return;
    const first = lineCount(folded.before);
    const last = first + lineCount(folded.lines) + 1;
    if (error.line <= first || error.line > last) this.#draft = { text, folded: null };
  }

  /** The address always opens the experiment that runs. */
  async #writeAddress(engine: Engine): Promise<void> {
    const { text } = this.#results ?? {};
    if (text === undefined) return;
    const known = BUILT_IN.find((one) => one.text === text);
    const link = known ? null : await new LinkMaker(engine).make(text, {}, false);
    const address = known ? `?experiments=${known.name}` : `?experiments#${link ?? ''}`;
    history.replaceState(history.state, '', address);
    this.#isTooLong = !known && link === null;
  }

  /** Shows new results after a short time. */
  #progress(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      const hasMore = this.#results?.advance(MERGE_MS) ?? false;
      this.#outcome?.invalidate();
      this.#requestRender();
      if (hasMore) this.#progress();
    }, REDRAW_MS);
  }

  #measure(): void {
    const plot = this.#root.querySelector('.plot');
    const width = Math.floor(plot?.clientWidth ?? 0);
    if (width === this.#width || width === 0) return;
    this.#width = width;
    this.#requestRender();
  }

  #requestRender(): void {
    this.#frame ||= requestAnimationFrame(() => {
      this.#frame = 0;
      this.#render();
    });
  }

  #render(): void {
    const view: ExperimentsView = {
      home: this.getAttribute('home') ?? './',
      builtIn: BUILT_IN,
      chosen: this.#chosen,
      draft: this.#draft,
      error: this.#error,
      failure: this.#failure ?? this.#results?.failure ?? null,
      outcome:
        this.#width === 0
          ? null
          : (this.#outcome?.build(this.#draft.text, this.#width, this.#form, this.#mark) ?? null),
      copied: this.#clipboard.copied,
      isTooLong: this.#isTooLong,
    };
    render(experimentsPage(view, this.#actions), this.#root);
    if (this.#width === 0) this.#measure();
  }

  readonly #actions: ExperimentsActions = {
    choose: (name) => {
      this.#chosen = BUILT_IN.find((one) => one.name === name) ?? this.#chosen;
      this.#draft = draftOf(this.#chosen?.text ?? '');
      void this.#run();
    },
    edit: (draft) => {
      if (draft.text !== this.#draft.text) this.#error = null;
      this.#draft = draft;
      this.#requestRender();
    },
    run: () => void this.#run(),
    stop: () => {
      this.#results?.stop();
      this.#progress();
    },
    copyLink: () => void this.#clipboard.copy(location.href),
    save: (format) => void this.#save(format).catch((thrown: unknown) => this.#fail(thrown)),
    chooseForm: (form) => {
      this.#form = form;
      this.#mark = null;
      this.#requestRender();
    },
    point: (mark) => {
      if (mark?.index === this.#mark?.index && mark?.share === this.#mark?.share) return;
      this.#mark = mark;
      this.#requestRender();
    },
    move: (key) => {
      const outcome = this.#outcome?.build(this.#draft.text, this.#width, this.#form, this.#mark);
      this.#actions.point(outcome?.chart.move(this.#mark, key) ?? null);
    },
    open: (mark = this.#mark ?? undefined) => {
      const address = mark && this.#outcome?.linkAt(mark);
      if (address) location.assign(address);
    },
  };

  async #save(format: Format): Promise<void> {
    const { save } = await import('./files.ts');
    const outcome = this.#outcome?.build(this.#draft.text, this.#width, this.#form, null);
    if (this.#results === null || outcome === undefined) return;
    const stem = this.#chosen?.name ?? 'experiment';
    await save(format, stem, this.#results, outcome.chart, {
      heading: this.#chosen?.question ?? 'An experiment',
      title: outcome.title,
      note: `${whole(this.#results.plan.runs)} runs for each case. Made with Raft Playground.${outcome.publication ? ` Thin lines: ${outcome.publication.source}, Diego Ongaro, CC BY 4.0.` : ''}`,
    });
  }
}
