// Installs Debian packages.

import { readdirSync } from 'node:fs';
import { locked } from './lock.mjs';
import { runQuietly, which } from './shell.mjs';

/** Whether these scripts may install Debian packages. */
export function isDebianRoot() {
  return process.getuid?.() === 0 && which('apt-get') !== undefined;
}

/** Installs packages without removing others. Returns whether it succeeded. */
export async function debianInstall(...packages) {
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  const install = ['install', '--yes', '--no-remove', '--no-install-recommends', ...packages];
  return locked('apt', async () => {
    // After an interrupted installation, apt refuses to work until this is done.
    if (readdirSync('/var/lib/dpkg/updates').length > 0)
      await runQuietly('Finishing an interrupted installation', 'dpkg', ['--configure', '--pending'], env);
    return (
      (await runQuietly("Updating Debian's package lists", 'apt-get', ['update'], env)) &&
      (await runQuietly(`Installing Debian's ${packages.join(', ')}`, 'apt-get', install, env))
    );
  });
}
