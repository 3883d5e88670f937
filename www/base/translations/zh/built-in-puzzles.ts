// The titles, tasks, hints and points of the puzzles in `puzzles/` (model-translated).

export const BUILT_IN_PUZZLE_LABELS = {
  'Without the rule: #': '去掉这条规则：#',

  'A new leader': '新的 Leader',
  'S1 and S2 are down, and each box shows the term of an entry. Give the cluster a new leader.':
    'S1 和 S2 已宕机，方框里的数字是条目的任期。为集群选出一个新的 Leader。',
  'A leader needs three votes, including its own. Compare the logs: no server votes for a log that is behind its own.':
    '当选需要三票，包括自己的一票。比较一下日志：节点不会投票给日志比自己落后的 Candidate。',
  'With only three servers left, all three must agree, so only the most up-to-date of their logs can win.':
    '只剩三个节点时，一票都不能少，所以只有其中日志最新的节点才能当选。',

  'No copy to spare': '一个副本也不多',
  'Only S1 has x=1, and it sends only what you choose. Get C1 its answer, with x=1 in exactly three logs.':
    '只有 S1 有 x=1，而且你不下令，它就不发送任何消息。让 C1 收到回复，且恰好三个节点的日志里有 x=1。',
  'Choose which servers get the log of S1. Its own copy counts too.':
    '选择哪些节点收到 S1 的日志。它自己的副本也算一份。',
  'A leader commits its new entry once a majority has it, including itself. It does not wait for the others.':
    '只要包括自己在内的多数派有了新条目，Leader 就提交它，不必等待其余节点。',

  'A quiet election': '悄悄的选举',
  'No timer runs out here: you decide who runs for leader. Make S3 the leader, while S1 and S2 stay in term 0.':
    '这里的计时器不会到期：由你决定谁发起选举。让 S3 成为 Leader，而 S1 和 S2 仍停留在任期 0。',
  'A server enters a term when it is asked for its vote. Whom does S3 have to ask?':
    '节点收到投票请求时，就会进入该任期。S3 必须向谁请求投票？',
  'Three of five votes elect a leader, including its own. The other servers learn of the new term only from a message.':
    '五票中得到三票（包括自己的一票）即可当选。其他节点只能从消息中得知新的任期。',

  'A late message': '迟到的消息',
  'S1 crashed before it could answer C1, and its message with x=1 to S2 is delayed. Get S2 to apply x=1.':
    'S1 还没来得及回复 C1 就宕机了，它发给 S2 的消息（含 x=1）延迟了。让 S2 应用 x=1。',
  'A server refuses entries from an earlier term than its own. Should the message arrive before or after the election?':
    '节点会拒绝任期比自己低的 Leader 发来的条目。这条消息应该在选举之前还是之后到达？',
  'A write without an answer can still take effect, even after its leader has crashed. But a leader’s late message counts only until its receiver hears of a later term.':
    '没有得到回复的写入仍可能生效，即使它的 Leader 已经宕机。但接收方一旦得知更高的任期，旧 Leader 迟到的消息就不再有效。',

  'A write disappears': '消失的写入',
  'x=1 has reached only S1 and S2. Get it out of every log.':
    'x=1 目前只在 S1 和 S2 上。让它从所有日志中消失。',
  'A leader makes the other logs match its own. Which servers would make a leader without x=1?':
    'Leader 会让其他节点的日志与自己的一致。哪些节点能选出一个没有 x=1 的 Leader？',
  'An entry that is not committed can be lost: a leader without it overwrites it. That is why a client is told of success only after the commit.':
    '未提交的条目可能丢失：没有它的 Leader 会将它覆盖。正因如此，只有提交之后才会告诉客户端写入成功。',

  'Three leaders': '三个 Leader',
  'Make three servers act as leader at the same time.': '让三个节点同时以 Leader 身份工作。',
  'A leader stays leader until it hears of a later term. Whom should a candidate not ask for a vote?':
    'Leader 在得知更高的任期之前不会退位。Candidate 不该向谁请求投票？',
  'A leader learns that it has been replaced only from a message, so several can act at once, each in a different term.':
    'Leader 只能从消息中得知自己已被取代，所以可以同时存在多个 Leader，但任期各不相同。',

  'A broken promise': '说话不算数',
  'C1 was told that x=1 is written, but S3 does not have it. Get x=1 out of every log.':
    'C1 已收到 x=1 写入成功的回复，但 S3 没有这个条目。让 x=1 从所有日志中消失。',
  'Only a leader without x=1 could overwrite it. Who would vote for that leader?':
    '只有缺少 x=1 的 Leader 才会覆盖它。谁会给这样的节点投票？',
  'Every majority includes a server with the committed entry, and it refuses a candidate whose log is behind its own. Figure 8 adds a rule so that this also protects entries of earlier terms.':
    '任何多数派中都有节点持有已提交的条目，而它不会投票给日志比自己落后的 Candidate。要让之前任期的条目也得到保护，还需要图 8 的那条规则。',

  'Careless voters': '粗心的投票者',
  'Now voters do not compare logs. Get the acknowledged write x=1 out of every log.':
    '现在投票者不再比较日志。让已确认的写入 x=1 从所有日志中消失。',
  'A leader makes the other logs match its own.': 'Leader 会让其他节点的日志与自己的一致。',
  'If voters do not compare logs, a server without a committed entry can win, and then overwrites it everywhere.':
    '如果投票者不比较日志，缺少已提交条目的节点也能当选，随后在所有节点上覆盖该条目。',

  'The weak spot': '薄弱环节',
  'S5 is down, and S2 has no link to S1 or S3. Stop the cluster for good with one more crash.':
    'S5 已宕机，S2 与 S1、S3 之间的链路也断了。再让一个节点宕机，使集群再也无法工作。',
  'A leader must reach two other servers directly. Which servers can do that now, and which after your crash?':
    'Leader 必须能直接连通另外两个节点。现在哪些节点做得到？宕机之后呢？',
  'The server that matters most need not be the leader. Here it is the one that every possible majority includes.':
    '最关键的节点不一定是 Leader。在这里，它是所有可能的多数派都少不了的那个节点。',

  'The longest log': '最长的日志',
  'S1 and S2 have by far the longest logs. Make them the only servers that cannot win an election.':
    'S1 和 S2 的日志比其他节点长得多。让它们无法当选，而其他节点都能当选。',
  'Voters first compare the terms of the last entries, and only then the lengths. S1 and S2 must stay behind all three others.':
    '投票者先比较最后一个条目的任期，任期相同才比较长度。S1 和 S2 必须落后于另外三个节点。',
  'One entry of a later term beats any number of older entries.': '一个任期更高的条目，胜过再多的旧条目。',

  'Two winners': '两个赢家',
  'S1 has won term 1 with the vote of S2. Get a second leader for the same term.':
    'S1 凭 S2 的一票在任期 1 当选。让同一任期再出现一个 Leader。',
  'S3 needs the vote of S1 or S2 in term 1. What does a server still know after a restart?':
    'S3 需要 S1 或 S2 在任期 1 的选票。节点重启后还记得什么？',
  'Any two majorities share a server. It votes once in each term, and remembers that vote even after a crash.':
    '任意两个多数派必有一个共同的节点。它在每个任期只投一票，即使宕机也不会忘记。',

  'Two winners, second try': '两个赢家：再试一次',
  'Now servers keep their term and vote only in memory. Get a second leader for term 1, which S1 has won.':
    '现在节点只在内存中保存任期和投票。S1 已在任期 1 当选，让这个任期再出现一个 Leader。',
  'Make a voter forget, and then ask it again.': '先让一个投票者忘掉它的投票，再向它请求一次。',
  'A server that forgets its vote can vote twice in one term, which gives two candidates a majority.':
    '忘记投票的节点可能在同一任期投两次票，使两个 Candidate 都获得多数派的支持。',

  'A wasted term': '白费的任期',
  'Get all five servers into term 1, without any of them becoming leader.':
    '让五个节点全部进入任期 1，但谁都没有当选。',
  'A server enters term 1 when it runs, or when it is asked for its vote. No candidate may get three votes.':
    '节点发起选举或收到投票请求时，就会进入任期 1。任何 Candidate 都不能得到三票。',
  'If all five servers vote, one of two candidates gets a majority. Three candidates can split the vote, and the term then ends without a leader.':
    '如果五个节点都投票，两个 Candidate 中必有一个获得多数票。三个 Candidate 则可能瓜分选票，这个任期便没有 Leader。',

  'Choose a survivor': '该救活谁',
  'Three servers are down, and you may restart one of them. Get S5 to apply x=1, but not y=2.':
    '三个节点已宕机，你只能重启其中一个。让 S5 应用 x=1，但不应用 y=2。',
  'With three servers running, only the most up-to-date of their logs can win. Which log do you want that to be?':
    '仅剩三个节点运行时，只有其中日志最新的才能当选。你希望是哪一份日志？',
  'An uncommitted entry survives or not depending on who takes part in the next election. Even the emptiest log can decide that.':
    '未提交的条目能否保留，取决于哪些节点参加下一次选举。条目最少的节点也可能左右结果。',

  'A mixed log': '拼接的日志',
  'The logs of S1 and S3 differ at index 2. Keep that difference, and get an entry of term 3 into both logs.':
    'S1 和 S3 的日志在索引 2 处不同。保留这个差异，并让两份日志都得到一个任期 3 的条目。',
  'The leader of term 3 sends its entry together with the index and term of the entry before it.':
    '任期 3 的 Leader 发送条目时，会带上前一个条目的索引和任期。',
  'A follower accepts an entry only if the one before it matches the leader’s. So two logs that share an entry agree on all earlier ones.':
    '只有前一个条目与 Leader 的一致，Follower 才接受新条目。因此，两份日志只要有一个条目相同，之前的条目也全部相同。',

  'An unchecked log': '未经检查的日志',
  'Now followers do not check the entry before the new ones. Get an entry of term 3 into the logs of S1 and S3, while they still differ at index 2.':
    '现在 Follower 不再检查新条目之前的那个条目。让 S1 和 S3 的日志都得到一个任期 3 的条目，而索引 2 处仍然不同。',
  'S1 must not hear from the leader of term 2. A new leader first sends only its own entry.':
    '不能让 S1 收到任期 2 的 Leader 的消息。新 Leader 起初只发送自己的那个条目。',
  'Without the check, two logs can end with the same entry and still differ before it, so their servers apply different commands.':
    '没有这项检查，两份日志即使末尾的条目相同，前面也可能不同，节点就会应用不同的命令。',

  'Safe, but unanswered': '写入已安全，回复还没到',
  'S1 and S2 have x=1 as entry 2. Make sure that every future leader will have it, while C1 still waits for its answer.':
    'S1 和 S2 的条目 2 是 x=1。在 C1 仍在等待回复时，确保今后的每个 Leader 都有这个条目。',
  'If S1 makes the third copy, it commits x=1 and answers C1. Who else could make that copy?':
    '如果由 S1 复制出第三个副本，它就会提交 x=1 并回复 C1。还有谁能复制它？',
  'An entry is safe once no server without it can win, whether or not its client knows. So an unanswered write may still take effect.':
    '只要缺少某个条目的节点都无法当选，该条目就是安全的，无论客户端是否知道。所以没有得到回复的写入仍可能生效。',

  'One disk': '一块磁盘',
  'C1 was told that x=1 is written. Get it out of every log, although you may wipe only one disk.':
    'C1 已收到 x=1 写入成功的回复。你只能清空一块磁盘，让 x=1 从所有日志中消失。',
  'One copy will be left. Its server must lose the next election.':
    '总会剩下一个副本。持有它的节点必须输掉下一次选举。',
  'A server with an empty disk votes for anyone, so one lost disk can lose a committed write. Such a server must rejoin as a new member.':
    '磁盘被清空的节点会给任何 Candidate 投票，所以丢一块磁盘就可能丢失已提交的写入。这样的节点必须作为新成员重新加入。',

  'Applied, then lost': '先应用，后丢失',
  'Get S1 to apply x=1, and then get x=1 out of every log. In this cluster, a new leader does not append a no-op.':
    '先让 S1 应用 x=1，再让 x=1 从所有日志中消失。在这个集群中，新 Leader 不追加空操作条目。',
  'S1 leads term 3, and x=1 is from term 1. When does S1 consider it committed?':
    'S1 是任期 3 的 Leader，而 x=1 来自任期 1。S1 什么时候才认为它已提交？',
  'A leader never commits an entry of an earlier term by counting its copies, because that entry can still be overwritten.':
    'Leader 从不靠统计副本数来提交旧任期的条目，因为这样的条目仍可能被覆盖。',

  'Counting copies': '只数副本',
  'Now a leader commits any entry that a majority has confirmed to it in its current term. Get S1 to apply x=1, and then get x=1 out of every log.':
    '现在只要多数派在本任期向 Leader 确认过某个条目，Leader 就提交它。先让 S1 应用 x=1，再让 x=1 从所有日志中消失。',
  'The last entry of S5 has a later term than x=1, however many copies x=1 has.':
    '无论 x=1 有多少副本，S5 最后一个条目的任期都比它高。',
  'If a leader commits an old entry by counting copies, a later leader can overwrite a write that has been applied.':
    '如果 Leader 靠统计副本数来提交旧条目，之后的 Leader 就可能覆盖已经应用的写入。',

  'There and back': '失而复得',
  'First get x=1 out of S2’s log. Then get S2 to apply it after all.':
    '先让 x=1 从 S2 的日志中消失，再让 S2 最终还是应用它。',
  'S1 must keep its copy, and it needs two voters that have no entry of a later term.':
    'S1 必须保住自己的副本，还需要两个没有更高任期条目的投票者。',
  'An overwritten entry can come back, as long as one server that has it can still win an election.':
    '只要还有一个持有该条目的节点能够当选，被覆盖的条目就可能重新出现。',

  'Once more': '再来一次',
  'S1 crashed before it answered, so C1 may resend x=1 in its session. Get a server to execute this one write twice.':
    'S1 还没来得及回复就宕机了，所以 C1 可以在自己的会话中重发 x=1。让某个节点把这一次写入执行两遍。',
  'A retry adds a second entry for x=1. What happens when a server applies it?':
    '重试会为 x=1 再追加一个条目。节点应用这个条目时会发生什么？',
  'A retry can put a write into the log twice, but each server remembers the client’s requests, and skips the second entry.':
    '重试可能让同一次写入两次进入日志，但每个节点都记得客户端的请求，会跳过第二个条目。',

  'Once more, second try': '再来一次：换个规则',
  'Now servers do not remember which requests they have applied. Get a server to execute the write x=1 twice.':
    '现在节点不再记录自己应用过哪些请求。让某个节点把写入 x=1 执行两遍。',
  'The first entry must survive the election.': '第一个条目必须在选举之后保留下来。',
  'A client cannot know whether an unanswered write has survived, so its retry can repeat the write. Servers prevent that with a session: a record of each client’s latest request.':
    '客户端无从得知没有回复的写入是否保留了下来，所以重试可能导致重复写入。节点用会话来防止这种情况，也就是记下每个客户端最近的请求。',

  'Behind the times': '消息不灵通',
  'Here a leader answers reads from its own state, without any check. Get S2 to return an outdated value.':
    '这里的 Leader 不做任何检查，直接用本地状态响应读请求。让 S2 返回一个旧值。',
  'S2 needs the new write to win an election. Can S1 commit that write in a later move, which leaves S2 out?':
    'S2 要有这次新的写入才能当选。S1 能不能在之后的一步里再提交它，而这一步不带上 S2？',
  'A new leader has every committed entry, but may not have applied it yet. It must commit an entry of its own term before it answers reads.':
    '新 Leader 持有所有已提交的条目，但不一定都已应用。它必须先提交一个本任期的条目，才能响应读请求。',

  'Two of five': '五个只剩两个',
  'S4 and S5 are down. End with three servers down, and a cluster that can still commit writes.':
    'S4 和 S5 已宕机。最终要有三个节点宕机，而集群仍能提交写入。',
  'A majority is counted among the members, whether they run or not. A membership change needs a majority too.':
    '多数派按全体成员计算，不管它们是否在运行。成员变更同样需要多数派。',
  'Remove dead members while the cluster still has a majority. Afterwards, it is too late.':
    '要趁集群还有多数派时移除宕机的成员，之后就来不及了。',

  'The small side': '少数派一侧',
  'S1 and S2 are cut off from the other three. Change the membership so that C1’s write succeeds.':
    'S1、S2 与另外三个节点之间出现了网络分区。通过成员变更，让 C1 的写入成功。',
  'S1 and S2 would be a majority of three members. What does the first removal need?':
    '如果只有三个成员，S1 和 S2 就是多数派。第一次移除需要什么条件？',
  'The first removal needs three of the remaining four servers, and the second must wait for it. A minority cannot vote the others out.':
    '第一次移除需要其余四个节点中的三个，而第二次必须等它完成。少数派无法把其他节点踢出集群。',

  'Hasty changes': '仓促的变更',
  'Now a leader need not wait for one membership change before it starts the next. Get C1’s write to succeed.':
    '现在 Leader 不必等上一次成员变更完成，就能开始下一次。让 C1 的写入成功。',
  'A server uses a new configuration as soon as it is in its log.':
    '新配置一进入节点的日志，就在该节点上生效。',
  'With two changes at once, the old and the new majority need not overlap, so both sides of a partition can commit.':
    '同时进行两次变更时，新旧多数派可能没有交集，网络分区的两侧就都能提交。',

  'Trouble from afar': '远方的捣乱者',
  'S1 leads, and all is well. Push it out of term 1, although you may harm only S5.':
    'S1 是 Leader，一切正常。你只能对 S5 下手，迫使 S1 离开任期 1。',
  'What does a running server do while it hears from no leader?':
    '运行中的节点一直收不到 Leader 的消息时，会做什么？',
  'A server that is cut off keeps raising its term, and deposes a healthy leader when it returns. With PreVote, it would first ask whether it could win, and keep its term.':
    '被隔离的节点会不断增加任期，回来时就迫使正常的 Leader 退位。有了 PreVote，它会先询问自己能否当选，任期也就不会增加。',

  'The old leader': '旧 Leader',
  'S1 leads, and reads use ReadIndex. Commit a new value of x, and then get S1 to answer a read with the old one.':
    'S1 是 Leader，读取使用 ReadIndex。先提交 x 的新值，再让 S1 用旧值响应一次读请求。',
  'S1 can be replaced without knowing it. What does it do before it answers a read?':
    'S1 可能已被取代却毫不知情。它在响应读请求之前会做什么？',
  'Before it answers a read, a leader asks a majority whether it still leads, which is called ReadIndex. A replaced leader learns of the new term instead.':
    '响应读请求之前，Leader 会向多数派确认自己仍是 Leader，这种做法叫 ReadIndex。已被取代的 Leader 则会因此得知新的任期。',

  'An unconfirmed read': '未经确认的读取',
  'Now a leader answers reads without confirming that it still leads. Get S1 to return an outdated value.':
    '现在 Leader 不确认自己的身份就响应读请求。让 S1 返回一个旧值。',
  'S1 must hear neither of the election nor of the write.': '选举和写入都不能让 S1 知道。',
  'A replaced leader does not know it, so without a round of heartbeats it answers from a state that the others have left behind.':
    'Leader 并不知道自己已被取代，少了这一轮心跳，它就会用早已过期的状态来响应。',

  'A lying disk': '说谎的磁盘',
  'The disk of S2 reports data as saved while it is still only in a cache. Write x=1 so that C1 is told it succeeded, and then get it out of every log.':
    '数据还在缓存里，S2 的磁盘就报告已经保存。先写入 x=1 并让 C1 收到成功的回复，再让它从所有日志中消失。',
  'Let the write depend on the copy of S2. A power loss empties the disk’s cache.':
    '让这次写入依赖 S2 的副本。断电会清空磁盘的缓存。',
  'A copy counts only if it survives a power loss. One lying disk is enough to lose an acknowledged write.':
    '经得起断电的副本才算数。一块说谎的磁盘就足以丢失已确认的写入。',

  'The sleeping leader': '沉睡的 Leader',
  'S1 is cut off, but keeps answering reads for a short time after its last contact with a majority. Get it to return an outdated value.':
    'S1 已被隔离，但在最后一次联系上多数派之后的一小段时间内，它仍会响应读请求。让它返回一个旧值。',
  'That time ends before anyone else can win, but S1 measures it with its own clock.':
    '这段时间会在其他节点当选之前结束，但 S1 是用自己的时钟来计时的。',
  'That time is called a lease, and it is only as good as the clock. It survives a pause, but not a clock that stops, as in a suspended virtual machine.':
    '这段时间叫作租约，它是否可靠取决于时钟。它不怕进程暂停，却怕时钟停走，例如虚拟机挂起时。',

  'A third copy': '第三个副本',
  'x=1 is on S1 and S2. Get it onto a third server, and then out of every log.':
    'S1 和 S2 上有 x=1。先把它复制到第三个节点，再让它从所有日志中消失。',
  'A server without x=1 needs an entry of a later term before the third copy is made.':
    '在第三个副本出现之前，某个没有 x=1 的节点需要有一个任期更高的条目。',
  'An entry is not committed just because a majority has it, as Figure 8 of the Raft paper shows. It is safe once a leader that has it copies an entry of its own term to a majority.':
    '正如 Raft 论文的图 8 所示，条目复制到多数派并不等于已提交。要等持有它的 Leader 把本任期的条目也复制到多数派，它才是安全的。',

  'The ghost': '幽灵复现',
  'Only S1 has x=1, and its message to S2 is delayed. Get x=1 out of every log, then make S2 apply it.':
    '只有 S1 持有 x=1，它发给 S2 的消息延迟了。先让 x=1 从所有日志中消失，再让 S2 应用它。',
  'S2 accepts the delayed message only if it has not heard of a later term. It will then need two voters with older logs.':
    'S2 只有在不知道更高任期时，才会接受这条延迟的消息。之后它还需要两个日志比它旧的投票者。',
  'A message in flight is a copy too, so a write that is in no log can still be committed.':
    '传输中的消息也是一个副本，所以不在任何日志中的写入仍可能提交。',

  'The exam question': '一道考题',
  'Produce logs whose entries have these terms: 1, 2, 3 on S1, and 1, 4 on S2 and S3.':
    '构造这样的日志：S1 上各条目的任期为 1、2、3，S2 和 S3 上为 1、4。',
  'Each new leader appends one entry of its term. A leader cannot run again until it is a follower.':
    '每个新 Leader 都会追加一个本任期的条目。Leader 必须先变回 Follower，才能再次参选。',
  'A server can win term after term without replicating anything. Its elections still raise the terms of the others.':
    '节点可以一次又一次当选，却不复制任何条目。它发起的选举仍会推高其他节点的任期。',
};
