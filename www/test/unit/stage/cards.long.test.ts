// @vitest-environment happy-dom
// The cards of the selection, as a user opens and uses them.

import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { TraceReader } from '../../../base/engine/trace-reader.ts';
import { RULES } from '../../../generated/rules.ts';
import { checkText } from '../../../run/explain/checks.ts';
import { messageConclusion, partiesOf } from '../../../run/explain/conclusions.ts';
import { type DrawnPage, drawnPage, loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';
import { REFUSED_VOTE } from '../../refused-vote.ts';
import { sample } from '../../sample.ts';

beforeAll(loadPage, 60_000);

const texts = ({ root }: DrawnPage, selector: string): string[] =>
  [...root.querySelectorAll(selector)].map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim());
const text = (page: DrawnPage, selector: string): string => texts(page, selector).join(' ');
const marked = ({ root }: DrawnPage, kind: string) =>
  [...root.querySelectorAll(`.${kind}.marked`)].map(
    (one) => one.getAttribute('aria-label')?.split(/[:,]/)[0],
  );

const PENDING = '#raft+1/servers+3/0ms+timeout+S1/100ms+crash+S2+S3/110ms+C1+put+x=1+via+S1';

async function skipFailedCheck(page: DrawnPage): Promise<void> {
  page.root.querySelector<HTMLElement>('.stops .link')?.click();
  await page.settle();
}

