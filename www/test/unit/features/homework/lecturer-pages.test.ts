// @vitest-environment happy-dom
// *New assignment* and the key's page keep a lecturer's work.

import { render } from 'lit-html';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { Stored } from '../../../../base/browser/storage.ts';
import { findFragments } from '../../../../features/homework/find-links.ts';
import { type AssignmentKey, idOf, readFragment } from '../../../../features/homework/links.ts';
import { NewAssignment } from '../../../../features/homework/page/new-assignment.ts';
import type { HomeworkView, ViewHost } from '../../../../features/homework/page/parts.ts';
import { classKey, DRAFT_KEY } from '../../../../features/homework/page/records.ts';
import { ClassResults } from '../../../../features/homework/page/results.ts';
import { query } from '../../../../stage/shell/address.ts';
import { ENGINE } from '../../../engine.ts';
import { SAFE_WRITE, TWO_LEADERS } from '../../../homework.ts';
import { handIn, KEY, naming, url } from '../../../marked-class.ts';

const WAIT = { timeout: 60_000, interval: 2 };

const textOf = (element: Element): string => element.textContent.replace(/\s+/g, ' ').trim();

function opened(create: (host: ViewHost) => HomeworkView) {
  const root = document.createElement('div');
  const closed = new AbortController();
  onTestFinished(() => closed.abort());
  const draw = () => render(view.draw(), root);
  const view = create({ engine: ENGINE, changed: () => queueMicrotask(draw), signal: closed.signal });
  draw();
  function control(name: string): HTMLInputElement {
    const found = [...root.querySelectorAll('button, input, textarea')].find((one) =>
      (one.getAttribute('aria-label') ?? textOf(one.closest('label') ?? one)).startsWith(name),
    );
    if (!found) throw new Error(`There is no control “${name}”.`);
    return found as HTMLInputElement;
  }
  const texts = (selector: string) => Array.from(root.querySelectorAll(selector), textOf).filter(Boolean);
  async function send(name: string, event: Event): Promise<void> {
    control(name).dispatchEvent(event);
    await Promise.resolve();
  }
  return {
    root,
    control,
    shows: (selector: string, expected: unknown[]) =>
      expect.poll(() => texts(selector), WAIT).toEqual(expected),
    press: (name: string) => send(name, new Event('click')),
    tick: (name: string) => send(name, new Event('change')),
    type(name: string, data: string): Promise<void> {
      control(name).value = data;
      return send(name, new InputEvent('input', { data }));
    },
  };
}

let copied = '';

beforeEach(() => {
  localStorage.clear();
  vi.spyOn(navigator.clipboard, 'writeText').mockImplementation(async (text) => {
    copied = text;
  });
});
afterEach(() => {
  vi.restoreAllMocks();
  localStorage.clear();
});

describe('New assignment', () => {
  const form = () => opened((host) => new NewAssignment(host, query().get('topic')));
  type Form = ReturnType<typeof form>;
  const TICKED = '.homework-choice:has(.homework-number) b';

  async function add(page: Form, text: string): Promise<void> {
    await page.type('The link or the text', text);
    page.root.querySelector('form')?.dispatchEvent(new Event('submit'));
    await expect.poll(() => page.control('The link or the text').value, WAIT).toBe('');
  }

  async function copy(page: Form, button: string): Promise<AssignmentKey> {
    copied = '';
    await page.press(button);
    await expect.poll(() => copied, WAIT).not.toBe('');
    return (await readFragment(findFragments(copied)[0] ?? '')).content as AssignmentKey;
  }

  test('has the same key after a reload, also if it began with a topic', async () => {
    history.replaceState(null, '', '?homework=new&topic=reads');
    const page = form();
    await page.tick('The sleeping leader');
    await add(page, TWO_LEADERS);
    await page.tick('Three leaders');
    await add(page, SAFE_WRITE);
    await page.tick('Include the hints');
    await page.type('Title', 'Week 3');
    await page.type('The link or the text', 'raft 1');
    const key = await copy(page, 'Copy the key');
    expect(key.puzzles.map(({ title }) => title).slice(-3)).toEqual([
      '=Two leaders',
      'Three leaders',
      '丢失写入',
    ]);

    const reloaded = form();
    expect(await copy(reloaded, 'Copy the key')).toEqual(key);
    expect(reloaded.control('The link or the text').value).toBe('raft 1');
    await reloaded.press('Remove “=Two leaders”');
    expect((await copy(reloaded, 'Copy the key')).puzzles).toEqual(key.puzzles.toSpliced(-3, 1));
    await reloaded.press('Start over');
    await reloaded.shows(TICKED, []);
    expect(reloaded.control('丢失写入').checked).toBe(false);
  });

  test('stays the same assignment with another title or text, and says when a copied link no longer fits', async () => {
    const page = form();
    await add(page, TWO_LEADERS);
    await page.tick('Three leaders');
    const link = await copy(page, 'Copy the link');
    await page.type('Title', 'Week 3');
    await add(page, TWO_LEADERS.replace('Make two', 'Let two'));
    expect(idOf(await copy(page, 'Copy the key'))).toBe(idOf(link));
    await page.shows('.homework-outdated', []);
    await page.tick('A broken promise');
    await copy(page, 'Copy the key');
    await page.shows('.homework-outdated', [expect.stringContaining('copy it again')]);
    await copy(page, 'Copy the link');
    await page.shows('.homework-outdated', []);
  });

  test.each(['{', '7', '{"own":[{}],"chosen":[0,"nothing",{}],"title":1}'])(
    'is empty if its record is %s',
    async (text) => {
      localStorage.setItem(DRAFT_KEY, text);
      await form().shows('h2 span', ['0 puzzles']);
    },
  );
});

