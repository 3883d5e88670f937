// The words of the analysis. The engine's tests check that its facts are true.

import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { openSession, parseScenario } from '../../../base/engine/engine.ts';
import { settingValue } from '../../../base/engine/settings.ts';
import { ANALYSIS_LABELS } from '../../../base/translations/analysis.ts';
import type { Analysis } from '../../../generated/analysis.ts';
import { analysisLines, isAllWell, mainLine } from '../../../run/explain/analysis/lines.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../../../run/scenario/fresh-run.ts';
import { actionOf, isPossible, mainActions } from '../../../stage/panels/selection-actions.ts';
import { stepWording } from '../../../stage/state/wording.ts';
import { startEngine } from '../../engine.ts';
import { picker, sample } from '../../sample.ts';
import { stage } from '../../stage.ts';

beforeAll(startEngine);

const chinese = () => ({
  labels: new Map(stepWording(parseScenario('raft 1'), { lang: 'zh', labels: null }).resultLabels),
});

function analysisOf(script: string, atMs: number): Analysis {
  const session = openSession(`raft 1;${script}`);
  session.seek(atMs * 1000);
  const analysis = session.analysis() as Analysis;
  session.free();
  return analysis;
}

const linesOf = (script: string, atMs = 2000) => analysisLines(analysisOf(script, atMs), {});
const textsOf = (script: string, atMs = 2000) => linesOf(script, atMs).map(({ text }) => text);

const HEALTHY = 'clients 2;@0 timeout S1;@100ms C1 put x=1 via S1';
const SPLIT = `${HEALTHY};@300ms partition S1 S2 C1 | S3 S4 S5 C2;@310ms C1 put x=2 via S1;@400ms timeout S3;@500ms C2 put x=3 via S3`;

test('a healthy cluster is quiet, also during a write', () => {
  for (let atMs = 90; atMs < 250; atMs += 5)
    expect(isAllWell(linesOf(HEALTHY, atMs)), `${atMs} ms`).toBe(true);
  expect(textsOf(HEALTHY)).toMatchInlineSnapshot(`
    [
      "S1 can commit writes, with 2 servers to spare.",
      "If S1 crashes, any other server can take over.",
      "x=1 is safe.",
      "Every running server would return x=1.",
    ]
  `);
});

test('a split with a write on each side', () => {
  const lines = linesOf(SPLIT, 700);
  expect(
    lines.map(({ text, reasons, note }) => [text, ...reasons, note].join(' ').trim()),
  ).toMatchInlineSnapshot(`
    [
      "S3 can commit writes, with no server to spare. S1 and S2 are cut off. A leader needs 3 of 5 voters, including itself.",
      "If S3 crashes, nobody can take over. S1, S2, S4 and S5 would reach too few voters. A winner needs votes from 3 of 5 voters, including itself.",
      "x=2 will be lost, unless C1’s retry succeeds. x=1 and x=3 are safe. x=2: No server that has it can win an election any more. This assumes that servers may crash and messages may be lost, but that disks keep their data and the membership stays the same.",
      "S1 and S2 would return x=1, which is stale. Others would return x=3. x=3 has been acknowledged, so any older value is stale. This line is about local reads, which ask no other server. ReadIndex reads are not affected.",
    ]
  `);
  expect(analysisLines(analysisOf(SPLIT, 700), chinese()).map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "S3 可以提交写入，但不能再少任何节点。",
      "如果 S3 宕机，没有节点可以接任。",
      "x=2 将会丢失，除非 C1 重试成功。x=1 和 x=3 是安全的。",
      "S1 和 S2 会返回 x=1，这是旧值。另一些节点会返回 x=3。",
    ]
  `);
  expect(mainLine(lines)).toMatchObject({
    id: 'writes',
    servers: ['S1', 'S2'],
    entries: [{ index: 3, term: 1 }],
  });
});

test('a doomed write comes before a healthy one in progress', () => {
  const main = mainLine(linesOf(`set client-retry never;${SPLIT}`, 517));
  expect(main.text).toBe('x=2 will be lost, unless C1 sends it again. x=3 can still go either way.');
});

test('a write that no running majority can decide says that faults may end', () => {
  expect(textsOf(`${HEALTHY};@300ms crash S3 S4 S5;@310ms C1 put x=2 via S1`, 400)).toMatchInlineSnapshot(`
    [
      "Stuck: 2 of 5 voters are running.",
      "Nobody can take over while the current faults last.",
      "x=2 can still go either way. This includes what can happen after the faults end.",
      "All would return x=1 now, but reads can differ if x=2 commits.",
    ]
  `);
});

test('a server that has missed a write cannot lead', () => {
  const [, next] = linesOf('servers 3;leader S2;put x=1 to S3;crash S1 S2 S3;restart S1 S2', 9000);
  expect([next?.text, next?.reasons]).toMatchInlineSnapshot(`
    [
      "Only S2 can win.",
      [
        "S1 cannot win: S2 would not vote for a log that is behind.",
        "S3 cannot win while down.",
        "A winner needs votes from 2 of 3 voters, including itself.",
      ],
    ]
  `);
});

test('a write on two of three servers can be read differently', () => {
  expect(textsOf('servers 3;leader S1;put x=1 to S2', 9000)[3]).toMatchInlineSnapshot(
    `"S3 would return no value for x, which is stale. S1 and S2 would return x=1."`,
  );
});

test('what is possible but unlikely says so', () => {
  expect(textsOf(`${HEALTHY};@300ms set loss 90%`, 310)[0]).toContain('90 % of messages are lost');
  expect(textsOf('set election-timeout 150ms..150ms')[0]).toMatch(/^\d+ elections have failed/);
});

test('a line without an answer says why', () => {
  const unsure = linesOf(`off up-to-date-vote;${HEALTHY}`).filter(({ isSure }) => !isSure);
  expect(unsure.map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "No verdict on x=1. Raft’s guarantees need the rule up-to-date-vote, which was switched off.",
    ]
  `);
});

