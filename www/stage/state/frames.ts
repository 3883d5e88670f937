// The frames that a figure draws besides that of the playhead.

import type { SessionView } from '../../base/engine/engine.ts';
import { type Sliced, seekInSlices } from '../../base/engine/sliced.ts';
import { STAGE_COLUMNS } from '../../diagrams/logs/layout.ts';
import type { Frame } from '../../generated/engine.ts';

/** The frame at a session's playhead, with as much of the logs as the stage has. */
export const stageFrame = (session: SessionView, logFrom: number | null): Frame =>
  session.frame(logFrom ?? 0, STAGE_COLUMNS + 3);

/** Leaves the playhead where it is. */
export function* frameAt(session: SessionView, atUs: number, logFrom: number | null): Sliced<Frame> {
  const playheadUs = session.atUs();
  yield* seekInSlices(session, atUs);
  const frame = stageFrame(session, logFrom);
  session.seek(playheadUs);
  return frame;
}
