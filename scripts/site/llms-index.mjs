// @ts-check
// For AI assistants: `llms.txt` (https://llmstxt.org), and the Markdown files that it lists.

import { mkdirSync, writeFileSync } from 'node:fs';
import { readAnswers } from './answers.mjs';

const CHEAT_SHEET = 'docs/cheatsheet.md';

const INTRODUCTION = `# Raft Playground

> A deterministic simulation of the Raft consensus algorithm that runs in the browser. A \`raft\` code block becomes an interactive figure, which a real implementation plays.

Read the cheat sheet before you write a figure. Each of the other files answers one question about Raft, with a tested scenario.
`;

/**
 * @param {string} site the folder of the website
 * @param {string | undefined} homepage its URL, if that is known
 * @param {string} cheatSheet as Markdown
 * @param {(href: string, path: string) => string | null} resolve where a link in the file at `path` leads on the website, if anywhere
 */
export function writeLlmsIndex(site, homepage, cheatSheet, resolve) {
  /** @type {(path: string, title: string, markdown: string) => string} Returns the file's line in the index. */
  function publish(path, title, markdown) {
    const text = markdown.replace(/\[([^\]]+)\]\(([^)]+)\)/g, (_, label, href) => {
      const url = resolve(href, path);
      if (url === null) return label;
      return `[${label}](${homepage ? new URL(url, homepage + path) : url})`;
    });
    writeFileSync(`${site}/${path}`, `${text.trim()}\n`);
    return `- [${title}](${homepage ?? ''}${path})`;
  }

  // Nobody renders its tables, and the backslash would be copied into figures.
  let sheet = cheatSheet.replaceAll('\\|', '|');
  if (!homepage) {
    const hint = `> Replace \`https://your.host/raft/\` below with the URL of this file, without \`${CHEAT_SHEET}\`.`;
    sheet = sheet.replace('\n\n', `\n\n${hint}\n\n`);
  }
  const lines = [INTRODUCTION, '## Writing figures\n', publish(CHEAT_SHEET, 'Cheat sheet', sheet)];

  mkdirSync(`${site}/questions`, { recursive: true });
  let section = '';
  for (const { slug, topic, title, lead, story, notes, followUps } of readAnswers()) {
    if (topic.title !== section) lines.push(`\n## ${topic.title}\n`);
    section = topic.title;
    const parts = [`# ${title}`, lead, `\`\`\`raft\n${story}\`\`\``];
    if (notes) parts.push(notes);
    for (const followUp of followUps) parts.push(`## ${followUp.title}`, followUp.text);
    lines.push(publish(`questions/${slug}.md`, title, parts.join('\n\n')));
  }
  writeFileSync(`${site}/llms.txt`, `${lines.join('\n')}\n`);
}
