// A fresh session gets a second branch back from what a link carries.

import { beforeAll, expect, test } from 'vitest';
import type { BranchFrame } from '../../generated/engine.ts';
import { ENGINE, startEngine } from '../engine.ts';

beforeAll(startEngine);

const TEXT = 'raft 1;servers 3;@100ms timeout S1;@400ms C1 put x=1;@1s end';

const forkOf = (row: BranchFrame, other: BranchFrame) =>
  row.command === null ? null : { ...row, command: row.command, isChild: row.parent === other.id };

test('any two branches compare as they did for the sender', () => {
  const sender = ENGINE.open(TEXT);
  for (const [parent, atUs, command] of [
    [0, 300_000, 'crash S1'],
    [0, 500_000, 'C1 put y=2'],
    [2, 600_000, 'crash S2'],
    [0, 0, 'set loss 10%'],
  ] as const) {
    sender.switchBranch(parent);
    sender.seek(900_000);
    sender.seek(atUs);
    sender.command(command);
  }
  const rows = sender.branches();
  expect(rows.map(({ parent }) => parent)).toEqual([null, 0, 0, 2, 0]);
  for (const own of rows)
    for (const other of rows.filter((row) => row !== own)) {
      sender.switchBranch(own.id);
      const receiver = ENGINE.open(sender.text());
      for (const session of [sender, receiver]) session.seek(800_000);
      const id = receiver.addBranch(sender.branchText(other.id), forkOf(own, other), forkOf(other, own));
      const [sent, received] = [sender.compareBranch(other.id, 1, 9), receiver.compareBranch(id, 1, 9)];
      expect(received).toMatchObject({ logs: sent?.logs, frame: { servers: sent?.frame.servers } });
      const expected = ({ forkUs, command, parent }: BranchFrame, partner: BranchFrame, newId: number) => ({
        forkUs,
        command,
        parent: parent === partner.id || partner.parent === null ? newId : null,
      });
      expect(receiver.branches()).toMatchObject([expected(own, other, id), expected(other, own, 0)]);
    }
});

test.each(['servers 5', 'seed 2', 'clients 2', 'begin S1 log 1'])('a branch with "%s" is refused', (line) => {
  expect(() => ENGINE.open(TEXT).addBranch(`${TEXT};${line}`, null, null)).toThrow('does not belong');
});
