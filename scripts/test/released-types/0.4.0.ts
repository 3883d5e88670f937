// Uses what release 0.4.0 added to the package's types. Never change it: users have written such programs.

import type { RaftPlaygroundAttributes } from 'raft-playground';

export async function crash(): Promise<void> {
  return document.querySelector('raft-playground')?.command('crash S1');
}

declare const given: Record<'logs' | 'ask', string>;
export const attributes: Pick<RaftPlaygroundAttributes, keyof typeof given> = given;