test('ReadIndex is not called safe once a rule is off', () => {
  const reads = linesOf(`off up-to-date-vote;${SPLIT}`, 700)[3];
  expect(reads).toMatchObject({ text: expect.stringContaining('stale'), note: '' });
});

test('101 servers are counted, not listed', () => {
  expect(
    textsOf(`servers 101;${HEALTHY};@90ms partition S1..S70 C1 | S71..S101`, 200),
  ).toMatchInlineSnapshot(`
    [
      "S1 can commit writes, with 19 servers to spare.",
      "If S1 crashes, S2, S3 or 67 other servers can take over.",
      "x=1 is safe.",
      "S71, S72 and 29 other servers would return no value for x, which is stale. Others would return x=1.",
    ]
  `);
});

test('names, values and an author’s words stay text', () => {
  const analysis = analysisOf('leader S1;put x=S1 as "a*b S1"', 9000);
  const [cluster, , writes] = analysisLines(analysis, { names: new Map([['S1', '*#']]) });
  expect(cluster?.parts[0]).toEqual({ text: '*# can commit writes,', isStrong: true });
  expect(writes?.parts).toEqual([{ text: '“a*b S1” is safe.', isStrong: true }]);
});

test('a write changes only the last two lines', () => {
  const [before, after] = [90, 900].map((ms) => analysisLines(analysisOf(HEALTHY, ms), {}));
  const changed = after?.filter(({ gist }, i) => gist !== before?.[i]?.gist);
  expect(changed?.map(({ id }) => id)).toEqual(['writes', 'reads']);
});

test('each translation has the values and the emphasis of its label', () => {
  const signs = (text: string) => text.match(/[#*]/g)?.sort();
  for (const [label, text] of Object.entries(ANALYSIS_LABELS))
    expect(signs(text), label).toEqual(signs(label));
});

test('every built-in scenario has short, complete sentences in both languages', () => {
  const vocabulary = chinese();
  const files = ['scenarios', 'scenarios/broken'].flatMap((folder) =>
    readdirSync(folder).map((name) => `${folder}/${name}`),
  );
  for (const file of sample(
    files.filter((name) => name.endsWith('.raft')),
    4,
  )) {
    const session = openSession(readFileSync(file, 'utf8'));
    const commandsUs = new Set(session.scenario().script.map(({ atUs }) => atUs));
    for (const atUs of [...commandsUs].flatMap((us) => [us, us + 30_000])) {
      session.seek(atUs);
      const analysis = session.analysis();
      if (analysis === null) break;
      for (const { text, reasons, isSure } of analysisLines(analysis, {})) {
        for (const said of [text, ...reasons])
          expect(said, file).not.toMatch(/[#*]| [ ,.]|^ |[^.]$|undefined|null/);
        if (isSure) expect(text.length, `${file}: ${text}`).toBeLessThanOrEqual(120);
      }
      for (const { label, text, note, reasons } of analysisLines(analysis, vocabulary))
        expect([label, text, note, ...reasons].join('').replace(/“.*?”/g, ''), file).not.toMatch(
          /[#*]|[a-z] [a-z]|\b(and|or)\b/,
        );
    }
    session.free();
  }
});

test('five election timeouts after a random click, each line has an answer 95 % of the time', () => {
  const answered = { cluster: 0, leader: 0, writes: 0, reads: 0 };
  let positions = 0;
  for (const seed of sample([...Array(100).keys()], 10)) {
    const pick = picker(seed);
    const page = stage(FRESH_RUN, FRESH_RUN_US + seed * 1000);
    for (let click = 0; click < 10; click += 1) {
      const { write, crash, restart, split } = mainActions(page.frame());
      page.dispatch(actionOf(pick([write, crash, restart, split].filter(isPossible))));
      const { atUs, settings } = page.frame();
      page.dispatch({ type: 'scrubbed', atUs: atUs + 5 * settingValue(settings, 'election-timeout').maxUs });
      for (const { id, isSure } of analysisLines(page.session().analysis() as Analysis, {}))
        answered[id] += Number(isSure);
      positions += 1;
    }
  }
  for (const [id, count] of Object.entries(answered))
    expect(count / positions, id).toBeGreaterThanOrEqual(0.95);
});
