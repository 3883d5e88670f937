// The answers about logs, as the page gets them: the sentence of an entry, the note on a beginning, and the search in slices.

import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { modules } from '../../../../base/engine/compiled.ts';
import { answers } from '../../../../base/engine/outlook.ts';
import { initSync, Session } from '../../../../pkg/raft_wasm.js';
import { whatBecomesOf } from '../../../../run/explain/entry-fate.ts';
import { noteOnBeginning } from '../../../../stage/controller/beginning.ts';

let fetches = 0;

beforeAll(() => {
  initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
  modules.fetch = async () => {
    fetches += 1;
    return new Response(readFileSync('www/pkg/raft_outlook_wasm_bg.wasm'));
  };
});

const sample = (name: string): Session =>
  Session.open(readFileSync(`crates/raft-session/tests/outlook/${name}.raft`, 'utf8'));

function sentence(session: Session, server: number, index: number): string | null {
  const answer = session.entryFate(server, index);
  if (!answer) throw new Error(`no entry ${index} of S${server}`);
  const said = whatBecomesOf(answer);
  return said && `${said.verdict} ${said.why}`.trim();
}

const noteOn = (session: Session) => noteOnBeginning(session.diskLogs(), new AbortController().signal);

test('logs that differ only in length get no note, and do not load the answers', async () => {
  expect(await noteOn(Session.open('raft 1'))).toBeNull();
  expect(await noteOn(sample('old-term'))).toBeNull();
  expect(fetches).toBe(0);
});

test('a run that begins with logs that cannot arise gets a note', async () => {
  expect(await noteOn(sample('impossible'))).toMatch(/the leader of term 4 cannot have had a majority/);
  expect(await noteOn(Session.open('raft 1;servers 3;begin S1 S2 log 1 2;begin S3 log 1 3'))).toMatch(
    /by term 3\.$/,
  );
  expect(await noteOn(sample('safe-or-not'))).toBeNull();
});

test('an entry is safe although it is not committed, or can be lost although a majority has it', () => {
  const session = sample('safe-or-not');
  expect(sentence(session, 1, 1)).toMatch(/It is safe\. .* Safe is not the same as committed\.$/);
  expect(sentence(session, 1, 2)).toMatch(/either way\. S3 can win an election without it/);
  session.seek(9_000_000);
  expect(sentence(session, 1, 1)).toBe('It is safe.');
  expect(sentence(sample('lost-after-two-elections'), 1, 1)).toMatch(
    /after a leader has truncated other logs/,
  );
  const doomed = Session.open('raft 1;servers 3;begin S1 S2 log 1 3;begin S3 log 1 2');
  expect(sentence(doomed, 3, 2)).toMatch(/It will be lost/);
});

test('a story crosses to the page and back, and plays in the engine', async () => {
  const { origin, show } = await answers();
  const question = { logs: [[1, 2, 4], [1, 2], [1, 2], [1], [1, 3]], learners: [], term: 0 };
  const story = await origin(question);
  const shown = story.type === 'Story' ? show(question, story) : null;
  expect(shown?.startsUs).toHaveLength(4);
  const session = Session.open(shown?.text ?? '');
  session.seek(9_000_000);
  expect(session.diskLogs().question.logs).toEqual(question.logs);
});

test('a long search lets other work run, and ends when it is aborted', async () => {
  const { origin } = await answers();
  const log = (first: number) => Array.from({ length: 64 }, (_, i) => first + i);
  const typing = new AbortController();
  const search = origin({ logs: [log(1), log(100), log(200), [], []], learners: [], term: 0 }, typing.signal);
  setTimeout(() => typing.abort());
  await expect(search).rejects.toThrow(/abort/);
});
