// Finds out how a program is written, so that the host can give it what it expects.

import { misspeltField, OTHER_NAMES } from '../common/names.js';
import { CHANGE_LISTS, isCalled, isWritten, keyOf } from './nodes.js';

const isNone = (node) => node.name === 'undefined' || node.raw === 'null';

/** Whether the code around a field expects that it may be missing: `a.b ?? 0`, `a.b === undefined`. */
function mayLack(node) {
  const { parent } = node;
  if (parent.type === 'ChainExpression') return mayLack(parent);
  if (parent.type === 'BinaryExpression') return isNone(parent.left) || isNone(parent.right);
  if (parent.type === 'LogicalExpression') return parent.left === node && parent.operator !== '&&';
  return parent.operator === 'typeof' || (parent.optional === true && parent.object === node);
}

/** The fields that a message may lack without a mistake: those that the program writes somewhere, or reads with care. */
function optionalFields({ all }) {
  // A field of a request is no reason to look for it in a reply.
  const isRequest = ({ properties }) => properties.some((one) => REQUEST_MARKS.includes(keyOf(one)));
  const members = all('MemberExpression').filter((node) => isWritten(node) || mayLack(node));
  const withDefault = all('Property').filter((node) => node.value.type === 'AssignmentPattern');
  const written = all('ObjectExpression').flatMap((object) =>
    isRequest(object)
      ? object.properties.filter((one) => !OF_REQUESTS.includes(keyOf(one)))
      : object.properties,
  );
  return [...new Set([...members, ...withDefault, ...written, ...all('PropertyDefinition')].map(keyOf))];
}
const REQUEST_MARKS = ['lastLogTerm', 'leaderCommit'];
const OF_REQUESTS = [...REQUEST_MARKS, 'lastLogIndex', 'prevLogIndex', 'prevLogTerm', 'entries'];

/** Fields of `me` that the program reads and never sets, and that seem to mean one of the world. */
function unsetFields(members) {
  const sets = (node) => isWritten(node) && ['=', '??=', '||=', undefined].includes(node.parent.operator);
  const meant = new Set(members.filter((node) => sets(node) || mayLack(node)).map(keyOf));
  const ofMe = new Set(members.filter((node) => node.object.name === 'me').map(keyOf));
  return [...ofMe].filter((name) => name && !meant.has(name) && (OTHER_NAMES[name] ?? misspeltField(name)));
}

/** `Map` or `Set`, if the program uses a field as one and never as a list or an object. */
function kindOf(field, members) {
  const uses = members.filter((node) => keyOf(node.object) === field);
  const has = (...methods) => uses.some((node) => methods.includes(keyOf(node)));
  if (has('includes', 'push', 'length') || uses.some((node) => node.computed)) return undefined;
  if (has('get', 'set')) return 'Map';
  return has('add') ? 'Set' : undefined;
}

/** The name of the field in which the program keeps the index of an entry, as in `{ term, index, command }`. */
function indexField({ all }, members) {
  const isEntry = ({ properties }) => properties.some((one) => ['command', 'servers'].includes(keyOf(one)));
  const ofEntries = all('ObjectExpression')
    .filter(isEntry)
    .flatMap((entry) => entry.properties);
  const isOfEntry = ({ object }) => object.type === 'ThisExpression' || /^e$|entry/i.test(object.name ?? '');
  const set = members.filter((node) => isWritten(node) && isOfEntry(node));
  return [...ofEntries, ...set]
    .map(keyOf)
    .find((name) => /^(?:(?:log|entry)_?)?(?:index|idx|i)$/i.test(name));
}

/** The code of a list with the constants that the program puts into a field, or compares it with. */
function constantsFor(field, tree) {
  const isConstant = (node) =>
    node.type === 'Literal' ||
    node.name === 'undefined' ||
    (node.operator === '-' && node.argument?.type === 'Literal') ||
    (node.variable !== undefined && node.variable === tree.root.variables?.get(node.name));
  const others = tree.all('AssignmentExpression', 'BinaryExpression').flatMap(({ left, operator, right }) => {
    if (!['=', '===', '!==', '==', '!='].includes(operator)) return [];
    return keyOf(left) === field ? right : keyOf(right) === field ? left : [];
  });
  return `[${others.filter(isConstant).map(({ start, end }) => tree.text.slice(start, end))}]`;
}

/** Whether the program can change an object in a way that `rewrite.js` does not see, such as `Object.assign(me, …)`. */
function writesIndirectly({ all }, members) {
  const globals = ['eval', 'Function', 'Reflect', 'Proxy'];
  const methods = ['assign', 'defineProperty', 'defineProperties', 'call', 'apply', 'bind'];
  const taken = all('ObjectPattern').flatMap((pattern) => pattern.properties);
  return (
    all('Identifier').some((node) => globals.includes(node.name)) ||
    [...members, ...taken].some(
      (node) => methods.includes(keyOf(node)) || (CHANGE_LISTS.includes(keyOf(node)) && !isCalled(node)),
    )
  );
}

/** `facts` become `habits` in `host/habits.js`. `nones` is code, because it can name constants of the program. */
export function habitsOf(tree) {
  const members = tree.all('MemberExpression');
  const kinds = ['votes', 'nextIndex', 'matchIndex'].map((field) => [field, kindOf(field, members)]);
  return {
    facts: {
      optionalFields: optionalFields(tree),
      unsetFields: unsetFields(members),
      kinds: Object.fromEntries(kinds),
      indexField: indexField(tree, members),
      namesRole: [...members, ...tree.all('Property')].some((node) => keyOf(node) === 'role'),
      namesNextIndex: members.some((node) => keyOf(node) === 'nextIndex'),
      writesIndirectly: writesIndirectly(tree, members),
      isRecording: tree.text.startsWith('// This is no Raft. It repeats what a program in another language'),
    },
    nones: `{ votedFor: ${constantsFor('votedFor', tree)}, snapshot: ${constantsFor('snapshot', tree)} }`,
  };
}
