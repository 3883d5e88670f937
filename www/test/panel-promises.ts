// What each action of *More…* and of *Timeouts* promises. This file is long because it is a table with a row for each.

import { expect } from 'vitest';
import { parseValue } from '../base/engine/engine.ts';
import { isMoveByMove } from '../base/engine/scenario.ts';
import { exceptions, isOn, isSameValue, type SettingName, settingValue } from '../base/engine/settings.ts';
import { isBlocked } from '../diagrams/cluster/partition-sides.ts';
import type { Event, Frame, ServerFrame, TimeRange, Value } from '../generated/engine.ts';
import { DEFAULTS } from '../generated/settings.ts';
import { leaderOf, reachedBy } from '../run/explain/quorum.ts';
import { SETTINGS, type SettingWord } from '../run/scenario/language.ts';
import { RULE_GROUPS } from '../run/scenario/rules.ts';
import { sliderSteps, VALUE_FIELDS } from '../run/scenario/slider-steps.ts';
import { hasAll, systemPresets } from '../run/scenario/system-presets.ts';
import { RULE_OPTIONS, rulesOf } from '../stage/moves/rule-sets.ts';
import { TABS } from '../stage/panels/drawer/tabs.ts';
import { MOVE_ITEMS } from '../stage/panels/more/moves.ts';
import { SETTING_ITEMS } from '../stage/panels/more/settings.ts';
import { RULE_TEXTS, SIZES } from '../stage/panels/stage/tools.ts';
import { PANES } from '../stage/scene/fields.ts';
import { VIEW_NAMES } from '../stage/state/layout.ts';
import type { usedPage } from './used-page.ts';

type Name = string | RegExp;
type Of<Type extends Event['type']> = Extract<Event, { type: Type }> & { atUs: number };

/** An action under way on a page. */
export interface Trial {
  readonly page: Awaited<ReturnType<typeof usedPage>>;
  readonly isSplit: boolean;
  /** The frame just before the action. */
  readonly before: Frame;
  /** The leader of the latest term, just before the action. */
  readonly leader: string;
  /** The name of the control that was used. */
  readonly label: string;
  /** The value of a field in the result, just before the action. */
  shown(name: string): string;
  now(): Frame;
  /** The events since the action. */
  events<Type extends Event['type']>(type: Type): Of<Type>[];
  /** These use the controls of the result or group. */
  click(name: Name): Promise<void>;
  fill(name: Name, value: string): Promise<void>;
  /** Adds lines to the scenario. */
  give(lines: string): Promise<void>;
  /** Presses *Write* in the bottom bar. */
  write(): Promise<void>;
}

export interface PanelAction {
  /** The control that makes the promise. */
  readonly control: Name;
  /** What it is set to, if it is no button. */
  readonly value?: string;
  /** Tells apart the actions of one control. */
  readonly when?: string;
  readonly prepare?: (trial: Trial) => unknown;
  /** The reason with which it is disabled, on a healthy and on a split stage. */
  readonly obstacle?: readonly [healthy: RegExp | null, split: RegExp | null];
  /** The simulated time that passes before the promise is checked. */
  readonly ms?: number;
  readonly promise?: (trial: Trial) => unknown;
}

const does = (
  control: Name,
  promise: PanelAction['promise'],
  rest: Partial<PanelAction> = {},
): PanelAction => ({
  control,
  ...(promise && { promise }),
  ...rest,
});

const refuses = (control: Name, reason: RegExp, rest: Partial<PanelAction> = {}): PanelAction => ({
  control,
  obstacle: [reason, reason],
  when: 'without effect',
  ...rest,
});

const after = (lines: string, ms = 0): Partial<PanelAction> => ({
  when: `after ${lines}`,
  async prepare({ give, page }) {
    await give(lines);
    await page.wait(ms);
  },
});

const ids = (all: readonly { id: string }[]): string[] => all.map(({ id }) => id);
const server = (frame: Frame, id: string) => frame.servers.find((one) => one.id === id) as ServerFrame;
const chosen = (trial: Trial, title: string): string[] => trial.shown(`Server for ${title}`).split(' ');
const serversOf = (events: readonly { server: number }[]): string[] => events.map((one) => `S${one.server}`);
/** The running followers of the latest leader. */
const followers = (frame: Frame): string[] => {
  const leader = leaderOf(frame)?.id ?? '';
  return reachedBy(frame, leader).filter((id) => id !== leader);
};

