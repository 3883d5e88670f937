// The element <raft-break>: the page "Break Raft". `?break` opens it, and `?break=RULE` opens it with this rule off.

import type { TemplateResult } from 'lit-html';
import { type Engine, engine } from '../../engine/engine.ts';
import { prepareWorkers } from '../../engine/worker-module.ts';
import { headline } from '../../explain/harm.ts';
import { RULES } from '../../generated/rules.ts';
import { query } from '../../shell/address.ts';
import { messageOf } from '../../shell/errors.ts';
import { PageHistory } from '../../shell/history.ts';
import { createPage, Page } from '../../shell/page.ts';
import type { Shared } from '../../shell/share-dialog.ts';
import { sheetOf, sheets } from '../../style/sheets.ts';
import sidePageSheet from '../../style/side-page.css?inline';
import breakSheet from './break.css?inline';
import { createChallenge } from './challenge.ts';
import { tellHarm, withRule } from './rescue.ts';
import { linksTo } from './run-links.ts';
import { type Asked, ScenarioSearch } from './scenario-search.ts';
import { Searches } from './searches.ts';
import { type BreakView, breakPage } from './view.ts';

export const create = (): HTMLElement =>
  query().has('challenge') ? createChallenge() : createPage('raft-break', BreakPage);

class BreakPage extends Page {
  readonly #history = new PageHistory('break');
  #engine: Engine | null = null;
  #searches: Searches | null = null;
  #off: string | null = null;
  #shown: BreakView['shown'] = null;
  #prefersPlain = false;
  #compares = false;
  readonly #own = new ScenarioSearch(() => this.requestRender());
  /** Why the engine did not load. */
  #failure: string | null = null;

  constructor() {
    super([...sheets, ...[sidePageSheet, breakSheet].map(sheetOf)]);
  }

  protected begin(): void {
    [this.#off] = RULES.find(([name]) => name === query().get('break')) ?? RULES[0];
    this.render();
    this.#showRule();
    void this.#start();
  }

  protected override async shared(): Promise<Shared> {
    const { run } = this.#shown ?? {};
    return {
      link: location.href,
      about: this.#off === null ? 'It opens this page.' : 'It opens this page with the same rule off.',
      ...(run && this.#engine && { run: { title: headline(run), fragment: this.#engine.linkOf(run.text) } }),
    };
  }

  async #start(): Promise<void> {
    prepareWorkers();
    try {
      this.#engine = await engine();
      this.#searches = new Searches(this.#engine.version(), () => this.requestRender());
      this.#searches.choose(this.#off);
    } catch (thrown) {
      console.error(thrown);
      this.#failure = messageOf(thrown);
      this.requestRender();
    }
  }

  /** Scrolls the list to the rule that is off. The page stays where it is. */
  #showRule(): void {
    const list = this.root.querySelector<HTMLElement>('.switches');
    const rule = this.root.querySelector<HTMLElement>('.rule.off');
    if (list && rule) list.scrollTop = rule.offsetTop - list.clientHeight / 2;
  }

  readonly #choose = (rule: string | null): void => {
    this.#off = rule;
    this.#prefersPlain = false;
    this.#searches?.choose(rule);
    this.#history.replace(rule === null ? '?break' : `?break=${rule}`);
    if (this.#failure !== null) location.reload(); // the engine loads only once
    this.requestRender();
  };

  protected view(): TemplateResult {
    const searches = this.#searches;
    this.#tell();
    const view: BreakView = {
      off: this.#off,
      reports: searches?.reports ?? new Map(),
      isSearching: (rule) => searches?.isSearching(rule) ?? rule === this.#off,
      isSweeping: searches?.isSweeping ?? false,
      failure: searches?.failure ?? this.#failure,
      shown: this.#shown,
      prefersPlain: this.#prefersPlain,
      compares: this.#compares,
      own: this.#own.view,
    };
    const actions = {
      choose: (rule: string | null) => this.#choose(rule),
      stop: () => searches?.stopChosen(),
      sweep: () => searches?.sweep(),
      stopSweep: () => searches?.stopSweep(),
      preferPlain: (plain: boolean) => {
        this.#prefersPlain = plain;
        this.requestRender();
      },
      compare: () => {
        this.#compares = !this.#compares;
        this.requestRender();
      },
      own: {
        type: (text: string) => this.#own.type(text),
        ask: (asked: Asked) => this.#engine && void this.#own.ask(asked, this.#engine),
        stop: () => this.#own.stop(),
      },
    };
    return breakPage(view, actions);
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
