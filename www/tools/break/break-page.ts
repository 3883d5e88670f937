// The element <raft-break>: the page "Break Raft". `?break` opens it, and `?break=RULE` opens it with this rule off.
// It begins with the story of the rule's answer, and searches only when the reader asks.

import type { TemplateResult } from 'lit-html';
import { messageOf } from '../../base/browser/errors.ts';
import { type Engine, engine } from '../../base/engine/engine.ts';
import { prepareWorkers } from '../../base/engine/worker-module.ts';
import sidePageSheet from '../../base/style/side-page.css?inline';
import { createPage, Page } from '../../features/share/side-page.ts';
import type { Shared } from '../../features/share/side-page-dialog.ts';
import { RULES } from '../../generated/rules.ts';
import { headline } from '../../run/explain/harm.ts';
import { answerStory } from '../../run/scenario/answer-stories.ts';
import { LinkMaker } from '../../run/scenario/links.ts';
import { oneOf } from '../../stage/scene/formats.ts';
import { query } from '../../stage/shell/address.ts';
import { PageHistory } from '../../stage/shell/history.ts';
import { readParameters, writeParameters } from '../../stage/shell/parameters.ts';
import { sheetOf, sheets } from '../../stage/style/sheets.ts';
import breakSheet from './break.css?inline';
import { createChallenge } from './challenge.ts';
import { tellHarm, withRule } from './rescue.ts';
import { linksTo } from './run-links.ts';
import { type Asked, ScenarioSearch } from './scenario-search.ts';
import { Searches } from './searches.ts';
import { type BreakView, breakPage } from './view.ts';

const FIRST_RULE = 'up-to-date-vote';

export const create = (): HTMLElement =>
  query().has('challenge') ? createChallenge() : createPage('raft-break', BreakPage);

class BreakPage extends Page {
  readonly #history = new PageHistory('break');
  #engine: Engine | null = null;
  #searches: Searches | null = null;
  #off: string | null = null;
  #shown: BreakView['shown'] = null;
  #prefersPlain = false;
  #showsStory = true;
  #playsStory = false;
  #compares = false;
  readonly #own = new ScenarioSearch(() => this.#changed());
  /** Why the engine did not load. */
  #failure: string | null = null;

  constructor() {
    super([...sheets, ...[sidePageSheet, breakSheet].map(sheetOf)]);
  }

  protected begin(signal: AbortSignal): void {
    this.#history.listen(() => this.#openUrl(), signal);
    this.#openUrl();
  }

  #openUrl(): void {
    const { break: rule, search } = readParameters({
      break: oneOf(['none', ...RULES.map(([name]) => name)]).read,
      search: oneOf(['around', 'shrink']).read,
    });
    this.#off = rule === 'none' ? null : (rule ?? FIRST_RULE);
    this.#prefersPlain = query().has('plain');
    this.#showsStory = !['shortest', 'plain', 'compare'].some((name) => query().has(name));
    this.#compares = query().has('compare');
    this.render();
    this.#showRule();
    void this.#start(location.hash.slice(1), search);
  }

  protected override async shared(): Promise<Shared> {
    const { run } = this.#shown ?? {};
    const fragment =
      run && this.#engine && (await new LinkMaker(this.#engine).make({ text: run.text }, {}, true));
    return {
      link: location.href,
      about: this.#off === null ? 'It opens this page.' : 'It opens this page with the same rule off.',
      ...(fragment && { run: { title: headline(run), fragment } }),
    };
  }

  /** `fragment` is a link to the sender's own scenario. */
  async #start(fragment: string, search: Asked | undefined): Promise<void> {
    if (!this.#showsStory || search) prepareWorkers();
    try {
      this.#engine = await engine();
      this.#searches ??= new Searches(this.#engine.version(), () => this.requestRender());
      this.#searches.choose(this.#showsStory ? null : this.#off);
      if (fragment !== '') void this.#own.open(fragment, search, this.#engine);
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

  readonly #choose = (rule: string | null, showsStory: boolean): void => {
    this.#off = rule;
    this.#prefersPlain = false;
    this.#showsStory = showsStory;
    this.#playsStory = false;
    if (showsStory) this.#compares = false;
    this.#searches?.choose(showsStory ? null : rule);
    this.#changed();
    if (this.#failure !== null) location.reload(); // the engine loads only once
  };

  /** Renders the page, and makes the URL open the same. */
  #changed(): void {
    const { asked, fragment } = this.#own.view;
    const parameters = writeParameters({
      shortest: !this.#showsStory && !this.#prefersPlain,
      plain: this.#prefersPlain,
      compare: this.#compares,
      search: fragment && asked,
    });
    const url = `?break=${this.#off ?? 'none'}${parameters}${fragment === null ? '' : `#${fragment}`}`;
    if (url !== location.search + location.hash) this.#history.replace(url);
    this.requestRender();
  }

  protected view(): TemplateResult {
    const searches = this.#searches;
    this.#tell();
    const view: BreakView = {
      off: this.#off,
      reports: searches?.reports ?? new Map(),
      isSearching: (rule) => searches?.isSearching(rule) ?? (rule === this.#off && !this.#showsStory),
      isSweeping: searches?.isSweeping ?? false,
      failure: searches?.failure ?? this.#failure,
      shown: this.#shown,
      prefersPlain: this.#prefersPlain,
      story: this.#showsStory && this.#off !== null ? answerStory(this.#off) : undefined,
      playsStory: this.#playsStory,
      compares: this.#compares,
      own: this.#own.view,
    };
    const actions = {
      choose: (rule: string | null) => this.#choose(rule, true),
      search: () => this.#choose(this.#off, false),
      togglePlay: () => {
        this.#playsStory = !this.#playsStory;
        this.requestRender();
      },
      stop: () => searches?.stopChosen(),
      sweep: () => searches?.sweep(),
      stopSweep: () => searches?.stopSweep(),
      preferPlain: (plain: boolean) => {
        this.#prefersPlain = plain;
        this.#changed();
      },
      compare: () => {
        this.#compares = !this.#compares;
        this.#changed();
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
    const found = (this.#prefersPlain ? report?.plain : null) ?? report?.best ?? null;
    const run = this.#showsStory ? null : found;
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
