// The reader's changes as the field `changes` of a link. Each line is a word and a number, and a command follows its time in µs:
//
//   button 2
//   command 450000 crash S1

import type { Variation } from '../state/variation.ts';
import { type ChangeSet, type GivenCommand, type OtherStart, UNVARIED } from './changes.ts';
import type { FigureParts } from './parts.ts';

/** By value, because the buttons are read again whenever an attribute changes. */
const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

export function writeChanges(
  { start, variations, given }: ChangeSet,
  { buttons, slider }: FigureParts,
): string {
  const all = buttons?.all ?? [];
  const lines: string[] = [];
  if (start?.servers) lines.push(`servers ${start.servers}`);
  if (start?.preset)
    lines.push(`button ${all.findIndex(({ preset }) => isSame(preset?.settings, start.preset))}`);
  for (const chosen of variations.chosen)
    lines.push(`button ${all.findIndex(({ variation }) => isSame(variation, chosen))}`);
  const step = slider?.steps.find((one) => isSame(slider.variationFor(one), variations.slider));
  if (step !== undefined) lines.push(`slider ${step}`);
  if (variations.seed.seed) lines.push(`seed ${variations.seed.seed}`);
  for (const command of given) {
    // A button can give several commands at once. Tabs separate them here.
    const text = command.lines.replaceAll('\t', ' ').replaceAll('\n', '\t');
    lines.push(`${command.isSlider ? 'setting' : 'command'} ${command.atUs} ${text}`);
  }
  return lines.join('\n');
}

/** `null` if the text is damaged, or names a control that this figure does not have. */
export function readChanges(text: string, { buttons, slider }: FigureParts): ChangeSet | null {
  let start: OtherStart = {};
  const chosen: Variation[] = [];
  const variations = { ...UNVARIED, chosen };
  const given: GivenCommand[] = [];
  for (const line of text.split('\n')) {
    const [, word, digits = '', commands] = /^(\w+) (-?\d{1,20})(?: (.+))?$/s.exec(line) ?? [];
    const number = Number(digits);
    const button = word === 'button' ? buttons?.all[number] : undefined;
    if (button?.preset) start = { ...start, preset: button.preset.settings };
    else if (button?.variation) chosen.push(button.variation);
    else if (word === 'servers' && !slider?.setting && slider?.steps.includes(number))
      start = { ...start, servers: number };
    else if (word === 'slider' && slider?.steps.includes(number))
      variations.slider = slider.variationFor(number);
    else if (word === 'seed') variations.seed = { seed: digits };
    else if (
      (word === 'command' || word === 'setting') &&
      commands &&
      number > 0 &&
      Number.isSafeInteger(number)
    )
      given.push({ atUs: number, lines: commands.replaceAll('\t', '\n'), isSlider: word === 'setting' });
    else return null;
  }
  return { start: start.servers || start.preset ? start : null, variations, given };
}
