// The stage, the editor and *What if…?* agree on what can be done with a server.

import { beforeAll, expect, test } from 'vitest';
import type { ServerFrame } from '../../../generated/engine.ts';
import { offersFor } from '../../../stage/moves/offers/offers.ts';
import { serverActions } from '../../../stage/panels/selection-actions.ts';
import { StepOffers } from '../../../tools/editor/prompts.ts';
import type { Reading } from '../../../tools/editor/reading.ts';
import { ENGINE, startEngine } from '../../engine.ts';

beforeAll(startEngine);

test.each([
  ['servers 2; leader S1', 'remove', 'Remove from the cluster', true],
  ['servers 2; voters 1; leader S1', 'remove', 'Remove from the cluster', false],
  ['servers 3; leader S2', 'timeout', 'Time out…', true],
  ['servers 3; leader S2; pause S1', 'timeout', 'Time out…', false],
] as const)('after “%s”, all agree about “%s S1”', (steps, action, label, isPossible) => {
  const session = ENGINE.open(`raft 1; ${steps}`);
  const scenario = session.scenario();
  session.seek(scenario.endUs);
  const frame = session.frame(0, 9);
  session.free();
  const server = frame.servers[0] as ServerFrame;
  const reading: Partial<Reading> = { text: steps, isTimed: false, names: new Map() };
  const moves = offersFor({ frame, scenario, readModes: [] }).map(({ move }) => move.join(' '));
  expect({
    stage: serverActions(server, frame)[action].can,
    editor: new Map(new StepOffers(reading as Reading, frame).menu(server)).has(label),
    whatIf: moves.includes(`${action} S1`),
  }).toEqual({ stage: isPossible, editor: isPossible, whatIf: isPossible });
});
