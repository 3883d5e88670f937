// The lanes and arrows of a recording, in the form that the space-time diagram and the timeline draw.

import { GUESSED_FATE, HEARTBEAT, HELD_FATE, REFUSED } from '../../diagrams/message-rows.ts';
import type { Name, Ui } from '../../diagrams/types.ts';
import {
  KINDS,
  type LaneMark,
  type LaneSpan,
  type Lanes,
  type TermSpan,
  type TimelineLanes,
} from '../../generated/engine.ts';
import type { FateKind, RecordedMessage } from '../../generated/recording.ts';
import { PLAIN_KIND } from './frames.ts';
import type { Replay } from './replay.ts';
import { conditionOf, faultMarks, wallsOf } from './world.ts';

const [IN_FLIGHT, DELIVERED, LOST, LOST_ON_ARRIVAL] = [0, 1, 2, 3];
const FATES: Readonly<Record<FateKind, number>> = {
  underway: IN_FLIGHT,
  held: HELD_FATE,
  lost: LOST,
  cut: LOST,
  receiverDown: LOST_ON_ARRIVAL,
  unread: LOST_ON_ARRIVAL,
};
/** A window shows at most so many spans of a server, marks, and commits. */
const MOST = 400;

export class RunLanes {
  /** The whole run, for the timeline. */
  readonly outline: TimelineLanes;
  readonly faultsUs: readonly number[];
  readonly #replay: Replay;
  readonly #spans: readonly LaneSpan[][];
  readonly #marks: LaneMark[] = [];
  readonly #commits: [lane: number, atUs: number][] = [];
  /** How long a message usually takes. `undefined` if no line shows an arrival and no world knows the rest; then there are no arrows. */
  readonly #usualUs: number | undefined;
  #last: { readonly window: Ui['window']; readonly lanes: Lanes; readonly arrows: Float64Array } | null =
    null;

  constructor(replay: Replay) {
    this.#replay = replay;
    this.#spans = replay.names.map((name) => spansOf(replay, name));
    for (const at of replay.changes) this.#mark(at);
    const flights = replay.run.messages.flatMap(({ sent, received }) =>
      received === null ? [] : replay.timeOf(received) - replay.timeOf(sent),
    );
    this.#usualUs = Float64Array.from(flights).sort()[flights.length >> 1] ?? (replay.run.simulation && 0);
    const knownUs = replay.endUs;
    const lanes = this.#lanes({ fromUs: 0, toUs: knownUs });
    const terms = termsOf(lanes.spans, knownUs);
    this.outline = {
      lanes,
      terms,
      knownUs,
      outages: [],
      isolations: [],
      timers: [],
      leases: [],
      lostWrites: [],
    };
    const restarts = this.#marks.filter(({ kind }) => kind === 'restarted');
    this.faultsUs = thinned([...replay.faults, ...restarts]).map(({ atUs }) => atUs);
  }

  /** What a window shows. The same window gives the same objects, which the diagram then does not draw again. */
  within(window: Ui['window']): { readonly lanes: Lanes; readonly arrows: Float64Array } {
    if (this.#last?.window !== window)
      this.#last = { window, lanes: this.#lanes(window), arrows: this.#arrows(window) };
    return this.#last;
  }

  #mark(at: number): void {
    const replay = this.#replay;
    const { server, atUs, restarts } = replay.step(at);
    const [before, after] = [replay.stateOf(server, at - 1), replay.stateOf(server, at)];
    const mark = (kind: LaneMark['kind'], text: string) =>
      this.#marks.push({ atUs, seq: at, server, kind, text });
    const removes =
      replay.showsLogs(at) && replay.commonLength(before, after) < replay.lastEntry(before).index;
    // In a simulated run, the restart is among the faults.
    if (restarts && replay.run.simulation) return;
    if (restarts) mark('restarted', 'restart');
    else if (replay.elects(at)) mark('elected', `leader, term ${after.term}`);
    else if (after.role === 'candidate' && after.term !== before.term) mark('timeout', 'candidate');
    else if (removes) mark('truncated', 'removes entries');
    else if (before.role === 'leader' && after.role !== 'leader') mark('steppedDown', 'steps down');
    if (after.commit > before.commit) this.#commits.push([replay.names.indexOf(server), atUs]);
  }

