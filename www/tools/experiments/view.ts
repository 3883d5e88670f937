// The page "Experiments": the experiments on the left, and on the right the chart and the table of the chosen one.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import type { Chart } from '../../diagrams/chart/chart.ts';
import { whole } from '../../diagrams/chart/quantities.ts';
import type { Arrow, Form, Mark } from '../../diagrams/chart/types.ts';
import type { ParseErrorFrame } from '../../generated/engine.ts';
import { topicOf, topicUrl } from '../../run/scenario/topics.ts';
import { withCode } from '../../stage/panels/with-code.ts';
import { opensHere } from '../../stage/shell/history.ts';
import { type BuiltIn, EXPERIMENT_GROUPS, ownTitle } from './catalog.ts';
import { type Draft, editor } from './editor.ts';
import type { Format } from './files.ts';
import type { Publication } from './published.ts';
import type { Row } from './rows.ts';

/** What the page shows. */
export interface ExperimentsView {
  /** The built-in experiment that runs; `null` for any other text. */
  readonly chosen: BuiltIn | null;
  readonly draft: Draft;
  readonly error: ParseErrorFrame | null;
  /** Why the page cannot run experiments. */
  readonly failure: string | null;
  readonly outcome: ShownResults | null;
}

/** The results so far. */
export interface ShownResults {
  readonly isRunning: boolean;
  readonly done: number;
  readonly total: number;
  /** Whether the text in the editor is another one than the text that ran. */
  readonly isOutdated: boolean;
  readonly title: string;
  /** How to read the chart. */
  readonly note: string;
  readonly forms: readonly Form[];
  readonly form: Form;
  readonly chart: Chart;
  readonly mark: Mark | null;
  /** What the mark means. */
  readonly words: (mark: Mark) => readonly string[];
  /** Whether the runs are over and gave no value, for example because no leader was lost. */
  readonly isEmpty: boolean;
  /** Where the published values come from that stand next to ours. */
  readonly publication: Publication | null;
  readonly headings: readonly string[];
  readonly rows: readonly Row[];
  /** What the values do not show. */
  readonly warnings: readonly string[];
}

export interface ExperimentsActions {
  choose(name: string): void;
  edit(draft: Draft): void;
  run(): void;
  stop(): void;
  save(format: Format): void;
  chooseForm(form: Form): void;
  point(mark: Mark | null): void;
  /** Moves the mark along the lines of the chart. */
  move(key: Arrow): void;
  /** Opens the run behind a mark, or else behind the one that is shown. */
  open(mark?: Mark): void;
}

export const experimentsPage = (view: ExperimentsView, actions: ExperimentsActions): TemplateResult => html`
  <div class="side-page experiments">
    <main>
      <h1>${heading(view)}</h1>
      <div class="columns">
        <div class="side">${list(view, actions)}${own(view, actions)}</div>
        <div class="results">${results(view, actions)}</div>
      </div>
    </main>
  </div>`;

const heading = ({ chosen, draft, outcome }: ExperimentsView): TemplateResult => {
  const runs = outcome === null ? 'Many' : whole(outcome.total);
  return html`${chosen?.question ?? ownTitle(draft.text) ?? 'Your own question.'} <span>${runs} runs, one chart.</span>`;
};

/** The built-in experiments. A narrow page has a list to choose from instead. */
function list({ chosen }: ExperimentsView, actions: ExperimentsActions): TemplateResult {
  const change = (event: Event) => actions.choose((event.target as HTMLSelectElement).value);
  const click = (event: MouseEvent, name: string) => {
    if (!opensHere(event)) return;
    event.preventDefault();
    actions.choose(name);
  };
  const option = ({ name, title }: BuiltIn) =>
    html`<option value=${name} .selected=${live(name === chosen?.name)}>${title}</option>`;
  const item = ({ name, title }: BuiltIn) =>
    html`<li><a href="?experiments=${name}" aria-current=${name === chosen?.name ? 'page' : nothing} @click=${(event: MouseEvent) => click(event, name)}>${title}</a></li>`;
  return html`<nav class="card try" aria-label="Experiments">
    <label class="chooser"><span class="visually-hidden">Experiment</span>
      <select class="field" @change=${change}>
        ${chosen === null ? html`<option value="" selected>Your own</option>` : nothing}
        ${EXPERIMENT_GROUPS.map(({ title, items }) => html`<optgroup label=${title}>${items.map(option)}</optgroup>`)}
      </select></label>
    ${EXPERIMENT_GROUPS.map(({ title, items }) => html`<h2>${title}</h2><ul>${items.map(item)}</ul>`)}
  </nav>`;
}

