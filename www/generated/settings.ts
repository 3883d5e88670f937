// Generated from the parser's tables by `npm run generate`. Do not edit.

import type { TimeRange } from './engine.ts';

/** The type of each setting. Numbers are µs, ppm, bytes per second or counts. The scope of `rule` is the name of a rule. */
export interface SettingValues {
  "election-timeout": TimeRange;
  "heartbeat": number;
  "max-entries": number;
  "inflight": number;
  "repair": "step-back" | "conflict-hint";
  "pre-vote": "on" | "off";
  "apply": TimeRange;
  "snapshot-every": number | "never";
  "snapshot-keep": number;
  "restore": number;
  "check-quorum": "on" | "off";
  "quorum-timeout": number | "auto";
  "stickiness": "on" | "off";
  "sticky-until": "min-timeout" | "own-timeout";
  "follower-timer": "reset" | "polling";
  "resume-order": "timers-first" | "random";
  "promote-at": number;
  "membership": "when-appended" | "when-applied";
  "no-op": "on" | "off";
  "drift-bound": number;
  "reads": "log" | "stale" | "leader-local" | "read-index" | "lease";
  "message-cost": number;
  "vote-timeout": number;
  "ask-again": number;
  "cooperative-termination": "on" | "off";
  "client-timeout": number;
  "client-retry": number | "never";
  "client-window": number;
  "contact": "leader" | "random" | "nearest";
  "forwarding": "on" | "off";
  "read-forwarding": "on" | "off";
  "latency": TimeRange;
  "loss": number;
  "duplicate": number;
  "bandwidth": number | "unlimited";
  "write": TimeRange;
  "fsync": TimeRange;
  "disk": "honest" | "lies" | "full";
  "torn-writes": "on" | "off";
  "storage": "parallel" | "write-first" | "blocking";
  "sync-every": number;
  "drift": number;
  "rule": "on" | "off";
}

/** The default of each setting. */
export const DEFAULTS: Readonly<SettingValues> = {
  "election-timeout": { minUs: 150000, maxUs: 300000 },
  "heartbeat": 50000,
  "max-entries": 64,
  "inflight": 1,
  "repair": "step-back",
  "pre-vote": "off",
  "apply": { minUs: 0, maxUs: 0 },
  "snapshot-every": "never",
  "snapshot-keep": 0,
  "restore": 0,
  "check-quorum": "off",
  "quorum-timeout": "auto",
  "stickiness": "off",
  "sticky-until": "min-timeout",
  "follower-timer": "reset",
  "resume-order": "timers-first",
  "promote-at": 1000000,
  "membership": "when-appended",
  "no-op": "on",
  "drift-bound": 0,
  "reads": "log",
  "message-cost": 0,
  "vote-timeout": 300000,
  "ask-again": 100000,
  "cooperative-termination": "on",
  "client-timeout": 2000000,
  "client-retry": 400000,
  "client-window": 1,
  "contact": "leader",
  "forwarding": "off",
  "read-forwarding": "off",
  "latency": { minUs: 10000, maxUs: 15000 },
  "loss": 0,
  "duplicate": 0,
  "bandwidth": "unlimited",
  "write": { minUs: 100, maxUs: 200 },
  "fsync": { minUs: 1000, maxUs: 3000 },
  "disk": "honest",
  "torn-writes": "off",
  "storage": "parallel",
  "sync-every": 0,
  "drift": 0,
  "rule": "on",
};
