// The English words that people type into the search of *More…*.

import type { PacketKind } from '../../../generated/engine.ts';

/** By the title of a control, and separated by commas. base/search/synonyms.ts already has the other words for each word. */
export const WORDS: Readonly<Record<string, string>> = {
  // Servers, disks and clocks
  'Crash a server':
    'kill the leader, kill a follower, leader goes away, take the leader down, take two servers down, leader disappears, lose a server, lose the leader, break a server, server stops working, murder, nuke, who takes over, switch off, halt, exit, panic, stop a server, shut down, take down a server, bring down, knock out, turn off a server, terminate, process dies, kill -9, SIGKILL, OOM, failover, crash a majority, lose quorum, crash several servers, crash all, server outage',
  'Restart a server':
    'bring back, bring a crashed server back, restart the leader, crashed server returns, bring it up again, turn on, reanimate, respawn, bounce, flapping, rolling upgrade, crash and restart, revive, resurrect, start again, back online, back up, rejoin, old leader returns, restart all, rolling restart, turn back on',
  'Cut the power':
    'power failure, pull the plug, pull the power cable, electricity, hard reset, lose unsynced data, lose unflushed writes, crash before fsync, data center outage',
  'Power a server on': 'power returns, power back, plug in, switch on, boot',
  'Pause a server':
    'long GC pause, pause the leader, leader hangs, leader goes silent, stop the heartbeats, for a few seconds, then wakes up, process hangs, server hangs, unresponsive, not responding, sleep, stop without crashing, zombie leader, hiccup',
  'Freeze a machine and its clock':
    'VM migration, virtual machine, hibernate, clock stops, laptop sleeps, hypervisor',
  'Resume a paused server': 'wake up, unpause, unfreeze, thaw, continue, SIGCONT',
  'Start an election':
    'force an election, trigger an election, call an election, hold an election, start a vote, time out now, time out early, time out first, time out together, tie, challenge the leader, candidate, new election, make a follower time out, become a candidate, run for leader, expire the timer, new term, increase the term, split vote, two candidates at the same time, disruptive server',
  'Transfer the leadership':
    'make a server the leader, choose the leader, hand leadership to another server, give the leadership to, who is in charge, take over, promote a follower to leader, become the leader, win, appoint, set the leader, new leader without a crash, change the leader, switch leader, move the leader, leader steps down, specific leader, graceful, maintenance, switchover, drain',
  'Make a disk slow':
    'slow disk, slow down a disk, disk is slow, slow storage, slow IO, bad SSD, degraded disk',
  'Stall a disk':
    'slow disk, disk hangs, disk stalls for seconds, disk blocks, disk freezes, disk stops responding, fsync stall, fsync hangs, IO stall, I/O hiccup, disk latency spike, blocked disk, EBS',
  'Wipe a disk':
    'lose the disk, disk failure, disk dies, lose its log, forget everything, comes back empty, blank, clear the storage, reset a server, lose durable state, erase the data, delete the log, data loss, lose all state, amnesia, forget its vote, empty disk, replace the disk, format, corrupt disk, corrupt log, data directory, destroy',
  'Back up a disk': 'take a backup, copy the disk, disk image, VM snapshot',
  'Restore a backup': 'restore from an old backup, roll back the disk, old disk image, stale disk',
  'Make a clock jump':
    'clock, clock jumps forward, clock is wrong, time jumps, time travel, shift the clock, clock goes backwards, set the clock back, ahead, wrong time, NTP step, leap second, change the system time, clock offset, clock skew',
  'Take a snapshot':
    'compact the log, log compaction, follower needs a snapshot, catch up by snapshot, send a snapshot, force a snapshot, InstallSnapshot, shrink the log, truncate the log',
  // The network
  'Split the network':
    'network partition, split brain, cut the cluster in half, groups cannot talk, wall, islands, 2 and 3, two leaders, split the cluster in two, two halves, two groups, divide, separate, network failure, network outage, break the network, majority and minority, choose sides',
  'Split off a server':
    'isolate a follower, isolate the leader, unplug a server from the network, block a server, server cannot reach anybody, offline but running, alone, miss some writes, catch up later, firewall, disconnect a server, cut off from the network, unplug the network cable, partition one server, partition servers from the rest, lose its connection, fall behind, lagging follower, out of date follower',
  'Heal the network':
    'reconnect, end the partition, connect again, plug back in, put the network back, unsplit, unblock, restore all links, clear the network faults, remove the partition, undo the split, repair the network, restore the connection, rejoin, merge, reunite, back together, network back to normal',
  'Leader split off':
    'isolate the leader, partition the leader, leader alone, cut the leader off from the others, deposed leader',
  'Leader in minority':
    'minority partition, leader on the minority side, put the leader on the smaller side, trap the leader, strand, leader with one follower, write on the minority side, split brain, two leaders, majority and minority, leader loses quorum, 2 and 3',
  'Leader cannot receive':
    'asymmetric partition, one-way partition, deaf leader, leader can send but not receive, leader hears nothing, inbound, incoming, firewall',
  'Leader cannot send':
    'asymmetric partition, one-way partition, mute leader, leader can receive but not send, outbound, outgoing, block the heartbeats',
  Bridge: 'partial partition, partial connectivity, non-transitive, overlapping, Cloudflare outage, Jepsen',
  Ring: 'ring topology, partial partition, chain, neighbours, majorities ring, Jepsen',
  'Cut or mend a link':
    'cut the link between two servers, cannot see each other, cannot reach each other, cannot hear, stop reaching one follower, block messages from one server to another, disconnect two servers, disconnect the client, wire, line, break the connection, block traffic, one-way, one direction, asymmetric, two servers cannot talk to each other, can send but not receive, sever, cable, firewall, iptables, restore a link, repair a link, link failure',
  'Drop the next message':
    'lose one message, single message, throw away a message, kill a message, destroy a packet, delete a message, vote gets lost, skip a heartbeat, specific message, reply lost, lose an acknowledgement, drop a heartbeat, miss a heartbeat, drop a vote, lose AppendEntries, RequestVote, never arrives, intercept',
  'Lose the reply to a client':
    'reply lost, client never gets the answer, client does not hear back, client times out, committed but the client does not know, confirmation, response to the client is dropped, client retries, write applied twice, duplicate request, exactly once, idempotent, unknown outcome, lost acknowledgement',
  'Delay the next message':
    'hold back a message, delay one message, wrong order, overtake, pause a message, postpone, shows up much later, late message, arrives late, reorder messages, out of order, old message, stale message, delay a vote, delay a heartbeat, delay a reply, stuck in the network',
  'Deliver a held message': 'release a delayed message, let it through, arrive now',
  'Duplicate the next message': 'send a message twice, arrives twice, replay a message, repeat, copy',
  'Move servers far away':
    'another data center, datacenter, other side of the world, across the ocean, Europe, Asia, US, country, far from the others, multi-region, cross-region, geo-distributed, WAN, continent, availability zone, distance, remote site, slow follower, slow server, make one server slow, straggler, latency to one server',
  // Members
  'Add a server':
    'new server joins, grow the cluster, from 3 to 5 servers, without downtime, live, on the fly, spin up, bring in, new member, resize, scale up, scale out, expand, sixth server, one more server, another server, extra server, membership change, while it runs',
  'Remove a server':
    'shrink the cluster, scale down, take a server out of the cluster, from 5 to 3 servers, get rid of, drop a member, kick, resize, leave the cluster, remove the leader, permanently, membership change',
  'Add a learner': 'read replica, read-only server, witness, catch up first, without a vote',
  'Add a voter': 'promote a learner, voting member, give a vote',
  'Change several voters at once':
    'joint consensus, replace a server, swap out a broken machine, swap servers, membership change, new configuration, migrate',
  'Force a new cluster':
    'disaster recovery, quorum lost for good, force-new-cluster, peers.json, unsafe recovery, survivors',
  'Start a spare server': 'standby machine, empty server',
  // Clients
  'Write a value':
    'client request, send a command, write something, set x to 5, commit a value, replicate an entry, client talks to the wrong server, send a request to a follower, redirect, submit, set a key, store a value, my own key and value, append an entry, new log entry, write to a follower, write to the deposed leader, insert data',
  'Read a value': 'client reads a key, query, fetch, look up, linearizable read, ReadIndex, lease read',
  'Read from a follower':
    'stale read, follower read, local read, read from a specific server, read from the deposed leader, eventual consistency',
  'Delete a key': 'delete a value',
  'Write without waiting for a majority':
    'asynchronous replication, acks=1, w:1, write concern, lose an acknowledged write',
  'Start or stop a load':
    'many writes, lots of requests, keep the cluster busy, a bunch of writes, hundreds of entries, generate traffic, long log, overload, continuous writes, keep writing, constant stream, traffic, workload, heavy load, stress test, benchmark, throughput, requests per second, flood, burst, spam, hammer, automatic writes, fill the log',
  'Add a client':
    'second client, another client, two clients, more clients, concurrent clients, multiple clients',
  'Show a caption': 'add a note, annotate, comment, label, text, subtitle, narration',
  'End the run': 'finish the scenario, stop here',
  // The page
  'Cluster size':
    'number of servers, how many servers, run with seven servers, big cluster, large cluster, small cluster, tiny, two servers, six servers, 50 servers, cluster of three, change the size, resize, 3 servers, 4 servers, 5 servers, 7 servers, 9 servers, 100 servers, 101 servers, hundred, more servers, fewer servers, bigger cluster, larger, huge, smaller cluster, even number, single server',
  'Replay with other rules':
    'PreVote, CheckQuorum, leases, leader lease, lease reads, turn on, enable, with and without, extensions, optimizations',
  'Turn off a rule of Raft':
    'rules, break Raft, disable a safety rule, inject a bug, buggy implementation, violate safety, cause a violation, remove a check, lose a committed write',
  'Move by move':
    'manual mode, by hand, stop the timers, freeze time, no automatic elections, turn-based, step by step, control everything myself',
  Timeouts: 'timing, tune the timeouts, sliders',
  'Compare reads':
    'stale read, read modes, ReadIndex or lease, linearizable reads, read consistency, difference between reads',
  'Ask the logs':
    'who can become leader, type my own logs, edit the logs, custom logs, initial logs, is this entry committed, exam question, homework, quiz, Figure 7',
  'Start over':
    'reset, reset everything, clear, from scratch, fresh cluster, restart the simulation, begin again, clean slate',
  'Undo and redo': 'undo my last action, take back, mistake, oops, cancel',
  Variations: 'branches, alternative, compare two runs, side by side, fork, what if',
  Scenarios:
    'examples, gallery, Figure 8, figures of the paper, open a file, import, load a scenario, demo, real incidents, recent runs',
  'Edit this run': 'editor, make a figure, write my own scenario, author',
  'Playback speed':
    'slow down the animation, slow motion, stop everything, freeze the picture, cannot follow, play, quickly, slowly, too fast, speed up the simulation, faster, slower, fast forward, real time, pause the simulation, stop the animation, pause everything',
  'Step through time':
    'step by step, single step, go back, one step back, earlier, jump to a moment, what just happened, one message at a time, next event, previous event, rewind, go back in time, step backwards, replay, watch again, beginning, skip',
  'Pause at violations': 'breakpoint, stop when something goes wrong',
  Timers:
    'see the election timers, countdown, who times out next, time left, lanes, who was leader when, terms over time',
  'Space-time':
    'space-time diagram, see the messages over time, sequence diagram, Lamport diagram, message flow, timeline, chart, arrows, who sent what to whom, see all messages, watch the RPCs, message history, zoom',
  Events:
    'event log, see every event, list of messages, history, trace, debug output, console, what happened, who voted for whom, why was the vote refused, inspect, timestamps',
  'Log details':
    'see the log of each server, view the logs, compare the logs, whole log, log entries, commitIndex, nextIndex, matchIndex, lastApplied, which entries are committed',
  'Read statistics':
    'read latency, how long reads take, count the stale reads, percentiles, metrics, performance, stats',
  Checks:
    'check linearizability, invariants, violation, verify, correct, is anything broken, did something go wrong, was data lost, still consistent, election safety, log matching, leader completeness',
  Script:
    'edit the scenario text, source, code, type commands, scenario language, paste a scenario, schedule a fault at an exact time, automate, begin with given logs',
  'Share or embed':
    'share, copy a link, get a link, send this to someone, post, come back to it later, keep, URL, permalink, send to a colleague, send to my students, friend, save this run, bookmark, embed in a blog, iframe, website',
  'Save pictures and data':
    'export, download, screenshot, image, PNG, SVG, GIF, video, record, print, picture for slides, Mermaid, JSON trace',
  Present:
    'full screen, fullscreen, presentation mode, projector, lecture, classroom, bigger text, larger font, hide the controls, clicker',
  Analysis:
    'why is there no leader, why is it stuck, why is my write not committed, is the cluster available, how many failures can it tolerate, health, status',
  'Show one view alone': 'single view, only the logs, maximize, enlarge',
  'Keys and colours':
    'help, keyboard shortcuts, what the dots mean, circles, ring, arrows, hotkeys, legend, what the colors mean, symbols, icons',
  Lessons: 'tutorial, course, learn, teach me, exercises, guided tour',
  // Settings
  'Election timeout':
    'shorter election timeout, longer timeout, timeout range, wait longer before an election, too short, too low, aggressive, endless elections, constant elections, head start, time out together, change the timeouts, random timeout, same timeout for all, no randomness, split vote, faster failover, detect failures sooner, election timer, livelock, tune, priority',
  'Heartbeat interval':
    'heartbeat frequency, heartbeat rate, how often the leader sends heartbeats, stop the heartbeats, heartbeat period, heartbeats more often, less often, slower heartbeats, faster heartbeats',
  'Entries per message': 'batch size, batching, one entry at a time, MaxSizePerMsg, MaxAppendEntries',
  'Messages in flight': 'pipelining, pipeline, window, flow control, MaxInflightMsgs',
  'Log repair': 'nextIndex backtracking, fast backup, backoff, catch up faster, conflicting logs',
  PreVote:
    'turn on PreVote, enable, disable, disruptive server, rejoining server disrupts the leader, term inflation',
  'Apply an entry': 'slow state machine, apply delay, slow application, lastApplied lags',
  'Snapshot every':
    'automatic snapshots, snapshot interval, snapshot threshold, snapshot frequency, log compaction, log grows too long, snapshot-count',
  'Entries kept': 'trailing logs, log retention, catch-up entries',
  'Snapshot restore': 'slow snapshot, large snapshot, InstallSnapshot takes long',
  CheckQuorum: 'turn on CheckQuorum, enable, disable, isolated leader steps down, leader gives up',
  'Quorum timeout': 'leader lease timeout',
  'Leader stickiness': 'sticky leader, ignore vote requests, disruptive server, removed server disrupts',
  'Sticky until': 'stickiness duration',
  'Follower’s timer': 'polling, failure detector',
  'Order after a pause': 'race after resume',
  'Learner catch-up': 'promotion threshold',
  'Membership takes effect': 'apply a configuration change',
  'New leader’s no-op': 'no-op entry, turn off the no-op, disable, first entry of a term',
  'Maximum clock drift': 'clock error bound, lease safety margin, clock uncertainty',
  'Default read mode':
    'consistency level, linearizable reads, ReadIndex, lease reads, stale reads, serializable',
  'Cost of a message': 'slow CPU, overloaded server, busy leader, processing time, bottleneck, slow server',
  'Vote timeout': 'coordinator timeout, abort, prepare',
  'Retry after': 'resend interval',
  'Cooperative termination': 'blocking, in doubt, ask the other participants',
  'Client timeout': 'client gives up, request timeout, deadline, impatient client',
  'Client retry': 'retry interval, no retries, at most once, client retries',
  'Operations at once': 'concurrent requests, parallel requests, outstanding requests',
  'Server that a client asks first': 'load balancer, random server, round robin',
  Forwarding: 'proxy, redirect to the leader, follower forwards writes',
  'Read forwarding': 'proxy reads',
  'Network latency':
    'slow network, slow link, slow down the messages, slow down the network, ms, milliseconds, slow connection, network delay, delay all messages, slow messages, add lag, laggy, high latency, round trip time, RTT, ping time, jitter, reorder messages, tail latency, faster network, messages take longer, slow follower',
  'Message loss':
    'packet loss, lossy network, randomly drop, randomly throw away messages, messages go missing, bad wifi, spotty, noisy, intermittent, probability, chance, chaos, flaky network, unreliable network, bad network, unstable connection, drop messages at random, drop rate, percent of packets, lose some messages, half of the messages, flaky link',
  'Message duplication': 'duplicate packets, duplicate rate, at least once delivery',
  Bandwidth:
    'throttle, limit the network, congestion, saturated link, narrow, thin pipe, Mbit, network throughput',
  'Disk write time': 'slow disk, disk latency, disk speed, slow IO',
  'Fsync time':
    'slow disk, slow fsync, bad SSD, spinning disk, fsync takes seconds, slow to persist, disk latency, disk speed, fast disk, slow IO, disk takes long, degraded disk, slow follower, gray failure',
  'Full or lying disk':
    'disk full, disk fills up, malicious server, server lies, cheat, runs out of disk space, disk lies about fsync, fake fsync, write cache, faulty disk, bad disk, disk error, Byzantine',
  'Torn writes': 'partial write, half-written entry, corrupt log, corruption',
  'While the disk writes': 'blocking IO, asynchronous disk writes, parallel append, disk blocks heartbeats',
  'Sync every':
    'turn off fsync, disable fsync, no fsync, skip fsync, without fsync, lazy sync, periodic sync, group commit',
  'Clock drift':
    'clock, clock skew, fast clock, clocks disagree, clock runs slow, wrong rate, slow clock, clock runs faster, clock speed, clocks out of sync, unsynchronized clocks, bad clock, break a lease',
  // The start of a run
  Title: 'rename the scenario, name the run',
  Protocol: 'two-phase commit, switch to Raft, another algorithm, Paxos, coordinator, transaction',
  Servers: 'the same scenario with more servers, number of servers',
  Voters: 'number of voters, spare servers',
  Clients: 'number of clients',
  Seed: 'random seed, another run, try again with other randomness, someone else wins, luck, different outcome, reroll, shuffle, dice, reproduce, reproducible, deterministic, same run again, randomness, RNG',
  'Settings of a real system':
    'preset, like etcd, etcd defaults, Consul, hashicorp, TiKV, CockroachDB, LogCabin, Kubernetes, production values, realistic timeouts, real world, implementation',
  // The rules that people know by another name
  'Vote only for an up-to-date log':
    'election restriction, stale server wins, outdated log becomes leader, lose a committed write, lose committed data',
  'One vote per term': 'vote twice, double voting, two leaders in one term',
  'A leader needs a majority of votes': 'win without a majority, smaller quorum, quorum size',
  'Write votes to disk': 'forget the vote after a restart, persist votedFor',
  'Sync before acknowledging': 'acknowledge before fsync',
  'Check the previous entry': 'consistency check, log matching, prevLogIndex, prevLogTerm',
  'Commit only current-term entries': 'Figure 8, commit entries of an earlier term, commit rule',
  'A commit needs a majority': 'commit without a majority, smaller quorum, quorum size',
  'Apply a repeated command once': 'deduplication, exactly once, client sessions, idempotent',
  // Moves
  'Write to some servers only':
    'partial replication, replicate to one follower, make the logs differ, truncate the log of a follower, extra entries, uncommitted entry, write reaches only a minority, leader crashes before it replicates, diverging logs, conflicting logs, overwrite an entry, Figure 8',
  'Stop a write halfway':
    'crash in the middle of a write, leader crashes before the commit, after the commit, before it answers the client, mid-write, unfinished write, during replication',
  'Write, and lose the reply':
    'reply lost, client never gets the answer, committed but the client does not know, write applied twice, exactly once, unknown outcome',
  'Write as another client': 'second client, overwrite the value, concurrent write',
  'Time out together':
    'two servers time out at the same time, simultaneous timeouts, two candidates, split vote, tie',
  'Choose who runs for leader':
    'elect a specific server, choose the candidate, control the votes, who votes for whom, split vote, make a server win',
  'Replicate the log': 'send AppendEntries, follower catches up, bring up to date',
  'Delay all messages on a link': 'hold all messages, release the messages, delay a link',
  'Let messages arrive': 'let it run, continue, wait, let time pass, settle',
  'Retry an operation': 'client retries, same request twice, duplicate request',
  'Replace a voter': 'swap a server, stop in the joint phase',
  'Read as a second client': 'another client reads',
};

