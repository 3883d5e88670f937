// Finds or installs Chromium, Firefox and WebKitGTK for the browser tests.

import { existsSync } from 'node:fs';
import { machine } from 'node:os';
import { debianInstall, isDebianRoot } from './debian.mjs';
import { locked } from './lock.mjs';
import { ask, npmBin, runQuietly, Stop, which } from './shell.mjs';

/** The path of a working Chromium or Chrome, or `undefined`. Needs `node_modules`. */
export async function findBrowser() {
  const given = process.env.BROWSER_PATH;
  if (given) {
    if (!existsSync(given))
      throw new Stop(`BROWSER_PATH=${given} is not a file: set it to a Chromium or Chrome executable.`);
    return given;
  }
  const { chromium } = await import('@playwright/test');
  const places = [
    which('chromium-headless-shell'), // the same browser without a window: tests need a third less processor time
    which('chromium'),
    which('google-chrome'),
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    '/Applications/Chromium.app/Contents/MacOS/Chromium',
    chromium.executablePath(),
  ];
  // A stub, or a browser without its libraries, cannot print its version.
  return places.find((path) => path && existsSync(path) && ask(path, ['--version']) !== undefined);
}

/** The path of a working Chromium or Chrome. Installs Chromium if there is none. */
export const requireBrowser = () => locked('chromium', findOrInstallChromium);

async function findOrInstallChromium() {
  const found = await findBrowser();
  if (found) return found;
  if (isDebianRoot()) await debianInstall('chromium-headless-shell');
  const installed = await findBrowser();
  if (installed) return installed;
  await runQuietly('Downloading a browser for the tests', npmBin('playwright'), ['install', 'chromium']);
  const downloaded = await findBrowser();
  if (downloaded) return downloaded;
  throw new Stop('A browser for the tests is missing: install Chromium or Chrome, or set BROWSER_PATH=…');
}

/** The path of a working Firefox, or `undefined`. */
export function findFirefox() {
  const given = process.env.FIREFOX_PATH;
  if (given && !existsSync(given))
    throw new Stop(`FIREFOX_PATH=${given} is not a file: set it to a Firefox executable.`);
  const places = [
    given,
    which('firefox-esr'),
    which('firefox'),
    '/Applications/Firefox.app/Contents/MacOS/firefox',
  ];
  return places.find((path) => path && existsSync(path) && ask(path, ['--version']) !== undefined);
}

/** The path of a working Firefox, or `undefined`. Installs Firefox on Debian as root. */
export const tryFirefox = () => locked('firefox', findOrInstallFirefox);

async function findOrInstallFirefox() {
  const found = findFirefox();
  if (found) return found;
  if (isDebianRoot()) await debianInstall('firefox-esr');
  return findFirefox();
}

/** The path of WebKitGTK's MiniBrowser as Debian and Ubuntu install it, or `undefined` if it or a program that starts it is missing. */
export function findWebKit() {
  if (!['WebKitWebDriver', 'xvfb-run', 'xauth', 'dbus-run-session'].every(which)) return undefined;
  const places = ['webkit2gtk-4.1', 'webkitgtk-6.0'].map(
    (name) => `/usr/lib/${machine()}-linux-gnu/${name}/MiniBrowser`,
  );
  return places.find(existsSync);
}
