// Makes the mutants of a program: copies with one small mechanical change each.

import { parse } from 'acorn';

/** What each operator is replaced by. */
const OPERATORS = {
  '<': ['<=', '>='],
  '<=': ['<', '>'],
  '>': ['>=', '<='],
  '>=': ['>', '<'],
  '===': ['!=='],
  '!==': ['==='],
  '&&': ['||'],
  '||': ['&&'],
};

function* nodesOf(node) {
  if (typeof node?.type === 'string') yield node;
  if (typeof node === 'object' && node !== null) for (const part of Object.values(node)) yield* nodesOf(part);
}

/** The changes of one node: each is a part of the program, and the text that replaces it. */
function* changesOf(node, text) {
  const { type, left, right, operator } = node;
  if (type === 'IfStatement') yield [node.test, 'false'];
  if (type === 'LogicalExpression' && operator !== '??')
    yield* [left, right].map((side) => [node, text(side)]);
  if (type === 'BinaryExpression' || type === 'LogicalExpression')
    for (const other of OPERATORS[operator] ?? []) yield [node, `${text(left)} ${other} ${text(right)}`];
  if (type === 'Literal' && typeof node.value === 'number')
    yield* [1, -1].map((by) => [node, String(node.value + by)]);
  if (type === 'CallExpression' && /^Math\.m(in|ax)$/.test(text(node.callee)))
    yield* node.arguments.map((argument) => [node, text(argument)]);
  if (type === 'ExpressionStatement' && !text(node).includes('\n')) yield [node, ';'];
}

/**
 * Each condition is dropped, each comparison is flipped, each number is off by one, each `Math.min` and `Math.max` loses an argument, and each
 * statement of one line is dropped, such as `save()`. A mutant's name has its function and its change. Equal ones are numbered.
 */
export function mutantsOf(program) {
  const text = ({ start, end }) => program.slice(start, end);
  const seen = new Map();
  return parse(program, { ecmaVersion: 'latest' }).body.flatMap((top) =>
    [...nodesOf(top)]
      .flatMap((node) => [...changesOf(node, text)])
      .map(([{ start, end }, replacement]) => {
        const mutant = program.slice(0, start) + replacement + program.slice(end);
        const lineOf = (whole) =>
          whole
            .slice(whole.lastIndexOf('\n', start) + 1)
            .split('\n')[0]
            .trim();
        const change = replacement === ';' ? `without ${lineOf(program)}` : lineOf(mutant);
        const name = `${(top.id ?? top.declarations[0].id).name}: ${change}`;
        seen.set(name, (seen.get(name) ?? 0) + 1);
        return { name: seen.get(name) > 1 ? `${name} (${seen.get(name)})` : name, program: mutant };
      }),
  );
}