/** What people say around a wish. The website's search keeps these words, because texts can be about them. */
export const FILLER =
  /\b(simulate[ds]?|simulating|pretend|wanna|want(s|ed)? to|(i'?d|would) like|try(ing)? to|is there (a|any) way to|able to|(for|to) (my|the) (students|class|audience)|for a (while|bit|moment)|right now|somehow|suddenly|button|option|control|setting|temporarily)\b/gi;

/** What a phrase says about the control that is meant. Which server, and for how long, is a matter for the result. */
export const REWORDINGS: readonly (readonly [phrase: RegExp, words: string])[] = [
  [/\b(s|server |node )\d+\b/gi, 'server'],
  [/\b(c|client )\d\b/gi, 'client'],
  [/\b(\d[\d.]* ?|(a|a few|one|two|three|five|ten) )(u?s|ms|secs?|(milli)?seconds?|minutes?)\b/gi, ' '],
  [/\d[\d.]* ?%/g, 'percent'],
  [/\b(can['’]?t|cannot|can no longer|unable to) (see|reach|talk|communicate)\b/gi, 'link $2'],
  // Here “put” is not the operation.
  [/\bput (?=the|all|one|two|some|server)/gi, ' '],
];

/** The kinds of Raft's messages that a query can name. The first that it has counts. */
export const KIND_WORDS: readonly (readonly [RegExp, PacketKind])[] = [
  [/\b(repl(y|ies)|response|ack\w*)\b/i, 'AppendEntriesReply'],
  [/heartbeat/i, 'Heartbeat'],
  [/append|entr(y|ies)/i, 'AppendEntries'],
];
