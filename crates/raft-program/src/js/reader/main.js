// Reads a program before it runs, in a QuickJS of its own. It refuses what cannot work, and answers the script that runs instead of the
// program: the same lines with calls of the host in them, and behind them what the host must know about the program.

import { offerToRust, words } from '../common/bridge.js';
import { functionsOf, refuseWhatCannotWork } from './functions.js';
import { habitsOf } from './habits.js';
import { messagesOf } from './messages.js';
import { outsideOf } from './outside.js';
import { parse } from './parse.js';
import { rewrite } from './rewrite.js';
import { resolve } from './scopes.js';

function call(text = '') {
  const isWatched = words[1] === 1;
  const tree = parse(text);
  resolve(tree);
  refuseWhatCannotWork(tree);
  const { functions, hint, misnamed } = functionsOf(tree);
  const outside = outsideOf(tree);
  const habits = habitsOf(tree);
  const script = rewrite(tree, outside, isWatched);
  const known = JSON.stringify({
    ...habits.facts,
    ...messagesOf(tree),
    hint,
    misnamed,
    touched: outside.touched,
  });
  return `${script}\n;raftBridge.begin(${functions}, ${habits.nones}, ${known});`;
}

function describe(error) {
  const isTooDeep = error.line === undefined && /stack/i.test(error.message);
  return `${error.line ?? ''}\n${isTooDeep ? 'its brackets or conditions are nested too deeply' : error.message}`;
}

offerToRust({ call, describe });
