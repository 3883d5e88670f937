// Turns the text of a program into a tree, with acorn. A text that is no JavaScript gets a sentence.

import { Parser } from 'acorn';
import { fail } from '../common/bridge.js';
import { unclosedBraces } from './braces.js';

/** A program is a script that may have `export`. Unlike a module, it can declare a function twice. */
const OPTIONS = {
  ecmaVersion: 'latest',
  allowImportExportEverywhere: true,
  preserveParens: true,
};

export const NO_WAITING =
  'cannot work here: a function must return before the simulation continues. Send a message and return. ' +
  'The simulator calls another function when the reply arrives';

/** Says what it has found, and what it has expected. */
class TellingParser extends Parser {
  expect(type) {
    if (!this.eat(type)) this.raise(this.start, `expected "${type.label}", but ${this.found()}`);
  }

  unexpected(at = this.start) {
    const isHere = at === null || at === this.start;
    this.raise(at ?? this.start, isHere ? `syntax error: ${this.found()}` : 'syntax error');
  }

  found() {
    if (this.type.label === 'eof') return 'the program ends. Is a closing bracket missing?';
    return `found "${this.input.slice(this.start, this.end).slice(0, 30)}"`;
  }
}

/** The parser stops at the first sign of TypeScript. Each pair is what stands before that place in its line, and what follows. */
const TYPESCRIPT = [
  [/[\w$)\]}]\s*$/, /^\??:\s*(?:number|string|boolean|void|any|unknown|object|readonly|[A-Z{[('"])/],
  [/\w\?\s*$/, /^:/],
  [/\b(?:interface|type|enum|namespace|declare|abstract|private|public|protected|readonly)\s+$/, /^\w/],
  [/(?:^|\bexport\s+|\bconst\s+)\s*$/, /^(?:interface|type|enum)\s+\w/],
  [/\bimport\s+type\s+$/, /^\{/],
  [/\S\s+$/, /^(?:as|satisfies|implements)\s/],
  [/[\w)\]]$/, /^![.[;,)]/],
  [/\b(?:function|class)\s+\w+$/, /^<\w/],
  [/\bnew \w+<.*>\($/, /^\)/],
];

function sentenceAbout(error, text) {
  const before = text.slice(text.lastIndexOf('\n', error.pos - 1) + 1, error.pos).slice(-80);
  const behind = text.slice(error.pos, error.pos + 80);
  if (TYPESCRIPT.some(([first, second]) => first.test(before) && second.test(behind)))
    return 'this is TypeScript, but the simulator runs JavaScript. Remove the types';
  if (/\bawait\s+$/.test(before)) return `await ${NO_WAITING}`;
  return error.message.replace(/ \(\d+:\d+\)$/, '');
}

/** The error of a text, and its tokens up to there. */
function tryToParse(text) {
  const tokens = [];
  try {
    TellingParser.parse(text, { ...OPTIONS, onToken: tokens });
    return { error: undefined, tokens };
  } catch (error) {
    return { error, tokens };
  }
}

/** Each guess takes a parse of the whole program. */
const MOST_GUESSES = 3;

/** Fails at a brace if closing it takes the parser past its error. */
function blameBrace(text, error, lineAt) {
  let guesses = 0;
  for (const { brace, before } of unclosedBraces(tryToParse(text).tokens, text)) {
    if (guesses++ === MOST_GUESSES) return;
    const closed = `${text.slice(0, before)}\n}${text.slice(before)}`;
    const left = tryToParse(closed).error;
    // At the end of the text, a second brace may be open.
    if (left !== undefined && !(left.pos > error.pos + 2 || left.pos === closed.length)) continue;
    const where = before === text.length ? 'at the end' : `before line ${lineAt(before)}`;
    fail(`this "{" is not closed. By the indentation, its "}" belongs ${where}`, lineAt(brace));
  }
}

/** A function that tells the line of a place in the text. */
function lineFinder(text) {
  const starts = [0];
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) starts.push(at + 1);
  return (place) => {
    let [low, high] = [0, starts.length];
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (starts[middle] <= place) low = middle;
      else high = middle;
    }
    return high;
  };
}

/** Round brackets are no node of their own: they belong to the text of what is inside. */
function withoutBrackets(node) {
  if (node.type !== 'ParenthesizedExpression') return node;
  return Object.assign(withoutBrackets(node.expression), { start: node.start, end: node.end });
}

/** Gives a node and all below it their `parent` and their `children`, and lists them by their type. */
function link(node, parent, byType) {
  const children = [];
  for (const name in node) {
    const value = node[name];
    if (typeof value !== 'object' || value === null) continue;
    if (value.type !== undefined) {
      node[name] = withoutBrackets(value);
      children.push(node[name]);
    } else if (Array.isArray(value)) {
      node[name] = value.map((child) => child && withoutBrackets(child));
      for (const child of node[name]) if (child !== null) children.push(child);
    }
  }
  node.parent = parent;
  node.children = children;
  if (byType[node.type] === undefined) byType[node.type] = [];
  byType[node.type].push(node);
  for (let i = 0; i < children.length; i++) {
    // `export { a }` has one node in two places.
    if (children[i].children === undefined) link(children[i], node, byType);
  }
}

/** The tree of a program. `all` lists the nodes of some types. */
export function parse(text) {
  const lineAt = lineFinder(text);
  let root;
  try {
    root = TellingParser.parse(text, OPTIONS);
  } catch (error) {
    if (error.pos === undefined || /stack/.test(error.message)) throw error;
    blameBrace(text, error, lineAt);
    fail(sentenceAbout(error, text), lineAt(Math.min(error.pos, text.trimEnd().length)));
  }
  const byType = {};
  link(root, null, byType);
  return {
    text,
    root,
    all: (...types) => types.flatMap((type) => byType[type] ?? []),
    lineOf: (node) => lineAt(node.start),
  };
}
