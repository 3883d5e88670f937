// What each lesson and scenario is the place to learn about, like the index of a book. The search weighs these words as much as a title.
// Titles say what happens in a run. Learners ask for the concept, often by its name in the paper or in etcd.

/** By the name of a lesson or of a scenario. */
export const KEYWORDS: Readonly<Record<string, string>> = {
  '01-consensus':
    'introduction, replicated state machine, distributed system, log entry, agreement, Paxos, §2, single server',
  '02-elections':
    'election, term, currentTerm, RequestVote, vote, candidate, follower, leader, roles, states, heartbeat, heartbeat interval, election timeout, logical clock, Election Safety, §5.1, §5.2, voteGranted, term number, higher term, need a leader',
  '03-split-votes': 'random election timeout, same timeout, livelock, FLP',
  '04-commitment':
    'log replication, AppendEntries, commit, committed, commitIndex, leaderCommit, lastApplied, apply, safe write, §5.3, write path, life of a request, write is safe, slowest server',
  '05-repair':
    'nextIndex, matchIndex, prevLogIndex, prevLogTerm, consistency check, Log Matching, Leader Append-Only, log conflict, logs differ, backtracking, progress, probe, gap in the log, fast backup, conflictIndex, conflictTerm, refuse AppendEntries',
  '19-figure-7': 'log conflict',
  '06-figure-8': 'commit an entry of an earlier term, no-op, commit rule, §5.4.2',
  '07-partitions':
    'split brain, two leaders, network partition, CAP theorem, availability, both sides write, deposed leader',
  '08-clients':
    'linearizability, client session, find the leader, redirect, forward, write to a follower, client timeout, client retry, same command twice, §8',
  '09-quorums':
    'majority, quorum size, quorum intersection, Leader Completeness, election restriction, safety, proof, correctness, guarantee, flexible quorums, §5.4, lose a committed entry, lose a committed write',
  '10-durability': 'persistent state, volatile state, HardState, disk, fsync, page cache, memory, Figure 2',
  '11-reading': 'read, read-only query, linearizable read, read consistency, consistency levels',
  '12-leases': 'lease, leader lease, lease read, ReadOnlyLeaseBased, clock, synchronized clocks, time',
  '13-transfer':
    'transfer, maintenance, rolling upgrade, rolling restart, graceful shutdown, change the leader, take the leader down, planned downtime',
  '14-prevote': 'PreVote, disruptive server, rejoin, term inflation, term keeps growing, term grows forever',
  '16-snapshots':
    'log compaction, InstallSnapshot, lastIncludedIndex, lastIncludedTerm, log grows forever, log size, large log, big log, §7',
  '17-membership':
    'membership change, add a server, catch up a new server, remove a server, remove the leader, scale the cluster, grow, shrink, §6',
  '15-cost':
    'performance, latency, throughput, speed, fast, slow write, batching, pipelining, round trip, bottleneck, overhead, more servers, scalability, slow, optimization, benchmark, geo-distributed, multi-region, WAN, distance, data centres',
  '18-two-phase-commit': 'two-phase commit, difference, distributed transaction, atomic commit, coordinator',

  'two-may-crash': 'introduction',
  'first-value': 'normal operation, happy path, startup, bootstrap, first leader',
  'split-vote': 'two candidates, same time, simultaneous candidates, nobody wins',
  'late-vote': 'delayed vote',
  'short-timeout':
    'broadcast time, timing, tune the timeout, low timeout, small timeout, slow network, endless elections, election storm, no leader, keeps starting elections, repeated elections',
  'three-commands': 'total order, ordering, deterministic, State Machine Safety, key-value store',
  'follower-repaired':
    'follower crashes, follower restarts, follower catches up, follower is behind, missing entries, §5.5',
  'overwritten-entries': 'uncommitted entry, uncommitted write, log truncation',
  'dropped-append': 'lost message, lost AppendEntries, retry',
  'old-copies': 'reordered messages, out of order, delayed message, duplicate message, message is delayed',
  'figure-7-elections':
    'up-to-date log, lastLogIndex, lastLogTerm, election restriction, become leader, longest log, refuse a vote, §5.4.1, stale log, candidate with a stale log',
  'figure-8-moves': 'Figure 8, earlier term',
  'leader-local-read': 'split brain',
  'leader-crash':
    'failover, failure detection, detect a crash, new leader, downtime, deposed leader restarts, leader election after a crash, length of an election, long election',
  'nine-servers': 'fault tolerance, many servers crash, many failures, tolerate, size, 2f+1',
  'restart-remembers': 'votedFor, server restarts, remember the vote',
  'power-failure':
    'power failure, all servers crash, whole cluster restarts, data centre outage, restart all servers',
  'power-failure-unsynced':
    'data loss, lose data, without fsync, disable fsync, unsafe-no-fsync, lazy fsync, periodic fsync',
  'minority-partition': 'split brain, network partition, minority, leader is cut off, partition heals',
  'even-cluster':
    'odd number, even number, four servers, two servers, three servers, five servers, many servers, cluster size, half',
  'one-way-cut': 'asymmetric partition, one-way link, partial partition, flapping, leader keeps changing',
  'deaf-leader': 'liveness, grey failure, gray failure, leader cannot reach followers, leader cannot hear',
  'deaf-leader-steps-down': 'CheckQuorum, leader steps down',
  'lossy-network': 'packet loss, unreliable network, flaky network, bad network',
  'thin-link': 'bandwidth, slow follower, replication lag, flow control',
  'slow-disk': 'disk latency, slow fsync, fsync duration',
  'fsync-stall': 'parallel disk write, asynchronous storage',
  'slow-disk-leader': 'etcd leader changes, missed heartbeats, tail latency, p99, spike',
  'full-disk': 'disk space, quota',
  'torn-write': 'disk corruption, checksum, CRC, partial write, broken disk, disk fails, hardware fault',
  'lying-disk': 'Byzantine, malicious, write cache',
  'restored-backup': 'restore from a backup, amnesia, wiped disk, lost disk',
  'drifting-clock': 'clock drift',
  once: 'exactly once, idempotent, duplicate request, retry a request, serial number, sequence number, request ID, duplicate command',
  'unknown-but-done': 'request timed out, write timed out, unknown outcome, indeterminate, ambiguous',
  'acknowledged-by-leader': 'write concern, asynchronous replication, acks, MongoDB',
  'stale-read': 'stale read, follower read, read from a follower, serializable read, eventual consistency',
  'read-index': 'ReadIndex, ReadOnlySafe, quorum read, avoid stale reads',
  'clock-jump-lease': 'NTP, wall clock, monotonic clock, leap second',
  'paused-leader': 'GC pause, process pause',
  'frozen-leader': 'virtual machine, VM, live migration',
  'promote-under-load': 'learner, promote',
  'joint-consensus': 'joint consensus, replace a server, C_old, C_new, ConfChangeV2, Cold, Cnew',
  'lost-majority':
    'quorum loss, majority crashes, disaster recovery, force-new-cluster, most servers crash, three of five servers crash, too many crashes',
  'three-zones': 'availability zones, multi-AZ, AZ outage, data centre, datacenter',
  'two-data-centres': 'multi-region, datacenter, data center, two sites, stretched cluster, site outage',
  'tie-breaker': 'multi-region, datacenter, data center, third site, arbiter, 2+2+1',
  'one-continent': 'multi-region, data centre, leader placement, cross-region',
  'around-the-world': 'multi-region, data centre, geo-replication, WAN, global cluster, map, cities',
  'two-phase-commit-blocks': 'coordinator crashes, blocking',

  'broken/one-vote': 'votedFor, split brain',
  'broken/durable-vote': 'votedFor',
  'broken/synced-ack': 'acknowledged entries, acknowledge before fsync',
  'broken/log-check': 'prevLogIndex, prevLogTerm',
  'broken/timer-only-when-heard': 'reset the election timer',
  'broken/one-change-at-a-time': 'single-server change',
  'broken/own-term-read': 'no-op',
  'broken/leader-stickiness': 'leader stickiness, sticky leader',
};
