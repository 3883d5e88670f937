// Carries out a write or read that the user has clicked in free play.

import type { Session } from '../../engine/engine.ts';
import type { Command, MessageFrame } from '../../generated/engine.ts';
import { serverFor, writeSettings } from '../../scenario/direct-write.ts';

/** Gives the commands through `give`. With `isPaused`, the run advances until the leaders have a write in their logs. */
export function requestDirectly(
  session: Session,
  commands: readonly Command[],
  isPaused: boolean,
  give: (commands: readonly Command[]) => void,
): void {
  const writes = commands.some((one) => one.type === 'operation' && one.operation.type === 'Put');
  // Latency varies, so a write could overtake one that is still on its way.
  if (writes) awaitArrival(session, requestsToLeaders(session));
  const frame = session.frame(1, 0, true);
  give([
    ...(writes ? writeSettings(frame, session.scenario()) : []),
    ...commands.map((one) =>
      one.type === 'operation' ? { ...one, via: one.via ?? serverFor(one.client, frame) } : one,
    ),
  ]);
  if (writes && isPaused) awaitArrival(session, requestsToLeaders(session));
}

function requestsToLeaders(session: Session): MessageFrame[] {
  const { messages, servers } = session.frame(1, 0);
  const leads = (name: string) =>
    servers.some(({ id, up, paused, role }) => id === name && up && !paused && role === 'leader');
  return messages.filter(({ kind, to, heldUs }) => kind === 'Request' && heldUs === null && leads(to));
}

function awaitArrival(session: Session, requests: readonly MessageFrame[]): void {
  const lastUs = Math.max(...requests.map(({ arrivesUs }) => arrivesUs));
  if (lastUs > session.atUs()) session.seek(lastUs);
}
