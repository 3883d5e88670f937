// @vitest-environment happy-dom
// *Share* on the stage: the sender points at a moment, and the recipient reads its sentence and its rule.

import { beforeAll, expect, test, vi } from 'vitest';
import { panelAreasIn } from '../../../../features/share/panel-targets.ts';
import { LinkMaker } from '../../../../run/scenario/links.ts';
import { OWN_CASE_URL } from '../../../../run/scenario/own-case-url.mjs';
import { withTypedMoves } from '../../../../stage/moves/typed/append.ts';
import { type Move, readMove } from '../../../../stage/moves/typed/kinds.ts';
import { element, opened } from '../../../drawn-figure.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../../drawn-page.ts';
import { ENGINE } from '../../../engine.ts';

beforeAll(loadPage);

/** S1 is cut off with a write that it cannot commit. */
const TIMED = '#raft+1/servers+3/0ms+timeout+S1/100ms+isolate+S1/101ms+C1+put+x=1+via+S1/view=stage/at=130ms';

const textOf = ({ root }: Pick<DrawnPage, 'root'>, selector: string): string =>
  root.querySelector(selector)?.textContent.replace(/\s+/g, ' ').trim() ?? '';
const field = ({ root }: DrawnPage, selector: string) => root.querySelector(selector) as HTMLTextAreaElement;

async function visit(link: string): Promise<DrawnPage> {
  const page = await drawnPage(link.slice(link.indexOf('#')));
  await page.settle(); // the moves and the answer load when they are first drawn
  expect(page.refusals).toEqual([]);
  return page;
}

async function played(header: string, moves: string): Promise<DrawnPage> {
  const start = `raft 1;${header};leader S1;start;move-by-move`.replaceAll(';', '\n');
  const text = withTypedMoves(
    start,
    moves.split('; ').map((one) => readMove(one.split(' ')) as Move),
  );
  return visit(`#${await new LinkMaker(ENGINE).make({ text }, { view: 'stage' }, false)}`);
}

async function openShare(page: DrawnPage): Promise<DrawnPage> {
  await page.press('s');
  await page.settle(); // the form loads when it is first drawn
  return page;
}

async function type(page: DrawnPage, selector: string, value: string): Promise<void> {
  Object.assign(field(page, selector), { value }).dispatchEvent(new Event('input'));
  await page.settle();
}

const toCopy = (page: DrawnPage): Promise<string> =>
  vi.waitUntil(() => field(page, '.share-text').value, { timeout: 30_000, interval: 5 });

test.each([
  ['servers 2;set check-quorum on', 'isolate S2; run 1500ms', /S1 steps down/, /With CheckQuorum/],
  [
    'servers 3',
    'writeUnanswered C1 x=1 S1; otherWrite C2 x=2; retry C1',
    /takes effect only once/,
    /skip repeats/,
  ],
  ['servers 3', 'write C1 x=1; snapshot S1; join S4', /S4 installs a snapshot/, /compacted/],
  ['servers 1', 'joinLearner S2; joinLearner S3; append C1 x=1 S1', /1 of 1 voter/, /Learners do not count/],
  ['servers 3', 'crash S1; timeoutAll S2.S3', /S3 has voted for itself/, /only once per term/],
])(
  'with %s, after %s, the link has the sentence once, and the rule',
  async (header, moves, sentence, rule) => {
    const sender = await openShare(await played(header, moves));
    const answer = field(sender, '#share-answer').value;
    expect(answer).toMatch(sentence);
    const link = await toCopy(sender);
    expect(link).not.toMatch(/comment=|answers=/);
    const page = await visit(link);
    expect(textOf(page, '.finding-sentence')).toBe(answer.replace(/\s+/g, ' '));
    expect(page.root.textContent.split(answer)).toHaveLength(2);
    expect(textOf(page, '.finding-rule')).toMatch(rule);
  },
);

test('a link leads with the move that the sender is looking at, also among moves that take no time', async () => {
  const sender = await played('servers 5', 'crash S5; crash S4; write C1 x=1; crash S1; run 1500ms');
  const leads: string[] = [];
  for (let back = 0; back < 6; back++) {
    leads.push(/deciding=(\d)/.exec(await sender.share())?.[1] ?? '');
    await sender.press('ArrowLeft');
  }
  // A fault shares its panel with *Let it run*.
  expect(leads).toEqual(['5', '5', '4', '3', '2', '1']);
});

