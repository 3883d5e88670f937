// The view Ask the logs with the real engine: its words, editing, exercises, links, and the runs that it plays.

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { modules } from '../../../../base/engine/compiled.ts';
import { cellsOf } from '../../../../features/ask/explain/table.ts';
import { keyAction } from '../../../../features/ask/log-table/keys.ts';
import { PUZZLES } from '../../../../features/ask/logs/prepared.ts';
import { logsInAddress } from '../../../../features/ask/logs/write.ts';
import type { Answered, AskCommand } from '../../../../features/ask/state/asking.ts';
import { splitAddress } from '../../../../features/ask/state/query.ts';
import { sharedAddress } from '../../../../features/ask/state/start.ts';
import { backToQuestion } from '../../../../features/ask/state/state.ts';
import { tableOf } from '../../../../features/ask/state/table.ts';
import { askWords } from '../../../../features/ask/state/words.ts';
import type { ShareFormat } from '../../../../features/share/snippets.ts';
import { snippetText } from '../../../../features/share/snippets.ts';
import { LinkMaker } from '../../../../run/scenario/links.ts';
import { modeOf } from '../../../../stage/scene/scene.ts';
import { urlOf } from '../../../../stage/scene/url.ts';
import { ENGINE, given, startEngine } from '../../../engine.ts';
import { unrenderedPage } from '../../../unrendered-page.ts';

beforeAll(() => {
  startEngine();
  modules.fetch = async () => new Response(readFileSync('www/pkg/raft_outlook_wasm_bg.wasm'));
});

interface Opening {
  readonly ask?: string;
  readonly run?: string;
  readonly atUs?: number;
}

/** A page with the open view, after the search for a story. */
async function asking(logs: string, { ask, run = 'raft 1', atUs = 0 }: Opening = {}) {
  const page = unrenderedPage();
  page.dispatch({ type: 'scenarioApplied', text: run });
  page.dispatch({ type: 'scrubbed', atUs });
  page.dispatch({ type: 'logsAsked', logs, ask: ask ?? null });
  const answered = () => page.state().asking as Answered;
  const searched = () =>
    vi.waitFor(() => expect(answered().origin).not.toBeNull(), { timeout: 60_000, interval: 2 });
  const command = (command: AskCommand) => page.dispatch({ type: 'askCommanded', command });
  const offers = () => [askWords(answered()).main ?? [], askWords(answered()).others].flat();
  await searched();
  return {
    ...page,
    answered,
    searched,
    command,
    logs: () => logsInAddress(answered().asked),
    table: () => tableOf(answered()),
    said: () => `${askWords(answered()).text} ${askWords(answered()).aside}`.trim(),
    labels: () => offers().map(({ label }) => label),
    choose: (server: number, index = 0) => command({ type: 'chosen', cell: { server, index } }),
    press: (label: string) => command(offers().find((offer) => offer.label === label)?.command as AskCommand),
    keys: (...keys: string[]) => {
      for (const key of keys) command(keyAction(key, tableOf(answered())) as AskCommand);
    },
  };
}

