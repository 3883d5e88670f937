// @ts-check
// Installs the site generators of examples/generators.

import { cpSync, mkdirSync } from 'node:fs';
import { debianInstall, isDebianRoot } from './debian.mjs';
import { buildStep, digest } from './if-changed.mjs';
import { runQuietly, Stop, which } from './shell.mjs';

export const EXAMPLES = 'examples/generators';
export const INSTALLED = 'target/generators';

export async function installGenerators() {
  // The makers of these two publish neither on npm nor on PyPI.
  const missing = ['hugo', 'jekyll'].filter((program) => !which(program));
  if (missing.length > 0 && !(isDebianRoot() && (await debianInstall(...missing))))
    throw new Stop(`This test needs ${missing.join(' and ')}: use your system's package manager.`);

  const lists = ['package.json', 'package-lock.json', 'requirements.txt', 'pelican/requirements.txt'];
  mkdirSync(INSTALLED, { recursive: true });
  const inputs = digest(lists.map((name) => `${EXAMPLES}/${name}`));
  await buildStep('generators', `${INSTALLED}/.stamp`, inputs, async () => {
    for (const name of lists) cpSync(`${EXAMPLES}/${name}`, `${INSTALLED}/${name}`);
    const npm = ['ci', '--prefix', INSTALLED, '--ignore-scripts', '--no-audit', '--no-fund'];
    const isInstalled =
      (await runQuietly('Installing the generators from npm', 'npm', npm)) &&
      (await installFromPypi('MkDocs', 'python', 'requirements.txt')) &&
      (await installFromPypi('Pelican', 'pelican', 'pelican/requirements.txt'));
    if (!isInstalled) throw new Stop('The site generators could not be installed: see above.');
  });
}

/**
 * Each generator gets its own environment, because they need different versions of Pygments.
 *
 * @type {(name: string, environment: string, list: string) => Promise<boolean>}
 */
async function installFromPypi(name, environment, list) {
  const folder = `${INSTALLED}/${environment}`;
  const pip = ['install', '--requirement', `${INSTALLED}/${list}`];
  return (
    (await runQuietly('Creating a Python environment', 'python3', ['-m', 'venv', folder])) &&
    (await runQuietly(`Installing ${name}`, `${folder}/bin/pip`, pip))
  );
}