describe.each(['stage', 'workbench'])('in the view %s', (view) => {
  const at = (ms: number, more = '') => drawnPage(`${REFUSED_VOTE}/view=${view}/at=${ms}ms${more}`);

  test('a refusal shows the request, the checks and the entries that were compared', async () => {
    const page = await at(18);
    await page.click('S2 to S1');
    expect(text(page, '.inspect-title')).toBe('Why S2 refused its vote');
    expect(text(page, '.inspect-body > .tiles')).toBe('term 4 lastLogIndex 4 lastLogTerm 2');
    expect(texts(page, '.inspect-body > ol .finds')).toEqual([
      '4 is later than 3, so S2 moves to term 4.',
      'It has not voted in term 4.',
      'It ends in term 2, and S2’s in term 3.',
    ]);
    expect(text(page, '.conclusion')).toContain('S2 refuses: its own log ends in a later term.');
    expect(marked(page, 'entry')).toEqual(['S1 entry 4', 'S2 entry 3']);
    expect(marked(page, 'server')).toEqual(['S1', 'S2']);
    expect(texts(page, '.inspect-actions button')).toEqual(['Drop', 'Hold', 'Deliver now', 'Duplicate']);
  });

  test.each([
    ['partition+S1+|+S2+S3+S4+S5', 'S1', 'Write'],
    ['crash+S1', 'S1', 'Move far away'],
    ['timeout+S3', 'S3', 'Read'],
    ['cut+S1->S2', 'S1-S2', 'Cut S2 → S1'],
  ])('a button keeps its action when %s changes the other buttons', async (command, selection, label) => {
    const page = await drawnPage(
      `#raft+1/0ms+timeout+S1/110ms+${command}/view=${view}/at=100ms/select=${selection}`,
    );
    const buttons = () => [...page.root.querySelectorAll('#inspector button')];
    const [count, button] = [buttons().length, buttons().find((one) => one.textContent.startsWith(label))];
    page.dispatch({ type: 'scrubbed', atUs: 111_000 });
    await page.settle();
    expect(buttons()).not.toHaveLength(count);
    expect(buttons().find((one) => one === button)?.textContent).toContain(label);
  });

  test('a button that moves a server keeps its side', async () => {
    const splits = '0ms+partition+S1+S2+|+S3+|+S4+S5/110ms+partition+S1+|+S2+S3+|+S4+S5';
    const page = await drawnPage(`#raft+1/${splits}/view=${view}/at=100ms/select=S2`);
    const button = [...page.root.querySelectorAll('#inspector button')].find(
      (one) => one.getAttribute('aria-label') === 'Move to S3',
    );
    page.dispatch({ type: 'scrubbed', atUs: 111_000 });
    await page.settle();
    expect(texts(page, '#inspector button b')).toContain('Move to S1');
    expect(button?.getAttribute('aria-label')).toBe('Move to S3');
  });

  test('keys go through the messages, and a link opens one that has arrived', async () => {
    const page = await at(5);
    for (const key of 'ooO') await page.press(key);
    expect(text(page, '.inspect-title')).toBe('RequestVote from S1 to S2');
    expect(text(page, '.conclusion')).toMatch(/^On arrival, S2 refuses/);
    const later = await at(200, `/${/select=[\w.]+/.exec(await page.url())}`);
    expect(text(later, '.conclusion')).toMatch(/^At 14.1 ms, S2 refuses/);
    expect(texts(later, '.inspect-actions')).toEqual([]);
  });

  test('the card of a duplicate says so, and when it arrives', async () => {
    const page = await at(5);
    await page.click('S1 to S2');
    await page.click('Duplicate');
    await page.click('S1 to S2, requests a vote, term 4, a copy');
    expect(text(page, '#inspector')).toMatch(/The network duplicated this message\..*due ?15.0 ms/);
  });

  test('a server says what is not on disk yet', async () => {
    expect(text(await at(14.2, '/select=S3'), '.tiles')).toContain('votedFor S1 (none on disk)');
    expect(text(await at(22, '/select=S3'), '.tiles')).toContain('currentTerm 4 votedFor S1 log 3 entries');
  });

  test('a harmless replay without a rule can be undone, and offers the counterexample', async () => {
    const page = await at(18);
    const before = page.text();
    await page.click('S2 to S1');
    await skipFailedCheck(page);
    expect(page.scene().playing).toBe(true);
    expect(text(page, '.without-rule')).toContain('No violation follows.');
    page.dispatch({ type: 'scrubbed', atUs: 15_000 });
    expect(page.frame().servers[1]?.votedFor).toBe('S1');
    await page.click('Undo');
    expect([page.text(), page.frame().atUs, text(page, '.without-rule')]).toEqual([before, 18_000, '']);
    await page.click('S2 to S1');
    await skipFailedCheck(page);
    await page.click('See the rule’s counterexample');
    expect(page.state().preset).toBe('broken/up-to-date-vote');
  });

  test('a server’s card leads to its links, and says which are cut', async () => {
    const page = await at(100, '/select=S1');
    const link = () => page.root.querySelector<HTMLElement>('.server-links button');
    for (const [action, label] of [
      ['Cut S2 → S1', 'S2 (cut one way)'],
      ['Cut S1 → S2', 'S2 (cut)'],
    ] as const) {
      link()?.click();
      await page.settle();
      await page.click(action);
      await page.press('1');
      expect(link()?.textContent).toBe(label);
    }
  });

  test('a link is cut and mended both ways at once', async () => {
    const page = await at(100, '/select=S1-S2');
    await page.click('Cut both ways');
    expect(page.frame().cuts).toHaveLength(2);
    if (view === 'stage') page.dispatch({ type: 'linkSelected', from: 'S1', to: 'S2' });
    await page.settle();
    await page.click('Restore both ways');
    expect(page.frame().cuts).toEqual([]);
  });

  test.each(['Drop', 'Hold', 'Duplicate'])('a link’s card can %s its next message', async (verb) => {
    const page = await at(100, '/select=S1-S2');
    await page.click(`${verb} the next message from S2 to S1`);
    expect(page.text()).toMatch(new RegExp(`${verb} .*S2 ?-> ?S1`, 'i'));
  });

  test('a client says why its write is pending', async () => {
    const page = await drawnPage(`${PENDING}/view=${view}/at=150ms`);
    await page.click('Client C1');
    expect(text(page, '.inspect-facts')).toContain('put x=1 since 110');
    expect(text(page, '.inspect-answer')).toMatch(/^Why is it pending\? .*S1/);
  });
});

test('on the stage, an event has a card, which leads to its causes', async () => {
  const page = await drawnPage(`${PENDING}/view=stage/at=150ms/select=C1`);
  await page.click('Show the event');
  expect(text(page, '.inspect-title')).toMatch(/^Event at 123.8/);
  const cause = page.root.querySelector<HTMLElement>('.inspect-card .because button');
  const what = cause?.textContent;
  cause?.click();
  await page.settle();
  expect(text(page, '.conclusion b')).toBe(what);
  await page.press('Escape');
  expect(texts(page, '.inspect-card')).toEqual([]);
});

