// @vitest-environment happy-dom
// Each action of *More…* and of *Timeouts* does what its label says, on a healthy and on a split stage, or says why it cannot.

import { render } from 'lit-html';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { parseCommands } from '../../../base/engine/engine.ts';
import { leaderOf } from '../../../run/explain/quorum.ts';
import { GROUPS } from '../../../run/scenario/control-groups.ts';
import { FRESH_RUN } from '../../../run/scenario/fresh-run.ts';
import { splitCommand } from '../../../run/scenario/instructive.ts';
import { isAvailable } from '../../../run/scenario/vocabulary.ts';
import { find, ITEMS } from '../../../stage/panels/more/find.ts';
import { result } from '../../../stage/panels/more/result.ts';
import { loadPage } from '../../drawn-page.ts';
import type { PanelAction, Trial } from '../../panel-promises.ts';
import { sample } from '../../sample.ts';
import { usedPage } from '../../used-page.ts';

await loadPage(); // the table reads the presets
const { GROUP_ACTIONS, RESULT_ACTIONS, TIMEOUTS_ACTIONS } = await import('../../panel-promises.ts');

type Page = Trial['page'];

const linkTo = (text: string) =>
  `#${text
    .trim()
    .replace(/^title .*\n/m, '')
    .replaceAll('\n', '/')
    .replace(/ +/g, '+')}/view=stage/at=200ms/panel=more`;
const TWO_PHASE = 'raft 1\nprotocol two-phase-commit';
const CONTROLS = ':is(button, input, select)';

/** *More…* is open. On the split stage, the majority has a new leader, and the old one does not know it. */
async function stage(isSplit: boolean, text = FRESH_RUN): Promise<Page> {
  const page = await usedPage(linkTo(text));
  if (isSplit) {
    page.drawn.dispatch({ type: 'commandGiven', commands: splitCommand(page.drawn.frame()) });
    await page.wait(1000);
  }
  return page;
}

const nameOf = (element: Element) => element.getAttribute('aria-label') ?? element.textContent.trim();
const isNamed = (name: string, { control }: Pick<PanelAction, 'control'>) =>
  typeof control === 'string' ? name === control : control.test(name);

interface Place {
  readonly name: string;
  readonly actions: readonly PanelAction[];
  readonly text?: string;
  /** Opens it, and returns its selector. */
  open(page: Page): Promise<string>;
}

async function openGroup(page: Page, name: string): Promise<string> {
  await page.click(new RegExp(`^${name} `), '.more-groups button');
  return '.more-body';
}

const RESULTS = ITEMS.stage.map(
  (item): Place => ({
    name: item.title,
    actions: RESULT_ACTIONS[item.title] ?? [],
    text: item.protocol === '2pc' ? TWO_PHASE : FRESH_RUN,
    async open(page) {
      await page.fill('Find a move, fault or setting', item.title);
      return `.found:nth-child(${find(item.title, 'stage', page.drawn.frame().protocol).indexOf(item) + 1})`;
    },
  }),
);

const TIMEOUTS: Place = {
  name: 'the panel Timeouts',
  actions: TIMEOUTS_ACTIONS,
  open: (page) => page.click('Timeouts').then(() => '.timeouts'),
};

const PLACES: readonly Place[] = [
  ...RESULTS,
  ...Object.entries(GROUP_ACTIONS).map(([name, actions]) => ({
    name: `the group ${name}`,
    actions,
    open: (page: Page) => openGroup(page, name),
  })),
  TIMEOUTS,
];

/** What the page has set. happy-dom selects another option of a list that is still being built. */
const selected = new WeakMap<object, boolean>();
vi.spyOn(HTMLOptionElement.prototype, 'selected', 'set').mockImplementation(function (
  this: object,
  isSelected,
) {
  selected.set(this, isSelected);
});

// A spy remembers its calls, and with them every page.
afterEach(() => vi.clearAllMocks());

