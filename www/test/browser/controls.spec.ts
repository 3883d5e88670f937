// The controls in *More…*. Each one adds a command to the scenario at the current time, and undo removes it.

import type { Page } from '@playwright/test';
import {
  chooseControls,
  expect,
  freshTest,
  hold,
  leader,
  open,
  openEditor,
  playUntil,
  rendered,
  runText,
  server,
  test,
} from './page.ts';

/** The line below the controls, while it is about this command. */
const lastMove = (page: Page, line: string) =>
  more(page).getByRole('status').getByTitle(line, { exact: true });

const more = (page: Page) => page.getByRole('region', { name: 'More…' });

test('a setting can be typed, changed with a slider, reset and undone, and explains itself @slow', async ({
  page,
}) => {
  await open(page);
  await playUntil(page, leader(page));
  await chooseControls(page, 'Network');
  const loss = page.getByLabel('Loss', { exact: true });
  await expect(page.getByText('The percentage of messages that are lost.')).toBeVisible();
  await loss.fill('12'); // a number alone is a percentage
  await loss.press('Enter');
  await expect(loss).toHaveValue('12%');
  await expect(lastMove(page, 'set loss 12%')).toBeVisible();

  const slider = page.getByLabel('Loss, slider');
  await slider.focus();
  for (let n = 0; n < 3; n++) await page.keyboard.press('ArrowRight');
  await expect(lastMove(page, 'set loss 12%')).toBeVisible(); // the value is applied when the slider loses the focus
  await expect(loss).toHaveValue('25%');
  await slider.press('Enter');
  await expect(lastMove(page, 'set loss 25%')).toBeVisible();

  await page.getByRole('button', { name: 'Reset Loss to 0%' }).click();
  await expect(loss).toHaveValue('0%');
  await page.keyboard.press('z');
  await page.keyboard.press('z');
  await expect(loss).toHaveValue('12%');
  await page.keyboard.press('z');
  await expect(loss).toHaveValue('0%');
  await expect(page.getByRole('button', { name: 'Nothing to undo' })).toBeVisible();
});

test('one end of a range moves the other end only if they would cross @slow', async ({ page }) => {
  await open(page);
  await chooseControls(page, 'Timing');
  const [least, most] = [
    page.getByLabel('Election timeout, at least', { exact: true }),
    page.getByLabel('Election timeout, at most', { exact: true }),
  ];
  await most.fill('500ms');
  await most.press('Enter');
  await expect(lastMove(page, 'set election-timeout 150ms..500ms')).toBeVisible();
  await least.fill('0.8s');
  await least.press('Enter');
  await expect(least).toHaveValue('800ms');
  await expect(most).toHaveValue('800ms');
  const thumb = await page.getByLabel('Election timeout, at most, slider').boundingBox();
  if (!thumb) throw new Error('no slider');
  await page.mouse.move(thumb.x + thumb.width * 0.86, thumb.y + thumb.height / 2);
  await page.getByLabel('Election timeout, at most, slider').press('End');
  await page.getByLabel('Election timeout, at most, slider').blur();
  await expect(most).toHaveValue('60s');
});

test('a slider applies its value even if it loses the focus before the value is drawn', async ({ page }) => {
  await open(page);
  await chooseControls(page, 'Network');
  await page.getByLabel('Loss, slider').evaluate((slider: HTMLInputElement) => {
    slider.focus();
    slider.dispatchEvent(new KeyboardEvent('keydown', { key: 'End' }));
    slider.value = slider.max;
    slider.dispatchEvent(new InputEvent('input', { bubbles: true }));
    slider.blur();
  });
  await expect(lastMove(page, 'set loss 100%')).toBeVisible();
});

