// Uses what release 0.7.0 added to the package's types. Never change it: users have written such programs.

import type { RaftPlaygroundAttributes } from 'raft-playground';

const element = document.createElement('raft-playground');
export const hasMoved: boolean[] = [await element.next(), await element.previous()];

declare const given: Record<'changes' | 'seen', string> & { controls: 'steps' };
export const attributes: Pick<RaftPlaygroundAttributes, keyof typeof given> = given;
