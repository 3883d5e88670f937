// Finds the functions that the world calls, and refuses those that cannot work.

import { fail } from '../common/bridge.js';
import { FUNCTIONS, similar } from '../common/names.js';
import { above, FUNCTION_TYPES, isFunction, keyOf, nameOf } from './nodes.js';
import { NO_WAITING } from './parse.js';

export function refuseWhatCannotWork(tree) {
  const { all, lineOf } = tree;
  const exports = all('ExportNamedDeclaration', 'ExportAllDeclaration').filter((node) => node.source);
  for (const node of [...all('ImportDeclaration', 'ImportExpression'), ...exports])
    fail(
      'import cannot work here: a program is one file. send, save and the others are already defined',
      lineOf(node),
    );
  for (const node of all(...FUNCTION_TYPES)) {
    if (node.async && canRun(node, tree)) fail(`async ${NO_WAITING}`, lineOf(node));
    if (node.generator && FUNCTIONS.includes(nameOf(node))) fail(`function* ${NO_WAITING}`, lineOf(node));
  }
}

/** Whether a function can run: it has no name, the world calls it, or code that can run mentions its name. */
function canRun(node, tree, asked = new Set()) {
  if (node === null) return true;
  if (asked.has(node)) return false;
  asked.add(node);
  const name = nameOf(node);
  const isReached = (part) => canRun(above(part, isFunction), tree, asked);
  if (name === undefined) return isReached(node);
  const mentions = (one) => (one.name ?? one.value) === name && !one.declares && one.parent.key !== one;
  return (
    FUNCTIONS.includes(name) ||
    tree.all('Identifier', 'PrivateIdentifier', 'Literal').filter(mentions).some(isReached)
  );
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

/** Whether a name is written like a function of the interface. Any other one can be a helper that the program does not need yet. */
const isMisspelt = (name, known) => /^[A-Z]/.test(name) && (similar(name, known) || name.includes(known));

/** For each missing function of the interface that an unused one seems to mean, a sentence. A misspelt function is refused. */
function misnamedFunctions(names, { lineOf }) {
  const misnamed = {};
  for (const [name, { node, isIdle }] of names) {
    if (!isIdle || FUNCTIONS.includes(name)) continue;
    const meant = FUNCTIONS.findLast((known) => means(name, known));
    if (meant === undefined || names.has(meant)) continue;
    const line = lineOf(node);
    if (FUNCTIONS.some((known) => isMisspelt(name, known)))
      fail(`the simulator never calls ${name}. Did you mean ${meant}?`, line);
    misnamed[meant] = `The simulator never calls ${name} in line ${line}. Did you mean ${meant}?`;
  }
  return misnamed;
}

/** The code of an object with the functions that are variables, what to add if the world finds none at all, and what to say if it misses one. */
export function functionsOf(tree) {
  const names = offered(tree);
  const misnamed = misnamedFunctions(names, tree);
  const variables = FUNCTIONS.map((name) => {
    const { node } = names.get(name) ?? {};
    const local = node?.type === 'ExportSpecifier' ? node.local.name : name;
    return `${name}: typeof ${local} === "function" ? ${local} : undefined`;
  });
  const hidden = tree.all(...FUNCTION_TYPES).find((node) => FUNCTIONS.includes(nameOf(node)));
  const hint = hidden
    ? `${nameOf(hidden)} in line ${tree.lineOf(hidden)} is inside a class, an object or a function. Write it outside: function ${nameOf(hidden)}(me) { … }`
    : (Object.values(misnamed)[0] ?? `It calls ${FUNCTIONS.join(', ')}`);
  return { functions: `{ ${variables.join(', ')} }`, hint, misnamed };
}
