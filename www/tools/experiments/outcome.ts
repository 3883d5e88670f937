// Prepares the results of an experiment for the page. Charts and links are kept until there are new results.

import { type Chart, chart } from '../../diagrams/chart/chart.ts';
import { rankOf } from '../../diagrams/chart/distribution.ts';
import { meaning, measureOf } from '../../diagrams/chart/measures.ts';
import { caseName, chartCaption, chartData, formsOf } from '../../diagrams/chart/model.ts';
import { type ChartData, type Form, lookOf, type Mark, type Published } from '../../diagrams/chart/types.ts';
import { checkedLink, type LinkEngine } from '../../run/scenario/links.ts';
import { BUILT_IN } from './catalog.ts';
import { isSameCluster, PUBLICATIONS, type Publication, publishedFor } from './published.ts';
import type { Results } from './results.ts';
import { headings, type Row, rows, warningTexts } from './rows.ts';
import type { ShownResults } from './view.ts';

/** The height of a chart, which leaves room for the table below it. */
const HEIGHT = { least: 270, most: 460, others: 390 } as const;

export class OutcomeBuilder {
  readonly #results: Results;
  readonly #published: readonly Published[];
  readonly #publication: Publication | null;
  readonly #engine: LinkEngine;
  #chart: { readonly key: string; readonly data: ChartData; readonly chart: Chart } | null = null;
  #rows: readonly Row[] | null = null;
  readonly #links = new Map<string, string>();

  constructor(results: Results, engine: LinkEngine) {
    this.#results = results;
    const publication = PUBLICATIONS.find(({ experiment }) => {
      const builtIn = BUILT_IN.find(({ name }) => name === experiment);
      return builtIn && isSameCluster(results.text, builtIn.text);
    });
    this.#published = publication ? publishedFor(results.plan, publication.csv) : [];
    this.#publication = this.#published.length > 0 ? (publication ?? null) : null;
    this.#engine = engine;
  }

  /** Called when there are new results. */
  invalidate(): void {
    this.#chart = this.#rows = null;
  }

  build(text: string, width: number, chosen: Form | null, mark: Mark | null): ShownResults {
    const { plan, collected, isRunning, total } = this.#results;
    const forms = formsOf(plan);
    const form = chosen ?? forms[0] ?? 'curves';
    const measure = measureOf(plan.measure);
    const drawn = this.chart(form, width);
    return {
      isRunning,
      done: collected.done,
      total,
      isOutdated: text !== this.#results.text,
      ...chartCaption(plan, form, drawn.chart.isLog),
      forms,
      form,
      chart: drawn.chart,
      mark,
      words: (place) => [
        caseName(plan, place.index),
        meaning(place, collected.of(place.index), measure),
        'Click to open this run',
      ],
      isEmpty: !isRunning && plan.cases.every((_, index) => collected.of(index).values.length === 0),
      publication: this.#publication,
      headings: headings(plan, measure, this.#publication !== null),
      rows: this.#rowsOf(drawn.data),
      warnings: warningTexts(collected),
    };
  }

  chart(form: Form, width: number): { readonly data: ChartData; readonly chart: Chart } {
    const room = Math.min(HEIGHT.most, window.innerHeight - HEIGHT.others, width);
    const highest = Math.max(HEIGHT.least, room);
    const key = `${form} ${width} ${highest}`;
    if (this.#chart?.key !== key) {
      const { plan, collected } = this.#results;
      const data = chartData(plan, form, (index) => collected.of(index), this.#published);
      this.#chart = { key, data, chart: chart(data, width, highest) };
      this.#rows = null; // they show the colours of the chart
    }
    return this.#chart;
  }

  #rowsOf({ panels, form }: ChartData): readonly Row[] {
    const { plan, collected, isRunning } = this.#results;
    const looks = new Map(
      panels.flatMap(({ series }) => series.map(({ index, look }) => [index, lookOf(look, form)])),
    );
    // While results arrive, another run is the typical one every moment.
    const linkTo = (mark: Mark) => (isRunning ? null : this.linkAt(mark));
    const dataOf = (index: number) => collected.of(index);
    this.#rows ??= rows(plan, measureOf(plan.measure), looks, dataOf, this.#published, linkTo);
    return this.#rows;
  }

  /** The address of the run behind a place in the chart, at the time when the measured thing begins; `null` if nothing was measured. */
  linkAt({ index, share }: Mark): string | null {
    const data = this.#results.collected.of(index);
    const rank = rankOf(data, share);
    const run = data.runs[rank];
    if (run === undefined) return null;
    const beginsMs = Math.floor((data.begins[rank] ?? 0) / 1000);
    const key = `${index} ${run} ${beginsMs}`;
    const known = this.#links.get(key);
    if (known !== undefined) return known;
    const scene = { view: 'stage', at: beginsMs > 0 ? `${beginsMs}ms` : undefined, flow: '0' };
    const link = `./#${checkedLink(this.#engine, this.#results.scenario(index, run), scene)}`;
    this.#links.set(key, link);
    return link;
  }
}
