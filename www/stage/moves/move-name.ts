// The one name of a move, in the list of moves, in *Undo* and in a run's title: “Crash the leader, S3”.

import type { SessionView } from '../../base/engine/engine.ts';
import type { Phrase } from '../../base/translations/phrase.ts';
import { arrowAt, arrowCount } from '../../diagrams/message-rows.ts';
import { endsOf } from '../../diagrams/trace-queries/excerpt.ts';
import type { Name } from '../../diagrams/types.ts';
import { KINDS, type LaneSpan, type Scenario } from '../../generated/engine.ts';
import { isServer } from '../../run/explain/format.ts';
import { headingOf, link, withoutRoles } from './list/heading.ts';
import { joined, named, phrase } from './list/phrases.ts';
import { movesOf, type RunMove, startMovesOf } from './run-moves.ts';

/** A heading has at most three lines. */
const MOST_IN_START = 3;

/** The session must be simulated until just before the move. Its playhead stays, and may be anywhere. */
export function nameOfMove(move: RunMove, session: SessionView): Phrase {
  const beforeUs = move.atUs - 1;
  // `positionBefore` would lack the servers that are added after the playhead.
  const { lanes, terms, knownUs } = session.timelineLanes(beforeUs, beforeUs, false);
  const leader = terms.at(-1)?.leader ?? null;
  const spans = new Map<Name, LaneSpan>();
  for (const span of lanes.spans) if (span.fromUs <= beforeUs) spans.set(span.server, span);
  const wall = lanes.walls.find(
    ({ fromUs, toUs }) => fromUs <= beforeUs && toUs >= Math.min(move.atUs, knownUs),
  );

  function withRole(name: Name): Phrase {
    const id = name === 'leader' ? (leader ?? name) : name;
    const span = spans.get(id);
    if (span?.up && span.role === 'leader')
      return phrase(leader && leader !== id ? 'the old leader, #' : 'the leader, #', named(id));
    return span?.up && span.role === 'follower' && leader ? phrase('a follower, #', named(id)) : named(id);
  }
  const message = (id: number): Phrase => messageAt(session, beforeUs, id);
  const regionOf = (servers: readonly Name[]): string | undefined =>
    session
      .scenario()
      .regions.find(({ members }) => String(members.filter(isServer).sort()) === String(servers.toSorted()))
      ?.name;
  return headingOf(move, {
    servers: spans.size,
    leader,
    groups: wall?.groups ?? [],
    withRole,
    message,
    regionOf,
  });
}

/** A move that the visitor has not seen names no roles, which would give the elections away. */
export const nameOfUnseenMove = (move: RunMove, servers: number): Phrase =>
  headingOf(move, withoutRoles(servers, move.groups ?? null));

/** The start names the moves that have become part of it, as when *Move by move* was turned off. */
export function nameOfStart(scenario: Scenario): Phrase {
  const all = startMovesOf(scenario);
  // Every run begins with an election and a write.
  const isSetup = ({ commands }: RunMove): boolean =>
    commands.every(({ type }) => type === 'timeout' || type === 'operation' || type === 'set');
  const first = all.findIndex((move, i) => i >= 2 || !isSetup(move));
  if (first < 0 || !movesOf(scenario).start.some(({ command }) => command.type === 'steer'))
    return phrase('Start');
  const names = all.slice(first).map((move) => nameOfUnseenMove(move, scenario.servers));
  const rest = names.splice(MOST_IN_START).length;
  if (rest > 0) names.push(phrase('# more', rest));
  return phrase('Start, with: #', joined('#; #', names));
}

/** The kind and the link of a message in flight. Its number would mean nothing to a visitor. */
function messageAt(session: SessionView, atUs: number, id: number): Phrase {
  const rows = session.arrows(atUs, atUs + 1);
  for (let row = 0; row < arrowCount(rows); row++) {
    const arrow = arrowAt(rows, row);
    const event = arrow.id === id ? session.events(arrow.seq, 1)[0]?.event : undefined;
    if (event?.type !== 'Sent') continue;
    const [from, to] = endsOf(event.packet);
    return phrase('# #', [KINDS[arrow.kind] ?? '', []], link({ from, to }));
  }
  return phrase('a message');
}
