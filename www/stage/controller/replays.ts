// Carries out the edits of a run: *Leave out*, *Rules*, another size, *Play the rest* and *Start over*. The present run stays on the
// page until its replay is complete, so one that fails or is cancelled changes nothing.

import { clusterState } from '../../base/engine/cluster-state.ts';
import { isRefusal, type Session } from '../../base/engine/engine.ts';
import { hasSteps, startUsOf } from '../../base/engine/scenario.ts';
import type { Sliced } from '../../base/engine/sliced.ts';
import type { Scenario } from '../../generated/engine.ts';
import type { RunEdit } from '../moves/edits.ts';
import { planWithFork } from '../moves/fork-plan.ts';
import { matchingMoment, numberAt } from '../moves/moments.ts';
import { planOf, readyUs } from '../moves/plan.ts';
import { writesIn } from '../moves/renumbering.ts';
import { type ReplayResult, replay } from '../moves/replay.ts';
import { rulesOf } from '../moves/rule-sets.ts';
import { movesOf } from '../moves/run-moves.ts';
import { mapByRole, renameBy } from '../moves/server-mapping.ts';
import { isPresenting } from '../scene/screen.ts';
import { type Action, problem } from '../state/actions.ts';
import { wantsList } from '../state/column.ts';
import { type Change, newVariation } from '../state/history/history.ts';
import { type EarlierRow, type EarlierRun, type MoveNotes, NO_MOVE_NOTES } from '../state/move-notes.ts';
import { slots } from '../state/slots.ts';
import { keepsAuthorsRun } from '../state/start-over.ts';
import { moveNotesOf, stagePanelOf } from '../state/state.ts';
import { UNSELECTED } from '../state/update-scene.ts';
import { returnToAuthorsRun } from './authors-run.ts';
import { FIRST_SLICE_MS, nextTask, type Run, runSlice, SLICE_MS } from './run.ts';
import type { Store } from './store.ts';

type EditAction = Extract<Action, { type: 'runEdited' }>;

export class Replays {
  readonly #store: Store;
  readonly #run: Run;
  /** The replay in progress. */
  #work: Sliced | null = null;

  constructor(store: Store, run: Run) {
    this.#store = store;
    this.#run = run;
  }

