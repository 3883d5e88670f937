// The judge agrees with an oracle that reads the trace, on seeded positions, moves and goals.

import { beforeAll, expect, test } from 'vitest';
import { openSession, parseScenario } from '../../../../base/engine/engine.ts';
import { PuzzleJudge } from '../../../../features/puzzles/judge.ts';
import { movesOf } from '../../../../features/puzzles/offers.ts';
import { type Puzzle, readPuzzleText } from '../../../../features/puzzles/puzzle.ts';
import { withTypedMoves } from '../../../../stage/moves/typed/append.ts';
import { startEngine } from '../../../engine.ts';
import { type Pick, picker } from '../../../sample.ts';
import { decide, momentsOf, type OracleMoment } from '../../../truth/goal-oracle.ts';

beforeAll(startEngine);

const POSITIONS = [
  'servers 3; leader S1; put x=1 to S2',
  'servers 3; leader S1; put x=1 to S2; snapshot S1; put x=2 to nobody',
  'servers 5; leader S1; put x=1; replicate; snapshot S5; put x=2 to S2',
  `servers 3; begin S1 log${' 1'.repeat(200)}; begin S2 log${' 1'.repeat(60)}; leader S1 by S2; put x=1 to S2`,
];
const ALLOW =
  'elect, timeout, replicate, write, crash, power-off, wipe, restart, snapshot, isolate, heal, wait 400ms';
const WRITES = ['x=1', 'x=1', 'x=2', 'x=3', 'y=7', 'k70=1'];
/** Always holds, and makes each goal offer the write that the moves may use. */
const NAMES_WRITE = 'not copies y=7 9';
const [MOVES, GOALS] = [9, 8];

function puzzleOf(position: string, goal: string): Puzzle {
  const { puzzle, errors } = readPuzzleText(
    `raft 1\n#| goal: ${goal}\n#| allow: ${ALLOW}\n${position}\nmove-by-move`,
  );
  if (!puzzle) throw new Error(JSON.stringify(errors));
  return puzzle;
}

/** Prefers the moves that change logs. */
function randomRun(position: string, pick: Pick): string {
  const judge = new PuzzleJudge(puzzleOf(position, 'copies y=7 9'));
  let text = judge.puzzle.position;
  for (let n = 0; n < MOVES; n++) {
    const offers = judge.progress({ text, scenario: parseScenario(text) }).offers.filter((one) => one.pick);
    const preferred = offers.filter(({ kind }) => /elect|replicate|write|snapshot|restart|wipe/.test(kind));
    text = withTypedMoves(text, [pick(movesOf(pick([...offers, ...preferred, ...preferred]).pick))]);
  }
  return text;
}

interface Part {
  readonly condition: string;
  readonly isNegated: boolean;
}

function randomPart(moments: readonly OracleMoment[], pick: Pick): Part {
  const { servers } = pick(moments);
  const ids = servers.map((_, i) => `S${i + 1}`);
  const on = `on ${[...new Set([pick(ids), ...pick([[], [], [pick(ids)], ids])])].sort().join(' ')}`;
  const [write, count] = [pick(WRITES), pick(['0', '1', '1+', '2', '2+', '3'])];
  const terms = pick(servers)
    .log.slice(0, 64)
    .map(({ term }) => term);
  // biome-ignore format: a list of conditions
  const condition = pick([
    `copies ${write} ${count}`, `copies ${write} ${count}`, `entry ${write} ${on}`, `some entry ${write}`, `state ${write} ${on}`,
    `log ${terms.join(' ') || 'empty'} ${on}`, 'lost-write', 'written', `snapshot 1+ ${on}`, `leaders ${count}`, `role leader ${on}`,
    `role candidate ${on}`,
    `term ${count} ${on}`, `crashed ${count}`, 'seen Truncated', 'seen InstallSnapshot',
  ]);
  return { condition, isNegated: pick([false, false, true]) };
}

const textOf = ({ condition, isNegated }: Part): string => (isNegated ? `not ${condition}` : condition);

