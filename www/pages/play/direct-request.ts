// Carries out a write or read that the user has clicked in free play.

import type { Session } from '../../engine/engine.ts';
import type { Command } from '../../generated/engine.ts';
import { serverFor, writeSettings } from '../../scenario/direct-write.ts';

/** Gives the commands through `give`. With `isPaused`, the run advances until the leaders have a write in their logs. */
export function requestDirectly(
  session: Session,
  commands: readonly Command[],
  isPaused: boolean,
  give: (commands: readonly Command[]) => void,
): void {
  const writes = commands.some((one) => one.type === 'operation' && one.operation.type === 'Put');
  // Latency varies, so a write could overtake one that is still on its way. Without a leader, writes would also pile up on the wire.
  if (writes) awaitRequests(session, 'any');
  const frame = session.frame(1, 0, true);
  give([
    ...(writes ? writeSettings(frame, session.scenario()) : []),
    ...commands.map((one) =>
      one.type === 'operation' ? { ...one, via: one.via ?? serverFor(one.client, frame) } : one,
    ),
  ]);
  if (writes && isPaused) awaitRequests(session, 'leader');
}

/** Advances the run until the clients' requests to running servers of this role have arrived. */
function awaitRequests(session: Session, role: 'leader' | 'any'): void {
  const { messages, servers } = session.frame(1, 0);
  const receivers = servers.filter((one) => one.up && !one.paused && (role === 'any' || one.role === role));
  let lastUs = 0;
  for (const { kind, to, heldUs, arrivesUs } of messages)
    if (kind === 'Request' && heldUs === null && receivers.some(({ id }) => id === to))
      lastUs = Math.max(lastUs, arrivesUs);
  if (lastUs > session.atUs()) session.seek(lastUs);
}
