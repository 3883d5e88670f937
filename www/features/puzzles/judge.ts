// Judges a run of a puzzle. Each step after the fork must be one of the offers, and the goal is checked after each.
// Only what the goal forbids with `never` is also checked during a step.

import type { Session } from '../../base/engine/engine.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import type { Frame, Scenario, ToldStepFrame } from '../../generated/engine.ts';
import { openAfter, type SharedPast } from '../../stage/moves/typed/append.ts';
import { type Move, printed } from '../../stage/moves/typed/kinds.ts';
import type { AllowedKind } from './allowed.ts';
import { type GoalPart, writesIn } from './goal.ts';
import { type GoalContext, heldWrites } from './goal-conditions.ts';
import { frameOf, GoalWatch, MOST_WATCHED_EVENTS } from './goal-watch.ts';
import { puzzlePhrase as phrase } from './goal-words.ts';
import { type PuzzleOffer, puzzleOffers } from './offers.ts';
import {
  changesRules,
  isPreparation,
  offeredMove,
  offerFor,
  plainStep,
  positionLines,
  singleSteps,
} from './played-steps.ts';
import type { Puzzle } from './puzzle.ts';

export interface TickedPart {
  /** A clause. The first part of a later stage begins with “then”. */
  readonly words: Phrase;
  /** A part with `never` is met until its condition holds. */
  readonly isMet: boolean;
}

export interface FreePlay {
  readonly reason: 'move' | 'rules' | 'position';
  /** A clause, such as `“wipe S1” is not an allowed move`. */
  readonly words: Phrase;
  /** The step that is not offered. */
  readonly step?: string;
}

export interface PuzzleProgress {
  readonly parts: readonly TickedPart[];
  /** How many stages of the goal are complete. */
  readonly stages: number;
  /** The parts with `never` whose condition has held. After that, no move is possible, and only *Undo* helps. */
  readonly broken: readonly GoalPart[];
  /** The moves that count. Those after the solving move, or from a forbidden one on, do not. */
  readonly moves: readonly Move[];
  /** A solved puzzle stays solved, whatever follows. */
  readonly isSolved: boolean;
  /** Why the run can no longer solve the puzzle. */
  readonly freePlay: FreePlay | null;
  /** For the next move. Empty if the puzzle is solved, and in free play. */
  readonly offers: readonly PuzzleOffer[];
  /** The moment after the last move that counts, to which the offers belong. `null` if the position was changed. */
  readonly frame: Frame | null;
}

export interface JudgedRun {
  /** In canonical form, as from `Session.text` or `withTypedMoves`. */
  readonly text: string;
  /** The scenario of that text. */
  readonly scenario: Scenario;
  /** The page's session, whose past is then not simulated again. Its playhead stays where it is. */
  readonly base?: SharedPast | undefined;
  /** Leaves out the steps that end after this time. */
  readonly untilUs?: number | undefined;
}

/** What is known after some steps, and after the further steps that have been tried from there. */
interface Checkpoint extends PuzzleProgress {
  readonly used: readonly AllowedKind[];
  readonly next: Map<string, Checkpoint>;
}

type Played = Pick<Checkpoint, 'moves' | 'used'>;

/** Keep one judge for a puzzle. It remembers the steps that it has seen, so a new move costs one frame, and *Undo* nothing. */
export class PuzzleJudge {
  readonly puzzle: Puzzle;
  readonly #position: readonly string[];
  readonly #forbidden: readonly GoalPart[];
  #start: Checkpoint | undefined;
  #goalWrites: readonly string[] = [];

  constructor(puzzle: Puzzle) {
    this.puzzle = puzzle;
    this.#position = positionLines(puzzle.position);
    this.#forbidden = puzzle.goal.flat().filter(({ isNever }) => isNever);
  }

  /** Returns the same object for the same steps. */
  progress({ text, scenario, base, untilUs = Infinity }: JudgedRun): PuzzleProgress {
    const { fork, steps } = scenario;
    const lines = positionLines(text);
    if (!fork || lines.join('\n') !== this.#position.join('\n')) return this.#changedStart(lines);
    let session: Session | undefined;
    const at = (atUs: number): Session => {
      session ??= openAfter(text, base);
      session.seek(atUs);
      return session;
    };
    try {
      this.#start ??= this.#first(at(fork.atUs), scenario, fork.step);
      let point = this.#start;
      for (const [place, step] of steps.entries()) {
        if (place <= fork.step || !isMove(step)) continue;
        if (point.isSolved || point.freePlay || point.broken.length > 0) break;
        if (!step.result || step.result.toUs > untilUs) break;
        const { toUs } = step.result;
        const next = point.next.get(step.text) ?? this.#after(point, () => at(toUs), scenario, place);
        point.next.set(step.text, next);
        point = next;
      }
      return point;
    } finally {
      session?.free();
    }
  }

  #changedStart(lines: readonly string[]): PuzzleProgress {
    const withoutRules = (all: readonly string[]) => all.filter((line) => !changesRules(line)).join('\n');
    const freePlay = withoutRules(lines) === withoutRules(this.#position) ? OTHER_RULES : OTHER_POSITION;
    const parts = this.#parts(0, [], []);
    return { parts, stages: 0, broken: [], moves: [], isSolved: false, freePlay, offers: [], frame: null };
  }

  #first(session: Session, scenario: Scenario, place: number): Checkpoint {
    const { goal } = this.puzzle;
    const start = frameOf(session);
    const context = new GoalWatch(session, start, []).at(start.atUs);
    const held = heldWrites(context);
    this.#goalWrites = writesIn(goal).filter((write) => !held.some((writes) => writes.has(write)));
    const broken = this.#forbidden.filter((part) => part.holds(context));
    return this.#checkpoint({ moves: [], used: [] }, 0, broken, context, upTo(scenario, place, start));
  }