/** A trial that begins now. */
function trialOn(page: Page, within: string, isSplit: boolean, label = ''): Trial {
  const { drawn } = page;
  const before = drawn.frame();
  const selector = `${within} ${CONTROLS}`;
  const values = new Map(
    Array.from(drawn.root.querySelectorAll(`${within} select`), (list) => [
      nameOf(list),
      [...list.querySelectorAll('option')].findLast((option) => selected.get(option))?.value,
    ]),
  );
  return {
    page,
    isSplit,
    before,
    label,
    leader: leaderOf(before)?.id ?? 'S1',
    shown: (name) => values.get(name) ?? '',
    now: drawn.frame,
    events: (type) =>
      drawn
        .session()
        .events(before.seq, drawn.frame().seq - before.seq)
        .flatMap(({ event, atUs }) => (event.type === type ? ({ ...event, atUs } as never) : [])),
    click: (name) => page.click(name, selector),
    fill: (name, value) => page.fill(name, value, selector),
    async give(lines) {
      drawn.dispatch({ type: 'commandGiven', commands: parseCommands(page.scenario(), lines) });
      await drawn.settle();
    },
    write: () => page.click(/^Write/, '.main-controls button'),
  };
}

async function perform(place: Place, action: PanelAction, isSplit: boolean): Promise<void> {
  const page = await stage(isSplit, place.text);
  const within = await place.open(page);
  await action.prepare?.(trialOn(page, within, isSplit));
  const control = [...page.drawn.root.querySelectorAll(`${within} ${CONTROLS}`)].find((one) =>
    isNamed(nameOf(one), action),
  );
  const obstacle = action.obstacle?.[Number(isSplit)];
  if (obstacle) {
    expect(control?.matches(':disabled'), 'disabled').toBe(true);
    expect(control?.parentElement?.textContent).toMatch(obstacle);
    return;
  }
  const trial = trialOn(page, within, isSplit, control && nameOf(control));
  await (action.value === undefined ? trial.click(action.control) : trial.fill(action.control, action.value));
  if (action.ms) await page.wait(action.ms);
  expect(page.drawn.refusals).toEqual([]);
  expect(action.promise).toBeDefined();
  await action.promise?.(trial);
}

describe('an action keeps its promise', () => {
  const cases = PLACES.flatMap((place) =>
    place.actions.flatMap((action) => [false, true].map((isSplit) => ({ place, action, isSplit }))),
  );
  // An odd step reaches both kinds of stage.
  for (const { place, action, isSplit } of sample(cases, 81))
    test(`${place.name}: ${action.control} ${action.when ?? ''} (${isSplit ? 'split' : 'healthy'})`, () =>
      perform(place, action, isSplit));
});

/** Buttons that only choose servers, open a menu or an explanation, or close the panel. */
const NO_ACTION = '.chips .toggle, .opens-menu, [aria-expanded], .close';

function withoutPromise(parent: Element | null, actions: readonly PanelAction[]): string[] {
  const controls = [...(parent?.querySelectorAll('button, .time-slider input') ?? [])];
  expect(controls.length + (parent?.querySelectorAll('input, select').length ?? 0)).toBeGreaterThan(0);
  return controls
    .filter((one) => !one.matches(NO_ACTION))
    .map(nameOf)
    .filter((name) => !name.startsWith('Reset ') && !actions.some((action) => isNamed(name, action)));
}

test('each result and each of its buttons has a promise', async () => {
  expect(Object.keys(RESULT_ACTIONS).sort()).toEqual(ITEMS.stage.map(({ title }) => title).sort());
  const { view, state, dispatch } = (await stage(true)).drawn;
  const panel = { viewModel: view(), state: state(), dispatch };
  const missing = ITEMS.stage
    .filter(({ protocol = '' }) => isAvailable({ protocol }, 'raft'))
    .flatMap((item) => {
      const root = document.createElement('ol');
      render(result(item, '', panel), root);
      return withoutPromise(root, RESULT_ACTIONS[item.title] ?? []);
    });
  expect(missing).toEqual([]);
});

test('each button of a group, and each control of Timeouts, has a promise', async () => {
  const page = await stage(true);
  const { root } = page.drawn;
  const all = PLACES.flatMap(({ actions }) => actions);
  const labels = ITEMS.stage.flatMap(({ names = [] }) => names.slice(1).map((control) => ({ control })));
  for (const name of Object.values(GROUPS)) {
    expect(
      withoutPromise(root.querySelector(await openGroup(page, name)), [...all, ...labels]),
      name,
    ).toEqual([]);
    await page.click('All groups');
  }
  expect(withoutPromise(root.querySelector(await TIMEOUTS.open(page)), TIMEOUTS_ACTIONS)).toEqual([]);
});
