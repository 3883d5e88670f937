// Says why a server is down. Faults of running servers are in server-health.ts.

import type { ServerFrame } from '../../generated/engine.ts';

/** Why a server is down. */
export function downReason({ unpowered, removed }: ServerFrame): string {
  if (unpowered) return 'no power';
  return removed ? 'removed' : 'crashed';
}
