// The grammar for VS Code.

import { expect, test } from 'vitest';
import { textMateGrammar } from '../site/textmate-grammar.ts';
import { checkGenerated } from '../tasks/generated.mjs';

const FILE = 'editors/vscode/syntaxes/raft.tmLanguage.json';

test('the grammar for VS Code knows the words of the parser', () => {
  const wanted = `${JSON.stringify(textMateGrammar(), null, 2)}\n`;
  checkGenerated(FILE, wanted);
});

test('it colours settings, rules, commands and servers', () => {
  const { patterns } = textMateGrammar();
  const coloured = (text) =>
    patterns.filter(({ match }) => new RegExp(match).test(text)).map(({ name }) => name);
  expect(coloured('set election-timeout 150ms')).toContain('meta.setting.raft');
  expect(coloured('off own-term-commit')).toContain('meta.rule.raft');
  expect(coloured('elect A')).toEqual(['keyword.other.raft', 'variable.other.raft']);
  expect(coloured('x as "Ann"')).toContain('keyword.other.raft');
  expect(coloured('x as y')).toEqual([]);
  expect(coloured('servers Athens Byzantium')).toContain('meta.names.raft');
  expect(coloured('off unknown-rule')).not.toContain('meta.rule.raft');
  expect(coloured('@100ms crash S1')).toEqual(
    expect.arrayContaining(['constant.numeric.time.raft', 'keyword.other.raft', 'variable.other.raft']),
  );
});

test('a field of a figure is no comment', () => {
  const first = (text) => textMateGrammar().patterns.find(({ match }) => new RegExp(match).test(text)).name;
  expect(first('#| buttons: Crash: crash S1')).toBe('meta.field.raft');
  for (const comment of ['#| only a remark', '# show: logs', 'servers 3 #| show: logs'])
    expect(first(comment), comment).toBe('comment.line.number-sign.raft');
});

test('a quotation mark within a text does not end it', () => {
  const text = textMateGrammar().patterns.find(({ name }) => name.startsWith('string'));
  const line = String.raw`say "S1 finds \"committed\" in its log" while leader S1`;
  expect(new RegExp(text.match).exec(line)?.[0]).toBe(String.raw`"S1 finds \"committed\" in its log"`);
});