test('faults apply to the leader, to one server, or to several servers at once', async ({ page }) => {
  await open(page);
  await playUntil(page, leader(page));
  const first = (await leader(page).getAttribute('aria-label'))?.slice(0, 2) ?? '';
  await chooseControls(page, 'Faults');
  await page.getByRole('button', { name: `Pause ${first}` }).click();
  await expect(lastMove(page, `pause ${first}`)).toBeVisible();
  await page.getByRole('button', { name: `Resume ${first}` }).click();
  const others = ['S1', 'S2', 'S3', 'S4', 'S5'].filter((id) => id !== first).slice(0, 2);
  await server(page, new RegExp(`^${others[0]}, `)).click(); // selecting a server in the cluster also selects it in the controls
  await page.keyboard.press('Escape'); // the server's card covers them
  await more(page)
    .getByRole('button', { name: others[1] ?? '', exact: true })
    .click();
  await page.getByRole('button', { name: `Power off ${others.join(' ')}` }).click();
  for (const id of others) await expect(server(page, new RegExp(`^${id}, .*no power`))).toBeVisible();
  await page.keyboard.press('z');
  for (const id of others) await expect(server(page, new RegExp(`^${id}, .*no power`))).toHaveCount(0);
});

test('a partition of many cut links takes one click, and one undo @slow', async ({ page }) => {
  await open(page);
  await playUntil(page, leader(page));
  await chooseControls(page, 'Network');
  await page.getByRole('button', { name: 'Bridge' }).click();
  await expect(page.getByRole('button', { name: /→ S\d: mend$/ })).toHaveCount(8);
  await page.keyboard.press('z');
  await expect(page.getByRole('button', { name: /→ S\d: mend$/ })).toHaveCount(0);
  await page.getByRole('button', { name: 'Leader cannot receive' }).click();
  await expect(page.getByRole('button', { name: /→ S\d: mend$/ })).toHaveCount(4);
  await page.getByRole('group', { name: 'Main controls' }).getByRole('button', { name: 'Heal' }).click();
  await expect(page.getByRole('button', { name: /→ S\d: mend$/ })).toHaveCount(0);
});

test('a single link can have its own latency and drop the next message of a kind', async ({ page }) => {
  await open(page);
  await playUntil(page, leader(page));
  await chooseControls(page, 'Network');
  await expect(page.getByRole('button', { name: 'Drop', exact: true })).toBeDisabled();
  await page.getByLabel('From', { exact: true }).selectOption('S1');
  await page.getByLabel('To', { exact: true }).selectOption('S2');
  const most = page.getByLabel('Latency, at most', { exact: true });
  await most.fill('80');
  await most.press('Enter');
  await expect(lastMove(page, 'set latency S1->S2 10ms..80ms')).toBeVisible();
  await page.getByLabel('Kind').selectOption('Heartbeat');
  await page.getByRole('button', { name: 'Drop', exact: true }).click();
  await expect(page.getByText('Planned: drop Heartbeat S1->S2.')).toBeVisible();
  await page.getByLabel('From', { exact: true }).selectOption('any');
  await page.getByLabel('To', { exact: true }).selectOption('any');
  await expect(most).toHaveValue('15ms');
  await page.getByRole('button', { name: 'S1 → S2 10ms..80ms' }).click(); // selects this link
  await expect(most).toHaveValue('80ms');
});

test('a continuous load starts and stops', async ({ page }) => {
  await open(page);
  await playUntil(page, leader(page));
  await chooseControls(page, 'Clients');
  const form = page.getByRole('group', { name: 'Load' });
  await form.getByLabel('Operation').selectOption('mixed');
  await form.getByLabel('Percent gets').fill('80');
  await form.getByLabel('Time', { exact: true }).fill('20');
  await form.getByLabel('Queue limit').fill('5');
  await form.getByLabel('Keys', { exact: true }).selectOption('many');
  const line = 'load C1 mixed 80% every 20ms queue 5 of 10 keys';
  await expect(page.getByText(line)).toBeVisible();
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(lastMove(page, line)).toBeVisible();
  await page.getByRole('button', { name: 'Stop C1' }).click();
  await expect(lastMove(page, 'load C1 stop')).toBeVisible();
});

