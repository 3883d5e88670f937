// What the page "Write Raft" computes from a program: hidden parts, marks beside its lines, and scenarios with it.

import { describe, expect, test } from 'vitest';
import { programOf } from '../../../base/engine/engine.ts';
import type { Call } from '../../../generated/own.ts';
import { marksOfCall, movedMarks } from '../../../tools/write/call-marks.ts';
import { foldLabel, foldsOf } from '../../../tools/write/folds.ts';
import { programWithout, withBuiltIn, withProgram } from '../../../tools/write/programs.ts';
import { ownFields } from '../../../tools/write/selectors.ts';
import { startEngine } from '../../engine.ts';

const COMMENT = `${Array.from({ length: 12 }, (_, n) => `// Line ${n + 1}`).join('\n')}\n`;
startEngine();

const PROGRAM = `${COMMENT}
// A candidate asks.
function RequestVote(me, request) {
  me.votedFor = request.from;
  return { term: me.currentTerm, voteGranted: true };
}

// The leader lives.
function Heartbeat(me) {
}

function Command(me, command) {
}
`;

const CALL: Call = {
  seq: 7,
  atUs: 100,
  server: 3,
  name: 'RequestVote',
  from: 1,
  argument: '{ term: 1 }',
  returned: '{ term: 1, voteGranted: true }',
  firstLine: 15,
  lastLine: 17,
  lines: [15, 16, 17],
  changes: [
    { line: 16, name: 'heard', was: 'undefined', now: '2' },
    { line: 16, name: 'votedFor', was: '3', now: '1' },
  ],
  sent: [],
  asked: [],
  printed: [],
  error: null,
};

describe('the program', () => {
  const hidden = (program: string, ...needed: readonly string[]): string[] =>
    foldsOf(program, PROGRAM, needed.map((name) => `function ${name}() {\n}\n`).join('\n')).map(
      ({ from, to }) => foldLabel(program.slice(from, to)),
    );

  test('hides a long explanation, and functions for later stages', () => {
    expect(hidden(PROGRAM, 'RequestVote')).toEqual(['11 lines', '2 functions for later stages']);
    expect(hidden(PROGRAM, 'RequestVote', 'Heartbeat')).toEqual(['11 lines', '1 function for a later stage']);
    expect(hidden(PROGRAM, 'RequestVote', 'Heartbeat', 'Command')).toEqual(['11 lines']);
  });

  test('hides the note at the end of the starter, but not one of the reader', () => {
    const noted = `${PROGRAM}\n// A note.\n`;
    const visibleEnd = (starter: string) => noted.slice(foldsOf(noted, starter, '').at(-1)?.to).trim();
    expect(visibleEnd(noted)).toBe('');
    expect(visibleEnd(PROGRAM)).toBe('// A note.');
  });

  test('never hides what the reader has written', () => {
    const changed = PROGRAM.replace('Heartbeat(me) {\n', 'Heartbeat(me) {\n  save();\n');
    expect(hidden(changed, 'RequestVote')).toEqual(['11 lines', '1 function for a later stage']);
  });

  test('follows the scenario of a stage', () => {
    const scenario = 'raft 1\ntitle Commit\nservers 3\nclients 1\nseed 1\n@1000ms end\n';
    const run = withProgram(scenario, PROGRAM, 8);
    expect(run).toMatch(/^raft 1\ntitle Commit\nprotocol own auto-save\n/);
    expect(withProgram(scenario, PROGRAM, 9)).toMatch(/^raft 1\ntitle Commit\nprotocol own\n/);
    expect(programOf(run)).toBe(PROGRAM);
    expect(withBuiltIn(run)).toBe(scenario);
    expect(programOf(scenario)).toBeNull();
  });

  test('loses lines, and the others keep their numbers', () => {
    expect(programWithout('a\nb\nc\nd', 2, 3)).toBe('a\n\n\nd');
  });
});

describe('the marks of a call', () => {
  test('say what the function got, changed and answered, and which line is wrong', () => {
    const { ran, wrong, notes } = marksOfCall(CALL, 16);
    expect(ran).toEqual([15, 16, 17]);
    expect(wrong).toEqual([16]);
    expect(notes.map(({ line, kind }) => [line, kind])).toEqual([
      [15, 'got'],
      [16, 'harm'],
      [17, 'sent'],
    ]);
    const text = notes[1]?.pieces.map((piece) =>
      typeof piece === 'string' ? piece : Object.values(piece)[0],
    );
    expect(text?.join('')).toBe('me.heard is now 2 · me.votedFor was 3, now 1');
  });

  test('of a line that changes many places tell the first ones, and count the others', () => {
    const change = (at: number) => ({ line: 3, name: `log[${at}]`, was: 'undefined', now: '{ term: 1 }' });
    const { notes } = marksOfCall({ ...CALL, changes: Array.from({ length: 64 }, (_, at) => change(at)) });
    const pieces = notes.find(({ kind }) => kind === 'changed')?.pieces ?? [];
    expect(pieces).toContainEqual({ code: 'me.log[5]' });
    expect(pieces.at(-1)).toBe(' · and 58 more');
  });

  test('move with their lines', () => {
    const marks = marksOfCall(CALL);
    const longer = `// New\n${PROGRAM.replace('  me.votedFor = request.from;\n', '')}`;
    expect(movedMarks(marks, PROGRAM, longer).ran).toEqual([16, 17]);
  });
});

test('the page lists the fields of a server that the world does not know, until it starts again', () => {
  const restart: Call = { ...CALL, seq: 9, name: 'start', changes: [] };
  expect(ownFields([CALL, restart], CALL)).toEqual([['heard', '2']]);
  expect(ownFields([CALL, restart], restart)).toEqual([]);
});