  #after(point: Checkpoint, play: () => Session, scenario: Scenario, place: number): Checkpoint {
    const played = withStep(point, scenario.steps[place]?.text ?? '');
    const ended = (freePlay: FreePlay): Checkpoint => ({ ...point, freePlay, offers: [], next: new Map() });
    if ('reason' in played) return ended(played);
    const session = play();
    const toUs = session.atUs();
    const before = point.frame ?? frameOf(session);
    if (this.#forbidden.length > 0 && session.seq() - before.seq > MOST_WATCHED_EVENTS)
      return ended(TOO_LONG);
    const checked = [...(this.puzzle.goal[point.stages] ?? []), ...this.#forbidden];
    const watch = new GoalWatch(session, this.#start?.frame ?? before, checked);
    const broken = watch.heldDuring(this.#forbidden, before, toUs);
    const context = watch.at(toUs);
    return this.#checkpoint(played, point.stages, broken, context, upTo(scenario, place, context.frame));
  }

  /** Checks `stage`, the first that was not complete before `context`. */
  #checkpoint(
    { moves, used }: Played,
    stage: number,
    broken: readonly GoalPart[],
    context: GoalContext,
    scenario: Scenario,
  ): Checkpoint {
    const { goal, allowed } = this.puzzle;
    const { frame } = context;
    const wanted = goal[stage]?.filter(({ isNever }) => !isNever) ?? [];
    const met = wanted.filter((part) => part.holds(context));
    // The position can complete a first stage, but only a move solves a puzzle.
    const canComplete = broken.length === 0 && (moves.length > 0 || goal.length > 1);
    const stages = canComplete && met.length === wanted.length ? stage + 1 : stage;
    const isSolved = stages === goal.length;
    let offers = isSolved
      ? []
      : puzzleOffers(allowed, { frame, scenario, goalWrites: this.#goalWrites }, used);
    if (broken.length > 0) offers = offers.map((offer) => ({ ...offer, pick: null }));
    const parts = this.#parts(stages, met, broken);
    return { parts, stages, broken, moves, isSolved, freePlay: null, offers, frame, used, next: new Map() };
  }

  /** `met` are the parts that hold in the stage that was checked last. */
  #parts(stages: number, met: readonly GoalPart[], broken: readonly GoalPart[]): TickedPart[] {
    const ticked: TickedPart[] = [];
    for (const [stage, parts] of this.puzzle.goal.entries()) {
      for (const [i, part] of parts.entries()) {
        if (part.isNever) continue;
        const isFirst = parts.slice(0, i).every(({ isNever }) => isNever);
        const words = stage > 0 && isFirst ? phrase('then #', part.words) : part.words;
        ticked.push({ words, isMet: stage < stages || met.includes(part) });
      }
    }
    // These come last, because they belong to no stage.
    for (const part of this.#forbidden) {
      const isMet = !broken.includes(part);
      ticked.push({
        words: phrase(isMet ? 'never: #' : 'forbidden, but it has happened: #', part.words),
        isMet,
      });
    }
    return ticked;
  }
}

/** Adds the moves that a step makes, or says why it ends the puzzle. */
function withStep(point: Checkpoint, step: string): Played | FreePlay {
  if (changesRules(step)) return OTHER_RULES;
  const { offers, frame } = point;
  const [moves, used] = [[...point.moves], [...point.used]];
  const whole = plainStep(step);
  const offer = offerFor(whole, offers);
  const moveOf = (line: string) => offer && frame && offeredMove(line, offer, frame);
  const wholeMove = moveOf(whole);
  for (const line of wholeMove ? [whole] : singleSteps(whole)) {
    if (offer?.isOnce && used.includes(offer.kind))
      return { reason: 'move', words: phrase('“#” is allowed only once', offer.kind) };
    const move = wholeMove ?? moveOf(line);
    if (!offer || !move)
      return { reason: 'move', words: phrase('“#” is not an allowed move', printed(line)), step: whole };
    moves.push(move);
    used.push(offer.kind);
  }
  return { moves, used };
}

const OTHER_RULES: FreePlay = { reason: 'rules', words: phrase('the rules have been changed') };
const TOO_LONG: FreePlay = { reason: 'move', words: phrase('a move has too many events to check') };
const OTHER_POSITION: FreePlay = { reason: 'position', words: phrase('this is not the puzzle’s position') };

const isMove = ({ kind, text }: ToldStepFrame): boolean =>
  (kind === 'action' || kind === 'wait') && !isPreparation(text);

/** The offers after a step must not depend on the steps that follow it. */
const upTo = (scenario: Scenario, place: number, { atUs }: Frame): Scenario => ({
  ...scenario,
  steps: scenario.steps.slice(0, place + 1),
  script: scenario.script.filter((command) => command.atUs <= atUs),
});
