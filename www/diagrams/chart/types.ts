// What the charts of an experiment show, and what each kind of chart can do.

import type { TemplateResult } from 'lit-html';
import type { Box, Point } from '../geometry.ts';
import type { Distribution } from './distribution.ts';
import type { Unit } from './quantities.ts';

/** The results of one case. */
export interface Series {
  /** The number of the case in the experiment. */
  readonly index: number;
  /** What sets it apart from the other cases of its panel, such as `150–300 ms`. */
  readonly name: string;
  /** The varied value as a number; `null` if it is none. */
  readonly x: number | null;
  /** The number of its colour and dash pattern. */
  readonly look: number;
  readonly data: Distribution;
}

/** The cases that share one pair of axes. */
export interface ChartPanel {
  /** What its cases have in common, if two settings vary. */
  readonly title: string | null;
  readonly series: readonly Series[];
}

/** Values that somebody else has published for a case. */
export interface Published {
  /** The number of the case. */
  readonly index: number;
  /** In ascending order. */
  readonly quantiles: readonly { readonly share: number; readonly value: number }[];
  readonly mean: number;
}

/**
 * `curves`: the share of runs that stayed within each value, as one curve for each case. `trend`: the median and the range of most runs,
 * over the varied numbers. `ranges`: the same for values that are no numbers, one row for each case.
 */
export type Form = 'curves' | 'trend' | 'ranges';

export interface ChartData {
  readonly form: Form;
  readonly unit: Unit;
  readonly panels: readonly ChartPanel[];
  readonly published: readonly Published[];
}

/** A place in a chart: a case, and the share of its runs that have at most the value there. */
export interface Mark {
  readonly index: number;
  readonly share: number;
}

/** The keys that move a mark. */
export type Arrow = 'ArrowLeft' | 'ArrowRight' | 'ArrowUp' | 'ArrowDown';

/** One panel with its axes, ready to draw. */
export interface Plot {
  /** The area between the axes. */
  readonly area: Box;
  /** Everything in the panel. The case of the mark stands out. */
  readonly draw: (mark: Mark | null) => TemplateResult;
  readonly pointOf: (mark: Mark) => Point | null;
  /** The place that is nearest to a point, and its distance in px. */
  readonly nearest: (point: Point) => { readonly mark: Mark; readonly distance: number } | null;
}

/** The shares that the charts name. */
export const [LOW, MEDIAN, HIGH] = [0.1, 0.5, 0.9] as const;

/** The colour of a case, and for curves a dash pattern. Neighbours differ in both. */
export const lookOf = (look: number, form: Form = 'curves'): string =>
  `term-${look % 8} dash-${form === 'curves' ? look % 3 : 0}`;
