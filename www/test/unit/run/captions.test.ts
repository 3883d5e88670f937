// Which sentence the page shows about a run: the author's caption or a summary.

import { beforeAll, expect, test } from 'vitest';
import { editScenario, parseScenario, type Session } from '../../../base/engine/engine.ts';
import { isSameRun, withoutCaptions } from '../../../run/scenario/captions.ts';
import { captionOf } from '../../../run/scenario/shown-caption.ts';
import { ENGINE, startEngine } from '../../engine.ts';

beforeAll(startEngine);

const TEXT =
  'raft 1\nservers 3\nseed 5\n@0ms timeout S1\n@200ms say "All three hold the same log."\n@400ms say "Later."\n@900ms end\n';
const at = (session: Session, ms: number): string | null => {
  session.seek(ms * 1000);
  return captionOf(session.frame(1, 0));
};

test('a caption is shown until the reader changes the run, and then a summary', () => {
  const session = ENGINE.open(TEXT);
  expect([at(session, 100), at(session, 300), at(session, 500)]).toEqual([
    null,
    'All three hold the same log.',
    'Later.',
  ]);
  session.seek(300_000);
  session.command('crash S3');
  expect(captionOf(session.frame(1, 0))).toBe('S1 is the leader in term 1. S3 is down.');
  expect(at(session, 250), 'before the crash').toBe('All three hold the same log.');
  expect(at(session, 500)).toBe('S1 is the leader in term 1. S3 is down.');
});

test('a command at the end of the known run ends the later captions too, and undo brings them back', () => {
  const session = ENGINE.open(TEXT);
  session.playTo(300_000, 1e6);
  const before = session.text();
  session.command('crash S3');
  expect(at(session, 500)).toBe('S1 is the leader in term 1. S3 is down.');
  session.changeTo(before);
  expect(at(session, 500)).toBe('Later.');
});

test('a shared run says the same as the run itself', () => {
  const session = ENGINE.open(TEXT);
  session.playTo(300_000, 1e6);
  session.command('crash S3');
  const opened = ENGINE.open(session.text());
  for (const ms of [250, 350, 500]) expect(at(opened, ms)).toBe(at(session, ms));
  expect(opened.fingerprint()).toBe(session.fingerprint());
});

test('a caption with a condition is shown while the condition holds, whoever changed the run', () => {
  const session = ENGINE.open(
    'raft 1\nservers 3\n@0ms timeout S1\n@200ms say "S1 leads." while leader S1\n@900ms end\n',
  );
  expect(at(session, 300)).toBe('S1 leads.');
  session.command('crash S3');
  expect(at(session, 350)).toBe('S1 leads.');
  session.command('crash S1');
  expect(captionOf(session.frame(1, 0))).toContain('S1 and S3 are down.');
});

test('a caption of the reader stays', () => {
  const session = ENGINE.open(TEXT);
  session.playTo(300_000, 1e6);
  session.command('say "Now S3 crashes."');
  session.command('crash S3');
  expect(at(session, 350)).toBe('Now S3 crashes.');
});

test('a run with another start has no captions except those with a condition', () => {
  const without = (text: string) =>
    editScenario(text, { script: withoutCaptions(parseScenario(text).script) });
  const isSame = (a: string, b: string) => isSameRun(parseScenario(a), parseScenario(b));
  const changed = without(TEXT.replace('@900ms', '@500ms say "S1 leads." while leader S1\n@900ms'));
  expect(changed).toBe(
    'raft 1\nservers 3\nclients 1\nseed 5\n@0ms   say ""\n@0ms   timeout S1\n@500ms say "S1 leads." while leader S1\n@900ms end\n',
  );
  expect(without(changed)).toBe(changed);
  expect(isSame(changed, TEXT)).toBe(false);
  expect(isSame(without(TEXT), TEXT)).toBe(true);
  expect(withoutCaptions([])).toEqual([]);
  expect(at(ENGINE.open(changed), 300)).toBe('S1 is the leader in term 1.');
});