  #lanes({ fromUs, toUs }: Ui['window']): Lanes {
    const replay = this.#replay;
    const isShown = (atUs: number) => atUs >= fromUs && atUs <= toUs;
    const spans = this.#spans.flatMap((all) =>
      thinned(all.filter((span) => span.toUs >= fromUs && span.fromUs <= toUs)).map((span, i, kept) => ({
        ...span,
        toUs: kept[i + 1]?.fromUs ?? span.toUs,
      })),
    );
    const violations = replay.run.findings.map(
      ({ step, property }): LaneMark => ({
        atUs: replay.timeOf(step),
        seq: step,
        server: null,
        kind: 'violation',
        text: property,
      }),
    );
    const marks = [this.#marks, faultMarks(replay)].flatMap((all) =>
      thinned(all.filter(({ atUs }) => isShown(atUs))),
    );
    return {
      spans,
      marks: [...marks, ...violations].sort((a, b) => a.atUs - b.atUs),
      commits: thinned(this.#commits.filter(([, atUs]) => isShown(atUs))),
      ops: [],
      walls: wallsOf(replay),
      writes: [],
      thinned: false,
    };
  }

  #arrows({ fromUs, toUs }: Ui['window']): Float64Array {
    const [replay, usualUs] = [this.#replay, this.#usualUs];
    if (usualUs === undefined) return new Float64Array();
    const lane = (name: Name) => replay.names.indexOf(name);
    const rows: number[] = [];
    replay.run.messages.forEach((message, id) => {
      const { from, to, kind = PLAIN_KIND, success, term, entries, sent } = message;
      const [sentUs, [endUs, fate]] = [replay.timeOf(sent), endOf(replay, message, usualUs)];
      if (sentUs > toUs || endUs < fromUs || lane(to) < 0) return;
      // A trace does not say which request a reply answers, and most answer heartbeats.
      const isFaint = kind === 'Heartbeat' || kind === 'AppendEntriesReply';
      const look = KINDS.indexOf(kind) + (success === false ? REFUSED : isFaint ? HEARTBEAT : 0);
      rows.push(sent, id, lane(from), lane(to), look, term, sentUs, endUs, fate, entries);
    });
    return new Float64Array(rows);
  }
}

/** The newest term of the running servers over time, with its leader or its election. A trace does not say whom a leader reaches. */
export function termsOf(spans: readonly LaneSpan[], endUs: number): TermSpan[] {
  const sorted = spans.toSorted((a, b) => a.fromUs - b.fromUs);
  const states = new Map<Name, LaneSpan>();
  const terms: TermSpan[] = [];
  for (const [i, span] of sorted.entries()) {
    states.set(span.server, span);
    const toUs = sorted[i + 1]?.fromUs ?? endUs;
    if (toUs <= span.fromUs) continue; // another span begins at the same time
    const running = [...states.values()].filter(({ up }) => up);
    const newest = Math.max(0, ...running.map(({ term }) => term));
    const inRole = (role: LaneSpan['role']) =>
      running.find((one) => one.role === role && one.term === newest);
    const leader = inRole('leader')?.server ?? null;
    const term = leader !== null || inRole('candidate') ? newest : 0;
    const last = terms.at(-1);
    if (last?.term === term && last.leader === leader) last.toUs = toUs;
    else terms.push({ fromUs: span.fromUs, toUs, term, leader });
  }
  return terms;
}

/** When the arrow of a message ends, and how. */
function endOf(
  replay: Replay,
  { sent, received, isGuessed, fate }: RecordedMessage,
  usualUs: number,
): [endUs: number, fate: number] {
  if (received !== null) return [replay.timeOf(received), isGuessed ? GUESSED_FATE : DELIVERED];
  const look = FATES[fate?.kind ?? 'lost'];
  const leastUs = look === LOST || look === HELD_FATE ? usualUs / 2 : 0;
  return [Math.max(fate?.atUs ?? 0, replay.timeOf(sent) + leastUs), look];
}

function spansOf(replay: Replay, server: Name): LaneSpan[] {
  let last: LaneSpan = {
    server,
    fromUs: 0,
    toUs: replay.endUs,
    role: 'follower',
    term: 0,
    up: true,
    outage: null,
  };
  const spans = [last];
  const times = [
    ...replay.changesOf(server).map((at) => replay.timeOf(at)),
    ...replay.faults.map(({ atUs }) => atUs),
  ];
  for (const atUs of times.sort((a, b) => a - b)) {
    const { role, up, unpowered, paused } = conditionOf(replay, server, atUs);
    const { term } = replay.stateOf(server, replay.stepAt(atUs));
    const outage = unpowered ? 'unpowered' : paused ? 'paused' : null;
    if (role === last.role && term === last.term && up === last.up && outage === last.outage) continue;
    last.toUs = atUs;
    last = { ...last, role, term, up, outage, fromUs: last.toUs, toUs: replay.endUs };
    spans.push(last);
  }
  return spans;
}

/** All items, or evenly spaced ones if there are too many to draw. */
const thinned = <T>(all: readonly T[]): T[] => all.filter((_, i) => i % Math.ceil(all.length / MOST) === 0);
