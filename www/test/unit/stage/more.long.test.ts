// @vitest-environment happy-dom
// What *More…* finds, and what its results do.

import { render } from 'lit-html';
import { beforeAll, expect, test } from 'vitest';
import { withLabels } from '../../../base/translations/t.ts';
import { COMMANDS, HEADERS, SETTINGS } from '../../../run/scenario/language.ts';
import { RULE_GROUPS } from '../../../run/scenario/rules.ts';
import { isAvailable } from '../../../run/scenario/vocabulary.ts';
import { partitions } from '../../../stage/panels/controls/network.ts';
import { TABS } from '../../../stage/panels/drawer/tabs.ts';
import { find, ITEMS } from '../../../stage/panels/more/find.ts';
import { result } from '../../../stage/panels/more/result.ts';
import { ControlSearch } from '../../../stage/panels/more/search.ts';
import { LABELS } from '../../../stage/state/chinese.ts';
import { drawnPage, loadPage } from '../../drawn-page.ts';
import { usedPage } from '../../used-page.ts';

beforeAll(loadPage);

const FIELD = 'Find a move, fault or setting';
const RUNNING = '#raft+1/servers+5/seed+1/@1ms+timeout+S1/view=stage/at=500ms';
const WAITING = '#raft+1/servers+5/leader+S1/start/move-by-move/view=stage';

const firstThree = (query: string) => find(query, 'stage', 'raft').slice(0, 3);

test('every command, setting, rule and line of the header is found by its name and its label', () => {
  const words = [
    ...COMMANDS.filter(({ label }) => label !== ''),
    ...SETTINGS,
    ...HEADERS.filter(({ name }) => name !== 'begin').map((word) => ({ ...word, label: word.name })),
    ...RULE_GROUPS.flatMap(({ items }) => items),
    ...partitions([], '').map(({ name }) => ({ name, label: name })),
    ...['put', 'get', 'del', 'presets'].map((name) => ({ name, label: name })),
  ];
  for (const among of ['stage', 'controls'] as const)
    for (const word of words) {
      const protocol = 'protocol' in word && word.protocol === '2pc' ? 'twoPhaseCommit' : 'raft';
      for (const query of [word.name, word.label]) {
        const found = find(query, among, protocol).slice(0, 3);
        const names = found.flatMap(({ title, names = [] }) => [title, ...names]);
        expect(names, query).toContain(word.name);
      }
    }
});

test('each tab of the drawer is found by its name, and opens', async () => {
  const page = await usedPage(RUNNING);
  await page.click('More…');
  for (const [id, { label }] of Object.entries(TABS)) {
    await page.fill(FIELD, label);
    await page.click('Show', '.found button');
    expect(page.drawn.scene().drawer).toBe(id);
  }
});

test.each([
  ['group=disk', 'Disk'],
  ['tab=controls', 'Faults'],
  ['pane=controls/group=rules', 'Rules'],
  ['dock=controls/group=start', 'Start'],
])('a released link with %s opens the group %s', async (fields, title) => {
  const page = await usedPage(`#raft+1/servers+3/at=200ms/${fields}`);
  expect(page.texts('.more-head h2')).toEqual([title]);
  await page.press('Escape');
  expect(await page.drawn.share()).not.toMatch(/group|controls|panel/);
});

