// @ts-check
// Highlights code at build time with Shiki. Scenarios use the grammar that is generated for VS Code.

import { readFileSync } from 'node:fs';
import { createOnigurumaEngine } from '@shikijs/engine-oniguruma';
import { codeToTokensBase, createShikiPrimitiveAsync } from '@shikijs/primitive';
import { escaped } from './html.mjs';

/** The TextMate scopes of each class in www/site/start/text.css. */
const SCOPES = {
  plain: ['keyword.operator', 'string.unquoted', 'punctuation.separator'],
  keyword: ['keyword', 'storage', 'entity.name.command'],
  field: [
    'entity.name.tag',
    'support.type.property-name',
    'constant.other.option',
    'constant.numeric.time',
    'meta.field punctuation',
    'markup.underline.link',
  ],
  name: ['variable.other.raft', 'variable.css', 'entity.other.attribute-name'],
  value: ['constant', 'string'],
  comment: ['comment', 'string.quoted.double.raft'],
};

/** The Content Security Policy forbids inline styles, so this theme's colours are class names. */
const THEME = {
  name: 'classes',
  fg: 'plain',
  settings: Object.entries(SCOPES).map(([foreground, scope]) => ({ scope, settings: { foreground } })),
};

const RAFT = JSON.parse(readFileSync('editors/vscode/syntaxes/raft.tmLanguage.json', 'utf8'));

const shiki = await createShikiPrimitiveAsync({
  engine: createOnigurumaEngine(import('@shikijs/engine-oniguruma/wasm-inlined')),
  themes: [THEME],
  langs: [
    { ...RAFT, name: 'raft' },
    import('@shikijs/langs/css'),
    import('@shikijs/langs/html'),
    import('@shikijs/langs/json'),
    import('@shikijs/langs/markdown'),
    import('@shikijs/langs/shellscript'),
    import('@shikijs/langs/yaml'),
  ],
  langAlias: { astro: 'html' }, // Astro's own grammar would compile all of TypeScript for one example
});

/**
 * The content of a `code` element. Code in an unknown language is only escaped.
 *
 * @type {(code: string, lang?: string) => string}
 */
export function highlighted(code, lang = '') {
  if (code.startsWith('$ ')) return code.split('\n').map(terminalLine).join('\n');
  // Markdown's grammar knows only a fixed list of languages for its code blocks.
  const scenario = /^```raft\n([^`]*)\n```$/.exec(code)?.[1];
  if (scenario !== undefined) return ['```raft', highlighted(scenario, 'raft'), '```'].join('\n');
  if (!shiki.getLoadedLanguages().includes(lang)) return escaped(code);
  // With a time limit, a busy machine would build another page.
  const lines = codeToTokensBase(shiki, code, { lang, theme: THEME.name, tokenizeTimeLimit: 0 });
  return lines.map((tokens) => tokens.map(tokenHtml).join('')).join('\n');
}

/** @type {(line: string) => string} */
function terminalLine(line) {
  if (!line.startsWith('$ ')) return escaped(line);
  return `$ <span class="code-command">${highlighted(line.slice(2), 'sh')}</span>`;
}

/** @type {(token: import('@shikijs/primitive').ThemedToken) => string} */
function tokenHtml({ content, color = 'plain' }) {
  return color === 'plain' ? escaped(content) : `<span class="code-${color}">${escaped(content)}</span>`;
}
