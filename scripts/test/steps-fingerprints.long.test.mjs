// The browser resolves steps into the same run as the command line.

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { ENGINE, startEngine } from '../../www/test/engine.ts';
import { cargoTarget } from '../tasks/cargo-target.mjs';

beforeAll(startEngine);

test.each(readdirSync('examples/steps').filter((name) => name.endsWith('.raft')))(
  '%s has the fingerprint of raft run',
  (name) => {
    const file = `examples/steps/${name}`;
    const native = JSON.parse(
      execFileSync(cargoTarget('debug/raft'), ['run', '--json', file], { encoding: 'utf8' }),
    );
    const session = ENGINE.open(readFileSync(file, 'utf8'));
    session.seek(session.scenario().endUs);
    expect(session.fingerprint()).toBe(native.fingerprint);
    session.free();
  },
);
