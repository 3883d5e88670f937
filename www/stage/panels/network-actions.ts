// What the reader can do with a link or a message.

import { t } from '../../base/translations/t.ts';
import type { Name } from '../../diagrams/types.ts';
import type { Command, Frame, Handling, MessageFrame } from '../../generated/engine.ts';
import { buttonLabel } from '../../run/explain/verbs.ts';
import type { Item } from './selection-actions.ts';

/** Cuts a link or mends it: both ways at once, and each direction alone. */
export function linkItems(a: Name, b: Name, { cuts }: Frame): readonly Item[] {
  const toggle = (from: Name, to: Name) =>
    ({ type: cuts.some((cut) => cut.from === from && cut.to === to) ? 'mend' : 'cut', from, to }) as const;
  const item = (what: string, ...does: Command[]): Item =>
    does[0]?.type === 'cut'
      ? { label: buttonLabel('cut', what), does, kind: 'cut' }
      : { label: buttonLabel('mend', what), does };
  const [there, back] = [toggle(a, b), toggle(b, a)];
  return [
    { ...item(t('both ways'), there, back), can: there.type === back.type },
    item(`${a} → ${b}`, there),
    item(`${b} → ${a}`, back),
  ];
}

/** Changes the fate of a message in flight. */
export function messageItems({ id, heldUs }: MessageFrame): readonly Item[] {
  const item = (handling: Handling): Item => ({
    label: buttonLabel(handling),
    does: [{ type: 'handle', handling, message: id }],
  });
  return [
    { ...item('drop'), kind: 'danger' },
    { ...item('hold'), can: heldUs === null },
    item('deliver'),
    item('duplicate'),
  ];
}
