// Finds the entry about which the page offers to answer why it is not known to be committed. why-not.ts has the answer.

import type { LogCell, ServerFrame } from '../../generated/engine.ts';

/** The last command in the log of a server that the server does not know to be committed. */
export const uncommittedEntry = ({ log, commitIndex }: ServerFrame): LogCell | undefined =>
  log.findLast(({ kind, index }) => kind === 'command' && index > commitIndex);
