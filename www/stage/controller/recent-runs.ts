// The visitor's other runs in this tab, which *Scenarios* lists. They are read from the stored histories.

import { isRefusal } from '../../base/engine/engine.ts';
import { prepareInSlices } from '../../base/engine/prepare.ts';
import type { View } from '../scene/scene.ts';
import type { SceneLink } from '../scene/url.ts';
import { type RunHistory, variationsOf } from '../state/history/history.ts';
import { scenarioOf } from '../state/history/scenarios.ts';
import type { RecentRun } from '../state/state.ts';
import { storedRuns } from './stored-history.ts';

/** Equal for histories with the same work. *Undo* can return to an earlier run, which is then stored under two numbers. */
const workIn = ({ present, redo }: RunHistory): string =>
  JSON.stringify([
    variationsOf(present).map(({ text, name }) => [text, name]),
    redo.findLast(({ change }) => change.kind !== 'scenario')?.version.current.text,
  ]);

/** The latest comes first. The run that is shown, with this number and history, is not among them. */
export async function recentRuns(shownRun: number, shown: RunHistory): Promise<RecentRun[]> {
  const seen = new Set([workIn(shown)]);
  const runs: RecentRun[] = [];
  for (const { run, history } of storedRuns()) {
    if (run === shownRun || seen.has(workIn(history))) continue;
    seen.add(workIn(history));
    const { current, origin } = history.present;
    const texts = [current.text, origin.written.canonicalAtOpening] as const;
    try {
      for (const text of texts) await prepareInSlices(text);
      runs.push({ run, history, scenario: scenarioOf(texts[0]), opened: scenarioOf(texts[1]) });
    } catch (thrown) {
      // Another release has stored it, or its program cannot be loaded offline.
      if (!isRefusal(thrown) && !(thrown instanceof TypeError)) throw thrown;
    }
  }
  return runs;
}

/** The link to a run, paused where the visitor left it. Its history has the rest. */
export function linkOfHistory({ present: { current, atUs } }: RunHistory, view: View): SceneLink {
  return {
    run: { text: current.text },
    scene: { ...current.question, view, atUs, playing: false, history: { isPastEnd: true } },
  };
}