const WISHES: readonly (readonly [wish: string, title: string])[] = [
  ['slow disk', 'Fsync time'],
  ['reply lost', 'Lose the reply to a client'],
  ['clock', 'Clock drift'],
  ['kill the leader', 'Crash a server'],
  ['pause S3', 'Pause a server'],
  ['I want to see what happens if the leader dies', 'Crash a server'],
  ['make one follower’s disk really slow', 'Fsync time'],
  ['how do I bring the dead node back', 'Restart a server'],
  ['simulate a network partition', 'Split the network'],
  ['partion S1 and S2 from the rest', 'Split off a server'],
  ['partion', 'Split the network'],
  ['partiton', 'Split the network'],
  ['snapshots', 'Take a snapshot'],
  ['hearbeat interval', 'Heartbeat interval'],
  ['drop 30% of the packets', 'Message loss'],
  ['add 200 ms of latency between S1 and S2', 'Network latency'],
  ['run with seven nodes', 'Cluster size'],
  ['use a 3 node cluster', 'Cluster size'],
  ['add a new node to the running cluster', 'Add a server'],
  ['take a node out of the cluster', 'Remove a server'],
  ['force a new election', 'Start an election'],
  ['two candidates at once', 'Start an election'],
  ['hand leadership to S2', 'Transfer the leadership'],
  ['make the election timeout longer', 'Election timeout'],
  ['turn on pre vote', 'PreVote'],
  ['make the leader’s clock run fast', 'Clock drift'],
  ['long garbage collection on the leader', 'Pause a server'],
  ['node loses its data and comes back empty', 'Wipe a disk'],
  ['the disk is out of space', 'Full or lying disk'],
  ['messages arrive out of order', 'Delay the next message'],
  ['deliver the same message twice', 'Duplicate the next message'],
  ['S1 can talk to S2 but not the other way round', 'Cut or mend a link'],
  ['fix the network again', 'Heal the network'],
  ['send lots of writes', 'Start or stop a load'],
  ['get a stale read from a follower', 'Read from a follower'],
  ['use the same settings as etcd', 'Settings of a real system'],
  ['get the same run again', 'Seed'],
  ['show 2PC', 'Protocol'],
  ['slow the animation down', 'Playback speed'],
  ['go back one step', 'Step through time'],
  ['send this to my students', 'Share or embed'],
  ['save a picture for my slides', 'Save pictures and data'],
  ['start from scratch', 'Start over'],
  ['undo that', 'Undo and redo'],
  ['what do the colors mean', 'Keys and colours'],
  ['leader crashes after replicating to only one follower', 'Write to some servers only'],
  ['let servers vote twice', 'One vote per term'],
  ['disable a safety rule to see it break', 'Turn off a rule of Raft'],
  ['put two servers in another data center', 'Move servers far away'],
  ['unplug the leader from the network', 'Split off a server'],
  ['make a follower fall behind', 'Split off a server'],
  ['shut down two servers', 'Crash a server'],
  ['the whole cluster loses power', 'Cut the power'],
  ['make heartbeats stop reaching one follower', 'Cut or mend a link'],
  ['have a client set x to 5', 'Write a value'],
  ['reproduce figure 8', 'Scenarios'],
  ['stop everything so I can explain', 'Playback speed'],
  ['lose the leader’s vote request', 'Drop the next message'],
  ['add a non-voting member', 'Add a learner'],
  ['compact the logs', 'Take a snapshot'],
  ['kill a node', 'Crash a server'],
  ['make the network slow', 'Network latency'],
  ['make the network unreliable', 'Message loss'],
  ['isolate the leader', 'Split off a server'],
  ['change the number of nodes', 'Cluster size'],
  ['what if a server lies', 'Full or lying disk'],
  ['make S2 slow', 'Move servers far away'],
  ['timeouts', 'Timeouts'],
  ['client sends the same request twice', 'Lose the reply to a client'],
];

test('a wish is among the first three results', () => {
  const missed = WISHES.map(([wish, title]) => ({
    wish,
    title,
    found: firstThree(wish).map((item) => item.title),
  }));
  expect(missed.filter(({ title, found }) => !found.includes(title))).toEqual([]);
});

test.each([
  RUNNING,
  WAITING,
  '#raft+1/protocol+two-phase-commit/view=stage',
  '#raft+1/servers+2/clients+0/view=stage',
])('every result has a control in %s', async (link) => {
  const { view, state, dispatch, root } = await drawnPage(link);
  const panel = { viewModel: view(), state: state(), dispatch };
  const items = ITEMS.stage.filter(({ protocol = '' }) =>
    isAvailable({ protocol }, panel.viewModel.frame.protocol),
  );
  render(
    items.map((item) => result(item, '', panel)),
    root,
  );
  const idle = [...root.querySelectorAll('.found')].filter(
    (one) => !one.querySelector('button, input, select'),
  );
  expect(idle.map((one) => one.textContent).filter((text) => !text.includes('not possible now'))).toEqual([]);
});

test.each([
  ['partion S1 and S2 from the rest', 'Split off', /partition (S1 S2 \| S3 S4 S5|S3 S4 S5 .*\| S1 S2)/],
  ['pause s3', 'Pause S3', /pause S3$/],
  ['kill the leader', 'Crash S1', /crash S1$/],
  ['crash two followers', 'Crash S2 S3', /crash S2 S3$/],
  ['power off all servers', /^Power off S1/, /power-off S1 S2 S3 S4 S5$/],
  ['stall the disk of node 4 for 2 seconds', 'Stall', /stall S4 2000ms$/],
  ['cut the link between S2 and S4', 'Cut', /cut S2(<->S4|->S4[\s\S]*cut S4->S2)$/],
  ['drop a heartbeat to S3', 'Drop', /drop Heartbeat S1->S3$/],
  ['the client never gets the reply', 'Drop the reply', /drop Response S1->C1$/],
  ['make S4 the leader', 'Transfer', /transfer S1->S4$/],
  ['101 servers', '101', /^servers 101$/m],
])('“%s” acts with one press of “%s”', async (query, button, line) => {
  const page = await usedPage(RUNNING);
  await page.click('More…');
  await page.fill(FIELD, query);
  await page.click(button, '.found button');
  expect(page.scenario().trim()).toMatch(line);
});

