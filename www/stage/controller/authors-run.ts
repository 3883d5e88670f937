// *Start over* on an embedded stage. There, the run that the post describes is the start, with all of its author's moves.

import {
  type Change,
  newVariation,
  nextId,
  type RunHistory,
  switchedTo,
  type Version,
  variationsOf,
  withChange,
} from '../state/history/history.ts';
import type { Run } from './run.ts';
import type { Store } from './store.ts';

const STARTING_OVER: Change = { kind: 'edit', label: 'starting over' };

/** The variations with which the scenario was opened. */
function openedVersion({ present, undo }: RunHistory): Version {
  const text = present.origin.written.canonicalAtOpening;
  const versions = [...undo.map(({ version }) => version), present];
  const otherScenario = versions.findLastIndex(({ origin }) => origin.written.canonicalAtOpening !== text);
  const first = versions[otherScenario + 1] ?? present;
  const opened = variationsOf(first).find((one) => one.text === text);
  if (opened) return switchedTo(first, opened);
  // *Undo* no longer reaches back that far.
  return { ...first, current: newVariation(nextId(present), text), others: [] };
}

/** Shows the run as it was opened, at the moment at which it was opened. *Undo* brings back the reader's changes. */
export function returnToAuthorsRun(store: Store, run: Run): void {
  const { history } = run.recorder;
  const { present } = history;
  const opened = { ...openedVersion(history), atUs: store.state.startUs };
  const isChanged =
    opened.current.text !== present.current.text || opened.others.length !== present.others.length;
  store.apply({ type: 'paused' });
  if (isChanged) run.showHistory(withChange(history, STARTING_OVER, opened));
  else void run.goTo(opened.atUs, { isPastEnd: true });
}
