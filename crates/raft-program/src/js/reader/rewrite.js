// Writes the script that runs instead of a program. All lines keep their numbers.
//
// * `export` goes away, and `#private` fields become ordinary ones, which the host can copy and freeze.
// * Whatever may change `me` or its log goes through `raftField`, `raftEnd` or `raftInto` (`host/state.js`). So reading them costs nothing.
// * Whoever reads a field of an entry that the log does not have ends in `raftNoEntry`, which knows the index.
// * Functions begin with the checks of `outside.js`, and count their depth if they may call themselves.
// * A watched program tells which line runs (`host/watch.js`).

import { FIELDS, misspeltField, OTHER_NAMES } from '../common/names.js';
import { above, CHANGE_LISTS, isCalled, isFunction, isWritten, keyOf } from './nodes.js';
import { recursiveFunctions } from './recursion.js';

const lineBreaks = (text) => text.replace(/[^\n]+/g, '');

/** Whether this is `a.push(b)` or `a.length = b`. */
function isAtEnd(node, key) {
  const { operator, left, arguments: given } = node.parent;
  if (key === 'length') return operator === '=' && left === node;
  return key === 'push' && isCalled(node) && given.length === 1 && given[0].type !== 'SpreadElement';
}

/** The function of the host that must see the object of `a.b` or `a[b]`, if there is one. */
function gateOf(node) {
  if (node.object.type === 'Super') return undefined;
  const key = keyOf(node);
  if (isAtEnd(node, key)) return 'raftEnd';
  if (isCalled(node))
    return node.computed || key === 'set' || CHANGE_LISTS.includes(key) ? 'raftInto' : undefined;
  if (key === undefined && !node.computed) return undefined;
  if (!isWritten(node)) return undefined;
  if (FIELDS.includes(key)) return node.parent.operator === 'delete' ? 'raftInto' : 'raftField';
  return node.computed || key === 'length' || OTHER_NAMES[key] || misspeltField(key) ? 'raftInto' : undefined;
}

/** Whether a `?.` in this expression also skips what follows it. */
function canBeSkipped(node) {
  const inner =
    node.type === 'MemberExpression' ? node.object : node.type === 'CallExpression' && node.callee;
  return inner !== false && (node.optional || canBeSkipped(inner));
}

/** Whether an expression can be written and computed a second time, for the sentence about an error. */
const isRepeatable = (node) =>
  !isFunction(node) &&
  !/^(?:Update|Assignment|Yield|Sequence)/.test(node.type) &&
  node.children.every(isRepeatable);

/** Whether this is the `log[a]` of `log[a].b`. A statement must not begin with a bracket, because the line before it may lack its semicolon. */
function needsEntry(node) {
  const { computed, object, property, parent, start } = node;
  const isRead = computed && parent.object === node && !parent.optional && !canBeSkipped(node);
  if (!isRead || (keyOf(object) ?? object.name) !== 'log') return false;
  const begins = above(node, (one) => one.type === 'ExpressionStatement' && one.start === start) !== null;
  return !begins && isRepeatable(property);
}

class Writer {
  constructor(tree, prologues, isWatched) {
    this.text = tree.text;
    this.lineOf = tree.lineOf;
    this.prologues = prologues;
    this.recursive = recursiveFunctions(tree);
    this.isWatched = isWatched;
  }

  /** The new text of a node. */
  write(node) {
    const special = this[node.type];
    const text = special === undefined ? this.inside(node) : special.call(this, node);
    if (isFunction(node.parent) && node.parent.body === node) return this.body(node.parent, text);
    return this.isWatched && node.parent !== null ? this.withLine(node, text) : text;
  }

  /** The text of a node with the new texts of its children. */
  inside(node, write = undefined) {
    let [text, at] = ['', node.start];
    // In `{ a }`, the key and the value have the same place.
    const children = node.shorthand ? [node.value] : node.children;
    if (children.length > 1) children.sort((a, b) => a.start - b.start);
    for (const child of children) {
      text += this.text.slice(at, child.start) + (write?.(child) ?? this.write(child));
      at = child.end;
    }
    return text + this.text.slice(at, node.end);
  }

