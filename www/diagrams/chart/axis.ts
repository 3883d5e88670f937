// Axes: d3 computes positions and round numbers. This file chooses which of the numbers have room for a label.

import { scaleLinear, scaleLog } from 'd3-scale';
import { textWidth } from '../text-size.ts';
import { quantity, type Unit } from './quantities.ts';

export interface Tick {
  readonly at: number;
  readonly text: string;
}

export interface Axis {
  /** The position of a value in px. Values beyond the axis are placed at its end. */
  readonly at: (value: number) => number;
  /** The value at a position. */
  readonly value: (at: number) => number;
  readonly ticks: readonly Tick[];
  readonly isLog: boolean;
}

/** The ends of an axis in px. A vertical axis ends above its start. */
export type Span = readonly [from: number, to: number];

/** If the largest value is so many times the smallest, equal steps of the axis multiply. */
const LOG_FROM = 12;
/** The least distance of two varied numbers, as a share of the axis. */
const CLOSEST = 0.0125;
/** How many labels an axis with equal steps should have. */
const NICE = 6;
/** As in chart.css. */
const FONT_SIZE = 12.5;
const BETWEEN_LABELS = 14;
const ROW = 22;

/** The width of a text in a chart, in px. It is an estimate, because charts are drawn without measuring. */
export const labelWidth = (text: string): number => textWidth(text, FONT_SIZE);

/** The width of a bold text. */
export const boldWidth = (text: string): number => textWidth(text, FONT_SIZE, true);

/** An axis for measured values. */
export function valueAxis([low, high]: Span, unit: Unit, span: Span, logFrom = LOG_FROM): Axis {
  const isLog = low > 0 && high / low >= logFrom;
  const start = isLog ? low : 0;
  const end = high > start ? high : start + 1;
  const scale = isLog
    ? scaleLog([start, end], [...span]).clamp(true)
    : scaleLinear([start, end], [...span])
        .nice(NICE)
        .clamp(true);
  const tick = (value: number): Tick => ({ at: scale(value), text: quantity(value, unit) });
  const choices = isLog
    ? [[1, 2, 5], [1, 3], [1]].map((digits) => powers(digits, start, end))
    : [NICE, 4, 3, 2].map((count) => scale.ticks(count));
  const fitting = choices.map((values) => values.map(tick)).find((ticks) => haveRoom(ticks, span));
  return {
    at: (value) => scale(Math.min(value, end)),
    value: (at) => scale.invert(at),
    ticks: fitting ?? [tick(start), tick(end)],
    isLog,
  };
}

/** The numbers with one of these digits and otherwise zeros, such as 10, 20, 50, 100. */
function powers(digits: readonly number[], from: number, to: number): number[] {
  const all: number[] = [];
  for (let power = 10 ** Math.floor(Math.log10(from)); power <= to; power *= 10)
    all.push(...digits.map((digit) => digit * power).filter((value) => value >= from && value <= to));
  return all;
}

function haveRoom(ticks: readonly Tick[], [from, to]: Span): boolean {
  const room = ({ text }: Tick) => (to < from ? ROW : labelWidth(text) + BETWEEN_LABELS);
  return ticks.every((tick, n) => {
    const next = ticks[n + 1];
    return next === undefined || Math.abs(next.at - tick.at) >= (room(tick) + room(next)) / 2;
  });
}

/**
 * The positions of varied numbers. Equal distances are equal steps, so that a cost that grows evenly is a straight line. Only numbers that would
 * cover each other, such as 1, 10, 100 and 1000, have equal factors instead.
 */
export function numberAxis(cases: readonly { readonly x: number; readonly name: string }[], span: Span) {
  const [from, to] = span;
  const numbers = [...new Set(cases.map(({ x }) => x))].sort((a, b) => a - b);
  const [low = 0, high = 1] = [numbers[0], numbers.at(-1)];
  const steps = scaleLinear([low, high], [from, to]);
  // There is no factor from zero to another number. So a zero gets a place of its own in front of them.
  const start = low > 0 ? from : from + (to - from) / numbers.length;
  const factors = scaleLog([numbers.find((x) => x > 0) ?? 1, high], [start, to]);
  const byFactor = (x: number): number => (x > 0 ? factors(x) : from);
  const closest = Math.min(...numbers.slice(1).map((x, n) => x - (numbers[n] ?? 0)));
  const isLog = closest / (high - low) < CLOSEST;
  const at = (x: number): number => (low === high ? (from + to) / 2 : isLog ? byFactor(x) : steps(x));
  const ticks: Tick[] = [];
  for (const { x, name } of [...cases].sort((a, b) => a.x - b.x)) {
    const tick = { at: at(x), text: name };
    const last = ticks.at(-1);
    if (last === undefined || haveRoom([last, tick], span)) ticks.push(tick);
  }
  return { at, ticks };
}