test('a disabled rule is marked, and a scenario shows a violation without it', async ({ page }) => {
  await open(page);
  await chooseControls(page, 'Rules');
  const rule = page.getByRole('switch', { name: 'Commit only current-term entries' });
  await expect(rule).toBeChecked();
  await rule.click();
  await expect(rule).not.toBeChecked();
  await expect(lastMove(page, 'off own-term-commit')).toBeVisible();
  await page.keyboard.press('z');
  await expect(rule).toBeChecked();
  await page.getByRole('button', { name: 'why? One vote per term' }).click();
  await expect(page.getByRole('switch', { name: 'One vote per term' })).not.toBeChecked(); // the scenario has loaded
  await page.keyboard.press('End');
  await expect(page.locator('.stage-text.bad')).toBeVisible();
});

test('a setting at time 0 becomes a line without a time, also after undo @slow', async ({ page }) => {
  await open(page);
  await runText(page, 'raft 1\nservers 3\n@300ms C1 put x=1\n');
  await page.keyboard.press('Home');
  await chooseControls(page, 'Timing');
  const heartbeat = page.getByLabel('Heartbeat', { exact: true });
  const setTo = async (value: string) => {
    await heartbeat.fill(value);
    await heartbeat.press('Enter');
    await expect(lastMove(page, `set heartbeat ${value}`)).toBeVisible();
  };
  await setTo('20ms');
  await setTo('30ms');
  const text = await openEditor(page);
  await expect(text).toContainText('set heartbeat 30ms');
  await expect(text).not.toContainText(/heartbeat 20ms|@\d+us/);
  await page.getByRole('button', { name: 'Close the drawer' }).click();
  await page.keyboard.press('z');
  await expect(heartbeat).toHaveValue('20ms');
  await page.keyboard.press('z');
  await expect(heartbeat).toHaveValue('50ms');
});

test('the settings of a real system are applied together, at the start or later @slow', async ({ page }) => {
  await open(page);
  await chooseControls(page, 'Start');
  await page.getByLabel('System', { exact: true }).selectOption('etcd');
  await expect(page.getByText('Compared with the real system. No fitted values.')).toBeVisible();
  await page.getByText('Sources', { exact: true }).click();
  await expect(page.getByText('server/etcdserver/bootstrap.go')).toBeVisible();
  await page.getByRole('button', { name: 'Start with these settings' }).click();
  await chooseControls(page, 'Timing');
  await expect(page.getByLabel('Election timeout, at most', { exact: true })).toHaveValue('1900ms');
  await expect(page.getByRole('switch', { name: 'PreVote' })).toBeChecked();
  await expect(page.getByText('more than 15 s to watch')).toBeVisible();
  await page.getByRole('button', { name: /^Play at/ }).click();
  await expect(page.getByText('more than 15 s to watch')).toHaveCount(0);
  await page.keyboard.press('n');
  await chooseControls(page, 'Start');
  await page.getByLabel('System', { exact: true }).selectOption('LogCabin');
  await page.getByRole('button', { name: 'Apply these settings' }).click();
  await chooseControls(page, 'Timing');
  await expect(page.getByLabel('Heartbeat', { exact: true })).toHaveValue('250ms');
  await page.keyboard.press('z');
  await expect(page.getByLabel('Heartbeat', { exact: true })).toHaveValue('100ms');
  await page.keyboard.press('z');
  await expect(page.getByLabel('Heartbeat', { exact: true })).toHaveValue('50ms');
});

