// @vitest-environment happy-dom
// Scenarios in the HTML that site generators make. www/test/generators runs the generators themselves.

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ownText } from '../../../app/element-content.ts';
import { codeBlocks } from '../../../embed/markdown-blocks.ts';
import { isStranded } from '../../../embed/stranded.ts';
import { readFigureText } from '../../../stage/scene/figure-text.ts';
import { LABELS, type Label, RECORDS, SCENARIO } from '../../generators/blocks.ts';

function pageOf(html: string): HTMLElement {
  document.body.innerHTML = html;
  return document.body;
}

const TEXT = 'raft 1\n\n@1ms cut S1<->S2';
const CODE = TEXT.replace('<', '&lt;');
const eachLine = (wrap: (line: string, number: number) => string) =>
  CODE.split('\n')
    .map((line, at) => wrap(line, at + 1))
    .join('');

/** Elsewhere, the labels `raft` and none give a figure. */
const FIGURES: Readonly<Record<string, readonly Label[]>> = {
  'material-for-mkdocs.json': LABELS, // its HTML names no language
  'zola.json': ['raft', 'none', 'text'], // all three have the same HTML
  'zola-with-line-numbers.json': ['raft', 'none', 'text'],
  'docusaurus.json': ['raft'], // it writes `text` for none
  'slidev.json': ['raft'], // so does this one
};

describe.each(readdirSync(RECORDS))('%s', (name) => {
  const blocks: Record<Label, string> = JSON.parse(readFileSync(`${RECORDS}/${name}`, 'utf8'));

  test.each(LABELS)('a block with the label %s', (label) => {
    const isFigure = (FIGURES[name] ?? ['raft', 'none']).includes(label);
    for (const tag of ['main', 'div']) {
      const page = pageOf(`<${tag} class="language-en"><div>Before</div>${blocks[label]}</${tag}>`);
      const whole = page.firstElementChild?.lastElementChild;
      const found = [...codeBlocks(page)].map(([block, text]) => [block === whole, text]);
      expect(found).toEqual(isFigure ? [[true, SCENARIO]] : []);
    }
  });
});

