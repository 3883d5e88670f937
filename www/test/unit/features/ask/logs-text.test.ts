// Logs as people type and paste them.

import { describe, expect, test } from 'vitest';
import { readLogs } from '../../../../features/ask/logs/read.ts';
import type { Ambiguity } from '../../../../features/ask/logs/readings.ts';
import { logsAsLines, logsInAddress } from '../../../../features/ask/logs/write.ts';
import { joinAddress, splitAddress } from '../../../../features/ask/state/query.ts';

/** The logs as `1 1 2 / 1 1`, or the error. */
function read(text: string, switched: Ambiguity[] = []): string {
  const result = readLogs(text, switched);
  return 'error' in result ? result.error : result.logs.map((log) => log.join(' ') || '-').join(' / ');
}

describe('one set of logs in many styles', () => {
  test.each([
    'S1: 1 1 2\nS2: 1 1\nS3: -\nS4: 1 3',
    '\ufeffS1:\u00a01\u00a01\u00a02\r\nS2:\u202f1 1\r\nS3:\r\nS4: 1\u200b 3\r\n\r\n',
    'S1: 1 1 2\rS2: 1 1\rS3: —\rS4: 1 3',
    '1,1,2\n1,1\n-\n1,3',
    '1, 1, 2,\n1, 1,\n∅\n1, 3,',
    '[1 1 2]\n[1 1]\n[]\n[1 3]',
    '[[1,1,2],[1,1],[],[1,3]]',
    '[\n  [1, 1, 2],\n  [1, 1],\n  [],\n  [1, 3]\n]',
    '{"S1": [1,1,2], "S2": [1,1], "S3": [], "S4": [1,3]}',
    '{\n  "a": [1,1,2],\n  "b": [1,1],\n  "c": [],\n  "d": [1,3]\n}',
    '112/11/-/13',
    '112 / 11 / 0 / 13',
    '112/11//13',
    'Logs:\n112/11/-/13',
    'Ann: 1 1 2\nBob: 1 1\nCy:\nDee: 1 3',
    '112 11 - 13',
    '112\n11\n-\n13',
    '1 1 2 / 11 / – / 13.',
    '1 1 2; 1 1; empty; 1 3;',
    '1 1 2 | 1 1 | - | 1 3',
    'S1: 1 1 2, S2: 1 1, S3: -, S4: 1 3',
    'S1=[1,1,2] S2=[1,1] S3=[] S4=[1,3]',
    '(a) 1 1 2 (b) 1 1 (c) - (d) 1 3',
    'leader 1 1 2\n(a) 1 1\n(b)\n(c) 1 3',
    'leader for term 8  1 1 2\na) 1 1\nb) (empty)\nc. 1 3',
    'Leader (term 3): 1 1 2\nFollower A: 1 1\nFollower B: none\nFollower C: 1 3',
    'Server 1 1 1 2\nServer 2 1 1\nServer 3\nServer 4 1 3',
    'Server 1 (leader) 1 1 2\nServer 2 1 1\nServer 3 -\nServer 4 1 3',
    'leader 1 1 2\nfollower 1 1\nfollower -\nfollower 1 3',
    'Log 1: 1 1 2\nLog 2: 1 1\nLog 3: -\nLog 4: 1 3',
    'node0 -> 1 1 2\nnode1 -> 1 1\nnode2 -> -\nnode3 -> 1 3',
    'S1 - 1 1 2\nS2 - 1 1\nS3 -\nS4 - 1 3',
    'S₁：１ １ ２\nS₂：１ １\nS₃：\nS₄：１ ３',
    'Сервер А: 1 1 2\nСервер Б: 1 1\nСервер В: -\nСервер Г: 1 3',
    'S4: 1 3\nS2: 1 1\nS1: 1 1 2\nS3:',
    '1: 1 1 2\n2: 1 1\n3:\n4: 1 3',
    '1. 1 1 2\n2. 1 1\n3. -\n4. 1 3',
    '- S1: 1 1 2\n- S2: 1 1\n- S3: []\n- S4: 1 3',
    '* **S1**: `1 1 2`\n* **S2**: `1 1`\n* **S3**: empty\n* **S4**: `1 3`',
    '> S1: 1 1 2\n> S2: 1 1\n> S3:\n> S4: 1 3',
    'Figure 3\nConsider these 4 logs:\n```\nS1: 1 1 2 <- leader\nS2: 1 1 (crashed)\nS3: // new\nS4: 1 3 # stale\n```\nWho can win?',
    'S1: 1-1-2\nS2: 1-1\nS3: -\nS4: 1-3',
    'S1: 1.1.2\nS2: 1.1\nS3: -\nS4: 1.3',
    'S1: [1][1][2]\nS2: [1][1]\nS3:\nS4: [1][3]',
    'S1: T1 T1 T2\nS2: t1 t1\nS3:\nS4: term 1, term 3',
    'S1: 0 1 1 2\nS2: 0 1 1\nS3: 0\nS4: 0 1 3',
    'S1: 1 1 2\nS2: 1 1 -\nS3: - - -\nS4: 1 3 _',
    'S1: (1,1) (2,1) (3,2)\nS2: (1,1) (2,1)\nS3:\nS4: (1, 1), (2, 3)',
    'S1: 1.1 1.2 2.3\nS2: 1.1 1.2\nS3:\nS4: 1.1 3.2',
    'S1: 1 x=3, 1 y=1, 2 x=2\nS2: 1(x←3) 1(y←1)\nS3:\nS4: 1:x=3 3:y=7',
    'begin S1 term 3 log 1 1 2\nbegin S2 log 1 1\nS3\nbegin S4 term 3 log 1 3',
    'S1.log = [1, 1, 2]\nS2.log = [1, 1]\nS3.log = []\nS4.log = [1, 3]',
    '    1 2 3\nS1: 1 1 2\nS2: 1 1\nS3:\nS4: 1 3',
    'index: 1 2 3\n1 1 2\n1 1\n-\n1 3',
    'log index 1 2 3\nS1 1 1 2\nS2 1 1\nS3\nS4 1 3',
    '1 2 3 4 5 6 7\n1 1 2\n1 1\n-\n1 3',
    '| | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | | | |\n| S4 | 1 | 3 | |',
    '| Server | Log |\n|:-:|:--|\n| S1 | 1 1 2 |\n| S2 | 1, 1 |\n| S3 | — |\n| S4 | 13 |',
    '| Server | 1 | 2 | 3 |\n| - | - | - | - |\n| 1 | 1 | 1 | 2 |\n| 2 | 1 | 1 | |\n| 3 | | | |\n| 4 | 1 | 3 | |',
    '| S1 | 1 | 1 | 2 |\n|--|--|--|--|\n| S2 | 1 | 1 | |\n| S3 | | | |\n| S4 | 1 | 3 | |',
    '| index | S1 | S2 | S3 | S4 |\n|--|--|--|--|--|\n| 1 | 1 | 1 | | 1 |\n| 2 | 1 | 1 | | 3 |\n| 3 | 2 | | | |',
    'Index, A, B, C, D\n1, 1, 1, , 1\n2, 1, 1, , 3\n3, 2, , ,',
    'Index,Ann,Bob,Cy,Dee\n1,1,1,,1\n2,1,1,,3\n3,2',
    '\tLeader\tS2\tS3\tS4\n1\t1\t1\t\t1\n2\t1\t1\t\t3\n3\t2\t\t\t',
    '| # | **A** | **B** | **C** | **D** |\n|--|--|--|--|--|\n| 1 | 1 | 1 | | 1 |\n| 2 | 1 | 1 | | 3 |\n| 3 | 2 | | | |',
    'index  A  B  C  D\n1      1  1  -  1\n2      1  1  -  3\n3      2  -  -  -',
    'index;command;A;B;C;D\n0;;0;0;0;0\n1;p;1;1;;1\n2;q;1;1;;3\n3;r;2;;;',
    'S1,S2,S3,S4\n1,1,,1\n1,1,,3\n2,,,',
    'The logs are\n1 1 2\n1 1\n-\n1 3',
    '   ┌─┬─┬─┐\nS1 │1│1│2│\n   ├─┼─┼─┘\nS2 │1│1│\nS3\nS4 │1│3│\n   └─┴─┘',
    '+---+---+---+\n| 1 | 1 | 2 |\n+---+---+---+\n| 1 | 1 |\n+---+---+\n| - |\n+---+---+\n| 1 | 3 |',
    '\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\t\nS3\t\t\t\nS4\t1\t3\t\n',
    '1\t1\t2\n1\t1\t\n\t\t\n1\t3\t\n',
    'leader\t1\t1\t2\n(a)\t\t1\t1\n(b)\n(c)\t\t1\t3',
    'server,1,2,3\n"S1",1,1,2\n"S2",1,1,\n"S3",,,\n"S4",1,3,',
    'S1;1;1;2\nS2;1;1;\nS3;;;\nS4;1;3;',
    'S1 & 1 & 1 & 2 \\\\\nS2 & 1 & 1 & \\\\\nS3 & & & \\\\\nS4 & 1 & 3 & \\\\',
    'A: [1:t1][2:t1][3:t2]\nB: [1:t1][2:t1]\nC:\nD: [1:t1][2:t3]',
    'A [1: T1] [2: T1] [3: T2]\nB [1: T1] [2: T1]\nC\nD [1: T1] [2: T3]',
    'S1: (t1,1) (t1,2) (t2,3)\nS2: (t1,1) (t1,2)\nS3:\nS4: (t1,1) (t3,2)',
    'S1: <1,1> <2,1> <3,2>\nS2: [1,1] [2,1]\nS3:\nS4: [1, 1], [2, 3]',
    'S1: 0:1 1:1 2:2\nS2: 0:1 1:1\nS3:\nS4: 0:1 1:3',
    'S1 1:p 1:q 2:r\nS2 1a 1b\nS3\nS4 1.p 3.t',
    'S1: (1, add), (1, cmp), (2, ret)\nS2: [1: put x][1: put y]\nS3:\nS4: (1, x=3) (3,"y")',
    'Q3:\nS1: 1 1 2\nS2: 1 1\n- 7 -\n6.824 Spring 2020 Quiz I\nName:\nS3:\nS4: 1 3\nPage 8 of 12',
    'Before the crash:\n   1 2 3\n(a) 1 1 2\n(b) 1 1\n7/12\n(c)\n(d) 1 3',
    'Example 2:\n1 1 2\n1 1\nSlide 14\n-\n1 3',
    'S1：【1、1、2】\nS2：1、1。\nS3：\nS4：1，3',
    'S1: <1,1,p> <1,2,q> <2,3,x<-3>\nS2: <1,1,p>, <1,2,q>\nS3:\nS4: ⟨1, 1, p⟩ ⟨3, 2, x⟩',
    'S1 [(1,1,x=1), (2,1,"put y"), (3,2,put(x, 1))]\nS2 [1,1,a][2,1,b]\nS3 []\nS4 {1,1,a} {2,3,7}',
    'S1: (1,1,100) (1,2,101) (2,3,102)\nS2: (1,1,100) (1,2,101)\nS3:\nS4: (1,1,100) (3,2,103)',
    'S1: [{Term:1 Command:7} {Term:1 Command:8} {Term:2 Command:9}]\nS2: 1 1\nS3: []\nS4: (index=1, term=1), {"index": 2, "term": 3}',
    'S1: 1 1 2, currentTerm: 4, commitIndex: 2\nS2 (term=4): 1 1\nS3 (currentTerm: 4):\nS4: 1 3 (term 4)',
    'S1: currentTerm 4, 1 1 2\nS2 currentTerm=4 [1,1]\nS3: -\nS4: [1, 3], term: 4',
    '| Server | Term | Log | commitIndex |\n|--|--|--|--|\n| S1 | 4 | 1 1 2 | 2 |\n| S2 | 4 | 1, 1 | 2 |\n| S3 | 4 | | 0 |\n| S4 | 3 | 1 3 | 1 |',
  ])('%j', (text) => expect(read(text)).toBe('1 1 2 / 1 1 / - / 1 3'));
});

