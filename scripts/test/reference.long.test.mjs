// @ts-check
// `npm run generate` writes the pages in docs/reference/ from the code.

import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { RULES } from '../../www/generated/rules.ts';
import { withSpaces } from '../../www/run/explain/violations.ts';
import { RULE_GROUPS } from '../../www/run/scenario/rules.ts';
import { SHORTCUTS } from '../../www/stage/panels/help.ts';
import { CONTENTS } from '../site/docs-contents.mjs';
import { JSON_OUTPUTS } from '../site/json-fields.mjs';
import { cargoTarget } from '../tasks/cargo-target.mjs';
import { checkGenerated } from '../tasks/generated.mjs';

const RAFT = cargoTarget('debug/raft');

/** @type {(...command: string[]) => string} */
const helpOf = (...command) => execFileSync(RAFT, [...command, '--help'], { encoding: 'utf8' }).trim();
const commands = () =>
  helpOf()
    .split('Commands:')[1]
    .split('\n\n')[0]
    .match(/(?<=^ {2})(?!help\b)\S+/gm) ?? [];

/** @type {(text: string) => string} */
const code = (text) => `\`${text}\``;
/** @type {(language: string, text: string) => string} */
const block = (language, text) => `~~~${language}\n${text}\n~~~`;

/** @type {(head: string[], rows: string[][]) => string} */
function table(head, rows) {
  expect(rows.length, head.join()).toBeGreaterThan(0);
  const lines = [head, head.map(() => '---'), ...rows];
  return lines
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');
}

