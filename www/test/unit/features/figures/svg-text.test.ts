// The text inside an exported SVG, and the names of exported files.

import sharp from 'sharp';
import { beforeAll, expect, test } from 'vitest';
import { fileStemOf } from '../../../../base/browser/download.ts';
import { withTextOfRun } from '../../../../features/figures/export/published.ts';
import { textIn, withText } from '../../../../features/figures/export/svg-text.ts';
import { scenarioIn } from '../../../../features/share/scenario-file.ts';
import { figureFileStem, publishedText } from '../../../../tools/editor/publish.ts';
import { ENGINE, startEngine } from '../../../engine.ts';

beforeAll(startEngine);

const SVG = '<svg xmlns="http://www.w3.org/2000/svg" width="4" height="2">\n <rect/>\n</svg>\n';

test.each([
  ']]> <![CDATA[ </metadata></svg>',
  "\"/><script>alert(1)</script> ' onload='a",
  '<!-- -- --> <?xml?>',
  '&amp; &#10; &unknown; % %41 + $& {{ a }}',
  '\0\x01\x1b\x7f\x85\u2028\ufeff\uffff',
  ' a\r\nb\rc\n\n\td ',
  '领导者宕机 👩‍👩‍👧 שלום',
  ' data-raft-text="other"',
])('an SVG returns %j unchanged, and stays valid', async (text) => {
  const svg = withText(SVG, text);
  expect(textIn(svg)).toBe(text);
  expect(svg.replace(/ <metadata data-raft-text="[\w%.!~*'()-]+"\/>\n/, '')).toBe(SVG);
  expect(await sharp(Buffer.from(svg)).metadata()).toMatchObject({ width: 4, height: 2 });
});

function carried(text: string, fields: Record<string, string>): string | null {
  const session = ENGINE.open(text);
  const svg = withTextOfRun(SVG, session, new Map(Object.entries(fields)));
  session.free();
  return textIn(svg);
}

test('the picture of a run has its fields, but no comments, expectations or unshown sentences', () => {
  const timed =
    'raft 1\n# private\nservers 3\n@5ms say "Shown."\n@90ms say "Later."\n@1s end\nexpect no-violation';
  const text = carried(timed, { clip: '0ms..50ms', show: 'logs' });
  expect(text).toMatch(/#\| show: logs\n.*Shown\./s);
  expect(text).not.toMatch(/private|Later|expect/);
});

test('steps are published without their expectations', () => {
  const steps = 'raft 1\nservers A B C\nleader A\nexpect leader A\ncrash A\nexpect no-violation\n';
  for (const text of [carried(steps, {}), publishedText(steps)]) {
    expect(text).toMatch(/leader A\ncrash A/);
    expect(text).not.toContain('expect');
  }
});

test('the picture of a puzzle does not carry its solution', () => {
  const open = 'raft 1\n#| goal: copies x=1 0\n#| allow: elect\nleader S1\nmove-by-move\n';
  const secret = '#| solve: elect S2\n#| impossible: one-vote\n#| point: Why.\n';
  expect(textIn(withText(SVG, open.replace('leader', `${secret}leader`)))).toBe(open);
});

test('a file without a scenario is refused with the reason', async () => {
  const reasonOf = async (content: string, name: string, type = '') =>
    Object.values(await scenarioIn(new File([content], name, { type })))[0];
  expect(await scenarioIn(new File([withText(SVG, 'raft 1')], 'A.SVG'))).toEqual({ text: 'raft 1' });
  expect(await reasonOf(SVG, 'a.svg')).toMatch(/^“a.svg” contains no scenario/);
  expect(await reasonOf('<svg data-raft-text="%E9"/>', 'a.svg')).toMatch(/contains no scenario/);
  expect(await reasonOf(withText(SVG, 'a'.repeat(70_000)), 'a.svg')).toMatch(/at most 64 KiB/);
  expect(await reasonOf(' '.repeat(10_000_001), 'a.svg')).toMatch(/too large/);
  expect(await reasonOf('', 'a.png', 'image/png')).toMatch(/only an SVG/);
});

test.each([
  ['title Who has the lock?\nsay "Ann asks."\nleader A', 'who-has-the-lock'],
  ['say "Ann’s lock isn\'t lost. Bob waits."\nleader A', 'anns-lock-isnt-lost-\\w{6}'],
  ['title 🔒\nsay "领导者宕机了。然后呢？"\nleader A', '领导者宕机了-\\w{6}'],
  ['#| clip: 50ms..1s\n@1ms say "Hidden."\n@50ms say "Shown."\n@1s end', 'shown-\\w{6}'],
  ['crash B', 'b-crashes-\\w{6}'],
  ['@1s end', 'a-run-of-raft-\\w{6}'],
])('the file of %j is named %s', (text, stem) => {
  expect(figureFileStem(`raft 1\nservers A B C\n${text}`)).toMatch(new RegExp(`^${stem}$`));
});

test('different figures get different names, and the same figure keeps its name', () => {
  const text = 'servers A B C\nleader A\nput x=1\n';
  const untitled = [text, `${text}crash A`, `#| show: logs\n${text}`].map((one) => figureFileStem(one));
  const live = ['light', 'dark'].map((look) => figureFileStem(`title Mine\n${text}`, look));
  expect(new Set([...untitled, ...live]).size).toBe(5);
  expect(figureFileStem(text)).toBe(untitled[0]);
});

test.each([
  ['../a\\b: <c>*?|"d".', 'a-b-c-d'],
  ['NUL', 'raft-nul'],
  ['❤️ नेता e\u0301', 'नेता-é'],
  ['❤️', 'run'],
  ['election '.repeat(9), 'election-election-election-election-election'],
  ['𠮷'.repeat(99), '𠮷'.repeat(50)],
])('the title %j gives a name that every file system takes', (title, stem) => {
  expect(fileStemOf(title)).toBe(stem);
});