test.each([
  ['1 2 3\n1 2\n1', '1 2 3 / 1 2 / 1'],
  ['1 2 3 4 5 6\n1 2 3 4\n1', '1 2 3 4 5 6 / 1 2 3 4 / 1'],
  ['S1: 1 2 3\nS2: 1 2', '1 2 3 / 1 2'],
  ['    10 11 12\nS1: 3\nS2: 3 3 4', '3 / 3 3 4'],
  ['1 1 2', '1 1 2'],
  ['Ann:\nBob: 1\nFollower C', '- / 1 / -'],
  ['S1: 1 1 2', '1 1 2'],
  ['1 9 12 / 12 / 1 10', '1 9 12 / 12 / 1 10'],
  ['10 / 11', '10 / 11'],
  ['S1: 1 _ 2\nS2: 1_2\nS3: 1,,2\nS4: 1 - 2\nS5: _ 1', '1 0 2 / 1 0 2 / 1 0 2 / 1 0 2 / 0 1'],
  ['S1\t1\t\t2\nS2\t\t1\t1\nS3\t1\t1\t2', '1 0 2 / 0 1 1 / 1 1 2'],
  ['A: [1:t1][2:t1][3:t3]\nB: [1:t1][2:t2]', '1 1 3 / 1 2'],
  ['A: [1:p] [1:q] [3:r]\nB: [1:p] [2:s]', '1 1 3 / 1 2'],
  ['A: [12:p]\nB: [3:q]', '12 / 3'],
  ['Leader: 7\nS2: 7\nS3: 7\nAnn: 7\nBob: -', '7 / 7 / 7 / 7 / -'],
  ['[[1],[3],[3]]', '1 / 3 / 3'],
  ['S1: <1,1,p> <2,2,q>\nS2: <1,1,p> <1,2,r>\nS3: <1,1,p>', '1 2 / 1 1 / 1'],
  ['S1: <1,1,p>\nS2: <2,1,q>', '1 / 2'],
  ['S1: (1,1,2)\nS2: (1,1,x)', '1 1 2 / 1 1'],
  ['[1,1,2], [1,1,3]', '1 1 2 / 1 1 3'],
  ['index: 1 2\nterm: 1 3\nterm: 1', '1 3 / 1'],
  ['index: 1\nterm: 3', '3'],
  ['S1: <p,1,1> <q,2,2>\nS2: (1,p,1) (1,r,2)\nS3: [{1 1 p}]\nS4: 1:1:p 3:2:s', '1 2 / 1 1 / 1 / 1 3'],
  ['S1 committed: 1 1 2\nS2 committed: 1', '1 1 2 / 1'],
  ['S1:\n  currentTerm: 4\n  log: 1 1\nS2:\n  currentTerm: 3\n  log: 1 2', '1 1 / 1 2'],
  ['2 1 / 1', '2 1 / 1'],
])('%j is %s', (text, logs) => expect(read(text)).toBe(logs));