  prologue(node) {
    return [...(this.prologues.get(node) ?? [])].join('');
  }

  /** The body of a function, with all that must happen before and after it. */
  body(node, text) {
    const isRecursive = this.recursive.has(node) && !node.generator;
    const isWatched = this.isWatched && !node.generator;
    if (!isRecursive && !isWatched && !this.prologues.has(node)) return text;
    const line = this.lineOf(node.body);
    const returns = `${isWatched ? `raftLine(${line});` : ''}return ${text}`;
    let code = this.prologue(node) + (node.expression ? returns : text.slice(1, -1));
    if (isWatched)
      code = `const raftCaller = raftEnter(${this.lineOf(node)}); try {${code}} finally { raftLeave(raftCaller) }`;
    if (isRecursive) code = `raftDeeper(); try {${code}} finally { raftBack() }`;
    return `{${code}}`;
  }

  /** A statement inside a function tells its line. One that stands alone behind a condition needs braces. */
  withLine(node, text) {
    const { type, parent } = node;
    const isStatement = type.endsWith('Statement') || type === 'VariableDeclaration';
    if (!isStatement || ['BlockStatement', 'EmptyStatement'].includes(type) || 'directive' in node)
      return text;
    const isInHead = parent.init === node || parent.left === node;
    if (isInHead || parent.type === 'LabeledStatement' || above(node, isFunction) === null) return text;
    const told = ` raftLine(${this.lineOf(node)});${text}`;
    return ['BlockStatement', 'StaticBlock', 'SwitchCase'].includes(parent.type) ? told : `{${told}}`;
  }

  /** An entry that must be there. */
  entry(node) {
    const code = this.text.slice(node.start, node.end);
    if (code.includes('\n')) return this.inside(node);
    return `(${this.inside(node)} ?? raftNoEntry(${JSON.stringify(code)}, ${this.write(node.property)}))`;
  }

  // ---- The types of nodes whose text changes ----

  Program(node) {
    const text = this.inside({ ...node, start: 0, end: this.text.length });
    return this.prologue(node) + text.replace(/^#!/, '//');
  }

  BlockStatement(node) {
    return `{${this.prologue(node)}${this.inside(node).slice(1)}`;
  }

  PropertyDefinition(node) {
    if (!this.prologues.has(node)) return this.inside(node);
    const checked = (value) => `((() => {${this.prologue(node)}})(), ${this.write(value)})`;
    return this.inside(node, (child) => (child === node.value ? checked(child) : undefined));
  }

  PrivateIdentifier({ name, parent }) {
    return parent.operator === 'in' ? `"raftPrivate_${name}"` : ` raftPrivate_${name}`;
  }

  MemberExpression(node) {
    const gate = gateOf(node);
    if (gate === undefined) return needsEntry(node) ? this.entry(node) : this.inside(node);
    const { object, property } = node;
    const seen = ` ${gate}(${this.write(object)}${gate === 'raftField' ? '' : `, ${this.lineOf(node)}`})`;
    if (node.optional || !canBeSkipped(object))
      return this.inside(node, (child) => (child === object ? seen : undefined));
    const between = lineBreaks(this.text.slice(object.end, property.start));
    const behind = lineBreaks(this.text.slice(property.end, node.end));
    return `${seen}${between}?.${node.computed ? `[${this.write(property)}]` : property.name}${behind}`;
  }

  ExportNamedDeclaration(node) {
    const { start, end, declaration } = node;
    const gone = `;${lineBreaks(this.text.slice(start, declaration?.start ?? end))}`;
    return declaration ? gone + this.write(declaration) : gone;
  }

  ExportDefaultDeclaration(node) {
    const { declaration } = node;
    if (declaration.type.endsWith('Declaration') && declaration.id) return this.ExportNamedDeclaration(node);
    const before = lineBreaks(this.text.slice(node.start, declaration.start));
    return `;raftExports.default =${before}${this.write(declaration)};${this.text.slice(declaration.end, node.end)}`;
  }
}

export const rewrite = (tree, { prologues }, isWatched) =>
  new Writer(tree, prologues, isWatched).write(tree.root);
