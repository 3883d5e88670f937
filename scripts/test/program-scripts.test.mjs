// The scripts that read and host the programs of readers, in QuickJS.

import { readFileSync } from 'node:fs';
import { build } from 'vite';
import { test } from 'vitest';
import { checkGenerated } from '../tasks/generated.mjs';

const { version } = JSON.parse(readFileSync('node_modules/acorn/package.json', 'utf8'));
const NOTICES = {
  host: '',
  reader: `/* Contains acorn ${version}.\n\n${readFileSync('node_modules/acorn/LICENSE', 'utf8')}*/\n`,
};

test.each(['reader', 'host'])('the %s of programs is made of its current sources', async (mode) => {
  const file = `www/generated/program-${mode}.js`;
  const { output } = await build({ mode, logLevel: 'error', build: { write: false } });
  const source = `// Generated from crates/raft-program/src/js/${mode} by scripts/test/program-scripts.test.mjs. Do not edit.\n`;
  const wanted = source + NOTICES[mode] + output[0].code;
  checkGenerated(file, wanted);
});
