// Makes the list of moves from a run's journal. A move is worded again only while its outcome can still change.

import type { Phrase } from '../../../base/translations/phrase.ts';
import type { ListedMove } from '../../../diagrams/moves/types.ts';
import type { Journal } from '../../../diagrams/trace-queries/journal/journal.ts';
import type { Name } from '../../../diagrams/types.ts';
import type { Scenario } from '../../../generated/engine.ts';
import { presetCaveat } from '../../../run/scenario/preset-caveat.ts';
import { nameOfMove, nameOfUnseenMove } from '../move-name.ts';
import { type RuleSet, rulesOf } from '../rule-sets.ts';
import { movesOf, type RunMove } from '../run-moves.ts';
import { statedMove } from '../stated-move.ts';
import { clauseOf, MOVES } from '../typed/kinds.ts';
import { differenceOf } from './difference.ts';
import { type MoveOutcome, outcomeOf, START } from './outcome.ts';
import { earlierSentences, outcomeSentences, rulesPhrase } from './outcome-words.ts';
import { phrase } from './phrases.ts';

/** What the list needs of the state's `MoveNotes`. */
export interface ListNotes {
  readonly unplayed: { readonly moves: readonly RunMove[]; readonly reason?: string } | null;
  readonly earlier: {
    readonly rules: RuleSet;
    readonly rows: readonly {
      readonly atUs: number | null;
      readonly outcome: MoveOutcome;
      readonly servers: ReadonlyMap<Name, Name>;
    }[];
  } | null;
}

interface OwnHeadings {
  readonly start?: Phrase;
  /** Leaves out the outcome of the start. */
  readonly hasBareStart?: boolean;
  /** The labels that a figure's author has replaced. */
  readonly labels?: Readonly<Record<string, string>> | null;
}

const NO_NOTES: ListNotes = { unplayed: null, earlier: null };

export class MoveList {
  readonly journal: Journal;
  readonly scenario: Scenario;
  readonly notes: ListNotes;
  readonly #ownHeadings: OwnHeadings;
  readonly #moves: readonly RunMove[];
  readonly #struckOut: readonly ListedMove[];
  readonly #known: { readonly toUs: number; readonly listed: ListedMove }[] = [];
  /** The last outcome is worded in each frame, but a heading cannot change once it is seen. */
  readonly #seenHeadings = new Map<RunMove, Phrase>();

  constructor(journal: Journal, scenario: Scenario, notes = NO_NOTES, headings: OwnHeadings = {}) {
    this.#ownHeadings = headings;
    this.journal = journal;
    this.scenario = scenario;
    this.notes = notes;
    this.#moves = [START, ...movesOf(scenario).moves];
    // The moves after a replaced one are in another variation.
    const unplayed = notes.unplayed?.reason === 'replaced' ? [] : (notes.unplayed?.moves ?? []);
    this.#struckOut = unplayed.map((move, i) => ({
      number: this.#moves.length + i,
      atUs: Infinity,
      heading: nameOfUnseenMove(move, scenario.servers),
      outcome: [],
      earlier: [],
    }));
  }

  /** The number of the last move up to a time. */
  numberAt(atUs: number): number {
    return Math.max(
      0,
      this.#moves.findLastIndex((move) => move.atUs <= atUs),
    );
  }

  /** All moves, for a visitor who has seen the run until `seenUs`. A move whose words are the same is the same object. */
  seenUntil(seenUs: number): ListedMove[] {
    const played = this.#moves.map((move, number) => {
      const endUs = (this.#moves[number + 1]?.atUs ?? Infinity) - 1;
      // A typed move is short, so its outcome comes at its end and not in passing states.
      const toUs = (move.typed?.endUs ?? move.atUs) > seenUs ? -1 : Math.min(seenUs, endUs);
      const known = this.#known[number];
      // More events can follow within the instant `seenUs`.
      if (known?.toUs === toUs && toUs !== seenUs) return known.listed;
      let listed = this.#listed(move, number, toUs);
      if (known && JSON.stringify(known.listed) === JSON.stringify(listed)) listed = known.listed;
      this.#known[number] = { toUs, listed };
      return listed;
    });
    return [...played, ...this.#struckOut];
  }

  #listed(move: RunMove, number: number, toUs: number): ListedMove {
    const { atUs, commands } = move;
    const isSeen = toUs >= atUs;
    const heading =
      number === 0 ? (this.#ownHeadings.start ?? phrase('Start')) : this.#headingOf(move, isSeen);
    const isBare = number === 0 && this.#ownHeadings.hasBareStart;
    if (!isSeen || isBare) return { number, atUs, heading, outcome: [], earlier: [] };
    const isAboutOperations =
      move.typed?.words[0] === 'sendEntry' || commands.some(({ type }) => type === 'operation');
    const outcome = outcomeSentences(outcomeOf(this.journal, move, toUs), isAboutOperations);
    const caveat = presetCaveat(this.scenario, atUs, commands);
    if (caveat) outcome.push({ clause: caveat, tone: 'warning' });
    return { number, atUs, heading, outcome, earlier: this.#earlier(move, toUs) };
  }

  #headingOf(move: RunMove, isSeen: boolean): Phrase {
    const stated = this.#ownHeadings.labels && move.typed && statedMove(move.typed);
    // An author's label for “# crashes” keeps its effect, although the stage says “crash #”.
    if (stated && this.#ownHeadings.labels?.[MOVES[stated[0]].label]) return clauseOf(stated);
    if (!isSeen) return nameOfUnseenMove(move, this.journal.sizes.at(move.atUs - 1)?.value ?? 0);
    const heading = this.#seenHeadings.get(move) ?? nameOfMove(move, this.journal.source);
    this.#seenHeadings.set(move, heading);
    return heading;
  }

  /** Only outcomes that cover the same time are compared. The earlier one would otherwise tell what is still to come. */
  #earlier(move: RunMove, toUs: number): ListedMove['earlier'] {
    const { earlier } = this.notes;
    const row = earlier?.rows.find(({ atUs }) => (atUs ?? 0) === move.atUs);
    if (!earlier || !row) return [];
    const comparedUs = move.atUs + row.outcome.lengthUs;
    if (toUs < comparedUs) return [];
    const difference = differenceOf(row.outcome, outcomeOf(this.journal, move, comparedUs));
    return earlierSentences(
      difference,
      rulesPhrase(earlier.rules, rulesOf(this.scenario)),
      row.servers,
      row.outcome.leaderBefore,
    );
  }
}