test.each([
  ['timers have run', () => visit(TIMED)],
  ['time waits', () => played('servers 3', 'crash S1')],
])('if %s, the tabs differ only in what they copy', async (_, open) => {
  const page = await openShare(await open());
  for (const [tab, copy] of Object.entries({
    Link: ['Copy link'],
    Image: ['Copy image'],
    Embed: ['Copy HTML', 'Copy iframe', 'Copy Markdown'],
  })) {
    await page.click(tab, '.share');
    const controls = page.root.querySelectorAll(
      '.share :is(button, a, input, select, textarea):not(.folded)',
    );
    const names = Array.from(
      controls,
      (one) => (one.getAttribute('aria-label') ?? one.textContent).trim() || one.localName,
    );
    expect(names).toEqual(['Close', 'Link', 'Image', 'Embed', 'input', 'textarea', ...copy, 'Options']);
  }
});

async function embedOf(sender: DrawnPage) {
  await sender.click('Embed', '.share');
  return opened(element((await toCopy(sender)).replace(/<\/?div>|<script.*/g, '')));
}

const answerOf = (embed: DrawnPage) =>
  embed.root.querySelector('.findings-picture')?.getAttribute('aria-label');

test('while timers run, a question makes a story that ends with the sender’s sentence', async () => {
  const sender = await openShare(await visit(TIMED));
  const answer = field(sender, '#share-answer').value;
  expect(await toCopy(sender)).toContain('view=stage');
  await type(sender, '.share-answer input', 'Why is x=1 not committed?');
  expect(field(sender, '#share-answer').value).toBe(answer);
  const page = await visit(await toCopy(sender));
  const rule = /only once a majority \(2 of 3\) has stored it/;
  expect(textOf(page, '.story-title')).toBe('Why is x=1 not committed?');
  expect(textOf(page, '.finding-sentence')).toBe(answer);
  expect(textOf(page, '.finding-rule')).toMatch(rule);

  const embed = await embedOf(sender);
  expect(answerOf(embed)).toMatch(/^Why is x=1 not committed\? /);
  expect(answerOf(embed)).toMatch(rule);
  expect(textOf(embed, '.figure-sentence')).toBe(answer);
  expect(embed.controls()).toContain('Reset');
});

test('the embed of moves is playable, and opens at the panel that the sender has chosen', async () => {
  const moves = 'move+write+C1+x=1/put+x=1/move+crash+S1/crash+S1';
  const sender = await openShare(await visit(`#raft+1/servers+3/leader+S1/move-by-move/${moves}/view=stage`));
  await sender.click('Options', '.share');
  const menu = sender.root.querySelector<HTMLSelectElement>('.share-options select');
  if (!menu) throw new Error('The dialog offers no panels.');
  menu.selectedIndex = 1;
  menu.dispatchEvent(new Event('change'));
  await sender.settle();
  const embed = await embedOf(sender);
  const result = 'Entry 2 (x=1) is on 3 of 3 servers and is committed.';
  expect(field(sender, '#share-answer').value).toContain(result);
  expect(textOf(embed, '.figure-sentence')).toBe(result);
  expect(answerOf(embed)).toContain('2 of 3 is a majority');
  expect(embed.controls()).toContain('Crash S1');
});

test('the stage has the rule too, if the sender chooses it', async () => {
  const sender = await openShare(await visit(TIMED));
  await type(sender, '.share-answer input', 'Why?');
  await sender.press('Escape');
  const page = await visit(await sender.share('The stage'));
  expect(textOf(page, '.shared-answer .finding-rule')).toMatch(
    /only once a majority \(2 of 3\) has stored it/,
  );
});

test('the answer is stored only while it differs from the page’s sentence', async () => {
  const sender = await openShare(await played('servers 3', 'write C1 x=1'));
  const sentence = field(sender, '#share-answer').value;
  for (const [text, isStored] of [
    [`Yes. ${sentence}`, true],
    [sentence, false],
    [' ', false],
  ] as const) {
    await type(sender, '#share-answer', text);
    expect((await toCopy(sender)).includes('/comment='), text).toBe(isStored);
  }
});

