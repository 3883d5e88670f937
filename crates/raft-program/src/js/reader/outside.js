// Finds what servers could share: the variables that a function uses but does not have itself.
//
// Only the run shows whether such a variable is shared. It is if it came into being while the program loaded. So the rewritten program tells
// the host (`host/outside.js`).

import { above, CHANGE_LISTS, isFunction, isWritten, keyOf } from './nodes.js';

/** The variable in which `a.b[c]` begins. For `const mine = all[me.id]` it is `all`. */
function rootOf(node, followed = 0) {
  let first = node;
  while (first.type === 'MemberExpression') first = first.object;
  const { variable } = first;
  if (variable === undefined || variable.home !== first.within) return variable;
  return variable.value && followed < 5 ? rootOf(variable.value, followed + 1) : undefined;
}

/** For each line that changes the inside of such a variable, its name. */
function touchedLines({ all, lineOf }) {
  const touched = {};
  for (const node of all('MemberExpression')) {
    const isAssign = keyOf(node) === 'assign' && node.parent.arguments?.length > 0;
    const changes = isWritten(node) || CHANGE_LISTS.includes(keyOf(node));
    const variable = isAssign ? rootOf(node.parent.arguments[0]) : changes && rootOf(node);
    if (variable) touched[lineOf(node)] = variable.name;
  }
  return touched;
}

/** `prologues` has the statements with which the program, a block or a function must begin. */
export function outsideOf(tree) {
  const prologues = new Map();
  const add = (node, code) => prologues.set(node, new Set(prologues.get(node)).add(code));
  const captured = new Set();
  for (const use of tree.all('Identifier')) {
    const { variable, within } = use;
    if (variable === undefined || variable.home === within) continue;
    captured.add(variable);
    if (!isWritten(use)) continue;
    const { home, name } = variable;
    const check = `raftShared("${name}", ${tree.lineOf(use)})`;
    if (home === null) add(within, `${check};`);
    else if (isFunction(home) && within.start >= home.body.start) {
      add(home, `const raftLoaded${home.start} = raftOutside !== undefined;`);
      add(within, `raftLoaded${home.start} && ${check};`);
    }
  }
  for (const variable of captured) {
    const scope = above(variable.id, (node) => node.variables?.get(variable.name) === variable);
    add(scope, `raftOutside?.("${variable.name}", () => ${variable.name});`);
  }
  return { prologues, touched: touchedLines(tree) };
}
