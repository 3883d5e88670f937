// The histories of the tab's latest runs, so that a reload or another page loses neither variations nor *Undo*. base/browser/STORAGE.md has the format.

import { Stored } from '../../base/browser/storage.ts';
import { isRefusal } from '../../base/engine/engine.ts';
import type { UnplayedMoves } from '../moves/edits.ts';
import { movesOf } from '../moves/run-moves.ts';
import {
  type HistoryStep,
  MOST_STEPS,
  type Origin,
  type RunHistory,
  type Variation,
  type Version,
  variationsOf,
} from '../state/history/history.ts';
import { scenarioOf } from '../state/history/scenarios.ts';
import { type MoveNotes, NO_MOVE_NOTES } from '../state/move-notes.ts';
import { isOwnRun } from '../state/state.ts';

const stored = new Stored('raft-playground.histories', 'tab');

/** The limit for one history, in characters, and for the earlier ones together. Browsers allow at least 2.5 million for the whole tab. */
export const LONGEST_HISTORY = 600_000;
/** How many histories are kept besides that of the visitor's own run and the one that was stored last. */
const MOST_EARLIER = 10;

/** Versions share most of their texts, so each is stored once, and referred to by its position. */
type TextNumber = number;

interface StoredVariation
  extends Pick<Variation, 'id' | 'name' | 'isUndone' | 'inTalk' | 'seenUs' | 'question'> {
  readonly text: TextNumber;
  /** The last `count` moves of `text`. */
  readonly unplayed?: {
    readonly text: TextNumber;
    readonly count: number;
    readonly reason: UnplayedMoves['reason'];
  };
}

interface StoredVersion extends Pick<Origin, 'preset' | 'draft' | 'questionDraft'> {
  /** Earlier releases have not stored it. */
  readonly commentDraft?: string | null;
  /** The current one comes first. */
  readonly variations: readonly StoredVariation[];
  readonly atUs: number;
  readonly written: readonly [text: TextNumber, canonical: TextNumber, canonicalAtOpening: TextNumber];
  readonly titleSource: Origin['written']['titleSource'];
}

interface StoredStep extends Pick<HistoryStep, 'change'> {
  readonly version: StoredVersion;
}

interface StoredHistory {
  readonly run: number;
  readonly texts: readonly string[];
  readonly present: StoredVersion;
  readonly undo: readonly StoredStep[];
  readonly redo: readonly StoredStep[];
  readonly isShortened: boolean;
}

/** Restored moves are read from their text only when their version is shown, because that can take long. */
const storedCounts = new WeakMap<UnplayedMoves, number>();

function allStored(): StoredHistory[] {
  const all = stored.readJson();
  return Array.isArray(all) ? all : [];
}

/**
 * Stores a history after those of `ownRun` and of the latest runs with the visitor's work. Without enough room, the earlier runs go first,
 * and then the steps that are furthest from the present.
 */
export function storeHistory(run: number, history: RunHistory, ownRun: number | null): void {
  const others = allStored().filter((one) => one?.run !== run);
  const own = others.filter((one) => one?.run === ownRun);
  const earlier = latestWithWork(others.filter((one) => !own.includes(one)));
  for (let steps = MOST_STEPS; steps >= 0; steps = Math.ceil(steps / 2) - 1) {
    const record = encoded(run, history, steps);
    if (JSON.stringify(record).length > LONGEST_HISTORY) continue;
    for (let count = earlier.length; count >= 0; count--) {
      const kept = [...own, ...earlier.slice(0, count)];
      const all = [...others.filter((one) => kept.includes(one)), record];
      if (stored.write(JSON.stringify(all)) === null) return;
    }
  }
  // An older history would bring back an older run. The link still has the variations.
  if (stored.write(JSON.stringify(own)) !== null) stored.write(null);
}

/** The latest comes first. */
function latestWithWork(records: readonly StoredHistory[]): StoredHistory[] {
  const latest: StoredHistory[] = [];
  let room = LONGEST_HISTORY;
  for (const record of records.toReversed()) {
    const { length } = JSON.stringify(record);
    if (latest.length === MOST_EARLIER || length > room || !hasWork(historyOf(record))) continue;
    latest.push(record);
    room -= length;
  }
  return latest;
}

/** Whether the visitor has done more than open a scenario and watch it. */
function hasWork(history: RunHistory | null): history is RunHistory {
  if (history === null) return false;
  const { present, undo, redo } = history;
  const isChanged = variationsOf(present).every(
    ({ text }) => text !== present.origin.written.canonicalAtOpening,
  );
  return isChanged || [undo, redo].some((steps) => isOwnRun(steps.at(-1)?.change ?? null));
}

