// Remembers in the browser which lessons the reader has completed.

const COMPLETED_KEY = 'raft-playground.lessons-done';

/** The names of completed lessons; none where storage is forbidden or holds something else. */
export function completedLessons(): readonly string[] {
  try {
    const done: unknown = JSON.parse(localStorage.getItem(COMPLETED_KEY) ?? '[]');
    return Array.isArray(done) ? done.filter((name) => typeof name === 'string') : [];
  } catch {
    return [];
  }
}

export function storeCompleted(done: readonly string[]): void {
  try {
    localStorage.setItem(COMPLETED_KEY, JSON.stringify(done));
  } catch {
    // Without storage, completed lessons are forgotten when the page closes.
  }
}
