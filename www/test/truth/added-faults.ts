// Finds in a trace the faults that a reader's move has added, and that its label does not imply.

import type { Session } from '../../base/engine/engine.ts';
import { settingValue } from '../../base/engine/settings.ts';
import type { Event, Frame, Packet, TraceEvent } from '../../generated/engine.ts';
import { serverName } from '../../run/explain/format.ts';
import { isMajority, leaderOf, majorities } from '../../run/explain/quorum.ts';
import type { Move, MoveKind } from '../../stage/moves/typed/kinds.ts';

/** The events of faults, and the suggested move whose label names each. */
const NAMED_BY: Partial<Record<Event['type'], MoveKind | null>> = {
  Crashed: 'crash',
  PoweredOff: 'powerOff',
  Partitioned: 'isolate',
  Paused: null,
  Frozen: null,
  Wiped: null,
  LinkCut: null,
  DiskStalled: null,
  SettingChanged: null,
};

/** `session` has played the move, which began at `before`. */
export function addedFaults(session: Session, before: Frame, move: Move): string[] {
  const all = session.events(0, session.eventCount());
  const own = all.filter(({ atUs }) => atUs >= before.atUs);
  const [kind, subject] = move;
  const faults: string[] = [];
  // A removal that was ordered earlier ends by stopping its server.
  const retired = session.frame(0, 0).servers.flatMap(({ id, removed }) => (removed ? id : []));
  for (const { event, seq, cause } of own) {
    if (event.type === 'Crashed' && retired.includes(serverName(event.server))) continue;
    if (event.type in NAMED_BY) {
      const hitsAnother = 'server' in event && serverName(event.server) !== subject;
      if (NAMED_BY[event.type] !== kind || hitsAnother) faults.push(event.type);
    }
    // The other reasons are faults of the network or the receiver, whose events are checked above.
    if (event.type !== 'Lost' || event.because !== 'dropped') continue;
    const sent = all[cause ?? -1]?.event;
    if (sent?.type === 'Duplicated') continue; // its original is checked
    if (sent?.type !== 'Sent') throw new Error(`Event ${seq} loses a message that was not sent.`);
    const [from, to] = endsOf(sent.packet);
    const senderStops =
      ((kind === 'crash' || kind === 'powerOff') && from === subject) || retired.includes(from);
    const reachesOnlySome = kind === 'append' || kind === 'writeReachingOne';
    if (reachesOnlySome && from === move[3] && to !== move[4]) continue;
    const [facts] = session.messages(seq, 1);
    if (senderStops || facts?.isHeartbeat || !arrives(before, from, to)) continue;
    if (!facts?.stepLoss && hasPlan(session, before, from, to)) continue;
    faults.push(`a message from ${from} to ${to} is lost`);
  }
  return [...new Set([...faults, ...effectsOfSilence(own, before, move)])];
}

function endsOf(packet: Packet): [from: string, to: string] {
  if ('message' in packet) return [serverName(packet.message.from), serverName(packet.message.to)];
  if (packet.type === 'Forwarded') return [serverName(packet.from), serverName(packet.to)];
  if (packet.type === 'Response') return [serverName(packet.from), `C${packet.to}`];
  return [`C${packet.from}`, serverName(packet.to)];
}

/** Whether no earlier fault is in a message's way. */
function arrives({ servers, groups, cuts }: Frame, from: string, to: string): boolean {
  if (servers.some(({ id, up, paused }) => id === to && (!up || paused))) return false;
  if (cuts.some((cut) => cut.from === from && cut.to === to)) return false;
  const [here, there] = [from, to].map((id) => groups?.find((group) => group.includes(id)));
  return !here || !there || here === there;
}

/** Whether the story has a `drop` for this link. */
function hasPlan(session: Session, before: Frame, from: string, to: string): boolean {
  for (const { atUs, command } of session.scenario().script) {
    if (atUs >= before.atUs || (command.type !== 'plan' && command.type !== 'planAll')) continue;
    if (command.handling === 'drop' && command.from === from && command.to === to) return true;
  }
  return false;
}

/**
 * Every step holds the election timers, and skips the heartbeats that it does not need: the leader's timer fires, and nothing is sent.
 * That becomes a fault when a server acts on the silence.
 */
function effectsOfSilence(events: readonly TraceEvent[], before: Frame, [kind, subject]: Move): string[] {
  const leader = leaderOf(before);
  if (!leader || leader.paused || kind === 'run') return [];
  const followers = leader.progress
    .map(({ server }) => server)
    .filter((id) => id !== leader.id && arrives(before, leader.id, id))
    .filter((id) => !before.servers.some((one) => one.id === id && one.term > leader.term))
    .filter((id) => kind !== 'timeout' || id !== subject);
  const hasQuorum = isMajority(majorities(leader.configuration, [leader.id, ...followers]));
  const heartbeatsProtect =
    settingValue(before.settings, 'pre-vote') === 'on' ||
    settingValue(before.settings, 'stickiness') === 'on';
  const effects: string[] = [];
  let skipped = new Set<string>();
  for (const { event } of events) {
    if (event.type === 'TimerFired') {
      const id = serverName(event.server);
      if (event.timer === 'heartbeat' && id === leader.id) skipped = new Set(followers);
      if (event.timer === 'election' && followers.includes(id))
        effects.push(`${id} times out although ${leader.id} reaches it`);
    } else if (event.type === 'Sent' && event.packet.type === 'Raft') {
      const [from, to] = endsOf(event.packet);
      const { body } = event.packet.message;
      if (from === leader.id && body.type === 'AppendEntries') skipped.delete(to);
      if (heartbeatsProtect && skipped.has(from) && 'granted' in body && body.granted)
        effects.push(`${from} misses heartbeats, and votes for ${to}`);
    } else if (event.type === 'Noted' && event.note.type === 'QuorumLost') {
      if (serverName(event.server) === leader.id && skipped.size > 0 && hasQuorum)
        effects.push(`${leader.id} skips heartbeats, and steps down`);
    }
  }
  return effects;
}
