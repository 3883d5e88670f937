// The texts of lessons/06-figure-8 (model-translated).

export const LABELS = {
  'Figure 8: entries from earlier terms': '图 8：之前任期的条目',
  'the Raft paper, §5.4.2 and Figure 8': 'Raft 论文 5.4.2 节和图 8',
  "Why isn't a majority enough to commit an entry from an earlier term?":
    '为什么之前任期的条目到了多数派也不能提交？',
  'Why does a new leader append an empty entry?': '新 Leader 为什么要追加一个空条目？',
  'When is an entry safe?': '条目什么时候才安全？',
  'This example is Figure 8 of the Raft paper, which leaves out the no-ops. Each box is an entry, labelled with its term.':
    '这个例子就是 Raft 论文中的图 8，图里省去了空操作。每个方框是一个条目，数字是它的任期。',
  'S1 and S2 have a second entry': 'S1 和 S2 有了第二个条目',
  '(a) S1 leads term 2': '(a) S1 是任期 2 的 Leader',
  "Links are cut, so S1's entry from term 2 has reached only S2. Next, S1 crashes, and S5 runs for leader. Who will vote for S5?":
    '有链路断了，所以 S1 在任期 2 写的条目只复制到了 S2。接下来 S1 宕机，S5 参选。谁会投票给 S5？',
  'the election is over': '选举结束',
  "The logs of S3 and S4 were the same as S5's, so they voted for it. With its own vote, S5 has a majority.":
    'S3 和 S4 的日志当时与 S5 的一样，所以投给了它。加上自己的一票，S5 就有了多数票。',
  "S2 refused: its log ends in term 2, and S5's ended in term 1. But S5 does not need its vote.":
    'S2 拒绝了：它的日志以任期 2 结尾，而 S5 的当时以任期 1 结尾。不过 S5 不缺这一票。',
  '(b) S5 leads term 3': '(b) S5 是任期 3 的 Leader',
  'At index 2, S5 has a different entry, from term 3. Before it can replicate it, S5 crashes. S1 restarts, and wins the next term.':
    'S5 在索引 2 写下了另一个条目，属于任期 3，还没来得及复制就宕机了。随后 S1 重启，赢得下一个任期。',
  'S1 has replicated its entry from term 2 to S3': 'S1 把任期 2 的条目复制给 S3',
  '(c) S1 leads term 4': '(c) S1 是任期 4 的 Leader',
  'Now **three of five** servers have the entry from term 2. S1 also has a new entry from term 4, `x=4`, which is still on its way.':
    '现在**五个节点中有三个**存有任期 2 的条目。S1 还多了一个任期 4 的新条目 `x=4`，它还在路上。',
  'On S1, even the first entry is dashed. The commit index need not be on disk, and S1 forgot it in the crash.':
    '在 S1 上，连第一个条目都是虚线。提交索引不必写入磁盘，S1 一宕机就把它忘了。',
  'Suppose all five servers restart now and can reach each other. Which of them could win the next election?':
    '假设五个节点现在全部重启，并且都能互相通信。哪些节点有可能赢得下一次选举？',
  'the candidate has all replies': 'Candidate 收齐回复',
  'S5 wins with votes from S2, S3 and S4. Its log ends in term 3, which is later than any of theirs.':
    'S5 靠 S2、S3 和 S4 的票当选。它的日志以任期 3 结尾，比这三个节点的都新。',
  'S1 wins. Its log ends in term 4, so it is ahead of all others.':
    'S1 当选。它的日志以任期 4 结尾，比其他节点的都新。',
  'This candidate wins. S1 and S5 refuse, but S2, S3 and S4 make a majority.':
    '这个 Candidate 能当选。S1 和 S5 会拒绝，但 S2、S3 和 S4 已构成多数派。',
  'S4 gets only its own vote. Its log is behind all others.':
    'S4 只有自己的一票。它的日志比其他节点的都落后。',
  '(d) The first ending': '(d) 第一种结局',
  'Suppose S1 crashes before it replicates its entry from term 4, and S5 is elected. What happens to the entry from term 2?':
    '假设 S1 还没复制任期 4 的条目就宕机了，随后 S5 当选。任期 2 的那个条目会怎么样？',
  'S5 has replicated its log': 'S5 复制完自己的日志',
  'S5 overwrites it everywhere': '被 S5 全部覆盖',
  'This is (d): an entry that was on a majority is gone. No promise was broken, because S1 never committed it.':
    '这就是 (d)：已经存到多数派上的条目消失了。这并不违反承诺，因为 S1 从未提交过它。',
  'S5 copies it from the majority': 'S5 从多数派那里复制它',
  'Entries flow only from the leader to its followers. At index 2, S5 keeps its own entry and overwrites theirs.':
    '条目只会从 Leader 流向 Follower。在索引 2，S5 保留自己的条目，并覆盖其他节点的。',
  'It moves to index 3': '移到索引 3',
  "An entry never changes its index. A follower deletes whatever conflicts with the leader's log.":
    '条目的索引永远不变。凡是与 Leader 日志冲突的条目，Follower 都会删除。',
  'A majority is not enough': '光有多数派还不够',
  'So in (c), S1 must not commit the entry from term 2. A leader commits by counting copies only for entries **of its own term**.':
    '所以在 (c) 中，S1 不能提交任期 2 的条目。只有**本任期**的条目，Leader 才能靠统计副本数来提交。',
  'In the second ending, S1 stays up long enough to replicate its entry from term 4.':
    '在第二种结局里，S1 撑得久一些，把任期 4 的条目复制了出去。',
  'S1 has committed its entry from term 4': 'S1 提交任期 4 的条目',
  '(e) The second ending': '(e) 第二种结局',
  'The entry from term 4 is on a majority, so S1 commits it. That also commits every entry before it.':
    '任期 4 的条目已复制到多数派，于是 S1 提交了它。它之前的所有条目也随之提交。',
  "S5's log ends in term 3, and a majority now ends in term 4. Next, S1 crashes and S5 tries again.":
    'S5 的日志以任期 3 结尾，而多数派的日志现在以任期 4 结尾。接下来 S1 宕机，S5 再次参选。',
  'S5 has all replies': 'S5 收齐回复',
  'S5 cannot win': 'S5 无法当选',
  'S2 and S3 refused S5, so it has only two votes. Any server that can win has the entry from term 2.':
    'S2 和 S3 拒绝了 S5，它只有两票。凡是能当选的节点，都有任期 2 的那个条目。',
  'Lose a committed entry': '弄丢一个已提交的条目',
  'Back at (c), S1 is about to crash. It may first break the rule, and commit the entry from term 2. How is that commit lost?':
    '回到 (c)，S1 即将宕机。在此之前，它可以违反规则，提交任期 2 的条目。怎样才会丢掉这个已提交的条目？',
  'a committed entry has been overwritten': '一个已提交的条目被覆盖了',
  'Break the rule': '违反规则',
  'Break it, and drop x=4': '违反规则，并丢掉 x=4',
  'Keep the rule': '遵守规则',
  'S1 does not count the copies, so it commits no entry that another leader could overwrite.':
    'S1 不靠统计副本数提交，所以它提交的条目不会被其他 Leader 覆盖。',
  'S1 commits too early. But its entry from term 4 reaches a majority too, so S5 cannot win.':
    'S1 提交得太早了。但它在任期 4 的条目也复制到了多数派，所以 S5 无法当选。',
  'Committed, and lost': '提交了，却丢了',
  'S1 committed the entry from term 2 as soon as three servers had it. Then S5 overwrote every copy.':
    '任期 2 的条目刚复制到三个节点，S1 就提交了它。随后 S5 覆盖了它的所有副本。',
  'That violates **Leader Completeness**: every leader must have all entries committed in earlier terms.':
    '这违反了**领导者完整性**：每个 Leader 都必须拥有之前任期提交的所有条目。',
  'The own-term rule prevents this, with or without a no-op. A new leader appends a no-op so that older entries commit promptly.':
    '防止这一点的是“只统计本任期条目”的规则，与有没有空操作无关。新 Leader 追加空操作，是为了让之前的条目尽快提交。',
  'S1 crashes.': 'S1 宕机。',
  'S5 crashes.': 'S5 宕机。',
  'S1 restarts.': 'S1 重启。',
  'S5 restarts.': 'S5 重启。',
};
