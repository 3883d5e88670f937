// @vitest-environment happy-dom
// The texts that Share offers for other websites, read by a Markdown parser and an HTML parser.

import { marked } from 'marked';
import { expect, test } from 'vitest';
import { ownText } from '../../../../app/element-content.ts';
import { codeBlocks } from '../../../../embed/markdown-blocks.ts';
import { type ShareFormat, type Snippet, snippetText } from '../../../../features/share/snippets.ts';

const TEXT = `raft 1
#| caption: *a* _b_ \`c\` ~~d~~ [e](f) $g$ :::h &amp; \\"

# A comment
---
  servers 3
@1ms cut S1<->S3
@1ms say "\`\`\`\` </pre></raft-playground> {{ a }} {% b %} 上海"`;
const ALT = 'Three <b>servers</b> & "one" {{ link }}';
const FIGURE: Snippet = {
  title: 'A "cut" <link>',
  url: { query: '', fragment: 'raft+1/servers+3' },
  scene: {},
  figureText: TEXT,
  alt: ALT,
  room: { height: 300, style: 'display:block;height:300px' },
};

const textOf = (format: ShareFormat, page = 'https://a.example/raft/') =>
  snippetText(format, FIGURE, page) ?? '';

function posted(format: ShareFormat): DocumentFragment {
  const template = document.createElement('template');
  template.innerHTML = marked.parse(`Before\n\n${textOf(format)}\n\nAfter`, { async: false });
  expect(template.content.lastElementChild?.outerHTML).toBe('<p>After</p>');
  return template.content;
}

test('a code block keeps the text of its figure', () => {
  expect([...codeBlocks(posted('block')).values()]).toEqual([TEXT]);
});

test('only a figure can be a code block', () => {
  expect(
    snippetText('block', { title: '', url: null, scene: {}, text: TEXT }, 'https://a.example/'),
  ).toBeNull();
});

test('the HTML keeps the text of its figure, and describes it', () => {
  const element = posted('tag').querySelector('raft-playground') as Element;
  expect(ownText(element)).toBe(TEXT);
  expect(element.getAttributeNames()).toEqual(['figure', 'style']);
  expect(element.querySelector('a')?.textContent).toBe(ALT);
  expect(element.querySelector('a')?.href).toBe('https://a.example/raft/#raft+1/servers+3');
});

test('the iframe has a title, and a description for readers without scripts', () => {
  const post = posted('frame');
  expect(post.querySelector('iframe')?.title).toBe(FIGURE.title);
  expect(post.querySelector('noscript')?.textContent).toBe(ALT);
});

test.each(['tag', 'frame'] as const)(
  'the %s has nothing that a template or MDX would interpret',
  (format) => {
    expect(textOf(format)).not.toMatch(/[{}*`~[\\$]|\n\s*\n|^(# |-|\s)| style=/m);
  },
);

test.each([
  ['https://a.example/', 'https://a.example/frame.html'],
  ['https://a.example/raft/index.html', 'https://a.example/raft/frame.html'],
  ['https://a.example/raft-playground.html', 'https://a.example/raft-playground.html'],
])('an iframe that is shared from %s opens %s', (page, opened) => {
  expect(textOf('frame', page)).toContain(`src="${opened}?embed&`);
});
