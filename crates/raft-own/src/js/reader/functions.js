// Finds the functions that the world calls, and refuses those that cannot work.

import { fail } from '../common/bridge.js';
import { FUNCTIONS, similar } from '../common/names.js';
import { FUNCTION_TYPES, isFunction, keyOf, nameOf } from './nodes.js';
import { NO_WAITING } from './parse.js';

export function refuseWhatCannotWork({ all, lineOf }) {
  const exports = all('ExportNamedDeclaration', 'ExportAllDeclaration').filter((node) => node.source);
  for (const node of [...all('ImportDeclaration', 'ImportExpression'), ...exports])
    fail(
      'import cannot work here: a program is one file. send, save and the others are there already',
      lineOf(node),
    );
  for (const node of all(...FUNCTION_TYPES)) {
    if (node.async) fail(`async ${NO_WAITING}`, lineOf(node));
    if (node.generator && FUNCTIONS.includes(nameOf(node))) fail(`function* ${NO_WAITING}`, lineOf(node));
  }
}

const isModuleExports = (node) =>
  node?.name === 'exports' || (node?.object?.name === 'module' && keyOf(node) === 'exports');

/** Whether this is the object in `module.exports = { … }` or `export default { … }`. */
const isExported = ({ type, parent }) =>
  type === 'ObjectExpression' && (parent.type === 'ExportDefaultDeclaration' || isModuleExports(parent.left));

/** Whether a use of a variable only exports it. */
const onlyExports = ({ parent }) =>
  parent.type === 'ExportSpecifier' ||
  (parent.type === 'Property' && isExported(parent.parent)) ||
  isModuleExports(parent.left?.object);

/** What the program offers to the world: for each name its node, and whether it is a function that the program never uses itself. */
function offered({ root, all }) {
  const isIdle = (value) => {
    const variable = value?.variable;
    return variable ? isFunction(variable.value) && variable.uses.every(onlyExports) : isFunction(value);
  };
  const used = new Set(
    all('MemberExpression').flatMap((node) => (node.parent.left === node ? [] : keyOf(node))),
  );
  const names = new Map();
  const offer = (name, node, value) =>
    names.set(name ?? '', { node, isIdle: !used.has(name) && isIdle(value) });
  for (const variable of root.variables?.values() ?? [])
    names.set(variable.name, { node: variable.id, isIdle: isIdle({ variable }) });
  for (const node of all('ExportSpecifier')) offer(node.exported.name, node, node.local);
  for (const node of all('Property')) if (isExported(node.parent)) offer(keyOf(node), node, node.value);
  for (const { left, right } of all('AssignmentExpression'))
    if (isModuleExports(left.object)) offer(keyOf(left), left, right);
  return names;
}

/** Whether a name such as `handleRequestVote`, `AppendEntriesResponse` or `ClientCommand` seems to mean a function of the interface. */
function means(name, known) {
  const bare = name
    .toLowerCase()
    .replaceAll('_', '')
    .replace(/^(?:on|handle|receive|process)|(?:handler|rpc|request)$/g, '')
    .replace(/entrys?/, 'entries')
    .replace(/(?:response|result|resp|answer|ack)$/, 'reply');
  if (known === 'Read') return bare === 'read'; // too many words are similar to it
  return similar(bare, known) || (/^(?!Send|Broadcast)[A-Z]/.test(name) && name.includes(known.slice(0, -1)));
}

/** The code of an object with the functions that are variables, and what to add if the world finds none at all. */
export function functionsOf(tree) {
  const names = offered(tree);
  for (const [name, { node, isIdle }] of names) {
    if (!isIdle || FUNCTIONS.includes(name)) continue;
    const meant = FUNCTIONS.findLast((known) => means(name, known));
    if (meant !== undefined && !names.has(meant))
      fail(`the world never calls ${name}. Did you mean ${meant}?`, tree.lineOf(node));
  }
  const variables = FUNCTIONS.map((name) => {
    const { node } = names.get(name) ?? {};
    const local = node?.type === 'ExportSpecifier' ? node.local.name : name;
    return `${name}: typeof ${local} === "function" ? ${local} : undefined`;
  });
  const hidden = tree.all(...FUNCTION_TYPES).find((node) => FUNCTIONS.includes(nameOf(node)));
  const hint = hidden
    ? `${nameOf(hidden)} in line ${tree.lineOf(hidden)} is inside a class, an object or a function. Write it outside: function ${nameOf(hidden)}(me) { … }`
    : `It calls ${FUNCTIONS.join(', ')}`;
  return { functions: `{ ${variables.join(', ')} }`, hint };
}
