// The commands behind *Add as a voter* and *Remove*. The engine completes them when the cluster is ready.

import type { Command } from '../../generated/engine.ts';

export const join = (server: string): Command => ({ type: 'procedure', procedure: { kind: 'join', server } });

export const retire = (server: string): Command => ({
  type: 'procedure',
  procedure: { kind: 'retire', server },
});
