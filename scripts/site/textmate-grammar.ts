// The grammar that colours `.raft` files in VS Code and other editors that read TextMate grammars. Its words are those of the parser.

import * as words from '../../www/generated/language.ts';
import { RULES } from '../../www/generated/rules.ts';

/** A pattern for any of these words, the longest first. */
const oneOf = (all: readonly string[]): string =>
  `(?:${[...new Set(all)].sort((a, b) => b.length - a.length || (a < b ? -1 : 1)).join('|')})(?![\\w-])`;

const TIME = '(?:\\d[\\d.]*(?:us|ms|s|min|m|h))+';

export function textMateGrammar(): object {
  const value = [
    { name: 'string.quoted.double.raft', match: '["“](?:\\\\.|[^\\\\"”])*["”]|「[^」]*」' },
    { name: 'variable.other.raft', match: '\\b[SC]\\d+(?:(?:->|<->|\\.\\.)[SC]\\d+)?\\b' },
    { name: 'constant.numeric.raft', match: `\\b(?:${TIME}|\\d[\\d.]*(?:%|ppm|[kMG]?(?:B|bit)/s)?)\\b` },
    { name: 'support.constant.raft', match: `\\b${oneOf([...words.PROPERTIES, ...words.MEASURES])}` },
    // A grammar cannot remember the names of `servers A B C`, so elsewhere it knows only single capitals.
    { name: 'variable.other.raft', match: '(?<![\\w=])[A-Z](?![\\w=])' },
  ];
  const line = (name: string, match: string, captures: object) => ({ name, match, captures });
  return {
    name: 'Raft scenario',
    scopeName: 'source.raft',
    patterns: [
      line('meta.field.raft', '^\\s*(#[|｜])\\s*([a-z][\\w-]*)\\s*(?:([:：])(.*))?$', {
        1: { name: 'punctuation.definition.comment.raft' },
        2: { name: 'entity.name.tag.raft' },
        3: { name: 'punctuation.separator.key-value.raft' },
        4: { name: 'string.unquoted.raft' },
      }),
      { name: 'comment.line.number-sign.raft', match: '#.*$' },
      line('meta.title.raft', '^\\s*(title)\\s+(.*)$', {
        1: { name: 'keyword.control.raft' },
        2: { name: 'string.unquoted.raft' },
      }),
      { name: 'keyword.control.raft', match: '^\\s*raft 1\\b' },
      line('meta.names.raft', '^\\s*(servers)\\s+([^\\d\\s;#][^;#]*)', {
        1: { name: 'keyword.control.raft' },
        2: { name: 'variable.other.raft' },
      }),
      line('meta.setting.raft', '\\b(set|vary)\\s+([a-z-]+)', {
        1: { name: 'keyword.control.raft' },
        2: { name: 'support.type.raft' },
      }),
      line('meta.rule.raft', `\\b(off|on)\\s+(${oneOf(RULES.map(([rule]) => rule))})`, {
        1: { name: 'keyword.control.raft' },
        2: { name: 'support.type.raft' },
      }),
      {
        name: 'constant.numeric.time.raft',
        match: `@\\s*(?:${TIME}|\\d[\\d.]*)(?:\\.\\.${TIME})?`,
      },
      { name: 'keyword.control.raft', match: `^\\s*${oneOf(words.LINES)}` },
      {
        name: 'keyword.other.raft',
        match: `(?<![\\w-])${oneOf([...words.COMMANDS, ...Object.keys(words.ALIASES), ...words.OPERATIONS, ...words.EXPECTATIONS, ...words.STEPS, ...words.STEP_CLAUSES, 'about', 'while'])}`,
      },
      // A server or a key can be called `move`, `case`, `shown` or `as`.
      { name: 'keyword.control.raft', match: '\\bmove-by-move\\b|(?:^|(?<=;))\\s*move(?![\\w-])' },
      { name: 'keyword.control.raft', match: '(?:^|(?<=;))\\s*case(?=\\s*["“「])' },
      { name: 'keyword.other.raft', match: '(?<=["”」])\\s*shown\\b' },
      { name: 'keyword.other.raft', match: '(?<=\\s)as(?=\\s*["“「])' },
      ...value,
    ],
  };
}
