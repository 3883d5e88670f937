// The texts of lessons/10-durability (model-translated).

export const LABELS = {
  'Durability: disk first, then the reply': '持久化：先落盘，再回复',
  'the Raft paper, Figure 2 and §5.6': 'Raft 论文图 2 和 5.6 节',
  'the thesis, §3.8': '博士论文 3.8 节',
  'What must a server persist, and what happens when it restarts?': '节点必须持久化什么？重启时会发生什么？',
  "Can I wipe a server's data and let it catch up?": '可以清空节点的数据，再让它追上来吗？',
  'Memory is lost without power': '断电后内存就没了',
  "A power failure erases memory. Other servers rely on a server's **term**, **vote** and **log**, so these must be on its disk.":
    '断电会清空内存。其他节点依赖一个节点的**任期**、**投票**和**日志**，所以这三样必须存在它的磁盘上。',
  'a follower has written `x=1`': '有 Follower 写入了 `x=1`',
  'Written, but not durable': '写了，但还没落盘',
  "All three have written `x=1` to a file. But until they call **fsync**, it is only in the operating system's memory.":
    '三个节点都已把 `x=1` 写入文件。但在调用 **fsync** 之前，它只在操作系统的内存里。',
  'Suppose S1 and S3 lose power now, while on S2 only the Raft process crashes. Which machines still have `x=1`?':
    '假设 S1 和 S3 此刻断电，而 S2 只是 Raft 进程崩溃。哪些机器上还有 `x=1`？',
  'all three are down': '三个节点都停止运行',
  "S2's operating system kept running, so its memory survived. S2 syncs `x=1` to disk when it restarts.":
    'S2 的操作系统还在运行，所以内存里的数据还在。S2 重启时会把 `x=1` 落盘。',
  "The leader's own copy was only in memory too. Without power, it is gone.":
    'Leader 自己的副本也只在内存里，一断电就没了。',
  'S3 had written `x=1`, but not yet synced it to the disk. Without power, it is gone.':
    'S3 写入了 `x=1`，但还没落盘，一断电就没了。',
  'So a follower waits': '所以 Follower 要等',
  'If S2 replied now and then lost power, the leader would count a copy that no longer exists. So S2 first syncs, which takes 20 ms.':
    '如果 S2 现在就回复，随后断电，Leader 就会把一个已不存在的副本算进去。所以 S2 先落盘，这要 20 ms。',
  "S2's disk has `x=1`": 'S2 的磁盘上有了 `x=1`',
  'On disk: now it counts': '落了盘才算数',
  'Now `x=1` is on disk, and S2 replies. The leader also counts its own copy only once it is on disk.':
    '`x=1` 已经落盘，S2 这才回复。Leader 自己的副本也要落盘之后才算数。',
  'C1 has its answer': 'C1 收到回复',
  'Then the power fails': '随后断电',
  'C1 was told that `x=1` is stored. Next, all three servers lose power at the same moment.':
    'C1 已得知 `x=1` 写入成功。接下来，三个节点同时断电。',
  'all servers are down': '所有节点都已宕机',
  'What is left': '还剩下什么',
  'The disks kept the term and the vote. Without them, a server could vote twice in a term, or obey a deposed leader again.':
    '磁盘保住了任期和投票。否则节点可能在同一任期投两次票，或者重新听从已被取代的 Leader。',
  'The logs survived too, but the commit index and the value of `x` were only in memory. What is `x` right after the restart?':
    '日志也还在，但提交索引和 `x` 的值只在内存里。刚重启时，`x` 是多少？',
  'all three are back': '三个节点都恢复',
  'None has a value': '都没有值',
  'The commit index restarts at 0. No server remembers that `x=1` was committed, so none may apply it yet.':
    '提交索引从 0 重新开始。没有节点记得 `x=1` 已经提交，所以谁都还不能应用它。',
  'Only S1 has 1': '只有 S1 是 1',
  'S1 knew that `x=1` was committed, but only in memory. Now it is a follower that knows no more than the others.':
    'S1 本来知道 `x=1` 已提交，但只记在内存里。现在它是 Follower，知道的并不比别人多。',
  'All have 1': '都是 1',
  'All have the entry. But an entry in a log may be uncommitted, so a server must not simply apply what it finds there.':
    '大家都有这个条目。但日志里的条目未必已提交，所以节点不能见到就应用。',
  'A new election': '重新选举',
  'Each server has reloaded its term, vote and log from disk, and starts as a follower. That is enough to elect a leader.':
    '每个节点都从磁盘读回了任期、投票和日志，并以 Follower 身份启动。有这些就足以选出 Leader。',
  'there is a leader again': '重新选出 Leader',
  'Nothing is lost': '什么也没丢',
  'The new leader replicates its no-op. Committing it will move the commit index past `x=1` again.':
    '新 Leader 复制自己的空操作。它一提交，提交索引就会重新越过 `x=1`。',
  '`x=1` is reapplied': '`x=1` 被重新应用',
  'The value is back': '值回来了',
  'The servers have applied their logs again, and `x` is 1. So the commit index and the values need not be on disk.':
    '各节点重新应用了日志，`x` 又是 1 了。所以提交索引和这些值不必存在磁盘上。',
  'Lose an acknowledged write': '弄丢一次已确认的写入',
  'Replay the run with slower disks and one change. The power fails as before. Which change loses a write that C1 was told is stored?':
    '换上更慢的磁盘，再改动一处，重放一遍，照样断电。哪种改动会让 C1 已得知成功的写入丢失？',
  'a write is lost, although C1 was told that it succeeded': 'C1 已得知写入成功，写入却丢了',
  'Only slower disks': '只是磁盘更慢',
  'Votes are not saved to disk': '投票不写入磁盘',
  'Servers reply before fsync': '节点先回复，再 fsync',
  'No acknowledged write is lost. C1 hears of no success until its entry is on the disks of a majority.':
    '没有已确认的写入丢失。条目在多数节点上落盘之前，C1 不会收到成功的回复。',
  'The power has to fail after C1 gets its reply, but before any fsync ends. The replay does that.':
    '断电必须发生在 C1 收到回复之后、任何 fsync 完成之前。重放会做到这一点。',
  'Acknowledged and lost': '确认了，却丢了',
  "C1's write was acknowledged while it was only in memory, and one power failure erased all three copies.":
    'C1 的写入还只在内存里就被确认了，结果一次断电就抹掉了全部三个副本。',
  'So a server syncs its term, its vote and its log *before* it answers a request.':
    '所以节点要先把任期、投票和日志落盘，然后才回复请求。',
  'All three servers lose power.': '三个节点同时断电。',
  'The power is back.': '供电恢复。',
};