/** What the manual says of `and`, `then` and `never`. Returns the ticks after the position and after each move, until the run is decided. */
function expectedTicks(
  stages: Part[][],
  never: Part[],
  moments: OracleMoment[],
  ends: number[],
): boolean[][] {
  const at = (atUs: number) => moments.findLast((moment) => moment.atUs <= atUs) as OracleMoment;
  const start = at(ends[0] ?? 0);
  const holds = (part: Part, now: OracleMoment) => decide(part.condition, now, start) === !part.isNegated;
  const ticks: boolean[][] = [];
  let complete = 0;
  for (const [move, endUs] of ends.entries()) {
    const sincePosition = moments.filter(({ atUs }) => atUs >= start.atUs && atUs <= endUs);
    const isBroken = never.some((part) => sincePosition.some((moment) => holds(part, moment)));
    const row = stages.flatMap((parts, i) =>
      parts.map((part) => i < complete || (i === complete && holds(part, at(endUs)))),
    );
    ticks.push([...row, ...never.map(() => !isBroken)]);
    if (isBroken) break;
    if (stages[complete]?.every((part) => holds(part, at(endUs))) && (move > 0 || stages.length > 1))
      complete++;
    if (complete === stages.length) return [...ticks, []];
  }
  return ticks;
}

const SEEDS = Array.from({ length: process.env.SWEEP ? 200 : 6 }, (_, i) => i + 1);

test(
  'the judge agrees with the oracle',
  () => {
    const seen = new Map<string, number>();
    const count = (what: string, happened: boolean) => happened && seen.set(what, (seen.get(what) ?? 0) + 1);
    for (const seed of SEEDS) {
      const pick = picker(seed);
      const position = POSITIONS[seed % POSITIONS.length] ?? '';
      const text = randomRun(position, pick);
      const scenario = parseScenario(text);
      const session = openSession(text);
      session.seek(scenario.endUs);
      const events = session.events(0, session.seq());
      const moments = momentsOf(events, scenario.servers);
      const ends = [scenario.fork?.atUs ?? 0, ...(scenario.fork?.moves.map(({ toUs }) => toUs ?? 0) ?? [])];
      count(
        'wiped disk',
        events.some(({ event }) => event.type === 'Wiped'),
      );
      count(
        'sent snapshot',
        moments.some(({ snapshotsSent }) => snapshotsSent > 0),
      );
      count(
        'log of 200 entries',
        moments.some(({ servers }) => servers.some(({ log }) => log.length >= 200)),
      );

      for (let n = 0; n < GOALS; n++) {
        const parts = (length: number) => Array.from({ length }, () => randomPart(moments, pick));
        const stages = Array.from({ length: pick([1, 2, 2, 3]) }, () => parts(pick([1, 1, 2])));
        stages[0]?.push({ condition: NAMES_WRITE.slice(4), isNegated: true });
        // A candidate that wins has that role only within its move.
        const candidate = { condition: `role candidate on S${pick([1, 2, 3])}`, isNegated: false };
        const never = pick([[], [], parts(1), parts(1), [candidate]]);
        const joined = stages.map((stage) => stage.map(textOf).join(' and ')).join(' then ');
        const goal = [joined, ...never.map((part) => `never ${textOf(part)}`)].join(' and ');
        const judge = new PuzzleJudge(puzzleOf(position, goal));

        const ticks: boolean[][] = [];
        for (const untilUs of ends) {
          const progress = judge.progress({ text, scenario, base: session, untilUs });
          expect(progress.freePlay).toBeNull();
          ticks.push(progress.parts.map(({ isMet }) => isMet));
          if (progress.isSolved) ticks.push([]);
          count('solved', progress.isSolved);
          count('solved with `then`', progress.isSolved && stages.length > 1);
          count('solved with `never`', progress.isSolved && never.length > 0);
          count('`never` broken by a move', progress.broken.length > 0 && progress.moves.length > 0);
          if (progress.isSolved || progress.broken.length > 0) break;
        }
        expect(ticks, `seed ${seed}: ${goal}\n${text}`).toEqual(expectedTicks(stages, never, moments, ends));
      }
      session.free();
    }
    // Agreement means little unless the runs have all of these.
    expect(seen.size, JSON.stringify([...seen])).toBe(7);
  },
  process.env.SWEEP ? 1_800_000 : 60_000,
);