/** The servers that the label names are in this state. */
const leaves =
  (state: Partial<ServerFrame>) =>
  ({ label, now }: Trial) => {
    const named = label.match(/S\d/g) ?? [];
    expect(named).not.toEqual([]);
    for (const id of named) expect(server(now(), id)).toMatchObject(state);
  };

const hitsLeader = (state: Partial<ServerFrame>) => (trial: Trial) => {
  expect(trial.label).toContain(trial.leader);
  leaves(state)(trial);
};

/** Exactly these links between servers are blocked. */
function expectBlocked(frame: Frame, isMeant: (from: string, to: string) => boolean): void {
  const all = ids(frame.servers);
  const links = all.flatMap((from) => all.filter((to) => to !== from).map((to) => [from, to] as const));
  expect(links.filter(([from, to]) => isBlocked(from, to, frame))).toEqual(
    links.filter((link) => isMeant(...link)),
  );
}

function answers(trial: Trial) {
  return trial.events('Returned').map(({ outcome }) => outcome);
}

/** The messages on the link that the form showed. */
function sentOnLink({ events, shown }: Trial): number[] {
  return events('Sent').flatMap(({ packet, message }) =>
    packet.type === 'Raft' &&
    `S${packet.message.from}` === shown('From') &&
    `S${packet.message.to}` === shown('To')
      ? message
      : [],
  );
}

const holdsNext = (trial: Trial) =>
  expect(trial.events('Held').map(({ message }) => message)).toEqual(sentOnLink(trial).slice(0, 1));

function hurriesNext(trial: Trial): void {
  const hurried = trial.events('Sent').filter(({ atUs, arrivesUs }) => arrivesUs - atUs < 100);
  expect(hurried.map(({ message }) => message)).toEqual([sentOnLink(trial)[0]]);
}

/** How long the writes of a server took to sync. */
async function syncUs(trial: Trial, id: string): Promise<number> {
  const fromUs = trial.now().atUs;
  await trial.write();
  await trial.page.wait(600);
  const [written, synced] = (['Written', 'Synced'] as const).map((type) =>
    trial.events(type).find((one) => `S${one.server}` === id && one.atUs >= fromUs),
  );
  return (synced?.atUs ?? Number.NaN) - (written?.atUs ?? 0);
}

const spare: Partial<PanelAction> = { prepare: ({ click }) => click('Start S6') };
const startsSpare = does('Start S6', ({ now }) => {
  expect(server(now(), 'S6')).toMatchObject({ up: true, lastIndex: 0 });
  expect(now().configuration.voters).not.toContain('S6');
});

const choosing = (pick: (frame: Frame) => readonly string[]): Partial<PanelAction> => ({
  ms: 600,
  async prepare({ click, now }) {
    for (const id of pick(now())) await click(id);
  },
});
const majority = (frame: Frame): string[] =>
  [leaderOf(frame)?.id ?? '', ...followers(frame).slice(0, 2)].sort();