describe('a code block', () => {
  test.each(
    Object.entries({
      CommonMark: `<pre><code class="language-raft">${CODE}\n</code></pre>`,
      'no language': `<pre><code>${CODE}</code></pre>`,
      'Pelican, which guesses a language': `<div class="highlight"><pre><span></span><code>${CODE.replace('1', '<span class="mi">1</span>')}</code></pre></div>`,
      'a search highlight': `<pre><code>${CODE.replace('raf', '<span class="highlighted">raf</span>')}</code></pre>`,
      'classes for styling': `<pre><code class="grid font-mono">${CODE}</code></pre>`,
      Fumadocs: `<figure class="shiki border"><div><button></button></div><div role="region"><pre><code>${CODE}</code></pre></div></figure>`,
      Sphinx: `<div class="highlight-raft notranslate"><div class="highlight"><pre><span></span>${CODE}</pre></div></div>`,
      'Sphinx without a label': `<div class="highlight-default notranslate"><div class="highlight"><pre>${CODE}</pre></div></div>`,
      'mdBook without a label': `<pre><div class="buttons"><button></button></div><code class="hljs">${CODE}</code></pre>`,
      Nextra: `<pre><code class="nextra-code">${CODE}</code></pre>`,
      Pandoc: `<pre class="raft"><code>${CODE}</code></pre>`,
      Prism: `<pre class="language-none"><code class="language-none">${CODE}</code></pre>`,
      'Prism with a toolbar': `<div class="code-toolbar"><pre class="language-raft"><code>${CODE}</code></pre><div class="toolbar"><button>Copy</button></div></div>`,
      Quarto: `<div class="code-copy-outer-scaffold"><div class="sourceCode"><pre class="sourceCode raft"><code class="sourceCode">${CODE}</code></pre></div><button title="Copy"></button></div>`,
      'highlight.js': `<pre><code class="hljs language-undefined">${CODE}</code></pre>`,
      'Zola with the language on the pre': `<pre class="giallo" data-lang="plain"><code>${eachLine((line) => `<span class="giallo-l z-hl"><span>${line}</span></span>\n`)}</code></pre>`,
      'Zola before 0.22, with line numbers': `<pre data-linenos class="language-raft"><code class="language-raft"><table><tbody>${eachLine((line, number) => `<tr><td>${number}</td><td><span>${line}\n</span></td></tr>`)}</tbody></table></code></pre>`,
      'lines without newlines': `<pre><code>${eachLine((line) => `<span class="line"><span>${line}</span></span>`)}</code></pre>`,
      'Chroma with line numbers': `<div class="highlight"><pre class="chroma"><code class="language-fallback">${eachLine((line, number) => `<span class="line"><span class="ln">${number}</span><span class="cl">${line}\n</span></span>`)}</code></pre></div>`,
      'Chroma with inline styles': `<pre><code class="language-fallback">${eachLine((line, number) => `<span style="display:flex"><span style="user-select:none"> ${number}</span><span>${line}\n</span></span>`)}</code></pre>`,
      'Expressive Code with line numbers': `<div class="expressive-code"><pre data-language="raft"><code>${eachLine((line, number) => `<div class="ec-line"><div class="gutter"><div class="ln">${number}</div></div><div class="code">${line || '\n'}</div></div>`)}</code></pre></div>`,
      'highlight.js with line numbers': `<pre><code class="language-raft"><table><tbody>${eachLine((line) => `<tr><td class="hljs-ln-numbers"><div class="hljs-ln-n"></div></td><td>${line}</td></tr>`)}</tbody></table></code></pre>`,
      'Prism with line numbers': `<pre class="line-numbers"><code>${CODE}<span aria-hidden="true" class="line-numbers-rows"><span></span></span></code></pre>`,
      'rehype-prism-plus': `<pre><code>${eachLine((line) => `<span class="code-line line-number">${line}\n</span>`)}</code></pre>`,
      'react-syntax-highlighter': `<pre><code>${eachLine((line, number) => `<span class="linenumber">${number}</span>${line}\n`)}</code></pre>`,
      Prettify: `<pre class="raft"><ol class="linenums">${eachLine((line) => `<li><span class="pln">${line}</span></li>`)}</ol></pre>`,
      'Pygments with line numbers': `<div class="highlight"><pre><code>${eachLine((line, number) => `<span class="linenos">${number}</span>${line}\n`)}</code></pre></div>`,
    }),
  )('is found with its wrappers: %s', (_, html) => {
    const page = pageOf(`<main class="language-en"><p>Before</p>${html}</main>`);
    const found = [...codeBlocks(page)];
    expect(found.map(([, text]) => text)).toEqual([TEXT]);
    expect(found[0]?.[0]).toBe(page.querySelector('main > :last-child'));
  });

  test.each(
    Object.entries({
      'another language': `<pre><code class="language-text">${CODE}</code></pre>`,
      'a bare class that names a language': `<pre><code class="bash">${CODE}</code></pre>`,
      'highlighted at build time': `<pre><code class="hljs language-bash">${CODE}</code></pre>`,
      'another language in Sphinx': `<div class="highlight-text notranslate"><div class="highlight"><pre>${CODE}</pre></div></div>`,
      'a command': '<pre><code>raft run first.raft</code></pre>',
      'an empty block': '<pre><code class="language-raft">\n</code></pre>',
      'in an element': `<raft-playground><pre><code class="language-raft">${CODE}</code></pre></raft-playground>`,
      'labelled as plain text': `<pre><code class="language-plaintext">${CODE}</code></pre>`,
      hidden: `<pre hidden>${CODE}</pre>`,
      'hidden by its style': `<pre style="display: none">${CODE}</pre>`,
      'in a hidden wrapper': `<div class="highlight" hidden><pre>${CODE}</pre></div>`,
      'under a bare contenteditable': `<div contenteditable><pre>${CODE}</pre></div>`,
      editable: `<pre contenteditable="plaintext-only">${CODE}</pre>`,
      'in an editor': `<div contenteditable="true"><pre><code class="language-raft">${CODE}</code></pre></div>`,
    }),
  )('is left alone: %s', (_, html) => {
    expect(codeBlocks(pageOf(html)).size).toBe(0);
  });

  test.each([
    '<main class="language-en">PRE</main>',
    '<div class="language-en"><table><tr><td>PRE</td><td>Beside</td></tr></table></div>',
    '<div class="highlight">Note: PRE</div>',
    '<div class="highlight"><h4>Note</h4>PRE</div>',
    '<div class="highlight"><img>PRE</div>',
    '<div contenteditable="false">PRE</div>',
    '<div role="tabpanel" hidden>PRE</div>',
  ])('is found without the page around it: %s', (html) => {
    const page = pageOf(html.replace('PRE', `<pre><code>${CODE}</code></pre>`));
    expect([...codeBlocks(page).keys()].map(({ localName }) => localName)).toEqual(['pre']);
  });

  test.each([
    [`<pre><code class="language-text">${CODE}</code></pre>`, 'its language is “text”'],
    [`<pre hidden>${CODE}</pre>`, 'hidden'],
    [`<pre contenteditable>${CODE}</pre>`, 'editable'],
    [`<pre>${CODE}\n#| figure: false</pre>`, 'figure: false'],
    ['<pre>raft 1\nsay "A leads …</pre>', 'excerpt'],
    ['<pre>raft 1\nservers A B [...]</pre>', 'excerpt'],
    ['<pre>raft 1\ntitle Failover\n#| caption: The leader …</pre>', 'excerpt'],
  ])('that stays code has a reason: %j', (html, reason) => {
    const reasons: string[] = [];
    const page = pageOf(`${html}<pre hidden>raft run first.raft</pre>`);
    expect(codeBlocks(page, (_, why) => reasons.push(why)).size).toBe(0);
    expect(reasons).toEqual([expect.stringContaining(reason)]);
  });

  test.each(['say "And then…"', 'heal # and so on...', '#| caption: And then …', 'title What if…'])(
    'that ends with %j is no excerpt',
    (line) => expect(codeBlocks(pageOf(`<pre>raft 1\nleader S1\n${line}</pre>`)).size).toBe(1),
  );

  test('is found if its scenario has errors, so that the author learns about them', () => {
    expect(codeBlocks(pageOf('<pre><code class="language-raft">rift 1</code></pre>')).size).toBe(1);
  });

  test.each([
    '#| figure: false',
    ' #|Figure:0 ',
    '#｜ figure： FALSE',
    '#| figure: "false"',
    '#| figure: true',
    '# figure: false',
    '@1ms heal #| figure: false',
  ])('with “%s” is a figure if the element would take it for one', (line) => {
    const text = `#| loop: true\nraft 1\n${line}`;
    expect(codeBlocks(pageOf(`<pre><code>${text}</code></pre>`)).size === 1).toBe(
      readFigureText(text).isFigure,
    );
  });
});

