// Remembers across visits that a reader has seen the hints for newcomers, and whether the stage or the workbench was used last. Where
// storage is forbidden, each visit is like the first.

const HINTS_READ = 'raft-playground.hints-read';
const WORKBENCH = 'raft-playground.workbench';

export const hasReadHints = (): boolean => read(HINTS_READ);
export const rememberHintsRead = (): void => write(HINTS_READ, true);

export const prefersWorkbench = (): boolean => read(WORKBENCH);
export const rememberWorkbench = (used: boolean): void => write(WORKBENCH, used);

function read(key: string): boolean {
  try {
    return localStorage.getItem(key) !== null;
  } catch {
    return false;
  }
}

function write(key: string, value: boolean): void {
  try {
    if (value) localStorage.setItem(key, '1');
    else localStorage.removeItem(key);
  } catch {
    // Storage is forbidden.
  }
}
