// The Chinese of the pages in `learn/` (model-translated). Only the build reads it, so it is not among the stage's tables in zh/.

export const LEARN_PAGE_LABELS: Readonly<Record<string, string>> = {
  'Raft in one evening': '一个晚上学会 Raft',
  'Learn Raft in nine chapters, from the replicated log to Figure 8. Each is a lesson on a live cluster, followed by puzzles.':
    '分九章学会 Raft，从日志复制讲到图 8。每章先在运行中的集群上学一课，再解几道谜题。',
  'Nine chapters, each a lesson and its puzzles.': '共九章，每章先学一课，再解谜题。',
  'They take about # minutes.': '全部学完约需 # 分钟。',
  'You have about # minutes to go.': '大约还需 # 分钟。',
  'Prefer to read? # takes 20 minutes.': '更想看文章？《#》20 分钟就能读完。',
  'How Raft works': 'Raft 是如何工作的',
  'Start|evening': '开始',
  'Chapter # · Lesson': '第 # 章 · 课程',
  'Chapter # · Puzzle # of #': '第 # 章 · 谜题 #/#',
  'The end of the evening': '今晚的收尾',
  'Lesson: #': '课程：#',
  'Puzzle: #': '谜题：#',
  '#\u00a0min': '#\u00a0分钟',
  'Done|chapter': '已完成',
  'Further topics': '更多主题',

  'Your progress': '学习进度',
  'It is stored only in this browser. To continue elsewhere, save it to a file and open that file there. Opening a file adds to your progress, and removes nothing.':
    '进度只保存在当前浏览器中。想换个设备继续，可以先导出为文件，再到那边导入。导入只会合并进度，不会删除已有的记录。',
  'Save to a file': '导出进度',
  'Open a file': '导入进度',
  'The progress in the file has been added.': '已合并文件中的进度。',
  'This is not a progress file of Raft Playground. Choose a file that was saved on this page. Nothing has changed.':
    '这不是 Raft Playground 的进度文件，请选择从本页导出的文件。现有进度未受影响。',
  'This file is too large. A progress file has at most 2 MB, and a browser keeps at most 500 puzzles. Nothing has changed.':
    '文件太大。进度文件不能超过 2 MB，一个浏览器最多保存 500 道谜题。现有进度未受影响。',
  'This progress file is damaged. Save it again in the browser that it came from. Nothing has changed.':
    '进度文件已损坏，请在原来的浏览器中重新导出。现有进度未受影响。',
  'The browser could not store the progress in this file. Nothing has changed.':
    '浏览器无法保存文件中的进度。现有进度未受影响。',
  'This browser does not let the site store your progress, so it is lost when you leave a page.':
    '浏览器不允许本站保存数据，离开页面后进度就会丢失。',
  'The browser has no space left to store your progress. Save it to a file, and free some space.':
    '浏览器存储空间已满，无法保存新的进度。请先导出进度，再清理一些空间。',

  'The nine ideas of Raft, each with a picture, and the five properties that they guarantee.':
    '汇总 Raft 的九个要点，每个配一张图，以及它们保证的五条性质。',
  'What Raft guarantees': 'Raft 保证什么',
  'Property, from Figure 3 of the paper': '性质（论文图 3）',
  'The rule that gives it': '靠哪条规则',
  'Election Safety': '选举安全性',
  'A term has at most one leader.': '每个任期至多有一个 Leader。',
  'A server votes once per term, and keeps its term and vote on disk. The winner needs a majority.':
    '每个节点在一个任期内只投一票，并把任期和投票存在磁盘上。当选需要多数票。',
  'Leader Append-Only': 'Leader 只追加',
  'A leader never removes or changes its own entries.': 'Leader 从不删除或修改自己的条目。',
  'Entries flow only from the leader to its followers.': '条目只从 Leader 流向 Follower。',
  'Log Matching': '日志匹配',
  'If two logs have an entry with the same index and term, they are identical up to that entry.':
    '两份日志只要有一个条目的索引和任期都相同，到这个条目为止就完全相同。',
  'A leader creates at most one entry at each index. A follower accepts entries only if the one before them matches.':
    'Leader 在每个索引上至多创建一个条目。只有前一个条目一致，Follower 才接受新条目。',
  'Leader Completeness': 'Leader 完整性',
  'An entry that is committed in a term is in the log of every leader of a later term.':
    '在某个任期提交的条目，一定在之后每个任期的 Leader 的日志里。',
  'Voters refuse a candidate whose log is behind. A leader counts copies only for entries of its own term.':
    '投票者拒绝日志落后的 Candidate。Leader 只对本任期的条目统计副本数。',
  'State Machine Safety': '状态机安全性',
  'No two servers apply different entries at the same index.': '不会有两个节点在同一索引上应用不同的条目。',
  'Servers apply only committed entries, in order. Leader Completeness keeps those entries in place.':
    '节点只按顺序应用已提交的条目，而 Leader 完整性保证这些条目不会被替换。',
  'A puzzle for a colleague': '拿这道题考考同事',
  'Copy the link': '复制链接',
  'Print this page': '打印本页',
  'The link is copied.': '链接已复制。',
  'The browser did not allow copying. Copy the address above by hand.':
    '浏览器不允许自动复制，请手动复制上面的地址。',

  'Topic: #': '主题：#',
  'The Raft paper': 'Raft 论文（英文）',
  Topics: '主题',
  'Read|article': '阅读',
  'Break a rule': '关掉一条规则',
  'Present: #': '演示：#',
  '# of # answered without help': '独立答对 #/# 题',

  'When is a write done?': '一次写入何时才算完成？',
  'The leader appends each write to its log, and copies it to the other servers. Once a majority has the entry, the leader commits it, applies it and answers the client.':
    'Leader 把每次写入追加到自己的日志，再复制给其他节点。多数节点都有了这个条目，Leader 就提交并应用它，然后回复客户端。',
  'Each server keeps a log of commands and applies them in order, so equal logs give equal states. The leader copies each new entry to the other servers, and commits it once a majority has stored it (§5.3).':
    '每个节点都保存一份命令日志，并按顺序应用其中的命令，所以日志相同，状态就相同。Leader 把新条目复制给其他节点，多数节点存好后就提交（§5.3）。',
  'x=3 is on three of five servers, so S1 has committed it without waiting for S4 and S5.':
    '五个节点中已有三个存有 x=3，所以 S1 不等 S4 和 S5 就提交了。',

  'Who decides who leads?': '谁来当 Leader，由谁决定？',
  'A follower that stops hearing from the leader starts a new term, and asks for votes. A server votes once per term and the winner needs a majority, so no term has two leaders. A server that sees a higher term adopts it, and becomes a follower. Random timeouts break ties.':
    'Follower 一段时间收不到 Leader 的消息，就进入新任期并请求投票。每个节点在一个任期内只投一票，当选又需要多数票，所以同一任期不会有两个 Leader。节点一旦看到更高的任期，就进入该任期并成为 Follower。随机的超时用来打破平局。',
  'A follower that hears from no leader for a while starts a new term, and asks the others for their votes. A server votes at most once per term and the winner needs a majority, so no term has two leaders (§5.2).':
    'Follower 一段时间收不到 Leader 的消息，就进入新任期，请其他节点给自己投票。每个节点在一个任期内至多投一票，当选又需要多数票，所以同一任期不会有两个 Leader（§5.2）。',
  'The leader S1 has crashed. S2 times out first, and asks for votes in term 2.':
    'Leader S1 宕机了。S2 最先超时，在任期 2 发起选举。',

  'Can there be two leaders?': '会同时有两个 Leader 吗？',
  'A leader that is cut off can still accept writes, but only a side with a majority can commit them. An entry that was never committed can be overwritten.':
    '被隔离的 Leader 仍会接受写入，但只有拥有多数节点的一侧才能提交。未提交的条目可能被覆盖。',
  'When the network splits, only a side with a majority of the servers can elect a leader or commit a write (§5.2, §5.3). A leader on the smaller side may still accept writes, but it commits none of them, and steps down when it hears of a later term.':
    '网络分区时，只有拥有多数节点的一侧才能选出 Leader、提交写入（§5.2、§5.3）。少数一侧的 Leader 仍可能接受写入，但一条也提交不了，发现更大的任期后就会退位。',
  "S1 and S4 both act as leaders. C2's write commits, and C1's has to wait.":
    'S1 和 S4 都自认为是 Leader。C2 的写入提交了，C1 的只能等着。',

  'Why does a committed write survive?': '已提交的写入为什么不会丢？',
  'A server refuses to vote for a candidate whose log is behind its own: it ends in an earlier term, or in the same term but is shorter. Any two majorities share a server. Together with the commit rule of Figure 8, this means that a candidate that lacks a committed entry cannot win.':
    '如果 Candidate 的日志比自己的落后（最后一个条目的任期更早，或任期相同但日志更短），节点就拒绝投票。任意两个多数派必有交集。再加上图 8 的提交规则，缺少已提交条目的 Candidate 就不可能当选。',
  'A server compares the last entries of the two logs, and refuses its vote to a candidate that is behind (§5.4.1). Any two majorities share a server, so together with the commit rule of Figure 8, a candidate that lacks a committed entry cannot win (thesis 3.6.3).':
    '节点比较两份日志的最后一个条目，如果 Candidate 落后，就拒绝投票（§5.4.1）。任意两个多数派必有交集，再加上图 8 的提交规则，缺少已提交条目的 Candidate 就不可能当选（博士论文 3.6.3）。',
  'S1 committed x=1 with S2, and crashed. S3 lacks that entry, so S2 refuses to vote for it.':
    'S1 把 x=1 复制给 S2 并提交，随后宕机。S3 没有这个条目，所以 S2 拒绝给它投票。',

  'What if no answer comes?': '收不到回复怎么办？',
  'A write without an answer may still have taken effect, so the client sends it again. The servers remember each client’s requests, and apply a repeated one only once.':
    '没收到回复的写入也可能已经生效，客户端只能重发。节点会记住每个客户端的请求，重复的请求只应用一次。',
  'A client that gets no answer cannot know whether its write has taken effect, so it sends the write again. The client numbers its requests, and the servers record in a session which ones they have applied, so a repeated request takes effect only once (§8).':
    '客户端收不到回复时，无法知道写入是否已经生效，只能重发。客户端给每个请求编号，节点则在会话中记录哪些请求已经应用，所以重复的请求只生效一次（§8）。',
  'C1 got no answer, so it sent x=1 again. It is in the log twice, but is applied once.':
    'C1 没收到回复，于是又发了一次 x=1。日志里有两条，但只应用一次。',

  'Can a read be out of date?': '会读到旧数据吗？',
  'A leader can be replaced without knowing it. Before it answers a read, it asks a majority whether it still leads. A new leader answers no read until it has committed an entry of its own term.':
    'Leader 可能已被取代却不知情。所以响应读请求之前，它要先向多数节点确认自己仍是 Leader。新 Leader 要先提交一个本任期的条目，才会响应读请求。',
  'A leader can be replaced without knowing it, so its own copy of the data may be out of date. Before it answers a read, it must confirm with a majority that it still leads, or hold a lease and trust the clocks (§8, thesis 6.4).':
    'Leader 可能已被取代却不知情，手里的数据也就可能过时。响应读请求之前，它必须向多数节点确认自己仍是 Leader，或者持有租约，前提是时钟可靠（§8，博士论文 6.4）。',
  'C2 has written x=2. If S1 checks nothing, it tells C1 that x is 1.':
    'C2 已经写入 x=2。如果 S1 不做任何检查，就会告诉 C1：x 是 1。',

  'Is a majority always enough?': '复制到多数节点就够了吗？',
  'An entry from an earlier term can be on a majority and still be overwritten. It is safe once a leader that has it copies a later entry, from its own term, to a majority.':
    '之前任期的条目即使已在多数节点上，仍可能被覆盖。要等持有它的 Leader 把本任期的一个后续条目也复制到多数节点，它才安全。',
  'An entry from an earlier term can be on a majority of the servers and still be overwritten. So a leader commits by counting copies only if the entry is from its own term, and that commits all earlier entries too (§5.4.2).':
    '之前任期的条目即使已在多数节点上，仍可能被覆盖。所以只有本任期的条目，Leader 才能通过统计副本数来提交；更早的条目会随之一并提交（§5.4.2）。',
  'x=2 is on three of five servers, but from term 2. S5 has an entry from term 3, so it could still win and overwrite x=2.':
    '五个节点中有三个存有 x=2，但它属于任期 2。S5 有任期 3 的条目，仍可能当选并覆盖 x=2。',

  'How does a log catch up?': '落后的日志怎么追上？',
  'A follower accepts entries only if the one before them matches the leader’s. The leader steps back until they match. The follower then removes whatever conflicts, and appends the rest.':
    '只有前一个条目与 Leader 的一致，Follower 才接受新条目。Leader 一步步后退，直到两者一致。随后 Follower 删掉冲突的条目，再追加其余的。',
  'A leader finds the last entry on which a follower agrees with it, and replaces everything after that entry with its own log (§5.3). If it has already discarded entries that the follower needs, it sends a snapshot instead (§7).':
    'Leader 先找到双方日志最后一个一致的条目，再用自己的日志覆盖 Follower 在这之后的全部条目（§5.3）。如果 Leader 已经丢弃了 Follower 需要的条目，就改发快照（§7）。',
  'The leader S2 has stepped back to entry 2, which S1 shares. Next, it replaces x=3 and x=4.':
    'Leader S2 已退到条目 2，S1 也有这一条。接下来它会替换掉 x=3 和 x=4。',

  'What survives a power failure?': '断电之后还剩下什么？',
  'A server writes its term, its vote and its log to disk before it answers a request. Everything else can be rebuilt after a restart, including the commit index and the values.':
    '节点先把任期、投票和日志写入磁盘，然后才回复请求。其余的一切，包括提交索引和各个值，重启后都能重建。',
  'A server that loses power keeps only what it has synced to disk. So it syncs its current term, its vote and its new entries before it replies to a request (Figure 2, thesis 3.8).':
    '节点断电后，只有已落盘的数据还在。所以当前任期、投票结果和新条目都要先落盘，再回复请求（图 2，博士论文 3.8）。',
  'S2 has y=2 only in memory, where a power failure would erase it. So it has not replied yet.':
    'S2 的 y=2 还只在内存里，一断电就会丢，所以它还没有回复。',

  'The list of voters is an entry in the log, so the servers learn of a change at different times. To keep the old and the new voters from deciding separately, Raft either changes one voter at a time (thesis 4.1) or requires a majority of both groups (§6).':
    '投票成员的名单也是日志中的条目，所以各节点得知变更的时间有先有后。为了不让新旧两组成员各自做决定，Raft 要么每次只变更一个成员（博士论文 4.1），要么要求新旧两组都有过半成员同意（§6）。',
  'S4 and S5 are replacing S1 and S2. During the change, a decision needs a majority of each group.':
    'S4 和 S5 正在替换 S1 和 S2。变更期间，任何决定都需要新旧两组各有过半成员同意。',

  'A cluster keeps working while a majority of its servers are up and can reach each other, so five servers tolerate two failures (§2). More servers mean more messages for each write, and shorter timeouts mean faster failover but more needless elections (§5.6).':
    '只要多数节点在运行且彼此连通，集群就能工作，所以五节点集群可以容忍两个节点故障（§2）。节点越多，每次写入的消息就越多；超时越短，故障切换越快，但不必要的选举也越多（§5.6）。',
  "Two of five servers are down. The other three are a majority, so C1's write commits.":
    '五个节点中有两个宕机。其余三个仍能构成多数派，所以 C1 的写入能够提交。',

  'Paxos solves the same problem as Raft, and both carry on when any minority of the servers has crashed (§2). Two-phase commit solves a different one, atomic commit: it needs the consent of every server, and can block when its coordinator crashes.':
    'Paxos 和 Raft 解决的是同一个问题，只要宕机的是少数节点，两者都能继续运行（§2）。两阶段提交解决的是另一个问题，即原子提交：它需要每个节点都同意，协调者宕机时还可能阻塞。',
  'In two-phase commit, the coordinator S1 has crashed. S2 and S3 are a majority, but must wait for its decision.':
    '两阶段提交中，协调者 S1 宕机了。S2 和 S3 虽已构成多数派，也只能等它的决定。',

  // In the pictures
  'the retry: skipped': '重试的请求：跳过',
  'not yet acknowledged': '尚未确认',
  '3 of 5, but not committed': '已有 3/5，仍未提交',
  'lacks x=1, cannot win': '没有 x=1，无法当选',
};
