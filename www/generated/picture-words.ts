// Generated from www/features/figures/pictures/table.ts by scripts/test/picture-table.test.mjs. Do not edit.

export const PICTURE_WORDS = {
  "cluster": {"layers":["leases","values","regions","map","voters","quorums","links","disks","arrows"],"time":"moment","isClickable":true},
  "logs": {"layers":["indexes","values","state","disks","shelves","repair"],"time":"moment"},
  "terms": {"layers":["indexes","disks","repair"],"time":"moment"},
  "roles": {"layers":[],"time":"moment","hasFinePrint":true,"isClickable":true},
  "timeline": {"layers":["timers","leases","outages","leaders","members"],"time":"window","hasFinePrint":true},
  "flow": {"layers":[],"time":"clip"},
  "moves": {"layers":["messages"],"time":"clip"},
  "sequence": {"layers":["heartbeats","disks","numbers"],"time":"clip","field":"follow"},
  "space-time": {"layers":[],"time":"window"},
  "analysis": {"layers":[],"time":"moment","hasFinePrint":true},
  "compare": {"layers":[],"time":"none","field":"modes"},
  "placement": {"layers":[],"time":"none"},
  "costs": {"layers":[],"time":"moment","fillsStage":true},
  "reads": {"layers":[],"time":"moment"},
} as const;

/** For error messages. */
export const PICTURE_LIST = "cluster, logs, terms, roles, timeline, flow, moves, sequence or another";
