// What the npm commands need from the machine. The README and `package.json` say the same.

import { Stop } from './shell.mjs';

/** Stops if Vite does not run on this version of Node. */
export function requireNode(version = process.versions.node) {
  const [major, minor] = version.split('.').map(Number);
  if (major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19)) return;
  throw new Stop(`Node ${version} is not supported: install Node 22.12 or newer. Node 20.19 also works.`);
}

/** Stops on Windows, where the programs that these commands start have other names. */
export function requireUnix(platform = process.platform) {
  if (platform !== 'win32') return;
  throw new Stop(
    'This command needs Linux or macOS. On Windows, run it in WSL: https://learn.microsoft.com/windows/wsl/install',
  );
}
