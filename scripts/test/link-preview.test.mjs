import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { canDrawText } from '../site/link-preview.mjs';

test.runIf(process.platform === 'linux')('a machine without fonts is recognised', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'fonts-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const env = { FONTCONFIG_FILE: join(folder, 'fonts.conf') };
  writeFileSync(env.FONTCONFIG_FILE, `<fontconfig><cachedir>${folder}</cachedir></fontconfig>`);
  const script = `import('./scripts/site/link-preview.mjs').then((module) => module.canDrawText()).then(console.log)`;
  expect(execFileSync(process.execPath, ['-e', script], { env, encoding: 'utf8' })).toBe('false\n');
  expect(await canDrawText()).toBe(true);
});
