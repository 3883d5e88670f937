// The texts of all built-in scenarios, by path. The page loads this file when the reader chooses a scenario other than the default.

export const TEXTS: Readonly<Record<string, string>> = import.meta.glob(
  ['../../../scenarios/*.raft', '../../../scenarios/broken/*.raft'],
  { query: '?raw', import: 'default', eager: true },
);
