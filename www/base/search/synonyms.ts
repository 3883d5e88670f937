// The words that the search takes as the same, and those that it ignores. The form of a word does not matter: “crash” includes “crashed”.

/** For each of the playground's words: the paper's, etcd's and everyday words for the same. Words that are only related belong in keywords.ts. */
export const SYNONYMS: Readonly<Record<string, string>> = {
  // Servers and their roles.
  server: 'node, machine, peer, replica, instance, host, computer',
  leader: 'master, primary, boss, leadership',
  follower: 'slave, secondary, standby',
  learner: 'non-voter, non-voting, non-voting member, nonvoter, observer',
  tiebreaker: 'tie breaker, arbiter',
  client: 'user, application, app',
  majority:
    'quorum, more than half, two of three, two out of three, 2 of 3, 2 out of 3, three of five, 3 of 5, 3 out of 5',
  deposed: 'zombie, ousted, dethroned',
  'deposed leader': 'old leader, stale leader, former leader, previous leader, ex-leader',
  'step down': 'resign, abdicate, demote, stand down, stepdown',

  // Elections.
  term: 'epoch, ballot, generation',
  'earlier term': 'previous term, old term, older term, prior term, past term, stale term, lower term',
  'own term': 'current term',
  'higher term': 'newer term, larger term, bigger term, greater term',
  elect: 'choose, chosen, pick, select, campaign, re-elect, reelect',
  vote: 'voted',
  votedfor: 'voted for',
  nobody: 'no one',
  'split vote': 'tie, tied, stalemate',
  'request vote': 'MsgVote, vote request',
  prevote: 'pre-vote, MsgPreVote, pre-candidate, pre-election',
  timeout: 'time out, timer, tick',
  heartbeat: 'heart beat, keepalive, keep-alive, ping, MsgHeartbeat, MsgBeat',
  random: 'randomized, randomised, jitter',
  'up-to-date': 'uptodate, up to dateness',
  leaderless:
    'no leader, without a leader, no cluster leader, no new leader, leader not found, leader not available',
  transfer: 'hand over, handover, hand off, handoff, move-leader, TimeoutNow, MsgTimeoutNow',

  // Logs.
  'append entries': 'MsgApp',
  statemachine: 'state machine, FSM',
  'apply duplicate': 'reapply, re-apply, apply again',
  concurrent: 'simultaneous, at the same time, meanwhile',
  noop: 'no-op, nop, empty entry, blank entry, dummy entry, no operation',
  uncommitted: 'not committed, never committed',
  conflict: 'diverge, divergent, inconsistent, mismatch, out of sync',
  overwrite: 'overwritten, overwrote, truncate, roll back, rollback, discard, erase, revert, undo, undone',
  repair: 'fix, reconcile, resync',
  'catch up': 'caught up, catchup',
  behind: 'lag, straggler',
  gap: 'hole',
  snapshot: 'compaction, checkpoint, MsgSnap, trim, prune',
  grow: 'grew, grown, go up, goes up, increase, increment, raise, bump',
  write: 'written, wrote, put, update, propose, proposal',
  read: 'retrieve',
  send: 'sent',
  acknowledge: 'ack, acknowledgement, acknowledgment',
  answer: 'reply, response, respond',
  refuse: 'reject, deny, decline',
  duplicate: 'twice, dedup, deduplicate, double',
  retry: 'resend, retransmit, send again, sent again',

  // Faults.
  crash:
    'die, died, dying, dead, death, kill, fail, failure, go down, goes down, went down, is down, are down, offline, gone',
  restart: 'reboot, come back, came back, recover, recovery',
  'power failure':
    'power loss, power outage, power cut, lose power, loss of power, blackout, power off, power fails, power goes out, unplug',
  lose: 'lost, loss, drop, vanish, disappear',
  partition: 'netsplit, network split, split network, cut off, isolate, disconnect, unreachable, split off',
  side: 'halves',
  splitbrain: 'split brain, brain split',
  'two leaders':
    '2 leaders, multiple leaders, several leaders, more than one leader, dual leaders, both leaders',
  message: 'packet, RPC, msg',
  disk: 'storage, stable storage, drive, SSD, HDD, WAL, write-ahead log, hard drive, hard disk',
  durable: 'persist, persistent, non-volatile, save',
  sync: 'fsync, fdatasync, flush',
  corrupt: 'torn, damaged, bit rot',
  full: 'out of space, no space, ENOSPC',
  hang: 'hung, stuck, stall',
  pause: 'suspend, GC, garbage collection, stop-the-world, SIGSTOP, freeze, froze, frozen',
  cause: 'trigger, provoke',
  drift: 'skew',
  lie: 'lying',
  tolerate: 'tolerant, survive, withstand',

  // Clients and members.
  stale: 'outdated, out of date',
  'stale read': 'old value, old data, stale data, stale value, dirty read, outdated data, outdated value',
  linearizable: 'linearizability, linearisable, linearisability, strong consistency, strongly consistent',
  membership: 'reconfiguration, reconfigure, configuration, config, ConfChange, member, resize',
  add: 'join',
  remove: 'take out, kick out, evict, delete, decommission, retire',
  'two-phase commit': '2PC, 2-phase commit',
  late: 'delay, slow to arrive',
  safe: 'unsafe, safety, dangerous',
  receive: 'arrive',
  fast: 'faster, quick, quicker',
  slow: 'slower, slowest, sluggish',
  introduction: 'intro, basics, beginner, overview, tutorial, getting started, get started, new to Raft',
  figure: 'fig',
  two: '2',
  three: '3',
  four: '4',
  five: '5',
  seven: '7',
  eight: '8',
  nine: '9',
};

/** Words that say nothing about the subject of a query. Every text here is about a Raft cluster. */
export const STOP_WORDS = `a about actually after again also am an and any anybody anyone anything are as at be because been before being but by
  ca can cannot cluster could did do does doing done during each else ever example explain explained for from get gets getting give go goes going got had
  happen happened happening happens has have he her here his how i if in into is it its just let like make makes may me mean meaning means might
  must my necessary need needed needs no not of on onto or our ok okay over please possible purpose raft really s see shall she should show so simply some somebody someone something still such
  tell than that the their them then there these they this those through to too understand up us use used uses using versus very vs want was we
  were what whats when where whether which while who whose why will with wo work works would you your`;

export const CHINESE_STOP_WORDS =
  /为什么|什么|怎么[办样]?|怎样|为何|解决|算法|协议|原理|工作|介绍|简介|入门|一下|请问|要不要|能不能|会不会|是不是|这种|这个|哪个|哪些|情况|时候|进行|作为|之后|已经|如果|如何|是否|需要|可以|问题|[的了吗呢是]/g;
