// Remembers across visits whether the stage or the workbench was used last. Where storage is forbidden, each visit is like the first.

import { Stored } from '../../shell/storage.ts';

const workbench = new Stored('raft-playground.workbench');

export const prefersWorkbench = (): boolean => workbench.read() !== null;
export const rememberWorkbench = (used: boolean): void => void workbench.write(used ? '1' : null);
