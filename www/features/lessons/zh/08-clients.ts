// The texts of lessons/08-clients (model-translated).

export const LABELS = {
  'What the client sees': '客户端看到了什么',
  'the Raft paper, §8': 'Raft 论文第 8 节',
  'the thesis, chapter 6': 'Raft 博士论文第 6 章',
  'If the leader crashes during my write, is the write lost?': '写入途中 Leader 宕机，写入会丢吗？',
  'If a client retries a write, is it applied twice?': '客户端重试写入，会被应用两次吗？',
  'A client and a leader': '客户端与 Leader',
  'C1 does not know that S1 is the leader, and is about to send `x=1` to S2. What does S2 do with the write?':
    'C1 不知道 Leader 是 S1，正要把 `x=1` 发给 S2。S2 会怎么处理这次写入？',
  'C1 has its answer': 'C1 收到回复',
  'It replicates the write itself': '自己复制这次写入',
  'Only the leader adds new entries. If followers did too, the logs could get different orders.':
    '只有 Leader 能添加新条目。如果 Follower 也能，各份日志的顺序就可能不一致。',
  'It passes the write on to S1': '把写入转发给 S1',
  'Some systems do that. Here, as in the Raft paper, S2 only names the leader, and C1 sends the write again.':
    '有些系统确实这么做。但这里和 Raft 论文一样，S2 只告知 Leader 是谁，由 C1 重新发送。',
  'It tells C1 who leads': '告诉 C1 谁是 Leader',
  'S2 **redirects** C1 to S1. The diagram shows each message as an arrow, and time runs downwards.':
    'S2 把 C1 **重定向**到 S1。图中每个箭头是一条消息，时间从上往下走。',
  'A successful write': '一次成功的写入',
  'S1 replicated the write to a majority, and only then replied. So the reply *done* means that the entry is committed.':
    'S1 先把写入复制到多数派，然后才回复。所以收到“已完成”的回复，就说明条目已提交。',
  'Next, C1 writes `x=2` with a timeout of 200 ms. Its request gets stuck in the network.':
    '接下来，C1 写入 `x=2`，超时设为 200 ms。可它的请求卡在了网络里。',
  'C1 gives up': 'C1 放弃等待',
  'No answer': '没有回复',
  'C1 has timed out, and its request is still in the network. Next, C2 reads `x`. Here a read goes into the log, like a write.':
    'C1 已经超时，请求却还在网络里。接下来 C2 读取 `x`。这里的读请求和写入一样，也要进日志。',
  'C2 has its answer': 'C2 收到回复',
  'Too late?': '来得太晚？',
  "C2 has read 1. Next, C1's old request reaches S1, long after C1 has given up. What does S1 do?":
    'C2 读到了 1。接下来，在 C1 放弃很久之后，它的旧请求到达了 S1。S1 会怎么做？',
  'C2 has read again': 'C2 再读一次',
  'It writes `x=2`': '写入 `x=2`',
  'C2 now reads 2. So a write without an answer has not failed: its outcome is **unknown**, and it may still happen.':
    'C2 这次读到了 2。可见没有回复不等于写入失败：它的结果是**未知**的，之后仍可能生效。',
  'It drops it as too old': '请求太旧，直接丢弃',
  'S1 cannot know that C1 has given up. Many programs assume that such a write has failed, and that is a bug.':
    'S1 无从知道 C1 已经放弃。很多程序把这种写入当成失败，这是个 bug。',
  'It logs it, but `x` stays 1': '记入日志，但 `x` 仍是 1',
  "To S1, this is a new request like any other. C2's first read only showed that `x=2` was not written *yet*.":
    '对 S1 来说，这只是一个普通的新请求。C2 的第一次读取只说明 `x=2` 当时还没写入。',
  'Written after all': '最终还是写入了',
  "The logs show that `x=2` came between C2's two reads.": '从日志可以看出，`x=2` 排在 C2 的两次读取之间。',
  "Next, C1 writes `y=7`, but S1's replies to C1 are lost for a while.":
    '接下来 C1 写入 `y=7`，但有一段时间，S1 给 C1 的回复都会丢失。',
  'S1 has applied `y=7`': 'S1 应用 `y=7`',
  'Written, but the client does not know': '已写入，客户端却不知道',
  '`y=7` is committed, but the reply cannot reach C1. Meanwhile C2 writes `y=8`.':
    '`y=7` 已提交，但回复到不了 C1。与此同时，C2 写入 `y=8`。',
  'The same request again': '同一个请求又来了',
  'Clients number their requests. C2 has set `y` to 8, and now C1 **retries** `y=7`, with the same number as before. What happens?':
    '客户端会给请求编号。C2 已把 `y` 改成 8，这时 C1 用原来的编号**重试** `y=7`。结果会怎样？',
  '`y` becomes 7 again': '`y` 又变回 7',
  "Then one request would take effect twice, and undo C2's write. S1 recognizes the number, and does not apply it again.":
    '那样同一个请求就生效了两次，还会抹掉 C2 的写入。S1 认得这个编号，不会再应用一次。',
  'C1 is told that its write failed': '告诉 C1 写入失败',
  'That would be a lie: `y=7` did take effect, before `y=8`. C1 gets the answer that it missed.':
    '这与事实不符：`y=7` 确实在 `y=8` 之前生效过。C1 会拿到之前没收到的那条回复。',
  'C1 gets ok, but `y` stays 8': 'C1 成功，但 `y` 仍是 8',
  'The logs contain `y=7` twice, but it was applied only once: before `y=8`.':
    '日志里有两条 `y=7`，但只应用了 `y=8` 前面的那一条。',
  'Sent twice, applied once': '发送两次，应用一次',
  'The servers record which client requests they have applied. A duplicate gets the saved reply, and changes nothing.':
    '节点会记录哪些客户端请求已经应用过。重复的请求只会得到保存下来的回复，不会改变任何数据。',
  'This record is called a **session**. It is part of the replicated state, like `x` and `y`, so a new leader has it too.':
    '这份记录叫做**会话**。它和 `x`、`y` 一样是状态机的一部分，所以新 Leader 也有。',
  'Not every system has sessions. etcd, a database built on Raft, has none, so its client does not retry a write that it has sent.':
    '并非所有系统都有会话。基于 Raft 的数据库 etcd 就没有，所以它的客户端不会重试已发出的写入。',
  'Let a write succeed unnoticed': '让写入悄悄成功',
  'C2 is about to write. Which messages must get lost so that its write is stored, but C2 never finds out?':
    'C2 即将写入。丢掉哪些消息，才能让写入成功，而 C2 却始终不知道？',
  'a client does not know that its write is stored': '写入已经成功，客户端却不知道',
  'The requests to LEADER': '发给 LEADER 的请求',
  'The copies to FOLLOWER': '发给 FOLLOWER 的副本',
  'The replies to C2': '发给 C2 的回复',
  'The reply arrived, so the client knows that its write is stored.':
    '回复送到了，所以客户端知道写入已成功。',
  'A write needs a leader that reaches a majority, and there is none right now.':
    '写入需要一个能联系上多数派的 Leader，而现在没有。',
  "No link is cut, so the leader's replies reach the clients.": '链路都是通的，Leader 的回复能送到客户端。',
  'Watch the logs until C2 gives up.': '留意日志，等 C2 放弃。',
  'C2 does not know the outcome, but nothing was stored. The write has to reach the leader.':
    'C2 的确不知道结果，但什么也没存下。写入得先到达 Leader。',
  'Make a write count twice': '让一次写入生效两次',
  "Replay C1's write of `y=7` with one change. Which one makes the retry undo C2's write?":
    '改动一处，重放 C1 写入 `y=7` 的过程。哪种改动会让重试抹掉 C2 的写入？',
  'a repeated write has taken effect twice': '重复的写入生效了两次',
  'S1 crashes before the retry': 'S1 在重试前宕机',
  'All servers restart': '所有节点重启',
  'Servers keep no sessions': '节点不保存会话',
  'Every server builds the sessions from its log, so the next leader recognizes the retry too.':
    '每个节点都根据自己的日志建立会话，所以下一任 Leader 也认得这次重试。',
  'A restarted server applies its log again, and that rebuilds the sessions.':
    '节点重启后会重新应用日志，会话也随之重建。',
  'The servers still have sessions, so they recognize a repeated write and apply it only once.':
    '节点仍然有会话，能认出重复的写入，只应用一次。',
  'The rule is off. Now a client has to miss a reply and send its write again. The replay does that.':
    '规则已关闭。现在得让客户端收不到回复、重发写请求，重放一遍就能看到。',
  'What a client can rely on': '客户端得到哪些保证',
  "Without sessions, the repeated `y=7` undid C2's newer write, although C2 had been told that `y` is 8.":
    '没有会话，重复的 `y=7` 就抹掉了 C2 后来的写入，尽管 C2 已被告知 `y` 是 8。',
  'After a timeout, a client cannot know whether its write happened. A retry is safe as long as the servers keep its session.':
    '超时之后，客户端无法知道写入是否生效。只要节点还保留着它的会话，重试就是安全的。',
  'With sessions and safe reads, each operation appears to happen once, between request and reply. This is **linearizability**.':
    '有了会话和安全的读，每个操作看起来都只发生一次，就发生在请求与回复之间的某一瞬间。这就是**线性一致性**。',
  "C1's request is delayed on its way.": 'C1 的请求在途中被耽搁了。',
  'The old request arrives after all.': '旧请求终于到了。',
  'Answers from S1 to C1 are lost from now on.': '从现在起，S1 给 C1 的回复都会丢失。',
  'C2 writes y=8.': 'C2 写入 y=8。',
  'Answers from S1 to C1 arrive again.': 'S1 给 C1 的回复又能送到了。',
};