  /** Completes a short replay at once. A long one goes on in slices, until it is cancelled or the visitor changes the run. */
  async edit(action: EditAction): Promise<void> {
    this.cancel();
    const run = this.#run;
    const { session, text } = run;
    if (session === null) return;
    if (action.edit.type === 'startOver' && keepsAuthorsRun(this.#store.state))
      return returnToAuthorsRun(this.#store, run);
    const work = this.#carryOut(action, session);
    this.#work = work;
    try {
      for (let budgetMs = FIRST_SLICE_MS; this.#slice(work, budgetMs); budgetMs = SLICE_MS) {
        await nextTask();
        while (run.work) await run.work;
        if (this.#work !== work || run.session !== session || run.text !== text) break;
      }
    } catch (thrown) {
      if (thrown instanceof WebAssembly.RuntimeError) throw thrown; // all sessions are lost with the engine
      if (!isRefusal(thrown)) console.error(thrown);
      this.#store.apply(problem({ type: 'replayFailed', reason: isRefusal(thrown) ? thrown.message : '' }));
    } finally {
      if (this.#work === work) this.cancel();
    }
  }

  cancel(): void {
    this.#work?.return();
    this.#work = null;
    if (this.#store.state.replayProgress !== null)
      this.#store.apply({ type: 'replayProgressed', progress: null });
  }

  /** Returns whether work is left. */
  #slice(work: Sliced, budgetMs: number): boolean {
    const progress = runSlice(work, budgetMs);
    if (progress !== null) this.#store.apply({ type: 'replayProgressed', progress: Math.min(1, progress) });
    return progress !== null;
  }

  *#carryOut({ edit }: EditAction, shown: Session): Sliced {
    const { scene } = this.#store.state;
    const moveNotes = moveNotesOf(this.#store.state);
    const scenario = shown.scenario();
    const seenUs = Math.max(shown.atUs(), scene.watchedUs ?? 0);
    const { fork } = scenario;
    const edited = { text: shown.text(), scenario, seenUs, unplayed: moveNotes.unplayed };
    const plan = fork ? planWithFork(edit, edited, fork) : planOf(edit, edited);
    if (plan === null) {
      if (edit.type === 'startOver') this.#returnToStart(scenario);
      return;
    }
    if (edit.type === 'rules' && (plan.moves.length > 0 || plan.afterFork?.length)) this.#showList();
    const result = yield* replay(plan, shown, this.#run.engine, {
      compares: edit.type === 'rules',
    });
    if (result.unplayed) this.#showList();
    const writes = writesIn(result.session.scenario().script);
    const renumbered = [...plan.renumbering].filter(([, write]) => writes.has(write));
    const notes = { ...notesOf(edit, result, shown, moveNotes), edit, renumbered };
    const wish = this.#wishIn(result, edit, shown);

    const { apply } = this.#store;
    const { recorder } = this.#run;
    const change = changeOf(edit, plan.label, scenario);
    this.#run.adopt(result.session, (text) => {
      if (edit.type === 'startOver') recorder.startedOver(newVariation(0, text), change);
      else recorder.edited(text, change, notes);
    });
    if (isPresenting(this.#store.state) && change.kind === 'replay') {
      // The end of the run would give the later moves away. The comparison of the rules still covers all of it.
      recorder.save();
      const number = Math.min(numberAt(scene.atUs, scenario), movesOf(this.#run.scenario).moves.length);
      this.#run.seek(matchingMoment(scene.atUs, scenario, number, this.#run.scenario));
    }
    if (wish) apply(wish);
    if (result.unplayed || plan.afterFork) apply({ type: 'paused' });
  }

  /** *Start over* in a variation without moves still removes the other variations, and what was typed into *Share*. */
  #returnToStart(scenario: Scenario): void {
    const { recorder } = this.#run;
    const { current, others, origin } = recorder.history.present;
    if (others.length > 0 || origin.questionDraft || origin.commentDraft)
      recorder.startedOver(current, { kind: 'edit', label: 'starting over' });
    void this.#run.goTo(
      scenario.fork?.atUs ?? (hasSteps(scenario) ? startUsOf(scenario) : readyUs(scenario)),
    );
  }

  /** The list tells what other rules have changed, but it may be closed. An open panel keeps its place. */
  #showList(): void {
    const { state, apply } = this.#store;
    if (!wantsList(state) && stagePanelOf(state) === null)
      apply({ type: 'sceneChanged', changes: { ...UNSELECTED, hasFlow: true } });
  }

  /** Keeps the question of *Compare reads*, which another run would reset. */
  #wishIn({ session, played }: ReplayResult, edit: RunEdit, shown: Session): Action | null {
    const { mode } = this.#store.state.scene;
    if (mode.type !== 'play' || mode.panel !== 'reads' || edit.type === 'startOver') return null;
    const { server } = mode.read;
    if (!server) return slots.exits.compareReads(mode.read);
    const previous = played.findLast(({ atUs }) => atUs <= session.atUs())?.servers ?? new Map();
    const mapping = mapByRole(previous, [server], clusterState(shown), clusterState(session));
    return typeof mapping === 'string'
      ? null
      : slots.exits.compareReads({ ...mode.read, server: renameBy(mapping)(server) });
  }
}

function changeOf(edit: RunEdit, label: string, before: Scenario): Change {
  if (edit.type === 'leaveOut') return { kind: 'replay', label, leftOut: numberAt(edit.atUs, before) };
  const isReplay = edit.type === 'rules' || edit.type === 'system' || edit.type === 'size';
  return { kind: isReplay ? 'replay' : 'edit', label };
}

function notesOf(edit: RunEdit, result: ReplayResult, shown: Session, before: MoveNotes): MoveNotes {
  const { unplayed } = result;
  if (edit.type === 'playAgain') return { ...NO_MOVE_NOTES, unplayed, earlier: before.earlier };
  return {
    ...NO_MOVE_NOTES,
    // Moves that were unplayed before stay on offer, but the run that they corresponded to is gone.
    unplayed: unplayed ?? (before.unplayed && { ...before.unplayed, correspondence: undefined }),
    earlier: edit.type === 'rules' ? earlierRun(result, shown) : null,
  };
}

function earlierRun({ session, played, earlierOutcomes }: ReplayResult, shown: Session): EarlierRun {
  const start = { atUs: null, servers: played[0]?.servers ?? new Map() };
  const rows = [start, ...played].flatMap(({ atUs, servers }, i): EarlierRow[] => {
    const outcome = earlierOutcomes[i];
    // The next move may have waited for an election, which then belongs to this outcome.
    const lengthUs = Math.min(session.atUs(), (played[i]?.atUs ?? Infinity) - 1) - (atUs ?? 0);
    return outcome ? [{ atUs, servers, outcome: { ...outcome, lengthUs } }] : [];
  });
  const scenario = shown.scenario();
  // If both runs end with the same rules, a move had switched one, and the runs differ in their start.
  const endsAlike = String(rulesOf(scenario)) === String(rulesOf(session.scenario()));
  const rules = rulesOf(scenario, endsAlike ? (movesOf(scenario).start.at(-1)?.atUs ?? 0) : Infinity);
  return { rules, untilUs: session.atUs(), rows };
}
