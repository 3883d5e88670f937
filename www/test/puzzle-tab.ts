// A tab with a puzzle on its stage, for unit tests of what is stored. It is not drawn, and dispatches the actions of the puzzle's buttons.

import { vi } from 'vitest';
import type { AppAction } from '../app/state.ts';
import { movesOf } from '../features/puzzles/offers.ts';
import { type Standing, standingOf } from '../features/puzzles/standing.ts';
import type { Move } from '../stage/moves/typed/kinds.ts';
import { keptOthers } from '../stage/state/history/history.ts';
import { scenarioOf } from '../stage/state/history/scenarios.ts';
import { unrenderedPage } from './unrendered-page.ts';

export async function puzzleTab(link: string, isEmbedded = false) {
  const page = unrenderedPage();
  page.store.apply({ type: 'hostChanged', host: { prefersStill: true, isEmbedded } });
  const { run, opener } = page.effects;

  async function settle(): Promise<void> {
    do await vi.dynamicImportSettled();
    while (run.pending || opener.isBusy || page.state().replayProgress !== null);
  }

  async function act(action: AppAction): Promise<void> {
    page.dispatch(action);
    await settle();
  }

  const standing = () => standingOf(page.state(), { text: run.text, scenario: run.scenario }) as Standing;
  const movesIn = (text: string) => standing().judge.progress({ text, scenario: scenarioOf(text) }).moves;
  const offered = (): Move[] => standing().next.offers.flatMap(({ pick }) => movesOf(pick));

  await page.open(link);
  await settle();
  return {
    ...page,
    act,
    standing,
    offered,
    move: (move: Move) => act({ type: 'movesMade', moves: [move] }),
    /** The moves of each variation, as one line. The current variation comes first. */
    attempts(): string[] {
      const { present } = page.state().history;
      return [present.current, ...keptOthers(present)].map(({ text }) => lineOfMoves(movesIn(text)));
    },
  };
}

export type PuzzleTab = Awaited<ReturnType<typeof puzzleTab>>;

export const lineOfMoves = (moves: readonly Move[]): string =>
  moves.map((move) => `${move.join(' ')};`).join('');
