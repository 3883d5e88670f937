// Finds out what a program does with AppendEntries and its reply. Nearly all calls are about these two, so the host saves work where the program
// cannot tell the difference. In any doubt, the answer is no.

import { FIELDS_OF } from '../common/names.js';
import { above, isCalled, isFunction, isWritten, keyOf } from './nodes.js';

/** Through these names, a program can reach a message without its variable. */
const DETOURS = ['arguments', 'eval', 'Function', 'globalThis'];
/** Methods of lists that have finished with their function when they return. */
const LOOPS = /^(?:forEach|filter|map|flatMap|some|every|reduce|find(?:Last)?(?:Index)?)$/;
/** Through how many variables and functions a message is followed. */
const DEEPEST = 4;

/** The value of a variable that never gets another one. */
function onlyValueOf(variable) {
  if (variable === undefined) return undefined;
  const { id, value, isRedeclared, uses } = variable;
  const isWhole = id.parent.id === id; // not a part of a pattern, and no parameter
  return isWhole && !isRedeclared && !uses.some(isWritten) ? value : undefined;
}

function functionOf(variable) {
  const value = onlyValueOf(variable);
  return isFunction(value) && !value.generator && !value.async ? value : undefined;
}

/** Whether this code runs only while the function around it does. */
function runsDuring(node, outer) {
  const inner = above(node, (one) => isFunction(one) || one.type === 'PropertyDefinition');
  if (inner === outer) return true;
  const { callee } = inner.parent;
  return !inner.generator && LOOPS.test(keyOf(callee)) && runsDuring(inner, outer);
}

const takesFields = ({ type, properties }) =>
  type === 'ObjectPattern' && properties.every((one) => one.type === 'Property');

/** Whether a function only reads fields of its argument in this place. So it neither keeps nor changes the object. */
function onlyReads(node, place, depth = 0) {
  if (node === undefined || depth > DEEPEST) return false;
  if (node.params.some(({ type }) => type === 'RestElement')) return false;
  const param = node.params[place];
  if (param === undefined || takesFields(param)) return true;
  const reads = (use) => {
    const { parent } = use;
    if (parent.object === use) return !isWritten(parent) && !isCalled(parent);
    if (parent.init === use) return takesFields(parent.id);
    const given = parent.type === 'CallExpression' ? parent.arguments : [];
    if (!given.includes(use) || given.some(({ type }) => type === 'SpreadElement')) return false;
    return onlyReads(functionOf(parent.callee.variable), given.indexOf(use), depth + 1);
  };
  const variable = node.variables?.get(param.name);
  return variable?.id === param && variable.uses.every((use) => runsDuring(use, node) && reads(use));
}

const isSend = ({ callee }) => callee?.name === 'send' && callee.variable === undefined;

/** Whether an expression makes a message that has no fields but the `known` ones. */
function isPlain(node, known, tree, depth = 0) {
  if (depth > DEEPEST) return false;
  const follow = (inner) => isPlain(inner, known, tree, depth + 1);
  const addsNothing = (use) => {
    const { parent } = use;
    if (parent.object === use) return known.includes(keyOf(parent));
    return isSend(parent) || (parent.type === 'ReturnStatement' && use.within === use.variable.home);
  };
  switch (node?.type) {
    case 'ObjectExpression':
      return node.properties.every((one) => known.includes(keyOf(one)));
    case 'ConditionalExpression':
      return follow(node.consequent) && follow(node.alternate);
    case 'Identifier':
      return follow(onlyValueOf(node.variable)) && node.variable.uses.every(addsNothing);
    case 'CallExpression':
      return resultsOf(functionOf(node.callee.variable), tree).every(follow);
    default:
      return false;
  }
}

/** The expressions that a function returns. For an unknown function, one of them is unknown. */
function resultsOf(node, { all }) {
  if (node === undefined || node.expression) return [node?.body];
  const returns = all('ReturnStatement').filter((one) => above(one, isFunction) === node);
  return returns.flatMap((one) => one.argument ?? []);
}

/** Facts for `host/habits.js`. */
export function messagesOf(tree) {
  const names = tree.all('Identifier');
  const isRenamed = ({ local, exported }) => local.name !== exported.name;
  if (names.some(({ name }) => DETOURS.includes(name)) || tree.all('ExportSpecifier').some(isRenamed))
    return {};
  const [append, reply] = ['AppendEntries', 'AppendEntriesReply'].map((name) =>
    functionOf(tree.root.variables?.get(name)),
  );
  const sendsPlain = (use) => {
    const [, kind, fields] = isSend(use.parent) && isCalled(use) ? use.parent.arguments : [];
    const isOtherKind = kind?.type === 'Literal' && kind.value !== 'AppendEntries';
    return isOtherKind || isPlain(fields, FIELDS_OF.AppendEntries, tree);
  };
  const replyFields = [...FIELDS_OF.AppendEntriesReply, 'conflictTerm'];
  return {
    onlyReadsRequests: onlyReads(append, 1),
    onlyReadsReplies: onlyReads(reply, 1) && onlyReads(reply, 2),
    sendsPlain: names.filter(({ name }) => name === 'send').every(sendsPlain),
    repliesPlain: resultsOf(append, tree).every((result) => isPlain(result, replyFields, tree)),
  };
}