test.each([
  ['timers have run', () => visit(TIMED)],
  ['time waits', () => played('servers 3', 'append C1 x=1 S1')],
])('if %s, a Chinese question selects Chinese, and a Japanese one does not', async (_, open) => {
  const sender = await openShare(await open());
  await type(sender, '.share-answer input', '書き込みは失われますか？');
  expect(await toCopy(sender)).not.toContain('lang=zh');
  await type(sender, '.share-answer input', '为什么没有提交？');
  const page = await visit(await toCopy(sender));
  expect(textOf(page, '.finding-sentence')).toBe(field(sender, '#share-answer').value.replace(/\s+/g, ' '));
  for (const part of ['.finding-sentence', '.finding-rule']) {
    expect(textOf(page, part)).toMatch(/\p{sc=Han}/u);
    expect(textOf(page, part)).not.toMatch(/[a-z]+ [a-z]+/);
  }
});

test('a recipient does not read “Your run”', async () => {
  const sender = await visit('#raft+1/0ms+timeout+S1/view=stage/at=200ms');
  await sender.click('Crash S1');
  expect(textOf(sender, 'h1')).toBe('Your run');
  expect(textOf(await visit(await sender.share()), 'h1')).toBe('Crash S1');
});

test('a recipient does not read “Your own case”', async () => {
  const sender = await visit(OWN_CASE_URL);
  expect(textOf(sender, 'h1')).toBe('Your own case');
  await sender.click('Crash S1');
  expect(textOf(await visit(await sender.share('The stage')), 'h1')).toBe('Crash S1');
  const released = OWN_CASE_URL.replace('/view=', '/move+crash+S1/try+crash+S1/view=');
  expect(textOf(await visit(released), 'h1')).toBe('Crash S1');
});

test('a typed position without moves is shared as the stage, and with a question as a story of its steps', async () => {
  const typed = '#raft+1/servers+3/leader+S1/put+x=1+to+nobody/move-by-move/view=stage';
  const sender = await openShare(await visit(typed));
  expect(await toCopy(sender)).toContain('view=stage');
  await type(sender, '.share-answer input', 'Is x=1 committed?');
  const page = await visit(await toCopy(sender));
  expect(textOf(page, '.finding-sentence')).toMatch(/is on 1 of 3 servers/);
  expect(textOf(page, '.finding-rule')).toMatch(/x=1 is only on S1/);
});

test('the picture of a skipped retry shows the value that the servers have kept', async () => {
  const sender = await played('servers 3', 'writeUnanswered C1 x=1 S1; otherWrite C2 x=2; retry C1');
  expect(await sender.share()).toContain('show=cluster+logs+values');
  expect(await (await played('servers 3', 'write C1 x=1')).share()).not.toContain('show=');
});

test('a story with a stale read does not say that it is Raft as in the paper', async () => {
  expect(await (await played('servers 3', 'read C1 x')).share()).toContain('as+in+the+paper');
  expect(await (await played('servers 3', 'stale C1 x S2')).share()).not.toContain('as+in+the+paper');
});

test.each([
  ['servers 2', 'crash S2; remove S2', 'with+the+single-server+membership+changes+of+the+thesis'],
  ['servers 3', 'transfer S1 S2', 'starts+like+this'],
  ['servers 3;set no-op off', 'write C1 x=1', 'starts+like+this'],
  ['servers 3;set membership when-applied', 'remove S2', 'starts+like+this'],
  ['servers 3;set pre-vote on', 'remove S2', 'with+PreVote'],
])('with %s, the opening caption is true of %s', async (header, moves, caption) => {
  const link = await (await played(header, moves)).share();
  expect(link).toContain(caption);
  expect(link).not.toContain('as+in+the+paper');
});

test('Figure 8 (c), with timers, has the rule about an entry of an earlier term', async () => {
  const sender = await openShare(await visit('#raft+1/scenario=figure-8/view=stage/at=733ms/play=0'));
  await type(sender, '.share-answer input', 'Why is x=1 not committed?');
  const page = await visit(await toCopy(sender));
  expect(textOf(page, '.finding-rule')).toMatch(
    /x=1 is from term 2, so S1 must first get an entry of term 4/,
  );
});

test('the areas of the panels are read in per cent of the image', () => {
  const svg =
    '<svg width="200" height="400"><rect x="20" data-panel="2" y="100" width="50" height="40"/></svg>';
  expect(panelAreasIn(svg)).toEqual([{ number: 2, place: 'left:10%;top:25%;width:25%;height:10%' }]);
});
