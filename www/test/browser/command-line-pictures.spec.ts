// The command line draws the same pictures as the page.

import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { cargoTarget } from '../../../scripts/tasks/cargo-target.mjs';
import { expect, openShareOptions, sample, scenarioTitle, test } from './page.ts';

test.use({ viewport: { width: 1440, height: 900 } });

/** Runs `raft picture`. `cargo test` builds the program. */
const drawn = (...args: string[]): string =>
  execFileSync(cargoTarget('debug/raft'), ['picture', ...args], { encoding: 'utf8' });

/** The pictures of the export dialog, with their names on the command line. */
const VIEWS = [
  ['Space-time diagram', 'space-time'],
  ['Cluster', 'cluster'],
  ['Logs', 'logs'],
  ['Terms', 'terms'],
] as const;

/** The flag for a time that the description of a picture contains, such as `2 500.0 ms`. */
const time = (flag: string, text: string): string[] => [flag, text.replace(/\s/g, '')];

/** The name of a document is a hash of its content, which includes the last digits of its coordinates. */
const linesOf = (svg: string): string[] =>
  svg.replaceAll(/class="(\w+)"/.exec(svg)?.[1] ?? '', 'name').split('\n');

const NUMBER = /-?\d+(?:\.\d+)?/g;

/**
 * Whether two lines are the same. JavaScript engines compute sines differently, so a coordinate may differ by its last digit. Styles have no
 * coordinates.
 */
function isSame(a = '', b = ''): boolean {
  const [ofA, ofB] = [a, b].map((line) => line.match(NUMBER)?.map(Number) ?? []);
  return (
    a === b ||
    (!a.includes('<style>') &&
      a.replace(NUMBER, '0') === b.replace(NUMBER, '0') &&
      ofA?.every((n, i) => Math.abs(n - (ofB?.[i] ?? 0)) < 0.11) === true)
  );
}

for (const [title, name] of sample(
  [
    ['A stale read from a deposed leader', 'leader-local-read'],
    ['Two leaders: servers vote twice', 'broken/one-vote'],
    ['Two-phase commit: one server tells the others', 'one-was-told'],
  ] as const,
  3,
))
  test(`raft picture ${name} draws what the page exports`, async ({ page }) => {
    await page.goto(`./?scenario=${name}&view=workbench`);
    await expect(scenarioTitle(page)).toHaveText(title);
    await page.keyboard.press('End');
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    await openShareOptions(page);
    await page.getByRole('button', { name: 'Pictures and data' }).click();
    const dialog = page.getByRole('dialog', { name: 'Pictures and data' });
    let range: string[] = [];
    for (const [label, view] of VIEWS) {
      const downloading = page.waitForEvent('download');
      await dialog.getByRole('button', { name: `${label}: SVG`, exact: true }).click();
      const expected = linesOf(await readFile(await (await downloading).path(), 'utf8'));
      const [, width = '', height = ''] = /width="(\d+)" height="(\d+)"/.exec(expected[0] ?? '') ?? [];
      const description = expected[2] ?? '';
      const [, at = ''] = /fingerprint \w+ at ([\d.\s]+ m?s)/.exec(description) ?? [];
      const [, from, to] = /-desc">([\d.\s]+ m?s) to ([\d.\s]+ m?s)/.exec(description) ?? [];
      if (from && to) range = [...time('--from', from), ...time('--to', to)];
      const size = ['--width', width, '--height', height];
      const svg = linesOf(drawn(name, '--view', view, ...size, ...time('--at', at), ...range));
      const different = expected.flatMap((line, i) => (isSame(line, svg[i]) ? [] : [[line, svg[i]]]));
      expect(different, label).toEqual([]);
      expect(svg.length, label).toBe(expected.length);
    }
  });
