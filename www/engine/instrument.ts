// Writes calls into a reader's program that tell which line runs. `crates/raft-own/src/js/watch.js` hears them. All lines keep their numbers.

import { type AnyNode, type Node, parse, type Statement } from 'acorn';

/** Texts to insert at a place of the program: behind what ends there, and before what begins there. */
interface Insertion {
  behind: string;
  before: string;
}

/** The program with a call before and behind its statements. A program that cannot be parsed stays as it is. */
export function withLines(program: string): string {
  try {
    const insertions = new Map<number, Insertion>();
    new Marker(insertions).visit(parse(program, { ecmaVersion: 'latest', locations: true }), false);
    let written = '';
    let from = 0;
    for (const [at, { behind, before }] of [...insertions].sort(([a], [b]) => a - b)) {
      written += program.slice(from, at) + behind + before;
      from = at;
    }
    return written + program.slice(from);
  } catch {
    return program; // it says its mistake when it runs
  }
}

const lineOf = (node: Node): number => node.loc?.start.line ?? 0;
const told = (line: number): string => `raftLine?.(${line});`;

/** The properties of a node that hold statements. */
const BRANCHES = ['consequent', 'alternate', 'body'];

class Marker {
  readonly #insertions: Map<number, Insertion>;

  constructor(insertions: Map<number, Insertion>) {
    this.#insertions = insertions;
  }

  /** Marks the statements within a part of the program. Outside functions no server runs. */
  visit(node: AnyNode, isInFunction: boolean): void {
    const isFunction = /Function/.test(node.type);
    const isInside = isInFunction || isFunction;
    if ('body' in node && isFunction) this.#markFunction(node, node.body as AnyNode);
    for (const [name, value] of Object.entries(node)) {
      const isBranch = BRANCHES.includes(name) && node.type !== 'LabeledStatement';
      for (const child of [value].flat()) {
        if (typeof child?.type !== 'string') continue;
        if (isInside && isBranch) this.#mark(child, !Array.isArray(value));
        this.visit(child, isInside);
      }
    }
  }

  #markFunction(node: Node, body: AnyNode): void {
    if (body.type !== 'BlockStatement') return;
    const directive = body.body.findLast((statement) => 'directive' in statement);
    this.#begin(directive?.end ?? body.start + 1, `${directive ? ';' : ''}${told(lineOf(node))}`);
  }

  /** Marks a statement. One that stands alone behind a condition needs braces. */
  #mark(node: Statement, isAlone: boolean): void {
    if (!/Statement$|^VariableDeclaration$/.test(node.type) || node.type === 'BlockStatement') return;
    if (node.type === 'EmptyStatement' || 'directive' in node) return;
    this.#begin(node.start, `${isAlone ? '{' : ''}${told(lineOf(node))}`);
    const end = node.type === 'ExpressionStatement' ? `;${told(-lineOf(node))}` : '';
    this.#end(node.end, `${end}${isAlone ? '}' : ''}`);
  }

  /** The outer statement comes first. */
  #begin(at: number, text: string): void {
    this.#at(at).before += text;
  }

  /** The outer statement comes last. */
  #end(at: number, text: string): void {
    const place = this.#at(at);
    place.behind = text + place.behind;
  }

  #at(place: number): Insertion {
    const known = this.#insertions.get(place) ?? { behind: '', before: '' };
    this.#insertions.set(place, known);
    return known;
  }
}
