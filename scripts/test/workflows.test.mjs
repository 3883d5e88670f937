// A job must not pass without doing its work.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const JOBS = readdirSync('.github/workflows').flatMap((file) => {
  const [, jobs] = readFileSync(`.github/workflows/${file}`, 'utf8').split(/^jobs:\n/m);
  return jobs.split(/^(?= {2}[\w-]+:$)/m).map((text) => ({ name: `${file} ${/[\w-]+/.exec(text)}`, text }));
});

function expectOfJobs(chosen, expected) {
  const jobs = JOBS.filter(({ text }) => chosen.test(text));
  expect(jobs).not.toEqual([]);
  for (const { name, text } of jobs) expect(text, name).toContain(expected);
}

test('a missing tool fails the slow tests and the checks', () => {
  expectOfJobs(/npm run (test:slow|check)/, 'ALL_TOOLS: 1');
});

test('the website is built for the address that GitHub Pages reports', () => {
  expectOfJobs(/upload-pages-artifact|release website/, `WEBSITE_URL: \${{ needs.address.outputs.url }}`);
});

test('an upload without files fails', () => {
  expectOfJobs(/upload-artifact/, 'if-no-files-found: error');
});

test('the output of a command is assigned first, because the shell ignores its failure within an argument', () => {
  for (const { name, text } of JOBS) expect(text, name).not.toMatch(/(?<!^ +\w+=)\$\(/m);
});

test.each([
  ['echo https://ann.example/raft/', 0, 'url=https://ann.example/raft/\n'],
  [`echo '{"message":"Not Found"}'; exit 1`, 1, ''],
  ['echo http://raft.example/', 0, 'url=https://raft.example/\n'],
  ['echo', 1, ''],
])('the job that asks for the address of the website, if gh does: %s', (gh, status, output) => {
  const folder = mkdtempSync(join(tmpdir(), 'pages-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'gh'), `#!/bin/sh\n${gh}\n`, { mode: 0o755 });
  writeFileSync(join(folder, 'output'), '');
  const [, script] = JOBS.find(({ name }) => name === 'address.yml address').text.split('run: |');
  const env = { PATH: folder, GITHUB_OUTPUT: join(folder, 'output') };
  const result = spawnSync('/bin/sh', ['-ec', script], { env, encoding: 'utf8' });
  expect([result.status, readFileSync(env.GITHUB_OUTPUT, 'utf8')]).toEqual([status, output]);
  expect(result.stdout.includes('GitHub Pages is off')).toBe(status !== 0);
});
