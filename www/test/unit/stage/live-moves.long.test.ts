// Switches to *Move by move* in live runs, and plays the moves that the stage then offers.

import { beforeAll, expect, test } from 'vitest';
import { parseCommands, type Session } from '../../../base/engine/engine.ts';
import { finish } from '../../../base/engine/sliced.ts';
import { moveText } from '../../../diagrams/moves/heading.ts';
import type { Frame } from '../../../generated/engine.ts';
import { WAYS } from '../../../run/explain/ways-to-read.ts';
import { addServer } from '../../../run/scenario/add-server.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../../../run/scenario/fresh-run.ts';
import { questionAt, readCommands } from '../../../run/scenario/read-question.ts';
import { MoveList } from '../../../stage/moves/list/move-list.ts';
import { nextMovesAt } from '../../../stage/moves/offers/next-moves.ts';
import { suggested } from '../../../stage/moves/offers/offers.ts';
import { showHow } from '../../../stage/moves/offers/show-how.ts';
import { MoveWording } from '../../../stage/moves/offers/wording.ts';
import { endOf, withTypedMoves } from '../../../stage/moves/typed/append.ts';
import { movesFor } from '../../../stage/moves/typed/from-commands.ts';
import type { Move } from '../../../stage/moves/typed/kinds.ts';
import { mainActions } from '../../../stage/panels/selection-actions.ts';
import { INITIAL_SCENE } from '../../../stage/scene/scene.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { readFlow } from '../../flow.ts';
import { cardClicks, clicksOf, frameOf, liveRun } from '../../live-runs.ts';
import { picker, sample } from '../../sample.ts';
import { brokenPromises } from '../../truth/move-labels.ts';

beforeAll(startEngine);

const WORDING = new MoveWording(INITIAL_SCENE, new Map());
const SEEDS = Array.from({ length: 300 }, (_, i) => i + 1);

/** Simulates the text from its beginning, as a link does. */
function atEndOf<T>(text: string, read: (session: Session) => T): T {
  const session = ENGINE.open(text);
  session.seek(session.scenario().endUs);
  const result = read(session);
  session.free();
  return result;
}

function forkOf(text: string, atUs: number): string {
  const session = ENGINE.open(text);
  session.seek(atUs);
  const position = session.forkedText();
  session.free();
  return position;
}

/** The present cluster, and the trace and the list of moves up to an earlier frame. */
function pastOf(session: Session, { seq, atUs }: Frame) {
  const { servers, settings, groups, cuts, messages, clients } = frameOf(session);
  return {
    servers: servers.map(({ up, role, term, votedFor, log, commitIndex }) => ({
      up,
      role,
      term,
      votedFor,
      log,
      commitIndex,
    })),
    cluster: { settings, groups, cuts, clients, messages: messages.map(({ id }) => id) },
    events: JSON.stringify(session.events(0, seq)),
    headings: new MoveList(readFlow(session).journal, session.scenario())
      .seenUntil(atUs)
      .map((move) => moveText({}, move)),
  };
}

function checkSuggestions(position: string, live: Session): void {
  const { frame, offers } = nextMovesAt(position, WORDING, live);
  const found: string[] = [];
  const best = suggested(offers);
  // The widest bar has five slots, and fills the empty ones with the next best moves.
  const others = offers.filter((offer) => offer.rank > 0 && !best.includes(offer));
  for (const { move } of [...best, ...others].slice(0, Math.max(5, best.length))) {
    const broken = atEndOf(withTypedMoves(position, [move], live), (end) => brokenPromises(end, frame, move));
    found.push(...broken.map((how) => `${WORDING.move(move)}: ${how}`));
  }
  expect(found, position).toEqual([]);
}

test.each(sample(SEEDS, 25))(
  'at moment %i, the switch keeps the past, and the suggestions do what they say',
  (seed) => {
    const live = liveRun(seed);
    const now = frameOf(live);
    const position = live.forkedText();
    expect(
      atEndOf(position, (forked) => pastOf(forked, now)),
      position,
    ).toEqual(pastOf(live, now));

    checkSuggestions(position, live);

    const { frame } = endOf(position, live);
    const clicks = [
      ...clicksOf(Object.values(mainActions(frame))),
      ...cardClicks(frame),
      addServer(frame, []),
    ];
    expect(clicks.filter((click) => !movesFor(click, frame))).toEqual([]);
    live.free();
  },
  60_000,
);

test.each(sample(SEEDS.slice(0, 60), 20))(
  'three moves after moment %i, the suggestions still do what they say',
  (seed) => {
    const live = liveRun(seed);
    const pick = picker(seed);
    let position = live.forkedText();
    for (let n = 0; n < 3; n++) {
      const { move } = pick(suggested(nextMovesAt(position, WORDING, live).offers));
      position = withTypedMoves(position, [move], live);
    }
    checkSuggestions(position, live);
    live.free();
  },
  60_000,
);

const fresh = (): string => forkOf(FRESH_RUN, FRESH_RUN_US);
/** S3 has sent x=2, and no follower has it yet. */
const midWrite = (): string =>
  forkOf(`raft 1\nset latency 10ms\n${FRESH_RUN}@210ms C1 put x=2 via S3`, 229_000);

