// Finds the variable that each name in a program means.

import { above, FUNCTION_TYPES, isFunction } from './nodes.js';

const BLOCKS = [
  'BlockStatement',
  'StaticBlock',
  'SwitchStatement',
  'ForStatement',
  'ForInStatement',
  'ForOfStatement',
];

/** Whether the code in a node runs at another time than the code around it. The value of a field runs with each `new`. */
export const runsLater = (node) => isFunction(node) || (node.type === 'PropertyDefinition' && !node.static);

const holdsVars = (node) => isFunction(node) || node.type === 'Program';
const holdsLets = (node) => node.type === 'Program' || BLOCKS.includes(node.type);

/** Declares the variables in a pattern such as `a` or `{ a, b: [c] }`. */
function declare(pattern, scope, value) {
  if (pattern === null) return;
  if (pattern.type === 'Identifier') {
    pattern.declares = true;
    scope.variables ??= new Map();
    const home = isFunction(scope) ? scope : above(scope, runsLater);
    // `value` is what it begins with. `home` is the function that has it, or `null`.
    const { name } = pattern;
    const isRedeclared = scope.variables.has(name);
    scope.variables.set(name, { name, id: pattern, value, home, isRedeclared, uses: [] });
    return;
  }
  const parts = pattern.properties ?? pattern.elements ?? [pattern.left ?? pattern.argument ?? pattern.value];
  for (const part of parts) declare(part, scope, value);
}

function isUse(name) {
  const { parent } = name;
  if (name.declares || parent.label === name || parent.type === 'MetaProperty') return false;
  if (parent.type === 'ExportSpecifier') return parent.local === name;
  return parent.computed || parent.value === name || (parent.property !== name && parent.key !== name);
}

/** Gives each node that declares variables its `variables`. Gives each use of one its `variable`, and the function that it is `within`. */
export function resolve({ all }) {
  for (const { id, init, parent } of all('VariableDeclarator'))
    declare(id, above(parent, parent.kind === 'var' ? holdsVars : holdsLets), init);
  for (const node of all('FunctionDeclaration', 'ClassDeclaration'))
    declare(node.id, above(node, holdsLets), node);
  for (const node of all('FunctionExpression', 'ClassExpression')) declare(node.id, node, node);
  for (const node of all(...FUNCTION_TYPES)) for (const param of node.params) declare(param, node, null);
  for (const node of all('CatchClause')) declare(node.param, node, null);
  for (const name of all('Identifier').filter(isUse)) {
    name.within = above(name, runsLater);
    name.variable = above(name, (scope) => scope.variables?.has(name.name))?.variables.get(name.name);
    name.variable?.uses.push(name);
  }
}
