// The element <raft-experiments>: the page "Experiments". `?experiments` opens it, `?experiments=NAME` opens a built-in experiment, and
// `?experiments#LINK` one of the reader's own.

import { html, type TemplateResult } from 'lit-html';
import { messageOf } from '../../base/browser/errors.ts';
import { type Engine, engine, isParseError, isRefusal } from '../../base/engine/engine.ts';
import { Lazy } from '../../base/engine/lazy.ts';
import { prepareWorkers } from '../../base/engine/worker-module.ts';
import sidePageSheet from '../../base/style/side-page.css?inline';
import { formsOf } from '../../diagrams/chart/model.ts';
import { whole } from '../../diagrams/chart/quantities.ts';
import type { Form, Mark } from '../../diagrams/chart/types.ts';
import chartSheet from '../../diagrams/style/chart.css?inline';
import { createPage, Page } from '../../features/share/side-page.ts';
import type { Shared } from '../../features/share/side-page-dialog.ts';
import type { ParseErrorFrame } from '../../generated/engine.ts';
import { LinkMaker, openLink } from '../../run/scenario/links.ts';
import { oneOf } from '../../stage/scene/formats.ts';
import { PageHistory } from '../../stage/shell/history.ts';
import { readParameters, writeParameters } from '../../stage/shell/parameters.ts';
import panelSheet from '../../stage/style/panels.css?inline';
import { sheetOf, sheets } from '../../stage/style/sheets.ts';
import { BUILT_IN, type BuiltIn, ownTitle } from './catalog.ts';
import { draftOf } from './editor.ts';
import experimentsSheet from './experiments.css?inline';
import type { Format } from './files.ts';
import { OutcomeBuilder } from './outcome.ts';
import { Results } from './results.ts';
import { lineCount } from './text.ts';
import { type ExperimentsActions, type ExperimentsView, experimentsPage } from './view.ts';

const FILES = new Lazy(() => import('./files.ts'));

/** The shortest time between two pictures of a running experiment. */
const REDRAW_MS = 120;
/** How long the page may merge results before it does something else. */
const MERGE_MS = 20;

/** What an entry of the history keeps beyond its URL, which has only the experiment that ran. */
interface Edit {
  readonly text: string;
}

export const create = (): HTMLElement => createPage('raft-experiments', ExperimentsPage);

class ExperimentsPage extends Page {
  readonly #history = new PageHistory<Edit>('experiments');
  #engine: Engine | null = null;
  #chosen: BuiltIn | null = null;
  #draft = draftOf('');
  #error: ParseErrorFrame | null = null;
  #failure: string | null = null;
  #results: Results | null = null;
  #outcome: OutcomeBuilder | null = null;
  #form: Form | null = null;
  #mark: Mark | null = null;
  #width = 0;
  /** Whether the experiment is too long for a link. */
  #isTooLong = false;
  /** The number of the latest run of a text. */
  #latest = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  readonly #resizing = new ResizeObserver(() => this.#measure());

  constructor() {
    super([...sheets, ...[panelSheet, sidePageSheet, chartSheet, experimentsSheet].map(sheetOf)]);
  }

