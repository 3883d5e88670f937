// Generated from www/pictures/table.ts by scripts/test/picture-table.test.mjs. Do not edit.

export const PICTURE_WORDS = {
  "cluster": {"layers":["leases","values","regions","voters","links","disks"],"time":"moment"},
  "logs": {"layers":["indexes","values","disks"],"time":"moment"},
  "terms": {"layers":["indexes","disks"],"time":"moment"},
  "timeline": {"layers":["timers","leases","outages","leaders"],"time":"window"},
  "sequence": {"layers":[],"time":"clip","field":"follow"},
  "space-time": {"layers":[],"time":"window"},
  "compare": {"layers":[],"time":"none","field":"modes"},
  "costs": {"layers":[],"time":"moment","fillsStage":true},
  "reads": {"layers":[],"time":"moment"},
} as const;

/** For error messages. */
export const PICTURE_LIST = "cluster (leases, values, regions, voters, links, disks), logs (indexes, values, disks), terms (indexes, disks), timeline (timers, leases, outages, leaders), sequence, space-time or compare";