const FAULTS: Readonly<Record<string, readonly PanelAction[]>> = {
  'Crash a server': [does(/^Crash/, hitsLeader({ up: false }))],
  'Restart a server': [
    does(/^Restart/, leaves({ up: true }), after('crash S2')),
    refuses(/^Restart/, /No server is down/),
  ],
  'Cut the power': [does(/^Power off/, hitsLeader({ up: false, unpowered: true }))],
  'Power a server on': [
    does(/^Power on/, leaves({ up: true, unpowered: false }), after('power-off S2')),
    refuses(/^Power on/, /No server is down/),
  ],
  'Pause a server': [does(/^Pause/, hitsLeader({ paused: true }))],
  'Freeze a machine and its clock': [
    does(/^Freeze/, async (trial) => {
      hitsLeader({ paused: true })(trial);
      await trial.page.wait(100);
      await trial.give(`resume ${trial.leader}`);
      expect(server(trial.now(), trial.leader).clockAheadUs).toBe(-100_000);
    }),
  ],
  'Resume a paused server': [
    does(/^Resume/, leaves({ paused: false }), after('pause S2')),
    refuses(/^Resume/, /No server is paused/),
  ],
  'Start an election': [does(/^Time out/, leaves({ role: 'candidate' }))],
  'Transfer the leadership': [
    does('Transfer', ({ now, shown }) => expect(leaderOf(now())?.id).toBe(shown('New leader')), { ms: 300 }),
    does('Transfer', ({ now }) => expect(leaderOf(now())?.id).toBe('S2'), {
      when: 'to S2',
      prepare: ({ fill }) => fill('New leader', 'S2'),
      obstacle: [null, /cannot reach S2/],
      ms: 300,
    }),
  ],
  'Make a disk slow': [
    does(/^Make .* slow/, async (trial) => {
      expect(trial.label).toContain(trial.leader);
      expect(await syncUs(trial, trial.leader)).toBeGreaterThanOrEqual(100_000);
    }),
    does(/^Make .* normal/, async (trial) => expect(await syncUs(trial, trial.leader)).toBeLessThan(4000), {
      prepare: ({ click }) => click(/^Make .* slow/),
    }),
  ],
  'Stall a disk': [
    does('Stall', async (trial) => expect(await syncUs(trial, trial.leader)).toBeGreaterThanOrEqual(300_000)),
  ],
  'Wipe a disk': [
    does('Wipe', (trial) =>
      expect(server(trial.now(), chosen(trial, 'Wipe a disk').join()).lastIndex).toBe(0),
    ),
  ],
  'Back up a disk': [
    does('Back up', async ({ give, write, page, before, leader, now }) => {
      await write();
      await page.wait(100);
      await give(`restore-backup ${leader}`);
      expect(server(now(), leader).lastIndex).toBe(server(before, leader).lastIndex);
    }),
  ],
  'Restore a backup': [
    does(
      'Restore backup',
      (trial) => expect(serversOf(trial.events('BackupRestored'))).toEqual(chosen(trial, 'Restore a backup')),
      after('backup S1 S2 S3 S4 S5', 10),
    ),
    refuses('Restore backup', /has no backup/),
  ],
  'Make a clock jump': [
    does('Jump', ({ now, leader }) => expect(server(now(), leader).clockAheadUs).toBe(500_000)),
  ],
  'Take a snapshot': [
    does('Take a snapshot', ({ now }) => {
      for (const { snapshot, lastApplied } of now().servers) expect(snapshot?.lastIndex).toBe(lastApplied);
    }),
    refuses('Take a snapshot', /applied entries/, { prepare: ({ click }) => click('Take a snapshot') }),
  ],
};

const alone = (id: string) => (from: string, to: string) => from === id || to === id;
const reaches = (frame: Frame) =>
  ids(frame.servers)
    .map((id) => reachedBy(frame, id).length)
    .sort();

