// What the npm commands need from the machine. The README and `package.json` say the same.

import { Stop } from './shell.mjs';

/** Stops if this version of Node is too old. */
export function requireNode(version = process.versions.node) {
  if (Number.parseInt(version, 10) >= 26) return;
  throw new Stop(`Node ${version} is not supported: install Node 26 or newer.`);
}

/** Stops on Windows, where the programs that these commands start have other names. */
export function requireUnix(platform = process.platform) {
  if (platform !== 'win32') return;
  throw new Stop(
    'This command needs Linux or macOS. On Windows, run it in WSL: https://learn.microsoft.com/windows/wsl/install',
  );
}