test.each([
  ['', 'There is no log yet. Write one log per line, such as “S1: 1 1 2”.'],
  ['what is this?', 'There is no log yet. Write one log per line, such as “S1: 1 1 2”.'],
  ['S1: 1 1\n\nS2: 1 two 3', 'Line 3: expected a term, such as 2, but found “two”.'],
  ['1 1 / 1 -2', 'Log 2: expected a term, such as 2, but found “-2”.'],
  ['1 1 / 1 2.5', 'Log 2: expected a term, such as 2, but found “2.5”.'],
  ['S1: 1 1\nServer B: one two', 'Line 2: expected a term, such as 2, but found “one”.'],
  [
    '1 12\n112',
    'Line 2: “112” can be one term or several, because another log has term 12. Put spaces between the terms.',
  ],
  ['index A B\n1 1 1\n2   1', 'Line 3: expected a term for each server. Write - where a log has no entry.'],
  ['S1: 1 99999999999', 'Log 1: 99999999999 is too high for a term.'],
  ['1\n'.repeat(10), 'Line 10: this is the tenth log. The limit is nine servers.'],
  [`1\n${'1 '.repeat(65)}`, 'Line 2: this log has 65 entries. The limit is 64.'],
  ['1 '.repeat(20_000), 'This text is too long for 9 logs of 64 entries.'],
  ['raft 1\nservers 3', 'This is a scenario. Close this view, paste it there, then choose Ask the logs.'],
])('an error says where it is and what was expected: %#', (text, error) => expect(read(text)).toBe(error));