const NETWORK: Readonly<Record<string, readonly PanelAction[]>> = {
  'Split the network': [
    does('Split', ({ now, leader }) => {
      expect(reaches(now())).toEqual([2, 2, 3, 3, 3]);
      expect(reachedBy(now(), leader)).toHaveLength(2);
    }),
    does('Choose the sides…', async ({ page, now }) => {
      await page.click('S4', '.notice button');
      await page.click('Split them off');
      expectBlocked(now(), alone('S4'));
    }),
  ],
  'Split off a server': [
    does('Split off', ({ now, leader }) => expect(reachedBy(now(), leader)).toEqual([leader])),
    refuses('Split off', /side of their own/, { prepare: ({ click }) => click('Split off') }),
  ],
  'Heal the network': [
    does('Heal', ({ now }) => expectBlocked(now(), () => false), { obstacle: [/is whole/, null] }),
  ],
  'Leader split off': [
    does('Leader split off', ({ now, leader }) => expectBlocked(now(), alone(leader))),
    refuses('Leader split off', /no leader/, { prepare: ({ give }) => give('crash S1 S3 S4 S5') }),
  ],
  'Leader in minority': [
    does('Leader in minority', ({ now, leader }) => {
      expect(reaches(now())).toEqual([2, 2, 3, 3, 3]);
      expect(reachedBy(now(), leader)).toHaveLength(2);
    }),
  ],
  'Leader cannot receive': [
    does('Leader cannot receive', ({ now, leader }) => expectBlocked(now(), (_, to) => to === leader)),
  ],
  'Leader cannot send': [
    does('Leader cannot send', ({ now, leader }) => expectBlocked(now(), (from) => from === leader)),
  ],
  Bridge: [does('Bridge', ({ now }) => expect(reaches(now())).toEqual([3, 3, 3, 3, 5]))],
  Ring: [
    does('Ring', ({ now }) =>
      expectBlocked(now(), (from, to) => [2, 3].includes(Math.abs(Number(from[1]) - Number(to[1])))),
    ),
  ],
  'Cut or mend a link': [
    does('Cut', ({ before, now, shown }) => {
      const link = [shown('From'), shown('To')] as const;
      expect([before, now()].map((frame) => isBlocked(...link, frame))).toEqual([false, true]);
    }),
    does('Mend', ({ now, shown }) => expect(reachedBy(now(), shown('From'))).toContain(shown('To')), {
      prepare: ({ click }) => click('Cut'),
    }),
    refuses('Mend', /is not cut/),
    does(/: mend$/, ({ now }) => expect(now().cuts).toEqual([]), after('cut S4->S5')),
  ],
  'Drop the next message': [
    does(
      'Drop',
      (trial) => {
        const dropped = trial.events('Lost').filter(({ because }) => because === 'dropped');
        expect(dropped.map(({ message }) => message)).toEqual(sentOnLink(trial).slice(0, 1));
      },
      { ms: 120 },
    ),
  ],
  'Lose the reply to a client': [
    does('Drop the reply', async (trial) => {
      await trial.write();
      await trial.page.wait(1900);
      const dropped = trial.events('Lost').filter(({ because }) => because === 'dropped');
      const sent = trial.events('Sent');
      const reply = sent.find(({ message }) => message === dropped[0]?.message)?.packet;
      if (reply?.type !== 'Response') throw new Error('No reply was lost.');
      const requests = sent.filter(({ packet }) => packet.type === 'Request' && packet.op === reply.op);
      expect(requests.length).toBeGreaterThan(1);
      expect(trial.events('Returned').find(({ op }) => op === reply.op)?.outcome.type).toBe('Ok');
    }),
    refuses('Drop the reply', /cannot reach a majority/, {
      prepare: ({ give, now }) => give(`isolate ${leaderOf(now())?.id}`),
    }),
  ],
  'Delay the next message': [does('Hold', holdsNext, { ms: 120 })],
  'Deliver a held message': [
    does('Deliver', hurriesNext, { ms: 120 }),
    does(
      'Deliver',
      ({ before, events }) => {
        const held = before.messages.find(({ heldUs }) => heldUs !== null);
        expect(events('Delivered').map(({ message }) => message)).toContain(held?.id);
      },
      {
        when: 'with a held message',
        async prepare({ give, page, shown }) {
          await give(`hold message ${shown('From')}->${shown('To')}`);
          await page.wait(60);
        },
      },
    ),
  ],
  'Duplicate the next message': [
    does(
      'Duplicate',
      (trial) => {
        const [copy] = trial.events('Duplicated');
        const arrived = trial.events('Delivered').map(({ message }) => message);
        expect(arrived).toEqual(expect.arrayContaining([sentOnLink(trial)[0], copy?.message]));
      },
      { ms: 120 },
    ),
  ],
  'Move servers far away': [
    does('Move far away…', async (trial) => {
      await trial.page.fill(/^$/, '80', '#distance');
      trial.page.drawn.root.querySelector('.distance')?.dispatchEvent(new Event('submit'));
      const link = { from: chosen(trial, 'Move servers far away').join(), to: trial.leader };
      expect(settingValue(trial.now().settings, 'latency', link).minUs).toBe(80_000);
    }),
  ],
};

const hasMember =
  (kind: 'voters' | 'learners') =>
  ({ now }: Trial) => {
    expect(now().configuration[kind]).toContain('S6');
    expect(server(now(), 'S6').commitIndex).toBeGreaterThan(0);
  };

const MEMBERS: Readonly<Record<string, readonly PanelAction[]>> = {
  'Add a server': [does('Add a server', hasMember('voters'), { ms: 800 })],
  'Remove a server': [
    does(
      'Remove',
      (trial) =>
        expect(trial.now().configuration.voters).not.toContain(chosen(trial, 'Remove a server').join()),
      { ms: 200 },
    ),
  ],
  'Add a learner': [
    startsSpare,
    does('Add as learner', hasMember('learners'), { ...spare, ms: 500 }),
    refuses('Add as learner', /Choose a server/),
  ],
  'Add a voter': [
    startsSpare,
    does('Add', hasMember('voters'), { ...spare, ms: 500 }),
    refuses('Add', /Choose a server/),
  ],
  'Change several voters at once': [
    does(
      'Make these the voters',
      ({ now, before }) =>
        expect(now().configuration).toMatchObject({ voters: majority(before), outgoing: [] }),
      choosing(majority),
    ),
    refuses('Make these the voters', /Choose a server/),
  ],
  'Force a new cluster': [
    does(
      'Recover',
      ({ now }) =>
        expect(server(now(), 'S2')).toMatchObject({
          commitIndex: server(now(), 'S2').lastIndex,
          configuration: { voters: ['S2'] },
        }),
      choosing(() => ['S2']),
    ),
    refuses('Recover', /Choose a server/),
  ],
  'Start a spare server': [startsSpare],
};

const sends = (promise: (trial: Trial) => unknown, rest: Partial<PanelAction> = {}): PanelAction[] => [
  does('Send', promise, { ms: 400, ...rest }),
];
const stored = ({ now, leader }: Trial) =>
  server(now(), leader).state.map(({ key, value }) => `${key}=${value}`);
