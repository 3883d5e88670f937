// @vitest-environment happy-dom
// The list, the sentence and the timeline name a setting as its control does. A wrong entry stays at its field.

import { beforeAll, expect, test, vi } from 'vitest';
import { withLabels } from '../../../base/translations/t.ts';
import { notesOf } from '../../../diagrams/timeline/faults.ts';
import { amountText, settingLabel, settingName } from '../../../run/explain/setting-text.ts';
import { SETTINGS } from '../../../run/scenario/language.ts';
import { presetEffectText } from '../../../run/scenario/preset-effects.ts';
import { MORE } from '../../../stage/panels/more/load.ts';
import { SETTING_ITEMS } from '../../../stage/panels/more/settings.ts';
import { LABELS } from '../../../stage/state/chinese.ts';
import { loadPage } from '../../drawn-page.ts';
import { ENGINE } from '../../engine.ts';
import { sample } from '../../sample.ts';
import { usedPage } from '../../used-page.ts';

beforeAll(loadPage);

const FIELD = 'Find a move, fault or setting';
const RUNNING = '#raft+1/servers+5/seed+1/@1ms+timeout+S1/view=stage/at=500ms/panel=more';

function timelineNotes(lines: string, ui = {}): readonly string[] {
  const session = ENGINE.open(`raft 1;servers 5;${lines}`);
  session.seek(20_000);
  return notesOf(ui, session.timelineLanes(0, 20_000, true), { fromUs: 0, toUs: 20_000 })[0]?.texts ?? [];
}

test('a setting has the title of its control', () => {
  const bare = (text = '') => text.toLowerCase().replace(/[“”]/g, '');
  const differing = SETTINGS.filter(
    ({ name }, i) => bare(settingName(name)) !== bare(SETTING_ITEMS[i]?.title),
  );
  expect(differing.map(({ name }) => name)).toEqual(['disk']); // “Full or lying disk” names its choices
  expect(
    SETTINGS.map(({ name }) => LABELS.get(settingLabel(name))).filter(
      (text = '') => !/\p{sc=Han}/u.test(text),
    ),
  ).toEqual(['PreVote', 'CheckQuorum']);
});

test.each([
  ['800ms..2s', '800 ms–2 s'],
  ['1000ms..1900ms', '1000–1900 ms'],
  ['1250ms', '1250 ms'],
  ['500us', '500 µs'],
  ['2.5%', '2.5 %'],
  ['-200ppm', '-0.02 %'],
  ['2000kB/s', '2 MB/s'],
])('the amount %s is spelled “%s”', (value, text) => expect(amountText(value)).toBe(text));

test.each([
  [
    'drift',
    'Clock drift',
    '50%',
    'Set S1’s clock drift to 50 %',
    'S1’s clock drift is now 50 %.',
    'S1’s clock drift 50 %',
  ],
  [
    'slow disk',
    'Make S1’s disk slow',
    null,
    'Make S1’s disk slow',
    'S1’s disk is now slow.',
    'S1’s fsync time 100 ms',
  ],
  [
    'one vote',
    'One vote per term',
    null,
    'Turn off the rule “One vote per term”',
    'The rule “One vote per term” is now off.',
    'the rule “One vote per term” off',
  ],
])('“%s” keeps the words of its control', async (query, control, value, heading, sentence, note) => {
  const page = await usedPage(RUNNING);
  await page.fill(FIELD, query);
  await (value ? page.fill(control, value) : page.click(control));
  await page.click('More…');
  expect(page.texts('.move-title').join(' ')).toBe(`Start ${heading}`);
  expect(page.texts('.stage-text').join()).toContain(sentence);
  const lanes = page.drawn.session().timelineLanes(0, 600_000, true);
  expect(notesOf({}, lanes, { fromUs: 0, toUs: 600_000 })[0]?.texts[0]).toBe(note);
  expect(page.drawn.root.textContent).not.toMatch(/ppm|one-vote/);
});