describe('the key’s page', async () => {
  const results = (key = KEY) => opened((host) => new ClassResults(host, key));
  const [ada, bob] = [
    url(await handIn('Ada')),
    url(await handIn('Bob', { answers: naming('election-majority') })),
  ];
  const [NAMES, TOTALS] = ['tbody th > bdi', 'td b'];

  test('keeps the table and the decisions, which can be changed', async () => {
    const page = results();
    await page.type('Hand-ins', `${ada} ${bob}`);
    await page.shows(TOTALS, ['2', '1 to 2']);
    await page.shows('.homework-summary p', ['2 hand-ins are marked. 1 answer is undecided.']);
    expect(page.root.querySelector('.homework-decisions a')?.getAttribute('href')).toContain(
      'election-majority',
    );
    await page.tick('Accept');
    await page.shows(TOTALS, ['2', '2']);

    const reloaded = results();
    await reloaded.shows(TOTALS, ['2', '2']);
    expect(reloaded.control('Accept').checked).toBe(true);
    const lastCell = () => [...reloaded.root.querySelectorAll('td a')].at(-1)?.getAttribute('href');
    expect(lastCell()).toMatch(/student=Bob.*mark=right/);
    await reloaded.tick('Reject');
    await reloaded.shows(TOTALS, ['2', '1']);
    expect(lastCell()).toContain('mark=wrong');
    await reloaded.tick('Undecided');
    await reloaded.shows(TOTALS, ['2', '1 to 2']);
    await reloaded.press('Copy the table');
    expect(copied).toContain('\nBob\t1\t0\tUndecided\t1 to 2\t');
  });

  test('removes a row for good, and can undo clearing the table', async () => {
    const page = results();
    await page.type('Hand-ins', `${ada} ${bob}`);
    await page.shows(NAMES, ['Ada', 'Bob']);
    await page.press('Remove the row of Ada');
    await page.shows(NAMES, ['Bob']);
    await page.press('Clear the table');
    await page.shows(NAMES, []);
    await page.press('Undo');
    await page.shows(NAMES, ['Bob']);
    await results().shows(NAMES, ['Bob']);
  });

  test('keeps what another tab has added, but not the rows of another class', async () => {
    const [first, second, other] = [results(), results(), results({ ...KEY, title: 'Group B' })];
    await first.type('Hand-ins', ada);
    await first.shows(NAMES, ['Ada']);
    await second.type('Hand-ins', bob);
    await second.shows(NAMES, ['Ada', 'Bob']);
    window.dispatchEvent(new StorageEvent('storage', { key: classKey(KEY) }));
    await first.shows(NAMES, ['Ada', 'Bob']);
    await other.type('Hand-ins', bob);
    await other.shows(NAMES, ['Bob']);
  });

  test('goes on when the storage is full, and says so', async () => {
    localStorage.setItem(
      classKey(KEY),
      '{"submissions":[7,{"path":[]}],"decisions":{"2 election-majority":"x"}}',
    );
    vi.spyOn(Stored.prototype, 'write').mockReturnValue('full');
    const page = results();
    await page.type('Hand-ins', ada);
    await page.type('Hand-ins', bob);
    await page.shows(TOTALS, ['2', '1 to 2']);
    await page.shows('[role=alert]', [expect.stringContaining('no space')]);
  });
});
