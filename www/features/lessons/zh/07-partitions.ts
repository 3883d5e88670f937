// The texts of lessons/07-partitions (model-translated).

export const LABELS = {
  'Partitions and the deposed leader': '网络分区与旧 Leader',
  'the Raft paper, §5.1, §5.2 and §5.3': 'Raft 论文 5.1、5.2、5.3 节',
  'Can there be two leaders?': '会同时有两个 Leader 吗？',
  'Is Raft CP or AP in the CAP theorem?': '按 CAP 定理，Raft 是 CP 还是 AP？',
  'A healthy cluster': '正常运行的集群',
  'S1 is the leader, and `x=1` is stored. Soon the network will split, and no message will cross from one side to the other.':
    'S1 是 Leader，`x=1` 已经写入。网络马上会断成两半，两边的消息互不相通。',
  'the network splits': '网络断成两半',
  'Two and three': '一边两个，一边三个',
  'This is a **partition**, and no server can see it. To S3, S4 and S5, it looks as if S1 had crashed.':
    '这就是**网络分区**，而节点自己看不到它。在 S3、S4 和 S5 看来，S1 就像宕机了一样。',
  "C1 is on S1's side, and now sends it `x=2`. Which followers will get the entry?":
    'C1 和 S1 在同一侧，现在它向 S1 发送 `x=2`。哪些 Follower 会收到这个条目？',
  'S1 has replicated what it can': 'S1 把能复制的都复制完',
  'S1 still acts as leader, and sends the entry to all four followers. Only the message to S2 arrives.':
    'S1 仍以 Leader 身份工作，把条目发给了全部四个 Follower，但只有 S2 收得到。',
  'S1 does send the entry to this server, but the message cannot cross the partition.':
    'S1 确实给这个节点发了条目，但消息过不了分区。',
  'Two copies are not a majority': '两份副本不是多数派',
  'Only S1 and S2 have `x=2`. S1 cannot commit the entry, so C1 gets no answer.':
    '只有 S1 和 S2 有 `x=2`。S1 无法提交这个条目，所以 C1 得不到回复。',
  'On the other side, S4 is about to win an election. What will S1 be then?':
    '另一侧的 S4 即将赢得选举。到那时 S1 是什么角色？',
  'the other side has a leader': '另一侧选出 Leader',
  'Still a leader': '仍是 Leader',
  'S4 leads **term 2**, and S1 still acts as leader of **term 1**. No message can tell S1 that its term is over.':
    'S4 是**任期 2** 的 Leader，S1 却还以**任期 1** 的 Leader 自居。消息过不来，它不知道自己的任期已经结束。',
  'A follower': 'Follower',
  'S1 would step down if it heard of term 2. But no message gets through, and a leader has no timer that could run out.':
    'S1 要是得知任期 2，就会退位。可消息过不来，而 Leader 自己又没有选举计时器。',
  'A candidate': 'Candidate',
  'Only followers and candidates have an election timer. A leader keeps sending heartbeats, even if nobody replies.':
    '只有 Follower 和 Candidate 才有选举计时器。即使没有节点回应，Leader 也会一直发心跳。',
  'Two leaders at the same time': '同时有两个 Leader',
  'Raft guarantees at most one leader *per term*. The old one is *deposed*, or *stale*: it cannot commit anything without a majority.':
    'Raft 保证的是每个任期最多一个 Leader。旧 Leader 已被取代，没有多数派，它什么也提交不了。',
  'Next, C2 writes `x=3` on the larger side.': '接下来，C2 在节点多的一侧写入 `x=3`。',
  '`x=3` is committed': '`x=3` 被提交',
  'The majority continues': '多数派照常工作',
  'Three of five servers are a majority: `x=3` is committed, and C2 has its answer. C1 is still waiting.':
    '五个节点中的三个就是多数派：`x=3` 已提交，C2 也收到了回复。C1 还在等。',
  'C1 gives up': 'C1 放弃等待',
  Unknown: '结果未知',
  'C1 got no answer, but it cannot conclude that its write failed. Perhaps only the answer was lost.':
    'C1 没收到回复，但不能据此断定写入失败。也许只是回复丢了。',
  'Soon the network heals, and messages get through again. What becomes of `x=2`?':
    '网络马上恢复，消息又能互通。`x=2` 会怎么样？',
  'the two sides have talked': '两侧交换过消息',
  'It is added after `x=3`': '排到 `x=3` 后面',
  'Raft never merges two logs. Only C1 could send `x=2` again, and it has given up.':
    'Raft 从不合并两份日志。只有 C1 才能重发 `x=2`，可它已经放弃了。',
  'It is removed from both logs': '从两份日志中删除',
  'At index 3, the new leader S4 has an entry from another term. That is a **conflict**, so S1 and S2 replaced their `x=2`.':
    '在索引 3 处，新 Leader S4 的条目来自另一个任期。这就是**冲突**，所以 S1 和 S2 换掉了自己的 `x=2`。',
  'It stays, on S1 and S2 only': '只留在 S1 和 S2 上',
  "Then the servers would apply different entries at index 3. A follower deletes whatever conflicts with the leader's log.":
    '那样各节点在索引 3 应用的条目就不一样了。凡是与 Leader 日志冲突的条目，Follower 都会删除。',
  'All logs match again': '日志重新一致',
  'A server refuses entries from a leader whose term is lower than its own. And S1 has now heard of term 2, so it is a follower.':
    '如果 Leader 的任期比自己的低，节点会拒收它发来的条目。S1 现在也得知了任期 2，所以成了 Follower。',
  'All five servers have the entries that the majority committed. C2 was told that `x=3` is stored, and it is still there.':
    '多数派提交过的条目，五个节点现在都有了。C2 曾被告知 `x=3` 写入成功，这个值也确实还在。',
  'Create two leaders again': '再次制造两个 Leader',
  'Split the network so that two servers act as leader at the same time.':
    '制造一个网络分区，让两个节点同时以 Leader 身份工作。',
  'two servers act as leader at the same time': '两个节点同时以 Leader 身份工作',
  'Split off FOLLOWER and FOLLOWER': '隔离 FOLLOWER 和 FOLLOWER',
  'Split off LEADER and FOLLOWER': '隔离 LEADER 和 FOLLOWER',
  'No three servers can reach each other, so no second leader can be elected.':
    '凑不出三个能互相通信的节点，所以选不出第二个 Leader。',
  'Now nobody leads. For two leaders, the old one must keep running and not hear of the new term.':
    '现在没有 Leader 了。要有两个 Leader，旧的那个必须继续运行，而且不能得知新任期。',
  'LEADER leads, and reaches a majority. It would hear of any new term, and step down.':
    'LEADER 是 Leader，也联系得上多数派。一有新任期，它就会得知并退位。',
  'LEADER no longer reaches a majority. The others need an election timeout to notice.':
    'LEADER 联系不上多数派了。其他节点要过一个选举超时才会察觉。',
  'Safe on both sides': '两侧都安全',
  'A leader without a majority cannot commit. It must not answer reads from its own data either, as a later lesson shows.':
    '没有多数派的 Leader 无法提交。它也不能直接用自己的数据响应读请求，后面的课会讲到。',
  'Many systems add **CheckQuorum**: a leader steps down once it has not heard from a majority for an election timeout.':
    '很多系统还加入了 **CheckQuorum**：Leader 如果在一个选举超时内没收到多数派的消息，就主动退位。',
  'At most one side of a partition has a majority. Four servers tolerate one failure, just like three, so odd sizes are usual.':
    '分区之后，最多只有一侧有多数派。四个节点和三个节点一样，只能容忍一个故障，所以节点数通常取奇数。',
  'The network splits.': '网络出现分区。',
  'C1 sends x=2 to S1.': 'C1 向 S1 发送 x=2。',
  'C2 sends x=3 to S4.': 'C2 向 S4 发送 x=3。',
  'The network heals.': '网络恢复。',
};
