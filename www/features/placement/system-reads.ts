// The read modes that well-known systems offer their clients. Libraries and the other presets have no entry, so nothing is marked for them.

import type { Way } from '../../run/explain/ways-to-read.ts';

export const SYSTEM_READS: Readonly<Record<string, readonly Way[]>> = {
  etcd: ['stale', 'read-index'], // serializable and linearizable
  K3s: ['stale', 'read-index'], // embeds etcd
  'Consul server': ['stale', 'leader-local', 'read-index'], // stale, default and consistent
  'ClickHouse Keeper': ['stale', 'log'], // without and with quorum_reads
  TiKV: ['stale', 'lease', 'read-index'], // Stale Read, local read and ReadIndex
};
