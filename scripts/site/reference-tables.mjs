// @ts-check
// The parts of the reference that only the website has. In the repository, the pages link to the files that these are made from.

import { readFileSync } from 'node:fs';
import { importBundled } from './bundle-script.mjs';

/** @type {(source: string, markdown: string) => Promise<string>} */
export async function withReferenceTables(source, markdown) {
  if (source === 'docs/reference/results.md') return markdown + (await resultLabels());
  if (source !== 'docs/reference/presets.md') return markdown;
  return markdown.replace(
    /^Settings and sources: \[(.+?)\]/gm,
    (line, file) => `${settingsTable(file)}\n\n${line}`,
  );
}

async function resultLabels() {
  /** @type {typeof import('../../www/base/translations/results.ts')} */
  const { RESULT_LABELS } = await importBundled('www/base/translations/results.ts');
  let markdown = '';
  for (const [title, labels] of Object.entries(RESULT_LABELS)) {
    markdown += `\n## ${title}\n\n`;
    for (const key of Object.keys(labels)) markdown += `* \`${key}\`\n`;
  }
  return markdown;
}

/** @param {string} file of a preset */
function settingsTable(file) {
  const rows = ['| setting | source |', '|---|---|'];
  for (const [, line, source = ''] of readFileSync(file, 'utf8').matchAll(/^(set .+?)(?: +# (.+))?$/gm))
    rows.push(`| \`${line}\` | ${source.replaceAll('|', '\\|')} |`);
  return rows.join('\n');
}
