// A tab of the playground's own page, in which a test makes moves and uses the history. It needs fake timers, as `Tab` does.

import { vi } from 'vitest';
import type { AppAction } from '../app/state.ts';
import { plainText, rendered } from '../base/translations/phrase.ts';
import { moveText } from '../diagrams/moves/heading.ts';
import { wholeFlow } from '../diagrams/trace-queries/flow/live.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../run/scenario/fresh-run.ts';
import type { RunEdit } from '../stage/moves/edits.ts';
import { MoveList } from '../stage/moves/list/move-list.ts';
import { momentAfter, momentBefore } from '../stage/moves/moments.ts';
import { nameOfStart } from '../stage/moves/move-name.ts';
import { movesOf } from '../stage/moves/run-moves.ts';
import { actionOf, type MainAction, mainActions } from '../stage/panels/selection-actions.ts';
import { alternativesOf } from '../stage/state/history/alternatives.ts';
import { moveNotesOf } from '../stage/state/state.ts';
import { ViewModelBuilder } from '../stage/state/view-model.ts';
import { ENGINE, given } from './engine.ts';
import { Tab } from './site-tab.ts';

const PAUSE_US = 600_000;

export class HistoryTab extends Tab {
  /** A new cluster on a stage that the visitor has paused, or a link. */
  static async open(fragment = `${ENGINE.linkOf(FRESH_RUN)}/view=stage/at=${FRESH_RUN_US / 1000}ms`) {
    const tab = new HistoryTab();
    await tab.go(`/#${fragment}`);
    return tab;
  }

  get shown() {
    if (this.page === null) throw new Error('The playground is not shown.');
    return this.page;
  }

  get history() {
    return this.shown.state().history;
  }

  get atUs(): number {
    return this.shown.scene().atUs;
  }

  get moves() {
    return movesOf(this.shown.effects.run.scenario).moves;
  }

  async act(action: AppAction): Promise<void> {
    const { dispatch, effects, state } = this.shown;
    dispatch(action);
    const isIdle = async () => {
      await vi.dynamicImportSettled();
      return !effects.run.pending && state().replayProgress === null;
    };
    await vi.waitUntil(isIdle, { interval: 1, timeout: 60_000 });
  }

  /** Makes a move, and watches what follows. */
  async make(action: AppAction): Promise<void> {
    await this.act(action);
    const { fork } = this.shown.effects.run.scenario;
    const endUs = momentAfter(this.moves.length, this.shown.effects.run.scenario);
    await this.act({ type: 'scrubbed', atUs: fork ? endUs : this.atUs + PAUSE_US });
  }

  async press(...names: MainAction[]): Promise<void> {
    for (const name of names) await this.make(actionOf(mainActions(this.shown.frame())[name]));
  }

  async give(...lines: string[]): Promise<void> {
    for (const line of lines) await this.make(given(line));
  }

  edit = (edit: RunEdit) => this.act({ type: 'runEdited', edit });
  undo = () => this.act({ type: 'undoRequested' });
  redo = () => this.act({ type: 'redoRequested' });
  toggle = () => this.act({ type: 'moveByMoveToggled' });
  leaveOut = (number: number) => this.edit({ type: 'leaveOut', atUs: this.moves[number - 1]?.atUs ?? -1 });
  goTo = (number: number) =>
    this.act({ type: 'scrubbed', atUs: momentAfter(number, this.shown.effects.run.scenario) });
  instead = (number: number) =>
    this.act({ type: 'scrubbed', atUs: momentBefore(number, this.shown.effects.run.scenario) });

  /** Clicks the row of a variation. */
  choose(words: string): Promise<void> {
    const row = this.alternatives().find(({ text }) => text.includes(words));
    if (!row) throw new Error(`There is no “${words}” in:\n${this.list().join('\n')}`);
    return this.act({ type: 'branchChosen', id: row.id });
  }

  alternatives() {
    return alternativesOf(this.history.present).map(({ id, below, heading, more }) => {
      const parts = [heading, ...(more ? [more] : [])].map((one) => plainText(rendered([one], {}, true)));
      return { id, below, text: parts.join(' · ') };
    });
  }

  /** The rows of the list of moves, with their outcomes. */
  list(): string[] {
    const { session, state, effects } = this.shown;
    const view = new ViewModelBuilder(session()).build(state(), effects.run.compared);
    const { journal } = wholeFlow(session(), view, this.moves);
    const list = new MoveList(journal, view.scenario, moveNotesOf(state()), {
      start: nameOfStart(view.scenario),
    });
    const alternatives = this.alternatives();
    return list
      .seenUntil(view.reachedUs)
      .flatMap((move) => [
        moveText({}, move),
        ...alternatives.filter(({ below }) => below === move.number).map(({ text }) => text),
      ]);
  }

  /** The list of moves, without the start and the outcomes. */
  headings(): string[] {
    return this.list()
      .slice(1)
      .map((row) => row.replace(/^(\d+\. .*?)\.( .*)?$/, '$1'));
  }
}
