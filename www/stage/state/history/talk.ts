// Separates a lecturer's prepared moves from the *detours*: the moves that were made during the talk.

import { isContained } from './changes.ts';
import {
  type HistoryStep,
  nextId,
  type RunHistory,
  switchedTo,
  type Variation,
  type Version,
  variationsOf,
} from './history.ts';

export const isPrepared = ({ inTalk, isUndone }: Variation): boolean => inTalk !== 'detour' && !isUndone;

/** Marks the current variation as the first of the talk, unless the talk has begun already. */
export function inTalk(version: Version): Version {
  if (variationsOf(version).some((one) => one.inTalk)) return version;
  return { ...version, current: { ...version.current, inTalk: 'first' } };
}

/** Turns a change during the talk into a detour, beside which the prepared variations stay as they were. */
export function asDetour(before: Version, after: Version): Version {
  const { current } = after;
  if (current.text === before.current.text) return after;
  const prepared = variationsOf(before).filter(isPrepared);
  const others = [...prepared, ...after.others.filter(({ id }) => !prepared.some((one) => one.id === id))];
  const same = prepared.find(({ text }) => text === current.text);
  // A move after the last one has only extended a prepared variation, so it needs an id of its own.
  const isExtension = prepared.some(({ id }) => id === current.id);
  const own = isExtension ? { id: nextId({ ...after, others }), name: null } : {};
  const made: Variation = same ?? { ...current, ...own, inTalk: 'detour' };
  return switchedTo({ ...after, current: made, others }, made);
}

/** The history after a talk. The next one takes all variations as prepared. */
export function withoutTalk({ present, undo, redo }: RunHistory): RunHistory {
  function unmarked(version: Version): Version {
    const current = { ...version.current, inTalk: undefined };
    // Outside a talk, a move after the last one would have extended the prepared variation, and not copied it.
    const isExtended = (one: Variation) =>
      version.current.inTalk === 'detour' &&
      one.inTalk !== 'detour' &&
      one.name === null &&
      isContained(one, [current]);
    const others = version.others.filter((one) => !isExtended(one));
    return { ...version, current, others: others.map((one) => ({ ...one, inTalk: undefined })) };
  }
  const stackOf = (steps: readonly HistoryStep[]): HistoryStep[] =>
    steps.map(({ change, version }) => ({
      change: change.isDetour ? { ...change, isDetour: undefined } : change,
      version: unmarked(version),
    }));
  return { present: unmarked(present), undo: stackOf(undo), redo: stackOf(redo) };
}

/** The field `talk` of a link: the `order` of the first variation, and then those of the detours, as in `-1_0`. */
export function talkField({ current, others }: Version): string | null {
  const ordersOf = (role: Variation['inTalk']) =>
    [current, ...others]
      .filter((one) => one.inTalk === role && !one.isUndone)
      .map(({ id }) => id - current.id);
  const [first = ''] = ordersOf('first');
  const field = [first, ...ordersOf('detour')].join('_');
  return field === '' || field === '0' ? null : field;
}

export function roleInTalk(order: number, field: string): Variation['inTalk'] {
  const at = field.split('_').indexOf(String(order));
  if (at < 0) return undefined;
  return at === 0 ? 'first' : 'detour';
}