test.each(['S2', 'S2.3'])('the card of %s leaves the sentence to the run', async (selection) => {
  const link = `${REFUSED_VOTE}/view=stage/at=18ms`;
  const told = text(await drawnPage(link), '.stage-text');
  const page = await drawnPage(`${link}/select=${selection}`);
  expect(text(page, '.inspect-title')).toContain('S2');
  expect(text(page, '.stage-text')).toBe(told);
});

test('an entry of an earlier term is committed by a later entry, not by its copies', async () => {
  const page = await drawnPage(`${REFUSED_VOTE}/view=stage/at=200ms/select=S1.4`);
  expect(text(page, '.conclusion')).toBe(
    'Entry 4 is committed: an entry of the leader’s own term reached a majority.',
  );
  await page.click('S1 entry 5');
  expect(text(page, '.conclusion')).toBe('Entry 5 is committed: a majority has it on disk.');
});

test('an entry’s card agrees with itself while the entry is replicated and committed', async () => {
  const questions = new Set<string>();
  for (let ms = 208; ms <= 290; ms += 6)
    for (const owner of ['S1', 'S2']) {
      const page = await drawnPage(
        `#raft+1/0ms+timeout+S1/200ms+C1+put+x=1+via+S1/view=stage/at=${ms}ms/select=${owner}.2`,
      );
      if (text(page, '.tiles') === '') continue;
      const isCommitted = text(page, '.tiles').includes('committed yes');
      const question = texts(page, '.inspect-answer h3').find((one) => one.startsWith('Why'));
      questions.add(`${isCommitted}: ${question}`);
      const confirmed = texts(page, '.inspect-table td:last-child').filter((one) => one === 'yes').length;
      if (!isCommitted) expect(text(page, '.finds')).toContain(`Confirmed by ${confirmed} of 5`);
    }
  expect([...questions].sort()).toEqual([
    'false: Why is it not committed?',
    'true: Why does S2 not know that it is committed?',
    'true: undefined',
  ]);
});

test('in Figure 8, skipping the check of the term loses a committed entry', async () => {
  const scenario = readFileSync('scenarios/broken/own-term-commit.raft', 'utf8').replace(
    /^(off|expect) .*$/gm,
    '',
  );
  const page = await drawnPage(`#${ENGINE.linkOf(scenario)}/view=stage/at=391ms/select=S1.2`);
  expect(text(page, '.conclusion')).toContain('Entry 2 of S1 is not committed.');
  await skipFailedCheck(page);
  expect(text(page, '.without-rule')).toContain('A committed entry is lost');
  await page.click('Skip to it');
  expect(page.frame().violations.map(({ property }) => property)).toContain('LeaderCompleteness');
});

test.each(
  sample(
    RULES.map(([rule]) => rule),
    9,
  ),
)('without %s, each conclusion agrees with the trace', (rule) => {
  const session = ENGINE.open(readFileSync(`scenarios/broken/${rule}.raft`, 'utf8'));
  session.seek(session.scenario().endUs);
  const trace = new TraceReader(session);
  const events = session.events(0, 1200);
  const arrivals = events.slice(0, 1000).filter(({ event }) => event.type === 'Delivered');
  expect(arrivals.length).toBeGreaterThan(0);
  for (const { seq, cause } of arrivals) {
    const message = session.inspectMessage(cause ?? 0);
    if (!message?.checks.length) continue;
    const notes = events.flatMap((one) =>
      one.cause === seq && one.event.type === 'Noted' ? one.event.note : [],
    );
    const { text } = messageConclusion(message, null, trace);
    const words = [text, ...message.checks.flatMap((check) => checkText(check, partiesOf(message)))];
    expect(words.join(' ')).not.toMatch(/undefined|null|NaN/);
    expect(/^S\d+ refuses/.test(text), text).toBe(notes.some(({ type }) => type.endsWith('Refused')));
    expect(/^S\d+ votes for/.test(text), text).toBe(
      notes.some((note) => note.type === 'VoteGranted' && `S${note.candidate}` === partiesOf(message).from),
    );
    expect(/wins/.test(text), text).toBe(
      notes.some((note) => note.type === 'Became' && note.role === 'leader'),
    );
  }
});

