// The histories of the tab's latest runs, so that a reload or another page loses neither variations nor *Undo*. shell/STORAGE.md has the format.

import { isRefusal } from '../../engine/engine.ts';
import type { UnplayedMoves } from '../../moves/edits.ts';
import { movesOf } from '../../moves/run-moves.ts';
import { Stored } from '../../shell/storage.ts';
import {
  type HistoryStep,
  MOST_STEPS,
  type Origin,
  type RunHistory,
  type Variation,
  type Version,
  variationsOf,
} from '../../state/history/history.ts';
import { scenarioOf } from '../../state/history/scenarios.ts';
import { type MoveNotes, NO_MOVE_NOTES } from '../../state/move-notes.ts';

const stored = new Stored('raft-playground.histories', 'tab');

/** The limit for one history, in characters. Browsers allow at least 2.5 million for the whole tab. */
export const LONGEST_HISTORY = 600_000;

/** Versions share most of their texts, so each is stored once, and referred to by its position. */
type TextNumber = number;

interface StoredVariation extends Pick<Variation, 'id' | 'name' | 'isUndone' | 'seenUs' | 'question'> {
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

/** Stores a history, and keeps that of `ownRun` beside it. Without enough room, the steps that are furthest from the present go. */
export function storeHistory(run: number, history: RunHistory, ownRun: number | null): void {
  const own = allStored().filter((one) => one?.run === ownRun && ownRun !== run);
  for (let steps = MOST_STEPS; steps >= 0; steps = Math.ceil(steps / 2) - 1) {
    const record = JSON.stringify(encoded(run, history, steps));
    const all = `[${[...own.map((one) => JSON.stringify(one)), record]}]`;
    if (record.length <= LONGEST_HISTORY && stored.write(all) === null) return;
  }
  // An older history would bring back an older run. The link still has the variations.
  if (stored.write(JSON.stringify(own)) !== null) stored.write(null);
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
  if (!found) return null;
  try {
    const { texts, present, undo, redo, isShortened } = found;
    const stackOf = (all: readonly StoredStep[]): HistoryStep[] =>
      all.slice(-MOST_STEPS).map(({ change, version }) => ({
        change: { ...change, label: checked(change.label, 'string') },
        version: decoded(version, texts),
      }));
    return {
      history: { present: decoded(present, texts), undo: stackOf(undo), redo: stackOf(redo) },
      isShortened,
    };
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
