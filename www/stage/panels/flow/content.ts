// What the column shows of a run: its moves, their lines, and which of them are open. The reader's choices last until the run changes.

import { flowLayout } from '../../../diagrams/flow/layout.ts';
import type { FlowView } from '../../../diagrams/flow/round.ts';
import type { FlowLine } from '../../../diagrams/flow/types.ts';
import { briefHeading, placeHeading } from '../../../diagrams/moves/heading.ts';
import { linesByMove } from '../../../diagrams/moves/rounds.ts';
import { isStruckOut, type ListedAlternative, type ListedMove } from '../../../diagrams/moves/types.ts';
import type { FlowReader } from '../../../diagrams/trace-queries/flow/reader.ts';
import type { RuleFact } from '../../../run/explain/rule-fact.ts';
import { FRESH_RUN } from '../../../run/scenario/fresh-run.ts';
import { MoveList } from '../../moves/list/move-list.ts';
import { nameOfStart } from '../../moves/move-name.ts';
import { movesOf } from '../../moves/run-moves.ts';
import { drawerOf } from '../../scene/screen.ts';
import { alternativesOf } from '../../state/history/alternatives.ts';
import type { Variation } from '../../state/history/history.ts';
import { isSolving } from '../../state/slots.ts';
import { moveNotesOf } from '../../state/state.ts';
import type { PageProps } from '../card.ts';
import { placeAlternative } from './alternative-cells.ts';
import { KnownRules } from './known-rules.ts';
import { BUTTONS_WIDTH, IN_COLUMN } from './move-cells.ts';
import { type Arrangement, activeMoves, arrange, fitsWithHeadings } from './rows.ts';

/** On a lower page the rows move closer together, so that those of one move still fit. */
const TIGHT_BELOW = 700;

/** The rows keep their width when a scroll bar appears, so it covers this much of them. Only the headings reach that far. */
export const SCROLLBAR = 10;

export class ColumnContent {
  readonly reader: FlowReader;
  readonly openFolds = new Set<FlowLine>();
  /** The moves that the reader has opened or folded, by their numbers. */
  readonly choices = new Map<number, boolean>();
  moves: readonly ListedMove[] = [];
  /** The move that the playhead is in, and the last one that the visitor has seen. */
  current = 0;
  lastSeen = 0;
  /** After a replay the outcomes matter most, so even the current move folds to make room for them. */
  isOverview = false;
  #list: MoveList | null = null;
  #alternatives: readonly ListedAlternative[] = [];
  /** The variations that `alternatives` were made from. */
  #others: readonly Variation[] | null = null;
  /** What `moves` depend on. */
  #listed = '';
  /** Whether the current move drops, holds or delivers a message. The earlier move that has sent it then stays open. */
  #changesMessage = false;
  /** Whether the messages stay folded until the reader opens them: all while the drawer draws them, or those of the opening. */
  #folded: 'all' | 'start' | null = null;
  readonly #knownRules: KnownRules;
  #rulesOf: (move: ListedMove) => readonly RuleFact[] = () => [];
  /** The moves that show their whole outcome, and those that show their messages, unless the reader chooses otherwise. */
  #active: readonly number[] = [];
  #open: readonly number[] = [];

  constructor(reader: FlowReader) {
    this.reader = reader;
    this.#knownRules = new KnownRules(reader.journal);
  }