const writing: Partial<PanelAction> = { prepare: ({ fill }) => fill('Value', '7') };

const CLIENTS: Readonly<Record<string, readonly PanelAction[]>> = {
  'Write a value': sends(
    (trial) => expect([answers(trial)[0]?.type, ...stored(trial)]).toEqual(['Ok', 'x=7']),
    writing,
  ),
  'Read a value': sends((trial) => expect(answers(trial)).toMatchObject([{ type: 'Ok', value: '1' }])),
  'Read from a follower': sends((trial) => {
    expect(answers(trial)).toMatchObject([{ type: 'Ok', value: '1' }]);
    const asked = trial
      .events('Sent')
      .flatMap(({ packet }) => (packet.type === 'Query' ? `S${packet.to}` : []));
    expect(asked.map((id) => server(trial.before, id).role)).toEqual(['follower']);
  }),
  'Delete a key': sends((trial) => expect([answers(trial)[0]?.type, ...stored(trial)]).toEqual(['Ok'])),
  'Write without waiting for a majority': sends((trial) => {
    const reply = trial.events('Sent').find(({ packet }) => packet.type === 'Response');
    expect(reply?.atUs).toBeLessThan(trial.events('Committed')[0]?.atUs ?? 0);
    expect([answers(trial)[0]?.type, ...stored(trial)]).toEqual(['Ok', 'x=7']);
  }, writing),
  'Start or stop a load': [
    does(
      'Start',
      (trial) => expect(answers(trial).filter(({ type }) => type === 'Ok').length).toBeGreaterThan(3),
      { ms: 1500 },
    ),
    does(/^Stop C/, ({ events }) => expect(events('Invoked').length).toBeLessThan(2), {
      prepare: ({ click }) => click('Start'),
      ms: 1000,
    }),
    refuses(/^Stop C/, /has no load/),
  ],
  'Add a client': [
    does(/^Add C/, ({ now, before, label }) =>
      expect(ids(now().clients)).toEqual([...ids(before.clients), label.slice(4)]),
    ),
  ],
  'Show a caption': [
    does('Say', ({ page }) => expect(page.texts('.stage-text').join()).toContain('Look here.'), {
      prepare: ({ fill }) => fill('Text', 'Look here.'),
    }),
    refuses('Say', /Enter a text/),
  ],
  'End the run': [does('End the run', ({ now }) => expect(now().ended).toBe(true))],
};

const scene = ({ page }: Trial) => page.drawn.scene();
const scenarioOf = ({ page }: Trial) => page.drawn.session().scenario();
const opens = (control: string, selector: string): PanelAction[] => [
  does(control, ({ page }) => expect(page.texts(selector)).not.toEqual([])),
];
const shows = (overlay: string): PanelAction[] => [
  does('Open', (trial) =>
    expect([scene(trial).overlay, trial.page.texts('dialog').length]).toEqual([overlay, 1]),
  ),
];
const moves = (control: string, isRight: (atUs: number, beforeUs: number) => boolean): PanelAction =>
  does(control, ({ now, before }) => expect(isRight(now().atUs, before.atUs)).toBe(true));

