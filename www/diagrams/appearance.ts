// Reads what the author of a figure has chosen for its pictures. The folder appearance/ builds that value, and loads only with a figure.

import type { Label } from './appearance/labels.ts';
import { isNamed, type Spotlight } from './spotlight.ts';

export type Hideable = 'timers' | 'term-numbers' | 'roles' | 'clients' | 'heartbeats' | 'legend';

export interface Appearance {
  /** The author's names for servers, clients and regions, by their names in the scenario. */
  readonly names: ReadonlyMap<string, string>;
  /** The labels that differ from the English ones. */
  readonly labels: ReadonlyMap<string, string>;
  readonly hidden: readonly Hideable[];
}

/** The part of `Ui` that these functions read. */
export interface Styled {
  readonly appearance?: Appearance | undefined;
  readonly spotlight?: Spotlight;
}

export const nameOf = ({ appearance }: Styled, id: string): string => appearance?.names.get(id) ?? id;

/** Puts the author's names into a generated text. Keys and values, as in `x=S1`, stay. */
export const withNames = (ui: Styled, text: string): string =>
  ui.appearance ? text.replace(/=?\b[SC]\d+\b=?/g, (id) => nameOf(ui, id)) : text;

/** Translates a text if it is one of the labels. For texts from the engine or from explain/. */
export const translated = ({ appearance }: Styled, text: string): string =>
  appearance?.labels.get(text) ?? text;

/** A label in the figure's language, with a value in place of each `#`. */
export const labelOf = (ui: Styled, label: Label, ...values: (string | number)[]): string =>
  translated(ui, label).replace(/#/g, (sign) => String(values.shift() ?? sign));

/** Whether the author hides something, or the story has not introduced it yet. */
export function isHidden({ appearance, spotlight }: Styled, what: Hideable): boolean {
  if (appearance?.hidden.includes(what)) return true;
  if (what === 'term-numbers') return !isNamed('terms', spotlight);
  return (what === 'timers' || what === 'clients') && !isNamed(what, spotlight);
}