  protected begin(signal: AbortSignal): void {
    this.#chooseAddressed();
    this.#resizing.observe(this.root);
    this.#history.listen(() => {
      this.#chooseAddressed();
      void this.#start();
    }, signal);
    void this.#start();
  }

  /** Chooses the built-in experiment that the address names, unless it has a link. */
  #chooseAddressed(): void {
    const { experiments: named = BUILT_IN[0], chart } = readParameters({
      experiments: (text) => BUILT_IN.find(({ name }) => name === text),
      chart: oneOf(['curves', 'trend', 'ranges']).read,
    });
    this.#form = chart ?? null;
    this.#chosen = location.hash.length > 1 ? null : (named ?? null);
    this.#draft = draftOf(this.#history.state?.text ?? this.#chosen?.text ?? '');
  }

  protected override async shared(): Promise<Shared> {
    const save = () => this.#actions.save('svg');
    return {
      link: this.#isTooLong ? null : location.href,
      about: this.#isTooLong
        ? 'This experiment is too long for a link. Share its text instead.'
        : 'It runs this experiment again, with the same results.',
      embedding: html`<p class="soft">Put the chart into your page as a picture. <button type="button" class="link" @click=${save}>Save it as SVG</button></p>`,
    };
  }

  async #start(): Promise<void> {
    prepareWorkers();
    try {
      this.#engine = await engine();
    } catch (thrown) {
      this.#fail(thrown);
      return;
    }
    await (this.#chosen === null ? this.#follow() : this.#run(this.#chosen.text, this.#form));
  }

  /** Opens the link in the address. */
  async #follow(): Promise<void> {
    const { hash } = location;
    if (this.#engine === null || hash.length < 2) return;
    try {
      const link = await openLink(this.#engine, hash);
      if (link === null)
        throw new Error('This URL does not contain an experiment: after the #, a link begins with “raft+1”.');
      if (hash !== location.hash) return;
      const linked = draftOf(link.text);
      if (this.#history.state === null) this.#draft = linked;
      await this.#run(linked.text, this.#form);
    } catch (thrown) {
      this.#fail(thrown);
    }
  }

  #fail(thrown: unknown): void {
    console.error(thrown);
    this.#failure = messageOf(thrown);
    this.requestRender();
  }

  /** If the text has an error, shows where, and keeps the results so far. */
  async #run(text: string, form: Form | null = null): Promise<void> {
    this.#latest += 1;
    const number = this.#latest;
    this.#failure = this.#error = null;
    this.requestRender();
    if (this.#engine === null) {
      location.reload(); // the engine loads only once
      return;
    }
    try {
      this.#engine.formatScenario(text); // throws an error with its place in the text
      // The question and the conclusion of a built-in experiment are about its own values.
      this.#chosen = BUILT_IN.find((one) => one.text === text) ?? null;
      this.#results?.close();
      this.#results = this.#outcome = null;
      const results = await Results.begin(text, () => this.#progress());
      if (number !== this.#latest) {
        results.close(); // another experiment began meanwhile
        return;
      }
      this.#results = results;
      this.#form = formsOf(results.plan).find((offered) => offered === form) ?? null;
      this.#mark = null;
      this.#outcome = new OutcomeBuilder(results, this.#engine);
      await this.#writeAddress(this.#engine);
    } catch (thrown) {
      if (isRefusal(thrown) && isParseError(thrown)) this.#refuse(thrown);
      else this.#fail(thrown);
    }
    this.requestRender();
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
    const chart = writeParameters({ chart: this.#form });
    const known = this.#chosen;
    const link = known ? null : await new LinkMaker(engine).make({ text }, {}, false);
    if (text !== this.#results?.text) return;
    const address = known ? `?experiments=${known.name}${chart}` : `?experiments${chart}#${link ?? ''}`;
    this.#history.replace(address, this.#history.state);
    this.#isTooLong = !known && link === null;
  }

  /** Shows new results after a short time. */
  #progress(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      const hasMore = this.#results?.advance(MERGE_MS) ?? false;
      this.#outcome?.invalidate();
      this.requestRender();
      if (hasMore) this.#progress();
    }, REDRAW_MS);
  }

  #measure(): void {
    const plot = this.root.querySelector('.plot');
    const width = Math.floor(plot?.clientWidth ?? 0);
    if (width === this.#width || width === 0) return;
    this.#width = width;
    this.requestRender();
  }

  protected override render(): void {
    super.render();
    if (this.#width === 0) this.#measure();
  }

  protected view(): TemplateResult {
    const view: ExperimentsView = {
      chosen: this.#chosen,
      draft: this.#draft,
      error: this.#error,
      failure: this.#failure ?? this.#results?.failure ?? null,
      outcome:
        this.#width === 0
          ? null
          : (this.#outcome?.build(this.#draft.text, this.#width, this.#form, this.#mark) ?? null),
    };
    return experimentsPage(view, this.#actions);
  }

  readonly #actions: ExperimentsActions = {
    choose: (name) => {
      const chosen = BUILT_IN.find((one) => one.name === name);
      if (!chosen) return;
      if (chosen !== this.#chosen || chosen.text !== this.#draft.text)
        this.#history.push(`?experiments=${name}`);
      this.#chosen = chosen;
      this.#draft = draftOf(chosen.text);
      void this.#run(chosen.text);
    },
    edit: (draft) => {
      if (draft.text !== this.#draft.text) this.#error = null;
      this.#draft = draft;
      this.#history.replace(location.href, { text: draft.text });
      this.requestRender();
    },
    run: () => void this.#run(this.#draft.text),
    stop: () => {
      this.#results?.stop();
      this.#progress();
    },
    save: (format) => void this.#save(format).catch((thrown: unknown) => this.#fail(thrown)),
    chooseForm: (form) => {
      this.#form = form;
      if (this.#engine) void this.#writeAddress(this.#engine);
      this.#mark = null;
      this.requestRender();
    },
    point: (mark) => {
      if (mark?.index === this.#mark?.index && mark?.share === this.#mark?.share) return;
      this.#mark = mark;
      this.requestRender();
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
    const { save } = await FILES.load();
    const outcome = this.#outcome?.build(this.#draft.text, this.#width, this.#form, null);
    if (this.#results === null || outcome === undefined) return;
    const stem = this.#chosen?.name ?? 'experiment';
    await save(format, stem, this.#results, outcome.chart, {
      heading: this.#chosen?.question ?? ownTitle(this.#results.text) ?? 'An experiment',
      title: outcome.title,
      note: `${whole(this.#results.plan.runs)} runs per case. Made with Raft Playground.${outcome.publication ? ` Thin lines: ${outcome.publication.source}, Diego Ongaro, CC BY 4.0.` : ''}`,
    });
  }
}
