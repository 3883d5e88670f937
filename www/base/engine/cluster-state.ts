// Frames without their logs, for code that does not draw any. Logs and messages are most of a frame's data.

import type { Frame } from '../../generated/engine.ts';
import type { SessionView } from './engine.ts';

/** The state at the playhead, without log entries and without the messages in flight. */
export const clusterState = (session: Pick<SessionView, 'frame'>): Frame => session.frame(1, 0, true);

/** The same with those messages. */
export const stateWithMessages = (session: Pick<SessionView, 'frame'>): Frame => session.frame(1, 0);
