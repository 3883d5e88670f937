// The settings, commands and messages of the simulator (model-translated).

export const COMMANDS_LABELS = {
  'How long a server waits for a leader before it starts an election. Each wait is a new random value (§5.2).':
    '节点等 Leader 多久才发起选举。每次等待的时长都重新随机选取（§5.2）。',
  'The time between heartbeats of a leader. It must be much shorter than the election timeout (§5.2).':
    'Leader 两次心跳之间的间隔，必须远小于选举超时（§5.2）。',
  'The largest number of entries in one AppendEntries (§5.3).':
    '一条 AppendEntries 最多携带多少个条目（§5.3）。',
  'How many AppendEntries a leader sends to a follower before it waits for a reply (thesis 10.2.2).':
    'Leader 不等回复，最多向一个 Follower 连发多少条 AppendEntries（博士论文 10.2.2）。',
  'Log repair': '日志修复',
  'How a leader finds the point up to which a follower’s log matches. After each refusal it goes back one entry (step-back) or at least one term (conflict-hint) (§5.3).':
    'Leader 如何找到双方日志一致的位置。每次遭拒后回退一个条目（step-back），或至少一个任期（conflict-hint）（§5.3）。',
  'Before a server increases its term, it asks whether it could win an election (thesis 9.6).':
    '节点在增加任期之前，先询问自己能否当选（博士论文 9.6）。',
  'How long a server needs to apply an entry to its state machine. Replies wait for this.':
    '节点把一个条目应用到状态机需要多久。应用完才会回复。',
  'A server takes a snapshot when this many applied entries can leave its log (§7).':
    '可从日志中移除的已应用条目达到这个数量时，节点生成快照（§7）。',
  'How many of the latest applied entries stay in the log after a snapshot. A follower that is not further behind needs no snapshot.':
    '生成快照后，日志中保留多少个最近应用的条目。落后不超过这个数的 Follower 不需要快照。',
  'How long a server needs to restore a received snapshot. It acknowledges the snapshot only then.':
    '节点恢复收到的快照需要多久。恢复完才会确认。',
  'A leader steps down if no majority has replied for an election timeout (thesis 6.2).':
    '如果一个选举超时内没有得到多数派的回复，Leader 就退位（博士论文 6.2）。',
  'With CheckQuorum, a leader steps down as soon as no majority has replied for this long, like LeaderLeaseTimeout in hashicorp/raft. With auto, it checks once per election timeout.':
    '开启 CheckQuorum 后，这么久没有得到多数派的回复，Leader 就立即退位，类似 hashicorp/raft 的 LeaderLeaseTimeout。设为 auto 则每个选举超时检查一次。',
  'A server that hears from a leader refuses requests for its vote. Leases need this (thesis 4.2.3).':
    '能收到 Leader 消息的节点会拒绝投票请求。租约依赖这一点（博士论文 4.2.3）。',
  'Sticky until': '粘性持续时间',
  'How long a follower refuses other candidates after it last heard from its leader. min-timeout: for the shortest election timeout. own-timeout: until its own timer fires, as in hashicorp/raft.':
    'Follower 最后一次收到 Leader 的消息后，多久之内拒绝其他 Candidate。min-timeout：最短选举超时。own-timeout：直到自己的计时器触发，同 hashicorp/raft。',
  'Follower’s timer': 'Follower 的计时器',
  'How a follower detects a silent leader. reset: each message from the leader restarts its timer (§5.2). polling: once per election timeout, it checks whether the leader has been silent for the shortest timeout, as in hashicorp/raft.':
    'Follower 如何发现 Leader 没了动静。reset：Leader 的每条消息都会重置计时器（§5.2）。polling：每个选举超时检查一次 Leader 是否已沉默了最短超时，同 hashicorp/raft。',
  'Order after a pause': '暂停后的处理顺序',
  'What a paused server handles first when it resumes. timers-first: expired timers, then messages in order of arrival. random: timers and connections race, as in a server with several threads.':
    '暂停的节点恢复后先处理什么。timers-first：先处理到期的计时器，再按到达顺序处理消息。random：计时器和连接相互竞争，就像多线程的程序。',
  'What percentage of the committed entries a learner needs before it can become a voter. Under load it hardly ever has all of them (thesis 4.2.1).':
    'Learner 拥有多大比例的已提交条目后才能成为投票者。有负载时它几乎不可能拥有全部（博士论文 4.2.1）。',
  'Membership takes effect': '成员变更生效时机',
  'When a server adopts a membership change. when-appended: as soon as its log has the entry (§6). when-applied: when it has applied the entry, as in etcd.':
    '节点何时采用成员变更。when-appended：条目一进入日志就生效（§6）。when-applied：应用该条目后生效，同 etcd。',
  'New leader’s no-op': '新 Leader 的空操作',
  'A leader begins its term with an entry without a command. Without it, the leader commits nothing until a client writes (§8).':
    'Leader 在任期开始时追加一个不含命令的条目。没有它，Leader 在客户端写入前无法提交任何条目（§8）。',
  "How far each clock's rate may be from the true rate. Leases are shortened by about twice this percentage (thesis 6.4.1).":
    '每个时钟的速率最多可以偏离真实速率多少。租约会缩短约两倍于此的比例（博士论文 6.4.1）。',
  'Default read mode': '默认读取方式',
  'How a get without a mode reads. log: as a command in the log. stale: from any server. leader-local: from a server that believes it is the leader. read-index: from the leader, after a round of heartbeats. lease: from the leader, without that round while its lease lasts (thesis 6.4).':
    '未指定方式的 get 如何读取。log：作为命令写入日志。stale：从任意节点读。leader-local：从自认为是 Leader 的节点读。read-index：Leader 经一轮心跳确认后再读。lease：租约有效期内 Leader 省去这轮心跳（博士论文 6.4）。',
  'How long a server needs to handle a message that it receives, one after another. Messages wait while the server is busy.':
    '节点逐条处理收到的消息，每条需要多久。节点忙时消息排队等待。',
  'How long the coordinator waits for votes before it aborts, and how long a participant that has voted waits for the decision before it asks.':
    '协调者等待投票多久后中止；已投票的参与者等待决定多久后发起询问。',
  'The time before an unanswered message is sent again.': '消息没有得到回复时，隔多久重发。',
  'Cooperative termination': '协作终止',
  'A participant that has voted asks all others for the decision, not only the coordinator.':
    '已投票的参与者向所有节点询问决定，而不只问协调者。',
  'How long a client tries one operation.': '客户端为一个请求最多尝试多久。',
  'How long a client waits for a reply before it tries another server. With never, it sends each operation only once.':
    '客户端等待回复多久后改试另一个节点。设为 never 则每个请求只发一次。',
  'How many operations a client can have in flight. The others wait.':
    '一个客户端最多同时有多少个在途请求，其余的排队。',
  'Asks first': '先找谁',
  'The server that a client tries first: the leader that it last knew, or for each operation a random server or the one with the lowest latency.':
    '客户端首先尝试的节点：它最近知道的 Leader，或者每次操作都随机选一个节点，或者选延迟最低的节点。',
  Forwarding: '转发',
  'A follower forwards a client’s request to the leader that it knows, and relays the answer. Otherwise it refuses and names the leader (§8).':
    'Follower 把客户端的请求转发给它所知的 Leader，再转回结果。否则它会拒绝，并告知 Leader 是谁（§8）。',
  'Read forwarding': '转发读请求',
  'A follower forwards leader-local and lease reads to the leader that it knows, and relays the answer, as in Consul. Otherwise it refuses them and names the leader.':
    'Follower 把 Leader 本地读和租约读转发给它所知的 Leader，再转回结果，同 Consul。否则它会拒绝，并告知 Leader 是谁。',
  'How long a message takes to arrive. Add “sometimes 500ms 1%”, and one in a hundred takes that long.':
    '消息多久才能到达。在“偶尔”中填 500ms 1%，就有百分之一的消息耗时这么久。',
  'The percentage of messages that are lost.': '丢失的消息所占的比例。',
  'The percentage of messages that arrive twice.': '到达两次的消息所占的比例。',
  'How fast a link accepts messages, one after another. A message has 100 bytes plus its content.':
    '链路逐条传输消息的速度。每条消息的大小是 100 字节加上内容。',
  'How long a disk takes to write to its cache. Add “sometimes 1s 0.1%”, and one write in a thousand takes that long.':
    '磁盘写入缓存需要多久。在“偶尔”中填 1s 0.1%，就有千分之一的写入耗时这么久。',
  'How long a disk takes to sync what was written. Votes and acknowledgements wait for this (thesis 3.8). Add “sometimes 2s..5s 0.1%”, and one sync in a thousand takes that long.':
    '磁盘把已写入的数据落盘需要多久。投票和确认都要等它完成（博士论文 3.8）。在“偶尔”中填 2s..5s 0.1%，就有千分之一的落盘耗时这么久。',
  'The disk': '磁盘状态',
  'lies: the disk reports writes as synced, but a power loss erases them. full: a write finds no space, and the server stops itself.':
    'lies：磁盘谎报已落盘，断电后数据丢失。full：写入时空间不足，节点自行停止。',
  'Torn writes': '写入不完整',
  'After a power loss, the disk has the first part of the data that were not synced.':
    '断电后，未落盘的数据只有前一部分留在磁盘上。',
  'While writing': '写盘期间',
  'What a server does while its disk writes. parallel: everything that does not depend on the write (thesis 10.2.1). write-first: a leader sends entries only from its disk. blocking: nothing, so a slow disk delays heartbeats.':
    '磁盘写入期间节点做什么。parallel：不依赖这次写入的事照常进行（博士论文 10.2.1）。write-first：Leader 只发送已落盘的条目。blocking：什么都不做，所以慢盘会拖延心跳。',
  'How long a server may rely on a write before it syncs it. A power loss erases what is not synced. 0 ms: it syncs first.':
    '数据写入后即可使用，最多过多久才落盘。断电会丢失未落盘的数据。0 ms 表示先落盘。',
  'How much faster this server’s clock runs; negative: slower. Its timers follow the clock (thesis 6.4.1).':
    '这个节点的时钟快多少，负数表示慢。计时器跟随这个时钟（博士论文 6.4.1）。',
  'The process ends. What it has written survives, synced or not.':
    '进程退出。已写入的数据无论是否落盘都会保留。',
  'The server starts again. It first syncs what was written but not synced.':
    '节点重新启动，先把已写入但未落盘的数据落盘。',
  'Power off': '断电',
  'The machine loses power. Unsynced data is lost.': '机器断电，未落盘的数据丢失。',
  'Power on': '通电',
  'The machine starts again with what is on its disk.': '机器重新启动，从磁盘恢复数据。',
  Wipe: '清空磁盘',
  'The server starts again with an empty disk. Raft assumes that disks keep what they acknowledged (Figure 2).':
    '节点清空磁盘后重启。Raft 假定磁盘不会丢失已确认的数据（图 2）。',
  'The process stops running. Messages wait; the disk and the clock continue.':
    '进程停止运行。消息排队等待，磁盘和时钟照常工作。',
  Freeze: '冻结',
  'The machine and its clock stop, as during a VM migration. After resume its clock is behind.':
    '机器连同时钟一起停止，就像虚拟机迁移。恢复后它的时钟会落后。',
  Resume: '恢复运行',
  'The process continues. It first handles everything that is due.':
    '进程继续运行，先处理积压的消息和到期的计时器。',
  'Back up': '备份',
  'Copies what the server’s disk has synced.': '复制节点磁盘上已落盘的数据。',
  'Restore backup': '从备份恢复',
  'The server starts again with the last copy of its disk. It has forgotten what it promised since then (Figure 2).':
    '节点从最近一次备份重启，忘掉了此后的所有承诺（图 2）。',
  'A snapshot replaces all applied entries of the server’s log (§7).':
    '用快照取代节点日志中所有已应用的条目（§7）。',
  Stall: '卡顿',
  'The current disk operation, or else the next one, takes this much longer.':
    '当前（或下一次）磁盘操作会多花这么长时间。',
  Jump: '跳变',
  'The server’s clock jumps forward, or back with a minus sign. Its timers expire earlier or later.':
    '节点的时钟向前跳，带负号则向后跳。计时器会相应提前或推迟到期。',
  Add: '添加',
  'The leader makes the server a voter. It is a spare server, or a learner that has caught up (thesis 4.1).':
    'Leader 让该节点成为投票者。它应是备用节点，或已追上的 Learner（博士论文 4.1）。',
  'Add as learner': '添加为 Learner',
  'The leader sends the log to the server, but the server has no vote (thesis 4.2.1).':
    'Leader 向该节点发送日志，但它没有投票权（博士论文 4.2.1）。',
  Remove: '移除',
  'The leader removes the server from the cluster. The server is not notified and keeps running (thesis 4.1).':
    'Leader 把该节点移出集群。节点不会得到通知，仍继续运行（博士论文 4.1）。',
  'Make these the voters': '设为投票者',
  'The leader makes these servers the only voters, by joint consensus (§6).':
    'Leader 通过联合共识，让这些节点成为仅有的投票者（§6）。',
  'Adds the server as a learner, and promotes it once it has caught up.':
    '先把节点添加为 Learner，追上后再提升为投票者。',
  Recover: '灾难恢复',
  'After a majority is lost for good, these servers become the only voters of a new cluster. Committed entries that only the others had are lost.':
    '多数派永久丢失后，这些节点成为新集群仅有的投票者。只存在于其他节点上的已提交条目会丢失。',
  'Messages travel only within a group. A server or client not in any group can reach all others.':
    '消息只能在组内传递。不属于任何组的节点或客户端与各方都连通。',
  'Cuts these servers off from the other servers. An earlier partition stays.':
    '把这些节点与其他节点隔开，已有的分区保持不变。',
  'Ends the partition and all cuts.': '结束分区，恢复所有断开的链路。',
  Cut: '断开',
  'Messages in this direction are lost. The other direction still works.':
    '这个方向的消息会丢失，反方向仍然正常。',
  Mend: '恢复链路',
  'Messages in this direction arrive again.': '这个方向的消息重新可以到达。',
  Drop: '丢弃',
  'The next message of this kind on this link is lost.': '这条链路上的下一条此类消息会丢失。',
  Hold: '扣留',
  'The next message of this kind on this link waits until it is delivered or dropped.':
    '这条链路上的下一条此类消息会一直等待，直到你送达或丢弃它。',
  Deliver: '送达',
  'The oldest held message of this kind on this link arrives now. If none is held, the next one arrives at once.':
    '这条链路上最早扣留的此类消息立即到达。如果没有扣留的消息，下一条会立即到达。',
  Duplicate: '复制',
  'The next message of this kind on this link arrives twice.': '这条链路上的下一条此类消息会到达两次。',
  'Start spare servers': '启动备用节点',
  'Starts servers with empty disks until there are this many. They are spare until a command adds them.':
    '启动空磁盘的节点，直到达到这个数量。加入集群之前它们都是备用节点。',
  'Add clients': '添加客户端',
  'Adds clients until there are this many.': '添加客户端，直到达到这个数量。',
  'The client starts operations continuously.': '客户端持续发起请求。',
  Say: '显示字幕',
  'Shows a caption to the reader. Among steps, “say” alone shows their results. To highlight servers, write “about S2 S4” after the text.':
    '向读者显示一条字幕。在步骤中，单独的 say 会显示步骤的结果。要突出某些节点，在文字后写 about S2 S4。',
  'Ends the run. No command can follow.': '结束本次运行，之后不能再有命令。',
  Title: '标题',
  'The name of the scenario.': '场景的名称。',
  'The protocol that the servers run.': '节点运行的协议。',
  'The number of servers.': '节点的数量。',
  Voters: '投票者',
  'How many servers form the cluster at first. The others are spare: they join only when a command adds them.':
    '最初由多少个节点组成集群。其余是备用节点，要用命令添加才会加入。',
  'The number of clients.': '客户端的数量。',
  Seed: '种子',
  'The source of all random values. The same seed gives the same run.':
    '所有随机数的来源。种子相同，运行就相同。',
  'requests a vote': '请求投票',
  'replies to a vote request': '回复投票请求',
  'requests a pre-vote': '请求预投票',
  'replies to a pre-vote request': '回复预投票请求',
  'sends entries': '发送条目',
  'sends a heartbeat': '发送心跳',
  'replies to AppendEntries': '回复 AppendEntries',
  'replies to a snapshot': '回复快照',
  'requests an election at once': '要求立即选举',
  'requests a read index': '请求 ReadIndex',
  'replies to a read index request': '回复 ReadIndex 请求',
  'sends a request': '发送请求',
  'sends a reply': '发送回复',
  'asks for a vote on a transaction': '请求对事务投票',
  'votes on a transaction': '对事务投票',
  'announces the decision': '宣布决定',
  'acknowledges the decision': '确认决定',
  'asks for the decision': '询问决定',
  'does not know the decision': '不知道决定',
  'The server’s election timer expires now (§5.2).': '该节点的选举计时器立即到期（§5.2）。',
  'The leader transfers its leadership to another server (thesis 3.10).':
    'Leader 把领导权移交给另一个节点（博士论文 3.10）。',
  Transfer: '移交',
  'Time out': '触发超时',
  delete: '删除',
};
