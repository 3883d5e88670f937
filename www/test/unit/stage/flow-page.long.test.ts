// @vitest-environment happy-dom
// The message flow on the stage: where it appears, what it shows after a rewind, and how it changes the past.

import { beforeAll, describe, expect, test } from 'vitest';
import { liveFlow } from '../../../diagrams/trace-queries/flow/live.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../../../run/scenario/fresh-run.ts';
import { movesOf } from '../../../stage/moves/run-moves.ts';
import { drawnPage, loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';
import { sentences } from '../../flow.ts';

beforeAll(loadPage);

const linkTo = (text: string, options: string) => `#${ENGINE.linkOf(text)}/view=stage/${options}`;

async function opened(
  link = linkTo(FRESH_RUN, `at=${FRESH_RUN_US / 1000}ms`),
  size?: { width: number; height: number },
) {
  const page = await drawnPage(link, size);
  function reader() {
    for (;;) {
      const flow = liveFlow(page.session(), page.view(), movesOf(page.view().scenario).moves);
      if (!flow.isBehind) return flow.reader;
    }
  }
  async function settle() {
    await page.settle();
    reader();
    await page.settle();
  }
  await settle();
  const cells = (within: ParentNode, name: RegExp) =>
    [...within.querySelectorAll('.flow-cell')].filter((one) =>
      name.test(one.getAttribute('aria-label') ?? ''),
    );
  return {
    ...page,
    reader,
    rows: () => sentences(reader().rows.lines),
    has: (selector: string) => page.root.querySelector(selector) !== null,
    card: () => page.root.querySelector('.inspect-card')?.textContent,
    async wait(ms: number) {
      page.dispatch({ type: 'scrubbed', atUs: page.scene().atUs + ms * 1000 });
      await settle();
    },
    async choose(row: RegExp, mark?: RegExp) {
      // Rows far above the visible ones are not drawn.
      if (cells(page.root, row).length === 0) page.root.querySelector<HTMLElement>('.earlier-moves')?.click();
      const [whole] = cells(page.root, row);
      const cell = mark && whole?.parentNode ? cells(whole.parentNode, mark).at(-1) : whole;
      expect(cell).toBeDefined();
      cell?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
      await settle();
    },
  };
}

async function afterWrite() {
  const page = await opened();
  await page.click('Write x=2');
  await page.wait(200);
  return page;
}

const from = (rows: string[], first: RegExp) => rows.slice(rows.findIndex((row) => first.test(row)));
const matching = (...patterns: RegExp[]) => patterns.map((one) => expect.stringMatching(one));

test('the manual’s first experiment takes at most 16 rows, and no command reads the run again', async () => {
  const page = await opened();
  const reader = page.reader();
  for (const label of ['Split', 'Write on each side', 'Heal']) {
    await page.click(label);
    await page.wait(450);
  }
  const rows = from(page.rows(), /^partition/);
  expect(rows.join('\n')).toMatch(/leads.*2 of 5.*healed.*S3 steps down.*replaces x=2/s);
  expect(rows.length).toBeLessThanOrEqual(16);
  expect(page.reader()).toBe(reader);
  // Nobody was told that x=2 is done, so its strike is grey.
  expect([page.has('.removed.harmless'), page.has('.removed:not(.harmless)')]).toEqual([true, false]);
});

test('it gives away no ending, and keeps what was seen after a rewind', async () => {
  const page = await opened(linkTo(`${FRESH_RUN}@600ms crash S3`, 'at=500ms'));
  page.session().lookAhead(2e6, 1e6);
  await page.wait(0);
  expect(page.rows()).not.toContain('S3 crashed');
  await page.wait(200);
  expect(page.has('.is-ahead')).toBe(false);
  await page.wait(-200);
  expect(page.root.querySelector('.move-heading.is-later')?.textContent).toContain('Crash the leader, S3');
});

describe('what if', () => {
  test.each([
    [
      'All are lost',
      matching(/request lost; 1 of 5$/, /heartbeat.*entry 3 is missing/, /append x=2.*committed$/, /done/),
      true,
    ],
    [
      'All are lost, and S3 crashes',
      matching(/request lost/, /^S3 crashed/, /leads$/, /no-op.*committed$/),
      false,
    ],
  ])('“%s” takes two clicks, has a link, and is undone at once', async (label, expected, survives) => {
    const page = await afterWrite();
    const before = { text: page.view().text, atUs: page.scene().atUs, rows: page.rows() };
    await page.choose(/append x=2/);
    await page.click(label);
    expect(page.scene().playing).toBe(true);
    await page.wait(900);
    expect(from(page.rows(), /append x=2/)).toEqual(expect.arrayContaining(expected));
    const leader = page.view().frame.servers.find(({ up, role }) => up && role === 'leader');
    expect(leader?.log.some(({ text }) => text === 'x=2')).toBe(survives);
    expect((await opened(await page.share())).rows()).toEqual(page.rows());
    await page.click('Undo');
    expect({ text: page.view().text, atUs: page.scene().atUs, rows: page.rows() }).toEqual(before);
  });

  test.each([
    ['The request is lost', /S4: request lost/],
    ['The reply is lost', /S4: ok, reply lost/],
    ['It arrives late', /S4: ok, arrives later.*the held message S3 → S4 arrives/],
    ['S4 crashes first', /S4: request lost.*S4 crashed/],
  ])('“%s” changes that one message', async (label, expected) => {
    const page = await afterWrite();
    await page.choose(/append x=2/, /^S4/);
    expect(page.view().frame.messages).toContainEqual(expect.objectContaining({ to: 'S4', text: 'x=2' }));
    await page.click(label);
    await page.wait(600);
    expect(from(page.rows(), /append x=2/).join()).toMatch(expected);
  });

  test('three appends are lost one after another, then the leader crashes, and a link replays that', async () => {
    const page = await afterWrite();
    for (const follower of [/^S1/, /^S2/, /^S4/]) {
      await page.choose(/append x=2/, follower);
      expect(page.card()).not.toContain('discards');
      await page.click('The request is lost');
      await page.wait(200);
    }
    await page.choose(/append x=2/);
    await page.click('S3 crashes after sending');
    await page.wait(100);
    const holders = page.view().frame.servers.filter(({ log }) => log.some(({ text }) => text === 'x=2'));
    expect(holders.map(({ id, up }) => `${id} ${up}`)).toEqual(['S3 false', 'S5 true']);
    expect(from(page.rows(), /append x=2/)).toEqual(
      matching(/S1, S2, S4: request lost; S5: ok/, /^S3 crashed/),
    );
    expect((await opened(await page.share())).rows()).toEqual(page.rows());
  });

  test.each([1, 500])(
    'changes at different times of a round add up if each is watched for %i ms, and each is one undo',
    async (ms) => {
      const page = await afterWrite();
      const texts: string[] = [];
      for (const [follower, label] of [
        [/^S5/, 'The reply is lost'],
        [/^S4/, 'It arrives late'],
        [/^S1/, 'The request is lost'],
        [/^S2/, 'It arrives late'],
      ] as const) {
        texts.unshift(page.view().text);
        await page.choose(/append x=2/, follower);
        await page.click(label);
        expect(page.scene().playing).toBe(true);
        await page.wait(ms);
      }
      await page.wait(500);
      expect(from(page.rows(), /append x=2/)[0]).toMatch(
        /S1: request lost.*S2, S4: ok, arrives later; S5: ok, reply lost/,
      );
      expect((await opened(await page.share())).rows()).toEqual(page.rows());
      for (const text of texts) {
        await page.click('Undo');
        expect(page.view().text).toBe(text);
      }
    },
  );

  test('a change is a move that names its message', async () => {
    const page = await afterWrite();
    await page.choose(/append x=2/, /^S4/);
    await page.click('It arrives late');
    await page.wait(600);
    const titles = Array.from(page.root.querySelectorAll('.move-title'), (one) => one.textContent);
    expect(titles.slice(-2)).toEqual(['Hold AppendEntries S3 → S4', 'Deliver AppendEntries S3 → S4']);
  });

  test('a late message still arrives after a change to a later round', async () => {
    const page = await afterWrite();
    await page.choose(/append x=2/, /^S4/);
    await page.click('It arrives late');
    await page.wait(100);
    await page.choose(/x=2 done/);
    await page.click('The reply is lost');
    await page.wait(500);
    expect(page.rows().join()).toMatch(/x=2 done; C1: reply lost.*the held message S3 → S4 arrives/);
  });

  test('the narrator names every loss, and does not take refusals for silence', async () => {
    const page = await opened();
    await page.wait(40); // so that the repair takes long enough to be narrated
    await page.click('Write x=2');
    await page.wait(200);
    await page.choose(/append x=2/);
    await page.click('All are lost');
    expect(page.root.textContent).toContain('to S1, S2, S4 and S5 was lost.');
    await page.wait(300);
    const stuck = page.view().narration?.steps.find(({ text }) => text === 'S3 cannot commit x=2.');
    expect(stuck?.aside).toContain('It has retried after a refusal');
  });

  test('the card warns of later commands, whose rows then go, and which can be played again', async () => {
    const page = await afterWrite();
    await page.click('Crash S3');
    await page.wait(50);
    if (page.has('[aria-label="Messages of move 1"][aria-expanded=false]'))
      await page.click('Messages of move 1');
    await page.choose(/append x=2/, /^S4/);
    expect(page.card()).toContain('This starts a variation without the later command “crash S3”.');
    await page.click('The request is lost');
    expect(page.rows()).not.toContain('S3 crashed');
    // Losing a message replaces no move.
    expect(page.root.textContent).toContain('One later move has not been played.');
    await page.click('Play the rest');
    await page.wait(50);
    const titles = Array.from(page.root.querySelectorAll('.move-title'), (one) => one.textContent);
    expect(titles.slice(1)).toEqual(['Write x=2', 'Drop AppendEntries S3 → S4', 'Crash the leader, S3']);
  });
});

test('a card leads to the reply and to the sequence diagram, and a link restores each', async () => {
  const page = await afterWrite();
  await page.choose(/append x=2/, /^S4/);
  await page.click('The reply');
  expect(page.card()).toContain('AppendEntriesReply from S4 to S3');
  const copy = await opened(await page.share());
  expect([copy.card(), copy.rows()]).toEqual([page.card(), page.rows()]);
  await page.click('Show each message');
  for (const { root } of [page, await opened(await page.share())])
    expect(root.querySelector('svg.sequence')?.textContent).toMatch(/append x=2.*commits entry 3/s);
});

test('it is open on a wide page and closed on a phone, unless the link says otherwise', async () => {
  const wide = await opened();
  expect([wide.has('.flow-rows'), wide.has('.stage-logs')]).toEqual([true, true]);
  await wide.click('Explain');
  expect((await opened(await wide.share())).has('.stage-flow')).toBe(false);
  const size = { width: 390, height: 844 };
  const phone = await opened(undefined, size);
  expect(phone.has('.stage-flow')).toBe(false);
  await phone.click('Explain');
  const copy = await opened(await phone.share(), size);
  expect([copy.has('.flow-rows'), copy.has('.stage-logs')]).toEqual([true, false]);
});

test('an embed with all controls has the moves too', async () => {
  const embed = await opened();
  embed.store.apply({ type: 'hostChanged', host: { isEmbedded: true } });
  await embed.settle();
  expect(embed.root.querySelector('.stage-flow')).not.toBeNull();
});
