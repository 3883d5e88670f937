// A link that has lost its end says so.

import { beforeAll, expect, test } from 'vitest';
import { escaped, unescaped } from '../../../run/scenario/link-escapes.ts';
import { checkedLink, type LinkedRun, LinkMaker, openLink } from '../../../run/scenario/links.ts';
import { withoutEnding } from '../../../stage/scene/query-ending.ts';
import { queryOf } from '../../../stage/scene/url.ts';
import { ENGINE, startEngine } from '../../engine.ts';
import { unrenderedPage } from '../../unrendered-page.ts';

beforeAll(startEngine);

const STORY = 'raft 1\nservers A B C\nleader A\nsay "Café."\n';
const NOTES = { caption: 'Où?', variations: 'at 0 90006 crash S2 heal', at: '1500ms' };

async function seemsWhole(link: string): Promise<boolean> {
  try {
    const opened = await openLink(ENGINE, link);
    ENGINE.linkOf(opened?.text ?? ''); // throws if the scenario has an error
    return opened?.isWhole === true;
  } catch {
    return false;
  }
}

test.each<[string, LinkedRun]>([
  ['plain', { text: STORY }],
  ['compressed', { text: STORY + 'say "One of many captions, which are all alike."\n'.repeat(40) }],
  ['built-in', { text: STORY, builtIn: 'figure-8' }],
])('a %s link is noticed wherever it is cut', async (_, run) => {
  const link = (await new LinkMaker(ENGINE).make(run, NOTES, true)) ?? '';
  for (const whole of [link, `${link}/live=1`, `${link}).`, link.replaceAll('+', '%20')])
    expect(await seemsWhole(whole), whole).toBe(true);
  for (let end = 'raft+1/b'.length; end < link.length; end++)
    expect(await seemsWhole(link.slice(0, end)), link.slice(0, end)).toBe(false);
});

const RELEASED = 'raft+1/title+What+if+B+crashes.w/servers+A+B+C/leader+A/say+.q.q/try+crash+B/say';

test.each([
  [RELEASED, 'was cut off', true],
  [`${RELEASED}/wait+1500`, 'was cut off', false],
  ['raft+1/servers+3/1s+cra', 'may have been cut off', false],
])('the older link %s says that it %s', async (link, notice, hasRun) => {
  const page = unrenderedPage();
  await page.open(link);
  expect(page.notice()).toContain(notice);
  expect(page.session() !== null).toBe(hasRun);
});

/** Where markdown-it and GitHub end a link that is not in brackets, or take a part of it for emphasis. */
const ENDS_AUTOLINK = /\.\.(?![.\da-z])|\.\.\.|[*()]|[.,:_]$/;

test('no punctuation in a question or a query ends a link in Markdown', async () => {
  const signs = ['', ...'._-= ?,:*)a1'];
  for (const run of signs.flatMap((a) => signs.flatMap((b) => signs.map((c) => a + b + c))))
    for (const asked of [`Why${run}`, `Why${run} not`]) {
      const note = escaped(asked);
      const query = queryOf(new Map([['logs', asked]]));
      expect([note, query].filter((one) => ENDS_AUTOLINK.test(one))).toEqual([]);
      expect(unescaped(note)).toBe(asked);
      expect(new URLSearchParams(withoutEnding(query)).get('logs')).toBe(asked);
    }
  expect(escaped('1.5s..2s')).toBe('1.5s..2s');
  const older = await openLink(ENGINE, 'raft+1/servers+3/asked=Wait...+why');
  expect(older?.notes.asked).toBe('Wait... why');
});

test('a link that cannot wait has all the checks, unless its run is long', async () => {
  const text = 'raft 1\n@1s crash leader\n';
  expect(checkedLink(ENGINE, text)).toBe(await new LinkMaker(ENGINE).make({ text }, {}, true));
  expect(checkedLink(ENGINE, `${text}@3600s end`)).not.toContain('/is=');
});