describe('the words', () => {
  test('Figure 7 has its three answers at once, and a reason for each', async () => {
    const view = await asking('figure-7');
    expect(view.said()).toMatch(
      /^Four servers can win the next election. The first nine entries of S1 are safe. These logs can arise in seven terms./,
    );
    view.choose(6);
    expect(view.said()).toBe(
      'S6 cannot win. It gets its own vote and those of S3 and S7, and needs four. S1, S2, S4 and S5 refuse: their last terms are later (§5.4.1).',
    );
    view.choose(1);
    expect(view.said()).toContain(
      'S5 refuses: its last term is later. S4 refuses: its log ends in the same term and is longer',
    );
    view.choose(1, 9);
    expect(view.said()).toMatch(
      /^Entry 9 of S1 is safe, whether or not a leader has committed it. S3, S6 and S7 lack it/,
    );
    view.choose(7, 4);
    expect(view.said()).toMatch(
      /^Entry 4 of S7 will be lost. Too many servers will always refuse S7 \(§5.4.1\)/,
    );
  });

  test('an entry that takes two elections to lose names both', async () => {
    const view = await asking('1144/22/133/-/114');
    view.choose(1, 1);
    expect(view.said()).toMatch(
      /on three of five servers, and can still be lost. It takes two elections. S\d wins and truncates the log of S3. Then S2/,
    );
  });

  test('a leader that only writes on the way to a loss says so', async () => {
    const view = await asking('113/113/113/14/113/113/2');
    view.choose(1, 1);
    expect(view.said()).toMatch(/It takes four elections.* wins and writes an entry\./);
  });

  test.each([
    ['1 _ 2 / 1', 'S1’s log has a gap at index 2.', { server: 1, index: 2 }],
    ['1 / 1 3 2', 'In S2’s log, the term drops from 3 to 2 at index 3.', { server: 2, index: 3 }],
    ['113/123', 'S1 and S2 both have term 3 at index 3, but differ before it.', { server: 2, index: 3 }],
    ['12/112', 'Term 2 begins at entry 3 of S2, and also at entry 2 of S1.', { server: 2, index: 3 }],
  ])('%s gets its rule at its cell', async (logs, sentence, cell) => {
    const view = await asking(logs);
    expect(view.said()).toContain(`${sentence} Raft never does this`);
    expect(view.table().wrong?.[0]).toEqual(cell);
    expect(view.table().fates).toBeUndefined();
  });

  test('the story says how far the search went', async () => {
    const view = await asking('12/12/13');
    expect(view.said()).toContain('These logs can arise in term 4, but not in term 3 or earlier.');
    expect(askWords({ ...view.answered(), origin: { type: 'NoRun', byTerm: 6 } }).aside).toContain(
      'No run reaches these logs by term 6.',
    );
    expect(askWords({ ...view.answered(), origin: { type: 'NotDecided' } }).aside).toContain('is unknown');
  });
});

describe('editing', () => {
  test('digits fill one cell after another, and Backspace and undo take them back', async () => {
    const view = await asking('1/1/-');
    view.keys('ArrowDown', 'ArrowDown', 'ArrowDown', ...'129');
    expect(view.logs()).toBe('1/1/129');
    view.keys(...'10 11');
    expect(view.logs()).toBe('1/1/1,2,9,10,11');
    view.keys('Backspace', 'Backspace', 'ArrowDown', '1', 'ArrowUp', 'ArrowUp', 'Home', 'Delete');
    expect(view.logs()).toBe('1/129/1');
    view.command({ type: 'undone' });
    expect(view.logs()).toBe('1/1/129/1');
  });

  test('the indexes of a pasted header stay', async () => {
    const view = await asking('    10 11 12\nS1: 3\nS2: 3 3 4\nS3: 3 3 5');
    view.choose(2, 4);
    expect(view.said()).toMatch(/^Entry 13 of S2 /);
    expect(view.answered().address.logs).toBe('index:10/3/3344/335');
  });

  test('a finger adds entries and up to nine servers', async () => {
    const view = await asking('12');
    view.choose(1, 3);
    view.command({ type: 'termChosen', term: 4 });
    for (let server = 2; server <= 9; server++) view.choose(server);
    view.keys('ArrowDown', 'Enter');
    expect(view.logs()).toBe('124/0/0/0/0/0/0/0/0');
  });

  test('no answer is shown for other logs than it was found for', async () => {
    const view = await asking('figure-8');
    view.command({ type: 'textEdited', text: '12/13/14' });
    expect(view.said()).toMatch(/^S2 and S3 can win .* Searching/);
    view.command({ type: 'textEdited', text: '1/1/1' });
    await view.searched();
    expect(view.said()).toContain('can arise in one term');
    view.command({ type: 'textEdited', text: '1/1/1 y' });
    expect(view.said()).toBe('Log 3: expected a term, such as 2, but found “y”.');
    expect([view.table().candidacies, view.table().fates, view.labels()]).toEqual([undefined, undefined, []]);
  });
});

