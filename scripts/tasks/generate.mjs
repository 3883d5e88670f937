// @ts-check
// `npm run generate`: updates the generated files that are in the repository. It runs the tests that compare them, with `UPDATE=1`.

import { installAndCompile } from './build.mjs';
import { DRAFT } from './builds.mjs';
import { requireRust } from './rust.mjs';
import { Stop, say } from './shell.mjs';
import { QUICKLY, rustTests, unitTests } from './suites.mjs';

const UPDATE = { UPDATE: '1' };

const FINGERPRINTS = ['has_its_committed_', 'released_texts_run_as_recorded'];

/** @type {(...args: string[]) => Promise<void>} */
const inNode = async (...args) => stopIfFailed(await unitTests(args, UPDATE));

/** @type {(...names: string[]) => Promise<void>} */
const inRust = async (...names) =>
  stopIfFailed(await rustTests(['--tests', '--', ...names], { ...QUICKLY, ...UPDATE }));

/** @param {import('./counts.mjs').Count} count */
function stopIfFailed({ failed }) {
  if (failed > 0) throw new Stop('Not all files could be generated: see above.');
}

export async function generate(flags = process.argv.slice(3)) {
  if (flags.some((flag) => flag !== '--fingerprints'))
    throw new Stop('Usage: npm run generate [-- --fingerprints]');
  requireRust();
  await installAndCompile(DRAFT);
  // Each step reads what the steps before it have written.
  await inNode('program-scripts', 'test/coasts');
  await inRust('the_committed_words', 'the_committed_types', 'the_committed_diagrams');
  await inNode('picture-table', '--testNamePattern=the keywords'); // its other tests would see the old keywords
  await inNode('scene-reference', 'textmate-grammar', 'diagrams/snapshots');
  await inNode('site/figures', '--testNamePattern=the example article');
  await inNode('picture-script', '--testNamePattern=current functions');
  await inRust('examples_print_what', ...(flags.length > 0 ? FINGERPRINTS : []));
  await inNode('test/reference');
  say('The generated files are up to date. Review the changes, and commit them.');
}
