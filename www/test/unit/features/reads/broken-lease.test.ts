// *Break the lease* makes a lease read stale from any ordinary position, or says why it cannot.

import { beforeAll, expect, test } from 'vitest';
import { clusterState } from '../../../../base/engine/cluster-state.ts';
import type { Session } from '../../../../base/engine/engine.ts';
import { askFiveWays } from '../../../../features/reads/five-ways.ts';
import { verdictOf } from '../../../../run/explain/five-reads.ts';
import { FRESH_RUN, FRESH_RUN_US } from '../../../../run/scenario/fresh-run.ts';
import { actionOf, isPossible, mainActions } from '../../../../stage/panels/selection-actions.ts';
import { ENGINE, startEngine } from '../../../engine.ts';
import { picker } from '../../../sample.ts';

beforeAll(startEngine);

const RUNS = process.env.SWEEP ? 100 : 3;
const RULES = ['', 'set pre-vote on', 'set check-quorum on', 'set pre-vote on;set check-quorum on'];

/** The visitor's cluster with leases, after up to four clicks. */
function randomPosition(servers: number, seed: number): Session {
  const pick = picker(100 * servers + seed);
  const session = ENGINE.open(
    FRESH_RUN.replace('servers 5', `servers ${servers}`).replace(
      'seed 1',
      `seed ${seed};set stickiness on;set reads lease;${pick(RULES)}`,
    ),
  );
  session.seek(FRESH_RUN_US);
  for (let clicks = seed % 5; clicks > 0; clicks--) {
    const { write, crash, restart, split } = mainActions(clusterState(session));
    const action = actionOf(pick([write, crash, restart, split].filter(isPossible)));
    if (action.type === 'commandGiven') session.give(action.commands);
    session.seek(session.atUs() + 1000 * pick([0, 30, 110, 260, 700, 2000]));
  }
  return session;
}

test.each([3, 4, 5, 6, 7, 8, 9])(
  'with %i servers, the lease read is stale and ReadIndex is not',
  (servers) => {
    for (let seed = 1; seed <= RUNS; seed++) {
      const session = randomPosition(servers, seed);
      const text = session.text();
      const broken = brokenLeaseAt(session, 'x');
      expect(session.text()).toBe(text);
      expect.soft(broken, `${text}at ${session.atUs()} µs: ${broken}`).toBeTypeOf('object');
      session.free();
      if (typeof broken === 'string') continue;
      const reopened = ENGINE.open(broken.text);
      reopened.seek(broken.atUs);
      const stale = askFiveWays(reopened, broken.question).rows.filter(
        ({ read }) => verdictOf(read) === 'stale',
      );
      expect(
        stale.map(({ way }) => way),
        broken.text,
      ).toEqual(['stale', 'leader-local', 'lease']);
      reopened.free();
    }
  },
);

test.each([
  ['servers 2', 'leaseholderNotReplaced'],
  ['set loss 100%', 'noLease'],
])('with “%s”, the obstacle is %s', (line, obstacle) => {
  const session = ENGINE.open(`raft 1;${line};set stickiness on`);
  session.seek(1_000_000);
  expect(brokenLeaseAt(session, 'x')).toBe(obstacle);
});
