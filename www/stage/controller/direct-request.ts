// Carries out a write or read that the user has clicked in free play.

import { stateWithMessages } from '../../base/engine/cluster-state.ts';
import type { Session } from '../../base/engine/engine.ts';
import { settingValue } from '../../base/engine/settings.ts';
import type { Command, Frame } from '../../generated/engine.ts';
import { leadersOf, reachedBy } from '../../run/explain/quorum.ts';
import { serverFor, writeSettings } from '../../run/scenario/direct-write.ts';
import { regionOf } from '../../run/scenario/regions.ts';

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
  const frame = stateWithMessages(session);
  const all = writes ? writeSettings(frame, session.scenario()) : [];
  // While a request travels, a leader would sync and send out the write before it. A user who has paused does not expect that.
  const isInstant =
    writes &&
    isPaused &&
    (hasUnsentEntry(frame) || commands.filter(({ type }) => type === 'operation').length > 1);
  for (const one of commands) {
    if (one.type !== 'operation') {
      all.push(one);
      continue;
    }
    const via = one.via ?? serverFor(one.client, frame);
    if (isInstant && via && canSendNow(one.client, via, frame))
      all.push({ type: 'plan', handling: 'deliver', kind: 'Request', from: one.client, to: via });
    all.push({ ...one, via });
  }
  give(all);
  if (writes && isPaused) awaitRequests(session, 'leader');
}

const hasUnsentEntry = (frame: Frame): boolean =>
  settingValue(frame.settings, 'storage') === 'write-first' &&
  leadersOf(frame).some(({ lastIndex, syncedIndex }) => lastIndex > syncedIndex);

/** Otherwise `deliver` would cross a cut or the distance to another region, release a held request, or apply to a later one. */
function canSendNow(client: string, server: string, frame: Frame): boolean {
  if (regionOf(client, frame) !== regionOf(server, frame)) return false;
  const isBusy = frame.clients.some(({ id, current }) => id === client && current !== null);
  if (isBusy && settingValue(frame.settings, 'client-window') === 1) return false;
  if (frame.messages.some(({ from, heldUs }) => from === client && heldUs !== null)) return false;
  return reachedBy(frame, client).includes(server);
}

/** Advances the run until the clients' requests to running servers of this role have arrived. */
function awaitRequests(session: Session, role: 'leader' | 'any'): void {
  const { messages, servers } = stateWithMessages(session);
  const receivers = servers.filter((one) => one.up && !one.paused && (role === 'any' || one.role === role));
  let lastUs = 0;
  for (const { kind, to, heldUs, arrivesUs } of messages)
    if (kind === 'Request' && heldUs === null && receivers.some(({ id }) => id === to))
      lastUs = Math.max(lastUs, arrivesUs);
  if (lastUs > session.atUs()) session.seek(lastUs);
}
