// The page "Break Raft": the rules on the left, and on the right what happens without one of them: its story, or the shortest run found.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { RULES } from '../../generated/rules.ts';
import { headline } from '../../run/explain/harm.ts';
import type { AnswerStory } from '../../run/scenario/answer-stories.ts';
import { answerUrl } from '../../run/scenario/answer-url.ts';
import { labelOf, RULE_GROUPS } from '../../run/scenario/rules.ts';
import { topicOf, topicUrl } from '../../run/scenario/topics.ts';
import { pictures } from '../storyboard/view.ts';
import type { Storyboard } from './rescue.ts';
import type { RunLinks } from './run-links.ts';
import type { SearchedScenario } from './scenario-search.ts';
import type { ScenarioActions } from './scenario-search-view.ts';
import { scenarioCard } from './scenario-search-view.ts';
import type { FoundRun, SearchReport } from './search.ts';
import { RULES_WITHOUT_CHALLENGE } from './solution.ts';
import { storyFigure } from './story-figure.ts';
import { commandCount, effort, tried } from './words.ts';

/** What the page shows. */
export interface BreakView {
  /** The rule that is off. */
  readonly off: string | null;
  readonly reports: ReadonlyMap<string, SearchReport>;
  readonly isSearching: (rule: string) => boolean;
  readonly isSweeping: boolean;
  readonly failure: string | null;
  /** The run that is shown, and its pictures. */
  readonly shown: {
    readonly run: FoundRun;
    readonly board: Storyboard;
    readonly links: RunLinks;
    /** The same run with the rule on. */
    readonly rescued: RunLinks;
  } | null;
  /** Whether the reader wants the run in which nothing is luck, if there is one. */
  readonly prefersPlain: boolean;
  /** The story of the rule's answer, unless the reader has asked for the search. */
  readonly story: AnswerStory | undefined;
  readonly playsStory: boolean;
  /** Whether the same run with the rule on is shown below. */
  readonly compares: boolean;
  readonly own: SearchedScenario;
}

export interface BreakActions {
  /** Shows the story of this rule. */
  choose(rule: string | null): void;
  togglePlay(): void;
  search(): void;
  stop(): void;
  sweep(): void;
  stopSweep(): void;
  /** Shows the run in which nothing is luck, or again the one with the fewest commands. */
  preferPlain(plain: boolean): void;
  compare(): void;
  readonly own: ScenarioActions;
}

const entry = (rule: string) => RULES.find(([name]) => name === rule);

export const breakPage = (view: BreakView, actions: BreakActions): TemplateResult => html`
  <div class="side-page break">
    <main>
      <h1>Take one rule away. <span>See how quickly Raft breaks.</span></h1>
      <div class="columns">
        ${ruleList(view, actions)}
        <div class="results">${view.off === null ? allRulesOn() : result(view, view.off, actions)}${scenarioCard(view.own, actions.own)}</div>
      </div>
    </main>
  </div>`;

/** All rules, each with a switch. A narrow page has a list to choose from instead. */
function ruleList(view: BreakView, actions: BreakActions): TemplateResult {
  const { off, reports, isSweeping } = view;
  const broken = [...reports.values()].filter(({ best }) => best !== null).length;
  const choose = (event: Event) => actions.choose((event.target as HTMLSelectElement).value || null);
  return html`<section class="card rules" aria-label="The rules of Raft">
    <label class="chooser"><span>Disabled rule</span>
      <select class="field" @change=${choose}>
        <option value="" .selected=${live(off === null)}>None</option>
        ${RULE_GROUPS.map(
          ({ title, items }) =>
            html`<optgroup label=${title}>${items.map(({ name, label }) => html`<option value=${name} .selected=${live(name === off)}>${label}</option>`)}</optgroup>`,
        )}
      </select></label>
    <div class="switches" @keydown=${moveFocus}>${RULE_GROUPS.map(
      ({ title, items }) =>
        html`<h2>${title}</h2>${items.map(({ name }) => ruleSwitch(name, view, actions))}`,
    )}</div>
    <footer>
      <span role="status">${broken === 0 ? `${RULES.length} rules` : html`<b>${broken} of ${RULES.length}</b> broken`}</span>
      ${
        isSweeping
          ? html`<button type="button" class="button" @click=${actions.stopSweep}>Stop</button>`
          : broken < RULES.length
            ? html`<button type="button" class="button" @click=${actions.sweep}>Break them all</button>`
            : nothing
      }
    </footer>
  </section>`;
}

function ruleSwitch(rule: string, view: BreakView, actions: BreakActions): TemplateResult {
  const isOn = rule !== view.off;
  const best = view.reports.get(rule)?.best;
  const found = best ? commandCount(best.commands) : view.isSearching(rule) ? 'searching…' : '';
  const isFirst = view.off === null && rule === RULE_GROUPS[0]?.items[0]?.name;
  return html`<button type="button" class="rule ${isOn ? '' : 'off'}" role="switch" aria-checked=${isOn} tabindex=${!isOn || isFirst ? 0 : -1}
    @click=${() => actions.choose(isOn ? rule : null)}>
    <span class="switch" aria-hidden="true"></span>
    <span class="words"><span class="name">${labelOf(rule)}</span><span class="soft">${entry(rule)?.[1]}${found === '' ? '' : ` · ${found}`}</span></span>
  </button>`;
}

/** The list is one stop of the Tab key. The arrow keys move within it. */
function moveFocus(event: KeyboardEvent): void {
  const all = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('.rule')];
  const at = all.indexOf(event.target as HTMLElement);
  const next = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: all.length - 1 }[event.key];
  if (next === undefined) return;
  event.preventDefault();
  all[next]?.focus();
}