describe('a run', () => {
  const RUN = 'raft 1\nservers 3\n@400ms C1 put x=1';

  test('gives the logs of its moment, and is as it was after an answer has been played', async () => {
    const view = await asking('', { run: RUN, atUs: 900_000 });
    expect([view.answered().source, view.logs()]).toEqual(['run', '11/11/11']);
    const own = view.session();
    view.press('Let S1 win');
    expect(view.scene()).toMatchObject({
      mode: { type: 'play', question: view.logs() },
      view: 'stage',
      playing: true,
    });
    view.dispatch(given('crash S2'));
    view.dispatch(backToQuestion(view.state()));
    expect(view.session()).toBe(own);
    expect(view.scene()).toMatchObject({
      mode: { type: 'logs' },
      view: 'workbench',
      playing: false,
      atUs: 900_000,
    });
  });

  test('without a rule says which answers are missing, and its link needs the run', async () => {
    const view = await asking('', { run: RUN.replace('\n@', '\noff up-to-date-vote\n@'), atUs: 900_000 });
    expect(view.said()).toMatch(
      /^The rule “up-to-date-vote” is or was off, so the logs alone do not show who can win/,
    );
    expect(view.table().fates).toBeUndefined();
    expect(sharedAddress(view.answered(), null).logs).toBe('');
  });

  test('without entries gives way to Figure 7, until it has some', async () => {
    const view = await asking('');
    expect(view.said()).toContain('Your run has no entries yet');
    view.dispatch({ type: 'scrubbed', atUs: 900_000 }); // as a link does, in slices
    expect(view.answered().source).toBe('run');
  });
});

test('each button of Figure 8 plays a run that shows what it says', async () => {
  const view = await asking('figure-8');
  const atEnd = (label: string) => {
    view.press(label);
    view.dispatch({ type: 'jumpedToEnd' });
    const { servers, violations } = view.frame();
    view.dispatch(backToQuestion(view.state()));
    expect(violations).toEqual([]);
    return {
      leaders: servers.filter(({ role }) => role === 'leader').map(({ id }) => id),
      logs: servers.map(({ log }) => log.map(({ term }) => term)),
    };
  };
  view.choose(5);
  expect(atEnd('Let S5 win').leaders).toEqual(['S5']);
  view.choose(4);
  expect(atEnd('Let S4 try').leaders).toEqual([]);
  view.choose(2, 2);
  expect(atEnd('Show how it is lost').logs.map((log) => log[1])).not.toContain(2);
  expect(atEnd('Show how it is kept').logs.map((log) => log[1])).toEqual([2, 2, 2, 2, 2]);
  view.press('How can these logs arise?');
  expect(logsInAddress(atEnd('Play the story'))).toBe(view.logs());
});

describe('exercises', () => {
  test('the ten puzzles hide their answers, and have the ones that their comments describe', async () => {
    const view = await asking('puzzle');
    const told: string[] = [];
    for (const _ of PUZZLES) {
      await view.searched();
      expect([view.table().candidacies, view.table().fates, view.table().wrong]).toEqual([
        undefined,
        undefined,
        [],
      ]);
      const isAboutOrigin = view.answered().exercise?.prompts[0].about === 'arise';
      if (!isAboutOrigin) expect(view.answered().origin?.type).toBe('Story');
      view.press('Tell me');
      told.push(askWords(view.answered()).text);
      view.command({ type: 'nextAsked' });
    }
    expect(told).toEqual([
      'S2 and S3 can win the next election.',
      'The first three entries of S1 are safe.',
      'These logs cannot arise.',
      'S1, S2 and S4 can win the next election.',
      'Entry 3 of S3 is on two of three servers, and can still be lost.',
      'Entry 3 of S3 is safe, whether or not a leader has committed it.',
      'Entries 3–4 of S3 and entry 3 of S5 will be lost.',
      'These logs can arise in term 4, but not in term 3 or earlier.',
      'These logs cannot arise.',
      'Entry 2 of S1 is on three of five servers, and can still be lost.',
    ]);
  });

  test('a wrong choice is marked, explained and played', async () => {
    const view = await asking('puzzle-1');
    for (const server of [1, 2]) view.choose(server);
    view.press('Check my answer');
    expect(view.said()).toMatch(/^Not quite. S1 cannot win. .* S2 and S3 refuse: their last terms are later/);
    expect(view.table().wrong?.map(({ server }) => server)).toEqual([1, 3]);
    expect(view.labels()).toEqual(['Let S1 try', 'Next puzzle']);
  });

  test('three questions give no later answer away', async () => {
    const view = await asking('figure-8', { ask: 'all' });
    for (const server of [1, 2, 3, 5]) view.choose(server);
    view.press('Check my answer');
    expect(view.said()).toMatch(/^Right. Four servers can win the next election. Choose/);
    for (const { server, index } of cellsOf(view.answered().asked)) {
      view.choose(server, index);
      expect(view.said()).not.toMatch(/safe|lost|arise/);
    }
    view.press('Next question');
    view.choose(4, 1);
    view.press('Check my answer');
    expect(view.said()).toMatch(/^Right. The first entry of S1 is safe. Choose/);
    view.press('Next question');
    view.press('They cannot');
    expect(view.said()).toMatch(/^Not quite. These logs can arise in four terms./);
  });

  test('logs that break a rule are only asked whether they can arise', async () => {
    expect((await asking('21/1', { ask: 'all' })).said()).toMatch(/^Can these logs arise in Raft\?/);
  });
});