test.each<[string, Ambiguity, string, string]>([
  ['Follower: [1][3][3]', 'boxes', '1 3 3', '1 / 3 / 3'],
  ['[1], [3]', 'boxes', '1 / 3', '1 3'],
  ['example:\nS1: 2 3\nS2: 2 4\nS3: 2 4', 'strays', '2 3 / 2 4 / 2 4', '- / 2 3 / 2 4 / 2 4'],
  ['S1: 2, 3\nPage 7\nS2: 2, 4\nS3: 2, 4', 'strays', '2 3 / 2 4 / 2 4', '2 3 / 7 / 2 4 / 2 4'],
  ['S1: 1.1 2.1\nS2: 1.1 1.2\nS3: 1.1 2.1 3.1', 'pairs', '1 2 / 1 1 / 1 2 3', '1 1 / 1 2 / 1 1 1'],
  ['S1: 2.1 4.1\nS2: 2.1 2.2\nS3: 2.1 6.1 6.2', 'pairs', '2 4 / 2 2 / 2 6 6', '1 1 / 1 2 / 1 1 2'],
  ['S1: 1.1 2.1\nS2: 1.1', 'pairs', '1 1 / 1', '1 2 / 1'],
  ['S1: 10:3 11:4\nS2: 10:3', 'pairs', '3 4 / 3', '10 11 / 10'],
  ['Runde: 4\nS1: 1\nS2: 2', 'strays', '4 / 1 / 2', '1 / 2'],
  ['Index,1,2,3\n1,1,1,1\n2,2,2,', 'columns', '1 2 / 1 2 / 1', '1 1 1 / 2 2'],
  [',1,2,3\n1,1,1,1\n2,2,2,', 'columns', '1 1 1 / 2 2', '1 2 / 1 2 / 1'],
  ['Ann,Bob,Cy\n1,1,1\n2,2,', 'columns', '1 2 / 1 2 / 1', '1 1 1 / 2 2'],
  ['S1: 12\nS2: 3', 'digits', '1 2 / 3', '12 / 3'],
  ['1 2\nS1: 1 1\nS2: 1', 'header', '1 1 / 1', '1 2 / 1 1 / 1'],
])('%j has two readings', (text, about, likelier, other) => {
  expect(readLogs(text).readings).toMatchObject([{ about }]);
  expect([read(text), read(text, [about])]).toEqual([likelier, other]);
});

