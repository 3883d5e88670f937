// The chart of a figure. Its experiment runs in slices on the page's thread, because embeds have no workers.

import { isRefusal } from '../../../base/engine/engine.ts';
import { ExperimentRun, type Plan } from '../../../base/engine/experiment-task.ts';
import { EMPTY } from '../../../base/engine/samples.ts';
import { workerModule } from '../../../base/engine/worker-module.ts';
import type { Distribution } from '../../../diagrams/chart/distribution.ts';
import type { ChartResults } from '../../../diagrams/chart/figure.ts';
import { duration } from '../../../run/explain/format.ts';
import { FIELDS } from '../../../stage/scene/fields.ts';
import { FieldError } from '../state/field-error.ts';
import type { Paintable, Painter } from '../state/painters.ts';
import { CHART_STYLES, chartPainting } from './chart.ts';

const FILES = import.meta.glob<string>('../../../../scenarios/experiments/*.raft', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const BUILT_IN = new Map(
  Object.entries(FILES).map(([path, text]) => [path.replace(/.*\/|\.raft$/g, ''), text]),
);

/** A reader would not wait for longer runs. The longest built-in experiment has this length. */
const MAX_RUN_US = 120_000_000;
/** This many events take about a millisecond. */
const EVENTS_PER_STEP = 1000;
/** The values are sorted in one step, which takes about 100 ms for this many. */
const MAX_VALUES = 1_000_000;

class SlicedExperiment implements ChartResults {
  readonly plan: Plan;
  cases: Distribution[] | null = null;
  readonly #experiment: ExperimentRun;
  #values: number[][];
  #done = 0;
  #valueCount = 0;

  constructor(experiment: ExperimentRun) {
    this.#experiment = experiment;
    this.plan = experiment.plan;
    this.#values = this.plan.cases.map(() => []);
  }

  get progress(): number {
    if (this.cases !== null) return 1;
    return (this.#done + this.#experiment.runProgress) / (this.plan.cases.length * this.plan.runs);
  }

  /** Takes the cases in turn, so that the progress is steady even if some are slower. */
  work(budgetMs: number): void {
    const untilMs = performance.now() + budgetMs;
    const { length } = this.plan.cases;
    while (this.#done < length * this.plan.runs) {
      if (this.#valueCount > MAX_VALUES)
        throw new FieldError(
          FIELDS.figure.chart,
          `A figure’s experiment can measure at most ${MAX_VALUES} values. Give it fewer runs.`,
        );
      const index = this.#done % length;
      const batch = this.#experiment.runSome(index, Math.floor(this.#done / length), EVENTS_PER_STEP);
      if (batch) {
        for (const value of batch.values) this.#values[index]?.push(value);
        this.#valueCount += batch.values.length;
        this.#done += 1;
      }
      if (performance.now() >= untilMs) return;
    }
    if (this.cases !== null) return;
    this.cases = this.#values.map((values) => ({ ...EMPTY, values: Float64Array.from(values).sort() }));
    this.#values = [];
    this.#experiment.free();
  }
}

/** By their text. A figure is planned again whenever an attribute changes, and for each export. */
const experiments = new Map<string, SlicedExperiment>();

const asFieldError = (thrown: unknown): unknown =>
  !(thrown instanceof FieldError) && isRefusal(thrown)
    ? new FieldError(FIELDS.figure.chart, thrown.message)
    : thrown;

function experimentOf(module: WebAssembly.Module, text: string): SlicedExperiment {
  try {
    const experiment = experiments.get(text) ?? new SlicedExperiment(new ExperimentRun(module, text));
    experiments.set(text, experiment);
    return experiment;
  } catch (thrown) {
    throw asFieldError(thrown);
  }
}

export async function loadChart(): Promise<Paintable> {
  const module = await workerModule();
  const paint: Painter = (session, { chart }) => {
    const text = chart ? BUILT_IN.get(chart.replace(/^experiments\//, '')) : session.text();
    if (text === undefined)
      throw new FieldError(
        FIELDS.figure.chart,
        `The built-in experiments are ${[...BUILT_IN.keys()].join(', ')}.`,
      );
    if (!chart && session.scenario().endUs > MAX_RUN_US)
      throw new FieldError(
        FIELDS.figure.chart,
        `Each run of a figure’s experiment must end within ${duration(MAX_RUN_US)}.`,
      );
    const experiment = experimentOf(module, text);
    // Another figure with the same experiment may finish it, and then this one must still be drawn again.
    let isFinished = false;
    return {
      ...chartPainting(experiment),
      work(budgetMs) {
        if (isFinished) return false;
        try {
          experiment.work(budgetMs);
        } catch (thrown) {
          isFinished = true;
          throw asFieldError(thrown);
        }
        isFinished = experiment.cases !== null;
        return true;
      },
    };
  };
  return { paint, styles: CHART_STYLES };
}