const PAGE: Readonly<Record<string, readonly PanelAction[]>> = {
  'Cluster size': [...SIZES, 11, 21, 51, 101].map((size) =>
    does(String(size), ({ now }) => expect(now()).toMatchObject({ servers: { length: size }, groups: null })),
  ),
  'Replay with other rules': RULE_OPTIONS.map((rule) =>
    does(RULE_TEXTS[rule].label, (trial) => {
      expect(rulesOf(scenarioOf(trial))).toContain(rule);
      expect(scenarioOf(trial).script.some(({ command }) => command.type === 'partition')).toBe(
        trial.isSplit,
      );
    }),
  ),
  'Turn off a rule of Raft': opens('Show the rules', '.more-body .rule'),
  'Move by move': [does('Move by move', (trial) => expect(isMoveByMove(scenarioOf(trial))).toBe(true))],
  Timeouts: opens('Open', '.timeouts .time-slider'),
  'Compare reads': opens('Open', '.read-cell'),
  'Ask the logs': [does('Open', (trial) => expect(scene(trial).mode.type).toBe('logs'))],
  'Start over': [
    does(
      'Start over',
      ({ now }) => expect([now().groups, now().servers.filter(({ up }) => up).length]).toEqual([null, 5]),
      after('crash S2'),
    ),
  ],
  'Undo and redo': [
    does('Undo', ({ now }) => expect(server(now(), 'S2').up).toBe(true), after('crash S2')),
    does('Undo', ({ now }) => expect(now().groups).toBeNull(), { obstacle: [/nothing to undo/, null] }),
    does('Redo', ({ now }) => expect(server(now(), 'S2').up).toBe(false), {
      async prepare({ give, click }) {
        await give('crash S2');
        await click('Undo');
      },
    }),
    refuses('Redo', /nothing to/),
  ],
  Variations: shows('branches'),
  Scenarios: shows('scenarios'),
  // The editor is another page, which the element opens when it hears this action.
  'Edit this run': [
    does('Open the editor', async ({ page, click }) => {
      const heard: string[] = [];
      page.drawn.store.subscribe(({ type }) => heard.push(type));
      await click('Open the editor');
      expect(heard).toContain('editorRequested');
    }),
  ],
  'Playback speed': [
    does('Play', (trial) => expect(scene(trial).playing).toBe(true)),
    does('Speed', (trial) => expect(scene(trial).speed).toBe(2), { value: '2' }),
  ],
  'Step through time': [
    moves('To the start', (atUs) => atUs === 0),
    moves('Event back', (atUs, beforeUs) => atUs < beforeUs && atUs > beforeUs - 50_000),
    moves('Event forward', (atUs, beforeUs) => atUs > beforeUs && atUs < beforeUs + 50_000),
    {
      ...moves('To the end', (atUs, beforeUs) => atUs >= beforeUs + 100_000),
      prepare: ({ page }) => page.wait(-100),
    },
  ],
  'Pause at violations': [
    does('Pause at violations', ({ page }) => expect(page.drawn.state().pausesAtViolation).toBe(false)),
  ],
  ...Object.fromEntries(
    Object.entries(TABS).map(([id, { label }]) => [
      label,
      [
        does('Show', (trial) =>
          expect([scene(trial).drawer, ...trial.page.texts('.drawer [aria-selected=true]')].join()).toContain(
            `${id},${label}`,
          ),
        ),
      ],
    ]),
  ),
  'Share or embed': opens('Share', '.share'),
  'Save pictures and data': shows('export'),
  Present: opens('Present', '.present-grid'),
  Analysis: opens('Show', '#analysis-lines'),
  'Show one view alone': PANES.map((view) =>
    does(VIEW_NAMES[view], (trial) => expect(scene(trial).view).toBe(view)),
  ),
  'Keys and colours': shows('help'),
  Lessons: shows('lessons'),
  ...Object.fromEntries(
    MOVE_ITEMS.map(({ title }) => [
      title,
      // truth/move-labels.ts checks the moves that it then offers.
      [does('Let time wait', (trial) => expect(isMoveByMove(scenarioOf(trial))).toBe(true))],
    ]),
  ),
};

const flightsUs = ({ events }: Trial) => events('Sent').map(({ atUs, arrivesUs }) => arrivesUs - atUs);
const timeoutsUs = ({ events }: Trial, timer: string) =>
  events('TimerSet').flatMap((one) => (one.timer === timer ? one.deadlineUs - one.atUs : []));
const expectWithin = (all: readonly number[], { minUs, maxUs }: TimeRange) => {
  expect(all).not.toEqual([]);
  expect(all.filter((us) => us < minUs || us > maxUs)).toEqual([]);
};

/** The times of the trace follow the sliders of *Timeouts*. */
async function expectTimes(trial: Trial): Promise<void> {
  await trial.page.wait(150);
  const { settings } = trial.now();
  const heartbeatUs = settingValue(settings, 'heartbeat');
  expectWithin(timeoutsUs(trial, 'election'), settingValue(settings, 'election-timeout'));
  expectWithin(timeoutsUs(trial, 'heartbeat'), { minUs: heartbeatUs, maxUs: heartbeatUs });
  expectWithin(flightsUs(trial), settingValue(settings, 'latency'));
}

/** The settings whose effect shows at once. The engine's tests have a scenario for each of the others. */
const EFFECTS: Partial<Record<SettingName, (trial: Trial) => unknown>> = {
  'election-timeout': expectTimes,
  heartbeat: expectTimes,
  latency: expectTimes,
  loss: ({ events }) => expect(events('Lost').map(({ because }) => because)).toContain('loss'),
  duplicate: ({ events }) => expect(events('Duplicated')).not.toEqual([]),
  drift: ({ now, leader }) => expect(server(now(), leader).clockAheadUs).toBeGreaterThan(0),
};

