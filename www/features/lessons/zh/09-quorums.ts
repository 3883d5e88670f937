// The texts of lessons/09-quorums (model-translated).

export const LABELS = {
  'Why majorities: quorums overlap': '为什么是多数派：Quorum 必有交集',
  'the Raft paper, §5.4.1 and §5.4.3': 'Raft 论文 5.4.1、5.4.3 节',
  'Why does a voter compare logs?': '投票时为什么要比较日志？',
  'What happens if a majority of the servers is down?': '多数节点宕机会怎样？',
  'A commit without two servers': '少两个节点也能提交',
  'A group that is large enough to decide is called a **quorum**. In Raft, that is any majority, such as the three that elected S1.':
    '一组节点如果多到足以做出决定，就叫一个 **Quorum**（法定人数）。在 Raft 中，任何多数派都是 Quorum，比如选出 S1 的那三个节点。',
  'All five servers are voters. S4 and S5 are about to be split off, and then a client writes `x=1`. Can S1 commit it?':
    '五个节点都是投票者。S4 和 S5 即将被隔开，随后有客户端写入 `x=1`。S1 能提交它吗？',
  'S1 has its replies': 'S1 收到回复',
  'Yes, with S2 and S3': '能，有 S2 和 S3 就够',
  'S1, S2 and S3 are a quorum. But now two servers lack a committed entry. What if one of them is elected?':
    'S1、S2 和 S3 构成 Quorum。但这样一来，有两个节点缺少已提交的条目。万一它们当选了呢？',
  'Only after the network heals': '要等网络恢复',
  'S1 does not wait for S4 and S5. Any three of the five servers are enough to commit.':
    'S1 不会等 S4 和 S5。五个节点中有任意三个，就足以提交。',
  'Committed by S1, S2 and S3': '由 S1、S2 和 S3 提交',
  'S4 and S5 do not have `x=1`. Only S1 knows that the entry is committed.':
    'S4 和 S5 没有 `x=1`。只有 S1 知道这个条目已提交。',
  'Suppose that S1 and S2 crash for good, and the network heals. Which servers can win the next election?':
    '假设 S1 和 S2 彻底宕机，同时网络恢复。哪些节点能赢得下一次选举？',
  'the candidate has all replies': 'Candidate 收齐回复',
  'S3 wins with votes from S4 and S5. It is the only survivor with `x=1`, and the only one that can be elected.':
    'S3 靠 S4 和 S5 的票当选。剩下的节点中只有它有 `x=1`，也只有它能当选。',
  'This candidate needs the votes of all three survivors. S3 refuses, because it has an entry that the candidate lacks.':
    '这个 Candidate 需要剩下三个节点的全部选票。但它比 S3 少一个条目，所以 S3 不会投给它。',
  'Only S1 crashes': '只有 S1 宕机',
  'This time, only S1 will crash. Then the network heals, and S4 starts an election.':
    '这次只有 S1 宕机。随后网络恢复，S4 发起选举。',
  'a server refuses to vote for S4': '有节点拒绝投票给 S4',
  'S4 asks for votes': 'S4 拉票',
  'S5 has the same log as S4, and its vote is on the way. But S4 needs a third vote, from S1, S2 or S3.':
    'S5 的日志与 S4 的一样，它的选票已经在路上。但 S4 还需要 S1、S2 或 S3 投出第三票。',
  'S1 is down, and S2 and S3 refuse. A server does not vote for a candidate whose log is **behind its own**.':
    'S1 已宕机，S2 和 S3 都拒绝了。节点不会投票给日志**比自己落后**的 Candidate。',
  'S1, S2 and S3 store `x=1`, and any three voters include at least one of them: any two majorities **overlap**.':
    'S1、S2 和 S3 存有 `x=1`，无论哪三个节点投票，都至少有一个在其中：任意两个多数派必有**交集**。',
  'A log is *behind* if its **last entry** has an earlier term. If the terms are equal, as here, the shorter log is behind.':
    '**最后一个条目**的任期更低，日志就算“落后”。如果像这里一样任期相同，则较短的日志落后。',
  'So the term counts before the length: a log that ends in term 2 is ahead of any longer log that ends in term 1.':
    '也就是先比任期，再比长度：以任期 2 结尾的日志，比以任期 1 结尾的日志新，后者再长也没用。',
  'another server is elected': '另一个节点当选',
  'S3 has the entry': 'S3 有这个条目',
  'S3 started an election too, and won. It has `x=1`, so S2, S4 and S5 could all vote for it.':
    'S3 也发起了选举，并且当选了。它有 `x=1`，所以 S2、S4 和 S5 都可以投给它。',
  'Nobody running knew that `x=1` was committed. Yet a new leader has every committed entry: this is **Leader Completeness**.':
    '还在运行的节点都不知道 `x=1` 已提交，但新 Leader 一定存有所有已提交的条目。这就是**领导者完整性**。',
  'all running servers have applied `x=1`': '运行中的节点都应用了 `x=1`',
  'Why this always works': '为什么总是如此',
  'S3 has committed its no-op. Committing an entry commits all entries before it, so every running server has applied `x=1`.':
    'S3 提交了自己的空操作。提交一个条目，它之前的条目也就一并提交了，所以运行中的节点都应用了 `x=1`。',
  'Every winner needs a vote from the majority that committed `x=1`, so `x=1` survives.':
    '无论谁当选，都至少有一票来自提交 `x=1` 的那个多数派，所以 `x=1` 丢不了。',
  'Break the overlap': '打破交集',
  "Replay S4's election with one rule changed. Which change lets S4 win without `x=1`?":
    '改一条规则，重放 S4 的选举。改哪一条，没有 `x=1` 的 S4 就能当选？',
  'a new leader lacks a committed entry': '新 Leader 缺少一个已提交的条目',
  'A server may vote twice': '一个节点可投两票',
  'Two votes elect a leader': '两票即可当选',
  'Votes are not saved to disk': '投票不写入磁盘',
  'S2 and S3 still compare logs, and refuse S4 however many votes they may give.':
    'S2 和 S3 仍会比较日志。不管能投几票，它们都不会投给 S4。',
  'Nobody restarts here, so no vote is forgotten. S2 and S3 still refuse S4.':
    '这里没有节点重启，投过的票不会被忘掉。S2 和 S3 仍然拒绝 S4。',
  'Every winner still needs a vote from a server that has `x=1`.':
    '要想当选，仍得从存有 `x=1` 的节点那里拿到一票。',
  'The rule is off. Now a server without `x=1` has to ask for votes first. The replay does that.':
    '规则已关闭。现在得让没有 `x=1` 的节点抢先拉票，重放时就会这样。',
  'Without overlap, committed entries are lost': '没有交集，已提交的条目就会丢',
  "S4 won with only its own vote and S5's. Neither of them has the committed `x=1`.":
    'S4 只靠自己和 S5 的票就当选了，而它们都没有已提交的 `x=1`。',
  'That is why Raft uses majorities: the servers that elect a leader always overlap those that committed an entry.':
    '这就是 Raft 要求多数派的原因：投票选出 Leader 的节点，与存有已提交条目的节点，总有交集。',
  'S4 and S5 are cut off.': 'S4 和 S5 被隔离。',
  'S1 crashes.': 'S1 宕机。',
  'The network heals.': '网络恢复。',
};