describe.each([
  '<button>Copy</button>',
  '<div class="toolbar"><span>raft</span><a>Copy</a></div>',
  '<span class="CopyCode">复制</span>',
  '<a role="button">Copy</a>',
  '<svg><title>Copy</title></svg>',
])('a theme’s %s', (button) => {
  test.each([CODE + button, button + CODE, `<code>${CODE}</code>${button}`, `<code>${button}${CODE}</code>`])(
    'is not part of the scenario: %#',
    (content) => {
      const page = pageOf(
        `<raft-playground><pre hidden>${content}</pre></raft-playground><pre class="raft">${content}</pre>`,
      );
      expect(ownText(page.firstElementChild as Element)).toBe(TEXT);
      expect([...codeBlocks(page).values()]).toEqual([TEXT]);
    },
  );
});

describe('a scenario', () => {
  const EMPTY = '<raft-playground names="A, B"></raft-playground>';
  const isFirstStranded = (html: string) =>
    isStranded(pageOf(html).querySelector('raft-playground') as Element);

  test.each([
    `<p>${EMPTY}</p>\n<p>raft 1\nservers 3</p>`,
    `<p>${EMPTY}</p>\n<pre><code>raft 1\nservers 3</code></pre>`,
    `<p>${EMPTY}</p>\n<h1>| loop: true</h1>`,
    `${EMPTY}<!-- -->raft 1 servers 3`,
    '<p><raft-playground>raft 1</raft-playground></p>\n<p>@100ms timeout S1</p>',
  ])('is stranded in %j', (html) => {
    expect(isFirstStranded(html)).toBe(true);
  });

  test.each([
    EMPTY,
    `${EMPTY}<p>Raft elects a leader.\nraft 1 is the first line of a scenario.</p>`,
    `${EMPTY}<figure><raft-playground>raft 1</raft-playground></figure>`,
    '<raft-playground scenario="figure-8"></raft-playground><pre>raft 1</pre>',
    '<p><raft-playground>raft 1</raft-playground></p><pre>@100ms timeout S1</pre>',
    '<p><raft-playground>raft 1</raft-playground></p><p>servers 3 and 4 are down.</p>',
  ])('is not stranded in %j', (html) => {
    expect(isFirstStranded(html)).toBe(false);
  });
});