const TYPED: Readonly<Record<string, string>> = {
  range: '400ms',
  time: '70ms',
  share: '40%',
  drift: '50%',
  rate: '200kB/s',
  number: '7',
};

/** One action for each choice of a setting, or for its field, and one for its slider. Each is then reset. */
function settingActions(word: SettingWord, title: string): PanelAction[] {
  const { name, kind, values, scope } = word;
  const valueIn = (frame: Frame, { leader }: Trial): Value =>
    settingValue(frame.settings, name, scope === 'server' ? leader : null);
  const takes = (expected: (trial: Trial) => unknown) => async (trial: Trial) => {
    const value = valueIn(trial.now(), trial);
    expect(typeof value === 'object' ? value.maxUs : value).toBe(expected(trial));
    await trial.click(
      `Reset ${title} to ${trial.page
        .names(new RegExp(`^Reset ${title} to `))[0]
        ?.split(' to ')
        .at(-1)}`,
    );
    expect(isSameValue(valueIn(trial.now(), trial), valueIn(trial.before, trial))).toBe(true);
  };
  if (values[0] === 'on')
    return [
      does(
        title,
        takes(() => (DEFAULTS[name] === 'on' ? 'off' : 'on')),
      ),
    ];
  const current = name === 'storage' ? 'write-first' : DEFAULTS[name];
  if (kind === 'choice')
    return values
      .filter((one) => one !== current)
      .map((value) =>
        does(
          title,
          takes(() => value),
          { value, when: value },
        ),
      );
  const field = kind === 'range' ? `${title}, at most` : title;
  const value = TYPED[kind] ?? '';
  const typed = does(
    field,
    async (trial) => {
      await EFFECTS[name]?.(trial);
      await takes(() => parseValue(VALUE_FIELDS[kind], value))(trial);
    },
    { value, ms: EFFECTS[name] ? 300 : 1 },
  );
  const step = sliderSteps(word).length - 3;
  return [
    typed,
    does(
      `${field}, slider`,
      takes(() => sliderSteps(word)[step]),
      { value: String(step), ms: 1 },
    ),
  ];
}

const steps = (
  name: 'servers' | 'voters' | 'clients',
  count: (frame: Frame) => number,
  rest: Partial<PanelAction>[] = [],
) =>
  (['One less', 'One more'] as const).map((control, i) =>
    does(control, ({ now, before }) => expect(count(now()), name).toBe(count(before) + 2 * i - 1), rest[i]),
  );

const START: Readonly<Record<string, readonly PanelAction[]>> = {
  Title: [does('Title', ({ now }) => expect(now().title).toBe('Mine'), { value: 'Mine' })],
  Protocol: [
    does('Protocol', ({ now }) => expect(now().protocol).toBe('twoPhaseCommit'), {
      value: 'two-phase-commit',
    }),
  ],
  Servers: steps('servers', ({ servers }) => servers.length),
  Voters: steps('voters', ({ configuration }) => configuration.voters.length, [
    {},
    { prepare: ({ click }) => click('One less') },
  ]),
  Clients: steps('clients', ({ clients }) => clients.length).map((action) => ({
    ...action,
    prepare: ({ page, now }: Trial) => page.wait(-now().atUs / 1000),
  })),
  Seed: [
    does('Seed', ({ now }) => expect(now().seed).toBe('42'), { value: '42' }),
    does('Fresh seed', ({ now, before }) => expect(now().seed).not.toBe(before.seed)),
  ],
  'Settings of a real system': systemPresets().map(({ name, settings }) =>
    does('Apply these settings', ({ now }) => expect(hasAll(now().settings, settings)).toBe(true), {
      when: name,
      prepare: ({ fill }) => fill('System', name),
    }),
  ),
};

const RULES = RULE_GROUPS.flatMap(({ items }) => items).map(({ name, label }) => [
  label,
  [
    does(label, ({ now }) => expect(isOn(now().settings, name)).toBe(false)),
    does(`why? ${label}`, async ({ page, now }) => {
      await page.press('End');
      expect(isOn(now().settings, name)).toBe(false);
      // The engine's tests check what goes wrong in each of these scenarios.
      expect(page.drawn.state().preset).toBe(`broken/${name}`);
    }),
  ],
]);

/** By the title of the result. */
export const RESULT_ACTIONS: Readonly<Record<string, readonly PanelAction[]>> = {
  ...FAULTS,
  ...NETWORK,
  ...MEMBERS,
  ...CLIENTS,
  ...PAGE,
  ...START,
  ...Object.fromEntries(RULES),
  ...Object.fromEntries(
    SETTINGS.map((word, i) => [SETTING_ITEMS[i]?.title, settingActions(word, SETTING_ITEMS[i]?.title ?? '')]),
  ),
};