test('a result has its own choice of server, and a setting for all of them is one line', async () => {
  const page = await usedPage(RUNNING);
  await page.click('More…');
  await page.fill(FIELD, 'slow disk');
  await page.fill('Fsync time, at most', '50ms');
  expect(page.scenario()).toContain('set fsync 1ms..50ms');
  await page.fill('Server for Fsync time', 'S2');
  await page.fill('Fsync time, at most', '80ms');
  await page.click('Stall');
  expect(page.scenario()).toMatch(/set fsync S2 1ms..80ms\n.*stall S1/);
});

test.each(['slow disk', 'Make S2’s disk slow', 'disk is slow'])('“%s” first offers one button', (query) => {
  expect(firstThree(query)[0]?.title).toBe('Make a disk slow');
});

test('one button makes a disk slow, and then normal again', async () => {
  const page = await usedPage(`${RUNNING}/panel=more`);
  await page.fill(FIELD, 'slow disk on S2');
  await page.click('Make S2’s disk slow');
  await page.click('Make S2’s disk normal');
  expect(page.scenario()).toMatch(/set fsync S2 100ms\n.*set fsync S2 1ms..3ms/);
});

test('a setting has its servers in its heading, and its details on request', async () => {
  const page = await usedPage(`${RUNNING}/panel=more`);
  await page.fill(FIELD, 'fsync');
  expect(page.texts('.found-head')[0]).toMatch(/^Fsync time.*All servers/);
  expect(page.texts('.found')[0]).not.toMatch(/thesis|sometimes/);
  await page.click('More about Fsync time');
  expect(page.texts('.found')[0]).toMatch(/sometimes.*thesis/);
});

test('while time waits, it lists the moves, and says what needs running timers', async () => {
  const page = await usedPage(WAITING);
  await page.click('More…');
  expect(page.texts('.more-moves button')).toContain('Cut or delay a link…');
  await page.fill(FIELD, 'stall');
  expect(page.texts('.found')[0]).toContain('Needs running timers.');
  await page.fill(FIELD, 'pause S2');
  expect(page.texts('.found')[0]).not.toContain('Needs');
  await page.click('Pause S2');
  expect(page.scenario()).toMatch(/move-by-move[\s\S]*pause S2/);
  expect(page.texts('.found')[0]).toContain('Resume S2');
  await page.fill(FIELD, 'partial replication');
  await page.click('Write to some servers…');
  expect(page.texts('.more-panel, .move-menu h2')).toEqual(['Which servers get the write, besides S1?']);
});

test('a link keeps the open group, and closing forgets it', async () => {
  const page = await usedPage(RUNNING);
  await page.click('More…');
  await page.click(/^Clocks/);
  const link = await page.drawn.share();
  expect((await usedPage(link.slice(link.indexOf('#')))).texts('.more-head h2')).toEqual(['Clocks']);
  await page.press('Escape');
  await page.click('More…');
  expect(page.texts('.more-head h2')).toEqual([]);
  expect(await page.drawn.share()).not.toContain('panel=');
});

test('the controls warn about timing settings that do not fit together', async () => {
  const page = await usedPage(`${RUNNING}/panel=more/group=timing`);
  await page.fill('Heartbeat', '400ms');
  expect(page.texts('.more-body')[0]).toContain(
    'Followers will start elections even though the leader is healthy',
  );
  await page.click('All groups');
  expect(page.names(/^Timing/)).toEqual(['Timing The settings have a warning']);
  await page.press('z');
  expect(page.names(/warning/)).toEqual([]);
});

test('the view Controls has the same search, which accepts each spelling of a term', async () => {
  const page = await usedPage('?scenario=first-value&view=controls');
  for (const typed of ['PreVote', 'pre-vote', 'pre vote', 'pre_vote']) {
    await page.fill(FIELD, typed);
    expect(page.names(/^(PreVote|Ask before starting an election)$/), typed).toHaveLength(2);
  }
});

test('a client’s card leads to its group', async () => {
  const page = await usedPage(`${RUNNING}/select=C1`);
  await page.click('Other operations…');
  expect(page.texts('.more-head h2')).toEqual(['Clients']);
});

test('a Chinese reader finds things in their own words, and in English', () => {
  const wishes = {
    慢盘: 'Make a disk slow',
    '杀掉 leader': 'Crash a server',
    'S2 挂了': 'Crash a server',
    怎么模拟脑裂: 'Split the network',
    时钟回拨: 'Make a clock jump',
    丢包率: 'Message loss',
    扩容: 'Add a server',
    每个任期只投一票: 'One vote per term',
    'slow disk': 'Make a disk slow',
  };
  withLabels(LABELS, () => {
    const search = new ControlSearch(ITEMS.stage);
    for (const [wish, title] of Object.entries(wishes)) expect(search.find(wish)[0]?.title, wish).toBe(title);
  });
});
