// Remembers across visits that a reader has seen the hints for newcomers, and whether the stage or the workbench was used last. Where
// storage is forbidden, each visit is like the first.

import { Stored } from '../../shell/storage.ts';

const hintsRead = new Stored('raft-playground.hints-read');
const workbench = new Stored('raft-playground.workbench');

export const hasReadHints = (): boolean => hintsRead.read() !== null;
export const rememberHintsRead = (): void => void hintsRead.write('1');

export const prefersWorkbench = (): boolean => workbench.read() !== null;
export const rememberWorkbench = (used: boolean): void => void workbench.write(used ? '1' : null);