/** What only a group has, or what it applies to other servers than a result does. */
export const GROUP_ACTIONS: Readonly<Record<string, readonly PanelAction[]>> = {
  Faults: [
    does(/^Crash/, hitsLeader({ up: false })),
    refuses(/^Time out/, /no election timer/),
    does(
      'Restart all',
      ({ now }) => expect(now().servers.every(({ up }) => up)).toBe(true),
      after('crash S2 S4'),
    ),
  ],
  Network: [
    does('Other…', async ({ click, now }) => {
      await click('S4');
      await click('Split them off');
      expectBlocked(now(), alone('S4'));
    }),
  ],
  // Here the client chooses the server, which in a split need not be the leader.
  Clients: sends((trial) => {
    const [invoked] = trial.events('Invoked');
    expect(invoked).toMatchObject({ operation: { key: 'x', value: '7' } });
    expect(`C${invoked?.client}`).toBe(trial.shown('Client'));
    expect(trial.events('Sent').some(({ packet }) => packet.type === 'Request')).toBe(true);
    if (!trial.isSplit) expect([answers(trial)[0]?.type, ...stored(trial)]).toEqual(['Ok', 'x=7']);
  }, writing),
  Members: [
    refuses(
      'Add',
      /is a voter already/,
      choosing(() => ['S2']),
    ),
    refuses('Remove', /no leader/, {
      prepare: async ({ give, click }) => {
        await give('crash S1 S3 S4 S5');
        await click('S2');
      },
    }),
  ],
};

const SLIDER_STEPS = sliderSteps(SETTINGS[0] as SettingWord);
const slides = (control: string, name: SettingName, end: keyof TimeRange | null, us: number): PanelAction =>
  does(
    control,
    async (trial) => {
      const value = settingValue(trial.now().settings, name);
      expect(typeof value === 'object' && end ? value[end] : value).toBe(us);
      await expectTimes(trial);
    },
    { value: String(SLIDER_STEPS.indexOf(us)) },
  );

/** Every slider shows its default, and no server or link has a time of its own. */
async function expectDefaults(trial: Trial): Promise<void> {
  const { settings } = trial.now();
  expect(trial.page.texts('.time-slider b')).toEqual(['150–300 ms', '50 ms', '10–15 ms']);
  expect(trial.page.texts('.timeouts [aria-pressed=true]')).toEqual(['Default']);
  expect(exceptions(settings, 'latency').filter(({ value }) => value.maxUs !== 15_000)).toEqual([]);
  expect(settingValue(settings, 'pre-vote')).toBe('off');
  await expectTimes(trial);
}

const chooses = (control: string, timeout: TimeRange, crashes: boolean): PanelAction =>
  does(
    control,
    (trial) => {
      expectWithin(timeoutsUs(trial, 'election'), timeout);
      expect(serversOf(trial.events('Crashed'))).toEqual(crashes ? [trial.leader] : []);
    },
    { ms: 400 },
  );

const slow = ({ fill }: Trial) => fill('Latency, at least', String(SLIDER_STEPS.indexOf(250_000)));

export const TIMEOUTS_ACTIONS: readonly PanelAction[] = [
  slides('Election timeout, at least', 'election-timeout', 'minUs', 200_000),
  slides('Election timeout, at most', 'election-timeout', 'maxUs', 500_000),
  slides('Heartbeat', 'heartbeat', null, 20_000),
  slides('Latency, at least', 'latency', 'minUs', 5000),
  slides('Latency, at most', 'latency', 'maxUs', 30_000),
  does('Default', expectDefaults, { when: 'after a slider', prepare: slow }),
  does('Default', expectDefaults, after('set latency S4->S5 80ms')),
  does('Default', expectDefaults, {
    when: 'after a system and a slider',
    async prepare({ click, fill }) {
      await click('etcd');
      await fill('Heartbeat', '3');
    },
  }),
  chooses('Too similar', { minUs: 150_000, maxUs: 152_000 }, true),
  chooses('Too short', { minUs: 20_000, maxUs: 40_000 }, false),
  chooses('Too long', { minUs: 2_000_000, maxUs: 4_000_000 }, true),
  ...systemPresets().map(({ name, settings }) =>
    does(
      name,
      (trial) => {
        expect(hasAll(trial.now().settings, settings)).toBe(true);
        expect(answers(trial).map(({ type }) => type)).toContain('Ok');
      },
      { ms: 2000 },
    ),
  ),
];