test.each([
  'currentTerm: 4',
  'current_term = 4',
  'The current term is 4',
  'Term 4',
  'commit index: 2',
  'currentTerm: 4, commitIndex: 2',
  'S1.lastApplied = 1',
  'nextIndex: [3, 3, 3]',
  'matchIndex[S2] = 1',
  'votedFor: S2',
  'Leader: S2',
  '当前任期：4',
])('%j is no server, wherever it stands', (line) => {
  const servers = ['S1: 1 1', 'S2: 1 2', 'S3: 1 2'];
  for (const at of [0, 1, 3]) {
    const text = servers.toSpliced(at, 0, line).join('\n');
    expect(read(text)).toBe('1 1 / 1 2 / 1 2');
    expect(readLogs(text)).toMatchObject({ firstIndex: 1, readings: [{ about: 'strays' }] });
  }
});

test.each([
  ['S0: 1 1 2\nS1: 1 1\nS2: 1', 'S0,S1,S2'],
  ['Server 0: 1\nServer 1: 1', 'S0,S1'],
  ['begin S2 term 3 log 1\nbegin S5 log 1', 'S2,S5'],
  ['Alice (leader): 1\nBob: 1\nCarol: 1', 'Alice,Bob,Carol'],
  ['node1 -> 1\nnode2 -> 1', 'node1,node2'],
  ['leader for term 8  1\n(a) 1\n(b) 1', 'leader,a,b'],
  ['Leader (term 3): 1\nFollower A: 1\nFollower B: 1', 'Leader,Follower A,Follower B'],
  ['leader 1 1\nfollower 1 1\nfollower 1 2', 'leader,S2,S3'],
  ['Index, A, B, C\n1, 1, 1, 1', 'A,B,C'],
  ['Index, S0, S1\n1, 1, 1', 'S0,S1'],
  ['Server 2: 1\nServer 1: 1', ''],
  ['S1.log = [1]\nS2.log = [1]', ''],
  ['1. 1 1\n2. 1', ''],
  ['11/1', ''],
])('the servers of %j are called %j, also when they are written again', (text, called) => {
  const logs = readLogs(text);
  if ('error' in logs) throw new Error(logs.error);
  expect(logs.names.join()).toBe(called);
  expect(readLogs(logsAsLines(logs))).toMatchObject({ logs: logs.logs, names: logs.names });
  expect(splitAddress(joinAddress('1/1', logs)).names).toEqual(logs.names);
});

test('a column of indexes says where the logs begin', () => {
  expect(readLogs('Index,A,B\n10,3,3\n11,4,')).toMatchObject({ logs: [[3, 4], [3]], firstIndex: 10 });
});

test('what is written is read back', () => {
  const sets = [
    [[1, 1, 2], [], [1, 3]],
    [[]],
    [[], []],
    [[1, 2]],
    [[12]],
    [[12], [12], [3]],
    [[1, 12], [112], []],
    [[1, 2, 3, 4, 5, 6, 7], [1], [1, 1]],
    [[1, 0, 2], [0, 1], [1]],
    [
      [0, 1],
      [0, 2],
    ],
    [
      [111, 222],
      [111, 333],
    ],
    [[111, 222]],
  ];
  for (const written of sets.flatMap((logs) => [1, 10].map((firstIndex) => ({ logs, firstIndex })))) {
    expect(readLogs(logsAsLines(written))).toMatchObject(written);
    expect(readLogs(logsInAddress(written))).toMatchObject(written);
    expect(logsInAddress(written)).toMatch(/^[\w:,/]*\d$/);
  }
});
