// Where the project is published. Git knows it: a fork publishes to its own pages.

import { spawnSync } from 'node:child_process';

const GITHUB = /github\.com[:/](?<owner>[\w.-]+)\/(?<name>[\w.-]+?)(?:\.git)?\/?$/;

/** The address of the repository and of its website; `null` if the clone does not come from GitHub. */
export function projectAddress(remote = originOf()) {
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
