// Questions about single nodes of the tree.

export const FUNCTION_TYPES = ['FunctionDeclaration', 'FunctionExpression', 'ArrowFunctionExpression'];

export const isFunction = (node) => FUNCTION_TYPES.includes(node?.type);

/** The methods that change a list. */
export const CHANGE_LISTS = [
  'push',
  'pop',
  'shift',
  'unshift',
  'splice',
  'fill',
  'copyWithin',
  'sort',
  'reverse',
];

/** The `b` of `a.b` and `a["b"]`, or of `{ b: 1 }`. `undefined` if the program computes the name. */
export function keyOf(node) {
  const key = node?.property ?? node?.key;
  if (key?.type === 'Literal') return String(key.value);
  return key?.type === 'Identifier' && !node.computed ? key.name : undefined;
}

/** Whether the program gives this variable or field a new value here, or deletes it. */
export function isWritten(node) {
  const { parent } = node;
  switch (parent.type) {
    case 'AssignmentExpression':
    case 'AssignmentPattern':
    case 'ForInStatement':
    case 'ForOfStatement':
      return parent.left === node;
    case 'UpdateExpression':
    case 'ArrayPattern':
    case 'RestElement':
      return true;
    case 'UnaryExpression':
      return parent.operator === 'delete';
    case 'Property':
      return parent.value === node && parent.parent.type === 'ObjectPattern';
    default:
      return false;
  }
}

export const isCalled = (node) => node.parent.type === 'CallExpression' && node.parent.callee === node;

/** The nearest node above this one that passes a test. */
export function above(node, test) {
  let found = node.parent;
  while (found !== null && !test(found)) found = found.parent;
  return found;
}

/** The name by which the program calls a function. `undefined` if it has none. */
export function nameOf(node) {
  const { parent } = node;
  if (parent.kind === 'constructor') return nameOf(parent.parent.parent);
  if (parent.type === 'VariableDeclarator') return parent.id.name;
  if (parent.type === 'AssignmentExpression') return parent.left.name ?? keyOf(parent.left);
  return parent.value === node ? (keyOf(parent) ?? parent.key.name) : node.id?.name;
}
