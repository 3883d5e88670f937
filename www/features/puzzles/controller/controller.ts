// The controller of a puzzle: the buttons of its task card, and storing what the visitor has solved. On the stage, the moves are those
// of *Move by move*. A figure makes them at once, and stores nothing.

import { t, tIfLabel } from '../../../base/translations/t.ts';
import type { Controller } from '../../../stage/controller/controller.ts';
import type { Run } from '../../../stage/controller/run.ts';
import { withTypedMoves } from '../../../stage/moves/typed/append.ts';
import { printed } from '../../../stage/moves/typed/kinds.ts';
import type { Field } from '../../../stage/scene/fields.ts';
import { isFigure, modeOf, NO_PUZZLE, type Scene } from '../../../stage/scene/scene.ts';
import { type Action, problem } from '../../../stage/state/actions.ts';
import { withMove } from '../../../stage/state/history/changes.ts';
import { type Version, variationsOf } from '../../../stage/state/history/history.ts';
import { scenarioOf } from '../../../stage/state/history/scenarios.ts';
import { CATALOG } from '../catalog-code.ts';
import { judgeClaim } from '../claims.ts';
import { type AnswerKeeper, puzzleSlots } from '../series.ts';
import { solutionOf, twinOf } from '../solution.ts';
import {
  isSolved,
  resultName,
  type StagePuzzle,
  type Standing,
  stagePuzzle,
  standingOf,
} from '../standing.ts';
import type { LeftPuzzle, PuzzleAction, PuzzleCommand, PuzzleState, PuzzleStore } from '../state.ts';
import { helpTaken, markHelp, markSolved, type PuzzleHelp, solvedPuzzles } from '../storage/solved.ts';
import { OpenDetails } from './details.ts';
import { guarded } from './guard.ts';
import { StoredAttempts } from './stored-attempts.ts';

export class PuzzleController implements Controller<PuzzleAction> {
  readonly #store: PuzzleStore;
  readonly #run: Run;
  #keeper: AnswerKeeper | null = null;
  /** Aborts when another link opens. */
  #seriesOpened = new AbortController();
  #seriesFailures = 0;
  /** The run and the claim that the scene's `mark` is about. */
  #markedAnswer = '';
  /** Whether the visitor has made a move or a claim that is not stored yet. Only that can mark a puzzle as solved. */
  #hasActed = false;
  readonly #details = new OpenDetails();
  readonly #attempts: StoredAttempts;

  constructor(store: PuzzleStore, run: Run) {
    this.#store = store;
    this.#run = run;
    this.#attempts = new StoredAttempts(store, run);
  }

  /** The puzzle begins in `settled`, when the link's run and scene are complete. */
  async restore(): Promise<Field<unknown>[]> {
    await this.#openSeries();
    return [];
  }

  async #openSeries(): Promise<void> {
    this.#seriesOpened.abort();
    this.#seriesOpened = new AbortController();
    const { signal } = this.#seriesOpened;
    const { series } = puzzleSlots;
    const isInSeries =
      series && !this.#store.state.isEmbedded && new URLSearchParams(location.search).has(series.parameter);
    const code = isInSeries ? await series.code.load().catch(() => null) : undefined;
    const keeper = await code?.openKeeper(this.#store, this.#run, signal);
    if (signal.aborted) return;
    this.#keeper = keeper ?? null;
    this.#seriesFailures = code === null ? this.#seriesFailures + 1 : 0;
    this.#change({ seriesFailures: this.#seriesFailures });
  }

  leave(): void {
    this.#store.apply({ type: 'puzzleChanged', puzzle: null });
    this.#details.forget();
    this.#attempts.forget();
  }

  guard(action: Action | PuzzleAction): Action | PuzzleAction {
    const standing = this.#run.work ? null : this.#standing();
    if (!standing || standing.next.freePlay) return action;
    const allowed = guarded(action, standing.next);
    // The picture and the keys make moves too, while the card waits for the code that would save them.
    return allowed.type === 'movesMade' && this.#seriesFailures > 0 ? { type: 'paused' } : allowed;
  }

