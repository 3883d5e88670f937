// Finds what the legend of a figure's logs has to explain.

import type { SessionView } from '../../../base/engine/engine.ts';
import { hasSteps } from '../../../base/engine/scenario.ts';
import { sample } from '../../../diagrams/logs/legend.ts';
import type { LogLayer } from '../../../diagrams/logs/rows.ts';
import { termClass } from '../../../diagrams/types.ts';
import type { Frame } from '../../../generated/engine.ts';
import type { Scene } from '../../../stage/scene/scene.ts';
import { stageFrame } from '../../../stage/state/frames.ts';
import { stopsOfSteps } from '../../../stage/state/stops/of-steps.ts';
import { hasInputs } from '../state/outline.ts';
import type { PaintRequest } from '../state/painters.ts';

/** The frames at a figure's stops, until they have shown all that a legend can explain; `null` if the figure can rest anywhere. */
export function stopFrames(
  session: SessionView,
  scene: Scene,
  { allStills, range, caseLabels }: PaintRequest,
): readonly Frame[] | null {
  const scenario = session.scenario();
  if (allStills) return allStills;
  if (caseLabels) return null; // their one legend keeps its room, whichever of them is shown
  if (!hasSteps(scenario) || hasInputs(scene) || scene.clip || scenario.protocol !== 'raft') return null;
  const frames: Frame[] = [];
  // Going back after each stop, as `frameAt` does, would replay the same events again and again.
  const playheadUs = session.atUs();
  for (const { atUs } of stopsOfSteps(scenario, range, scene.stops)) {
    session.seek(atUs);
    frames.push(stageFrame(session, null));
    if (latestTerm(frames, true) > 0 && latestTerm(frames, false) > 0) break;
  }
  session.seek(playheadUs);
  return frames;
}

/** The latest term of an entry that is drawn as committed, or as not committed; 0 if there is none. */
export function latestTerm(frames: readonly Frame[], isCommitted: boolean): number {
  let latest = 0;
  for (const { log, committedAtStop, commitIndex } of frames.flatMap(({ servers }) => servers))
    for (const { index, term } of log)
      if (index <= (committedAtStop ?? commitIndex) === isCommitted) latest = Math.max(latest, term);
  return latest;
}

/** The items for entries, in the colours of the frame's own entries. The colour of a later term would match nothing in sight. */
export function entriesLegend(stops: readonly Frame[] | null): Pick<LogLayer, 'legend'> {
  function item(frame: Frame, isCommitted: boolean, texts: string[]) {
    const ofStops = stops && latestTerm(stops, isCommitted);
    const term = latestTerm([frame], isCommitted) || latestTerm([frame], !isCommitted) || (ofStops ?? 0);
    const mark = sample(`${isCommitted ? 'committed' : 'open'} ${termClass(term)}`);
    return ofStops === 0 ? [] : [{ mark, texts }];
  }
  return {
    legend: (frame) =>
      // Where every entry is committed, there is no difference to explain.
      stops && latestTerm(stops, false) === 0
        ? []
        : [
            ...item(frame, true, ['committed']),
            ...item(frame, false, ['not known to be committed', 'unconfirmed']),
          ],
  };
}
