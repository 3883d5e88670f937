// The slider of a figure: its positions, and the value that each stands for.

import { commandText, parseValue, type Session, valueText } from '../../../engine/engine.ts';
import { settingValue } from '../../../engine/settings.ts';
import { duration, durationRange } from '../../../explain/format.ts';
import type { Frame, Value } from '../../../generated/engine.ts';
import { SETTINGS, type SettingWord } from '../../../scenario/language.ts';
import { nearestStep, VALUE_FIELDS } from '../../../scenario/slider-steps.ts';
import { FIELDS } from '../../../scene/fields.ts';
import type { Scene } from '../../../scene/scene.ts';
import { FieldError } from '../../../state/figure/field-error.ts';
import type { FigureSlider } from '../../../state/figure/state.ts';

const SERVERS = { label: 'Servers', kind: 'number', limits: [1, 101], values: ['1', '101'] } as const;

const lowerEnd = (value: Value): number =>
  typeof value === 'object' ? value.minUs : typeof value === 'number' ? value : Infinity;

export class Slider {
  /** The number at each position. */
  readonly steps: readonly number[];
  /** `undefined` for the number of servers. */
  readonly setting: SettingWord | undefined;
  /** `null` for the whole cluster. */
  readonly #server: string | null;
  readonly #initial: Value;
  readonly #texts: readonly string[];

  /** Throws a `FieldError`. */
  constructor({ setting, from, to }: NonNullable<Scene['slider']>, session: Session) {
    const frame = session.frame(1, 0, true);
    const [word, server = null] = setting.split(' ');
    if (server && !frame.servers.some(({ id }) => id === server))
      throw new FieldError(FIELDS.figure.slider, `This scenario has no ${server}.`);
    this.#server = server;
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
    const read = (text: string) => Number(parseValue(VALUE_FIELDS[kind], text) ?? Number.NaN);
    const [least, most] = [read(from), read(to)];
    if (!(least >= (limits[0] ?? 0) && least < most && most <= (limits[1] ?? 0)))
      throw new FieldError(
        FIELDS.figure.slider,
        `For ${setting}, the range must be ascending and within ${values[0]}..${values[1]}.`,
      );
    this.#initial = this.#valueIn(frame);
    this.steps = evenSteps(least, most, lowerEnd(this.#initial));
    this.#texts = this.steps.map((step) => this.#text(this.#scaled(step)));
  }

  /** The slider at the playhead, or with its handle dragged to a position. */
  shown(session: Session, dragged: number | null): FigureSlider {
    const { label } = this.setting ?? SERVERS;
    const server = this.#server;
    if (dragged !== null) return { label, server, texts: this.#texts, position: dragged };
    // The scenario or a button can set a value that no position has.
    const value = this.#valueIn(session.frame(1, 0, true));
    const position = nearestStep(this.steps, lowerEnd(value));
    return { label, server, position, texts: this.#texts.with(position, this.#text(value)) };
  }

  lineFor({ name }: SettingWord, step: number): string {
    return commandText({ type: 'set', setting: { name, scope: this.#server, value: this.#scaled(step) } });
  }

  #valueIn({ settings, servers }: Frame): Value {
    return this.setting ? settingValue(settings, this.setting.name, this.#server) : servers.length;
  }

  /** A range keeps the ratio of its ends. */
  #scaled(step: number): Value {
    const range = this.#initial;
    if (typeof range !== 'object') return step;
    const maxUs = range.minUs > 0 ? Math.round((step * range.maxUs) / range.minUs) : step + range.maxUs;
    return { ...range, minUs: step, maxUs: Math.min(maxUs, this.setting?.limits[1] ?? maxUs) };
  }

  #text(value: Value): string {
    const { kind } = this.setting ?? SERVERS;
    if (typeof value === 'object') return durationRange([value.minUs, value.maxUs]);
    return kind === 'time' && typeof value === 'number'
      ? duration(value)
      : valueText(VALUE_FIELDS[kind], value);
  }
}

/** At most about a hundred round numbers, with both ends and the initial value. */
function evenSteps(least: number, most: number, initial: number): number[] {
  const step = Math.max(1, 10 ** Math.ceil(Math.log10((most - least) / 100)));
  const steps = new Set([least, most, Math.min(Math.max(initial, least), most)]);
  for (let n = Math.ceil(least / step) * step; n < most; n += step) steps.add(n);
  return [...steps].sort((a, b) => a - b);
}