/** The stored runs with the visitor's work. The latest comes first. */
export function storedRuns(): { run: number; history: RunHistory }[] {
  const runs: { run: number; history: RunHistory }[] = [];
  for (const record of allStored().toReversed()) {
    const history = historyOf(record);
    if (hasWork(history)) runs.push({ run: record.run, history });
  }
  return runs;
}

function encoded(run: number, { present, undo, redo }: RunHistory, steps: number): StoredHistory {
  const numbers = new Map<string, TextNumber>();
  function numberOf(text: string): TextNumber {
    if (!numbers.has(text)) numbers.set(text, numbers.size);
    return numbers.get(text) ?? 0;
  }
  function versionOf(version: Version): StoredVersion {
    const { written, ...origin } = version.origin;
    const variations = variationsOf(version).map(({ notes: { unplayed }, ...variation }) => ({
      ...variation,
      text: numberOf(variation.text),
      ...(unplayed && {
        unplayed: {
          text: numberOf(unplayed.text),
          count: storedCounts.get(unplayed) ?? unplayed.moves.length,
          reason: unplayed.reason,
        },
      }),
    }));
    return {
      ...origin,
      variations,
      atUs: version.atUs,
      written: [numberOf(written.text), numberOf(written.canonical), numberOf(written.canonicalAtOpening)],
      titleSource: written.titleSource,
    };
  }
  const stackOf = (all: readonly HistoryStep[]): StoredStep[] =>
    all
      .slice(Math.max(0, all.length - steps))
      .map(({ change, version }) => ({ change, version: versionOf(version) }));
  const versions = { present: versionOf(present), undo: stackOf(undo), redo: stackOf(redo) };
  return {
    run,
    ...versions,
    texts: [...numbers.keys()],
    isShortened: Math.max(undo.length, redo.length) > steps,
  };
}

/** `null` if the tab has none for this run, or a damaged one. */
export function readHistory(run: number): { history: RunHistory; isShortened: boolean } | null {
  const found = allStored().find((one) => one?.run === run);
  const history = found && historyOf(found);
  return history ? { history, isShortened: found.isShortened } : null;
}

/** `null` if the record is damaged. */
function historyOf(record: StoredHistory): RunHistory | null {
  try {
    const { texts, present, undo, redo } = record;
    const stackOf = (all: readonly StoredStep[]): HistoryStep[] =>
      all.slice(-MOST_STEPS).map(({ change, version }) => ({
        change: { ...change, label: checked(change.label, 'string') },
        version: decoded(version, texts),
      }));
    return { present: decoded(present, texts), undo: stackOf(undo), redo: stackOf(redo) };
  } catch (thrown) {
    if (thrown instanceof TypeError || isRefusal(thrown)) return null;
    throw thrown;
  }
}

/** Throws a `TypeError` unless a stored value has the type that it should have. */
function checked<Value>(value: Value | undefined, type: 'string' | 'number' | 'object'): Value {
  if (value === undefined || typeof value !== type) throw new TypeError('The stored history is damaged.');
  return value;
}

function decoded(version: StoredVersion, texts: readonly string[]): Version {
  const textOf = (number: TextNumber): string => checked(texts[number], 'string');
  const optional = (text: string | null): string | null => (text === null ? null : checked(text, 'string'));
  function notesOf({ unplayed }: StoredVariation): MoveNotes {
    if (!unplayed) return NO_MOVE_NOTES;
    const text = textOf(unplayed.text);
    const restored = {
      text,
      reason: unplayed.reason,
      get moves() {
        return movesOf(scenarioOf(text)).moves.slice(-unplayed.count);
      },
    };
    storedCounts.set(restored, unplayed.count);
    return { ...NO_MOVE_NOTES, unplayed: restored };
  }
  const [current, ...others] = version.variations.map(
    (one): Variation => ({
      id: checked(one.id, 'number'),
      text: textOf(one.text),
      name: optional(one.name),
      isUndone: one.isUndone === true,
      ...(one.inTalk && { inTalk: one.inTalk }),
      seenUs: checked(one.seenUs, 'number'),
      notes: notesOf(one),
      question: checked(one.question, 'object'),
    }),
  );
  const [text, canonical, canonicalAtOpening] = version.written;
  const written = {
    text: textOf(text),
    canonical: textOf(canonical),
    canonicalAtOpening: textOf(canonicalAtOpening),
    titleSource: version.titleSource,
  };
  const [preset, draft] = [optional(version.preset), optional(version.draft)];
  const [questionDraft, commentDraft] = [
    optional(version.questionDraft),
    optional(version.commentDraft ?? null),
  ];
  return {
    current: checked(current, 'object'),
    others,
    atUs: checked(version.atUs, 'number'),
    origin: { preset, written, draft, questionDraft, commentDraft },
  };
}