  /** Returns whether the moves have changed. `isBehind` if the reader has not reached what the visitor has seen. */
  update(props: PageProps, isBehind: boolean): boolean {
    const { viewModel, state } = props;
    const { history } = state;
    const moveNotes = moveNotesOf(state);
    const { frame, scenario, reachedUs } = viewModel;
    const { journal } = this.reader;
    if (this.#list?.scenario !== scenario || this.#list.notes !== moveNotes) {
      // A puzzle's task describes its position, and the steps that built it would only distract.
      const headings = isSolving(state) ? { hasBareStart: true } : { start: nameOfStart(scenario) };
      this.#list = new MoveList(journal, scenario, moveNotes, headings);
      this.#listed = '';
      this.#others = null;
      this.isOverview = moveNotes.edit !== null;
    }
    const hasOtherAlternatives = history.present.others !== this.#others;
    if (hasOtherAlternatives)
      [this.#others, this.#alternatives] = [history.present.others, alternativesOf(history.present)];
    const wasFolded = this.#folded;
    this.#folded = state.written.canonicalAtOpening === FRESH_RUN ? 'start' : null;
    if (drawerOf(state) === 'space-time') this.#folded = 'all';
    const seenUs = isBehind ? this.reader.atUs - 1 : reachedUs;
    this.#rulesOf = (move) => (isBehind ? [] : this.#knownRules.of(move, seenUs, props));
    this.current = this.#list.numberAt(frame.atUs);
    const commands = movesOf(scenario).moves[this.current - 1]?.commands ?? [];
    this.#changesMessage = commands.some(({ type }) => type === 'handle');
    this.lastSeen = this.#list.numberAt(seenUs);
    const isCompared = seenUs >= (moveNotes.earlier?.untilUs ?? 0);
    // After an Undo, the journal can be ahead of the visitor. Then time alone changes an outcome.
    const knownUs = Math.min(seenUs, journal.changedUs);
    const isComplete = seenUs >= (movesOf(scenario).moves[this.lastSeen - 1]?.typed?.endUs ?? 0);
    const listed = `${journal.changedSeq} ${knownUs} ${this.lastSeen} ${frame.violations.length} ${isCompared} ${isComplete}`;
    const hasOtherRows = hasOtherAlternatives || this.#folded !== wasFolded;
    if (listed === this.#listed) return hasOtherRows;
    this.#listed = listed;
    const before = this.moves;
    this.moves = this.#list.seenUntil(seenUs);
    return hasOtherRows || this.moves.some((move, i) => move !== before[i]);
  }

  viewAt({ viewModel: { ui, frame }, state }: PageProps, width: number): FlowView {
    const { rows } = this.reader;
    const styled = { names: ui.names, translations: ui.translations, appearance: ui.appearance };
    const seenSeq = rows.changedSeq + 1;
    return {
      ui: styled,
      layout: { ...flowLayout(rows, styled, width - SCROLLBAR), isTight: state.page.height < TIGHT_BELOW },
      seq: Math.min(frame.seq, seenSeq),
      seenSeq,
    };
  }

  /** Opens what hides a line. */
  uncover(line: FlowLine): void {
    const fold = this.reader.rows.lines.find(
      (one) => one.type === 'fold' && one.rows.some((row) => row === line),
    );
    if (fold) this.openFolds.add(fold);
    this.choices.set(this.#list?.numberAt(line.atUs) ?? 0, true);
  }

  /** With `holdsStill`, no move folds by itself, because that would move a button under the pointer. */
  arrange(view: FlowView, viewport: number, holdsStill: boolean): Arrangement {
    const lines = this.reader.rows.lines.flatMap((line) =>
      line.type === 'fold' && this.openFolds.has(line) ? [line, ...line.rows] : line,
    );
    const groups = linesByMove(this.moves, lines);
    if (!holdsStill) this.#active = activeMoves(this.moves, groups, this.current);
    const contents = this.moves.map((move, i) => {
      const isWhole = this.choices.get(i) || this.#active.includes(i) || move.earlier.length > 0;
      const placed = placeHeading(move, view.ui, view.layout.width + SCROLLBAR, {
        type: IN_COLUMN,
        reserved: isStruckOut(move) ? 0 : BUTTONS_WIDTH,
        isShort: !isWhole && !this.isOverview,
      });
      // Beside the space-time diagram, only the current move tells its outcome.
      const heading = this.#folded === 'all' && !isWhole && !this.isOverview ? briefHeading(placed) : placed;
      const alternatives = this.#alternatives
        .filter(({ below }) => below === i)
        .map((one) => placeAlternative(one, view.ui, heading.width));
      return { heading, alternatives, rules: () => this.#rulesOf(move), lines: groups[i] ?? [] };
    });
    if (!holdsStill) {
      const folds = this.isOverview && !fitsWithHeadings(contents, this.current, view.layout, viewport);
      this.#open = this.#changesMessage ? this.#active : [this.current];
      if (folds) this.#open = [];
    }
    const isFolded = (number: number) => this.#folded === 'all' || (this.#folded === 'start' && number === 0);
    return arrange(
      contents,
      (number) => this.choices.get(number) ?? (this.#open.includes(number) && !isFolded(number)),
      view.layout,
      this.lastSeen,
    );
  }
}
