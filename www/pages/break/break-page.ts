// The element <raft-break>: the page "Break Raft". `?break` opens it, and `?break=RULE` opens it with this rule off.

import { render } from 'lit-html';
import { type Engine, engine } from '../../engine/engine.ts';
import { prepareWorkers } from '../../engine/worker-module.ts';
import { RULES } from '../../generated/rules.ts';
import { Clipboard } from '../../panels/clipboard.ts';
import { oncePerFrame } from '../../shell/once-per-frame.ts';
import { sheetOf, sheets } from '../../style/sheets.ts';
import sidePageSheet from '../../style/side-page.css?inline';
import breakSheet from './break.css?inline';
import { defineChallenge } from './challenge.ts';
import { tellHarm, withRule } from './rescue.ts';
import { linksTo } from './run-links.ts';
import { type Asked, OwnSearch } from './scenario-search.ts';
import { Searches } from './searches.ts';
import { type BreakView, breakPage } from './view.ts';

/** Replaces the playground by the page "Break Raft", or by its challenge. */
export function showBreakRaft(playground: Element, query: URLSearchParams): void {
  const name = query.has('challenge') ? 'raft-challenge' : 'raft-break';
  customElements.define('raft-break', RaftBreak);
  defineChallenge();
  const page = document.createElement(name);
  page.setAttribute('home', playground.getAttribute('home') ?? './');
  page.setAttribute('rule', query.get('break') ?? '');
  page.setAttribute('beat', query.get('challenge') ?? '');
  playground.replaceWith(page);
  document.title = 'Break Raft · Raft Playground';
}

class RaftBreak extends HTMLElement {
  readonly #root = document.createElement('div');
  #engine: Engine | null = null;
  #searches: Searches | null = null;
  #off: string | null = null;
  #shown: BreakView['shown'] = null;
  readonly #clipboard = new Clipboard(() => this.#requestRender());
  #prefersPlain = false;
  #compares = false;
  readonly #own = new OwnSearch(() => this.#requestRender());
  /** Why the engine did not load. */
  #failure: string | null = null;
  readonly #requestRender = oncePerFrame(() => this.#render());

  constructor() {
    super();
    const shadow = this.attachShadow({ mode: 'open' });
    shadow.adoptedStyleSheets = [...sheets, ...[sidePageSheet, breakSheet].map(sheetOf)];
    this.#root.className = 'root';
    shadow.append(this.#root);
  }

  connectedCallback(): void {
    const wanted = this.getAttribute('rule') ?? '';
    const [rule] = RULES.find(([name]) => name === wanted) ?? RULES[0];
    this.#off = rule;
    this.#render();
    this.#showRule();
    void this.#start();
  }

  async #start(): Promise<void> {
    prepareWorkers();
    try {
      this.#engine = await engine();
      this.#searches = new Searches(this.#engine.version(), () => this.#requestRender());
      this.#searches.choose(this.#off);
    } catch (thrown) {
      console.error(thrown);
      this.#failure = String(thrown);
      this.#requestRender();
    }
  }

  /** Scrolls the list to the rule that is off. The page stays where it is. */
  #showRule(): void {
    const list = this.#root.querySelector<HTMLElement>('.switches');
    const rule = this.#root.querySelector<HTMLElement>('.rule.off');
    if (list && rule) list.scrollTop = rule.offsetTop - list.clientHeight / 2;
  }

  disconnectedCallback(): void {
    this.#searches?.choose(null);
    this.#searches?.stopSweep();
    this.#own.stop();
  }

  readonly #choose = (rule: string | null): void => {
    this.#off = rule;
    this.#clipboard.copied = null;
    this.#prefersPlain = false;
    this.#searches?.choose(rule);
    history.replaceState(history.state, '', rule === null ? '?break' : `?break=${rule}`);
    if (this.#failure !== null) location.reload(); // the engine loads only once
    this.#requestRender();
  };

  #render(): void {
    const searches = this.#searches;
    this.#tell();
    const view: BreakView = {
      home: this.getAttribute('home') ?? './',
      off: this.#off,
      reports: searches?.reports ?? new Map(),
      isSearching: (rule) => searches?.isSearching(rule) ?? rule === this.#off,
      isSweeping: searches?.isSweeping ?? false,
      failure: searches?.failure ?? this.#failure,
      shown: this.#shown,
      prefersPlain: this.#prefersPlain,
      copied: this.#clipboard.copied,
      compares: this.#compares,
      own: this.#own.view,
    };
    const actions = {
      choose: (rule: string | null) => this.#choose(rule),
      stop: () => searches?.stopChosen(),
      sweep: () => searches?.sweep(),
      stopSweep: () => searches?.stopSweep(),
      copy: () => void this.#clipboard.copy(location.href),
      preferPlain: (plain: boolean) => {
        this.#prefersPlain = plain;
        this.#requestRender();
      },
      compare: () => {
        this.#compares = !this.#compares;
        this.#requestRender();
      },
      own: {
        type: (text: string) => this.#own.type(text),
        ask: (asked: Asked) => this.#engine && void this.#own.ask(asked, this.#engine),
        stop: () => this.#own.stop(),
      },
    };
    render(breakPage(view, actions), this.#root);
  }

  /** Makes the storyboard of the run to show, unless it is shown already. */
  #tell(): void {
    const rule = this.#off;
    const report = rule === null ? undefined : this.#searches?.reports.get(rule);
    const run = (this.#prefersPlain ? report?.plain : null) ?? report?.best ?? null;
    if (rule === null || run === null || this.#engine === null) this.#shown = null;
    else if (run.text !== this.#shown?.run.text)
      this.#shown = {
        run,
        board: tellHarm(this.#engine, run, rule),
        links: linksTo(this.#engine, run.text),
        rescued: linksTo(this.#engine, withRule(run.text, rule)),
      };
  }
}