test('a question is a link, a frame and a tag, with its answers or without them', async () => {
  const [own, puzzle] = [(await asking('1 1 2\n1\n-')).answered(), (await asking('puzzle-1')).answered()];
  const shared = async (format: ShareFormat, ask: string | null) => {
    const scene = { mode: modeOf('logs', sharedAddress(own, ask)) };
    const url = await urlOf({ run: null, scene }, new LinkMaker(ENGINE), false);
    return snippetText(format, { title: '', url, scene }, 'https://a.example/');
  };
  expect(await shared('link', null)).toBe('https://a.example/?logs=112/1/0');
  expect(await shared('frame', 'all')).toContain(
    'src="https://a.example/frame.html?embed&amp;theme=light&amp;logs=112/1/0&amp;ask=all"',
  );
  expect(await shared('tag', 'win')).toContain(
    '<raft-playground logs="112/1/0" ask="win" theme="page" Style="display:flex;height:640px">',
  );
  expect([sharedAddress(puzzle, '').logs, sharedAddress(puzzle, null).logs]).toEqual([
    'puzzle-1',
    '1111/12/12',
  ]);
});

describe('a server that is down', () => {
  test('in the run is down in its logs too, and the names go into links and played answers', async () => {
    const view = await asking('', { run: 'servers A B C; @0ms timeout A; @100ms crash A', atUs: 101_000 });
    expect(view.said()).toContain('S2 and S3 can win the next election while S1 is down.');
    const { logs } = sharedAddress(view.answered(), null);
    expect(logs).toBe('1/1/1/names:A,B,C/down:S1');
    const copy = await asking(logs);
    copy.press('Let S2 win');
    expect(copy.effects.run.text).toContain('servers A B C');
  });

  test('changes who can win and the link, but no fate', async () => {
    const view = await asking('figure-8');
    const { fates } = view.table();
    view.keys('ArrowDown', 'ArrowDown', 'd');
    expect(view.said()).toContain('S1 and S5 can win the next election while S2 is down.');
    expect(view.labels()).not.toContain('Let S2 try');
    expect(view.table().fates).toEqual(fates);
    expect(view.answered().address.logs).toBe('figure-8/down:S2');
    view.keys('d');
    expect(view.answered().address.logs).toBe('figure-8');
  });

  test('keeps its mark when another server is removed, and when that is undone', async () => {
    const view = await asking('1/11/12/down:S3,S9');
    view.keys('ArrowDown', 'Delete');
    expect(view.answered().address.logs).toBe('11/12/down:S2');
    expect(view.said()).toContain('Nobody can win the next election while S2 is down.');
    view.command({ type: 'undone' });
    expect(view.answered().address.logs).toBe('1/11/12/down:S3');
  });

  test('is part of a shared question about a run', async () => {
    const view = await asking('down:S1', {
      ask: 'win',
      run: 'raft 1;servers 3;begin S1 log 1;begin S2 log 1 1',
    });
    expect(view.said()).toContain('Who can win the next election while S1 is down?');
    expect(sharedAddress(view.answered(), 'win').logs).toBe('1/11/0/down:S1');
    view.choose(2);
    view.press('Check my answer');
    expect(view.said()).toMatch(/^Right/);
  });
});

test.each([
  ['1/1/1/names:A,B,C/down:B,S3', '1/1/1', [2, 3]],
  ['1/1/names:S2,S1/down:S2', '1/1', [2]],
  ['up: 1 2/down: 1 1', 'up: 1 2/down: 1 1', []],
])('the URL of the logs %s says which servers are down', (text, logs, down) => {
  expect(splitAddress(text)).toMatchObject({ logs, down });
});
