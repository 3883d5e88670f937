// The Chinese of the files in `figures/`, and of the page *Figures* (model-translated). The build puts it into their texts.

const NAMES = [
  'AppendEntries',
  'Consul',
  'Databend',
  'etcd',
  'fsync',
  'PreVote',
  'Raft',
  'ReadIndex',
  'TiKV',
];

export const FIGURE_LABELS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(NAMES.map((name) => [name, name])),

  // The page
  Figures: '插图',
  Topics: '主题',
  Embed: '嵌入',
  Edit: '编辑',
  'Each figure is a real run of Raft. Try it here, and put it into your own post, slides or course.':
    '每幅图都是一次真实的 Raft 运行。你可以在这里试一试，再把它放进自己的文章、幻灯片或课程。',
  'How to embed a figure': '如何嵌入插图（英文）',
  'Make your own': '自己画一幅',
  'Without JavaScript, the figures stand still. Each has its text below it, for a code block labelled raft.':
    '没有 JavaScript 时，插图是静止的。每幅图的下方有它的文本，可以放进标记为 raft 的代码块。',
  'The figure could not be loaded. Check your connection, and reload the page.':
    '插图加载失败。请检查网络连接，然后刷新页面。',
  'You may publish and change these figures, under the MIT or the Apache 2.0 licence.':
    '你可以按照 MIT 或 Apache 2.0 许可证发布和修改这些插图。',

  // In several figures
  client: '客户端',
  Ann: '小红',
  Bob: '小明',
  'Crash the leader': '让 Leader 宕机',
  'Another run': '再运行一次',

  // The log
  'A cluster at work': '运行中的集群',
  'While a majority is running, the cluster survives the crash of its leader.':
    '只要多数派还在运行，Leader 宕机后集群就能继续工作。',
  'The crown marks the leader': '戴皇冠的是 Leader',
  'The ring is an election timer': '圆环是选举计时器',
  'A write is dashed until it is confirmed': '写入得到确认之前显示为虚线',
  'A write is filled in once it is confirmed': '写入得到确认之后显示为实心',
  'Split brain': '脑裂',
  'A backup cannot tell a dead primary from a broken network.': '备节点分不清是主节点宕机了，还是网络断了。',
  'S1 is the primary, and S2 its backup.': 'S1 是主节点，S2 是它的备节点。',
  'The primary is dead': '主节点宕机',
  'S2 hears nothing, and takes over.': 'S2 收不到消息，于是接管。',
  'The network is broken': '网络中断',
  'S2 takes over, but S1 is still running. They disagree about x.':
    'S2 接管了，但 S1 仍在运行。它们的 x 不一致。',
  primary: '主节点',
  backup: '备节点',
  'cut off': '已隔离',
  'The replicated state machine': '复制状态机',
  'Each server applies its log in order, so equal logs give equal states.':
    '每个节点按顺序应用日志，所以相同的日志得到相同的状态。',
  'S3 is one entry behind, so it still has x=1.': 'S3 落后一个条目，所以仍然是 x=1。',
  'Let S3 catch up': '让 S3 追上来',
  'Write PAIR': '写入 PAIR',
  'A write and its commit': '提交一次写入',
  'A write is committed once a majority has it on disk.': '写入在多数派上落盘之后，就提交了。',
  'None slow': '都不慢',
  'One slow': '一个慢',
  'Both slow': '两个都慢',

  // Elections
  'An election': '一次选举',
  'A candidate becomes the leader with the votes of a majority.': 'Candidate 得到多数票，就成为 Leader。',
  'The leader has crashed. S2 times out first, and asks for votes in term 2.':
    'Leader 宕机了。S2 最先超时，进入任期 2 并请求投票。',
  'S3 grants its vote. Two of three is a majority, so S2 leads.':
    'S3 投了赞成票。三票得两票就是多数，S2 当选。',
  'S1 restarts, and learns the new term from a heartbeat.': 'S1 重启，从心跳中得知了新的任期。',
  'Roles and terms': '角色与任期',
  'Each election starts a new term, and a term has at most one leader.':
    '每次选举都开启一个新任期，每个任期至多有一个 Leader。',
  'Restart all': '全部重启',
  'Random timeouts': '随机超时',
  'With equal timeouts, the vote splits again and again. Randomness ends the tie.':
    '超时时间相同，选票就会一再被瓜分。随机性能打破僵局。',

  // Partitions
  'A partition': '网络分区',
  'Two leaders, but only the majority commits.': '两侧都可能有 Leader，但只有多数派能够提交。',
  'Bob’s x=2 is committed. Ann’s x=1 has no majority, so she waits.':
    '小明的 x=2 已提交。小红的 x=1 凑不齐多数派，她只能等待。',
  'Repair network': '恢复',
  'Cut network': '切断',
  'Ann writes': '小红写入',
  'Bob writes': '小明写入',
  'Without PreVote, a server that was cut off returns and deposes the leader.':
    '没有 PreVote 时，被隔离的节点一回来，就会把 Leader 赶下台。',
  'PreVote off': '关闭 PreVote',
  'PreVote on': '开启 PreVote',

  // The voting rule
  'Majorities overlap': '多数派必有交集',
  'Any two majorities share a server. Click servers, and try to lose x=1.':
    '任意两个多数派都有公共节点。点击节点，试试能不能弄丢 x=1。',
  'Of the running servers, only S3 has x=1.': '还在运行的节点中，只有 S3 存有 x=1。',
  'The voting rule': '选举限制',
  'Voters refuse a candidate whose log is behind, so no committed entry is lost.':
    '投票者会拒绝日志落后的 Candidate，所以已提交的条目不会丢失。',
  'S1 committed x=1 and crashed. S3 missed it, and asks for votes first.':
    'S1 提交 x=1 后宕机。S3 没有收到它，却最先请求投票。',
  'With the voting rule': '有选举限制',
  'S2 refuses S3, which lacks x=1, and wins instead.': 'S2 拒绝投票，随后自己当选，x=1 得以保留。',
  'Without it': '没有限制',
  'S3 wins, and overwrites the committed x=1.': 'S3 当选，覆盖了已提交的 x=1。',

  // Clients and reads
  'A retry': '一次重试',
  'A retried write can be in the log twice. A client session applies it only once.':
    '重试的写入可能在日志里出现两次。客户端会话保证它只应用一次。',
  'Ann’s x=1 is committed, but the reply is lost.': '小红的 x=1 已提交，但答复丢失了。',
  'Bob changes x to 2.': '小明把 x 改成了 2。',
  'With sessions': '有会话',
  'a duplicate: skipped': '重复的请求：跳过',
  'Ann retries. The servers skip the duplicate, so x stays 2.':
    '小红重试。节点跳过了重复的请求，x 仍然是 2。',
  'Without them': '没有会话',
  'applied again': '再次应用',
  'Ann retries, and undoes Bob’s write.': '小红重试，抹掉了小明的写入。',
  'A stale read': '过期读',
  'A replaced leader that answers alone returns an overwritten value.':
    '已被取代的 Leader 如果独自作答，就会返回已被覆盖的值。',
  'Leader alone': 'Leader 本地读',
  Lease: '租约读',
  'One round of heartbeats proves that S1 still leads. The read needs no log entry.':
    '一轮心跳就能证明 S1 仍是 Leader，读取不需要日志条目。',
  'Through the log': '经过日志',
  'A lease and clock drift': '租约与时钟漂移',
  'With a slow clock, a lease outlasts the next election, and a read is stale.':
    '时钟偏慢时，租约会持续到下一次选举之后，于是读到旧值。',

  // Figure 8
  'Figure 8': '论文中的图 8',
  'An entry from an earlier term can be on a majority, and still be overwritten.':
    '之前任期的条目即使到达了多数派，仍然可能被覆盖。',
  "S1 leads term 2. Ann's x=2 reaches only S2.": 'S1 是任期 2 的 Leader。小红的 x=2 只到达了 S2。',
  'S1 stalls. S5 wins term 3, and puts another write at the same index.':
    'S1 卡住了。S5 赢得任期 3，在同一索引处写入了另一个条目。',
  '3 of 5, old term: not committed': '3/5，旧任期：未提交',
  'S5 crashes, and S1 wins term 4. It copies x=2 to a majority, but does not commit it.':
    'S5 宕机，S1 赢得任期 4。它把 x=2 复制到了多数派，但不提交。',
  'S1 crashes. S5 returns and wins, as its log ends in term 3, and overwrites x=2. Ann was promised nothing.':
    'S1 宕机。S5 的日志以任期 3 结尾，因此当选，并覆盖了 x=2。小红没有得到过任何承诺。',
  'If a majority were enough': '假如到达多数派就能提交',
  '3 of 5, old term: committed': '3/5，旧任期：已提交',
  'S5 crashes, and S1 wins term 4. It copies x=2 to a majority, commits it and tells Ann.':
    'S5 宕机，S1 赢得任期 4。它把 x=2 复制到多数派，随即提交并答复小红。',
  "S1 crashes. S5 returns, wins, and overwrites x=2 all the same. Ann's acknowledged write is lost.":
    'S1 宕机。S5 当选，照样覆盖了 x=2。小红已获确认的写入丢失了。',

  // Repair and disks
  'Log repair': '修复日志',
  'The leader walks back until the logs match, and replaces the rest.':
    'Leader 逐条回退，直到日志匹配，再替换其后的条目。',
  'S2 asks whether S1 has entry 4 from term 2.': 'S2 询问 S1：你有任期 2 的条目 4 吗？',
  'S2 tries entry 3, also from term 2.': 'S2 回退一条：任期 2 的条目 3 呢？',
  'S2 tries entry 2. It is from term 1 in both logs.': 'S2 再试条目 2。两份日志里它都属于任期 1。',
  'S2’s entries replace everything after the match.': '匹配位置之后的条目，全部换成 S2 的。',
  'A snapshot': '快照',
  'A follower that needs discarded entries gets the leader’s snapshot instead.':
    'Follower 需要的条目如果已被丢弃，它就会收到 Leader 的快照。',
  'S3 is down, and has missed two writes.': 'S3 宕机了，错过了两次写入。',
  'S1 replaces its three entries with a snapshot of its state.': 'S1 把状态保存为快照，取代了三个条目。',
  'New entries follow the snapshot.': '新的条目接在快照之后。',
  'S3 is back and needs entry 2, which S1 has discarded. So S1 sends the snapshot.':
    'S3 重启后需要条目 2，但 S1 已经丢弃了它，于是改发快照。',
  'S3 gets the rest of the log as usual.': '其余的日志照常复制给 S3。',
  'A power failure erases memory, so a server must sync before it replies.':
    '断电会清空内存，所以节点必须先落盘，再回复。',
  'With fsync': '调用 fsync',
  'Without fsync': '不调用 fsync',
  'x=1 arrives in each server’s memory.': 'x=1 到达每个节点的内存。',
  'The client is told that x=1 is written.': '客户端得到答复：x=1 已写入。',
  'The power fails. The disks have x=1.': '断电了。磁盘上还有 x=1。',
  'The power fails, and x=1 is lost.': '断电了，x=1 丢失了。',

  // Running a cluster
  'A membership change': '成员变更',
  'Servers join and leave one at a time. Each change commits before the next.':
    '每次只增删一个节点。上一次变更提交之后，才能开始下一次。',
  'S1, S2 and S3 are the voters. We want to replace S1 with S4.':
    '投票者是 S1、S2 和 S3。我们要用 S4 换下 S1。',
  'S4 joins as a learner, and copies the log.': 'S4 以 Learner 的身份加入，并复制日志。',
  'Entry 3 lists four voters. Only two have it, so the next change must wait.':
    '条目 3 列出了四个投票者。只有两个存有它，所以下一次变更必须等待。',
  'Entry 3 is committed. Now the next change may begin.': '条目 3 已提交，现在可以开始下一次变更了。',
  'Entry 4 removes S1, which can now be switched off.': '条目 4 移除了 S1，它可以关机了。',
  'The cost of more servers': '增加节点的代价',
  'More fault tolerance costs more messages.': '节点越多，能容忍的故障越多，但每次写入所需的消息也越多。',
  append: '追加',
  Batching: '批处理',
  'Eight writes arrive at once. Larger batches finish them in fewer round trips.':
    '八次写入同时到达。批量越大，所需的往返就越少。',
  'Entries per message': '每条消息的条目数',
  'A transfer or an election': 'Leader 转移与选举',
  'If the leader hands over before it stops, nobody waits for a timeout.':
    'Leader 如果在停机前先交接，就不必等待超时。',
  'Stop the leader': '直接停掉 Leader',
  'Transfer first': '先转移',
  'Failover in four systems': '四个系统的故障切换',
  'The same crash, simulated with the default timeouts of each system.':
    '同一次宕机，按各系统的默认超时分别模拟。',
  'Two-phase commit beside Raft': '两阶段提交与 Raft',
  'Two-phase commit blocks until its coordinator returns. Raft elects a new leader.':
    '两阶段提交会一直阻塞到协调者恢复，Raft 则会选出新的 Leader。',
  'Two-phase commit': '两阶段提交',
  'Restart S1': '重启 S1',
  'Two data centres': '两个数据中心',
  'Only one of two sites can have the majority. If it fails, the cluster stops.':
    '两个机房中只有一个能占多数。它一出故障，集群就停摆。',
  'Lose Dublin instead': '改为都柏林宕机',
  'Dublin has two of the five votes, so it cannot elect a leader.': '都柏林只有五票中的两票，选不出 Leader。',
  'The nearest majority': '最近的多数派',
  'A write waits for the nearest majority, and not for the furthest server.':
    '写入只等最近的多数派，不用等最远的节点。',
  'Lose Frankfurt, and write': '让法兰克福宕机，再写入',
  'Frankfurt has answered, so x=1 is written. Tokyo’s answer is still on its way.':
    '法兰克福已回复，x=1 写入完成。东京的回复还在路上。',
};
