// Remembers across visits whether the stage or the workbench was used last, and within a tab the visitor's run. Where storage is
// forbidden, each visit is like the first.

import { Stored } from '../../shell/storage.ts';

const workbench = new Stored('raft-playground.workbench');

/** kept-run.ts has its format. */
export const keptRun = new Stored('raft-playground.run', 'tab');

export const prefersWorkbench = (): boolean => workbench.read() !== null;
export const rememberWorkbench = (used: boolean): void => void workbench.write(used ? '1' : null);
