// @vitest-environment happy-dom
// A visitor solves the challenges of *Break Raft*. They know only what the hints say, and use only the stage's controls.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { RULES } from '../../../generated/rules.ts';
import { immediateLink } from '../../../run/scenario/links.ts';
import { TASK_PAGE } from '../../../stage/panels/stage/task-code.ts';
import { TIME } from '../../../stage/scene/formats.ts';
import { challengeOf, drawChallenge } from '../../../tools/break/challenge-card.ts';
import { beginSearch } from '../../../tools/break/search-task.ts';
import { RULES_WITHOUT_CHALLENGE, solutionOf, startOf } from '../../../tools/break/solution.ts';
import { loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';
import { sample } from '../../sample.ts';
import { usedPage } from '../../used-page.ts';

const CHALLENGES: string[] = RULES.map(([rule]) => rule).filter(
  (rule) => !RULES_WITHOUT_CHALLENGE.includes(rule),
);
const module = new WebAssembly.Module(readFileSync('www/pkg/raft_worker_wasm_bg.wasm'));

beforeAll(() => Promise.all([loadPage(), TASK_PAGE.load()]));

type Page = Awaited<ReturnType<typeof usedPage>>;

function solutionFor(rule: string) {
  const search = beginSearch(module, { type: 'without', rule });
  let report = search.advance(100_000);
  while (!report.done) report = search.advance(100_000);
  search.free();
  const solution = solutionOf(report);
  if (solution === null) throw new Error(`${rule} has no challenge.`);
  return solution;
}

async function challengePage(rule: string): Promise<Page> {
  const challenge = challengeOf(ENGINE, rule, solutionFor(rule));
  const notes = { view: 'stage', at: TIME.write(challenge.startUs) };
  const page = await usedPage(`#${immediateLink(ENGINE, startOf(challenge.solution.text), notes)}`);
  const { store, dispatch, settle } = page.drawn;
  let hints = 0;
  const showHint = () => hints++;
  store.apply({
    type: 'hostChanged',
    host: {
      drawTask: (run, sentence) => drawChallenge(challenge, run, { hints, sentence, showHint, dispatch }),
    },
  });
  await settle();
  return page;
}

const namesIn = (words: string): string[] => words.match(/[SC]\d/g) ?? [];

/** Leaves exactly these chips of a row pressed. */
async function select(page: Page, row: string, names: readonly string[]): Promise<void> {
  const chips = `${row} > .chip`;
  for (const name of page.texts(`${chips}[aria-pressed=true]`).flatMap(namesIn))
    await page.click(name, chips);
  for (const name of names) await page.click(name, chips);
}

const selectServers = (page: Page, words: string) => select(page, '.more-body .chips', namesIn(words));

async function selectLink(page: Page, from = '', to = ''): Promise<void> {
  await page.fill('From', from);
  await page.fill('To', to);
}

async function onCard(page: Page, server = '', button: string): Promise<void> {
  await page.click(new RegExp(`^${server}, `), '.cluster [role=button]');
  await page.click(new RegExp(`^${button}`), '.inspect-card button');
}

const mainButton = (page: Page, name: string) => page.click(new RegExp(`^${name}`), '.main-controls button');
const inPanel = (page: Page, name: string) => page.click(new RegExp(`^${name}`), '.more-body button');

const MEMBER_BUTTONS: Readonly<Record<string, string>> = {
  add: 'Add',
  remove: 'Remove',
  'change the voters to': 'Make these the voters',
};

/** What a visitor does about each kind of hint, once they have opened the group of *More…* that it names. */
const WAYS: readonly (readonly [RegExp, (page: Page, ...words: string[]) => Promise<unknown>])[] = [
  [/^See what has happened\.$/, async () => {}],
  [/^Let (S\d) time out\.$/, (page, server) => onCard(page, server, 'Time out')],
  [/^(Crash|Restart|Power off|Pause|Resume) (S\d)\.$/, (page, verb, server) => onCard(page, server, verb)],
  [/^Tell S\d to transfer leadership to (S\d)\.$/, (page, server) => onCard(page, server, 'Transfer')],
  [/^(Heal the network|End the partition between the servers)\.$/, (page) => mainButton(page, 'Heal')],
  [/^Let C1 write\.$/, (page) => mainButton(page, 'Write')],
  [
    /^Let C\d write\. \(Click (C\d)\)$/,
    async (page, client) => {
      await page.click(new RegExp(`\\b${client}\\b`), '.cluster .client');
      await page.click(/^Write/, '.stage-aside button, .stage-detail button');
    },
  ],
  [
    /^(Crash|Restart|Power off) (.*)\. \(More/,
    async (page, verb, servers) => {
      await selectServers(page, servers);
      await inPanel(page, `${verb} S`);
    },
  ],
  [
    /[Ss]eparate (.*) from (.*)\. \(More… › Network › Other…, with both sides\)$/,
    async (page, one, other) => {
      await inPanel(page, 'Other…');
      await select(page, '[aria-label="New split"] > .row:not([role])', namesIn(one));
      await select(page, '[aria-label="The other side"]', namesIn(other));
      await inPanel(page, 'Split them off');
    },
  ],
  [
    /^Cut the link from (\w+) to (\w+)\./,
    async (page, from, to) => {
      await selectLink(page, from, to);
      await inPanel(page, 'Cut');
    },
  ],
  [
    /^(Drop|Hold|Duplicate|Deliver) the (?:next )?(\w+) from (\w+) to (\w+)\./,
    async (page, verb, kind, from, to) => {
      await selectLink(page, from, to);
      await page.fill('Kind', kind);
      await inPanel(page, verb);
    },
  ],
  [
    /^Let (C\d) write every (.*?)\. \(More/,
    async (page, client, time) => {
      await page.fill('Client', client, '[aria-label=Load] select');
      await page.fill('Time', time);
      await inPanel(page, 'Start$');
    },
  ],
  [
    /^Let (C\d) (write|read) (\w+)(?:=(\w+))?(?: via (S\d))?\. \(More… › Clients(?:, in the mode .*\((.*)\))?\)$/,
    async (page, client, verb, key, value, via = 'default', mode = 'default') => {
      await page.fill('Client', client);
      await page.fill('Operation', verb === 'write' ? 'put' : 'get');
      await page.fill('Key', key);
      await (verb === 'write' ? page.fill('Value', value) : page.fill('Mode', mode));
      await page.fill('First server', via);
      await inPanel(page, 'Send');
    },
  ],
  [
    /^Tell (S\d) to take a snapshot\./,
    async (page, server) => {
      await selectServers(page, server);
      await inPanel(page, '(Take a )?[Ss]napshot$');
    },
  ],
  [
    /^Tell (S\d|the leader) to (add|remove|change the voters to) (.*)\. \(More/,
    async (page, via, verb, servers) => {
      await selectServers(page, servers);
      await page.fill('Send to', via);
      await inPanel(page, MEMBER_BUTTONS[verb] ?? '');
    },
  ],
  [/^Set “(.*)” to (?:on|off)\. \(More/, (page, label) => page.click(label, '.more-body [role=switch]')],
  [
    /^Set “(.*)” of (S\d) to (.*)\. \(More/,
    async (page, label, server, value) => {
      await selectServers(page, server);
      await page.fill(`${label}, at least`, value);
    },
  ],
];

async function follow(page: Page, hint: string): Promise<void> {
  const [, group] = /More… › (\w+)/.exec(hint) ?? [];
  if (group) {
    await mainButton(page, 'More…');
    if (page.names('All groups').length > 0) await page.click('All groups');
    await page.click(new RegExp(`^${group} `), '.more-groups button');
  }
  const [pattern, way] = WAYS.find(([pattern]) => pattern.test(hint)) ?? [];
  if (!pattern || !way) throw new Error(`No control is known for “${hint}”`);
  await way(page, ...(pattern.exec(hint)?.slice(1) ?? []));
  // An open card or panel takes the room of the hints on a phone.
  if (page.texts('.stage-grid:not(.detail-none)').length > 0) await page.press('Escape');
}

/** `read` is how the visitor understands a hint. */
async function solve(page: Page, read = (hint: string) => hint): Promise<void> {
  const LAST = '.task-hints li:last-child';
  while (page.names('Hint').length > 0) {
    await page.click('Hint');
    const hint = page
      .texts(LAST)
      .join()
      .replace(/^At .*?: /, '');
    await page.click(/./, `${LAST} button`);
    await follow(page, read(hint));
  }
  expect(page.texts('.task-card').join(), page.scenario()).toMatch(/Solved.*and met the challenge/);
}

test.each([...new Set(['client-session', ...sample(CHALLENGES, 48)])])(
  'the hints solve the challenge without %s',
  async (rule) => solve(await challengePage(rule)),
  300_000,
);

test.runIf(process.env.SWEEP)(
  'Write changes no setting, so it can stand in for a hint’s client',
  async () => {
    const page = await challengePage('commit-majority');
    await solve(page, (hint) => hint.replace(/^Let C\d write.*/, 'Let C1 write.'));
    expect(page.scenario()).not.toMatch(/storage|client-retry|client-window/);
  },
  300_000,
);

test('the rule stays off whichever size or rules are chosen', async () => {
  const page = await challengePage('election-majority');
  expect(page.names(/^\d servers$/)).toEqual([]);
  await page.click(/^PreVote/);
  await mainButton(page, 'More…');
  await page.click(/^Start /, '.more-groups button');
  await page.click('One more');
  expect(page.scenario()).toMatch(/servers 4.*off election-majority/s);
}, 300_000);
