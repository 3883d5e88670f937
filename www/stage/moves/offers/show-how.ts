import { isRefusal, resolveInSlices, type Session } from '../../../base/engine/engine.ts';
import { type Sliced, simulate } from '../../../base/engine/sliced.ts';
import type { Frame, Scenario, ServerFrame } from '../../../generated/engine.ts';
import type { EntryFate, WriteFate } from '../../../generated/outlook.ts';
import { serverName } from '../../../run/explain/format.ts';
import { operationLabel } from '../../../run/explain/operation.ts';
import { isMajority, leaderOf, majorities, reachedBy } from '../../../run/explain/quorum.ts';
import { stopOf } from '../obstacles.ts';
import { openAfter, type SharedPast } from '../typed/append.ts';
import { type Continued, type Move, serverSet } from '../typed/kinds.ts';
import { blockedLinks, clientsFor, operandsOf } from './offers.ts';

export type WriteEnding = 'lost' | 'survives';

/** The moment after some moves, and the write's fate there. */
interface Replayed extends WriteFate {
  readonly frame: Frame;
  readonly scenario: Scenario;
}

/** Each plan takes two replays, and further plans usually differ only in their server. */
const MOST_PLANS = 3;
const MOST_ENTRIES = 40;
/** Each slice costs a timer, and one is enough for most replays. */
const SLICE_MS = 12;

/** `write` is a position in `Session.writeFates`. `null` if one election is not enough. */
export function* showHow(
  continued: Continued,
  write: number,
  ending: WriteEnding,
  base?: SharedPast,
): Sliced<Move[] | null> {
  const after = (added: readonly Move[]) => replayed(continued, added, write, base);
  const now = yield* after([]);
  if (!now) return null;
  for (const faults of openingFaults(now, ending)) {
    const start = faults.length > 0 ? yield* after(faults) : now;
    if (!start) continue;
    if (hasEnded(start, ending)) return faults;
    const { write: newWrite } = operandsOf(start);
    for (const { winner, steps } of plansToLead(start, ending)) {
      // Without a no-op, a new leader commits nothing until a client writes.
      const finishes: Move[] = [
        ['replicate', winner],
        ['writeTo', clientsFor(start.frame, winner).writer, newWrite, winner],
      ];
      for (const finish of finishes) {
        const added = [...faults, ...steps, finish];
        const end = yield* after(added);
        if (end && hasEnded(end, ending)) return added;
      }
    }
  }
  return null;
}

function hasEnded({ verdict, operation, frame }: Replayed, ending: WriteEnding): boolean {
  if (verdict.reason !== 'RuleOff')
    return ending === 'lost' ? verdict.fate === 'WillBeLost' : verdict.reason === 'Committed';
  // With a rule off, the engine promises nothing. The run can still show a leader that commits its whole log, with the write or without it.
  const leader = leaderOf(frame);
  if (!leader || leader.lastTerm < leader.term || leader.commitIndex < leader.lastIndex) return false;
  const hasIt = leader.log.some(
    (cell) => cell.operation && operationLabel(cell.operation) === operationLabel(operation),
  );
  return ending === 'survives' ? hasIt : !hasIt && leader.log.length === leader.lastIndex;
}

/** `null` if the run would be too long. */
function* replayed(
  continued: Continued,
  moves: readonly Move[],
  write: number,
  base?: SharedPast,
): Sliced<Replayed | null> {
  let session: Session | undefined;
  try {
    const text = continued(moves);
    yield* resolveInSlices(text);
    session = openAfter(text, base);
    const scenario = session.scenario();
    yield 0;
    if (session.lookAhead(scenario.endUs, SLICE_MS) < scenario.endUs)
      yield* simulate(session, scenario.endUs);
    session.seek(scenario.endUs);
    const fate = session.writeFates()[write];
    if (!fate || stopOf(scenario)) return null;
    return { ...fate, scenario, frame: session.frame(1, MOST_ENTRIES) };
  } catch (thrown) {
    if (isRefusal(thrown)) return null;
    throw thrown;
  } finally {
    session?.free();
  }
}

