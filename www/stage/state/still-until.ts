// Decides how long a render of the playing stage stays valid if no event happens. Until then only its moving parts change
// (diagrams/motion.ts). Whatever else depends on the time must be listed here; motion.long.test.ts compares the result with a full render.

import { settingValue } from '../../base/engine/settings.ts';
import { hasWindow, type Picture } from '../../diagrams/show.ts';
import type { Frame, Scenario, ServerFrame } from '../../generated/engine.ts';
import { driftOf } from '../../run/explain/server-health.ts';
import type { NarrationView } from './narration.ts';
import { slots } from './slots.ts';
import { type State, stagePanelOf } from './state.ts';

/** The first time that needs a full render. */
export function stillUntilUs(
  state: State,
  frame: Frame,
  narration: NarrationView | null,
  { script }: Scenario,
): number {
  const { scene } = state;
  const step = narration?.steps[narration.at];
  const mayShowLeases =
    mayShow((word) => word === 'leases', state) ||
    frame.violations.length > 0 ||
    step?.claims.some(({ type }) => type === 'lease');
  const showsTime =
    scene.selection !== null ||
    scene.overlay !== null ||
    Boolean(slots.authored?.(state)?.plan.headings.length) || // cases have events of their own
    stagePanelOf(state) !== null ||
    mayShow(hasWindow, state) ||
    (mayShowLeases && frame.servers.some(({ leaseLeft }) => leaseLeft)) ||
    frame.servers.some((server) => hasTimedLabel(server, frame));
  // At time 0, *Back* is disabled.
  if (showsTime || frame.atUs === 0 || narration?.isReading) return frame.atUs;
  const changes = [
    step?.untilUs,
    narration?.steps[narration.at + 1]?.atUs,
    step?.expiresUs,
    narration?.restUs,
    frame.scenarioEndUs,
    slots.guide?.atUs(state),
    script.find(({ atUs, command }) => command.type === 'note' && atUs > frame.atUs)?.atUs,
  ];
  let untilUs = Infinity;
  for (const atUs of changes) if (atUs && atUs > frame.atUs) untilUs = Math.min(untilUs, atUs);
  return untilUs;
}

/** A clock drifts, or a wait for the coordinator or the disk gets longer. */
const hasTimedLabel = (server: ServerFrame, frame: Frame): boolean =>
  driftOf(server, frame) !== 0 ||
  (server.twoPhase?.prepared.length ?? 0) > 0 ||
  (server.unsynced > 0 && settingValue(frame.settings, 'storage') === 'blocking');

/** Whether the scene, or what leads the reader through it, has such a picture or layer. */
export const mayShow = (matches: (word: Picture) => boolean, state: State): boolean =>
  (state.scene.pictures ?? slots.guide?.possiblePictures(state) ?? []).some(matches);