test('a refusal names the later term, also if the other log is longer than the candidate’s', async () => {
  const page = await drawnPage('#raft+1/begin+S1+log+1/begin+S2+log+1+1+3/1ms+timeout+S1/view=stage/at=6ms');
  await page.click('S1 to S2');
  expect(text(page, '.conclusion')).toContain('its own log ends in a later term');
});

test('an entry stays committed after all servers have restarted', async () => {
  const all = 'S1+S2+S3+S4+S5';
  const page = await drawnPage(
    `${REFUSED_VOTE}/300ms+crash+${all}/310ms+restart+${all}/view=stage/at=320ms/select=S2.5`,
  );
  expect(text(page, '.conclusion')).toMatch(
    /^Entry 5 is committed.* S2 forgot its commit index in the crash\.$/,
  );
  expect(text(page, '.inspect-answer')).toContain('commitIndex is not kept on disk');
});

test('a request to a server that will be down has no checks', async () => {
  const page = await drawnPage(`${REFUSED_VOTE}/9ms+crash+S2/view=stage/at=6ms`);
  await page.click('S1 to S2');
  expect(text(page, '.notice')).toMatch(/^It never reaches S2\. \w/);
  expect(texts(page, '.checks-made')).toEqual([]);
});

test('a card and its sentence use the author’s names', async () => {
  const page = await drawnPage(`?controls=explore&names=A,B,C,D,E${REFUSED_VOTE}/view=stage/at=18ms`);
  page.dispatch({ type: 'sceneChanged', changes: { controls: 'explore' } });
  await page.settle();
  await page.click('B to A');
  expect(text(page, '.inspect-title')).toBe('Why B refused its vote');
  expect(text(page, '.inspect-card, .stage-text')).not.toMatch(/S\d/);
});

test.each([
  [
    'own-timeout',
    1_500,
    /^It heard from S1 1\.5\d* s ago, and follows it until its own election timer fires, which is due in [\d.]+ s\.$/,
  ],
  ['own-timeout', 500, /until its own election timer fires/],
  ['min-timeout', 500, /the minimum election timeout is 1 s\.$/],
])('with sticky-until %s, a card names the timer that applies after %i ms', (until, ms, answer) => {
  const session = ENGINE.open(
    `raft 1;servers 3;set election-timeout 1s..60s;set stickiness on;set sticky-until ${until};@0s timeout S1;@1s crash S1;@${1_000 + ms}ms timeout S2`,
  );
  session.seek((1_000 + ms + 6) * 1_000);
  const request = session.frame(1, 0).messages.find(({ to }) => to === 'S3');
  const [check] = session.inspectMessage(request?.seq ?? 0)?.checks ?? [];
  expect(check && checkText(check, { from: 'S2', to: 'S3' })[1]).toMatch(answer);
});

test.each([
  ['S3.2', ''],
  ['S1.2', '@100ms C1 put x=1 via S1;'],
])('the entry %s does not wait for a deposed leader', async (entry, write) => {
  const scenario = `raft 1;servers 3;seed 211;@0ms timeout S1;@96ms partition S1 | S2 S3;${write}@310ms crash S2;@400ms end`;
  const page = await drawnPage(`#${ENGINE.linkOf(scenario)}/view=stage/at=400ms/select=${entry}`);
  expect(text(page, '.inspect-body')).toContain('needs a new leader: S1’s term is over.');
  expect(text(page, '.inspect-body')).not.toContain('S1, the leader');
});

test.each([
  ['400ms+crash+S3', 'S3', 'S3 forgot its commit index in the crash.', 'not kept on disk'],
  ['400ms+crash+S3/401ms+restart+S3', 'S3', 'S3 forgot its commit index in the crash.', 'not kept on disk'],
  ['228ms+crash+S1', 'S1', 'S1 does not know that.', 'does not know this yet'],
])(
  'after %s, the card tells a forgotten commit from one that %s never knew',
  async (faults, id, aside, why) => {
    const page = await drawnPage(
      `#raft+1/set+latency+10ms/0ms+timeout+S3/200ms+C1+put+x=1+via+S3/${faults}/view=stage/at=402ms/select=${id}.2`,
    );
    expect(text(page, '.conclusion')).toContain(aside);
    expect(text(page, '.inspect-answer')).toContain(why);
  },
);
