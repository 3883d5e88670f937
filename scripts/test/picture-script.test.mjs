// The script with which the command line draws pictures.

import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { build } from 'vite';
import { expect, test } from 'vitest';
import * as headless from '../../www/embed/headless/engine.ts';
import { checkGenerated } from '../tasks/generated.mjs';

const FILE = 'www/generated/pictures.js';

test('the command line draws with the current functions of the page', async () => {
  const { output } = await build({ mode: 'pictures', logLevel: 'error', build: { write: false } });
  const wanted = output[0].code;
  // Like QuickJS, an empty context has no API of a browser.
  expect(runInNewContext(`${wanted};typeof pictures.draw`, { Intl: undefined })).toBe('function');
  checkGenerated(FILE, wanted);
});

test('the command line answers each function of the engine', () => {
  const answered = readFileSync('crates/raft-cli/src/picture/script.rs', 'utf8').match(
    /(?<=^ +")\w+(?=" =>)/gm,
  );
  const { connect, isRefusal, openSession, resolveInSlices, ...language } = headless;
  const { reopen, ...session } = connect(() => 'null'); // `reopen` asks `open`
  const asked = [...Object.keys(session), ...Object.keys(language), 'open', 'reads'];
  expect(answered.toSorted()).toEqual(asked.toSorted());
});