  intercept(action: Action | PuzzleAction): boolean {
    const standing = this.#standing();
    if (!standing) return false;
    if (action.type === 'puzzleCommanded') this.#carryOut(action.command, standing);
    if (action.type === 'shareRequested') this.#change({ sharesAnswer: action.withAnswer === true });
    if (action.type === 'movesMade') this.#beforeMove(standing, action.waits === true);
    const startsOver = action.type === 'runEdited' && action.edit.type === 'startOver';
    if (startsOver) {
      this.#changeScene({ claim: null });
      this.#change({ isSolutionShown: false });
    }
    if (!this.#isFigure) return action.type === 'puzzleCommanded';
    if (action.type === 'movesMade') this.#showInFigure(withTypedMoves(standing.text, action.moves));
    else if (startsOver) this.#startFigureOver(standing);
    return action.type === 'puzzleCommanded' || action.type === 'movesMade' || startsOver;
  }

  get #isFigure(): boolean {
    return isFigure(this.#store.state.scene);
  }

  #showInFigure(text: string): void {
    const { session, recorder } = this.#run;
    const change = { kind: 'command', label: 'the last command' } as const;
    if (session) this.#run.adopt(session.reopen(text), (shown) => recorder.edited(shown, change));
  }

  #startFigureOver({ puzzle, next }: Standing): void {
    if (next.moves.length > 0) this.#showInFigure(puzzle.position);
  }

  settled(): void {
    const { leftPuzzle } = this.#store.state;
    if (leftPuzzle) this.#resume(leftPuzzle);
    if (this.#store.state.puzzle === null) this.#begin();
    this.#followSeries();
    const standing = this.#standing();
    const { puzzle, scene } = this.#store.state;
    if (!standing || !puzzle) return;
    if (scene.mark && this.#markedAnswer !== this.#shownAnswer) {
      this.#changeScene({ student: null, mark: null });
      this.#change({ title: this.#titleOf(standing) });
    }
    const flags = { isSolved: isSolved(standing), isFreePlay: standing.next.freePlay !== null };
    if (flags.isSolved !== puzzle.isSolved || flags.isFreePlay !== puzzle.isFreePlay) this.#change(flags);
    // A reload restores the card as it was, although the code may have loaded this time.
    if (puzzle.seriesFailures !== this.#seriesFailures)
      this.#change({ seriesFailures: this.#seriesFailures });
    // The visitor may leave before the animation of the last move ends.
    if (this.#hasActed && !this.#isFigure && (flags.isSolved || standing.next.isSolved)) {
      this.#hasActed = false;
      this.#change({ unsaved: markSolved(resultName(standing), scene.isHelped ? 'helped' : 'unaided') });
    }
    if (!this.#keeper) this.#attempts.follow(standing);
    const details = this.#isFigure ? null : this.#details.follow(this.#store.state);
    if (details) this.#changeScene(details);
  }

  #followSeries(): void {
    const { state } = this.#store;
    const found = this.#keeper && state.puzzle && stagePuzzle(state).found;
    const answer = found && this.#keeper?.follow(found);
    if (!found || !answer) return;
    this.#open(answer, found.puzzle.fields, true);
    this.#begin();
    this.#keeper?.follow(found);
  }

  get #shownAnswer(): string {
    return `${this.#run.text} ${this.#store.state.scene.claim}`;
  }

  #titleOf({ puzzle, builtIn }: StagePuzzle): string {
    const { heading, student } = this.#store.state.scene;
    const title = tIfLabel(builtIn?.title ?? heading ?? scenarioOf(puzzle.position).title) || t('Puzzle');
    return student ? t('#: #', printed(student), printed(title)) : title;
  }

  #standing(): Standing | null {
    const { session, text, scenario } = this.#run;
    const { state } = this.#store;
    return state.puzzle && session && standingOf(state, { text, scenario, base: session });
  }

  #begin(isTwin = false): void {
    const { state, apply } = this.#store;
    const { found, error } = stagePuzzle(state);
    // A figure shows its errors itself.
    if (!this.#isFigure) {
      // An author's scenario need not end with `move-by-move`.
      if (found && !found.builtIn && !this.#run.scenario.fork)
        this.#open(found.puzzle.position, found.puzzle.fields, true);
      if (error && state.problem === null) apply(problem({ type: 'fieldsInvalid', reason: error }));
      if (!found) this.#changeScene(NO_PUZZLE);
    }
    if (!found) return;
    if (!this.#keeper)
      this.#attempts.resume(found, (text) => this.#open(text, { puzzleName: resultName(found) }, true));
    const { scene, history } = this.#store.state;
    const hasSolution =
      (scene.claim !== null && ['right', 'unknown'].includes(judgeClaim(found.puzzle, scene.claim))) ||
      variationsOf(history.present).some(
        ({ text }) => found.judge.progress({ text, scenario: scenarioOf(text) }).isSolved,
      );
    this.#hasActed = false;
    this.#markedAnswer = this.#shownAnswer;
    // A link's answer may be somebody else's, who had no help.
    const help = this.#isFigure || hasSolution ? undefined : helpTaken(resultName(found));
    if (help) this.#changeScene({ isHelped: true });
    const puzzle: PuzzleState = {
      title: this.#titleOf(found),
      isFreePlay: false,
      isSolved: false,
      isHintShown: help === 'hint',
      isSolutionShown: false,
      isChoosingRule: false,
      wrongRules: [],
      isTwin,
      namesRuleOff: Boolean(found.builtIn?.twinOf),
      sharesAnswer: false,
      unsaved: null,
      seriesFailures: this.#seriesFailures,
      isReceived: hasSolution && !this.#isFigure && !solvedPuzzles().has(resultName(found)),
    };
    apply({ type: 'puzzleChanged', puzzle });
  }

  /** Opens a puzzle's position. Only the browser's *Back* leads to the run before it, because *Undo* would lose that run's task. */
  #open(position: string, fields: Partial<Scene>, isSequel = false): void {
    const run = this.#run;
    const { figureText, scene } = this.#store.state;
    run.open(position, { isSequel });
    // Another scenario ends the author's names, but this one is theirs too.
    const clientNames = scene.mode.type === 'play' ? scene.mode.clientNames : null;
    if (clientNames) this.#changeScene({ mode: modeOf('play', { clientNames }) });
    if (figureText !== null) this.#store.apply({ type: 'figureTextOpened', text: figureText });
    run.recorder.history = { ...run.recorder.history, undo: [], redo: [] };
    this.#changeScene({ ...fields, playing: false });
    run.seek(run.scenario.endUs);
    this.leave();
  }

  #carryOut(command: PuzzleCommand, standing: Standing): void {
    const { puzzle, builtIn } = standing;
    switch (command.type) {
      case 'showHint':
        this.#change({ isHintShown: true });
        this.#helped('hint');
        break;
      case 'loadSeries':
        this.#openSeries().catch(this.#run.failed);
        break;
      case 'playOn':
        this.#playOn();
        break;
      case 'toggleRules':
        this.#change({ isChoosingRule: !this.#store.state.puzzle?.isChoosingRule });
        break;
      case 'claim':
        this.#claim(command.rule, standing);
        break;
      case 'showSolution':
        this.#showSolution(standing);
        break;
      case 'presentSolution':
        this.#presentSolution(standing);
        break;
      case 'openBuiltIn':
        this.#openBuiltIn(command.name);
        break;
      case 'openTwin': {
        const twin = builtIn?.twin ? null : twinOf(puzzle);
        if (twin) this.#open(twin.position, twin.fields);
        else this.#openBuiltIn(builtIn?.twin ?? '');
        this.#begin(true);
        break;
      }
      case 'beginAgain':
        this.#open(puzzle.position, builtIn ? { puzzleName: builtIn.name } : puzzle.fields);
        break;
    }
  }

  #playOn(): void {
    const { state, apply } = this.#store;
    const { scene, puzzle } = state;
    if (!puzzle) return;
    const fields = Object.fromEntries(Object.keys(NO_PUZZLE).map((key) => [key, scene[key as keyof Scene]]));
    apply({ type: 'puzzleLeft', left: { text: this.#run.text, fields, puzzle } });
    this.#changeScene({ ...NO_PUZZLE, hasFlow: null });
  }

  #resume({ text, fields, puzzle }: LeftPuzzle): void {
    this.#store.apply({ type: 'puzzleLeft', left: null });
    this.#open(text, { ...fields, hasFlow: null });
    this.#store.apply({ type: 'puzzleChanged', puzzle });
  }

  #openBuiltIn(name: string): void {
    const catalog = CATALOG.value;
    const builtIn = catalog?.builtInPuzzle(name);
    if (catalog && builtIn) this.#open(catalog.readBuiltIn(builtIn).position, { puzzleName: name });
  }

  #claim(rule: string, { puzzle }: Standing): void {
    const verdict = judgeClaim(puzzle, rule);
    if (verdict === 'right' || verdict === 'unknown') {
      this.#acted();
      this.#change({ isChoosingRule: false });
      this.#changeScene({ claim: rule });
      if (this.#store.state.puzzle?.series) this.#keeper?.chooseRule(rule);
    } else {
      this.#change({ wrongRules: [...(this.#store.state.puzzle?.wrongRules ?? []), rule] });
      this.#helped('other');
    }
  }

  /** The moves begin at the puzzle's position, so the visitor's own stay as a variation. */
  #showSolution(standing: Standing): void {
    const { puzzle } = standing;
    const moves = solutionOf(puzzle);
    this.#helped('other');
    this.#changeScene({ playing: false });
    if (puzzle.impossible) {
      this.#claim(puzzle.impossible, standing);
      this.#change({ isSolutionShown: true });
    }
    if (!moves) return;
    if (this.#isFigure) {
      // A figure restarts, so that the reader can make the solution's moves one by one.
      this.#startFigureOver(standing);
      this.#change({ isSolutionShown: true });
      return;
    }
    this.#run.seek(this.#run.scenario.fork?.atUs ?? 0);
    this.#store.dispatch({ type: 'movesMade', moves, waits: true });
  }

  /** Announces the solution's first move. What the class has tried stays as variations, which the clicker skips. */
  #presentSolution({ puzzle }: Standing): void {
    const run = this.#run;
    const moves = solutionOf(puzzle);
    if (!moves) return;
    const { history } = run.recorder;
    const text = withTypedMoves(puzzle.position, moves, run.session ?? undefined);
    const { current, others, ...rest } = withMove(history.present, text);
    const present: Version = {
      ...rest,
      current: { ...current, inTalk: 'first' },
      others: others.map((one) => ({ ...one, inTalk: 'detour' })),
    };
    const undo = history.undo.filter(({ change }) => !change.isDetour);
    const forkUs = run.scenario.fork?.atUs ?? 0;
    this.#helped('other');
    this.#changeScene({ selection: null });
    run.showHistory({ present, undo, redo: [] }, () => forkUs);
    this.#store.apply({ type: 'talkChanged', changes: { announcedUs: forkUs } });
  }

  #beforeMove({ next, claim }: Standing, isSolutionShown: boolean): void {
    if (next.freePlay) return;
    this.#acted();
    this.#change({ isChoosingRule: false, isSolutionShown });
    if (claim === 'unknown') this.#changeScene({ claim: null });
    // A move within *Start* would cut the position short.
    const forkUs = this.#run.scenario.fork?.atUs ?? 0;
    if (!this.#isFigure && this.#store.state.scene.atUs < forkUs) this.#run.seek(forkUs);
  }

  #acted(): void {
    this.#hasActed = true;
    const standing = this.#isFigure ? null : this.#standing();
    // Another tab may have shown help since this one opened.
    const hadHelp = standing !== null && helpTaken(resultName(standing)) !== undefined;
    if (!hadHelp && !this.#store.state.puzzle?.isReceived) return;
    this.#change({ isReceived: false });
    this.#helped('other');
  }

  #helped(help: PuzzleHelp): void {
    const { found } = stagePuzzle(this.#store.state);
    if (found && !this.#isFigure) markHelp(resultName(found), help);
    this.#changeScene({ isHelped: true });
  }

  #change(changes: Partial<PuzzleState>): void {
    const { state, apply } = this.#store;
    apply({ type: 'puzzleChanged', puzzle: state.puzzle && { ...state.puzzle, ...changes } });
  }

  #changeScene(changes: Partial<Scene>): void {
    this.#store.apply({ type: 'sceneChanged', changes });
  }
}