/** The text of the experiment, and what can be done with it. */
function own(view: ExperimentsView, actions: ExperimentsActions): TemplateResult {
  const isRunning = view.outcome?.isRunning ?? false;
  const hasResults = view.outcome !== null;
  const save = (format: Format, name: string, title: string) =>
    html`<button type="button" class="button" title=${title} ?disabled=${!hasResults} @click=${() => actions.save(format)}>${name}</button>`;
  return html`<section class="card own" aria-labelledby="own">
    <h2 id="own">Change one thing</h2>
    ${editor(view.draft, view.error, actions)}
    <div class="buttons">
      ${
        isRunning && !view.outcome?.isOutdated
          ? html`<button type="button" class="button primary" @click=${actions.stop}>Stop</button>`
          : html`<button type="button" class="button primary" title="Ctrl + Enter" @click=${actions.run}>Run</button>`
      }
      ${save('csv', 'CSV', 'Save the table for a spreadsheet')}
      ${save('svg', 'SVG', 'Save the chart as a vector image')}
      <details class="more" @click=${closeAfterChoice} @focusout=${closeIfLeft}><summary class="button" aria-label="More formats" title="More formats">⋯</summary>
        <div>${save('png', 'PNG', 'Save the chart as a picture')}${save('jsonl', 'JSON Lines', 'Save every run as one line')}</div></details>
    </div>
  </section>`;
}

/** The menu closes when the reader has chosen something in it, or has gone elsewhere. */
function closeAfterChoice({ target, currentTarget }: Event): void {
  if ((target as Element).closest('button')) (currentTarget as HTMLDetailsElement).open = false;
}

function closeIfLeft({ relatedTarget, currentTarget }: FocusEvent): void {
  const menu = currentTarget as HTMLDetailsElement;
  if (relatedTarget !== null && !menu.contains(relatedTarget as Node)) menu.open = false;
}

function results(view: ExperimentsView, actions: ExperimentsActions): TemplateResult {
  const { outcome, failure, chosen } = view;
  if (failure !== null)
    return html`<section class="card hint" role="alert"><h2>The experiment has stopped</h2><p>${failure}</p>
      <button type="button" class="button primary" @click=${actions.run}>Try again</button></section>`;
  return html`<section class="card figure" aria-labelledby="figure">
      ${chosen === null ? nothing : html`<p class="look-for">${chosen.lookFor}<br />${topicLink(chosen)}</p>`}
      ${outcome === null ? html`<div class="plot waiting" aria-busy="true"></div>` : figure(outcome, actions)}
    </section>
    ${outcome === null ? nothing : table(outcome)}`;
}

function topicLink({ name }: BuiltIn): TemplateResult | typeof nothing {
  const topic = topicOf(EXPERIMENT_GROUPS, name);
  return topic ? html`<a class="link" href=${topicUrl(topic.slug)}>Topic: ${topic.title}</a>` : nothing;
}

const FORMS: Readonly<Record<Form, string>> = {
  curves: 'All runs',
  trend: 'Median and range',
  ranges: 'Median and range',
};

function figure(outcome: ShownResults, actions: ExperimentsActions): TemplateResult {
  const { title, note, isRunning, done, total, forms, form, publication } = outcome;
  return html`<div class="figure-head">
      <h2 id="figure">${title}</h2>
      <span class="soft">${note}</span>
      <span class="spring"></span>
      <span class="soft progress-text" role="status">${isRunning ? `${whole(done)} of ${whole(total)} runs` : `${whole(done)} runs${done < total ? ', stopped' : ''}`}</span>
      <div class="segments" role="group" aria-label="Chart type">${forms.map(
        (one) =>
          html`<button type="button" aria-pressed=${one === form} @click=${() => actions.chooseForm(one)}>${FORMS[one]}</button>`,
      )}</div>
    </div>
    <progress class=${isRunning ? '' : 'over'} aria-label="Finished runs" max=${total} value=${done}></progress>
    ${outcome.isEmpty ? NOTHING : plot(outcome, actions)}
    ${publication === null ? nothing : credit(publication)}`;
}