/** @param {string} command */
function parseHelp(command) {
  const [about, usage, ...paragraphs] = helpOf(command).split('\n\n');
  const rows = [];
  const notes = [];
  for (const paragraph of paragraphs) {
    if (!/^.+:\n +[-<[]/.test(paragraph)) {
      notes.push(/^ /m.test(paragraph) ? block('text', paragraph) : paragraph);
      continue;
    }
    // A description that continues on the next line is indented further than any flag.
    for (const line of paragraph.split(/\n {2,6}(?=\S)/).slice(1)) {
      const [name, ...meaning] = line.split(/\s{2,}/);
      rows.push([code(name), meaning.join(' ')]);
    }
  }
  return { command, about, usage, rows, notes };
}

/** An argument of this many commands is described once, above them. */
const SHARED_BY = 5;

function flags() {
  const helps = commands().map(parseHelp);
  const shared = new Map();
  const sections = [];
  for (const { command, about, usage, rows, notes } of helps) {
    const own = [];
    for (const row of rows) {
      const users = helps.filter((help) => help.rows.some((other) => other.join() === row.join()));
      const names =
        users.length === helps.length ? 'all' : users.map((help) => code(help.command)).join(', ');
      if (users.length >= SHARED_BY) shared.set(row.join(), [row[0], names, row[1]]);
      else own.push(row);
    }
    sections.push(`## raft ${command}`, `${about}.`, block('text', usage));
    if (own.length > 0) sections.push(table(['argument', 'meaning'], own));
    sections.push(...notes);
  }
  return [
    'The arguments and flags of each `raft` command, as `--help` prints them. [The guide](../CLI.md) explains the results.',
    '## Shared arguments',
    table(['argument', 'commands', 'meaning'], [...shared.values()]),
    block('text', helpOf().replace(/^.*?\n(?=Options:)/s, '')), // the sections repeat its list of commands
    ...sections,
  ];
}

/**
 * The names of the fields of a JSON value, at any depth. The keys of a server's `state` are data.
 *
 * @type {(value: unknown) => string[]}
 */
function fieldsIn(value) {
  if (Array.isArray(value)) return value.flatMap(fieldsIn);
  if (!(value instanceof Object)) return [];
  return Object.entries(value).flatMap(([name, inner]) => [
    name,
    ...(name === 'state' ? [] : fieldsIn(inner)),
  ]);
}

/** @type {(fields: Record<string, string>) => string} */
const fieldTable = (fields) =>
  table(
    ['field', 'meaning'],
    Object.entries(fields).map(([names, meaning]) => [names.split(' ').map(code).join(', '), meaning]),
  );

/** @type {(fields: Record<string, string>) => string[]} */
const namesOf = (fields) => Object.keys(fields).flatMap((names) => names.split(' '));

function json() {
  const withJson = commands().filter((command) => /^ +--json\b/m.test(helpOf(command)));
  expect(Object.keys(JSON_OUTPUTS), 'each command with --json needs a description').toEqual(withJson);
  const page = [
    'With `--json`, a [command](../CLI.md) prints one object per line. Fields ending in `_us` or `Us` are in µs. Each example shows the first object, indented, with only the first item of each array of objects.',
  ];
  for (const [command, { example, per, fields, parts = {}, more }] of Object.entries(JSON_OUTPUTS)) {
    const { stdout } = spawnSync(RAFT, [command, '--json', ...example], { encoding: 'utf8' }); // a violation exits with 1
    const first = JSON.parse(stdout.split('\n')[0], (_, value) =>
      Array.isArray(value) && value[0] instanceof Object ? value.slice(0, 1) : value,
    );
    const text = [
      `## raft ${command}`,
      `One object per ${per}:`,
      fieldTable(fields),
      ...(more ? [more] : []),
    ];
    for (const [title, part] of Object.entries(parts)) text.push(`### ${title}`, fieldTable(part));

    const printed = fieldsIn(first);
    expect(namesOf(fields).sort(), command).toEqual(Object.keys(first).sort());
    expect(printed, command).toEqual(expect.arrayContaining(Object.values(parts).flatMap(namesOf)));
    const undescribed = printed.filter((name) => !text.join().includes(code(name)));
    expect(undescribed, command).toEqual([]);

    const line = `raft ${command} --json ${example.map((arg) => (arg.includes(' ') ? `'${arg}'` : arg)).join(' ')}`;
    page.push(...text, '### Example', block('sh', line), block('json', JSON.stringify(first, null, 2)));
  }
  return page;
}

function presets() {
  const parts = [
    'A preset gives the simulated Raft the default [settings](settings.md) of a real system. No value is fitted unless it says so. Choose one under *Timeouts* in the playground, or copy the `set` lines of its file into a scenario.',
    'In every preset, clients retry, and the servers keep client sessions, so that each write is applied only once. Not every real system has sessions. The failover time at the end of each preset is simulated; [Benchmarks](../BENCHMARKS.md#failover) has the measurements of real clusters.',
  ];
  for (const [, name, title] of readFileSync('scenarios/systems/order', 'utf8').matchAll(/^(\S+) +(.+)$/gm)) {
    const file = `scenarios/systems/${name}.raft`;
    const text = readFileSync(file, 'utf8').replace(' No fitted values.', '');
    const notes = text.split(/^#$/m).map((part) => part.match(/(?<=^# ).+/gm)?.join(' ') ?? '');
    parts.push(`## ${title}`, ...notes, `Settings and sources: [${file}](../../${file})`);
  }
  return parts;
}

function rules() {
  const parts = [
    'Each rule of the protocol can be switched off, to see which [property](../VERIFICATION.md) it protects. Its link explains it, `raft rules` prints its definition, and `raft run broken/RULE` runs its counterexample. Sections refer to [the paper and the thesis](../../CONTRIBUTING.md#citations).',
  ];
  for (const topic of RULE_GROUPS) {
    const rows = RULES.filter(([name]) => topic.items.some((rule) => rule.name === name)).map(
      ([name, section, property]) => [
        `[${code(name)}](../../questions/${name}.md)`,
        withSpaces(property),
        section,
      ],
    );
    parts.push(`## ${topic.title}`, table(['rule', 'protects', 'section'], rows));
  }
  return parts;
}

const keys = () => [
  'The keys of [the playground](../PLAYGROUND.md). The digits 1 to 9 select a server, or choose an answer in a lesson. <kbd>/</kbd> opens the search.',
  table(
    ['key', 'effect'],
    SHORTCUTS.map(([label, effect]) => [`<kbd>${label}</kbd>`, effect]),
  ),
  '## In a scenario’s text',
  table(
    ['key', 'on macOS', 'effect'],
    [
      ['<kbd>Ctrl Space</kbd>', '<kbd>Ctrl Space</kbd>', 'Show completions'],
      ['<kbd>Ctrl Enter</kbd>', '<kbd>⌘ Enter</kbd>', 'Play to the cursor’s line'],
      ['<kbd>Ctrl .</kbd>', '<kbd>⌘ .</kbd>', 'Write the correction that is offered nearest to the cursor'],
      ['<kbd>Shift Alt F</kbd>', '<kbd>⇧ ⌘ F</kbd>', 'Format the text'],
      ['<kbd>Esc</kbd>', '<kbd>Esc</kbd>', 'Leave the text'],
    ],
  ),
];

test.each(Object.entries({ flags, json, presets, rules, keys }))(
  'the reference of %s is up to date',
  (name, parts) => {
    const file = `docs/reference/${name}.md`;
    const head = [
      `# ${CONTENTS.Reference[file]}`,
      '<!-- Generated by scripts/test/reference.long.test.mjs. Do not edit. -->',
    ];
    const wanted = `${[...head, ...parts()].join('\n\n')}\n`;
    checkGenerated(file, wanted);
  },
);
