// @vitest-environment happy-dom

// What the view model requests from the engine.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LAYOUTS } from '../../../app/page.ts';
import { LATER_PARTS } from '../../../app/screen-code.ts';
import type { AppState } from '../../../app/state.ts';
import { initSync, Session } from '../../../pkg/raft_wasm.js';
import { ViewModelBuilder } from '../../../stage/state/view-model.ts';
import { withScene } from '../../unrendered-page.ts';

initSync({ module: readFileSync('www/pkg/raft_wasm_bg.wasm') });
await Promise.all([LAYOUTS.stage, ...LATER_PARTS].map((part) => part.load()));

const BUSY = `raft 1
servers 9
clients 9
set latency 180ms..220ms
@0ms timeout S1
${Array.from({ length: 9 }, (_, n) => `@500ms load C${n + 1} put every 20ms`).join('\n')}`;
const size = {
  cluster: { width: 600, height: 420 },
  logs: { width: 560, height: 330 },
  'space-time': { width: 920, height: 400 },
  drawer: { width: 0, height: 0 },
  flow: { width: 0, height: 0 },
  timeline: { width: 1000, height: 28 },
};

test('a paused page draws messages once the size of the diagram is known', () => {
  const engine = Session.open(BUSY);
  const builder = new ViewModelBuilder(engine);
  const atUs = engine.playTo(700_000, 1e6);
  const state: AppState = {
    ...withScene({ atUs, window: { fromUs: 400_000, toUs: 800_000 } }),
    phase: 'ready',
    isEmbedded: true,
  };
  expect(builder.build(state, null).spaceTime.arrows).toHaveLength(0);
  expect(builder.build({ ...state, size }, null).spaceTime.arrows.length).toBeGreaterThan(0);
});
