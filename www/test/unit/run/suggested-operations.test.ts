import { expect, test } from 'vitest';
import type { Command, Frame } from '../../../generated/engine.ts';
import { operationItems } from '../../../stage/panels/selection-actions.ts';
import { linesOf, startEngine } from '../../engine.ts';
import { aClient, aFrame, anOp, aServer } from '../../frames.ts';

startEngine();

const offered = (frame: Frame, server?: string, client?: string) =>
  operationItems(frame, server, client).map(({ label, does }) => `${label}: ${linesOf(does as Command[])}`);

const servers = [aServer(1, { state: [{ key: 'x', value: '12', written: 0 } as never] }), aServer(2)];

test('the suggested write has a new value, and a read from one server says that it may be stale', () => {
  const idle = aFrame(servers, { clients: [aClient(1, { last: anOp('C1', 'put x=10') })] });
  expect(offered(idle)).toEqual(['Write x=13: C1 put x=13', 'Read x: C1 get x']);
  const busy = aFrame(servers, {
    clients: [aClient(1, { current: anOp('C1', 'put colour=40'), waiting: 1 }), aClient(2)],
  });
  expect(offered(busy, 'S2')).toEqual([
    'Write colour=42 here: C2 put colour=42 via S2',
    'Read colour here, even if stale: C2 get colour stale via S2',
  ]);
  expect(offered(busy, undefined, 'C1')[1]).toBe('Read colour: C1 get colour');
  expect(offered(aFrame(servers, { clients: [] }))[0]).toBe('Write x=13: clients 1\nC1 put x=13');
});

test('in a split, the client that asks a server is on its side', () => {
  const write = (...groups: string[][]) =>
    linesOf(operationItems(aFrame(servers, { clients: [aClient(1)], groups }), 'S2')[0]?.does as Command[]);
  expect(write(['S1'], ['S2', 'C1'])).toBe('C1 put x=13 via S2');
  expect(write(['S1'], ['S2'])).toBe('partition S1 | S2 C1\nC1 put x=13 via S2');
  expect(write(['S1', 'C1'], ['S2'])).toBe('clients 2\npartition S1 C1 | S2 C2\nC2 put x=13 via S2');
});