test('More… finds a fault by the words that people use, and the keyboard gives it @main', async ({
  page,
}) => {
  await page.goto('./#raft+1/servers+5/@1ms+timeout+S1/view=stage/at=500ms');
  const opener = page.getByRole('button', { name: 'More…' });
  await opener.press('Enter');
  await expect(more(page).getByRole('searchbox')).toBeFocused();
  await page.keyboard.type('kill the leader');
  await page.keyboard.press('Enter');
  await expect(more(page).getByRole('button', { name: 'Crash S1' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(server(page, /^S1, .*crashed/)).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(opener).toBeFocused();
});

freshTest.describe('an Enter in More… before its results have loaded', () => {
  async function enterEarly(page: Page): Promise<() => void> {
    const release = await hold(page, /\/assets\/more-\w+\.js$/);
    await page.goto('./#raft+1/servers+5/@1ms+timeout+S1/view=stage/at=500ms');
    await page.getByRole('button', { name: 'More…' }).press('Enter');
    await expect(more(page).getByRole('searchbox')).toBeFocused();
    await page.keyboard.type('kill the leader');
    await page.keyboard.press('Enter');
    await expect(more(page).getByRole('button', { name: 'Crash S1' })).toHaveCount(0);
    return release;
  }

  freshTest('leads to the first result when they arrive', async ({ page }) => {
    const release = await enterEarly(page);
    release();
    await expect(more(page).getByRole('button', { name: 'Crash S1' })).toBeFocused();
  });

  freshTest('leaves the focus in the field if the visitor has typed on @slow', async ({ page }) => {
    const release = await enterEarly(page);
    await page.keyboard.type(' ');
    release();
    await expect(more(page).getByRole('button', { name: 'Crash S1' })).toBeVisible();
    await rendered(page);
    await expect(more(page).getByRole('searchbox')).toBeFocused();
  });
});

test('the disk and the clock of a single server can be changed, captions added and members removed @slow', async ({
  page,
}) => {
  await open(page);
  await playUntil(page, leader(page));
  await chooseControls(page, 'Disk');
  await page.getByRole('button', { name: 'S2', exact: true }).click();
  await expect(page.getByRole('button', { name: 'S2', exact: true, pressed: true })).toBeVisible();
  await page.getByLabel('The disk', { exact: true }).selectOption('lies');
  await expect(lastMove(page, 'set disk S2 lies')).toBeVisible();
  await page.getByRole('button', { name: 'Stall' }).click();
  await expect(lastMove(page, 'stall S2 300ms')).toBeVisible();
  await chooseControls(page, 'Clocks');
  await page.getByLabel('By', { exact: true }).fill('-20');
  await page.getByRole('button', { name: 'Jump' }).click();
  await expect(lastMove(page, 'clock-jump S2 -20ms')).toBeVisible();
  await chooseControls(page, 'Start');
  await page.getByLabel('Text', { exact: true }).fill('He said "go".');
  await page.getByRole('button', { name: 'Say' }).click();
  await expect(page.locator('.stage-text', { hasText: 'He said "go".' })).toBeVisible();
  await chooseControls(page, 'Members');
  await page.getByRole('button', { name: 'S4', exact: true }).click();
  await page.getByRole('button', { name: 'Remove', exact: true }).click();
  await expect(more(page).getByTitle(/remove S4/)).toBeVisible();
});

test('two-phase commit shows its own settings and none of Raft', async ({ page }) => {
  await open(page);
  await chooseControls(page, 'Start');
  await page.getByLabel('Protocol').selectOption('two-phase-commit');
  await page.getByRole('button', { name: 'All groups' }).click();
  await expect(more(page).getByRole('button', { name: /^(Timing|Rules) / })).toHaveText(/^Timing/);
  await chooseControls(page, 'Timing');
  await page.getByLabel('Vote timeout', { exact: true }).fill('200');
  await page.getByLabel('Vote timeout', { exact: true }).press('Enter');
  await expect(lastMove(page, 'set vote-timeout 200ms')).toBeVisible();
  await expect(page.getByLabel('Heartbeat', { exact: true })).toHaveCount(0);
  await chooseControls(page, 'Faults');
  await expect(page.getByRole('button', { name: 'Coordinator', exact: true })).toBeVisible();
});
