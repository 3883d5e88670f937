// @ts-check
// For tests of generated files that are in the repository.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/**
 * Throws unless the file has this content. With `UPDATE=1`, it writes the file instead.
 *
 * @param {string} file
 * @param {string} wanted
 * @param {string} command which updates the file
 */
export function checkGenerated(file, wanted, command = 'npm run generate') {
  const found = existsSync(file) ? readFileSync(file, 'utf8') : '';
  if (found === wanted) return;
  if (process.env.UPDATE === '1') return writeFileSync(file, wanted);
  let same = 0;
  while (found[same] === wanted[same]) same += 1;
  const line = found.slice(0, same).split('\n').length;
  throw new Error(`${file} is out of date from line ${line}. Run \`${command}\`, and review the changes.`);
}
