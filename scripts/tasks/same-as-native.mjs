// @ts-check
// `node same-as-native.mjs COUNT` compares the engine in `www/pkg/` with the `raft` that the Rust tests have built. As a process of its
// own, it does not hold up the output of the suites that run beside it, and its CPU time can be measured.

import { cargoTarget } from './cargo-target.mjs';
import { compare } from './determinism.mjs';

const differences = await compare(Number(process.argv[2]), cargoTarget('debug/raft'), []);
for (const sentence of differences) console.error(sentence);
if (differences.length > 0) process.exitCode = 1;