const allRulesOn = (): TemplateResult => html`<section class="card hint">
    <h2>All rules are on</h2>
    <p>Raft’s guarantees hold: there is at most one leader per term, no committed entry is lost, and no read is stale. Switch a rule off to see which one it protects.</p>
  </section>`;

/** The story and the search share their card, so that the button between them keeps the focus. */
function result(view: BreakView, rule: string, actions: BreakActions): TemplateResult {
  const { shown, story, failure } = view;
  if (failure !== null && shown === null)
    return html`<section class="card hint" role="alert"><h2>The search has stopped</h2><p>${failure}</p>
      <button type="button" class="button primary" @click=${actions.search}>Try again</button></section>`;
  const [, section = '', , sentence = ''] = entry(rule) ?? [];
  const topic = topicOf(RULE_GROUPS, rule);
  return html`<section class="card found" aria-labelledby="harm">
      <div class="top">${story ? storyHeader(story, view.playsStory, actions) : searchHeader(view, rule, actions)}</div>
      <p class="choices">
        <button type="button" class="link" @click=${story ? actions.search : () => actions.choose(rule)}>${story ? 'Search for the shortest counterexample' : 'Back to the example'}</button>
        ${challenge(rule)}
        <a class="link" href=${answerUrl(rule)}>Read the explanation</a>
        ${topic ? html`<a class="link" href=${topicUrl(topic.slug)}>Topic: ${topic.title}</a>` : nothing}</p>
      <p class="missing"><b>Switched off:</b> <span>${sentence}</span> <span class="soft">${section}</span></p>
      ${story ? storyFigure(story.text, view.playsStory) : board(shown)}
    </section>
    ${shown ? rescue(shown.board, shown.rescued, view.compares, actions) : nothing}`;
}

const board = (shown: BreakView['shown']): TemplateResult =>
  shown
    ? pictures(shown.board.panels)
    : html`<div class="board waiting" aria-hidden="true">${[1, 2, 3, 4].map(() => html`<div></div>`)}</div>`;

const storyHeader = (
  { slug, question }: AnswerStory,
  plays: boolean,
  actions: BreakActions,
): TemplateResult =>
  html`<div class="headline"><h2 id="harm">${question}</h2></div>
    <div class="buttons">
      <button type="button" class="button primary" @click=${actions.togglePlay}>${plays ? 'Show all steps' : '▶ Play it'}</button>
      <a class="button" href="?editor=questions/${slug}">Edit this run</a>
    </div>`;

function searchHeader(view: BreakView, rule: string, actions: BreakActions): TemplateResult {
  const { shown } = view;
  const report = view.reports.get(rule);
  const isSearching = view.isSearching(rule);
  const isPlain = shown !== null && shown.run.text === report?.plain?.text;
  const progress = isSearching ? 'searching' : 'searched';
  const standing = isPlain ? 'plain' : progress;
  return html`<div class="headline">
      <h2 id="harm" class=${shown ? 'bad' : ''}>${shown ? headline(shown.run) : isSearching ? 'Looking for a disaster…' : 'Nothing found yet'}</h2>
      <p>${shown ? effort(shown.run, standing) : nothing} ${shown?.run.isFigure8 ? html`<b>This is Figure 8 of the Raft paper.</b>` : nothing} <span class="soft">${report ? `${tried(report)}.` : nothing}</span></p>
      <p class="choices">${isSearching ? html`<button type="button" class="link" @click=${actions.stop}>Stop</button>` : report?.done ? nothing : html`<button type="button" class="link" @click=${actions.search}>Keep searching</button>`}
        ${luck(report, view, actions)}</p>
    </div>
    <p class="visually-hidden" role="status">${shown && !isSearching ? `${headline(shown.run)}. ${effort(shown.run, standing)}` : nothing}</p>
    ${shown ? buttons(shown.links) : nothing}`;
}

/** Switches between the shortest run and the shortest one in which nothing is luck, if both are known. */
function luck(
  report: SearchReport | undefined,
  { prefersPlain }: BreakView,
  actions: BreakActions,
): TemplateResult | typeof nothing {
  const { best, plain } = report ?? {};
  if (!best || !plain || best.text === plain.text) return nothing;
  const other = prefersPlain
    ? 'Show the shortest run'
    : `Show it without luck, in ${commandCount(plain.commands)}`;
  return html`<button type="button" class="link" @click=${() => actions.preferPlain(!prefersPlain)}>${other}</button>`;
}

function challenge(rule: string): TemplateResult | typeof nothing {
  if (RULES_WITHOUT_CHALLENGE.includes(rule)) return nothing;
  return html`<a class="link" href="?break=${rule}&challenge">Can you do it yourself?</a>`;
}

const buttons = (links: RunLinks): TemplateResult =>
  html`<div class="buttons">
    <a class="button primary" href=${links.play}>▶ Play it</a>
    <a class="button" href=${links.edit}>Edit this run</a>
  </div>`;

/** How the run goes with the rule on. */
function rescue(
  { rescue: { from, instead, panels } }: Storyboard,
  links: RunLinks,
  compares: boolean,
  actions: BreakActions,
): TemplateResult {
  const step = from === panels.length ? 'The last step' : `Step ${from}`;
  return html`<section class="card rescue" aria-labelledby="rescue">
    <div class="top">
      <div><h2 id="rescue">The same run with the rule on</h2>
        <p>${step} goes differently: ${instead}</p></div>
      <div class="buttons">
        <button type="button" class="button" aria-expanded=${compares} @click=${actions.compare}>${compares ? 'Hide the steps' : 'Compare step by step'}</button>
        <a class="button" href=${links.play}>Play it with the rule on</a>
      </div>
    </div>
    ${compares ? pictures(panels) : nothing}
  </section>`;
}
