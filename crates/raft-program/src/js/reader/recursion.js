// Finds the functions that may call themselves. The host counts their depth, because the stack of QuickJS is not the same on all machines.

import { above, FUNCTION_TYPES, isFunction, nameOf } from './nodes.js';

/** The functions whose name leads back to itself through the names that they mention, and the nameless functions inside them. */
export function recursiveFunctions({ all }) {
  const functions = all(...FUNCTION_TYPES);
  const names = new Map(functions.map((node) => [node, nameOf(node)]));
  const isNamed = (node) => names.get(node) !== undefined;
  const mentions = new Map([...names.values()].map((name) => [name, new Set()]));
  for (const node of all('Identifier', 'PrivateIdentifier')) {
    if (!mentions.has(node.name) || node.declares || node.parent.key === node) continue;
    const owner = above(node, isNamed);
    if (owner !== null) mentions.get(names.get(owner)).add(node.name);
  }
  const leadsBack = (name) => {
    const reached = new Set(mentions.get(name));
    for (const next of reached) for (const further of mentions.get(next)) reached.add(further);
    return reached.has(name);
  };
  const recursive = new Set([...mentions.keys()].filter(leadsBack));
  const isRecursive = (node) => {
    const named = isNamed(node) ? node : above(node, isNamed);
    return isFunction(named) && (recursive.has(names.get(named)) || callsOwnName(named));
  };
  return new Set(functions.filter(isRecursive));
}

/** `const a = function b() { b() }` */
const callsOwnName = ({ type, id, variables }) =>
  type === 'FunctionExpression' && variables?.get(id?.name)?.uses.length > 0;
