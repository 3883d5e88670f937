// The slider of a figure: its positions, and the value that each stands for.

import { clusterState } from '../../../base/engine/cluster-state.ts';
import { commandText, parseValue, type Session, valueText } from '../../../base/engine/engine.ts';
import { settingValue } from '../../../base/engine/settings.ts';
import { labelOf, nameOf, type Styled, translated, withNames } from '../../../diagrams/appearance.ts';
import type { Value } from '../../../generated/engine.ts';
import { SETTINGS } from '../../../generated/language.ts';
import { duration, durationParts, durationRange, percent } from '../../../run/explain/format.ts';
import type { SettingWord } from '../../../run/scenario/language.ts';
import { nearestStep, VALUE_FIELDS } from '../../../run/scenario/slider-steps.ts';
import { FIELDS } from '../../../stage/scene/fields.ts';
import type { SliderRange } from '../../../stage/scene/figure-formats.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { FieldError } from '../state/field-error.ts';
import type { FigureSlider } from '../state/state.ts';
import type { Variation } from '../state/variation.ts';

const SERVERS = { label: 'Servers', kind: 'number', limits: [1, 101], values: ['1', '101'] } as const;

/** At most about this many positions. A picture that follows the handle gets more, so that it does not jump. */
const POSITIONS = { onRelease: 100, whileDragged: 300 };

export class Slider {
  /** The number at each position. */
  readonly steps: readonly number[];
  /** `undefined` for the number of servers. */
  readonly setting: SettingWord | undefined;
  /** `null` for the whole cluster. */
  readonly #server: string | null;
  readonly #isMax: boolean;
  /** Whether it changes the run from its start. */
  readonly #reruns: boolean;
  readonly #words: Styled;
  readonly #label: string;
  readonly #initial: Value;
  readonly #texts: readonly string[];

  /** Throws a `FieldError`. */
  constructor(
    range: SliderRange,
    { rerun: reruns, labels }: Scene,
    session: Session,
    { appearance }: Styled,
  ) {
    const { label, setting, isMax = false, from, to } = range;
    const frame = clusterState(session);
    const [word, server = null] = setting.split(' ');
    if (server && !frame.servers.some(({ id }) => id === server))
      throw new FieldError(FIELDS.figure.slider, `This scenario has no ${server}.`);
    this.#server = server;
    this.#isMax = isMax;
    this.#reruns = reruns;
    this.#words = { appearance };
    this.setting = SETTINGS.find(
      ({ name, kind, scope }) =>
        name === word && kind !== 'choice' && (server ? scope.includes('server') : scope !== 'server'),
    );
    if (!this.setting && setting !== 'servers')
      throw new FieldError(
        FIELDS.figure.slider,
        `“${word}” is not a numeric setting of ${server ? 'one server' : 'the whole cluster'}.`,
      );
    const { kind, limits, values } = this.setting ?? SERVERS;
    if (isMax && kind !== 'range')
      throw new FieldError(
        FIELDS.figure.slider,
        `“max” needs a setting whose value is a range, but ${word} has one value.`,
      );
    const read = (text: string) => Number(parseValue(VALUE_FIELDS[kind], text) ?? Number.NaN);
    const [least, most] = [read(from), read(to)];
    if (!(least >= (limits[0] ?? 0) && least < most && most <= (limits[1] ?? 0)))
      throw new FieldError(
        FIELDS.figure.slider,
        `For ${setting}, the range must be ascending and within ${values[0]}..${values[1]}.`,
      );
    this.#label = label ? withNames(this.#words, label) : this.#defaultLabel(labels ?? {});
    this.#initial = this.#valueIn(session);
    const positions = reruns ? POSITIONS.whileDragged : POSITIONS.onRelease;
    this.steps = evenSteps(least, most, this.#stepOf(this.#initial), positions);
    this.#texts = this.steps.map((step) => this.#text(this.#valueAt(step)));
  }

  /** The slider at the playhead, or with its handle dragged to a position. */
  shown(session: Session, dragged: number | null): FigureSlider {
    const label = this.#label;
    if (dragged !== null) return { label, texts: this.#texts, position: dragged };
    // The scenario or a button can set a value that no position has.
    const value = this.#valueIn(session);
    const position = nearestStep(this.steps, this.#stepOf(value));
    return { label, position, texts: this.#texts.with(position, this.#text(value)) };
  }

  lineFor({ name }: SettingWord, step: number): string {
    return commandText({ type: 'set', setting: { name, scope: this.#server, value: this.#valueAt(step) } });
  }

  variationFor(step: number): Variation {
    if (!this.setting) return { servers: step };
    const setting = { name: this.setting.name, scope: this.#server, value: this.#valueAt(step) };
    return { settings: [setting], keepsExceptions: true };
  }

  #valueIn(session: Session): Value {
    if (!this.setting) return session.scenario().servers;
    const { settings } = this.#reruns ? session.scenario() : clusterState(session);
    return settingValue(settings, this.setting.name, this.#server);
  }

  #stepOf(value: Value): number {
    if (typeof value === 'object') return this.#isMax ? value.maxUs : value.minUs;
    return typeof value === 'number' ? value : Infinity;
  }

  /** A range keeps the ratio of its ends, or with `max` its lower end. */
  #valueAt(step: number): Value {
    const range = this.#initial;
    if (typeof range !== 'object') return step;
    if (this.#isMax) return { ...range, minUs: Math.min(range.minUs, step), maxUs: step };
    const maxUs = range.minUs > 0 ? Math.round((step * range.maxUs) / range.minUs) : step + range.maxUs;
    return { ...range, minUs: step, maxUs: Math.min(maxUs, this.setting?.limits[1] ?? maxUs) };
  }

  /** An author's replacement for the setting's label wins. */
  #defaultLabel(ownLabels: object): string {
    const words = this.#words;
    const { label, kind } = this.setting ?? SERVERS;
    const server = this.#server && nameOf(words, this.#server);
    if (kind === 'drift' && server && !(label in ownLabels)) return labelOf(words, '#’s clock', server);
    let text = translated(words, label);
    if (this.#isMax)
      text =
        this.setting?.name === 'election-timeout'
          ? labelOf(words, 'Longest timeout')
          : labelOf(words, '#, at most', text);
    return server ? `${text} (${server})` : text;
  }

  #text(value: Value): string {
    const { kind } = this.setting ?? SERVERS;
    if (typeof value === 'object') {
      const { minUs, maxUs } = value;
      // The lower end stays in its place, so that only the number under the handle changes.
      if (this.#isMax && minUs === maxUs) return `${durationParts(minUs)[0]}–${duration(maxUs)}`;
      return durationRange([minUs, maxUs]);
    }
    if (typeof value === 'number' && kind === 'time') return duration(value);
    if (typeof value !== 'number' || kind !== 'drift') return valueText(VALUE_FIELDS[kind], value);
    if (value === 0) return labelOf(this.#words, 'exact');
    return labelOf(this.#words, value < 0 ? '# slow' : '# fast', percent(Math.abs(value)));
  }
}

/** Round numbers, with both ends and the initial value. */
function evenSteps(least: number, most: number, initial: number, positions: number): number[] {
  const step = Math.max(1, 10 ** Math.ceil(Math.log10((most - least) / positions)));
  const steps = new Set([least, most, Math.min(Math.max(initial, least), most)]);
  for (let n = Math.ceil(least / step) * step; n < most; n += step) steps.add(n);
  return [...steps].sort((a, b) => a - b);
}
