// Remembers in the browser which lessons the reader has completed.

import { Stored } from '../../shell/storage.ts';

const completed = new Stored('raft-playground.lessons-done');

/** The names of completed lessons; none where storage is blocked or holds something else. */
export function completedLessons(): readonly string[] {
  const done = completed.readJson();
  return Array.isArray(done) ? done.filter((name) => typeof name === 'string') : [];
}

/** Adds lessons to those that this tab or another one has stored. Without storage, they are forgotten when the page closes. */
export function storeCompleted(done: readonly string[]): void {
  completed.write(JSON.stringify([...new Set([...completedLessons(), ...done])]));
}