const NOTHING = html`<p class="plot-empty">Nothing was measured in these runs. <span class="soft">For example, the time without a leader needs a line such as <code class="mono">@1s crash leader</code>.</span></p>`;

/** The credit for the published values, and why ours differ. */
const credit = ({ source, difference }: Publication): TemplateResult => html`<p class="credit">
  <svg class="chart key" width="26" height="10" aria-hidden="true"><g class="published"><path d="M0 5H26" /><circle cx="13" cy="5" r="2.5" /></g></svg>
  ${source}, from the <a class="link" href="https://github.com/ongardie/dissertation">dissertation of Diego Ongaro</a> (CC BY 4.0). ${difference}</p>`;

const ARROWS: readonly string[] = ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown'];

/** The chart. For the keyboard it is a slider: the arrows move along its lines, and Enter opens the run. */
function plot({ chart, mark, words }: ShownResults, actions: ExperimentsActions): TemplateResult {
  const markAt = (event: PointerEvent | MouseEvent): Mark | null => {
    const box = (event.currentTarget as HTMLElement).getBoundingClientRect();
    return chart.markAt({ x: event.clientX - box.left, y: event.clientY - box.top });
  };
  // Several keys can be pressed before the next picture, so `mark` may be an earlier one.
  const key = (event: KeyboardEvent) => {
    if (event.key === 'Enter') actions.open();
    else if (event.key === 'Escape') actions.point(null);
    else if (ARROWS.includes(event.key)) actions.move(event.key as Arrow);
    else return;
    event.preventDefault();
  };
  // The first tap of a finger shows what is there, and the second one opens it.
  const tap = (event: PointerEvent) => {
    const next = markAt(event);
    const isKnown = event.pointerType === 'mouse' || (next !== null && next.index === mark?.index);
    if (next !== null && isKnown) actions.open(event.pointerType === 'mouse' ? next : (mark ?? next));
    else actions.point(next);
  };
  return html`<div class="plot" role="slider" tabindex="0" aria-label="Chart: arrow keys move along its lines, Enter opens the run" aria-valuemin="0" aria-valuemax="100"
    aria-valuenow=${Math.round(100 * (mark?.share ?? 0.5))} aria-valuetext=${mark === null ? 'The table below has the same data.' : words(mark).join(', ')}
    @pointermove=${(event: PointerEvent) => event.pointerType === 'mouse' && actions.point(markAt(event))}
    @pointerleave=${(event: PointerEvent) => event.pointerType === 'mouse' && actions.point(null)}
    @focus=${(event: FocusEvent) => (event.target as Element).matches(':focus-visible') && actions.point(chart.move(null, 'ArrowRight'))} @blur=${() => actions.point(null)}
    @click=${tap} @keydown=${key}>${chart.draw(mark, words)}</div>`;
}

/** A narrow page shows only the word between these two. */
const [OPEN, RUN] = [
  html`<span class="more-words">open the</span>`,
  html`<span class="more-words">run</span>`,
];

const table = ({
  headings,
  rows,
  warnings,
  publication,
}: ShownResults): TemplateResult => html`<section class="card numbers" aria-label="Table">
    <table class=${publication === null ? nothing : 'compared'}>
      <thead><tr>${headings.map((heading) => html`<th scope="col">${heading}</th>`)}<td></td><td></td></tr></thead>
      <tbody>${rows.map(
        ({ name, look, cells, typical, worst }) => html`<tr>
          <th scope="row"><svg class="chart key" width="26" height="10" aria-hidden="true"><path class="curve ${look}" d="M0 5H26" /></svg>${name}</th>
          ${cells.map((cell) => html`<td>${cell}</td>`)}
          <td>${typical === null ? nothing : html`<a class="link" href=${typical}>${OPEN} typical ${RUN}</a>`}</td>
          <td>${worst === null ? nothing : html`<a class="link" href=${worst}>${OPEN} worst ${RUN}</a>`}</td>
        </tr>`,
      )}</tbody>
    </table>
    ${warnings.map((text) => html`<p class="caveat">${withCode(text)}</p>`)}
  </section>`;