test.each<[Move, Move, string]>([
  [['crash', 'S1'], ['crash', 'S2'], 'it does not happen'],
  [['write', 'C1', 'x=3'], ['writeReachingOne', 'C1', 'x=3', 'S3', 'S1'], 'it does not happen'],
  [['timeout', 'S1'], ['continue'], 'S1 times out'],
  [['sendLog', 'S3', 'S1'], ['sendLog', 'S3', 'S1'], 'a message from S3 to S2 is lost'],
])('the check objects if %j is played under the label of %j', (played, labelled, objection) => {
  const position = midWrite();
  const check = (end: Session) => brokenPromises(end, endOf(position).frame, labelled);
  expect(atEndOf(withTypedMoves(position, [played]), check)).toContain(objection);
});

function fateAfterShowing(position: string, ending: 'lost' | 'survives') {
  const moves = finish(showHow((added) => withTypedMoves(position, added), 1, ending));
  return atEndOf(withTypedMoves(position, moves ?? []), (end) => end.writeFates()[1]?.verdict);
}

test('two of the first three suggestions, and “Show how”, lose a write that two of five servers have', () => {
  let position = fresh();
  for (const label of ['C1’s x=2 reaches only S3 and S1', 'S3 crashes']) {
    const moves = suggested(nextMovesAt(position, WORDING).offers)
      .slice(0, 3)
      .map(({ move }) => move);
    expect(moves.map((move) => WORDING.move(move))).toContain(label);
    position = withTypedMoves(
      position,
      moves.filter((move) => WORDING.move(move) === label),
    );
  }
  expect(fateAfterShowing(position, 'lost')?.fate).toBe('WillBeLost');
});

test('“Show how” finds both endings of a write that is on its way in a timed run', () => {
  expect(fateAfterShowing(midWrite(), 'lost')?.fate).toBe('WillBeLost');
  expect(fateAfterShowing(midWrite(), 'survives')?.reason).toBe('Committed');
});

test.each([
  ['crash S1 S2', 'S1 and S2 crash'],
  ['freeze S3', 'S3 freezes, and its clock stops'],
  ['partition S1 S2 S4 S5 C1 | S3', 'S3 is cut off'],
  ['partition S1 | S2 C1 | S3 S4 S5', 'The network splits into S1 | S2 C1 | S3 S4 S5'],
  ['cut S1<->S2', 'The link between S1 and S2 fails'],
  ['cut S1->S2', 'S1’s messages to S2 are lost'],
  ['transfer S3->S1', 'S3 hands over to S1'],
  ['retire S1', 'S1 is removed and shut down'],
  ['servers 6; join S6', 'S6 joins as a voter'],
  ['C1 put x=2', 'C1 writes x=2'],
  ['clients 2; C1 put x=2 via S3; C2 put x=3 via S3', 'C1 sends x=2 to S3, C2 sends x=3 to S3'],
  ['crash S1; set loss 10%', undefined],
  ['failover', undefined],
])('the commands “%s” are the moves “%s”', (lines, labels) => {
  const position = fresh();
  const moves = movesFor(parseCommands(FRESH_RUN, lines), endOf(position).frame);
  expect(moves?.map((move) => WORDING.move(move)).join(', ')).toBe(labels);
  const { steps } = endOf(withTypedMoves(position, moves ?? [])).scenario;
  expect(steps.filter(({ result }) => result?.failed)).toEqual([]);
});

test.each(WAYS)(
  'a second client reads as “Compare reads” asks, in the way “%s”, and is not in the past',
  (way) => {
    const position = forkOf(`raft 1\nset stickiness on\nset reads lease\n${FRESH_RUN}`, 400_000);
    const before = endOf(position).frame;
    const moves = movesFor(readCommands(before, questionAt(before, { client: 'C2' }), way), before);
    const { frame, scenario } = endOf(withTypedMoves(position, moves ?? []));
    expect([scenario.clients, frame.clients[1]?.last?.value]).toEqual([1, '1']);
    expect(frame.servers[2]?.lastIndex).toBe(way === 'log' ? 3 : 2);
  },
);

test('a voter is replaced through a joint configuration, but only among the voters that the move names', () => {
  const position = fresh();
  const choice = nextMovesAt(position, WORDING).choices.find(({ label }) => label === 'Replace a voter…');
  const [whole, begun] = (choice?.movesFor?.(['S1']) ?? []) as [Move, Move];
  const after = (...moves: Move[]) => endOf(withTypedMoves(position, moves)).frame.servers[2]?.configuration;
  const voters = ['S2', 'S3', 'S4', 'S5', 'S6'];
  expect(after(whole)).toMatchObject({ voters, outgoing: [] });
  expect(after(begun)).toMatchObject({ voters, outgoing: ['S1', 'S2', 'S3', 'S4', 'S5'] });
  expect(after(begun, ['continue'])).toEqual(after(whole));
  expect(() => after(['remove', 'S2'], whole)).toThrow('other voters');
});
