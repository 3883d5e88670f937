// Where the project is published. Git knows it: a fork publishes to its own pages. `WEBSITE_URL` names another website, such as a custom domain.

import { spawnSync } from 'node:child_process';
import { Stop } from '../tasks/shell.mjs';

const GITHUB = /github\.com[:/](?<owner>[\w.-]+)\/(?<name>[\w.-]+?)(?:\.git)?\/?$/;

/** The address of the website, and of the repository if the clone comes from GitHub; `null` if neither is known. */
export function projectAddress(remote = originOf(), website = process.env.WEBSITE_URL) {
  const onGitHub = gitHubAddress(remote);
  if (!website) return onGitHub;
  if (!/^https?:\/\/[^?#]+$/.test(website) || !URL.canParse(website))
    throw new Stop(`WEBSITE_URL must be a URL such as https://your.host/raft/, not "${website}".`);
  return { repository: onGitHub?.repository ?? null, homepage: new URL(website.replace(/\/*$/, '/')).href };
}

/** The address of the repository and of its GitHub Pages; `null` if the clone does not come from GitHub. */
export function gitHubAddress(remote = originOf()) {
  const { owner, name } = GITHUB.exec(remote)?.groups ?? {};
  if (owner === undefined) return null;
  const host = `${owner.toLowerCase()}.github.io`;
  return {
    repository: `https://github.com/${owner}/${name}`,
    // GitHub publishes the repository with the name of the host at its root.
    homepage: name.toLowerCase() === host ? `https://${host}/` : `https://${host}/${name}/`,
  };
}

const originOf = () =>
  spawnSync('git', ['remote', 'get-url', 'origin'], { encoding: 'utf8' }).stdout?.trim() ?? '';