test('the timeline and Timeouts are Chinese throughout', async () => {
  const zh = { translations: LABELS };
  const texts = [
    'set drift S1 50%',
    'set fsync S2 100ms',
    'off one-vote',
    'set loss 5%;@10ms set heartbeat 20ms',
  ].flatMap((lines) => timelineNotes(`@10ms ${lines}`, zh));
  const session = ENGINE.open(
    'raft 1;servers 5;@1ms restart S3 S4;@1ms set election-timeout 1s..2s;@1ms failover',
  );
  texts.push(withLabels(LABELS, () => presetEffectText(session.scenario(), 1000)) ?? '');
  expect(texts.join('\n')).toMatch(/设置已更改[\s\S]*S3.*S4/);
  expect(texts.join(' ').match(/\b(?!ms)[a-z]{2,}/g)).toBeNull();
});

const ENTRIES = [
  ['drift', 'Clock drift', '-90%', null, 'Enter a value from -50% to 50%, instead of “-90%”.'],
  ['heartbeat', 'Heartbeat interval', 'soon', null, 'Enter a time, such as 50ms, instead of “soon”.'],
  ['Election timeout', 'Election timeout, at least', '0ms', null, 'from 1ms to 60s'],
  ['Election timeout', 'Election timeout, at least', 'x', null, 'instead of “x”'],
  ['seed', 'Seed', 'lucky', null, 'A seed is a whole number'],
  ['stall', 'For', 'long', 'Stall', 'instead of “long”'],
  ['stall', 'For', '900h', 'Stall', 'a time from 0ms'],
  ['clock-jump', 'By', '', 'Jump', 'Enter a time, such as 50ms.'],
  ['put', 'Key', 'a b', 'Send', 'Enter one word, instead of “a b”.'],
  ['put', 'Value', '', 'Send', 'Enter one word.'],
  ['put', 'Give up after', 'x', 'Send', 'instead of “x”'],
  ['load', 'Time', '0ms', 'Start', 'a time from 1ms'],
  ['load', 'Queue limit', 'many', 'Start', 'instead of “many”'],
  ['say', 'Text', 'a'.repeat(5000), 'Say', '1 to 280 characters'],
] as const;

test.each(sample(ENTRIES, 5))(
  'a wrong entry for “%s” stays in “%s”, with its error',
  async (query, name, text, button, error) => {
    const page = await usedPage(RUNNING);
    await page.fill(FIELD, query);
    const before = [page.scenario(), page.texts('.stage-text')];
    await page.fill(name, text);
    if (button) await page.click(button);
    const wrong = [...page.drawn.root.querySelectorAll<HTMLInputElement>('[aria-invalid=true]')];
    expect(wrong.map((one) => [one.getAttribute('aria-label'), one.value])).toEqual([[name, text]]);
    expect(page.texts('[role=alert]')).toEqual(page.texts('.found .field-error'));
    expect(page.texts('[role=alert]')).toEqual([expect.stringMatching(error)]);
    expect([page.scenario(), page.texts('.stage-text')]).toEqual(before);
    await page.fill(name, '5');
    expect(page.texts('[role=alert]')).toEqual([]);
  },
);

test('the rare part of a time and a distance have their errors at the field too', async () => {
  const page = await usedPage(`${RUNNING}/group=network`);
  await page.fill('Latency, sometimes', 'often');
  expect(page.texts('.sometimes + .field-error').join()).toContain('instead of “often”');
  page.drawn.dispatch({ type: 'siteChosen', names: ['S2'] });
  await page.wait(0);
  await page.fill('', '0', '#distance');
  page.drawn.root.querySelector('.distance')?.dispatchEvent(new Event('submit'));
  await page.wait(0);
  expect([page.texts('.distance .field-error').length, page.drawn.refusals]).toEqual([1, []]);
});

test('the search field takes text while the rest loads, and stays the same element', async () => {
  const loading = vi.spyOn(MORE, 'request').mockReturnValue(null);
  const page = await usedPage(RUNNING);
  const field = page.drawn.root.querySelector('[type=search]');
  await page.fill(FIELD, 'slow disk');
  expect(page.texts('.found')).toEqual([]);
  loading.mockRestore();
  await page.wait(0);
  expect(page.texts('.found h3')[0]).toBe('Make a disk slow');
  expect(page.drawn.root.querySelector('[type=search]')).toBe(field);

  // Safari has ended the composition when the confirming Enter arrives.
  const isUsed = (keyCode: number) =>
    !field?.dispatchEvent(
      Object.defineProperty(new KeyboardEvent('keydown', { key: 'Enter', cancelable: true }), 'keyCode', {
        value: keyCode,
      }),
    );
  expect([isUsed(229), isUsed(13)]).toEqual([false, true]);
});
