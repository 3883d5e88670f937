// Checks a suggested move against its label. The evidence is the trace and the frames, never the result that its step reports.

import type { Session } from '../../base/engine/engine.ts';
import { settingValue } from '../../base/engine/settings.ts';
import type { Event, Frame, ServerFrame } from '../../generated/engine.ts';
import { clientName, serverName } from '../../run/explain/format.ts';
import { operationLabel } from '../../run/explain/operation.ts';
import type { Move, MoveKind } from '../../stage/moves/typed/kinds.ts';
import { frameOf } from '../live-runs.ts';
import { addedFaults } from './added-faults.ts';

interface Evidence {
  readonly before: Frame;
  readonly after: Frame;
  readonly events: readonly Event[];
}

type LabelCheck = (evidence: Evidence, ...values: string[]) => boolean;

const serverOf = ({ servers }: Frame, id: string) => servers.find((one) => one.id === id) as ServerFrame;

const holders = ({ servers }: Frame, write: string): string[] =>
  servers
    .filter(({ log }) =>
      log.some(({ operation }) => operation?.type === 'Put' && operationLabel(operation) === write),
    )
    .map(({ id }) => id);

const happens =
  (type: Event['type']): LabelCheck =>
  ({ events }, id) =>
    events.some((event) => event.type === type && 'server' in event && serverName(event.server) === id);

const timedOut = ({ events }: Evidence): string[] =>
  events.flatMap((event) =>
    event.type === 'TimerFired' && event.timer === 'election' ? serverName(event.server) : [],
  );

const campaigns: LabelCheck = (evidence, id) =>
  timedOut(evidence).includes(id) &&
  evidence.events.some((event) => event.type === 'Noted' && serverName(event.server) === id);

const sends: LabelCheck = ({ events }, client, via) =>
  events.some((event) => {
    if (event.type !== 'Sent' || (event.packet.type !== 'Request' && event.packet.type !== 'Query'))
      return false;
    return clientName(event.packet.from) === client && (!via || serverName(event.packet.to) === via);
  });

const reads: LabelCheck = (evidence, client, key, via = '') =>
  sends(evidence, client, via) &&
  evidence.events.some(
    (event) => event.type === 'Invoked' && event.operation.key === key && !('value' in event.operation),
  );

const writes: LabelCheck = (evidence, client, write) =>
  holders(evidence.before, write).length === 0 &&
  sends(evidence, client) &&
  evidence.events.some((event) => event.type === 'Invoked' && operationLabel(event.operation) === write);

const reachesOnly: LabelCheck = (evidence, client, write, ...ids) =>
  writes(evidence, client, write) && String(holders(evidence.after, write).sort()) === String(ids.sort());

const logReaches: LabelCheck = ({ before, after }, from, to) => {
  const [leader, follower] = [serverOf(before, from), serverOf(after, to)];
  return follower.lastIndex >= leader.lastIndex && follower.lastTerm === leader.lastTerm;
};

const arrives = ({ events }: Evidence, id: number): boolean =>
  events.some((event) => event.type === 'Delivered' && event.message === id);

const CHECKS: Partial<Record<MoveKind, LabelCheck>> = {
  run: ({ before, after, events }) =>
    events.some((event) => event.type === 'Steered' && !event.on) &&
    after.atUs - before.atUs > settingValue(before.settings, 'election-timeout').maxUs,
  crash: happens('Crashed'),
  powerOff: happens('PoweredOff'),
  restart: happens('Restarted'),
  resume: happens('Resumed'),
  isolate: ({ after }, id) => after.groups?.some((group) => String(group) === id) ?? false,
  heal: ({ after }) => after.groups === null && after.cuts.length === 0,
  continue: (evidence) =>
    evidence.events.some(({ type }) => type === 'Delivered') &&
    evidence.before.messages.every(
      ({ id, to, heldUs, isHeartbeat }) =>
        isHeartbeat ||
        heldUs !== null ||
        serverOf(evidence.after, to)?.paused ||
        !evidence.after.messages.some((one) => one.id === id),
    ),
  deliver: (evidence, from, to) =>
    evidence.before.messages.some(
      (one) => one.from === from && one.to === to && one.heldUs !== null && arrives(evidence, one.id),
    ),
  elect: campaigns,
  timeout: (evidence, id) => timedOut(evidence).includes(id),
  replicate: (evidence, id) =>
    evidence.after.servers.some((other) => other.id !== id && logReaches(evidence, id, other.id)),
  replicateTo: (evidence, id, set) => set.split('.').every((to) => logReaches(evidence, id, to)),
  sendLog: logReaches,
  sendEntry: ({ after }, write, to) => holders(after, write).includes(to),
  write: writes,
  otherWrite: writes,
  append: reachesOnly,
  writeReachingOne: reachesOnly,
  retry: sends,
  read: reads,
  readFrom: reads,
  stale: reads,
};

/** How the run since `before` differs from this move's label. `session` is at its end. */
export function brokenPromises(session: Session, before: Frame, move: Move): string[] {
  const [kind, ...values] = move;
  const first = before.seq - 1; // the move takes the place of the event `Ended`
  const events = session.events(first, session.eventCount() - first).map(({ event }) => event);
  const evidence = { before, after: frameOf(session), events };
  const found = CHECKS[kind]?.(evidence, ...values) ? [] : ['it does not happen'];
  if (kind === 'run') return found;
  const candidate = kind === 'elect' || kind === 'timeout' ? values[0] : undefined;
  for (const id of timedOut(evidence)) if (id !== candidate) found.push(`${id} times out`);
  return [...found, ...addedFaults(session, before, move)];
}