const winnersFor = ({ servers, keepers }: EntryFate, ending: WriteEnding): string[] =>
  (ending === 'lost' ? servers : keepers).map(serverName);

/** What may have to go wrong first, the most natural choice first. */
function openingFaults({ frame, verdict }: Replayed, ending: WriteEnding): Move[][] {
  const winners = winnersFor(verdict, ending);
  const leader = leaderOf(frame);
  const choices: Move[][] = [[]];
  if (leader && !winners.includes(leader.id)) {
    // Servers that hear the leader have no reason for an election.
    const isHeard = !leader.paused && winners.every((id) => reachedBy(frame, leader.id).includes(id));
    choices.splice(isHeard ? 0 : 1, 0, [['crash', leader.id]]);
  }
  const outage = frame.servers.filter(({ unsynced }) => unsynced > 0).map(({ id }): Move => ['powerOff', id]);
  if (ending === 'lost' && verdict.reason === 'NotSynced')
    return choices.map((crash) => [...outage, ...crash]);
  return outage.length > 0 ? [...choices, outage] : choices;
}

interface PlanToLead {
  readonly winner: string;
  readonly steps: readonly Move[];
}

/** Ways to give a suitable server the leadership and a majority, the shortest first. */
function plansToLead(start: Replayed, ending: WriteEnding): PlanToLead[] {
  const { frame, verdict } = start;
  const leader = leaderOf(frame);
  const plans: PlanToLead[] = [];
  for (const server of frame.servers) {
    const { id: winner, lastTerm, lastIndex } = server;
    if (!winnersFor(verdict, ending).includes(winner)) continue;
    if (server === leader && frame.servers.every(({ term }) => term <= server.term))
      plans.push({ winner, steps: repairs(start, server, frame.servers) });
    const voters = frame.servers.filter(
      (other) => other.lastTerm < lastTerm || (other.lastTerm === lastTerm && other.lastIndex <= lastIndex),
    );
    const steps = repairs(start, server, voters);
    // `elect` silences a leader that the candidate would hear, and the move must say so.
    const silences =
      leader && leader !== server && !leader.paused && reachedBy(frame, leader.id).includes(winner);
    steps.push(silences ? ['forceElection', winner, leader.id] : ['elect', winner]);
    plans.push({ winner, steps });
  }
  return plans.sort((a, b) => a.steps.length - b.steps.length).slice(0, MOST_PLANS);
}

/** Restarts and reconnects just enough of these supporters for a majority. */
function repairs(start: Replayed, winner: ServerFrame, supporters: readonly ServerFrame[]): Move[] {
  const { configuration } = start.frame;
  const cost = (server: ServerFrame) => repairsFor(start, winner.id, [server]).length;
  const others = supporters.filter((other) => other !== winner && configuration.voters.includes(other.id));
  const chosen = [winner];
  for (const server of others.sort((a, b) => cost(a) - cost(b))) {
    const ids = chosen.map(({ id }) => id);
    if (!isMajority(majorities(configuration, ids))) chosen.push(server);
  }
  return repairsFor(start, winner.id, chosen);
}

function repairsFor({ frame, scenario }: Replayed, winner: string, servers: readonly ServerFrame[]): Move[] {
  const moves: Move[] = [];
  const down = servers.filter(({ up }) => !up).map(({ id }) => id);
  if (down.length > 0) moves.push(['restartAll', serverSet(down)]);
  const otherSides = frame.groups?.filter((group) => !group.includes(winner)).flat() ?? [];
  const heals = servers.some(({ id }) => otherSides.includes(id));
  if (heals) moves.push(['heal']);
  for (const { id, paused } of servers) {
    const isBetween = ({ from, to }: { from: string; to: string }) =>
      (from === winner && to === id) || (from === id && to === winner);
    if (paused) moves.push(['resume', id]);
    if (!heals && frame.cuts.some(isBetween)) moves.push(['mend', winner, id]);
    for (const { from, to } of blockedLinks(scenario).filter(isBetween)) moves.push(['release', from, to]);
  }
  return moves;
}
