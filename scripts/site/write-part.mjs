// @ts-check
// Writes one part of the website: `node write-part.mjs PART FOLDER [ANSWER…]`. build.mjs starts it as a process of its own, because
// drawing takes up to a minute, and the server of `npm start` must keep answering.

import { PUBLISHED } from '../tasks/builds.mjs';
import { Stop } from '../tasks/shell.mjs';

const [part, folder = '', ...answers] = process.argv.slice(2);
try {
  if (part === 'questions') {
    const { loadDrawer, writeQuestions } = await import('./question-pages.mjs');
    const only = answers.length > 0 ? answers : undefined;
    await writeQuestions(folder, await loadDrawer(), { only, hasPreviews: folder === PUBLISHED.folder });
    if (only) {
      // `npm test` opens a sample of the answers without the front page and the manual.
      const { writeSharedFiles } = await import('./early-answers.mjs');
      await writeSharedFiles(folder);
    }
  } else if (part === 'site') {
    const { writeSite } = await import('./site.mjs');
    await writeSite(folder);
  } else {
    const { writeServiceWorker } = await import('./service-worker.mjs');
    await writeServiceWorker(folder);
  }
} catch (error) {
  if (!(error instanceof Stop)) throw error;
  console.error(`\n${error.message}`);
  process.exitCode = 1;
}
