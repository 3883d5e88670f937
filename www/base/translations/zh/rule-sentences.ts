// What each rule of `generated/rules.ts` demands (model-translated).

export const RULE_SENTENCE_LABELS = {
  'A server votes only for a candidate whose log is at least as up to date as its own.':
    '节点只投票给日志至少和自己一样新的 Candidate。',
  'The log whose last entry has the later term is more up to date, even if it is the shorter log.':
    '哪份日志最后一个条目的任期更高，哪份就算较新，即使它更短。',
  'A server votes for at most one candidate in a term.': '节点在一个任期内最多投给一个 Candidate。',
  'A candidate needs votes from a majority to become leader.':
    'Candidate 要获得多数派的选票才能成为 Leader。',
  "A candidate counts each server's vote once, even if the vote arrives twice.":
    'Candidate 对每个节点的选票只计一次，即使它到达了两次。',
  'A candidate counts only votes given in its current term.': 'Candidate 只统计当前任期内投出的选票。',
  'A server restarts its election timer only when it hears from the current leader or grants a vote.':
    '节点只在收到现任 Leader 的消息或投出选票时才重置选举计时器。',
  'A server that grants a vote restarts its election timer.': '节点投出选票时会重置选举计时器。',
  'A server raises its term and starts an election only after a majority has confirmed that it could win.':
    '节点要等多数派确认它能当选，才增加任期并发起选举。',
  'A server refuses a pre-vote request of an earlier term and replies with its own term, so that the sender can catch up.':
    '节点拒绝任期更低的预投票请求，并在回复中带上自己的任期，让发送方能够追上。',
  'A server that hears from a leader refuses every pre-vote request.':
    '能收到 Leader 消息的节点拒绝所有预投票请求。',
  "A server that hears from a leader refuses every vote request and does not adopt the candidate's term.":
    '能收到 Leader 消息的节点拒绝所有投票请求，也不采用 Candidate 的任期。',
  'A leader steps down if no majority has answered it for an election timeout.':
    '如果一个选举超时内得不到多数派的回复，Leader 就退位。',
  'A server writes its current term and its vote to disk.': '节点把当前任期和投票写入磁盘。',
  'A server sends its vote only after the vote is durable.': '节点要等投票落盘之后才发出选票。',
  'A follower acknowledges entries only after they are durable.': 'Follower 要等条目落盘之后才确认。',
  'A leader counts its own copy of an entry only after that copy is durable.':
    'Leader 自己的副本要落盘之后才计入多数派。',
  'When a write completes, entries that have replaced the written ones do not count as durable.':
    '一次写盘完成时，其间覆盖了所写条目的新条目不算已落盘。',
  "A follower refuses entries if its own entry just before them has a different term from the leader's.":
    '如果新条目之前的那个条目与 Leader 的任期不同，Follower 就拒绝这些条目。',
  "A follower removes only entries that conflict with the leader's.": 'Follower 只删除与 Leader 冲突的条目。',
  "A follower acknowledges its log only as far as the leader's message showed that the two logs match.":
    'Follower 只确认到 Leader 的消息能证明双方日志一致的位置。',
  'A server refuses entries from a leader of an earlier term.': '节点拒绝更早任期的 Leader 发来的条目。',
  'A leader ignores acknowledgements of an earlier term.': 'Leader 忽略更早任期的确认。',
  'Each heartbeat checks whether the follower has received every entry sent before the previous heartbeat.':
    '每次心跳都会检查 Follower 是否收到了上次心跳之前发出的所有条目。',
  'A server that already has the last entry of a snapshot keeps the entries after it and any newer state.':
    '已有快照中最后一个条目的节点，会保留其后的条目和更新的状态。',
  "A snapshot replaces the whole log of a server that does not have the snapshot's last entry.":
    '如果节点没有快照中的最后一个条目，快照就取代它的整份日志。',
  'A server uses the latest configuration in its log, whether or not it is committed.':
    '节点使用日志中最新的配置，无论它是否已提交。',
  'A leader starts a membership change only after it has committed an entry of its own term.':
    'Leader 要先提交自己任期内的条目，才能开始成员变更。',
  'During joint consensus, a decision needs a majority of the old voters and a majority of the new voters.':
    '联合共识期间，任何决定都需要新旧两组投票者各自的多数派。',
  'If the entry of a configuration is removed from the log, the server returns to the configuration before it.':
    '如果配置条目从日志中删除，节点就退回到之前的配置。',
  'A server that restarts uses the latest configuration in its log or snapshot.':
    '节点重启后使用日志或快照中最新的配置。',
  'A leader that is not a voter does not count itself towards a majority.':
    '不是投票者的 Leader 不把自己计入多数派。',
  'When the joint configuration is committed, the leader appends the new configuration to complete the change.':
    '联合配置提交后，Leader 追加新配置以完成变更。',
  'A server grants votes even if its own configuration does not list it as a voter yet.':
    '即使自己的配置还没有把自己列为投票者，节点也会投票。',
  'A learner becomes a voter only when it has all committed entries.':
    'Learner 拥有全部已提交的条目之后才能成为投票者。',
  'A server accepts requests from leaders and candidates that are not in its configuration.':
    '即使 Leader 或 Candidate 不在自己的配置中，节点也接受它们的请求。',
  'A leader counts copies only for entries of its own term; committing one also commits all entries before it.':
    'Leader 只为自己任期内的条目统计副本数；提交这样的条目时，之前的条目也一并提交。',
  'An entry is committed only when a majority has stored it.': '条目只有在多数派保存之后才能提交。',
  "A follower commits no further than the last entry that the leader's message covers.":
    'Follower 最多提交到 Leader 的消息所覆盖的最后一个条目。',
  "A follower advances its commit index only if its log passed the leader's consistency check.":
    'Follower 的日志通过了 Leader 的一致性检查，才推进提交索引。',
  'A leader answers reads only after it has committed an entry of its own term.':
    'Leader 要先提交自己任期内的条目，才响应读请求。',
  'A leader answers a read only after a round of heartbeats has confirmed that it still leads.':
    'Leader 要用一轮心跳确认自己仍是 Leader，才响应读请求。',
  'A round of heartbeats confirms a leader only when a majority has answered it.':
    '一轮心跳要得到多数派的回复，才算确认了 Leader。',
  'The round of heartbeats that confirms a read starts after the read arrived.':
    '用来确认读请求的那轮心跳，必须在读请求到达之后才开始。',
  'Each round of heartbeats has its own number, so that a reply to one round never counts for another.':
    '每轮心跳都有自己的编号，这样对某一轮的回复不会算到另一轮。',
  'A lease is shorter than the shortest election timeout by enough to allow for clock drift.':
    '租约比最短的选举超时更短，留出的余量足以容忍时钟漂移。',
  'A lease starts when the leader sends its heartbeats, not when the replies arrive.':
    '租约从 Leader 发出心跳时算起，而不是从收到回复时算起。',
  'A server that restarts assumes that it heard from a leader just before.':
    '节点重启后，假定自己刚收到过 Leader 的消息。',
  'A leader that tells another server to start an election gives up its lease.':
    'Leader 让别的节点发起选举时，会放弃自己的租约。',
  "A leader tells another server to start an election only when that server has the leader's whole log.":
    '对方拥有 Leader 的完整日志之后，Leader 才让它发起选举。',
  'During a leadership transfer the leader refuses proposals, so that the other server can catch up.':
    '移交期间 Leader 拒绝新的提案，让对方能够追上。',
  'A leader cancels a leadership transfer that takes an election timeout, and serves its clients again.':
    '如果移交在一个选举超时内没有完成，Leader 就取消移交，重新为客户端服务。',
  'A command takes effect once, even if the client sends it several times.':
    '即使客户端多次发送，一条命令也只生效一次。',
};
