// @vitest-environment happy-dom

// A puzzle on the playground's own stage.

import { afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { notStored } from '../../../../base/browser/storage.ts';
import { BUILT_IN_PUZZLES, readBuiltIn } from '../../../../features/puzzles/catalog.ts';
import { movesOf } from '../../../../features/puzzles/offers.ts';
import { solutionOf } from '../../../../features/puzzles/solution.ts';
import { standingOf } from '../../../../features/puzzles/standing.ts';
import { markSolved, SOLVED_PUZZLES, solvedPuzzles } from '../../../../features/puzzles/storage/solved.ts';
import { stageWording } from '../../../../stage/moves/offers/stage-position.ts';
import type { Move } from '../../../../stage/moves/typed/kinds.ts';
import { isQuestion, type ServerPick } from '../../../../stage/moves/typed/menu.ts';
import { loadPage } from '../../../drawn-page.ts';
import { sample } from '../../../sample.ts';
import { usedPage } from '../../../used-page.ts';

beforeAll(loadPage);
beforeEach(() => localStorage.clear());
afterEach(() => vi.unstubAllGlobals());

const UP_TO_DATE = /^A server does not vote for a candidate/;
/** The position of `lost-write`. */
const POSITION = 'raft+1/servers+5/leader+S1/put+x=1+to+S2/start/move-by-move';
const SOLUTION = '/elect+S3/replicate+via+S3';
const OWN = '/task=Lose+it./goal=copies+x=1+0/allow=elect,replicate';

async function puzzlePage(link: string) {
  const page = await usedPage(link);
  /** Presses a button of the bar, and then those of its menu. */
  async function move(kind: string, ...names: (string | RegExp)[]): Promise<void> {
    await page.click(new RegExp(`^${kind}`), '.move-kinds button');
    for (const name of names) await page.click(name, '.move-menu button');
  }
  async function loseWrite(): Promise<void> {
    await move('Run for leader', 'S3', 'All of them');
    await move('Replicate', 'All of them');
  }
  async function showSolution(): Promise<void> {
    for (const name of ['Hint', 'Show a solution']) await page.click(name);
  }
  /** How many moves lead to the playhead. */
  function moveCount(): number | undefined {
    const { text, scenario } = page.drawn.effects.run;
    return standingOf(page.drawn.state(), { text, scenario })?.shown.moves.length;
  }
  /** The puzzle's ID, as *Share* shows it. */
  async function code(): Promise<string> {
    await page.press('s');
    await page.drawn.settle();
    const shown = page.texts('.share .task-code').join();
    await page.press('Escape');
    return shown;
  }
  return {
    ...page,
    move,
    loseWrite,
    showSolution,
    moveCount,
    code,
    card: () => page.texts('.task-card').join(),
  };
}

/** The query and the fragment of what *Share* offers. */
async function shared(page: Awaited<ReturnType<typeof puzzlePage>>, option?: string): Promise<string> {
  const { search, hash } = new URL(await page.drawn.share(option));
  return search + hash;
}

/** The servers to click for a move, and whether it then has to be confirmed. */
function clicksFor(pick: ServerPick, move: Move): { servers: string[]; confirms: boolean } {
  const leadsThere = (moves: Move[]) => moves.some((one) => one.join() === move.join());
  if (!isQuestion(pick)) return { servers: [], confirms: false };
  const { follow } = pick;
  if (follow) {
    const id = pick.candidates.find((one) => leadsThere(movesOf(follow(one)))) ?? '';
    const { servers, confirms } = clicksFor(follow(id), move);
    return { servers: [id, ...servers], confirms };
  }
  let sets: string[][] = [[]];
  for (const id of pick.candidates) sets = sets.flatMap((set) => [set, [...set, id]]);
  return { servers: sets.find((set) => leadsThere(pick.movesFor?.(set) ?? [])) ?? [], confirms: true };
}

test.each(sample(BUILT_IN_PUZZLES, 8))(
  '$name can be solved with the bar and the picture',
  async (builtIn) => {
    const puzzle = readBuiltIn(builtIn);
    const page = await puzzlePage(`?puzzle=${builtIn.name}`);
    expect(page.texts('.move-kinds button')).toHaveLength(puzzle.allowed.length);
    if (puzzle.impossible) {
      await page.click('It cannot be done');
      for (const rule of page.texts('.task-rules button'))
        if (page.names(rule).length > 0) await page.click(rule);
      expect(page.card()).toContain('Right, it cannot be done');
      expect(page.drawn.root.querySelector(`a[href="?puzzle=${builtIn.twin}"]`)).not.toBeNull();
      return;
    }
    const moves = solutionOf(puzzle) ?? [];
    for (const move of moves) {
      const { text, scenario } = page.drawn.effects.run;
      const wording = stageWording(scenario, page.drawn.state());
      const offers = standingOf(page.drawn.state(), { text, scenario })?.next.offers ?? [];
      const offer = offers.find(({ pick }) => movesOf(pick).some((one) => one.join() === move.join()));
      if (!offer?.pick) throw new Error(`The bar does not offer “${move}”.`);
      await page.move(wording.label(offer.label));
      const { servers, confirms } = clicksFor(offer.pick, move);
      for (const id of servers) await page.click(new RegExp(`^${wording.name(id)}, `), '.server.pickable');
      if (confirms) await page.click(/./, '.move-menu .primary');
    }
    expect(page.card()).toContain(`Solved in ${moves.length} move`);
    expect([...solvedPuzzles()]).toEqual([[builtIn.name, 'unaided']]);
  },
);

test('the last puzzle leads back to the list', async () => {
  const page = await puzzlePage(`?puzzle=${BUILT_IN_PUZZLES.at(-1)?.name}`);
  await page.showSolution();
  await page.press('End');
  expect(page.texts('.task-buttons a[href="?puzzles"]')).toEqual(['Back to all puzzles']);
});

test('Undo takes a solution back, and a solved puzzle can be played on freely', async () => {
  const page = await puzzlePage('?puzzle=lost-write');
  await page.loseWrite();
  expect(page.card()).toMatch(
    /Solved in 2 moves.*not committed can be lost.*No solution is shorter.*Next puzzle/,
  );
  await page.press('z');
  expect([page.moveCount(), page.card()]).toEqual([1, expect.stringContaining('x=1 is in no log')]);
  await page.press('Z');
  await page.click('Play on freely');
  expect(page.card()).toBe('');
  expect(page.names(/^Rules/)).toHaveLength(1);
  expect(page.scenario()).toContain('replicate');
});

test.each(['?puzzle=lost-write', `#${POSITION}${OWN}`])('%s has a way back from free play', async (link) => {
  const page = await puzzlePage(link);
  await page.loseWrite();
  const solved = [page.scenario(), page.card()];
  await page.click('Play on freely');
  await page.click('Let it run');
  await page.click('3 servers');
  expect(page.names(/^S\d, /)).toHaveLength(3);
  await page.click('Back to the puzzle');
  expect([page.scenario(), page.card()]).toEqual(solved);
  expect(page.names('Back to the puzzle')).toEqual([]);
  await page.click('Start over');
  await page.loseWrite();
  expect(page.card()).toContain('Solved in 2 moves');
});

test('when no allowed move is left, the page says so and offers Undo', async () => {
  const page = await puzzlePage('?puzzle=one-crash');
  await page.move('Crash', 'S1');
  expect(page.card()).toContain('No allowed move is left.');
  await page.click('Undo', '.task-card .primary');
  expect(page.card()).not.toContain('No allowed move');
  await page.move('Crash', 'S4');
  expect(page.card()).toContain('Solved in 1 move');
});

test('the list of moves, the timeline and the drawer wait for a click, which is remembered', async () => {
  const parts = ({ drawn }: Awaited<ReturnType<typeof puzzlePage>>) =>
    ['.stage-flow', '.timeline-row', '.drawer'].filter((part) => drawn.root.querySelector(part));
  const first = await puzzlePage('?puzzle=lost-write');
  expect(parts(first)).toEqual([]);
  await first.click('Moves');
  expect(parts(first)).toEqual(['.stage-flow', '.timeline-row']);
  await first.click('Details');
  for (const key of ['P', 'P']) await first.press(key); // Present hides them, and is no choice
  expect(parts(first)).toHaveLength(3);
  const second = await puzzlePage('?puzzle=ghost');
  expect(parts(second)).toHaveLength(3);
  await second.click('Moves');
  expect(parts(await puzzlePage('?puzzle=lost-write'))).toEqual(['.drawer']);
});

test('no card names the commands that the picture hides', async () => {
  const page = await puzzlePage('?puzzle=new-leader');
  const card = () => page.texts('.inspect-card').join();
  await page.click(/^S3, /);
  await page.click('Why is entry 2 not known to be committed?');
  expect(card()).toContain('Entry 2 of S3');
  expect(card()).not.toMatch(/k\d=/);
  const applied = await puzzlePage(
    `#raft+1/servers+3/begin+S1+log+1+1/leader+S1/replicate/move-by-move${OWN}`,
  );
  await applied.click(/^S1, /);
  expect(applied.texts('.inspect-card').join()).toMatch(/lastApplied\s*3\s*values\s*none/);
});

describe('help', () => {
  test.each([
    ['a hint', ['Hint']],
    ['a wrong claim', ['It cannot be done', UP_TO_DATE]],
  ])('%s is remembered, also after starting over', async (_, names) => {
    const page = await puzzlePage('?puzzle=lost-write');
    for (const name of names) await page.click(name);
    if (page.names('Keep trying').length > 0) await page.click('Keep trying');
    await page.move('Run for leader', 'S2', 'All of them');
    await page.click('Start over');
    await page.loseWrite();
    expect(page.card()).toContain('you had help');
    expect(solvedPuzzles().get('lost-write')).toBe('helped');
  });

  test('is remembered for that puzzle in other tabs', async () => {
    const earlier = await puzzlePage('?puzzle=lost-write');
    const helped = await puzzlePage('?puzzle=lost-write');
    expect(helped.names('Show a solution')).toEqual([]);
    await helped.click('Hint');
    expect(localStorage.getItem('raft-playground.puzzle-help')).toBe('{"lost-write":"hint"}');
    const later = await puzzlePage('?puzzle=lost-write');
    expect(later.card()).toMatch(/Hint:.*Show a solution/);
    for (const page of [earlier, later]) {
      await page.loseWrite();
      expect(page.card()).toContain('you had help');
    }
    expect((await puzzlePage('?puzzle=ghost')).card()).not.toContain('Hint:');
    const others = await puzzlePage(`#${POSITION}${SOLUTION}/puzzle=lost-write`);
    expect(others.card()).toContain('Solved in 2 moves');
    expect(others.card()).not.toContain('you had help');
  });

  test('the solution waits before its first move, and keeps the visitor’s moves as a variation', async () => {
    const page = await puzzlePage('?puzzle=lost-write');
    await page.move('Run for leader', 'S2', 'All of them');
    await page.showSolution();
    expect(page.moveCount()).toBe(0);
    expect(page.texts('.page').join()).toContain('Here is a solution.');
    await page.click('Next step');
    expect(page.card()).not.toContain('Solution shown');
    await page.click('Next step');
    expect(page.card()).toContain('Solution shown');
    expect(page.card()).not.toContain('Solved');
    expect(page.drawn.state().history.present.others.map(({ text }) => text)).toEqual([
      expect.stringContaining('elect S2'),
    ]);
  });

  test('moves of the visitor’s own count again after the solution', async () => {
    const page = await puzzlePage('?puzzle=lost-write');
    await page.showSolution();
    await page.loseWrite();
    expect(page.card()).toMatch(/Solved in 2 moves.*you had help/);
  });

  test.each(['impossible=up-to-date-vote', 'solve=elect+S3.x3bxreplicate+via+S3'])(
    'an author’s puzzle with %s says only that another rule is not the author’s',
    async (field) => {
      const page = await puzzlePage(`#${POSITION}${OWN}/${field}`);
      for (const name of ['It cannot be done', /^A follower refuses entries/]) await page.click(name);
      expect(page.texts('.task-wrong')).toEqual(['That is not the author’s answer.']);
    },
  );

  test('an author’s impossible puzzle goes on without its rule', async () => {
    const position = POSITION.replace('servers+5', 'servers+3');
    const page = await puzzlePage(`#${position}${OWN}/impossible=up-to-date-vote`);
    for (const name of ['It cannot be done', UP_TO_DATE, 'Now without that rule']) await page.click(name);
    await page.loseWrite();
    expect(page.card()).toContain('Solved in 2 moves');
  });
});

describe('nothing gives the answer away', () => {
  test('before the puzzle is solved', async () => {
    const page = await puzzlePage('?puzzle=lost-write');
    await page.move('Run for leader', 'S3', 'S2', /^S3 runs/);
    await page.click(/^S1 entry 2/);
    expect(page.card()).toContain('Get it out of every log');
    expect(page.texts('.page').join()).not.toMatch(/can (still )?be lost|Show how|Ask the logs|\bpar\b/i);
    await page.press('Escape');
    expect(page.names(/^(More…|Rules|Move by move|Compare reads|Why)/)).toEqual([]);
    await page.press('v');
    expect(page.texts('[role=tab]')).toContain('Space-time');
    expect(page.texts('[role=tab]').join()).not.toMatch(/Script|Checks/);
    for (const key of ['q', 'y', 'e', 'j']) {
      await page.press(key);
      expect(page.drawn.notice(), key).toBe('That is not available in a puzzle.');
      await page.press('Escape');
    }
    expect(await page.drawn.url()).not.toMatch(/solve|point/);
  });

  test('the list of moves names its rules only afterwards', async () => {
    const page = await puzzlePage('?puzzle=new-leader');
    await page.click('Moves');
    await page.move('Run for leader', 'S5', 'All of them');
    await page.drawn.settle();
    expect(page.names(/^Why/)).toEqual([]);
    await page.move('Run for leader', 'S4', 'All of them');
    await page.drawn.settle();
    expect(page.names(/^Why/)).not.toEqual([]);
  });

  test('an impossible puzzle has the same controls as another', async () => {
    const buttons = async (name: string) => (await puzzlePage(`?puzzle=${name}`)).texts('.task-card button');
    expect(await buttons('acknowledged-write')).toEqual(await buttons('lost-write'));
  });
});

test('a button names the servers that its move is limited to, and picks none of them', async () => {
  const page = await puzzlePage('?puzzle=fresh-leader');
  expect(page.texts('.move-kinds button')).toContain('Run for leader… only S2');
  await page.move('Run for leader');
  expect(page.texts('.move-menu .moves-server')).toEqual(['S2']);
  await page.click('S2', '.move-menu button');
  expect(page.texts('.move-menu').join()).toMatch(/does S2 ask.*tries again in a new term/s);
});

describe('nobody wins', () => {
  test('by a key for a move that is not allowed', async () => {
    const page = await puzzlePage('?puzzle=lost-write');
    const before = page.scenario();
    for (const key of ['2', 'c']) await page.press(key);
    expect(page.drawn.notice()).toContain('allows only the moves');
    expect(page.scenario()).toBe(before);
  });

  test.each([
    ['a forbidden move', `${POSITION}/wipe+S1/wipe+S2`, '“wipe S1” is not an allowed move'],
    [
      'a forbidden move that the link allows',
      `${POSITION}/wipe+S1/wipe+S2/allow=wipe`,
      'not an allowed move',
    ],
    ['a rule that goes off', `${POSITION}/off+up-to-date-vote${SOLUTION}`, 'rules have been changed'],
    ['another position', POSITION.replace('+to+S2', '+to+S4') + SOLUTION, 'not the puzzle’s position'],
    ['a run with timers', 'raft+1/servers+5/0ms+timeout+S1', 'not the puzzle’s position'],
  ])('by a link with %s', async (_, run, reason) => {
    const page = await puzzlePage(`#${run}/puzzle=lost-write`);
    expect(page.texts('.way-back').join()).toMatch(new RegExp(`${reason}, so this is free play`, 'i'));
    expect(solvedPuzzles().size).toBe(0);
    await page.click('Back to the puzzle');
    await page.loseWrite();
    expect(page.card()).toContain('Solved in 2 moves');
  });

  test.each([
    ['an easier goal', '/elect+S3/goal=leaders+1%2B'],
    ['a rule that is said to prevent it', '/impossible=log-check/claim=log-check'],
  ])('by a link with %s', async (_, rest) => {
    const page = await puzzlePage(`#${POSITION}${rest}/puzzle=lost-write`);
    expect(page.card()).toContain('x=1 is in no log');
    expect(page.card()).not.toMatch(/Solved|Right/);
  });
});

describe('Share', () => {
  test('sends the puzzle without the moves, unless the sender adds them', async () => {
    const sender = await puzzlePage('?puzzle=lost-write');
    await sender.click('Hint');
    await sender.loseWrite();
    const code = await sender.code();
    expect(code).toMatch(/^Puzzle ID \w+/);
    expect(sender.card()).not.toContain('Puzzle ID');
    const [plain, solved] = [await shared(sender), await shared(sender, 'With my answer')];
    localStorage.clear();
    expect(plain).not.toMatch(/elect|helped/);
    expect((await puzzlePage(plain)).moveCount()).toBe(0);
    const recipient = await puzzlePage(solved);
    expect(recipient.card()).toMatch(/Solved in 2 moves.*you had help/);
    expect(await recipient.code()).toBe(code);
    expect(solvedPuzzles().size).toBe(0);
    await recipient.click('Try it yourself');
    expect(recipient.moveCount()).toBe(0);
  });

  test('the solved card has a button for the puzzle, and one for the answer', async () => {
    const page = await puzzlePage('?puzzle=lost-write');
    await page.loseWrite();
    const text = () => page.drawn.root.querySelector<HTMLTextAreaElement>('.share-text')?.value;
    await page.click('Share my answer');
    await expect.poll(text, { timeout: 30_000 }).toMatch(/elect.S3.*puzzle=lost-write/);
    await page.press('Escape');
    await page.click('Share the puzzle');
    await expect.poll(text, { timeout: 30_000 }).toContain('puzzle=lost-write');
    expect(text()).not.toContain('elect');
  });

  test('can leave out the solution, and then takes an answer without judging it', async () => {
    const lecturer = await puzzlePage('?puzzle=acknowledged-write');
    const link = await shared(lecturer, 'Without the solution');
    expect(link).not.toMatch(/puzzle=|solve|impossible|point/);
    for (const name of ['It cannot be done', UP_TO_DATE]) await lecturer.click(name);
    const code = await lecturer.code();
    const student = await puzzlePage(link);
    await student.click('Hint');
    expect(student.names('Show a solution')).toEqual([]);
    for (const name of ['It cannot be done', UP_TO_DATE]) await student.click(name);
    const handedIn = await puzzlePage(await shared(student, 'With my answer'));
    expect(handedIn.card()).toMatch(/Answer: it cannot be done.*does not vote/);
    expect(await handedIn.code()).toBe(code);
  });

  test('leaves out the author’s `expect` lines with the solution', async () => {
    const page = await puzzlePage(
      '#raft+1/servers+3/leader+S1/expect+leader+S1/move-by-move/view=stage/goal=leader+S2/allow=elect/solve=elect+S2',
    );
    expect(await shared(page)).toMatch(/^(?!.*(expect|solve)).*goal=/);
    expect(await shared(page, 'Open in Present')).toMatch(/expect.*solve=/); // a talk shows the solution
  });

  test('has at most eight controls, and its embed has no moves', async () => {
    const page = await puzzlePage('?puzzle=lost-write');
    await page.loseWrite();
    await page.press('s');
    await page.drawn.settle();
    expect(page.texts('.share :is(button, input, a, textarea:not(.folded))')).toHaveLength(8);
    await page.click('Embed');
    const text = () => page.drawn.root.querySelector<HTMLTextAreaElement>('.share-text')?.value;
    await expect.poll(text, { timeout: 30_000 }).toContain('puzzle: lost-write');
    expect(text()).not.toMatch(/elect S3|replicate via/);
  });
});

describe('a damaged link opens what is whole', () => {
  test.each([
    ['?puzzle=nope', /no puzzle named “nope”/],
    [`#${POSITION}/goal=fly/allow=elect`, /“goal” is wrong/],
    [`#${POSITION}/goal=copies+x=1+0/allow=fly`, /“allow” is wrong/],
  ])('%s is free play', async (link, notice) => {
    const page = await puzzlePage(link);
    expect(page.drawn.notice()).toMatch(notice);
    expect(page.card()).toBe('');
    expect(page.names(/^S\d, /)).toHaveLength(5);
  });

  test.each([
    ['impossible=nope', /“impossible” is wrong/],
    ['solve=elect+S2', /does not reach/],
    ['solve=fly+away', /fly/],
  ])('%s leaves a puzzle that can be solved', async (field, notice) => {
    const page = await puzzlePage(`#${POSITION}${OWN}/${field}`);
    if (field.startsWith('solve')) await page.click('Show a solution');
    expect(page.drawn.notice()).toMatch(notice);
    await page.loseWrite();
    expect(page.card()).toContain('Solved in 2 moves');
  });
});

describe('the stored results', () => {
  test('keep their key and their format', () => {
    localStorage.setItem(
      'raft-playground.solved-puzzles',
      '{"ghost":"unaided","of-a-later-release":"helped"}',
    );
    markSolved('ghost', 'helped');
    markSolved('figure-8', 'helped');
    markSolved('figure-8', 'unaided');
    expect(localStorage.getItem('raft-playground.solved-puzzles')).toBe(
      '{"ghost":"unaided","of-a-later-release":"helped","figure-8":"unaided"}',
    );
  });

  test.each(['{', 'null', '7', '"text"', '["unaided"]', '{"a":1,"<b>":"helped"}'])('ignore %s', (text) => {
    SOLVED_PUZZLES.write(text);
    markSolved('ghost', 'helped');
    expect([...solvedPuzzles()]).toEqual([['ghost', 'helped']]);
  });

  test('drop the oldest beyond 500', () => {
    const results = Array.from({ length: 500 }, (_, i) => [`old-${i}`, 'helped']);
    SOLVED_PUZZLES.write(JSON.stringify(Object.fromEntries(results)));
    markSolved('ghost', 'helped');
    const names = [...solvedPuzzles().keys()];
    expect([names.length, names[0], names.at(-1)]).toEqual([500, 'old-1', 'ghost']);
  });

  test('are not needed to solve a puzzle', async () => {
    const blocked = vi.fn(() => {
      throw new DOMException('Blocked', 'SecurityError');
    });
    vi.stubGlobal('localStorage', { getItem: blocked, setItem: blocked });
    const page = await puzzlePage('?puzzle=lost-write');
    await page.loseWrite();
    expect(blocked).toHaveBeenCalledWith(SOLVED_PUZZLES.key, expect.anything());
    expect(page.card()).toContain('Solved in 2 moves');
    expect(page.card()).toContain(notStored('blocked', 'your results'));
    expect(page.drawn.refusals).toEqual([]);
  });
});
